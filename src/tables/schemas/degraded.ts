/** Defines degraded.arrow, which divides the degraded time of each replication by cause. */
import { defineTable } from "../table.ts";
import { CAUSE_COLUMN, REPLICATION_COLUMN, SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";
import { DEGRADED_TIME_COLUMN } from "./replications.ts";

export const DEGRADED_TIME_TABLE = defineTable({
  name: "degraded",
  file: "degraded.arrow",
  description: "The degraded time of one service in one replication, for one cause and resource.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    SERVICE_COLUMN,
    CAUSE_COLUMN,
    {
      name: "resource",
      type: "name",
      dictionary: "resources",
      description: "Resource that is lacking: cpu or memory.",
    },
    DEGRADED_TIME_COLUMN,
  ],
});
