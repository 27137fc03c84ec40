/**
 * Many short lists of integers packed into two flat arrays (compressed sparse row format), which avoids a
 * cache miss for each list. List `i` runs from `items[start[i]]` up to, but not including, `items[start[i +
 * 1]]`.
 */
export interface PackedLists {
  readonly start: Int32Array;
  readonly items: Int32Array;
}

/** Packs an array of arrays into `PackedLists`. */
export function packLists(lists: readonly (readonly number[])[]): PackedLists {
  const start = new Int32Array(lists.length + 1);
  lists.forEach((list, index) => {
    start[index + 1] = start[index] + list.length;
  });
  return { start, items: Int32Array.from(lists.flat()) };
}

/** Returns, for each position in `items`, the index of the list that contains it. */
export function listIndexByPosition({ start, items }: PackedLists): Int32Array {
  const owners = new Int32Array(items.length);
  for (let list = 0; list + 1 < start.length; list++) owners.fill(list, start[list], start[list + 1]);
  return owners;
}

/**
 * Groups positions by key. Returns `count` lists, where list `k` holds the positions in `keys` that have the
 * value `k`. Negative keys are skipped.
 */
export function groupPositionsByKey(count: number, keys: readonly number[] | Int32Array): PackedLists {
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

/**
 * Returns an integer ID for each key, counting from 0 in order of first appearance. Equal keys get equal IDs.
 */
export function denseIds(keys: readonly string[]): Int32Array {
  const numbers = new Map([...new Set(keys)].map((key, number) => [key, number]));
  return Int32Array.from(keys, (key) => numbers.get(key) ?? 0);
}
