/** The regularised incomplete beta function: W. H. Press et al., "Numerical Recipes", 3rd ed., section 6.4. */
import { exp, log, log1p } from "./elementary.ts";
import { logBeta } from "./special-functions.ts";

/** Logarithms of the share of a distribution that lies below u, and of its density there. */
export type Tail = (u: number) => { readonly logShare: number; readonly logDensity: number };

/** Of a beta(a, b) variable x, a and b above 0, over u = log(x / (1 - x)): so neither end loses digits. */
export function betaTail(a: number, b: number): Tail {
  const whole = logBeta(a, b);
  return (u) => {
    const logLarger = -log1p(exp(-Math.abs(u)));
    const [logX, logRest] = [logLarger + Math.min(u, 0), logLarger - Math.max(u, 0)];
    const logDensity = a * logX + b * logRest - whole;
    const x = exp(logX);
    const logShare =
      x < (a + 1) / (a + b + 2)
        ? logDensity + log(fraction(a, b, x) / a)
        : log1p((-exp(logDensity) * fraction(b, a, exp(logRest))) / b);
    return { logShare, logDensity };
  };
}

const TINY = 1e-300;
/** Their number grows as the square root of the parameters. */
const TERMS_MAX = 200_000;

/** The continued fraction, by Lentz's method. */
function fraction(a: number, b: number, x: number): number {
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
