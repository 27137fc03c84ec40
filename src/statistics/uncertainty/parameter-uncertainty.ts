/**
 * Widens intervals to allow for parameters whose true value is unknown, such as a failure rate given as a
 * range. The simulation draws the parameters many times and runs several replications per draw (two-level
 * Monte Carlo). The estimate is the mean over all draws. The widened interval aims to contain the result that
 * the true parameters would give.
 *
 * Each draw's replications are split into two halves. Both halves have the same parameters, so their
 * difference measures simulation noise. Any further variation between draws is due to the parameters.
 */

import { normalCdf, normalQuantile } from "../distributions.ts";
import { clampInterval, type Interval } from "../interval.ts";
import { momentsOf, variance } from "../moments.ts";
import { withIntervalMethod } from "../qualifiers.ts";
import { meansByParameterSampleHalf } from "./parameter-samples.ts";
import { MeanShrinkageEstimator, meansAndNoiseBySample } from "./shrunken-means.ts";

/**
 * The minimum number of halves, over all parameter samples, needed to estimate the variation between samples.
 * A half is one of the two subsets into which a sample's replications are split.
 */
const HALVES_MIN = 8;

/**
 * The assumed maximum number of uncertain parameters that noticeably affect a statistic. `#withSamplingError`
 * widens an interval by the sampling variance once for the mean, and once for each such parameter, whose
 * effect is also estimated from noisy results. For n uncertain parameters:
 * added variance = (1 + min(n, 3)) * sampling variance
 */
const MAX_INFLUENTIAL_INPUTS = 3;

/**
 * The contribution of one uncertain parameter to a statistic's uncertainty, which shows how much knowing that
 * parameter exactly would help.
 */
export interface ParameterContribution {
  readonly input: string;
  /**
   * This parameter's share of the variance that all uncertain parameters cause. It counts only what the
   * parameter explains alone, and is NaN unless it clearly exceeds its noise.
   */
  readonly share: number;
  /** The statistic's estimate and interval if this parameter is fixed at its median. */
  readonly given: Interval;
}

/**
 * Widens confidence intervals to include parameter uncertainty, and attributes that uncertainty to individual
 * parameters. Without uncertain parameters, it leaves intervals unchanged.
 */
export class ParameterUncertaintyEstimator {
  readonly inputs: readonly string[];
  readonly #levels: ReadonlyMap<string, Float64Array>;
  readonly #scores: readonly Float64Array[];

  /**
   * `levels` maps the name of each uncertain parameter to its drawn quantile levels, which lie in (0, 1) and
   * are indexed by parameter sample.
   */
  constructor(levels: ReadonlyMap<string, Float64Array> = new Map()) {
    this.#levels = levels;
    this.inputs = [...levels.keys()];
    this.#scores = [...levels.values()].map((probabilities) => probabilities.map(normalQuantile));
  }

  get isNone(): boolean {
    return this.inputs.length === 0;
  }

  /** Returns the estimator for a difference between two designs that were sampled with the same seed. */
  joinedWith(other: ParameterUncertaintyEstimator): ParameterUncertaintyEstimator {
    if (other.inputs.every((input) => this.#levels.has(input))) return this;
    return new ParameterUncertaintyEstimator(new Map([...this.#levels, ...other.#levels]));
  }

  /**
   * Widens the confidence interval `pooled`, which assumes fixed parameters, to include parameter
   * uncertainty. The interval must be for a statistic that is proportional to the mean of `values` (one
   * non-negative value per replication). The bounds are clamped to [0, `highest`].
   */
  mean(pooled: Interval, values: Float64Array, highest = Infinity): Interval {
    return this.isNone
      ? pooled
      : clampInterval(this.fromHalves(pooled, halvesOf(pooled, values)), 0, highest);
  }

  /**
   * Widens `pooled`, an interval that assumes fixed parameters, to include parameter uncertainty. The
   * statistic is the sum of `parts` divided by the sum of `wholes` (both hold one value per replication). The
   * bounds are clamped to [0, `highest`].
   */
  ratio(pooled: Interval, parts: Float64Array, wholes: Float64Array, highest = Infinity): Interval {
    if (this.isNone) return pooled;
    const whole = meansByParameterSampleHalf(wholes);
    const halves = meansByParameterSampleHalf(parts).map((part, half) => part / whole[half]);
    return clampInterval(this.fromHalves(pooled, halves), 0, highest);
  }

  /**
   * Widens the interval `pooled`, which assumes fixed parameters, to include parameter uncertainty. It works
   * for any statistic.
   *
   * The replications of each parameter draw are split into two halves. `halfValues[2 * d]` and `halfValues[2
   * * d + 1]` hold the statistic in the halves of draw d, or NaN if it was not observed. Their difference
   * measures simulation noise. Any further variation between draws is due to the parameters.
   */
  fromHalves(pooled: Interval, halfValues: Float64Array): Interval {
    if (this.isNone || !Number.isFinite(pooled.estimate)) return pooled;
    if (halfValues.length < HALVES_MIN)
      return withIntervalMethod(
        { ...pooled, lower: -Infinity, upper: Infinity },
        "too few worlds: no interval",
      );
    const halves = halfValues.map((value) => (Number.isFinite(value) ? value : pooled.estimate));
    if (halves.every((value) => value === halves[0])) return pooled;
    const bounds = new MeanShrinkageEstimator(this.#scores, halves).bounds(pooled.confidence);
    return this.#withSamplingError(pooled.estimate, bounds, samplingErrorOf(pooled, halves));
  }

  /**
   * Returns a confidence interval for a statistic's mean over all draws of the uncertain parameters. It
   * reflects only Monte Carlo error, not parameter uncertainty, so it narrows with more replications.
   * `values` holds the statistic for each replication. `pooled` is the interval computed as if all
   * replications had the same parameters.
   */
  samplingError(pooled: Interval, values: Float64Array): Interval {
    return this.isNone ? pooled : samplingErrorOf(pooled, meansByParameterSampleHalf(values));
  }

  /**
   * Returns how much each uncertain parameter contributes to the uncertainty in the mean of `values` (one per
   * replication), largest first.
   */
  contributions(pooled: Interval, values: Float64Array): ParameterContribution[] {
    if (this.isNone || values.length < HALVES_MIN || pooled.estimate === 0) return [];
    const halves = halvesOf(pooled, values);
    const means = new MeanShrinkageEstimator(this.#scores, halves);
    return this.inputs
      .flatMap((input, i) => {
        const rest = means.given(i, pooled.confidence);
        if (rest === undefined) return [];
        const given = this.#withSamplingError(
          Math.max(0, rest.estimate),
          rest.bounds,
          samplingErrorOf(pooled, halves),
        );
        return { input, share: means.shareOf(i), given: clampInterval(given, 0, Infinity) };
      })
      .sort((a, b) => (b.share || 0) - (a.share || 0));
  }

  /**
   * Returns the probability, over parameter uncertainty, that the true mean of `values` (one per replication)
   * is below `level`. Returns NaN if no parameter is uncertain or there are too few replications.
   */
  chanceBelow(level: number, values: Float64Array): number {
    if (this.isNone || values.length < HALVES_MIN) return Number.NaN;
    const halves = meansByParameterSampleHalf(values);
    const { noises } = meansAndNoiseBySample(halves);
    const error = Math.sqrt(momentsOf(noises).mean / noises.length);
    const chanceOf = (mean: number) => (error > 0 ? normalCdf((level - mean) / error) : Number(mean < level));
    return momentsOf(new MeanShrinkageEstimator(this.#scores, halves).values.map(chanceOf)).mean;
  }

  /**
   * Widens bounds that reflect only parameter uncertainty, so that they include simulation noise too.
   * `sampling` is the interval for the noise alone. On each side of the estimate:
   * margin^2 = parameterMargin^2 + (1 + k) * samplingMargin^2
   * The 1 covers the noise in the estimate itself. The k covers the noise in the fitted effects of k
   * uncertain parameters, at most `MAX_INFLUENTIAL_INPUTS`.
   */
  #withSamplingError(estimate: number, [lower, upper]: [number, number], sampling: Interval): Interval {
    const times = 1 + Math.min(this.inputs.length, MAX_INFLUENTIAL_INPUTS);
    const margin = (parameterMargin: number, samplingMargin: number) =>
      Math.sqrt(Math.max(0, parameterMargin) ** 2 + times * samplingMargin ** 2);
    return {
      ...sampling,
      estimate,
      lower: estimate - margin(estimate - lower, sampling.estimate - sampling.lower),
      upper: estimate + margin(upper - estimate, sampling.upper - sampling.estimate),
      method: `range over the inputs that are not known, and luck: ${sampling.method}`,
    };
  }
}

export const NO_PARAMETER_UNCERTAINTY = new ParameterUncertaintyEstimator();

/**
 * Returns two values of a statistic for each draw of the uncertain parameters: one from the draw's even
 * replications and one from its odd replications. The statistic must be proportional to the mean of `values`,
 * as minutes of downtime per year are to unavailability. The conversion factor is `estimate` divided by the
 * mean of all `values`.
 */
function halvesOf({ estimate }: Interval, values: Float64Array): Float64Array {
  const factor = estimate / (momentsOf(values).mean || 1);
  return meansByParameterSampleHalf(values).map((value) => value * factor);
}

/**
 * Narrows the interval `pooled` so that it reflects only Monte Carlo error, not parameter uncertainty.
 *
 * `halves` holds two independent estimates for each draw of the uncertain parameters. The two estimates share
 * their parameters, so only Monte Carlo error makes them differ. The interval's width is multiplied by
 * sqrt(variance within these pairs / total variance).
 */
function samplingErrorOf(pooled: Interval, halves: Float64Array): Interval {
  const { estimate, lower, upper } = pooled;
  const widthRatio = Math.sqrt(
    (2 * momentsOf(meansAndNoiseBySample(halves).noises).mean) / variance(momentsOf(halves)),
  );
  if (!(widthRatio < 1)) return pooled;
  const narrowed = (bound: number) =>
    Number.isFinite(bound) ? estimate + widthRatio * (bound - estimate) : bound;
  return { ...pooled, lower: narrowed(lower), upper: narrowed(upper) };
}
