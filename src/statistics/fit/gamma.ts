/** Maximum likelihood fitting of the gamma distribution to right-censored lifetimes, by Newton's method. */
import { logRegularizedUpperGamma } from "../numerics/incomplete-gamma.ts";
import { digamma, logGamma, trigamma } from "../numerics/special-functions.ts";
import { sum } from "../sum.ts";
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import { type LifetimeSample, lifetimeCount, totalObservedLifetime } from "./lifetimes.ts";
import { type BivariateDerivatives, maximizeNewton } from "./newton.ts";

/** Newton's method stops when its next step would improve the log-likelihood by less than this. */
const PRECISION = 1e-13;
/**
 * The relative step for finite differences in the shape. It gives errors of 1e-8 in first derivatives and
 * 1e-7 in second derivatives.
 */
const FINITE_DIFFERENCE_STEP = 1e-4;
/**
 * The largest supported absolute value of log(shape). Beyond it, the gamma functions lose precision, and real
 * lifetimes never have such shapes.
 */
const LOG_SHAPE_MAX = Math.log(1e5);

/**
 * The gamma distribution, with density t^(shape - 1) exp(-t / scale) / (gamma(shape) scale^shape). Its
 * likelihood is maximized over log shape and log mean, which are orthogonal without censoring and nearly so
 * with it.
 */
export const gamma: DistributionFamily = {
  name: "gamma",
  parameters: 2,
  logDensity: (logTimes, { spread, location }) => {
    if (!(Math.abs(spread) <= LOG_SHAPE_MAX)) return logTimes.map(() => -Infinity);
    const shape = Math.exp(spread);
    const constant = logGamma(shape) + location;
    return logTimes.map((time) => (shape - 1) * (time - location) - Math.exp(time - location) - constant);
  },
  maximize: (data, start) => {
    const first = start ?? firstGuess(data);
    const sums = { times: sum(data.ended), logs: sum(data.logEnded) };
    const found = maximizeNewton(
      (logShape, logMean) => derivatives(data, sums, logShape, logMean),
      { x: first.spread, y: first.location + first.spread },
      PRECISION,
    );
    return found && { spread: found.x, location: found.y - found.x };
  },
  logSurvival: (logTimes, { spread, location }) => {
    // Return early for extreme shapes. `logDensity` already gives them zero likelihood, and the incomplete
    // gamma function would be slow for them.
    if (!(Math.abs(spread) <= 2 * LOG_SHAPE_MAX)) return logTimes.map(() => -Infinity);
    const shape = Math.exp(spread);
    const logGammaShape = logGamma(shape);
    return logTimes.map((time) => logRegularizedUpperGamma(shape, time - location, logGammaShape));
  },
  logTimeScale: ({ spread }) => Math.min(1, Math.exp(-spread / 2)),
  logMean: ({ spread, location }) => spread + location,
};

/**
 * Returns the starting point for Newton's method. Without censoring, it is the approximation of T. Minka,
 * "Estimating a Gamma distribution" (2002), accurate to 1.5 %. With censoring, it is the exponential fit.
 */
function firstGuess(data: LifetimeSample): LogScaleParameters {
  const { ended, logEnded, censored } = data;
  const logMean = Math.log(totalObservedLifetime(data) / ended.length);
  if (censored.length > 0) return { spread: 0, location: logMean };
  const gap = logMean - sum(logEnded) / lifetimeCount(data);
  const shape = (3 - gap + Math.sqrt((gap - 3) * (gap - 3) + 24 * gap)) / (12 * gap);
  const spread = Math.min(Math.log(shape), LOG_SHAPE_MAX);
  return { spread, location: logMean - spread };
}

/**
 * Returns the log-likelihood and its derivatives with respect to log shape (x) and log mean (y). The value is
 * -Infinity if the shape is outside the supported range.
 */
function derivatives(
  { ended, logCensored }: LifetimeSample,
  sums: { readonly times: number; readonly logs: number },
  logShape: number,
  logMean: number,
): BivariateDerivatives {
  if (!(Math.abs(logShape) <= LOG_SHAPE_MAX)) return { value: -Infinity, x: 0, y: 0, xx: 0, xy: 0, yy: 0 };
  const n = ended.length;
  const k = Math.exp(logShape);
  const psi = digamma(k);
  const inMeans = sums.times * Math.exp(-logMean);
  const slope = n * (logShape + 1 - logMean - psi) + sums.logs - inMeans;
  let value = n * (k * (logShape - logMean) - logGamma(k)) + (k - 1) * sums.logs - k * inMeans;
  let x = k * slope;
  let y = k * (inMeans - n);
  let xx = x + k * k * (n / k - n * trigamma(k));
  let xy = y;
  let yy = -k * inMeans;

  const delta = FINITE_DIFFERENCE_STEP * k;
  const logGammas = [logGamma(k - delta), logGamma(k), logGamma(k + delta)];
  for (let i = 0; i < logCensored.length; i++) {
    const logX = logCensored[i] + logShape - logMean;
    const below = logRegularizedUpperGamma(k - delta, logX, logGammas[0]);
    const here = logRegularizedUpperGamma(k, logX, logGammas[1]);
    const above = logRegularizedUpperGamma(k + delta, logX, logGammas[2]);
    const scaled = Math.exp(logX);
    // The hazard per unit of log x, which is -d(log Q) / d(log x), where Q is the gamma survival function and
    // x = t / scale.
    const hazard = Math.exp(k * logX - scaled - logGammas[1] - here);
    const byShape = (above - below) / (2 * delta);
    const byShapeTwice = (above - 2 * here + below) / (delta * delta);
    const byX = -hazard;
    const byXTwice = -hazard * (k - scaled + hazard);
    const byBoth = -hazard * (logX - psi - byShape);
    // Use the chain rule to convert to derivatives with respect to log shape and log mean. The scaled time t
    // / scale has the logarithm log t + log shape - log mean.
    value += here;
    x += k * byShape + byX;
    y -= byX;
    xx += k * byShape + k * k * byShapeTwice + 2 * k * byBoth + byXTwice;
    xy -= k * byBoth + byXTwice;
    yy += byXTwice;
  }
  return { value, x, y, xx, xy, yy };
}
