/** One row per root cause of outages. */
import { defineTable } from "../table.ts";
import { boundColumns, SERVICE, VARIANT } from "./columns.ts";

export const RISKS = defineTable({
  name: "risks",
  file: "risks.arrow",
  description:
    "What one root cause does to the services; the dearest comes first, then that with most downtime.",
  columns: [
    VARIANT,
    { name: "cause", type: "name", dictionary: "causes", description: "What sets the outages off." },
    {
      ...SERVICE,
      description: "Service that suffers most by it; frequency, duration and downtime are its own.",
    },
    {
      name: "services",
      type: "name",
      dictionary: "lists",
      description:
        "It and all that are down by this cause a tenth as long or longer, joined by vertical bars.",
    },
    {
      name: "per_year",
      type: "float64",
      description:
        "Outages in a year; without those of less than a minute, unless they are most of the downtime.",
    },
    ...boundColumns("per_year_", "its interval"),
    { name: "duration_s", type: "float64", unit: "s", description: "Mean duration of these outages." },
    { name: "downtime_s_per_year", type: "float64", unit: "s/year", description: "Downtime by this cause." },
    ...boundColumns("downtime_", "its interval"),
    {
      name: "cost_per_year",
      type: "float64",
      nullable: true,
      description: "What the downtime of all services by this cause costs, null if no downtime has a price.",
    },
    ...boundColumns("cost_", "its interval"),
  ],
});
