/**
 * Sample size determination by Bayesian predictive power, for deciding whether a mean is above or below a
 * limit.
 */
import { normalCdf } from "./distributions.ts";
import { checkConfidence, checkNotEmpty } from "./interval.ts";
import { hallLimits } from "./mean-interval.ts";
import { momentsOf, skewness, variance } from "./moments.ts";
import { smallestThat } from "./replications-needed.ts";

/**
 * The cap on the predicted number of replications, as a multiple of the number run so far. It is generous:
 * even if the sample mean equals the limit that it is tested against, deciding takes only 61 times as many at
 * 95 % confidence, and 240 times at 99.99 %.
 */
const GROWTH_MAX = 10_000;

/**
 * Returns the total number of replications, including the current ones, that would put the whole confidence
 * interval of the mean on one side of `limit` with probability `chance`. `values` lie in [0, 1], and their
 * current interval includes `limit`. Returns Infinity if the values all equal `limit`, and NaN for a single
 * non-zero value.
 *
 * The calculation is predictive. The true mean is treated as normal around the mean of the N current values,
 * so the mean of n replications is normal around it with variance s^2 (1/N - 1/n). The future interval is
 * that of `hallMeanInterval` with the current spread and skewness. Even a sample mean exactly at the limit
 * gets a finite answer (about 60 N at 95 %), because the true mean is exactly there with probability 0.
 * Source of the idea: D. J. Spiegelhalter, K. R. Abrams, J. P. Myles, "Bayesian Approaches to Clinical Trials
 * and Health-Care Evaluation" (2004), section 6.6.
 *
 * If the values have no variance, the result is the number at which the bound of `availabilityInterval` would
 * exclude `limit`, provided that no different value occurs.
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
    const limits = hallLimits(n, skew, confidence);
    const error = spread * Math.sqrt(1 / count - 1 / n);
    const halfWidth = spread / Math.sqrt(n);
    const met = normalCdf((limit + halfWidth * limits.below - mean) / error);
    const missed = normalCdf((mean - limit - halfWidth * limits.above) / error);
    return met + missed >= chance;
  };
  return smallestThat(isProbable, count + 1, GROWTH_MAX * count);
}

/**
 * Returns how many observations are needed for the confidence interval to exclude `limit`, if every
 * observation equals `value`. The interval is that of `unvaryingInterval`.
 */
function unvaryingToDecide(value: number, limit: number, confidence: number): number {
  const other = value <= limit ? (limit - value) / (1 - value) : 1 - limit / value;
  if (!(other > 0)) return Number.POSITIVE_INFINITY;
  const trials = Math.ceil(Math.log1p(-confidence) / Math.log1p(-other));
  return value === 0 ? trials : trials + 1;
}
