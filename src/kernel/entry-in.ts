/** The part of `Map` and `WeakMap` that `entryIn` uses. */
interface Entries<Key, Value> {
  has(key: Key): boolean;
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
}

/**
 * Returns the value of `key`, and first adds the one that `create` returns if there is none. Code in the
 * playground uses this, because browsers from 2024 lack `getOrInsertComputed`.
 */
export function entryIn<Key, Value>(map: Entries<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  if (!map.has(key)) map.set(key, create());
  return map.get(key) as Value;
}
