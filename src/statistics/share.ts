/** The delta-method confidence interval for a share of a total, on the logit scale. */
import { intervalForIdenticalValues } from "./availability.ts";
import { studentQuantile } from "./distributions.ts";
import { clampInterval, type Interval } from "./interval.ts";
import { addToMoments, emptyMoments, variance } from "./moments.ts";
import { sum } from "./sum.ts";

/**
 * A rounding tolerance. A part counts as equal to its whole if they differ by at most this fraction of the
 * whole.
 */
const ROUNDING = 1e-9;

/**
 * Returns a part's share of a whole with its confidence interval, such as the share of all downtime that is
 * due to one cause. Each replication contributes one pair with 0 <= `parts[i]` <= `wholes[i]`. Let x_i be the
 * part and y_i the rest of the whole. The delta method is applied to log(mean(x) / mean(y)), which varies
 * like the mean of x_i / mean(x) - y_i / mean(y).
 *
 * This logarithm is nearly normal even if a few long outages dominate, and using it keeps the interval within
 * [0, 1]. Replications whose whole is 0 carry no information and are omitted. If the part is always 0 or
 * always the whole, `intervalForIdenticalValues` gives the bounds. Source: A. Agresti, "Categorical Data
 * Analysis", 3rd ed., section 16.1.
 */
export function shareOfWholeInterval(
  parts: Float64Array,
  wholes: Float64Array,
  confidence: number,
): Interval {
  const used = Array.from(wholes.keys()).filter((i) => (wholes[i] as number) > 0);
  const part = sum(used.map((i) => parts[i] as number));
  const whole = sum(used.map((i) => wholes[i] as number));
  const rest = Math.max(0, whole - part);
  if (used.length === 0) {
    return {
      estimate: Number.NaN,
      lower: 0,
      upper: 1,
      confidence,
      observations: 0,
      method: "nothing to share",
    };
  }
  if (part <= 0 || rest <= ROUNDING * whole || used.length < 2) {
    const bound = intervalForIdenticalValues(part / whole, used.length, confidence);
    return { ...clampInterval(bound, 0, 1), method: "all alike: bound for a share" };
  }
  const moments = emptyMoments();
  for (const i of used) {
    const x = parts[i] as number;
    const y = (wholes[i] as number) - x;
    addToMoments(moments, used.length * (x / part - y / rest));
  }
  const error = Math.sqrt(variance(moments) / used.length);
  const margin = studentQuantile((1 + confidence) / 2, used.length - 1) * error;
  const logit = Math.log(part / rest);
  return {
    estimate: part / whole,
    lower: logistic(logit - margin),
    upper: logistic(logit + margin),
    confidence,
    observations: used.length,
    method: "ratio of totals, delta method on the logit",
  };
}

/** Returns the logistic function of `x`, which is the inverse of the logit log(p / (1 - p)). */
export function logistic(x: number): number {
  return 1 / (1 + Math.exp(-x));
}
