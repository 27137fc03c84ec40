/** Defines violations.arrow, which has one row per period in which a placement rule was violated. */
import { defineTable } from "../table.ts";
import { CAUSE_COLUMN, COMPONENT_COLUMN, REPLICATION_COLUMN, VARIANT_COLUMN } from "./columns.ts";

export const RULE_VIOLATIONS_TABLE = defineTable({
  name: "violations",
  file: "violations.arrow",
  description: "One violation of a placement rule, with the incident that caused it.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    { name: "rule", type: "name", dictionary: "rules", description: "Violated rule." },
    {
      name: "start_s",
      type: "float64",
      unit: "s",
      description: "Start time.",
    },
    {
      name: "duration_s",
      type: "float64",
      unit: "s",
      description: "Duration, up to the horizon if censored.",
    },
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Incident that caused the violation; null if the initial placement did.",
    },
    CAUSE_COLUMN,
    COMPONENT_COLUMN,
    {
      name: "censored",
      type: "bool",
      description: "True if the rule was still violated at the horizon.",
    },
  ],
});
