/**
 * Summarizes a list of failure sets by grouping interchangeable components. For example, all pairs among
 * three hosts become "any 2 of these 3".
 */
import { keyOf } from "./sets.ts";

/**
 * A k-out-of-n choice of components, such as "any 2 of these 3". The field `need` is k, and the field `of`
 * lists the n components.
 */
export interface KOutOfN {
  readonly need: number;
  readonly of: readonly number[];
}

/**
 * A compact description of several sets of failed components, such as "any 2 of these 3 hosts and any 1 of
 * these 2 switches". Each entry of `picks` is one such choice, and `sets` lists all resulting combinations.
 */
export interface SetGroup<Set> {
  readonly picks: readonly KOutOfN[];
  readonly sets: readonly Set[];
}

/** A set of component numbers in ascending order. */
interface PartSet {
  readonly parts: readonly number[];
}

/**
 * Partitions `sets`, which are distinct sets of failed components, into groups whose sets differ only by
 * interchangeable components. Two components are interchangeable if they are of the same type, such as hosts
 * of one cluster, and swapping them leaves the list of sets unchanged. All component numbers must be less
 * than `count`.
 */
export function groupSets<Set extends PartSet>(
  sets: readonly Set[],
  familyOf: (part: number) => string,
  count: number,
): SetGroup<Set>[] {
  const classOf = interchangeable(sets, familyOf, count);
  const members = new Map<number, number[]>();
  for (const [part, representative] of classOf) {
    members.set(representative, [...(members.get(representative) ?? []), part]);
  }
  const groups = new Map<string, { picks: KOutOfN[]; sets: Set[] }>();
  for (const set of sets) {
    const needs = new Map<number, number>();
    for (const part of set.parts) {
      const representative = classOf.get(part) ?? part;
      needs.set(representative, (needs.get(representative) ?? 0) + 1);
    }
    const sorted = [...needs].sort(([a], [b]) => a - b);
    const key = sorted.map(([representative, need]) => `${need} of ${representative}`).join();
    const group = groups.get(key);
    if (group !== undefined) group.sets.push(set);
    else {
      const picks = sorted.map(([representative, need]) => ({ need, of: members.get(representative) ?? [] }));
      groups.set(key, { picks, sets: [set] });
    }
  }
  return [...groups.values()];
}

/**
 * Maps each component in `sets` to the lowest-numbered one that is interchangeable with it. Two components
 * are interchangeable if they have the same `familyOf` and swapping them leaves the collection of sets
 * unchanged. The keys are in ascending order.
 */
function interchangeable(
  sets: readonly PartSet[],
  familyOf: (part: number) => string,
  count: number,
): Map<number, number> {
  const setsWith = new Map<number, (readonly number[])[]>();
  const keys = new Set<number>();
  for (const { parts } of sets) {
    keys.add(keyOf(parts, count));
    for (const part of parts) {
      const known = setsWith.get(part);
      if (known === undefined) setsWith.set(part, [parts]);
      else known.push(parts);
    }
  }
  /**
   * Returns whether the component `other` can stand in for `original` in the given sets of components that
   * fail together. It can if swapping it in turns each set into another of those sets. Sets that contain both
   * are skipped.
   */
  const canSubstitute = (original: number, other: number) =>
    (setsWith.get(original) ?? []).every((parts) => {
      if (parts.includes(other)) return true;
      const exchanged = parts.map((part) => (part === original ? other : part)).sort((a, b) => a - b);
      return keys.has(keyOf(exchanged, count));
    });
  const representatives = new Map<string, number[]>();
  const classOf = new Map<number, number>();
  for (const part of [...setsWith.keys()].sort((a, b) => a - b)) {
    const kind = `${setsWith.get(part)?.length} ${familyOf(part)}`;
    const known = representatives.get(kind) ?? [];
    const equivalent = known.find(
      (representative) => canSubstitute(part, representative) && canSubstitute(representative, part),
    );
    classOf.set(part, equivalent ?? part);
    if (equivalent === undefined) representatives.set(kind, [...known, part]);
  }
  return classOf;
}
