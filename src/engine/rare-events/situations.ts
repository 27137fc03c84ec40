/**
 * In which situation a failure comes decides what it can do: while all is well, while a host is emptied or worked on, after a
 * failure of some class, after several.
 */
export const UNDISTURBED = 0;
export const IN_MAINTENANCE = 1;
const AFTER_FIRST = 2;
/** So many failures are several, whatever else follows. */
const SEVERAL = 4;

export function situationCount(classes: number): number {
  return situationAfter(SEVERAL, 0, classes) + 1;
}

/** The same situation in a model whose classes are others, `places` of ours among so many; undefined where it does not know the class. */
export function situationAmong(
  situation: number,
  places: readonly number[],
  classes: number,
): number | undefined {
  const first = situation - AFTER_FIRST;
  if (first < 0) return situation;
  if (first >= places.length) return situation - places.length + classes;
  return places[first] < 0 ? undefined : AFTER_FIRST + places[first];
}

/** After so many failures, the first of which was of this class. */
export function situationAfter(failures: number, first: number, classes: number): number {
  return failures === 1 ? AFTER_FIRST + first : AFTER_FIRST + classes + Math.min(failures, SEVERAL) - 2;
}
