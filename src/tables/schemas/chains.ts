/** Defines chains.arrow, which has one row per step of a causal chain from an incident to an outage. */
import { defineTable } from "../table.ts";
import { CAUSE, INCIDENT, OUTAGE, PART, REPLICATION, VARIANT } from "./columns.ts";

export const CHAINS = defineTable({
  name: "chains",
  file: "chains.arrow",
  description:
    "One step in the causal chain from an incident to an outage that it caused or contributed to, such as power feed, rack, host, instance, service.",
  columns: [
    VARIANT,
    REPLICATION,
    OUTAGE,
    INCIDENT,
    CAUSE,
    {
      name: "step",
      type: "uint32",
      description: "Position in the chain, from 0. Each component failed because of the previous one.",
    },
    { ...PART, description: "Component at this step." },
  ],
});
