/**
 * Quantiles and distribution functions. Against SciPy and Cephes the relative error is below 4e-10 for t (1 to 1e5 degrees of
 * freedom), chi-square (1 to 4,000) and beta (parameters 1 to 1e6), and below 1e-8 for the binomial distribution up to a million trials.
 */
import { exp, expm1, log } from "./numerics/elementary.ts";
import { betaTail, type Tail } from "./numerics/incomplete-beta.ts";
import { logNormalSurvival, logUpperGamma } from "./numerics/incomplete-gamma.ts";
import { logGamma, normalQuantile as uncheckedNormalQuantile } from "./numerics/special-functions.ts";

/** Standard normal quantile: the z with P(Z <= z) = probability, for probability in (0, 1). */
export function normalQuantile(probability: number): number {
  checkProbability(probability);
  return uncheckedNormalQuantile(probability);
}

/** Standard normal distribution function: P(Z <= z) for any z. */
export function normalCdf(z: number): number {
  return exp(logNormalSurvival(-z));
}

/** Student t quantile for probability in (0, 1) and a whole number of degrees of freedom >= 1. */
export function studentQuantile(probability: number, degreesOfFreedom: number): number {
  checkProbability(probability);
  if (!(Number.isInteger(degreesOfFreedom) && degreesOfFreedom >= 1)) {
    throw new RangeError(`degrees of freedom must be a whole number >= 1, got ${degreesOfFreedom}`);
  }
  if (probability === 0.5) return 0;
  // df / (df + t^2) has a beta distribution.
  const odds = betaLogOdds(2 * Math.min(probability, 1 - probability), degreesOfFreedom / 2, 0.5);
  return Math.sign(probability - 0.5) * Math.sqrt(degreesOfFreedom) * exp(-odds / 2);
}

/** Series take ever more terms. */
const chiSquareExactMax = 4000;

/**
 * Chi-square quantile for probability in (0, 1) and any degrees of freedom > 0.
 *
 * Above 4,000 degrees of freedom it is Wilson and Hilferty's cube of a normal (Proc. Natl. Acad. Sci. 17 (1931)
 * 684-688): off by less than 3e-6 of its value for probabilities from 0.0005 to 0.9995.
 */
export function chiSquareQuantile(probability: number, degreesOfFreedom: number): number {
  checkProbability(probability);
  checkPositive(degreesOfFreedom, "degrees of freedom");
  if (degreesOfFreedom <= chiSquareExactMax) return 2 * gammaQuantile(probability, degreesOfFreedom / 2);
  const spread = 2 / (9 * degreesOfFreedom);
  const root = 1 - spread + normalQuantile(probability) * Math.sqrt(spread);
  return degreesOfFreedom * root * root * root;
}

/** Beta quantile for probability in (0, 1) and parameters a, b > 0. */
export function betaQuantile(probability: number, a: number, b: number): number {
  checkProbability(probability);
  checkPositive(a, "a");
  checkPositive(b, "b");
  return 1 / (1 + exp(-betaLogOdds(probability, a, b)));
}

/** With more trials digits are lost. */
const binomialExactMax = 1_000_000;

/**
 * P(B <= successes) for B binomial(trials, chance); 0 below 0 successes and 1 from `trials` on. Beyond a million
 * trials it is the normal approximation with continuity correction.
 */
export function binomialCdf(successes: number, trials: number, chance: number): number {
  if (successes < 0) return 0;
  if (successes >= trials) return 1;
  if (chance === 0 || chance === 1) return 1 - chance;
  if (trials <= binomialExactMax)
    return exp(betaTail(trials - successes, successes + 1)(log((1 - chance) / chance)).logShare);
  return normalCdf((successes + 0.5 - trials * chance) / Math.sqrt(trials * chance * (1 - chance)));
}

/** log(x / (1 - x)) of the quantile x. */
function betaLogOdds(probability: number, a: number, b: number): number {
  if (probability > 0.5) return -betaLogOdds(1 - probability, b, a);
  return endOfTail(
    betaTail(a, b),
    probability,
    log(a / b) + normalQuantile(probability) * Math.sqrt(1 / a + 1 / b),
  );
}

/** Of scale 1. The lower tail is looked at over log(x), the upper one over -log(x). */
function gammaQuantile(probability: number, shape: number): number {
  const [sign, share] = probability > 0.5 ? [-1, 1 - probability] : [1, probability];
  const whole = logGamma(shape);
  const tail: Tail = (u) => {
    const upper = logUpperGamma(shape, sign * u, whole);
    return {
      logShare: sign < 0 ? upper : log(-expm1(upper)),
      logDensity: shape * sign * u - exp(sign * u) - whole,
    };
  };
  const start = log(shape + 1) + normalQuantile(probability) / Math.sqrt(shape + 1);
  return exp(sign * endOfTail(tail, share, sign * start));
}

const STEPS_MAX = 100;

/** Where a tail holds this share, by Newton's method; the logarithms of these tails are concave, so it gets there from anywhere. */
function endOfTail(tail: Tail, share: number, start: number): number {
  let u = start;
  for (let steps = 0; steps < STEPS_MAX; steps++) {
    const { logShare, logDensity } = tail(u);
    const off = logShare - log(share);
    u -= off * exp(logShare - logDensity);
    // The step just made has squared that error.
    if (Math.abs(off) < 1e-7) break;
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
