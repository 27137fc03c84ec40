/** Textbook intervals, against which the tests compare the product's methods. */
import { betaQuantileLogOdds, studentQuantile } from "../../../src/statistics/distributions.ts";
import { variance } from "../../../src/statistics/moments.ts";

export function studentMeanInterval(moments, confidence) {
  const { count, mean } = moments;
  const halfWidth = studentQuantile((1 + confidence) / 2, count - 1) * Math.sqrt(variance(moments) / count);
  return {
    estimate: mean,
    lower: mean - halfWidth,
    upper: mean + halfWidth,
    confidence,
    observations: count,
    method: "Student t",
  };
}

/** Returns the exact interval for a proportion, whose coverage is never below `confidence`. */
export function clopperPearsonInterval(successes, trials, confidence) {
  const tail = (1 - confidence) / 2;
  return {
    estimate: successes / trials,
    lower: successes === 0 ? 0 : betaQuantile(tail, successes, trials - successes + 1),
    upper: successes === trials ? 1 : betaQuantile(1 - tail, successes + 1, trials - successes),
  };
}

export function betaQuantile(probability, a, b) {
  return 1 / (1 + Math.exp(-betaQuantileLogOdds(probability, a, b)));
}
