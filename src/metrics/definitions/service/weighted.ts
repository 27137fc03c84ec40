/** Estimates the weighted mean of the unavailabilities of several services. */
import type { Interval } from "../../../statistics/interval.ts";
import type { ServiceAccumulator } from "../../accumulators/service-accumulator.ts";
import type { WeightedService } from "../../accumulators/total-accumulator.ts";
import { type ConfidenceIntervalOptions, estimateShareOfTime } from "../estimators.ts";
import { estimateWidenedTimeShare, type IntervalPurpose, widenedByMargins } from "./account-margins.ts";

/** Returns the weighted sum of the shares of downtime in each replication. */
export function weightedShares(
  accumulators: readonly ServiceAccumulator[],
  members: readonly WeightedService[],
): Float64Array {
  const sums = new Float64Array(accumulators[0].replications);
  for (const { service, weight } of members) {
    const shares = accumulators[service].downtimeShares.values();
    for (let i = 0; i < sums.length; i++) sums[i] += weight * shares[i];
  }
  return sums;
}

/**
 * The weights must add up to 1. Simultaneous outages correlate the services, so the interval comes from their
 * sum in each replication. Whatever widens the interval of a member also widens this one.
 */
export function weightedUnavailability(
  accumulators: readonly ServiceAccumulator[],
  members: readonly WeightedService[],
  options: ConfidenceIntervalOptions & IntervalPurpose,
): Interval {
  const margins = { below: 0, above: 0 };
  for (const { service, weight } of members) {
    const sampled = estimateShareOfTime(accumulators[service].downtimeShares.values(), options);
    const widened = estimateWidenedTimeShare(accumulators[service], "downtime", options);
    margins.below += weight * (sampled.lower - widened.lower);
    margins.above += weight * (widened.upper - sampled.upper);
  }
  const share = estimateShareOfTime(weightedShares(accumulators, members), options);
  return widenedByMargins(share, margins, 1, 0, (interval) => ({
    ...interval,
    method: `${interval.method}; widened like the downtime`,
  }));
}
