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
 * Converts the number of a stratum (category of system state for importance sampling) from one model's
 * numbering to another's. The numbers differ because each kind of failure has its own stratum. `classes` is
 * the number of kinds in the other model. `classIndices` gives each kind's index there, or -1 if it is
 * missing. Returns undefined for the stratum of a missing kind.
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
 * Returns the stratum (the category of system state that importance sampling distinguishes) for one or more
 * `failures` in progress. A single failure has one stratum per kind of failure: `first` is the index of its
 * kind, and `classes` is the number of kinds. With several failures, only their number matters.
 */
export function stratumAfter(failures: number, first: number, classes: number): number {
  return failures === 1 ? AFTER_FIRST + first : AFTER_FIRST + classes + Math.min(failures, MAX_FAILURES) - 2;
}
