/**
 * Defines unforced.arrow, which has the outages and data losses that occurred without forced failures. These
 * rows form a plain Monte Carlo sample within a run that uses importance sampling.
 */
import { defineTable } from "../table.ts";
import { REPLICATION_COLUMN, SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const UNFORCED_OUTAGES_TABLE = defineTable({
  name: "unforced",
  file: "unforced.arrow",
  description:
    "One outage or loss of data that occurred without a forced failure. These rows are a plain Monte Carlo sample, and must not be added to those of other tables. The table is empty without importance sampling.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    SERVICE_COLUMN,
    { name: "start_s", type: "float64", unit: "s", description: "Start of the outage, or time of the loss." },
    { name: "duration_s", type: "float64", unit: "s", description: "Length of the outage; 0 for a loss." },
    { name: "planned_s", type: "float64", unit: "s", description: "As in outages.arrow, with 0 for null." },
    {
      name: "planned_at_start_s",
      type: "float64",
      unit: "s",
      description: "As in outages.arrow, with 0 for null.",
    },
    { name: "lost_s", type: "float64", unit: "s", description: "Span of the lost writes; 0 for an outage." },
  ],
});
