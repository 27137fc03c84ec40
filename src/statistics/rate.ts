/**
 * Confidence intervals for event rates: Garwood's exact Poisson interval, and Hall's t for overdispersed
 * counts.
 */
import { chiSquareQuantile } from "./distributions.ts";
import { checkConfidence, checkNotEmpty, clampInterval, type Interval, scaleInterval } from "./interval.ts";
import { hallMeanInterval } from "./mean-interval.ts";
import { momentsOf } from "./moments.ts";

/**
 * Returns the rate of a Poisson process, in `events` per unit of `exposure`, with Garwood's exact interval,
 * whose coverage is at least `confidence` (F. Garwood, Biometrika 28 (1936) 437-442).
 *
 * Without events, it returns the one-sided bound -ln(1 - confidence) / exposure, which is 3.0 / exposure at
 * 95 % (the rule of three). The result's `observations` is the number of events.
 */
export function poissonRateInterval(events: number, exposure: number, confidence: number): Interval {
  checkConfidence(confidence);
  checkExposure(exposure);
  if (!(Number.isInteger(events) && events >= 0)) {
    throw new RangeError(`events must be a whole number >= 0, got ${events}`);
  }
  const common = { estimate: events / exposure, confidence, observations: events };
  if (events === 0) {
    const upper = -Math.log1p(-confidence) / exposure;
    return { ...common, lower: 0, upper, method: "no events seen: one-sided Poisson bound" };
  }
  const tail = (1 - confidence) / 2;
  return {
    ...common,
    lower: chiSquareQuantile(tail, 2 * events) / 2 / exposure,
    upper: chiSquareQuantile(1 - tail, 2 * events + 2) / 2 / exposure,
    method: "exact Poisson (Garwood 1936)",
  };
}

/**
 * Returns an event rate and its confidence interval from the event count of each replication, using a t
 * interval with Hall's skewness correction. It does not assume a Poisson process, because common causes make
 * the counts overdispersed. If the counts do not vary (no events, one replication, or all equal), it falls
 * back to `poissonRateInterval` over the total observed time. Counts may be fractional expected values.
 */
export function replicationRateInterval(
  counts: Float64Array,
  exposurePerReplication: number,
  confidence: number,
): Interval {
  checkConfidence(confidence);
  checkExposure(exposurePerReplication);
  checkNotEmpty(counts, "a rate");
  let total = 0;
  let varies = false;
  for (const count of counts) {
    if (!(count >= 0)) throw new RangeError(`a count must not be negative, got ${count}`);
    total += count;
    varies ||= count !== counts[0];
  }
  if (!varies && Number.isInteger(total)) {
    const interval = poissonRateInterval(total, exposurePerReplication * counts.length, confidence);
    return { ...interval, observations: counts.length };
  }
  const perReplication = clampInterval(hallMeanInterval(momentsOf(counts), confidence), 0, Infinity);
  return scaleInterval(perReplication, 1 / exposurePerReplication);
}

function checkExposure(exposure: number): void {
  if (!(exposure > 0 && exposure < Infinity)) {
    throw new RangeError(`exposure must be positive, got ${exposure}`);
  }
}
