/** Profile likelihood confidence intervals for one parameter of a distribution. */
import { normalQuantile } from "../distributions.ts";
import { maximizeBrent } from "./maximize.ts";

/**
 * The confidence limits of one fitted parameter, on the log scale. A limit is infinite if the data do not
 * determine it.
 */
export interface LogScaleConfidenceLimits {
  readonly lower: number;
  readonly upper: number;
}

/**
 * The convergence tolerance for the square root of the deviance. That root is about 2 at a confidence limit,
 * so the tolerance is also roughly the relative error in the limit's distance from the estimate.
 */
const TOLERANCE = 1e-5;
/**
 * The precision to which the log-likelihood is maximized over the nuisance parameter (the parameter that is
 * not being profiled).
 */
const PRECISION = 1e-7;
/**
 * The largest log-scale distance searched. A limit beyond a factor of e^50 from the estimate counts as
 * infinite.
 */
const MAX_DISTANCE = 50;
const STEPS_MAX = 60;

/**
 * Returns the profile likelihood confidence limits for one parameter of a two-parameter model. Each candidate
 * value is scored by its log-likelihood, maximized over the other parameter. At the limits, that score is
 * below the overall maximum by half the chi-square quantile with one degree of freedom (W. Q. Meeker, L. A.
 * Escobar, "Statistical Methods for Reliability Data", 1998, section 8.3).
 *
 * `logLikelihood` takes the parameter of interest first. `step` sets the initial search step for both
 * parameters. It only needs to be of the same order as their standard errors.
 */
export function profileConfidenceLimits(
  logLikelihood: (value: number, other: number) => number,
  estimate: { readonly value: number; readonly other: number; readonly logLikelihood: number },
  step: number,
  confidence: number,
): LogScaleConfidenceLimits {
  const criticalValue = normalQuantile((1 + confidence) / 2);
  const limit = (direction: number) => {
    // The best value of the nuisance parameter changes almost linearly with the profiled parameter. `drift`
    // is the latest slope of that line, and predicts where to start the next maximization.
    let drift = 0;
    let isFirst = true;
    // The square root of the deviance is almost linear in the distance from the estimate, so a few secant
    // steps find the confidence limit.
    const rootAt = (distance: number) => {
      const value = estimate.value + direction * distance;
      const start = estimate.other + drift * distance;
      const best = maximizeBrent((x) => logLikelihood(value, x), start, step / (isFirst ? 2 : 10), PRECISION);
      if (Number.isFinite(best.value)) {
        drift = (best.at - estimate.other) / distance;
        isFirst = false;
      }
      return Math.sqrt(2 * Math.max(0, estimate.logLikelihood - best.value));
    };
    return estimate.value + direction * distanceWhere(rootAt, criticalValue, criticalValue * step);
  };
  return { lower: limit(-1), upper: limit(1) };
}

/** Returns the likelihood ratio confidence limits for a model that has only one parameter. */
export function likelihoodRatioConfidenceLimits(
  logLikelihood: (value: number) => number,
  estimate: number,
  step: number,
  confidence: number,
): LogScaleConfidenceLimits {
  const criticalValue = normalQuantile((1 + confidence) / 2);
  const highest = logLikelihood(estimate);
  const limit = (direction: number) => {
    const rootAt = (distance: number) =>
      Math.sqrt(2 * Math.max(0, highest - logLikelihood(estimate + direction * distance)));
    return estimate + direction * distanceWhere(rootAt, criticalValue, criticalValue * step);
  };
  return { lower: limit(-1), upper: limit(1) };
}

/**
 * Returns the distance at which the increasing function `f`, with f(0) = 0, reaches `level`. `first` is the
 * first distance to try. Returns Infinity if `f` does not reach `level` within `MAX_DISTANCE`.
 */
function distanceWhere(f: (distance: number) => number, level: number, first: number): number {
  let low = { at: 0, value: 0 };
  let high = { at: first, value: f(first) };
  while (!(high.value >= level)) {
    if (high.at >= MAX_DISTANCE) return Infinity;
    low = high;
    const factor = Math.min(Math.max((1.1 * level) / high.value, 1.2), 3);
    const at = Math.min(high.at * factor, MAX_DISTANCE);
    high = { at, value: f(at) };
  }
  for (let i = 0; i < STEPS_MAX && high.at - low.at > TOLERANCE * high.at; i++) {
    const share = (level - low.value) / (high.value - low.value);
    const secant = low.at + share * (high.at - low.at);
    const middle = (low.at + high.at) / 2;
    // Bisect on every third step, so that curvature cannot hold one end of the bracket in place for long.
    const at = i % 3 === 2 || !Number.isFinite(secant) ? middle : secant;
    const value = f(at);
    if (Math.abs(value - level) < TOLERANCE) return at;
    if (value >= level) high = { at, value };
    else low = { at, value };
  }
  return (low.at + high.at) / 2;
}
