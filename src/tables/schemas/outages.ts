/** Defines outages.arrow, which has one row per outage. */
import { type ColumnDefinition, defineTable } from "../table.ts";
import {
  BRANCH_COLUMN,
  CAUSE_COLUMN,
  COMPONENT_COLUMN,
  OUTAGE_COLUMN,
  REPLICATION_COLUMN,
  SERVICE_COLUMN,
  VARIANT_COLUMN,
  WEIGHT_COLUMN,
} from "./columns.ts";

/**
 * An outage's duration is divided into phases. This table describes what the service is waiting for in each
 * phase; see src/engine/attribution/phases.ts.
 */
const PHASE_MEANINGS = {
  election: "a leader election",
  migration: "a live migration's switchover",
  boot: "hosts or instances to boot",
  restart: "queued restarts after detection",
  capacity: "free capacity",
  operator: "a responder",
  detection: "failure detection",
  management: "the management plane",
  storage: "volumes, or for a silent quorum member",
  maintenance: "maintenance to end",
  restore: "the rebuild of a quorum or a restore from backup",
  repair: "a repair",
} as const;

function phaseColumn<const Phase extends keyof typeof PHASE_MEANINGS>(phase: Phase) {
  return {
    name: `${phase}_s`,
    type: "float64",
    unit: "s",
    description: `Time spent waiting for ${PHASE_MEANINGS[phase]}.`,
  } as const satisfies ColumnDefinition;
}

/**
 * The column that is appended to outages.arrow when the run is complete, because it depends on the number of
 * replications.
 */
export const DOWNTIME_PER_YEAR_COLUMN = {
  name: "downtime_per_year_s",
  type: "float64",
  unit: "s/year",
  description:
    "Contribution to the expected downtime per year: `weight` × `duration_s` / observed years of the run. Its sum per service is the metric `downtime_per_year`.",
} as const satisfies ColumnDefinition;

/** The columns for the planned part of an outage, which were added in format 5. */
export const PLANNED_TIME_COLUMNS = [
  {
    name: "planned_s",
    type: "float64",
    unit: "s",
    nullable: true,
    description:
      "Time in which planned work was the only reason for the outage. Null unless the service has an SLO with `window`, `hours` or `excluding`.",
  },
  {
    name: "planned_at_start_s",
    type: "float64",
    unit: "s",
    nullable: true,
    description: "Portion of `planned_s` that passed before a failure contributed to the outage.",
  },
] as const satisfies readonly ColumnDefinition[];

/**
 * The column that names an earlier incident that left instances placed in violation of a placement rule. It
 * is set only if the loss of those instances began the outage. The earlier incident is not part of the
 * outage's cut set. The column was added in format 5.
 */
export const DISPLACED_BY_COLUMN = {
  name: "displaced_by",
  type: "int32",
  nullable: true,
  description:
    "Earlier incident after which instances were placed against a rule, if the outage began with their loss; otherwise null.",
} as const satisfies ColumnDefinition;

/**
 * The column that links each outage to the same service's previous outage, in the same importance-sampling
 * branch or in an ancestor branch. It was added in format 14.
 */
export const PREVIOUS_OUTAGE_COLUMN = {
  name: "previous_outage",
  type: "int32",
  nullable: true,
  description:
    "The service's previous `outage` in this branch or in the branches from which it descends; null if there is none.",
} as const satisfies ColumnDefinition;

export const OUTAGES_TABLE = defineTable({
  name: "outages",
  file: "outages.arrow",
  description: "One outage of a service, with the incident that caused it.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    BRANCH_COLUMN,
    WEIGHT_COLUMN,
    OUTAGE_COLUMN,
    SERVICE_COLUMN,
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
      description: "Duration, up to the horizon if censored.",
    },
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Incident that caused the outage; null if none did.",
    },
    CAUSE_COLUMN,
    COMPONENT_COLUMN,
    {
      name: "censored",
      type: "bool",
      description: "True if the outage was still ongoing at the horizon.",
    },
    {
      name: "contributing",
      type: "uint32",
      description: "Number of incidents that jointly caused the outage.",
    },
    phaseColumn("election"),
    phaseColumn("migration"),
    phaseColumn("boot"),
    phaseColumn("restart"),
    phaseColumn("capacity"),
    phaseColumn("operator"),
    phaseColumn("detection"),
    phaseColumn("management"),
    phaseColumn("storage"),
    phaseColumn("maintenance"),
    phaseColumn("restore"),
    phaseColumn("repair"),
    ...PLANNED_TIME_COLUMNS,
    DISPLACED_BY_COLUMN,
    PREVIOUS_OUTAGE_COLUMN,
  ],
});
