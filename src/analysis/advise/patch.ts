/** Builds patches, which are changes to a scenario written in the same syntax as a variant. */
import { isDeepStrictEqual } from "node:util";
import { formatKeyPath, isMap, type KeyPath, type RawMap } from "../../scenario/paths.ts";

/** The new values of a scenario, keyed by dotted path. A null value removes the key. */
export type Patch = Readonly<Record<string, unknown>>;

/** Returns the patch that sets `values` below `path`. The keys of `values` are dotted paths. */
export function patchAt(path: KeyPath, values: RawMap): Patch {
  return Object.fromEntries(
    Object.entries(values).map(([key, value]) => [`${formatKeyPath(path)}.${key}`, value]),
  );
}

/** Returns the smallest patch that turns the scenario `from` into `to`. */
export function patchBetween(from: RawMap, to: RawMap, path: KeyPath = []): Patch {
  const keys = [...new Set([...Object.keys(from), ...Object.keys(to)])];
  const entries = keys.flatMap((key): [string, unknown][] => {
    const [before, after] = [from, to].map((map) => (Object.hasOwn(map, key) ? map[key] : null));
    if (isMap(before) && isMap(after)) return Object.entries(patchBetween(before, after, [...path, key]));
    return isDeepStrictEqual(before, after) ? [] : [[formatKeyPath([...path, key]), after]];
  });
  return Object.fromEntries(entries);
}
