/**
 * Propagates parameter (epistemic) uncertainty into intervals by two-level Monte Carlo. An estimate is the
 * mean over all parameter samples, and its interval covers the statistic's value under the true, unknown
 * parameters. The interval methods take a `pooled` interval, computed as if all replications had the same
 * parameters, and return it unchanged if no parameter is uncertain. Each parameter sample's replications are
 * split into two halves; see parameter-samples.ts.
 */
import { normalCdf, normalQuantile } from "../distributions.ts";
import { clampInterval, type Interval } from "../interval.ts";
import { momentsOf, variance } from "../moments.ts";
import { byHalf } from "./parameter-samples.ts";
import { ShrunkenMeans, sampleMeansOf } from "./shrunken-means.ts";

/**
 * The replications of each parameter sample (one draw of all uncertain parameters) are split into two halves.
 * At least this many halves in total are needed to estimate the variation between samples.
 */
const HALVES_MIN = 8;

/**
 * The assumed maximum number of uncertain parameters that noticeably affect a statistic. The estimated effect
 * of such a parameter has as much sampling error as the statistic's overall mean. Each of these parameters
 * therefore adds the sampling variance of that mean to the variance behind the confidence interval.
 */
const MAX_INFLUENTIAL_INPUTS = 3;

/**
 * The contribution of one uncertain parameter to a statistic's uncertainty, which shows how much knowing that
 * parameter exactly would help.
 */
export interface ParameterContribution {
  readonly input: string;
  /** The share of the variance due to parameter uncertainty that this parameter explains alone. */
  readonly share: number;
  /** The statistic's estimate and interval if this parameter is fixed at its median. */
  readonly given: Interval;
}

export class ParameterUncertainty {
  readonly inputs: readonly string[];
  readonly #scores: readonly Float64Array[];

  /**
   * `levels` maps the name of each uncertain parameter to the quantile, in (0, 1), at which it was drawn in
   * each parameter sample.
   */
  constructor(levels: ReadonlyMap<string, Float64Array> = new Map()) {
    this.inputs = [...levels.keys()];
    this.#scores = [...levels.values()].map((probabilities) => probabilities.map(normalQuantile));
  }

  get isNone(): boolean {
    return this.inputs.length === 0;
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
    const whole = byHalf(wholes);
    const halves = byHalf(parts).map((part, half) => part / whole[half]);
    return clampInterval(this.fromHalves(pooled, halves), 0, highest);
  }

  /**
   * Widens the interval `pooled`, which assumes fixed parameters, to include parameter uncertainty. It works
   * for any statistic. The replications that share one draw of the uncertain parameters are split into two
   * halves, and `halfValues` holds the statistic's value in every such half, or NaN where it was not
   * observed.
   */
  fromHalves(pooled: Interval, halfValues: Float64Array): Interval {
    if (this.isNone || !Number.isFinite(pooled.estimate)) return pooled;
    if (halfValues.length < HALVES_MIN)
      return { ...pooled, lower: -Infinity, upper: Infinity, method: "too few worlds: no interval" };
    const halves = halfValues.map((value) => (Number.isFinite(value) ? value : pooled.estimate));
    if (halves.every((value) => value === halves[0])) return pooled;
    const bounds = new ShrunkenMeans(this.#scores, halves).bounds(pooled.confidence);
    return this.#withSamplingError(pooled.estimate, bounds, samplingErrorOf(pooled, halves));
  }

  /**
   * Returns a confidence interval for a statistic's mean over all samples of the uncertain parameters. It
   * reflects only Monte Carlo error, not parameter uncertainty, so it narrows with more replications.
   * `values` holds the statistic for each replication, and `pooled` is the interval that treats those values
   * as one sample.
   */
  samplingError(pooled: Interval, values: Float64Array): Interval {
    return this.isNone ? pooled : samplingErrorOf(pooled, byHalf(values));
  }

  /**
   * Returns how much each uncertain parameter contributes to the uncertainty in the mean of `values` (one per
   * replication), largest first.
   */
  contributions(pooled: Interval, values: Float64Array): ParameterContribution[] {
    if (this.isNone || values.length < HALVES_MIN || pooled.estimate === 0) return [];
    const halves = halvesOf(pooled, values);
    const means = new ShrunkenMeans(this.#scores, halves);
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
      .sort((a, b) => b.share - a.share);
  }

  /**
   * Returns the probability, over parameter uncertainty, that the true mean of `values` (one per replication)
   * is below `level`. Returns NaN if no parameter is uncertain or there are too few replications.
   */
  chanceBelow(level: number, values: Float64Array): number {
    if (this.isNone || values.length < HALVES_MIN) return Number.NaN;
    const halves = byHalf(values);
    const { noises } = sampleMeansOf(halves);
    const error = Math.sqrt(momentsOf(noises).mean / noises.length);
    const chanceOf = (mean: number) => (error > 0 ? normalCdf((level - mean) / error) : Number(mean < level));
    return momentsOf(new ShrunkenMeans(this.#scores, halves).values.map(chanceOf)).mean;
  }

  /**
   * Widens bounds that reflect only parameter uncertainty, so that they include sampling error too. The
   * variances are added. The sampling variance counts once for the mean and once more for each uncertain
   * parameter, up to `MAX_INFLUENTIAL_INPUTS` parameters.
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

export const NO_UNCERTAINTY = new ParameterUncertainty();

/**
 * Returns two means of `values` for each draw of the uncertain parameters: one over the draw's even
 * replications and one over its odd replications. The means are rescaled to the unit of `estimate`.
 */
function halvesOf({ estimate }: Interval, values: Float64Array): Float64Array {
  const factor = estimate / (momentsOf(values).mean || 1);
  return byHalf(values).map((value) => value * factor);
}

/**
 * Narrows the interval `pooled` so that it reflects only Monte Carlo error, not parameter uncertainty.
 * `halves` holds a pair of values for each sample of the uncertain parameters: the statistic in each half of
 * that sample's replications. The width of `pooled` reflects the total variance of these values, but only the
 * variance within pairs is Monte Carlo error.
 */
function samplingErrorOf(pooled: Interval, halves: Float64Array): Interval {
  const { estimate, lower, upper } = pooled;
  const widthRatio = Math.sqrt(
    (2 * momentsOf(sampleMeansOf(halves).noises).mean) / variance(momentsOf(halves)),
  );
  if (!(widthRatio < 1)) return pooled;
  const narrowed = (bound: number) =>
    Number.isFinite(bound) ? estimate + widthRatio * (bound - estimate) : bound;
  return { ...pooled, lower: narrowed(lower), upper: narrowed(upper) };
}
