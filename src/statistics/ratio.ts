/** The delta-method confidence interval for a ratio estimator. */
import { checkConfidence, clampInterval, type Interval } from "./interval.ts";
import { hallMeanInterval } from "./mean-interval.ts";
import { momentsOf } from "./moments.ts";

/**
 * Returns a ratio of totals with its confidence interval, such as mean outage duration = total downtime /
 * number of outages. Replication i contributes the non-negative pair y_i = `numerators[i]` and x_i =
 * `denominators[i]`.
 *
 * By the delta method, the ratio R behaves like the mean of R + (y_i - R x_i) / mean(x), to which Hall's
 * skewness-adjusted t is applied. Replications without events (x_i = y_i = 0) carry no information about the
 * ratio and are omitted, which also gives the correct degrees of freedom when events are rare. The result's
 * `observations` counts the remaining replications. Source of the linearization: W. G. Cochran, "Sampling
 * Techniques", chapter 6.
 *
 * Without any event, the estimate is NaN and the bounds are 0 and Infinity. With events in only one
 * replication, there is an estimate, but the bounds are still 0 and Infinity. Throws a RangeError for unequal
 * lengths or a negative value.
 */
export function ratioInterval(
  numerators: Float64Array,
  denominators: Float64Array,
  confidence: number,
): Interval {
  checkConfidence(confidence);
  const totals = totalsOf(numerators, denominators);
  const ratio = totals.denominator > 0 ? totals.numerator / totals.denominator : Number.NaN;
  if (totals.replications < 2 || totals.denominator === 0) {
    return {
      estimate: ratio,
      lower: 0,
      upper: Infinity,
      confidence,
      observations: totals.replications,
      method: totals.denominator === 0 ? "no events: no estimate" : "events in one replication: no interval",
    };
  }
  const denominatorMean = totals.denominator / totals.replications;
  const linear = new Float64Array(totals.replications);
  let next = 0;
  for (let i = 0; i < numerators.length; i++) {
    const y = numerators[i] as number;
    const x = denominators[i] as number;
    if (x > 0 || y > 0) linear[next++] = ratio + (y - ratio * x) / denominatorMean;
  }
  const interval = hallMeanInterval(momentsOf(linear), confidence);
  return {
    ...clampInterval(interval, 0, Infinity),
    estimate: ratio,
    method: "ratio of totals, delta method with skewness-adjusted t",
  };
}

/** Returns the totals of both arrays, and the number of replications in which either value is positive. */
function totalsOf(numerators: Float64Array, denominators: Float64Array) {
  if (numerators.length !== denominators.length) {
    throw new RangeError(
      `one denominator per numerator, got ${denominators.length} for ${numerators.length}`,
    );
  }
  let numerator = 0;
  let denominator = 0;
  let replications = 0;
  for (let i = 0; i < numerators.length; i++) {
    const y = numerators[i] as number;
    const x = denominators[i] as number;
    if (!(x >= 0 && y >= 0)) throw new RangeError(`a ratio needs values >= 0, got ${y} / ${x}`);
    numerator += y;
    denominator += x;
    if (x > 0 || y > 0) replications++;
  }
  return { numerator, denominator, replications };
}
