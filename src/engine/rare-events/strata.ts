/**
 * The first stratum for stratified sampling of forced failures: nothing is failed or in maintenance. The harm
 * that a failure does depends on the system's state, so there are further strata for maintenance, for one
 * earlier failure of each class of failure sources, and for several earlier failures.
 */
export const UNDISTURBED = 0;
/** The stratum in which nothing is failed, but a host is being drained or maintained. */
export const IN_MAINTENANCE = 1;
const AFTER_FIRST = 2;
/** States with this many failures or more share a single stratum. */
const MAX_FAILURES = 4;

export function stratumCount(classes: number): number {
  return stratumAfter(MAX_FAILURES, 0, classes) + 1;
}

/**
 * Returns the number that `stratum` has in another model with `classes` classes of failure sources.
 * `classIndices` maps this model's classes to the other's, with -1 for a missing class. Returns undefined if
 * the stratum refers to a missing class.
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
 * Returns the stratum after `failures` failures, the first of which was of source class `first`. `classes` is
 * the model's number of source classes.
 */
export function stratumAfter(failures: number, first: number, classes: number): number {
  return failures === 1 ? AFTER_FIRST + first : AFTER_FIRST + classes + Math.min(failures, MAX_FAILURES) - 2;
}
