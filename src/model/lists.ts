/**
 * Many short lists of numbers in two flat arrays: list i is `items[start[i]]` up to, not including, `items[start[i + 1]]`.
 * A thousand small arrays would cost a cache miss each; these do not.
 */
export interface Lists {
  readonly start: Int32Array;
  readonly items: Int32Array;
}

export function flatten(lists: readonly (readonly number[])[]): Lists {
  const start = new Int32Array(lists.length + 1);
  lists.forEach((list, index) => {
    start[index + 1] = start[index] + list.length;
  });
  return { start, items: Int32Array.from(lists.flat()) };
}

/** For each item of all lists the list it is in. */
export function ownersOf({ start, items }: Lists): Int32Array {
  const owners = new Int32Array(items.length);
  for (let list = 0; list + 1 < start.length; list++) owners.fill(list, start[list], start[list + 1]);
  return owners;
}

/** So many lists, each with the positions at which its number stands among `keys`; negative keys are in none. */
export function listsBy(count: number, keys: readonly number[] | Int32Array): Lists {
  const start = new Int32Array(count + 1);
  for (const key of keys) if (key >= 0) start[key + 1]++;
  for (let list = 0; list < count; list++) start[list + 1] += start[list];
  const next = start.slice();
  const items = new Int32Array(start[count]);
  keys.forEach((key, position) => {
    if (key >= 0) items[next[key]++] = position;
  });
  return { start, items };
}

/** The same number for the same key, from 0. */
export function numbered(keys: readonly string[]): Int32Array {
  const numbers = new Map([...new Set(keys)].map((key, number) => [key, number]));
  return Int32Array.from(keys, (key) => numbers.get(key) ?? 0);
}
