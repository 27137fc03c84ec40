/** Defines advice.arrow, the table of `quorate advise`. */
import { defineTable } from "../table.ts";
import { intervalBoundColumns, nullableFloatColumn, textColumn, VARIANT_COLUMN } from "./columns.ts";

/**
 * The kinds of design change that `quorate advise` can recommend, from the cheapest to the most expensive.
 */
export const DESIGN_CHANGE_KINDS = ["setting", "project", "staff", "purchase"] as const;

export const DESIGN_CHANGE_STATUSES = [
  "planned",
  "overlapping",
  "protects-data",
  "too-costly",
  "breaks-slo",
  "unplanned",
  "rests-on-guess",
  "inconclusive",
  "too-small",
  "no-gain",
  "harmful",
] as const;

export const ADVICE_TABLE = defineTable({
  name: "advice",
  file: "advice.arrow",
  description: "One change that `quorate advise` tried. Never add the savings of rows up.",
  columns: [
    VARIANT_COLUMN,
    textColumn("change", "Identifier of the change: its catalog entry, option and subject."),
    textColumn("entry", "Catalog entry."),
    textColumn("title", "The change in words."),
    {
      ...textColumn("kind", "Kind of change: `setting`, `project`, `staff` or `purchase`."),
      values: DESIGN_CHANGE_KINDS,
    },
    {
      ...textColumn(
        "status",
        "Outcome, such as `planned`, `overlapping` or `no-gain`; see the advice reference.",
      ),
      values: DESIGN_CHANGE_STATUSES,
    },
    {
      name: "step",
      type: "int32",
      nullable: true,
      description: "Position in the plan, from 1; null outside it.",
    },
    {
      name: "after_steps",
      type: "uint32",
      description:
        "Number of plan steps on top of which the saving was measured; 0 for the scenario as it is.",
    },
    {
      name: "saving_s_per_year",
      type: "float64",
      unit: "s/year",
      description: "Downtime saved per year, summed over the advised services.",
    },
    ...intervalBoundColumns("saving_", "the saving"),
    {
      name: "confirmed",
      type: "bool",
      description: "Whether the saving was measured on fresh seeds, after the selection.",
    },
    { name: "replications", type: "uint32", description: "Number of paired replications." },
    nullableFloatColumn(
      "value_per_year",
      "Cost of downtime saved per year, which is the break-even price; null if downtime has no price.",
    ),
    ...intervalBoundColumns("value_", "the value"),
    nullableFloatColumn("cost_per_year", "Added cost per year; null if it is not known."),
    {
      ...nullableFloatColumn(
        "data_loss_saving_s_per_year",
        "Reduction of the data lost per year; null if data loss is not simulated.",
      ),
      unit: "s/year",
    },
    { ...textColumn("risk", "Root cause whose downtime falls most; null if none falls."), nullable: true },
    nullableFloatColumn(
      "hazard_break_even_per_year",
      "Rate of the change's hazard at which it stops paying; null if there is none.",
    ),
    textColumn("patch", "The scenario patch as JSON."),
  ],
});
