/** Quantiles of weighted, clustered values, with Woodruff's confidence interval. */
import { checkConfidence, checkNotEmpty, type Interval } from "./interval.ts";
import { shareInterval } from "./share.ts";

/** Weighted values in mutually independent clusters, such as outage durations grouped by replication. */
export interface WeightedValues {
  readonly values: Float64Array;
  readonly weights: Float64Array;
  /** The index of the cluster that each value belongs to. */
  readonly clusters: Float64Array;
}

/**
 * Returns a quantile of weighted values with Woodruff's interval (R. S. Woodruff, J. Am. Stat. Assoc. 47
 * (1952) 635-646). The weighted share of values up to a level is a ratio of totals over clusters, and the
 * quantile's interval consists of the levels at which that ratio's interval contains `probability`. A bound
 * is infinite if the sample is too small for it. The result's `observations` is the number of clusters.
 */
export function weightedQuantileInterval(
  { values, weights, clusters }: WeightedValues,
  probability: number,
  confidence: number,
): Interval {
  checkConfidence(confidence);
  checkNotEmpty(values, "a quantile");
  const shareUpTo = weightedShares({ values, weights, clusters }, confidence);
  const levels = distinct(values);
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

/** Returns a function that gives the weighted share of values up to a level, with its confidence interval. */
export function weightedShares(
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
    return shareInterval(parts, wholes, confidence);
  };
}

/** Returns the distinct values in ascending order. */
export function distinct(values: Float64Array): Float64Array {
  const sorted = values.slice().sort();
  return sorted.filter((value, i) => value !== sorted[i - 1]);
}
