/**
 * Computes the exact long-run unavailability of nested components, such as a guest on a host or a node in a
 * guest, by enumerating all states. A component works while it has not failed itself and the component that
 * it runs on works. Components fail and are repaired independently, with any distributions.
 */

export interface NestedPart {
  /** The fraction of time in which this component itself is failed. */
  readonly downShare: number;
  /** The index of the component that this one runs on. It is absent in the bottom layer. */
  readonly on?: number;
}

/**
 * Returns the fraction of time in which fewer than `need` of `members` work. `members` are indices into
 * `parts`.
 */
export function nestedUnavailability(
  parts: readonly NestedPart[],
  members: readonly number[],
  need: number,
): number {
  let total = 0;
  for (let state = 0; state < 2 ** parts.length; state++) {
    const isHealthy = (part: number) => (state & (1 << part)) === 0;
    const works = (part: number | undefined): boolean =>
      part === undefined || (isHealthy(part) && works(parts[part].on));
    if (members.filter(works).length >= need) continue;
    total += parts.reduce((p, { downShare }, i) => p * (isHealthy(i) ? 1 - downShare : downShare), 1);
  }
  return total;
}
