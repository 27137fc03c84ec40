/** How often a placement rule is broken, and for how long. */
import { formatDurationInterval, formatNumber, formatShare } from "../../text/format/format.ts";
import type { RuleRecord } from "../accumulators/rule-record.ts";
import { type Sureness, shareOfTime, timeOfEach, timesAYear } from "./estimators.ts";
import type { Catalogue } from "./metric.ts";

interface RuleSource extends Sureness {
  readonly record: RuleRecord;
  /** Time in which it is watched in a replication, s. */
  readonly observed: number;
}

export const RULE_METRICS = {
  rule_violated_share: {
    unit: "1",
    label: "share of time in violation",
    description: "Share of the observed time in which the rule is violated.",
    tell: formatShare,
    estimate: ({ record, observed, ...sure }) => {
      const shares = record.violated.values().map((seconds) => Math.min(1, seconds / observed));
      const share = shareOfTime(shares, sure);
      return isBroken(record) ? share : { ...share, method: "never broken: one-sided bound 1 - alpha^(1/n)" };
    },
  },
  rule_violations_per_year: {
    unit: "1/year",
    label: "violations per year",
    description: "Violations per year, including one caused by the initial placement.",
    tell: formatNumber,
    estimate: ({ record, observed, ...sure }) => timesAYear(record.violations.values(), observed, sure),
  },
  rule_violation_mean: {
    unit: "s",
    label: "mean violation duration",
    description: "Mean duration of a violation. Absent if there was none.",
    tell: formatDurationInterval,
    estimate: ({ record, ...sure }) => {
      if (!isBroken(record)) return undefined;
      const mean = timeOfEach(record.violated.values(), record.violations.values(), sure);
      return { ...mean, observations: record.violations.length };
    },
  },
} satisfies Catalogue<RuleSource>;

function isBroken({ violations }: RuleRecord): boolean {
  return violations.values().some((count) => count > 0);
}
