/**
 * The stratum in which nothing is failed or in maintenance. Importance sampling forces failures separately in
 * each stratum (category of system state), because the harm of a failure depends on that state. The other
 * strata are: maintenance in progress, one failure in progress (one stratum per class of failure sources),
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
 * System states with at least this many failures all fall into one stratum (category of states for importance
 * sampling).
 */
const MAX_FAILURES = 4;

export function stratumCount(classes: number): number {
  return stratumAfter(MAX_FAILURES, 0, classes) + 1;
}

/**
 * Translates the number of a stratum (category of system state for importance sampling) from this model to
 * another model. `classes` is the other model's number of failure classes. `classIndices` maps this model's
 * classes to the other's, with -1 for a missing class. Returns undefined if the stratum refers to a missing
 * class.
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
 * Returns the sampling stratum (category of system state) after the given number of `failures`. The argument
 * `first` is the class of failure sources that caused the first of them, and `classes` is the number of such
 * classes in the model.
 */
export function stratumAfter(failures: number, first: number, classes: number): number {
  return failures === 1 ? AFTER_FIRST + first : AFTER_FIRST + classes + Math.min(failures, MAX_FAILURES) - 2;
}
