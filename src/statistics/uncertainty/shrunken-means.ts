/**
 * Estimates a statistic's true mean under each parameter sample by constrained empirical Bayes shrinkage (T.
 * A. Louis, J. Am. Stat. Assoc. 79 (1984) 393-398). Observed means vary with both parameter uncertainty and
 * sampling error, so they are regressed on the parameters. The fitted values are kept, and the residuals are
 * shrunk until their variance excludes the sampling error. More replications mean less shrinkage, so in the
 * limit the form of the regression does not matter.
 */

import { studentQuantile } from "../distributions.ts";
import { momentsOf, variance } from "../moments.ts";
import { exp, log } from "../numerics/elementary.ts";
import { sum } from "../sum.ts";
import { fitResponseSurface } from "./response.ts";

/**
 * The means are analyzed on the log scale only if their average relative variance (sampling variance /
 * mean^2) is below this limit. Above it, sampling error would give the logarithms a spurious tail.
 */
const LOG_SCALE_MAX_VARIANCE = 0.2;

/**
 * The significance threshold for regression residuals, in standard errors. The mean result of each parameter
 * sample is regressed on the parameters. Unless the residual variance exceeds the variance of simulation
 * noise by this many standard errors, the residuals count as noise and are set to zero.
 */
const SIGNIFICANCE_MARGIN = 1.5;

/** The highest chance that noise alone gives any parameter of a statistic a share (assumption). */
const FALSE_SHARE_CHANCE = 0.002;

/**
 * The upper quartile of the standard normal distribution. A parameter whose normal score is within this
 * distance of 0 lies in the central half of its distribution.
 */
const NORMAL_QUARTILE = 0.6745;

export class MeanShrinkageEstimator {
  readonly #scores: readonly Float64Array[];
  /**
   * The common sign (1 or -1) of the means if they are stored as logarithms, or 0 if they are stored
   * directly.
   */
  readonly #sign: number;
  /**
   * The estimated true mean for each sample of the uncertain parameters, after empirical Bayes shrinkage has
   * reduced the simulation noise. Stored as the logarithm of its magnitude, unless `#sign` is 0.
   */
  readonly #shrunken: Float64Array;
  /** The fitted effect of each parameter on the mean, indexed by parameter and then parameter sample. */
  readonly #effects: readonly Float64Array[];
  /** For each parameter, whether its effect clearly exceeds what noise would give it. */
  readonly #isClear: readonly boolean[];

  /**
   * Takes the results for at least two samples of the uncertain parameters. `scores[p][s]` is the value of
   * parameter p in sample s, transformed to a standard normal score. `halves` holds two values of the
   * statistic per sample, one from each half of that sample's replications.
   */
  constructor(scores: readonly Float64Array[], halves: Float64Array) {
    const { means, noises } = meansAndNoiseBySample(halves);
    const relative = momentsOf(noises.map((noise, sample) => noise / means[sample] ** 2)).mean;
    const isLog = relative < LOG_SCALE_MAX_VARIANCE && means.every((mean) => mean * means[0] > 0);
    const noise = isLog ? relative : momentsOf(noises).mean;
    // Sampling error biases the logarithm of a mean downward by half the mean's relative variance, `noise`,
    // so add that amount back.
    const scaledMeans = isLog ? means.map((mean) => log(Math.abs(mean)) + noise / 2) : means;
    const { effects, residuals, unexplained } = fitResponseSurface(scores, scaledMeans);
    const isSignificant = unexplained > noise * (1 + (2 * SIGNIFICANCE_MARGIN) / Math.sqrt(means.length));
    const residualScale = isSignificant ? Math.sqrt(1 - noise / unexplained) : 0;
    this.#scores = scores;
    this.#sign = isLog ? Math.sign(means[0]) : 0;
    this.#shrunken = scaledMeans.map((mean, sample) => mean - (1 - residualScale) * residuals[sample]);
    this.#effects = effects;
    // The best of many parameters fits noise by chance, so the level is divided among them.
    const least = -2 * log(FALSE_SHARE_CHANCE / effects.length);
    this.#isClear = effects.map((effect) => robustScoreOf(effect, residuals) > least);
  }

  /** The estimated true mean under each parameter sample, on the original scale. */
  get values(): Float64Array {
    return this.#shrunken.map((shrunken) => this.#valueOf(shrunken));
  }

  /**
   * Returns the range in which the statistic's noise-free value would fall, with probability `confidence`,
   * for a new random draw of the uncertain parameters. The bounds are percentiles of the estimates for the
   * existing draws, such as the 2.5th and 97.5th. With too few draws for those percentiles, it uses a
   * Student's t prediction interval, extended to include every estimate.
   */
  bounds(confidence: number): [number, number] {
    const sorted = this.#shrunken.toSorted();
    const last = sorted.length - 1;
    const position = ((1 - confidence) / 2) * (sorted.length + 1) - 1;
    if (position >= 0)
      return this.#toBounds(interpolate(sorted, position), interpolate(sorted, last - position));
    const [lower, upper] = predictionInterval(sorted, confidence);
    return this.#toBounds(Math.min(lower, sorted[0]), Math.max(upper, sorted[last]));
  }

  /**
   * Returns the statistic's estimate and prediction interval, assuming that the uncertain parameter with the
   * index `input` equals its median. Returns undefined if fewer than two parameter samples are near that
   * median.
   */
  given(input: number, confidence: number): { estimate: number; bounds: [number, number] } | undefined {
    const near = this.#shrunken
      .map((shrunken, sample) => shrunken - this.#effects[input][sample])
      .filter((_, sample) => Math.abs(this.#scores[input][sample]) < NORMAL_QUARTILE);
    if (near.length < 2) return undefined;
    const estimate = momentsOf(near.map((shrunken) => this.#valueOf(shrunken))).mean;
    return { estimate, bounds: this.#toBounds(...predictionInterval(near, confidence)) };
  }

  /**
   * Returns how much of the uncertainty in a statistic, such as mean downtime, is due to the parameter with
   * index `input` alone. The result is a fraction: the variance of that parameter's fitted effect, divided by
   * the variance of the statistic. Both variances are taken across the random draws of the parameters, with
   * simulation noise removed. The result is NaN unless the effect clearly exceeds its noise.
   */
  shareOf(input: number): number {
    if (!this.#isClear[input]) return Number.NaN;
    const explained = variance(momentsOf(this.#effects[input]));
    return Math.min(1, explained / variance(momentsOf(this.#shrunken)));
  }

  #toBounds(first: number, second: number): [number, number] {
    const ends = [this.#valueOf(first), this.#valueOf(second)];
    return [Math.min(...ends), Math.max(...ends)];
  }

  #valueOf(shrunken: number): number {
    return this.#sign === 0 ? shrunken : this.#sign * exp(shrunken);
  }
}

/**
 * Returns the mean under each parameter sample and, in `noises`, that mean's sampling variance. `halves`
 * holds two values per sample, one for each half of its replications.
 */
export function meansAndNoiseBySample(halves: Float64Array): { means: Float64Array; noises: Float64Array } {
  const samples = new Float64Array(Math.floor(halves.length / 2));
  return {
    means: samples.map((_, sample) => (halves[2 * sample] + halves[2 * sample + 1]) / 2),
    noises: samples.map((_, sample) => (halves[2 * sample] - halves[2 * sample + 1]) ** 2 / 4),
  };
}

/**
 * Returns the square of a fitted effect over its standard error. The error is the larger of the usual one and
 * White's, which allows for a few samples with long outages. Without a true effect, the result follows at
 * most a chi-square distribution with two degrees of freedom.
 */
function robustScoreOf(effect: Float64Array, residuals: Float64Array): number {
  const { mean } = momentsOf(effect);
  const squares = effect.map((value) => (value - mean) ** 2);
  const explained = sum(squares);
  const white = sum(squares.map((square, sample) => square * residuals[sample] ** 2));
  return explained === 0 ? 0 : explained ** 2 / Math.max(white, explained * variance(momentsOf(residuals)));
}

function interpolate(sorted: Float64Array, position: number): number {
  const below = Math.floor(position);
  return sorted[below] + (position - below) * (sorted[Math.ceil(position)] - sorted[below]);
}

function predictionInterval(values: Float64Array, confidence: number): [number, number] {
  const moments = momentsOf(values);
  const deviation = Math.sqrt(variance(moments) * (1 + 1 / values.length));
  const margin = studentQuantile((1 + confidence) / 2, values.length - 1) * deviation;
  return [moments.mean - margin, moments.mean + margin];
}
