/** Decides what a name means among copies: the nearest inside a copy, and all of them outside. */
import type { ComponentRef } from "../../model/services.ts";
import { type Copies, nearestOf } from "./copies.ts";

/** The components, all of one kind, that a name refers to. */
export interface NameMatch {
  readonly kind: ComponentRef["kind"];
  readonly indices: readonly number[];
  /** The index of the cluster, if the name is a cluster's name and so refers to all its hosts. */
  readonly cluster?: number;
  /**
   * The name that the components share with those of the other copies of their cluster, such as `pair/pos`.
   */
  readonly entry?: string;
}

/** Narrows the matches of each kind to the components that are nearest to `place`. */
export function nearestMatches(copies: Copies, matches: readonly NameMatch[], place: number): NameMatch[] {
  return [...Map.groupBy(matches, ({ kind }) => kind)].flatMap(([kind, same]) => {
    const all = same.flatMap(({ indices }) => indices);
    const near = new Set(nearestOf(all, copies.around(place), (index) => copies.enclosing({ kind, index })));
    return same.flatMap((match) => {
      const indices = match.indices.filter((index) => near.has(index));
      if (indices.length === match.indices.length) return match;
      return indices.length === 0 ? [] : { kind, indices, entry: match.entry };
    });
  });
}

/** Merges the matches that differ only in the copy of a cluster. */
export function withMatchesOfCopiesMerged(matches: readonly NameMatch[]): readonly NameMatch[] {
  if (matches.length < 2) return matches;
  const groups = Map.groupBy(matches, ({ kind, entry }, i) => (entry === undefined ? i : `${kind} ${entry}`));
  return [...groups.values()].map((same) => {
    const [{ kind, entry }] = same;
    return same.length === 1 ? same[0] : { kind, entry, indices: same.flatMap(({ indices }) => indices) };
  });
}
