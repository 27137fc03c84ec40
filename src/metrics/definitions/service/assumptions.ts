/**
 * Defines the metrics for how much of a service's downtime depends on built-in failure rates and repair
 * times, and how it varies over the plausible ranges of those values. The metrics exist only if the service
 * had such downtime.
 */
import {
  sampleAssumptionErrors,
  sampleErrorsWithSiteFactor,
} from "../../../scenario/uncertainty/assumed-errors.ts";
import { UNCERTAIN_RANGE_COVERAGE } from "../../../scenario/uncertainty/range.ts";
import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { exp, log } from "../../../statistics/numerics/elementary.ts";
import {
  assumptionEffects,
  downtimeShareOfAssumptions,
  plausibleDowntimeRange,
  probabilityFactorFromOdds,
  rateFactorForDowntimeRatio,
  sampledToAssumedDowntimeRatios,
} from "../../../statistics/uncertainty/plausible-range.ts";
import {
  formatAvailability,
  formatDurationInterval,
  formatWholePercent,
} from "../../../text/format/format.ts";
import { YEAR } from "../../../text/units.ts";
import type { AssumptionDowntimeAccumulator } from "../../accumulators/assumed-downtime.ts";
import {
  type MetricCatalog,
  type MetricFamily,
  type MetricFamilyValue,
  valueWithoutInterval,
} from "../metric.ts";

/** How a service's unavailability depends on assumed values. */
export interface AssumptionEffectEstimates {
  readonly share: Interval;
  /**
   * The unavailability, with bounds that combine sampling error, the independent errors of the assumed
   * values, and site factors (errors shared by all assumed rates or all assumed times at a site).
   */
  readonly range: Interval;
  /** The unavailability, with bounds that cover only the independent errors of the assumed values. */
  readonly independent: Interval;
  /**
   * The share of the downtime that depends on each assumed value. The value that is most worth measuring
   * comes first.
   */
  readonly shares: readonly MetricFamilyValue[];
  /**
   * For each assumed value, the unavailability at the low and high ends of that value's plausible range, in
   * the order of `shares`.
   */
  readonly swings: readonly MetricFamilyValue[];
  /**
   * Returns the share of sites like the modeled one whose unavailability is at most `limit`. Each site is a
   * random draw of the errors in the assumed values.
   */
  readonly sitesWithin: (limit: number) => number;
  /**
   * Returns the factor by which the assumed failure rates must be multiplied for the unavailability to equal
   * `limit`, or undefined if there is no such factor.
   */
  readonly rateFactorAt: (limit: number) => number | undefined;
}

export interface AssumptionEstimatorInput {
  readonly assumptions?: AssumptionEffectEstimates;
}

const BY_CAUSES = "downtime by cut set and recovery phase";

/**
 * Estimates how the assumed values affect a service's unavailability. Returns undefined if none of its
 * downtime depends on them.
 */
export function estimateAssumptionEffects(
  { assumed }: { readonly replications: number; readonly assumed?: AssumptionDowntimeAccumulator },
  service: number,
  { estimate, lower, upper, observations }: Interval,
  confidence: number,
): AssumptionEffectEstimates | undefined {
  if (assumed === undefined || !(estimate > 0)) return undefined;
  const response = assumed.of(service);
  const effects = assumptionEffects(response);
  if (effects.length === 0) return undefined;
  // Scaling the odds keeps the unavailability below 1, and is exact for a single component.
  const scaled = (ratio: number): number => estimate * probabilityFactorFromOdds(estimate, ratio);
  const between = ({ low, high }: { low: number; high: number }, level: number): Interval => ({
    estimate,
    lower: Math.min(estimate, scaled(low)),
    upper: Math.max(estimate, scaled(high)),
    confidence: level,
    observations,
    method: `plausible ranges of assumed values, propagated through the ${BY_CAUSES}`,
  });
  const site = between(plausibleDowntimeRange(response, sampleErrorsWithSiteFactor, confidence), confidence);
  // The error of the assumed values and the sampling error are independent, and each multiplies the estimate.
  // The logarithm of the combined factor is therefore the square root of the sum of their squared logarithms.
  const spread = (a: number, b: number): number => {
    const [x, y] = [a, b].map((bound) => log(Math.max(0, bound) / estimate));
    return exp(Math.sqrt(x * x + y * y));
  };
  const ratioOf = (limit: number): number =>
    limit >= 1 ? Infinity : (limit / (1 - limit)) * ((1 - estimate) / estimate);
  return {
    sitesWithin: (limit) => {
      const ratios = sampledToAssumedDowntimeRatios(response, sampleErrorsWithSiteFactor);
      return ratios.filter((ratio) => ratio <= ratioOf(limit)).length / ratios.length;
    },
    rateFactorAt: (limit) => rateFactorForDowntimeRatio(response, ratioOf(limit)),
    range: {
      ...site,
      lower: Math.min(lower, estimate / spread(site.lower, lower)),
      upper: Math.min(1, Math.max(upper, estimate * spread(site.upper, upper))),
    },
    share: valueWithoutInterval(downtimeShareOfAssumptions(response), observations, BY_CAUSES),
    independent: between(plausibleDowntimeRange(response, sampleAssumptionErrors, confidence), confidence),
    shares: effects.map(({ name, share }) => ({
      of: name,
      value: valueWithoutInterval(share, observations, BY_CAUSES),
    })),
    swings: effects.map((effect) => ({ of: effect.name, value: between(effect, UNCERTAIN_RANGE_COVERAGE) })),
  };
}

export const ASSUMPTION_METRICS = {
  downtime_assumed_share: {
    unit: "1",
    label: "downtime that rests on assumed values",
    detail: "alone",
    description:
      "Share of the downtime that is proportional to a built-in failure rate or repair time. No interval. Present if there is such downtime.",
    format: ({ estimate }) => ({ estimate: formatWholePercent(estimate), interval: "" }),
    estimate: ({ assumptions }) => assumptions?.share,
  },
  availability_plausible: {
    unit: "1",
    description:
      "Availability, with its plausible range, which covers assumed values, differences between sites and the confidence interval.",
    format: formatAvailability,
    estimate: ({ assumptions }) => assumptions && complementInterval(assumptions.range),
  },
  downtime_per_year_plausible: {
    unit: "s/year",
    description:
      "Expected downtime per year, with its plausible range, which covers assumed values, differences between sites and the confidence interval.",
    format: formatDurationInterval,
    estimate: ({ assumptions }) => assumptions && scaleInterval(assumptions.range, YEAR),
  },
  downtime_per_year_independent: {
    unit: "s/year",
    description:
      "Expected downtime per year, with the range from independent errors of the assumed values alone.",
    format: formatDurationInterval,
    estimate: ({ assumptions }) => assumptions && scaleInterval(assumptions.independent, YEAR),
  },
} satisfies MetricCatalog<AssumptionEstimatorInput>;

export const ASSUMPTION_METRIC_FAMILIES = {
  assumed_share: {
    unit: "1",
    each: "INPUT",
    description:
      "Share of the downtime that rests on one assumed value. Shares overlap, and the first row is the value to measure first. No interval.",
    estimate: ({ assumptions }) => assumptions?.shares ?? [],
  },
  downtime_per_year_swing: {
    unit: "s/year",
    each: "INPUT",
    description:
      "Expected downtime per year. The bounds apply if one assumed value is at either end of its plausible range.",
    estimate: ({ assumptions }) =>
      (assumptions?.swings ?? []).map(({ of, value }) => ({ of, value: scaleInterval(value, YEAR) })),
  },
} satisfies Readonly<Record<string, MetricFamily<AssumptionEstimatorInput>>>;
