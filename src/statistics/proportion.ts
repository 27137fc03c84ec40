/** The Wilson score confidence interval for a binomial proportion. */
import { normalQuantile } from "./distributions.ts";
import { checkConfidence, type Interval } from "./interval.ts";

/**
 * Returns Wilson's score interval for a proportion, such as the share of years that meet an SLO. Its coverage
 * is close to `confidence` on average, and sometimes slightly lower. It stays within [0, 1], even if no trial
 * or every trial succeeds. Source: E. B. Wilson, J. Am. Stat. Assoc. 22 (1927) 209-212.
 */
export function wilsonInterval(successes: number, trials: number, confidence: number): Interval {
  checkProportion(successes, trials, confidence);
  return wilsonIntervalForShare(successes / trials, trials, confidence);
}

/**
 * Returns Wilson's score interval for the proportion `share`. `trials` is the effective sample size, which
 * must be at least 1 but need not be an integer.
 */
export function wilsonIntervalForShare(share: number, trials: number, confidence: number): Interval {
  const z = normalQuantile((1 + confidence) / 2);
  const weight = (z * z) / trials;
  const center = (share + weight / 2) / (1 + weight);
  const halfWidth = (z * Math.sqrt((share * (1 - share)) / trials + weight / (4 * trials))) / (1 + weight);
  return {
    estimate: share,
    lower: share === 0 ? 0 : center - halfWidth,
    upper: share === 1 ? 1 : center + halfWidth,
    confidence,
    observations: trials,
    method: "Wilson score",
  };
}

function checkProportion(successes: number, trials: number, confidence: number): void {
  checkConfidence(confidence);
  const whole = Number.isInteger(successes) && Number.isInteger(trials);
  if (!(whole && trials >= 1 && successes >= 0 && successes <= trials)) {
    throw new RangeError(
      `need whole numbers 0 <= successes <= trials, trials >= 1; got ${successes} of ${trials}`,
    );
  }
}
