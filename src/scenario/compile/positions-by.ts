import { grouped } from "../../format/grouped.ts";

/** Positions of things by what they have in common, in the order in which that comes up. */
export function positionsBy<T, K>(things: readonly T[], keyOf: (thing: T) => K): Map<K, number[]> {
  return new Map(grouped([...things.keys()], (position) => keyOf(things[position])));
}
