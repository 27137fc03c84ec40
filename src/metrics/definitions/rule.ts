/** Defines the metrics for how often and how long a placement rule is violated. */
import {
  formatDurationInterval,
  formatNumberInterval,
  formatPercentInterval,
} from "../../text/format/format.ts";
import type { RuleViolationAccumulator } from "../accumulators/rule-accumulator.ts";
import {
  type ConfidenceIntervalOptions,
  estimateMeanEventDuration,
  estimateRatePerYear,
  estimateShareOfTime,
} from "./estimators.ts";
import type { MetricCatalog } from "./metric.ts";

interface RuleSource extends ConfidenceIntervalOptions {
  readonly accumulator: RuleViolationAccumulator;
  /** The time for which the rule is observed in one replication, in seconds. */
  readonly observed: number;
}

export const PLACEMENT_RULE_METRICS = {
  rule_violated_share: {
    unit: "1",
    label: "share of time in violation",
    description: "Share of the observed time in which the rule is violated.",
    format: formatPercentInterval,
    estimate: ({ accumulator, observed, ...options }) => {
      const shares = accumulator.violated.values().map((seconds) => Math.min(1, seconds / observed));
      const share = estimateShareOfTime(shares, options);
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
      const mean = estimateMeanEventDuration(
        accumulator.violated.values(),
        accumulator.violations.values(),
        options,
      );
      return { ...mean, observations: accumulator.violations.length };
    },
  },
} satisfies MetricCatalog<RuleSource>;

function wasViolated({ violations }: RuleViolationAccumulator): boolean {
  return violations.values().some((count) => count > 0);
}
