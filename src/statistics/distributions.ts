/**
 * Quantiles and cumulative distribution functions of the normal, Student t, chi-square, beta and binomial
 * distributions. Compared with SciPy and Cephes, the relative error is below 4e-10 for t (1 to 1e5 degrees of
 * freedom), chi-square (1 to 4,000) and beta (parameters 1 to 1e6). It is below 1e-8 for the binomial
 * distribution with up to a million trials.
 */
import { exp, expm1, log } from "./numerics/elementary.ts";
import { betaLogCdf, type LogCdfAndDensityFunction } from "./numerics/incomplete-beta.ts";
import { logNormalSurvival, logRegularizedUpperGamma } from "./numerics/incomplete-gamma.ts";
import { logGamma, normalQuantile as uncheckedNormalQuantile } from "./numerics/special-functions.ts";

/** Returns the standard normal quantile: the z with P(Z <= z) = `probability`, which must lie in (0, 1). */
export function normalQuantile(probability: number): number {
  checkProbability(probability);
  return uncheckedNormalQuantile(probability);
}

/** Returns the standard normal cumulative distribution function, P(Z <= z). */
export function normalCdf(z: number): number {
  return exp(logNormalSurvival(-z));
}

/**
 * Returns the quantile of Student's t distribution. `probability` must lie in (0, 1), and `degreesOfFreedom`
 * must be an integer of at least 1.
 */
export function studentQuantile(probability: number, degreesOfFreedom: number): number {
  checkProbability(probability);
  if (!(Number.isInteger(degreesOfFreedom) && degreesOfFreedom >= 1)) {
    throw new RangeError(`degrees of freedom must be a whole number >= 1, got ${degreesOfFreedom}`);
  }
  if (probability === 0.5) return 0;
  // Derive t from a beta quantile: with df degrees of freedom, df / (df + t^2) has a beta distribution.
  const odds = betaQuantileLogOdds(2 * Math.min(probability, 1 - probability), degreesOfFreedom / 2, 0.5);
  return Math.sign(probability - 0.5) * Math.sqrt(degreesOfFreedom) * exp(-odds / 2);
}

/**
 * The largest number of degrees of freedom for which the chi-square quantile is computed exactly. Beyond it,
 * the series for the incomplete gamma function needs too many terms.
 */
const chiSquareExactMax = 4000;

/**
 * Returns the chi-square quantile for `probability` in (0, 1) and any positive `degreesOfFreedom`.
 *
 * Above 4,000 degrees of freedom, it uses the Wilson-Hilferty approximation (Proc. Natl. Acad. Sci. 17 (1931)
 * 684-688), whose relative error is below 3e-6 for probabilities from 0.0005 to 0.9995.
 */
export function chiSquareQuantile(probability: number, degreesOfFreedom: number): number {
  checkProbability(probability);
  checkPositive(degreesOfFreedom, "degrees of freedom");
  if (degreesOfFreedom <= chiSquareExactMax) return 2 * gammaQuantile(probability, degreesOfFreedom / 2);
  const spread = 2 / (9 * degreesOfFreedom);
  const root = 1 - spread + normalQuantile(probability) * Math.sqrt(spread);
  return degreesOfFreedom * root * root * root;
}

/**
 * The maximum number of trials for which the binomial distribution is computed exactly. More trials would
 * lose precision.
 */
const binomialExactMax = 1_000_000;

/**
 * Returns P(B <= `successes`) for a binomial variable B with `trials` trials and success probability
 * `chance`. The result is 0 for negative `successes` and 1 from `trials` on. Above a million trials, it uses
 * the normal approximation with continuity correction.
 */
export function binomialCdf(successes: number, trials: number, chance: number): number {
  if (successes < 0) return 0;
  if (successes >= trials) return 1;
  if (chance === 0 || chance === 1) return 1 - chance;
  if (trials <= binomialExactMax)
    return exp(betaLogCdf(trials - successes, successes + 1)(log((1 - chance) / chance)).logShare);
  return normalCdf((successes + 0.5 - trials * chance) / Math.sqrt(trials * chance * (1 - chance)));
}

/** Returns the log-odds log(x / (1 - x)) of the quantile x of the beta(a, b) distribution. */
export function betaQuantileLogOdds(probability: number, a: number, b: number): number {
  if (probability > 0.5) return -betaQuantileLogOdds(1 - probability, b, a);
  return invertTail(
    betaLogCdf(a, b),
    probability,
    log(a / b) + normalQuantile(probability) * Math.sqrt(1 / a + 1 / b),
  );
}

/**
 * Returns the x with P(X <= x) = `probability`, where X has a gamma distribution with scale 1. For precision,
 * the search works on the smaller tail. `invertTail` needs an increasing function, so the search variable is
 * log(x) for the lower tail and -log(x) for the upper tail.
 */
function gammaQuantile(probability: number, shape: number): number {
  const [sign, share] = probability > 0.5 ? [-1, 1 - probability] : [1, probability];
  const whole = logGamma(shape);
  const tail: LogCdfAndDensityFunction = (u) => {
    const upper = logRegularizedUpperGamma(shape, sign * u, whole);
    return {
      logShare: sign < 0 ? upper : log(-expm1(upper)),
      logDensity: shape * sign * u - exp(sign * u) - whole,
    };
  };
  const start = log(shape + 1) + normalQuantile(probability) / Math.sqrt(shape + 1);
  return exp(sign * invertTail(tail, share, sign * start));
}

const STEPS_MAX = 100;

/**
 * Inverts a distribution's tail function: returns the point at which `tail` has probability `share`, by
 * Newton's method from `start`. All tail functions used here are log-concave, so the iteration converges from
 * any start.
 */
function invertTail(tail: LogCdfAndDensityFunction, share: number, start: number): number {
  let u = start;
  for (let steps = 0; steps < STEPS_MAX; steps++) {
    const { logShare, logDensity } = tail(u);
    const residual = logShare - log(share);
    u -= residual * exp(logShare - logDensity);
    // Newton's method converges quadratically, so a residual below 1e-7 before the last step means about
    // 1e-14 after it.
    if (Math.abs(residual) < 1e-7) break;
  }
  return u;
}

function checkProbability(probability: number): void {
  if (!(probability > 0 && probability < 1)) {
    throw new RangeError(`probability must lie strictly between 0 and 1, got ${probability}`);
  }
}

function checkPositive(value: number, what: string): void {
  if (!(value > 0 && value < Infinity)) throw new RangeError(`${what} must be positive, got ${value}`);
}
