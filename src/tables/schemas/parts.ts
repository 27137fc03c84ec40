/**
 * Defines parts.arrow, the table of per-component results. For each replication, it has one row for each
 * component that failed, and a further row for each service that the component affected.
 */
import { defineTable } from "../table.ts";
import { COMPONENT_COLUMN, REPLICATION_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const FAILED_COMPONENTS_TABLE = defineTable({
  name: "parts",
  file: "parts.arrow",
  description: "One component that failed in a replication, and the downtime attributed to it.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    { ...COMPONENT_COLUMN, description: "Component name." },
    {
      name: "service",
      type: "name",
      dictionary: "services",
      nullable: true,
      description: "Service that the downtime columns refer to; null in the row for the component alone.",
    },
    {
      name: "failed_s",
      type: "float64",
      unit: "s",
      description: "Time for which the component itself was failed.",
    },
    {
      name: "contributing_s",
      type: "float64",
      unit: "s",
      description: "Downtime to which the component's failures contributed.",
    },
    {
      name: "critical_s",
      type: "float64",
      unit: "s",
      description: "Downtime that would not have occurred without the component's failures.",
    },
    {
      name: "direct_s",
      type: "float64",
      unit: "s",
      description:
        "Portion of `critical_s` during which the component itself was failed. The rest followed its repair.",
    },
  ],
});
