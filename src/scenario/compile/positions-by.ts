/** Positions of things by what they have in common, in the order in which that comes up. */
export function positionsBy<T, K>(things: readonly T[], keyOf: (thing: T) => K): Map<K, number[]> {
  const groups = new Map<K, number[]>();
  things.forEach((thing, i) => {
    const key = keyOf(thing);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [i]);
    else group.push(i);
  });
  return groups;
}
