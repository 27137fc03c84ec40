/** Defines chains.arrow, which has one row per step of a causal chain from an incident to an outage. */
import { defineTable } from "../table.ts";
import {
  CAUSE_COLUMN,
  COMPONENT_COLUMN,
  INCIDENT_COLUMN,
  OUTAGE_COLUMN,
  REPLICATION_COLUMN,
  VARIANT_COLUMN,
} from "./columns.ts";

export const CAUSAL_CHAINS_TABLE = defineTable({
  name: "chains",
  file: "chains.arrow",
  description:
    "One step in the causal chain from an incident to an outage that it caused or contributed to, such as power feed, rack, host, instance, service.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    OUTAGE_COLUMN,
    INCIDENT_COLUMN,
    CAUSE_COLUMN,
    {
      name: "step",
      type: "uint32",
      description: "Position in the chain, from 0. Each component failed because of the previous one.",
    },
    { ...COMPONENT_COLUMN, description: "Component at this step." },
  ],
});
