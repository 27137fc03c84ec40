/** Enumerates, counts and indexes small subsets of components, which are numbered from 0. */

/**
 * Yields all combinations of `size` out of `count` components in lexicographic order. With `inSequence`, it
 * yields every permutation of each combination.
 */
export function* failureCombinations(
  count: number,
  size: number,
  inSequence: boolean,
): Generator<readonly number[]> {
  const chosen: number[] = [];
  function* extend(): Generator<readonly number[]> {
    if (chosen.length === size) {
      yield [...chosen];
      return;
    }
    const first = inSequence || chosen.length === 0 ? 0 : chosen[chosen.length - 1] + 1;
    for (let part = first; part < count; part++) {
      if (inSequence && chosen.includes(part)) continue;
      chosen.push(part);
      yield* extend();
      chosen.pop();
    }
  }
  yield* extend();
}

/**
 * Returns the number of combinations of `size` out of `count` components, or of permutations with
 * `inSequence`.
 */
export function countCombinationsOrPermutations(count: number, size: number, inSequence: boolean): number {
  let sets = 1;
  for (let i = 0; i < size; i++) sets *= inSequence ? count - i : (count - i) / (i + 1);
  return Math.max(0, Math.round(sets));
}

/**
 * Returns a numeric key for an ascending `set` of component numbers below `count`. Keys are unique as long as
 * (count + 1)^(set size) is at most 2^53, as with 4 components out of 9,000. Beyond that, keys can collide.
 */
export function failureSetKey(set: readonly number[], count: number): number {
  let key = 0;
  for (const part of set) key = key * (count + 1) + part + 1;
  return key;
}

/** Returns all proper subsets of `set`, including the empty set. */
export function properSubsets(set: readonly number[]): number[][] {
  return Array.from({ length: (1 << set.length) - 1 }, (_, bits) =>
    set.filter((_part, i) => (bits >> i) & 1),
  );
}
