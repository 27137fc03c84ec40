/** Defines migrations.arrow, which has one row per live migration and is written only on request. */
import { type ColumnDefinition, defineTable } from "../table.ts";
import { REPLICATION_COLUMN, VARIANT_COLUMN } from "./columns.ts";

/** The columns that format 18 added. They are null in older runs. */
export const MIGRATION_IMPACT_COLUMNS = [
  {
    name: "interruption_s",
    type: "float64",
    unit: "s",
    nullable: true,
    description: "Time for which the instance was unreachable: its pause and the network gap.",
  },
  {
    name: "elections",
    type: "float64",
    nullable: true,
    description:
      "Leaders that the interruption deposed. Each has a row in `quorum_events.arrow`. Null during an explicit `warmUp`.",
  },
] as const satisfies readonly ColumnDefinition[];

export const LIVE_MIGRATIONS_TABLE = defineTable({
  name: "migrations",
  file: "migrations.arrow",
  description: "One live migration. Written only with `--tables migrations`.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Incident that triggered the migration; null if none did.",
    },
    { name: "instance", type: "name", dictionary: "instances", description: "Migrated instance." },
    {
      name: "reason",
      type: "name",
      dictionary: "reasons",
      description: "Reason for the migration, such as rebalancing or maintenance.",
    },
    { name: "source", type: "name", dictionary: "hosts", description: "Source host." },
    { name: "target", type: "name", dictionary: "hosts", description: "Target host." },
    {
      name: "start_s",
      type: "float64",
      unit: "s",
      description: "Start time.",
    },
    {
      name: "duration_s",
      type: "float64",
      unit: "s",
      description: "Time until the migration completed or failed.",
    },
    {
      name: "downtime_s",
      type: "float64",
      unit: "s",
      description: "Pause of the instance during the switchover.",
    },
    { name: "rounds", type: "uint32", description: "Pre-copy rounds before the switchover." },
    {
      name: "transferred_bytes",
      type: "float64",
      unit: "bytes",
      description: "Bytes sent over the migration network.",
    },
    {
      name: "outcome",
      type: "name",
      dictionary: "outcomes",
      description:
        "Outcome: completed, not converging, timed out, switch-over too long, source lost (with the guest), target lost (or the network to it), or guest lost (in post-copy).",
    },
    ...MIGRATION_IMPACT_COLUMNS,
  ],
});
