/** The confidence interval for a mean: Student's t with Hall's skewness transformation. */
import { studentQuantile } from "./distributions.ts";
import { checkConfidence, type Interval } from "./interval.ts";
import { type Moments, skewness, variance } from "./moments.ts";

/**
 * Returns Hall's skewness-adjusted t interval for the mean of heavily skewed data, such as downtime per
 * replication.
 *
 * Let T = sqrt(n) (mean - mu) / s and a = skewness / (3 sqrt(n)). The monotone cubic
 *     g(T) = T + a T^2 + a^2 T^3 / 3 + a / 2 = ((1 + a T)^3 - 1) / (3 a) + a / 2
 * is normal up to O(1/n), whereas T is normal only up to O(1/sqrt(n)). The interval is mean - s/sqrt(n)
 * g^-1(+-t). Student's quantile t replaces the normal one, so that a sample without skewness gets the plain t
 * interval. Source: P. Hall, "On the removal of skewness by transformation", J. R. Stat. Soc. B 54 (1992)
 * 221-228.
 */
export function hallMeanInterval(moments: Moments, confidence: number): Interval {
  checkConfidence(confidence);
  const { count, mean } = moments;
  if (count < 1) throw new RangeError("a mean needs at least one observation");
  if (count === 1) return unboundedMean(mean, confidence);
  const standardError = Math.sqrt(variance(moments) / count);
  const limits = hallTStatisticBounds(count, skewness(moments), confidence);
  return {
    estimate: mean,
    lower: mean - standardError * limits.above,
    upper: mean - standardError * limits.below,
    confidence,
    observations: count,
    method: "skewness-adjusted t (Hall 1992)",
  };
}

/**
 * Returns the limits between which T = (mean - mu) / standard error lies with the given `confidence`, for a
 * sample of size `count` and skewness `skew` (see `hallMeanInterval`). Without skewness, they are plus and
 * minus Student's quantile.
 */
export function hallTStatisticBounds(
  count: number,
  skew: number,
  confidence: number,
): { below: number; above: number } {
  const quantile = studentQuantile((1 + confidence) / 2, count - 1);
  const a = skew / (3 * Math.sqrt(count));
  return { below: inverseHall(-quantile, a), above: inverseHall(quantile, a) };
}

/**
 * Inverts Hall's skewness transformation with coefficient `a`: returns (cbrt(1 + 3 a y) - 1) / a with y = x -
 * a/2, rearranged so that the formula also holds at a = 0.
 */
function inverseHall(x: number, a: number): number {
  const y = x - a / 2;
  const root = Math.cbrt(1 + 3 * a * y);
  return (3 * y) / (root * root + root + 1);
}

function unboundedMean(mean: number, confidence: number): Interval {
  return {
    estimate: mean,
    lower: -Infinity,
    upper: Infinity,
    confidence,
    observations: 1,
    method: "one observation: no interval",
  };
}
