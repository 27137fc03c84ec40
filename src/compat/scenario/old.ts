/** The parts of a 0.1.0 scenario that translation looks at, as YAML gives them. */
export type Old = { readonly [key: string]: unknown };

export function isMap(value: unknown): value is Old {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A map, empty if there is none. */
export function mapOf(value: unknown): Old {
  return isMap(value) ? value : {};
}

export function entriesOf(value: unknown): [string, Old][] {
  return Object.entries(mapOf(value)).map(([name, child]) => [name, mapOf(child)]);
}

/** Without what is undefined. */
export function compact(value: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value).filter(([, child]) => child !== undefined));
}

/** One alone, several in a list, nothing where there are none. */
export function few<T>(values: readonly T[]): T | readonly T[] | undefined {
  return values.length === 0 ? undefined : values.length === 1 ? values[0] : values;
}

/** The keys of two maps, each once. */
export function keysOf(one: unknown, other: unknown): string[] {
  return Object.keys({ ...mapOf(one), ...mapOf(other) });
}

export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
