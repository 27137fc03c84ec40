/** One row per service, metric and pair of variants. */
import { defineTable } from "../table.ts";
import { boundColumns, SERVICE, VARIANT } from "./columns.ts";

export const DIFFERENCES = defineTable({
  name: "differences",
  file: "differences.arrow",
  description:
    "How much more of something a service has in one variant than in another, with both on the same histories.",
  columns: [
    SERVICE,
    {
      name: "metric",
      type: "name",
      dictionary: "metrics",
      values: ["downtime_per_year", "outages_per_year", "cost_in_all"],
      description:
        'Quantity that is compared; cost_in_all is what is paid and what downtime costs over the period, of "all services".',
    },
    { name: "unit", type: "name", dictionary: "units", description: "Unit of estimate, lower and upper." },
    VARIANT,
    {
      name: "than",
      type: "name",
      dictionary: "variants",
      description: "Variant it is compared with.",
    },
    {
      name: "estimate",
      type: "float64",
      description: "Value of variant less that of than: below 0, variant has less of it.",
    },
    ...boundColumns("", "the confidence interval"),
    {
      name: "confidence",
      type: "float64",
      description: "Confidence with which all intervals of the service and metric hold at the same time.",
    },
    {
      name: "comparisons",
      type: "uint32",
      description: "Number of intervals that hold at the same time.",
    },
    {
      name: "verdict",
      type: "name",
      dictionary: "verdicts",
      values: ["better", "worse", "undecided", "alike"],
      description:
        "Whether variant is better or worse than the other beyond doubt, undecided, or alike in every replication.",
    },
    {
      name: "chance_better",
      type: "float64",
      nullable: true,
      description:
        "Share of all that may be true of the inputs in which variant has less of it, null if no input is a range.",
    },
    {
      name: "correlation",
      type: "float64",
      nullable: true,
      description: "Correlation of the two over the replications, null if one of them does not vary.",
    },
    {
      name: "variance_saved",
      type: "float64",
      nullable: true,
      description:
        "Part of the variance of the difference that is saved by comparing the same histories, null if nothing varies.",
    },
    { name: "replications", type: "uint32", description: "Pairs of replications behind the estimate." },
    {
      name: "replications_needed",
      type: "int32",
      nullable: true,
      description:
        "Replications that would probably decide it, null if it is decided or if there is nothing to go by.",
    },
    {
      name: "method",
      type: "name",
      dictionary: "methods",
      description: "Statistical method behind estimate and interval.",
    },
  ],
});
