/**
 * Noise-corrected estimators and Owen's pigeonhole bootstrap for the sensitivity analysis of simulation
 * output. The replications are divided into the same groups at every design (common random numbers),
 * and each group's mean output is stored. The square of a noisy mean is biased upward, so the estimators
 * instead multiply the means of two different groups, whose noise is independent.
 */
import { studentQuantile } from "../distributions.ts";
import { checkConfidence, type Interval } from "../interval.ts";

/**
 * The means of one simulation output, such as downtime. The replications are divided into independent groups,
 * and each group has one entry.
 */
export type ReplicationGroupMeans = Float64Array;

/** The number of bootstrap resamples. With this many, a standard error is accurate to about 3 %. */
const RESAMPLINGS = 500;

/**
 * Estimates the product of two expected differences in simulation output, E[a - a0] * E[b - b0], without
 * bias. Sensitivity analysis builds its variances from such products. Each output holds one mean per
 * independent group of replications.
 *
 * Multiplying two differences from the same group would add the covariance of their noise. The estimate
 * therefore averages (a[g] - a0[g]) * (b[h] - b0[h]) over pairs of different groups g and h, weighted by
 * weights[g] * weights[h]. Returns NaN unless at least two groups have a positive weight.
 */
export function unbiasedDifferenceProduct(
  a: ReplicationGroupMeans,
  a0: ReplicationGroupMeans,
  b: ReplicationGroupMeans,
  b0: ReplicationGroupMeans,
  weights: Float64Array,
): number {
  let sumA = 0;
  let sumB = 0;
  let same = 0;
  let total = 0;
  let squares = 0;
  for (let group = 0; group < weights.length; group++) {
    const weight = weights[group];
    const wa = weight * (a[group] - a0[group]);
    const wb = weight * (b[group] - b0[group]);
    sumA += wa;
    sumB += wb;
    same += wa * wb;
    total += weight;
    squares += weight * weight;
  }
  return (sumA * sumB - same) / (total * total - squares);
}

/**
 * Returns the mean over all replications, as the weighted average of the `means` of groups of replications.
 */
export function overallMean(means: ReplicationGroupMeans, weights: Float64Array): number {
  let sum = 0;
  let total = 0;
  for (let group = 0; group < weights.length; group++) {
    sum += weights[group] * means[group];
    total += weights[group];
  }
  return sum / total;
}

/**
 * A function that computes the sensitivity measures, such as the two Sobol indices, for one bootstrap
 * resample. It returns one list of measures per parameter. `samples` holds the resample's weight for each
 * sample of parameter values. The replications are divided into independent groups to estimate simulation
 * noise, and `groups` holds the weight of each group.
 */
export type SensitivityEstimator = (samples: Float64Array, groups: Float64Array) => number[][];

/**
 * Returns confidence intervals for sensitivity measures. The measures have two sources of error: the random
 * choice of designs, and simulation noise. The pigeonhole bootstrap therefore resamples both the
 * design's samples and the groups of replications (A. B. Owen, Ann. Appl. Stat. 1 (2007) 386-411). It
 * overestimates the variance on average. The interval uses Student's t, with degrees of freedom from the
 * number of samples or of groups, whichever is smaller. An interval is unbounded if its measure is undefined
 * in any resample. This can happen to a share of variance when the total variance is only noise.
 * - `samples` is the number of samples in the design. If it is 1, as for a full grid, only groups are
 *   resampled.
 * - `counts` holds the number of replications in each group, for at least two groups.
 * - `lowest` holds the lowest possible value of each measure.
 */
export function bootstrapSensitivityIntervals(
  samples: number,
  counts: Float64Array,
  measures: SensitivityEstimator,
  lowest: readonly number[],
  confidence: number,
  uniform: () => number,
): Interval[][] {
  checkConfidence(confidence);
  if (counts.length < 2)
    throw new RangeError("estimating sampling error requires at least two groups of replications");
  const estimates = measures(new Float64Array(samples).fill(1), counts);
  const squares = estimates.map((values) => values.map(() => 0));
  for (let i = 0; i < RESAMPLINGS; i++) {
    const drawn = measures(
      drawWeights(samples, uniform),
      drawWeights(counts.length, uniform).map((times, g) => times * counts[g]),
    );
    for (const [p, values] of drawn.entries()) {
      for (const [m, value] of values.entries()) {
        const deviation = value - estimates[p][m];
        squares[p][m] += deviation * deviation;
      }
    }
  }
  const fewest = samples === 1 ? counts.length : Math.min(samples, counts.length);
  const marginFactor =
    studentQuantile((1 + confidence) / 2, fewest - 1) * Math.sqrt(fewest / (fewest - 1) / RESAMPLINGS);
  return estimates.map((values, p) =>
    values.map((estimate, m) => {
      const margin = marginFactor * Math.sqrt(squares[p][m]);
      const isKnown = Number.isFinite(margin);
      return {
        estimate,
        lower: isKnown ? Math.max(lowest[m], estimate - margin) : lowest[m],
        upper: isKnown ? estimate + margin : Number.POSITIVE_INFINITY,
        confidence,
        observations: samples,
        method: "bootstrap of samples and replications with Student t",
      };
    }),
  );
}

/**
 * Removes the estimate of a share of variance that has no interval. The variance between the designs
 * was then not positive in every resample, so they do not differ by clearly more than their noise.
 */
export function shareIfAboveNoise(share: Interval): Interval {
  return Number.isFinite(share.upper) ? share : { ...share, estimate: Number.NaN };
}

/**
 * Returns how often each of `count` items is picked in `count` draws with replacement. If `count` exceeds 1,
 * it redraws until at least two different items are picked.
 */
function drawWeights(count: number, uniform: () => number): Float64Array {
  const weights = new Float64Array(count);
  for (;;) {
    for (let draw = 0; draw < count; draw++) weights[Math.floor(uniform() * count)]++;
    if (count === 1 || weights.every((times) => times < count)) return weights;
    weights.fill(0);
  }
}
