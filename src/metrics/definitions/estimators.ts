/**
 * Provides the standard estimators over per-replication values. Their intervals include parameter uncertainty
 * as well as sampling error.
 */

import { unavailabilityInterval } from "../../statistics/availability.ts";
import { clampInterval, type Interval } from "../../statistics/interval.ts";
import { replicationRateInterval } from "../../statistics/rate.ts";
import { ratioInterval } from "../../statistics/ratio.ts";
import { shareOfWholeInterval } from "../../statistics/share.ts";
import { rowsByParameterSampleHalf } from "../../statistics/uncertainty/parameter-samples.ts";
import type { ParameterUncertaintyEstimator } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import type { WeightedValues } from "../../statistics/weighted-quantile.ts";
import { YEAR } from "../../text/units.ts";

/** The confidence level of an interval and the parameter uncertainty that it must cover. */
export interface ConfidenceIntervalOptions {
  readonly confidence: number;
  readonly uncertainty: ParameterUncertaintyEstimator;
}

/** Estimates the mean of per-replication shares of time, such as unavailabilities, between 0 and 1. */
export function estimateShareOfTime(
  shares: Float64Array,
  { confidence, uncertainty }: ConfidenceIntervalOptions,
): Interval {
  return uncertainty.mean(unavailabilityInterval(shares, confidence), shares, 1);
}

/** Estimates a yearly rate from per-replication `counts`, each observed for `seconds`. */
export function estimateRatePerYear(
  counts: Float64Array,
  seconds: number,
  { confidence, uncertainty }: ConfidenceIntervalOptions,
): Interval {
  return uncertainty.mean(replicationRateInterval(counts, seconds / YEAR, confidence), counts);
}

/**
 * Estimates the mean duration of an event as the ratio of per-replication total `seconds` to event `counts`.
 */
export function estimateMeanEventDuration(
  seconds: Float64Array,
  counts: Float64Array,
  { confidence, uncertainty }: ConfidenceIntervalOptions,
): Interval {
  return uncertainty.ratio(ratioInterval(seconds, counts, confidence), seconds, counts);
}

/**
 * Estimates a share between 0 and 1 as the ratio of per-replication numerators (`parts`) to denominators
 * (`wholes`).
 */
export function estimateShareOfTotal(
  parts: Float64Array,
  wholes: Float64Array,
  { confidence, uncertainty }: ConfidenceIntervalOptions,
): Interval {
  return uncertainty.ratio(shareOfWholeInterval(parts, wholes, confidence), parts, wholes, 1);
}

/**
 * Widens the interval `pooled` to include parameter uncertainty. `pooled` estimates a quantile of the
 * durations from `pooled.observations` replications, and `probability` is the level of that quantile.
 */
export function quantileWithUncertainty(
  pooled: Interval,
  { values, weights, clusters }: WeightedValues,
  probability: number,
  uncertainty: ParameterUncertaintyEstimator,
): Interval {
  if (uncertainty.isNone) return pooled;
  const halves = Float64Array.from(rowsByParameterSampleHalf(clusters, pooled.observations), (rows) => {
    let remaining = probability * rows.reduce((sum, row) => sum + weights[row], 0);
    for (const row of rows.sort((a, b) => values[a] - values[b])) {
      remaining -= weights[row];
      if (remaining <= 0) return values[row];
    }
    return Number.NaN;
  });
  return clampInterval(uncertainty.fromHalves(pooled, halves), 0, Number.POSITIVE_INFINITY);
}
