/**
 * Accumulates the violations of a placement rule: their total duration in seconds and their number, per
 * replication.
 */
import type { ColumnsOf } from "../../tables/table.ts";
import type { RULE_VIOLATIONS_TABLE } from "../../tables/tables.ts";
import { NumberList } from "./number-list.ts";

/**
 * One placement rule's seconds in violation (`violated`) and number of violations (`violations`), per
 * replication.
 */
export class RuleViolationAccumulator {
  readonly violated = new NumberList();
  readonly violations = new NumberList();
}

/** Adds one replication, whose violations are the rows `first` to `end` (exclusive) of `columns`. */
export function addRuleViolations(
  rules: readonly RuleViolationAccumulator[],
  columns: ColumnsOf<typeof RULE_VIOLATIONS_TABLE>,
  first: number,
  end: number,
): void {
  const violated = new Float64Array(rules.length);
  const violations = new Float64Array(rules.length);
  for (let row = first; row < end; row++) {
    violated[columns.rule[row]] += columns.duration_s[row];
    violations[columns.rule[row]]++;
  }
  rules.forEach((rule, index) => {
    rule.violated.push(violated[index]);
    rule.violations.push(violations[index]);
  });
}
