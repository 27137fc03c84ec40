/** Paths into a scenario: as lists of keys inside, as text (`clusters.prod.hosts.esx.count`) for people and overrides. */

export type Path = readonly (string | number)[];

/** `clusters.prod.hosts`; keys holding a dot, a quote or white space are quoted. */
export function pathText(path: Path): string {
  return path
    .map((key) => (/[.\s"]/.test(String(key)) || key === "" ? JSON.stringify(String(key)) : key))
    .join(".");
}

const KEY = /"(?:[^"\\]|\\.)*"|[^."]+/g;

/** The reverse of `pathText`. SyntaxError when a quote is not closed, or a key is missing. */
export function parsePath(text: string): string[] {
  const keys = text.match(KEY) ?? [];
  if (text === "" || keys.join(".") !== text)
    throw new SyntaxError(`${JSON.stringify(text)} is not a path such as clusters.prod.hosts.esx.count`);
  return keys.map((key) => (key.startsWith('"') ? String(JSON.parse(key)) : key));
}

/** Keys with which a map would no longer behave as one. */
export const NO_KEYS: readonly unknown[] = ["__proto__", "toString"];

export type RawMap = Record<string, unknown>;

export function isMap(value: unknown): value is RawMap {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** What is made of each value, under the same keys. */
export function mapValues<V, W>(
  things: Readonly<Record<string, V>>,
  make: (value: V, key: string) => W,
): Record<string, W> {
  return Object.fromEntries(Object.entries(things).map(([key, value]) => [key, make(value, key)]));
}

/** The value at a path, or undefined. */
export function valueAt(root: unknown, path: Path): unknown {
  const holds = (value: unknown, key: string | number): value is RawMap =>
    typeof value === "object" && value !== null && Object.hasOwn(value, key);
  return path.reduce((value, key) => (holds(value, key) ? value[key] : undefined), root);
}
