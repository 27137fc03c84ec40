/**
 * The stratum (category of system state) in which nothing is failed or in maintenance. Importance sampling
 * injects failures separately in each stratum, because the harm of a failure depends on what else is down.
 * The other strata are: maintenance in progress, one failure in progress (one stratum per kind of failure),
 * and several failures in progress.
 */
export const UNDISTURBED = 0;
/**
 * The stratum (category of system state for importance sampling) in which nothing is failed, but a host is
 * being drained or maintained.
 */
export const IN_MAINTENANCE = 1;
const AFTER_FIRST = 2;
/**
 * Importance sampling groups system states into strata by the failures in progress. All states with at least
 * this many simultaneous failures share the last stratum.
 */
const MAX_FAILURES = 4;

export function stratumCount(classes: number): number {
  return stratumAfter(MAX_FAILURES, 0, classes) + 1;
}

/**
 * Converts a stratum number from one model's numbering to another's. A stratum is a system state, such as
 * "healthy" or "one host crash in progress". Each failure class adds one stratum, so models with different
 * classes number their strata differently. `classes` is the number of classes in the target model.
 * `classIndices` gives each class's index there, or -1 if it is missing. Returns undefined if the target
 * model lacks the stratum.
 */
export function translateStratum(
  stratum: number,
  classIndices: readonly number[],
  classes: number,
): number | undefined {
  const first = stratum - AFTER_FIRST;
  if (first < 0) return stratum;
  if (first >= classIndices.length) return stratum - classIndices.length + classes;
  return classIndices[first] < 0 ? undefined : AFTER_FIRST + classIndices[first];
}

/**
 * Returns the number of the stratum (system state) while failures are in progress. `failures` is how many
 * there are, at least 1. With one failure, the stratum depends on its class index, `first`. With several, it
 * depends only on their count. `classes` is the total number of failure classes.
 */
export function stratumAfter(failures: number, first: number, classes: number): number {
  return failures === 1 ? AFTER_FIRST + first : AFTER_FIRST + classes + Math.min(failures, MAX_FAILURES) - 2;
}
