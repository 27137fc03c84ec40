/** Defines the tables of a batch, which combine the results of its scenarios. */
import { defineTable } from "../table.ts";
import { intervalBoundColumns, METHOD_COLUMN, SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";
import { METRICS_TABLE } from "./metrics.ts";

const SCENARIO = {
  name: "scenario",
  type: "name",
  dictionary: "scenarios",
  description: "Scenario name.",
} as const;

const OPTIONAL_NUMBER = { type: "float64", nullable: true } as const;

export const BATCH_METRICS_TABLE = defineTable({
  ...METRICS_TABLE,
  columns: [SCENARIO, ...METRICS_TABLE.columns],
});

export const SLO_VERDICTS_TABLE = defineTable({
  name: "verdicts",
  file: "verdicts.arrow",
  description: "The verdict on one SLO of one service in one scenario of a batch.",
  columns: [
    SCENARIO,
    SERVICE_COLUMN,
    { name: "objective", type: "name", dictionary: "objectives", description: "The SLO in words." },
    {
      name: "measure",
      type: "name",
      dictionary: "measures",
      values: ["availability", "share_of_years", "share_of_windows", "share_not_degraded"],
      description:
        "What `target` and `estimate` measure: `availability` as the SLO counts it, the `share_of_years` or `share_of_windows` that comply, or the `share_not_degraded` of the time.",
    },
    { name: "target", type: "float64", description: "Lowest value that meets the SLO, from 0 to 1." },
    { ...OPTIONAL_NUMBER, name: "estimate", description: "Point estimate; null without observations." },
    ...intervalBoundColumns("", "the confidence interval"),
    {
      name: "verdict",
      type: "name",
      dictionary: "verdicts",
      values: ["met", "missed", "undecided"],
      description: "`met`, `missed` or `undecided`.",
    },
    { name: "reason", type: "name", dictionary: "reasons", description: "Reason for the verdict." },
    { name: "confidence", type: "float64", description: "Confidence level, from 0 to 1." },
    { name: "replications", type: "uint32", description: "Number of replications." },
    { ...METHOD_COLUMN, nullable: true, description: "Statistical method; null without an estimate." },
    VARIANT_COLUMN,
  ],
});
