/** Defines cut_sets.arrow, which has one row per service and observed minimal cut set. */
import { defineTable } from "../table.ts";
import { SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const CUT_SETS_TABLE = defineTable({
  name: "cut_sets",
  file: "cut_sets.arrow",
  description:
    "One minimal cut set: failures that together caused an outage, while no subset was observed to cause one.",
  columns: [
    VARIANT_COLUMN,
    SERVICE_COLUMN,
    { name: "rank", type: "uint32", description: "Rank by downtime within the service, from 1." },
    { name: "size", type: "uint32", description: "Number of failures in the set." },
    {
      name: "failures",
      type: "name",
      dictionary: "failures",
      description: "Each failure as component and cause, joined by plus signs.",
    },
    {
      name: "kinds",
      type: "name",
      dictionary: "kinds",
      description: "Only the causes, joined by plus signs, for grouping equivalent sets.",
    },
    {
      name: "outages",
      type: "float64",
      description: "Weighted number of outages in all replications, including those of supersets.",
    },
    {
      name: "downtime_s",
      type: "float64",
      unit: "s",
      description: "Weighted downtime of these outages.",
    },
    {
      name: "downtime_share",
      type: "float64",
      description: "Share of the service's downtime.",
    },
  ],
});
