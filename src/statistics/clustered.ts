/**
 * Confidence intervals for observations that come in equally sized groups (sampling clusters), based on the
 * Korn-Graubard effective sample size. For example, the years of one replication form a cluster. Clusters are
 * independent, but the years within a cluster are not, because hardware ages and outages can span New Year.
 */
import { normalQuantile, studentQuantile } from "./distributions.ts";
import { checkConfidence, type Interval } from "./interval.ts";
import { momentsOf, variance } from "./moments.ts";
import { wilsonIntervalForShare } from "./proportion.ts";
import { quantileInterval } from "./quantile-interval.ts";

/**
 * Returns Wilson's interval for a proportion of clustered observations, using their effective sample size.
 * `successes[i]` is the number of successes among the `size` observations of cluster i. Throws a RangeError
 * if there is no cluster, a count is outside 0 to `size`, or the confidence is invalid.
 */
export function clusteredProportionInterval(
  successes: Float64Array,
  size: number,
  confidence: number,
): Interval {
  const effectiveSize = effectiveSampleSize(successes, size, confidence);
  let total = 0;
  for (const count of successes) total += count;
  const share = total / (successes.length * size);
  const interval = wilsonIntervalForShare(share, effectiveSize, confidence);
  if (size === 1) return interval;
  return { ...interval, observations: successes.length, method: "Wilson score, effective sample size" };
}

/**
 * Returns a quantile of correlated observations, with its order-statistics confidence interval. `values`
 * holds consecutive groups of `size` observations, such as the years of one replication. Correlation within a
 * group makes the data worth fewer independent observations. The interval uses this effective sample size,
 * estimated from how many values in each group are at or below the quantile.
 */
export function clusteredQuantileInterval(
  values: Float64Array,
  size: number,
  probability: number,
  confidence: number,
): Interval {
  const plain = quantileInterval(values, probability, confidence);
  if (size === 1) return plain;
  const upTo = countsAtMostByGroup(values, size, plain.estimate);
  const effectiveSize = effectiveSampleSize(upTo, size, confidence);
  const interval = quantileInterval(values, probability, confidence, effectiveSize);
  return { ...interval, observations: upTo.length, method: "order statistics, effective sample size" };
}

/**
 * Splits `values` into consecutive groups of `size` values, and returns for each group the number of values
 * at or below the threshold `level`.
 */
export function countsAtMostByGroup(values: Float64Array, size: number, level: number): Float64Array {
  const counts = new Float64Array(values.length / size);
  for (let i = 0; i < values.length; i++) {
    if ((values[i] as number) <= level) counts[Math.floor(i / size)]++;
  }
  return counts;
}

/**
 * Returns the effective sample size for estimating a proportion p from correlated observations. The
 * observations come in N groups of `size`, such as the years of one replication. `successes` holds the count
 * for each group.
 *
 * result = max(N, min(p (1 - p) / v, N * size) * (z / t)^2)
 *
 * - v is the estimated variance of the mean of the groups' proportions.
 * - k is the number of groups with a success, or the number with a failure if that is smaller. If k < 2, the
 *   result is N.
 * - z is the normal quantile for `confidence`, and t is Student's quantile with k - 1 degrees of freedom.
 *   Their ratio allows for v being estimated from only k groups.
 * - The lower bound N corresponds to perfect correlation within groups.
 *
 * Source: E. L. Korn, B. I. Graubard, Survey Methodology 24 (1998) 193-201.
 */
function effectiveSampleSize(successes: Float64Array, size: number, confidence: number): number {
  checkConfidence(confidence);
  const clusters = successes.length;
  if (clusters < 1) throw new RangeError("a share needs at least one cluster");
  let some = 0;
  let notAll = 0;
  for (const count of successes) {
    if (!(count >= 0 && count <= size)) throw new RangeError(`need 0 to ${size} successes, got ${count}`);
    if (count > 0) some++;
    if (count < size) notAll++;
  }
  const informative = Math.min(some, notAll);
  if (size === 1 || informative < 2) return clusters;
  const moments = momentsOf(successes.map((count) => count / size));
  const unclustered = (moments.mean * (1 - moments.mean) * clusters) / variance(moments);
  const upper = (1 + confidence) / 2;
  const quantileRatio = normalQuantile(upper) / studentQuantile(upper, informative - 1);
  const effectiveSize = Math.min(unclustered, clusters * size) * quantileRatio * quantileRatio;
  return Math.max(effectiveSize, clusters);
}
