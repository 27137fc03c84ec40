/** Distribution-free confidence intervals for quantiles, from order statistics. */
import { binomialCdf } from "./distributions.ts";
import { checkConfidence, checkNotEmpty, type Interval } from "./interval.ts";

/**
 * Returns a quantile of independent observations, with a confidence interval between two order statistics.
 * The interval holds for any distribution, because the number of observations below the true quantile is
 * binomial(n, `probability`).
 *
 * Coverage is at least `confidence`, with at most half of the error probability on each side. A bound is
 * infinite if the sample is too small for it (the 95 % quantile needs 72 observations at 95 %). The estimate
 * is interpolated as in NumPy and R by default (Hyndman and Fan's type 7). Outage durations that cluster
 * within replications are not quite independent, which makes the interval somewhat too narrow.
 *
 * If `effectiveSize` is given (see clustered.ts), the ranks are computed for that many observations and read
 * off at the same relative positions in the sample (Woodruff, J. Am. Stat. Assoc. 47 (1952) 635-646).
 */
export function quantileInterval(
  values: Float64Array,
  probability: number,
  confidence: number,
  effectiveSize = values.length,
): Interval {
  checkConfidence(confidence);
  checkNotEmpty(values, "a quantile");
  if (!(probability > 0 && probability < 1)) {
    throw new RangeError(`probability must lie strictly between 0 and 1, got ${probability}`);
  }
  const sorted = values.slice().sort();
  const n = sorted.length;
  const tail = (1 - confidence) / 2;
  const trials = Math.floor(effectiveSize);
  // The l-th smallest observation (counting from 1) exceeds the true quantile if B < l, where B is the number
  // of observations below that quantile. The lower rank l must therefore satisfy P(B <= l - 1) <= tail.
  const lowerTrial = binomialQuantile(tail, trials, probability);
  // Let B be the number of observations below the quantile, which is binomial. The order statistic X(u) is
  // below the quantile if B >= u, so the upper rank u must satisfy 1 - P(B <= u - 1) <= tail.
  const upperTrial = binomialQuantile(1 - tail, trials, probability) + 1;
  const lowerRank = Math.floor(((lowerTrial - 1) * n) / trials) + 1;
  const upperRank = Math.ceil((upperTrial * n) / trials);
  return {
    estimate: interpolatedQuantile(sorted, probability),
    lower: lowerRank < 1 ? -Infinity : (sorted[lowerRank - 1] as number),
    upper: upperRank > n ? Infinity : (sorted[upperRank - 1] as number),
    confidence,
    observations: trials,
    method: "order statistics",
  };
}

/**
 * Returns a quantile of ascending values by linear interpolation at rank 1 + (n - 1) p, which is type 7 of
 * Hyndman and Fan (1996).
 */
export function interpolatedQuantile(sorted: Float64Array, probability: number): number {
  const position = (sorted.length - 1) * probability;
  const below = Math.floor(position);
  const low = sorted[below] as number;
  const high = sorted[Math.min(below + 1, sorted.length - 1)] as number;
  return low + (high - low) * (position - below);
}

/** Returns the smallest k with P(B <= k) >= `share`, where B is binomial(`trials`, `chance`). */
function binomialQuantile(share: number, trials: number, chance: number): number {
  let first = 0;
  let last = trials;
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    if (binomialCdf(middle, trials, chance) >= share) last = middle;
    else first = middle + 1;
  }
  return first;
}
