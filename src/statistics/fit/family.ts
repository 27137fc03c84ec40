import type { LifetimeSample } from "./lifetimes.ts";

export type DistributionFamilyName = "exponential" | "weibull" | "lognormal" | "gamma";

/**
 * The parameters of one distribution in a family, in unconstrained logarithmic coordinates. The optimizer and
 * the intervals therefore never hit a boundary, and an interval in these coordinates maps directly to the
 * parameter.
 *
 * | family | spread | location |
 * |---|---|---|
 * | exponential | 0, not used | log mean |
 * | Weibull | log shape | log scale |
 * | lognormal | log sigma | log median |
 * | gamma | log shape | log scale |
 */
export interface LogScaleParameters {
  readonly spread: number;
  readonly location: number;
}

/** A family of lifetime distributions, as the pure functions needed for maximum likelihood fitting. */
export interface DistributionFamily {
  readonly name: DistributionFamilyName;
  /**
   * The number of free parameters of the distribution family. A one-parameter family ignores
   * `LogScaleParameters.spread`, the shape coordinate.
   */
  readonly parameters: 1 | 2;
  /**
   * Returns the log density at each time, given the logarithms of the times. It is the density of the
   * lifetime T, not of log(T), so the result depends on the time unit.
   */
  logDensity(logTimes: Float64Array, point: LogScaleParameters): Float64Array;
  /**
   * Returns the maximum likelihood estimate, or undefined if none is found. `start` is an optional initial
   * guess near the maximum. The caller must ensure that the likelihood is bounded; see `hasBoundedLikelihood`
   * in fit.ts.
   */
  maximize(data: LifetimeSample, start?: LogScaleParameters): LogScaleParameters | undefined;
  /** Returns log P(T > t) for each time t, given the logarithms of the times. */
  logSurvival(logTimes: Float64Array, point: LogScaleParameters): Float64Array;
  /** Returns the distance in log time over which the shape of the density changes appreciably. */
  logTimeScale(point: LogScaleParameters): number;
  /** Returns the logarithm of the distribution's mean. */
  logMean(point: LogScaleParameters): number;
}
