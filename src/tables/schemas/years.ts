/** Defines years.arrow, which holds the distribution of each service's downtime in a single year. */
import { defineTable } from "../table.ts";
import { SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const YEARLY_DOWNTIME_TABLE = defineTable({
  name: "years",
  file: "years.arrow",
  description:
    "One point of the distribution of a service's downtime in a single year. Rows are sorted by `quantile`, and are denser in the tail.",
  columns: [
    VARIANT_COLUMN,
    SERVICE_COLUMN,
    {
      name: "quantile",
      type: "float64",
      description: "Share of years with at most `downtime_s` of downtime, from 0 to 1.",
    },
    { name: "downtime_s", type: "float64", unit: "s", description: "Downtime in one year." },
    {
      name: "mark",
      type: "name",
      dictionary: "marks",
      nullable: true,
      values: ["no outage", "median", "p90", "p99", "error budget"],
      description:
        "The printed figure that the row holds, or null: `no outage`, `median`, `p90`, `p99` or `error budget`. Its interval is in metrics.arrow. The chance of exceeding the error budget is 1 minus its `quantile`.",
    },
  ],
});
