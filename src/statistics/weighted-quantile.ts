/**
 * Quantiles of weighted values that come in independent groups, such as outage durations grouped by
 * replication, with Woodruff's confidence interval.
 */
import { checkConfidence, checkNotEmpty, type Interval } from "./interval.ts";
import { shareOfWholeInterval } from "./share.ts";

/**
 * Weighted values from a cluster sample: values within a group may be correlated, but the groups are
 * independent. An example is outage durations grouped by replication.
 */
export interface WeightedValues {
  readonly values: Float64Array;
  readonly weights: Float64Array;
  /**
   * For each value, the index of its sampling cluster: a group of possibly correlated values, such as the
   * outages of one replication.
   */
  readonly clusters: Float64Array;
}

/**
 * Returns a quantile of weighted values with Woodruff's confidence interval (R. S. Woodruff, J. Am. Stat.
 * Assoc. 47 (1952) 635-646). The weighted share of values up to x is a ratio estimate over independent
 * sampling clusters, such as replications. The quantile's interval consists of all x for which the confidence
 * interval of that share contains `probability`. A bound is infinite if the sample is too small to determine
 * it. The result's `observations` is the number of sampling clusters.
 */
export function weightedQuantileInterval(
  { values, weights, clusters }: WeightedValues,
  probability: number,
  confidence: number,
): Interval {
  checkConfidence(confidence);
  checkNotEmpty(values, "a quantile");
  const shareUpTo = weightedCdfEstimator({ values, weights, clusters }, confidence);
  const levels = sortedDistinctValues(values);
  const firstWith = (isReached: (share: Interval) => boolean) => {
    let first = 0;
    let last = levels.length;
    while (first < last) {
      const middle = Math.floor((first + last) / 2);
      if (isReached(shareUpTo(levels[middle]))) last = middle;
      else first = middle + 1;
    }
    return levels[first] ?? Number.POSITIVE_INFINITY;
  };
  return {
    estimate: firstWith(({ estimate }) => estimate >= probability),
    lower: firstWith(({ upper }) => upper >= probability),
    upper: firstWith(({ lower }) => lower >= probability),
    confidence,
    observations: new Set(clusters).size,
    method: "weighted quantile, by the interval of the share up to it (Woodruff 1952)",
  };
}

/**
 * Returns a function that estimates the weighted fraction of values that are at most `level` (the empirical
 * distribution function), with a confidence interval.
 */
export function weightedCdfEstimator(
  { values, weights, clusters }: WeightedValues,
  confidence: number,
): (level: number) => Interval {
  const wholes = new Float64Array(clusters.reduce((most, cluster) => Math.max(most, cluster), 0) + 1);
  weights.forEach((weight, i) => {
    wholes[clusters[i]] += weight;
  });
  return (level) => {
    const parts = new Float64Array(wholes.length);
    for (let i = 0; i < values.length; i++) if (values[i] <= level) parts[clusters[i]] += weights[i];
    return shareOfWholeInterval(parts, wholes, confidence);
  };
}

/** Returns the distinct values in ascending order. */
export function sortedDistinctValues(values: Float64Array): Float64Array {
  const sorted = values.slice().sort();
  return sorted.filter((value, i) => value !== sorted[i - 1]);
}

/**
 * Returns the weighted percentiles of `values` in ascending order, in steps of 1 % from the 1st percentile.
 * An element whose weight covers several percentiles appears only once.
 */
export function weightedPercentiles(values: Float64Array, weights: Float64Array): number[] {
  const percent = weights.reduce((sum, weight) => sum + weight, 0) / 100;
  const percentiles: number[] = [];
  let sum = 0;
  for (const row of Uint32Array.from(values.keys()).sort((a, b) => values[a] - values[b])) {
    if (Math.floor((sum + weights[row]) / percent) > Math.floor(sum / percent)) percentiles.push(values[row]);
    sum += weights[row];
  }
  return percentiles;
}
