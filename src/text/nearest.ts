/** Suggests corrections for misspelled keys and names, by edit distance (Damerau-Levenshtein). */

/**
 * Returns the name with the smallest edit distance to `misspelled`, or undefined if none is close enough. The
 * distance may be at most a third of the longer string's length, but one edit is always allowed.
 */
export function mostSimilarName(misspelled: string, names: Iterable<string>): string | undefined {
  let best: string | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const name of names) {
    const distance = editDistance(misspelled.toLowerCase(), name.toLowerCase());
    const allowed = Math.max(1, Math.floor(Math.max(misspelled.length, name.length) / 3));
    if (distance <= allowed && distance < bestDistance) {
      best = name;
      bestDistance = distance;
    }
  }
  return best;
}

/**
 * Returns `did you mean "x"?` if one of `names` is similar to `misspelled`, and otherwise a list of the
 * names.
 */
export function spellingSuggestionText(misspelled: string, names: readonly string[]): string {
  const near = mostSimilarName(misspelled, names);
  return near === undefined ? expectedOneOfText(names) : `did you mean ${JSON.stringify(near)}?`;
}

/** Returns a phrase for an error message that lists the valid `names`, up to 25 of them. */
export function expectedOneOfText(names: readonly string[]): string {
  if (names.length === 0) return "none is defined";
  const shown = names.slice(0, 25).join(", ");
  return `expected one of: ${shown}${names.length > 25 ? ", ..." : ""}`;
}

/**
 * Returns the optimal string alignment distance: the number of insertions, deletions, substitutions and swaps
 * of adjacent letters that turn `a` into `b`. It takes time proportional to the product of their lengths.
 */
function editDistance(a: string, b: string): number {
  if (a.length > 200 || b.length > 200) return a === b ? 0 : 200;
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const current = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      let cost = Math.min(previous[j] + 1, current[j - 1] + 1, previous[j - 1] + (same ? 0 : 1));
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (isSwap) cost = Math.min(cost, beforePrevious[j - 2] + 1);
      current.push(cost);
    }
    beforePrevious = previous;
    previous = current;
  }
  return previous[b.length];
}
