/**
 * Sample size determination by Bayesian predictive power, for deciding whether a mean is above or below a
 * limit.
 */
import { normalCdf } from "./distributions.ts";
import { checkConfidence, checkNotEmpty } from "./interval.ts";
import { hallTStatisticBounds } from "./mean-interval.ts";
import { momentsOf, skewness, variance } from "./moments.ts";
import { smallestIntegerWhere } from "./replications-needed.ts";

/**
 * The upper end of the search in `replicationsToDecide`, as a multiple of the replications run so far. The
 * search needs a finite range, and this value is deliberately far above any expected answer. Even a sample
 * mean that equals `limit` needs only about 60 times as many replications at 95 % confidence, or 240 times as
 * many at 99.99 %.
 */
const GROWTH_MAX = 10_000;

/**
 * Predicts how many replications in total are needed to decide whether a mean is above or below `limit`. With
 * that many, the confidence interval excludes `limit` with probability `chance`. `values` holds one result in
 * [0, 1] for each replication so far. Their current interval must include `limit`.
 *
 * The true mean is treated as normally distributed around the mean of the N current values. The mean after n
 * replications then has the same center and variance s^2 (1/N - 1/n), where s^2 is the sample variance. The
 * future interval is that of `hallMeanInterval` with the current variance and skewness. Source of the idea:
 * D. J. Spiegelhalter, K. R. Abrams, J. P. Myles, "Bayesian Approaches to Clinical Trials and Health-Care
 * Evaluation" (2004), section 6.6.
 *
 * Special cases:
 * - If `values` has length 1 and its value is not 0, the result is NaN.
 * - Otherwise, if all values are equal, the prediction assumes that they stay equal and uses the bound of
 *   `unavailabilityInterval`. The result is Infinity if they equal `limit`.
 */
export function replicationsToDecide(
  values: Float64Array,
  limit: number,
  confidence: number,
  chance = 0.8,
): number {
  checkConfidence(confidence);
  checkNotEmpty(values, "a decision");
  const moments = momentsOf(values);
  const { count, mean } = moments;
  if (mean === 0 || (count > 1 && moments.m2 === 0)) return unvaryingToDecide(mean, limit, confidence);
  if (count < 2) return Number.NaN;
  const spread = Math.sqrt(variance(moments));
  const skew = skewness(moments);
  const isProbable = (n: number) => {
    const limits = hallTStatisticBounds(n, skew, confidence);
    const error = spread * Math.sqrt(1 / count - 1 / n);
    const halfWidth = spread / Math.sqrt(n);
    const met = normalCdf((limit + halfWidth * limits.below - mean) / error);
    const missed = normalCdf((mean - limit - halfWidth * limits.above) / error);
    return met + missed >= chance;
  };
  return smallestIntegerWhere(isProbable, count + 1, GROWTH_MAX * count);
}

/**
 * Returns how many observations are needed for the confidence interval to exclude `limit`, if every
 * observation equals `value`. The interval is that of `intervalForIdenticalValues`.
 */
function unvaryingToDecide(value: number, limit: number, confidence: number): number {
  const other = value <= limit ? (limit - value) / (1 - value) : 1 - limit / value;
  if (!(other > 0)) return Number.POSITIVE_INFINITY;
  const trials = Math.ceil(Math.log1p(-confidence) / Math.log1p(-other));
  return value === 0 ? trials : trials + 1;
}
