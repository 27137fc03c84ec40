/** Defines the metrics for how often and how long a placement rule is violated. */
import { formatDurationInterval, formatNumberInterval, formatShare } from "../../text/format/format.ts";
import type { RuleAccumulator } from "../accumulators/rule-accumulator.ts";
import { estimateRatePerYear, type IntervalOptions, shareOfTime, timePerEvent } from "./estimators.ts";
import type { MetricCatalog } from "./metric.ts";

interface RuleSource extends IntervalOptions {
  readonly accumulator: RuleAccumulator;
  /** The time for which the rule is observed in one replication, in seconds. */
  readonly observed: number;
}

export const RULE_METRICS = {
  rule_violated_share: {
    unit: "1",
    label: "share of time in violation",
    description: "Share of the observed time in which the rule is violated.",
    format: formatShare,
    estimate: ({ accumulator, observed, ...options }) => {
      const shares = accumulator.violated.values().map((seconds) => Math.min(1, seconds / observed));
      const share = shareOfTime(shares, options);
      return wasViolated(accumulator)
        ? share
        : { ...share, method: "never broken: one-sided bound 1 - alpha^(1/n)" };
    },
  },
  rule_violations_per_year: {
    unit: "1/year",
    label: "violations per year",
    description: "Violations per year, including one caused by the initial placement.",
    format: formatNumberInterval,
    estimate: ({ accumulator, observed, ...options }) =>
      estimateRatePerYear(accumulator.violations.values(), observed, options),
  },
  rule_violation_mean: {
    unit: "s",
    label: "mean violation duration",
    description: "Mean duration of a violation. Absent if there was none.",
    format: formatDurationInterval,
    estimate: ({ accumulator, ...options }) => {
      if (!wasViolated(accumulator)) return undefined;
      const mean = timePerEvent(accumulator.violated.values(), accumulator.violations.values(), options);
      return { ...mean, observations: accumulator.violations.length };
    },
  },
} satisfies MetricCatalog<RuleSource>;

function wasViolated({ violations }: RuleAccumulator): boolean {
  return violations.values().some((count) => count > 0);
}
