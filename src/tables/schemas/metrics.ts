/**
 * Defines metrics.arrow, which has one row per estimate. The main thread writes it after the last
 * replication.
 */
import { defineTable } from "../table.ts";
import { intervalBoundColumns, METHOD_COLUMN, UNIT_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const METRICS_TABLE = defineTable({
  name: "metrics",
  file: "metrics.arrow",
  description: "One estimate with its confidence interval.",
  columns: [
    VARIANT_COLUMN,
    {
      name: "subject",
      type: "name",
      dictionary: "subjects",
      description: "Name of the service, service set or scenario that the estimate describes.",
    },
    { name: "metric", type: "name", dictionary: "metrics", description: "Metric name." },
    UNIT_COLUMN,
    {
      name: "estimate",
      type: "float64",
      nullable: true,
      description: "Point estimate; null without observations.",
    },
    ...intervalBoundColumns("", "the confidence interval"),
    {
      name: "confidence",
      type: "float64",
      nullable: true,
      description: "Confidence level, from 0 to 1; null without an interval.",
    },
    { name: "replications", type: "uint32", description: "Number of replications." },
    METHOD_COLUMN,
  ],
});
