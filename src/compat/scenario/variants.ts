/** A converted variant is written as its differences from the converted scenario, by path. */
import { pathText } from "../../scenario/paths.ts";
import { isMap, isSame, keysOf, mapOf, type Old } from "./old.ts";

/** The changes that make `after` of `before`. `said` is `before` with the values that equal their defaults. */
export function changesOf(before: Old, after: Old, said: Old): Old {
  return Object.fromEntries(
    changesBetween(before, after, said).map(([path, value]) => [pathText(path), value]),
  );
}

type Change = readonly [path: readonly string[], value: unknown];

/**
 * What makes one map of another: what has changed by its path, what is new as a whole, null for what is gone. `said` is the map
 * before it was simplified: what it has is not new.
 */
function changesBetween(before: Old, after: Old, said: Old, path: readonly string[] = []): Change[] {
  return keysOf(before, after).flatMap((key): Change[] => {
    const [from, to] = [before[key], after[key]];
    if (isSame(from, to)) return [];
    const at = [...path, key];
    // Sections are always there.
    const isWhole = path.length === 0 ? Array.isArray(from) : isAnew(from, mapOf(to), said[key]);
    if (!isMap(to) || isWhole) return [[at, to ?? null]];
    return changesBetween(mapOf(from), to, mapOf(said[key]), at);
  });
}

/** Whether a person writes a map anew rather than what changes in it: it is new, or several things change and none stays. */
function isAnew(from: unknown, to: Old, said: unknown): boolean {
  if (!isMap(from ?? said)) return true;
  const before = mapOf(from);
  const keys = keysOf(before, to);
  const stays = (key: string) => isSame(before[key], to[key]) || (isMap(before[key]) && isMap(to[key]));
  // The language takes a map that only lost something for a mistake.
  const isLess =
    keys.every((key) => Object.hasOwn(before, key)) && !keys.every((key) => Object.hasOwn(to, key));
  return keys.length > 1 && !isLess && !keys.some(stays);
}
