/**
 * Importance sampling of durations, for cases where rare long durations dominate the result. In effect, half
 * the draws follow the true distribution. The other half favor each duration in proportion to its length.
 * Together, they multiply the density at duration x by 1/2 + x / (2 * mean). Each draw is weighted by the
 * inverse of that factor. A weighted duration is thus at most about twice the mean, which keeps the variance
 * low however heavy the tail.
 */

import { exp } from "../statistics/numerics/elementary.ts";
import { type Distribution, inverseTransformValue, mean } from "./distributions.ts";

/** The number of probability bins on each side of the median. They narrow geometrically toward the tails. */
const BINS_PER_SIDE = 64;
/**
 * Sets how far the sampler's bins reach into the distribution's tails. The outermost bins each have a
 * probability of exp(-DEPTH) / 2, which is about 1e-9.
 */
const DEPTH = 20;

/**
 * The edges of the bins into which the sampler divides a distribution of durations, as cumulative
 * probabilities from 0 to 1.
 */
const EDGES = Float64Array.of(
  0,
  ...Array.from(
    { length: BINS_PER_SIDE },
    (_, i) => 0.5 * exp(((i - BINS_PER_SIDE) / BINS_PER_SIDE) * DEPTH),
  ),
  ...Array.from({ length: BINS_PER_SIDE + 1 }, (_, i) => 1 - 0.5 * exp((-i / BINS_PER_SIDE) * DEPTH)),
  1,
);

export class LengthBiasedSampler {
  private readonly distribution: Distribution;
  /**
   * The cumulative distribution used to pick a bin, where each bin is a range of quantiles of the duration.
   * Entry i is the probability of picking a bin before bin i.
   */
  private readonly below = new Float64Array(EDGES.length);
  /** The likelihood ratio of each bin: its true probability divided by the probability of sampling it. */
  private readonly ratio = new Float64Array(EDGES.length - 1);
  /**
   * The most recently drawn duration, in seconds. It is NaN for a gamma distribution, because drawing needs a
   * quantile function and none is implemented for gamma. The caller must then sample in the ordinary way.
   */
  duration = Number.NaN;
  /**
   * The importance-sampling weight of the most recently drawn duration: its true probability divided by the
   * probability of sampling it.
   */
  weight = 1;

  constructor(distribution: Distribution) {
    this.distribution = distribution;
    const expected = mean(distribution);
    const bins = this.ratio.length;
    // Favor bins with long durations, judging each bin by the duration at its midpoint. That only
    // approximates the bin's mean, but adds no bias, because the likelihood ratios use the actual sampling
    // probabilities.
    const chances = Float64Array.from({ length: bins }, (_, i) => {
      const width = EDGES[i + 1] - EDGES[i];
      const value = inverseTransformValue(distribution, (EDGES[i] + EDGES[i + 1]) / 2);
      return expected > 0 && value < Infinity ? width * (0.5 + value / (2 * expected)) : width;
    });
    const total = chances.reduce((sum, chance) => sum + chance, 0);
    for (let i = 0; i < bins; i++) {
      this.below[i + 1] = this.below[i] + chances[i] / total;
      this.ratio[i] = ((EDGES[i + 1] - EDGES[i]) * total) / chances[i];
    }
  }

  /**
   * Draws a duration, favoring long ones, from the uniform random value `number` (between 0 and 1). Stores
   * the result in `duration` and its likelihood ratio in `weight`.
   */
  draw(number: number): void {
    const below = this.below;
    let low = 0;
    let high = this.ratio.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (below[middle] <= number) low = middle;
      else high = middle - 1;
    }
    const within = Math.min(1, (number - below[low]) / (below[low + 1] - below[low]));
    const u = EDGES[low] + within * (EDGES[low + 1] - EDGES[low]);
    this.duration = inverseTransformValue(
      this.distribution,
      Math.min(1 - 2 ** -53, Math.max(Number.MIN_VALUE, u)),
    );
    this.weight = Number.isNaN(this.duration) ? 1 : this.ratio[low];
  }
}
