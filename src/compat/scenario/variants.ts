/** Expresses a converted variant as overrides of the converted baseline, keyed by path. */
import { pathText } from "../../scenario/paths.ts";
import { isMap, isSame, keysOf, mapOf, type Old } from "./old.ts";

/**
 * Returns the overrides (values by dotted path) that turn the scenario `before` into `after`. `full` is
 * `before` with its defaults filled in.
 */
export function changesOf(before: Old, after: Old, full: Old): Old {
  return Object.fromEntries(
    changesBetween(before, after, full).map(([path, value]) => [pathText(path), value]),
  );
}

type PathOverride = readonly [path: readonly string[], value: unknown];

/**
 * Returns the overrides that turn the map `before` into `after`. A changed value is set by its path, a new
 * map is set as a whole, and a removed key is set to null. The argument `full` is `before` with its defaults
 * filled in, so a key that exists in `full` does not count as new.
 */
function changesBetween(before: Old, after: Old, full: Old, path: readonly string[] = []): PathOverride[] {
  return keysOf(before, after).flatMap((key): PathOverride[] => {
    const [from, to] = [before[key], after[key]];
    if (isSame(from, to)) return [];
    const at = [...path, key];
    // A top-level section of a scenario always exists, so the variant overrides its keys individually. Only a
    // section that is a list is replaced as a whole.
    const isWhole = path.length === 0 ? Array.isArray(from) : isReplaced(from, mapOf(to), full[key]);
    if (!isMap(to) || isWhole) return [[at, to ?? null]];
    return changesBetween(mapOf(from), to, mapOf(full[key]), at);
  });
}

/**
 * Returns whether a scenario variant should replace the YAML map `from` with `to` as a whole, instead of
 * listing each changed key. It should if the map is new, or if it has several keys and all of them change. It
 * must not if `to` drops keys and adds none, because the loader rejects that as a likely mistake.
 */
function isReplaced(from: unknown, to: Old, full: unknown): boolean {
  if (!isMap(from ?? full)) return true;
  const before = mapOf(from);
  const keys = keysOf(before, to);
  const stays = (key: string) => isSame(before[key], to[key]) || (isMap(before[key]) && isMap(to[key]));
  // Whether the new map drops keys of the old map and adds none. A variant must not replace a map in that
  // way, because the scenario loader rejects it as a likely mistake.
  const isLess =
    keys.every((key) => Object.hasOwn(before, key)) && !keys.every((key) => Object.hasOwn(to, key));
  return keys.length > 1 && !isLess && !keys.some(stays);
}
