/** Draws the number of failures in an interval of time, which has a binomial distribution. */
import { exp, log } from "../numerics/elementary.ts";
import { normalQuantile } from "../numerics/special-functions.ts";

/**
 * If the rarer outcome (success or failure) is expected at least this many times, the count is drawn by the
 * Cornish-Fisher expansion instead of by exact inversion.
 */
const EXPANSION_FROM = 12;

/**
 * Draws the number of successes in `trials` trials with success probability `chance`, by evaluating the
 * quantile function at the random number `uniform` in (0, 1). Large counts use the normal approximation,
 * corrected for skewness and rounding, which keeps cumulative probabilities within 0.002 of the exact values.
 */
export function drawBinomial(trials: number, chance: number, uniform: number): number {
  const isMirrored = chance > 0.5;
  const p = isMirrored ? 1 - chance : chance;
  const u = isMirrored ? 1 - uniform : uniform;
  const mean = trials * p;
  let count = 0;
  if (mean >= EXPANSION_FROM) {
    const z = normalQuantile(u);
    const value = mean + Math.sqrt(mean * (1 - p) - 1 / 12) * z + ((1 - 2 * p) * (z * z - 1)) / 6;
    count = Math.min(Math.max(Math.floor(value + 0.5), 0), trials);
  } else {
    const odds = p / (1 - p);
    let term = exp(trials * log(1 - p));
    for (let left = u - term; left > 0 && count < trials && term > 0; left -= term) {
      term *= (odds * (trials - count)) / (count + 1);
      count++;
    }
  }
  return isMirrored ? trials - count : count;
}
