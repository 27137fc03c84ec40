/** A least-recently-used (LRU) cache, which limits how many simulations a thread keeps. */
export class LruCache<Key, Value> {
  readonly #capacity: number;
  /** The cached values, ordered from least to most recently used. */
  readonly #values = new Map<Key, Value>();

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /** Returns the value for `key` if it is cached. This does not count as a use. */
  peek(key: Key): Value | undefined {
    return this.#values.get(key);
  }

  /** Returns the value for `key`, which `create` supplies if it is not cached. */
  use(key: Key, create: () => Value): Value {
    const value = this.#values.get(key) ?? create();
    this.#values.delete(key);
    this.#values.set(key, value);
    if (this.#values.size > this.#capacity) this.#values.delete([...this.#values.keys()][0]);
    return value;
  }
}
