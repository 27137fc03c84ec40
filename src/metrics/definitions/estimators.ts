/** The usual estimators from values by replication, with intervals that hold whatever is true of inputs that are not known. */
import { availabilityInterval } from "../../statistics/availability.ts";
import type { Interval } from "../../statistics/interval.ts";
import { replicationRateInterval } from "../../statistics/rate.ts";
import { ratioInterval } from "../../statistics/ratio.ts";
import { shareInterval } from "../../statistics/share.ts";
import type { Doubt } from "../../statistics/uncertainty/doubt.ts";
import { YEAR } from "../../text/units.ts";

/** How sure intervals are to be, and of what. */
export interface Sureness {
  readonly confidence: number;
  readonly doubt: Doubt;
}

/** Mean of shares of the time, 0..1. */
export function shareOfTime(shares: Float64Array, { confidence, doubt }: Sureness): Interval {
  return doubt.mean(availabilityInterval(shares, confidence), shares, 1);
}

/** How often in a year, from counts in so many seconds each. */
export function timesAYear(counts: Float64Array, seconds: number, { confidence, doubt }: Sureness): Interval {
  return doubt.mean(replicationRateInterval(counts, seconds / YEAR, confidence), counts);
}

/** How long each of what was counted took, on average. */
export function timeOfEach(
  seconds: Float64Array,
  counts: Float64Array,
  { confidence, doubt }: Sureness,
): Interval {
  return doubt.ratio(ratioInterval(seconds, counts, confidence), seconds, counts);
}

/** What parts are of their wholes, 0..1. */
export function partOf(parts: Float64Array, wholes: Float64Array, { confidence, doubt }: Sureness): Interval {
  return doubt.ratio(shareInterval(parts, wholes, confidence), parts, wholes, 1);
}
