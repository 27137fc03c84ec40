/**
 * The regularized incomplete beta function, following W. H. Press et al., "Numerical Recipes", 3rd ed.,
 * section 6.4.
 */
import { exp, log, log1p } from "./elementary.ts";
import { logBeta } from "./special-functions.ts";

/**
 * A function that returns the logarithms of a distribution's cumulative probability and of its density at
 * `u`.
 */
export type LogCdfAndDensityFunction = (u: number) => {
  readonly logShare: number;
  readonly logDensity: number;
};

/**
 * Returns a function of the log-odds u = log(x / (1 - x)) that computes log P(X <= x) and the log density of
 * u. X has a beta distribution with positive `a` and `b`. Using the log-odds keeps full precision for x near
 * 0 or 1.
 */
export function betaLogCdf(a: number, b: number): LogCdfAndDensityFunction {
  const whole = logBeta(a, b);
  return (u) => {
    const logLarger = -log1p(exp(-Math.abs(u)));
    const [logX, logRest] = [logLarger + Math.min(u, 0), logLarger - Math.max(u, 0)];
    const logDensity = a * logX + b * logRest - whole;
    const x = exp(logX);
    const logShare =
      x < (a + 1) / (a + b + 2)
        ? logDensity + log(continuedFraction(a, b, x) / a)
        : log1p((-exp(logDensity) * continuedFraction(b, a, exp(logRest))) / b);
    return { logShare, logDensity };
  };
}

const TINY = 1e-300;
/** The limit on continued-fraction terms. The number needed grows as the square root of the parameters. */
const TERMS_MAX = 200_000;

/** Evaluates the continued fraction of the incomplete beta function by Lentz's method. */
function continuedFraction(a: number, b: number, x: number): number {
  let c = 1 / TINY;
  let d = 1;
  let value = 1;
  for (let n = 1; n < TERMS_MAX; n++) {
    const m = n >> 1;
    const isOdd = n % 2 === 1;
    const term = ((isOdd ? -(a + m) * (a + b + m) : m * (b - m)) * x) / ((a + n - 1) * (a + n));
    d = 1 / (1 + term * d || TINY);
    c = 1 + term / c || TINY;
    value *= c * d;
    if (isOdd && Math.abs(c * d - 1) < 1e-15) break;
  }
  return value;
}
