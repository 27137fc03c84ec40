/** Defines losses.arrow, which has one row per loss of data. */
import { defineTable } from "../table.ts";
import {
  BRANCH_COLUMN,
  CAUSE_COLUMN,
  COMPONENT_COLUMN,
  REPLICATION_COLUMN,
  SERVICE_COLUMN,
  VARIANT_COLUMN,
  WEIGHT_COLUMN,
} from "./columns.ts";

export const DATA_LOSSES_TABLE = defineTable({
  name: "losses",
  file: "losses.arrow",
  description:
    "One recovery that discarded writes of a service. The file exists only if the scenario simulates data loss.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    BRANCH_COLUMN,
    WEIGHT_COLUMN,
    SERVICE_COLUMN,
    {
      name: "time_s",
      type: "float64",
      unit: "s",
      description: "Time of the promotion or restart, or of the start of the restore.",
    },
    {
      name: "lost_s",
      type: "float64",
      unit: "s",
      description: "Length of the period whose writes were lost.",
    },
    {
      name: "recovery",
      type: "name",
      dictionary: "recoveries",
      description: "Kind of recovery: failover, restart, restore or split-brain.",
    },
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Incident that caused the loss; null if none did.",
    },
    CAUSE_COLUMN,
    COMPONENT_COLUMN,
  ],
});
