/**
 * Provides the standard estimators over per-replication values. Their intervals include parameter uncertainty
 * as well as sampling error.
 */
import { availabilityInterval } from "../../statistics/availability.ts";
import type { Interval } from "../../statistics/interval.ts";
import { replicationRateInterval } from "../../statistics/rate.ts";
import { ratioInterval } from "../../statistics/ratio.ts";
import { shareInterval } from "../../statistics/share.ts";
import type { ParameterUncertainty } from "../../statistics/uncertainty/parameter-uncertainty.ts";
import { YEAR } from "../../text/units.ts";

/** The confidence level of an interval and the parameter uncertainty that it must cover. */
export interface IntervalOptions {
  readonly confidence: number;
  readonly uncertainty: ParameterUncertainty;
}

/** Estimates the mean of per-replication shares of time, such as unavailabilities, between 0 and 1. */
export function shareOfTime(shares: Float64Array, { confidence, uncertainty }: IntervalOptions): Interval {
  return uncertainty.mean(availabilityInterval(shares, confidence), shares, 1);
}

/** Estimates a yearly rate from per-replication `counts`, each observed for `seconds`. */
export function ratePerYear(
  counts: Float64Array,
  seconds: number,
  { confidence, uncertainty }: IntervalOptions,
): Interval {
  return uncertainty.mean(replicationRateInterval(counts, seconds / YEAR, confidence), counts);
}

/**
 * Estimates the mean duration of an event as the ratio of per-replication total `seconds` to event `counts`.
 */
export function timePerEvent(
  seconds: Float64Array,
  counts: Float64Array,
  { confidence, uncertainty }: IntervalOptions,
): Interval {
  return uncertainty.ratio(ratioInterval(seconds, counts, confidence), seconds, counts);
}

/**
 * Estimates a share between 0 and 1 as the ratio of per-replication numerators (`parts`) to denominators
 * (`wholes`).
 */
export function shareOfTotal(
  parts: Float64Array,
  wholes: Float64Array,
  { confidence, uncertainty }: IntervalOptions,
): Interval {
  return uncertainty.ratio(shareInterval(parts, wholes, confidence), parts, wholes, 1);
}
