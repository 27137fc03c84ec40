/** Expresses a converted variant as overrides of the converted baseline, keyed by path. */
import { pathText } from "../../scenario/paths.ts";
import { isMap, isSame, keysOf, mapOf, type Old } from "./old.ts";

/** Returns the overrides that turn `before` into `after`. `full` is `before` with its default values. */
export function changesOf(before: Old, after: Old, full: Old): Old {
  return Object.fromEntries(
    changesBetween(before, after, full).map(([path, value]) => [pathText(path), value]),
  );
}

type PathOverride = readonly [path: readonly string[], value: unknown];

/**
 * Returns the overrides that turn the map `before` into `after`: changed values by path, new maps whole, and
 * null for removed keys. `full` is `before` with its default values, so a key of `full` does not count as
 * new.
 */
function changesBetween(before: Old, after: Old, full: Old, path: readonly string[] = []): PathOverride[] {
  return keysOf(before, after).flatMap((key): PathOverride[] => {
    const [from, to] = [before[key], after[key]];
    if (isSame(from, to)) return [];
    const at = [...path, key];
    // Top-level sections always exist, so they are changed key by key unless they are lists.
    const isWhole = path.length === 0 ? Array.isArray(from) : isReplaced(from, mapOf(to), full[key]);
    if (!isMap(to) || isWhole) return [[at, to ?? null]];
    return changesBetween(mapOf(from), to, mapOf(full[key]), at);
  });
}

/**
 * Returns whether a variant should replace a map as a whole rather than key by key: the map is new, or
 * several of its keys change and none stays.
 */
function isReplaced(from: unknown, to: Old, full: unknown): boolean {
  if (!isMap(from ?? full)) return true;
  const before = mapOf(from);
  const keys = keysOf(before, to);
  const stays = (key: string) => isSame(before[key], to[key]) || (isMap(before[key]) && isMap(to[key]));
  // The scenario loader treats a replacement map that only omits keys as a likely mistake and rejects it.
  const isLess =
    keys.every((key) => Object.hasOwn(before, key)) && !keys.every((key) => Object.hasOwn(to, key));
  return keys.length > 1 && !isLess && !keys.some(stays);
}
