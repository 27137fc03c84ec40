/** Mutates trees of maps and lists parsed from YAML or JSON. */
import type { Random } from "../random.ts";
import { extremeOf, oddText, oddValue } from "./odd-values.ts";

export type Tree = Record<string, unknown>;

/** The location of a value in a tree. */
export interface Place {
  readonly parent: Tree;
  readonly key: string;
  readonly path: readonly string[];
}

export const isTree = (value: unknown): value is Tree => typeof value === "object" && value !== null;

export function placesIn(tree: unknown, above: readonly string[] = []): Place[] {
  if (!isTree(tree)) return [];
  return Object.keys(tree).flatMap((key) => {
    const path = [...above, key];
    return [{ parent: tree, key, path }, ...placesIn(tree[key], path)];
  });
}

/** Sets `key` in `parent` to `value`, even for a special key such as `__proto__`. */
export function put(parent: Tree, key: string, value: unknown): void {
  if (Array.isArray(parent) && !/^\d$/.test(key)) parent.push(value);
  else Object.defineProperty(parent, key, { value, enumerable: true, configurable: true, writable: true });
}

/** Applies one random mutation at a random place in `tree`. */
export function change(tree: Tree, random: Random): void {
  const places = placesIn(tree);
  if (places.length === 0) return;
  const { parent, key } = random.pick(places);
  const other = random.pick(places);
  const leaf = random.pick(places.filter((place) => !isTree(place.parent[place.key]))) ?? other;
  const remove = () => (Array.isArray(parent) ? parent.splice(Number(key), 1) : delete parent[key]);
  const rename = () => {
    const value = parent[key];
    remove();
    put(parent, random.chance(0.7) ? oddText(random) : other.key, value);
  };
  random.weighted<() => unknown>([
    [8, () => put(leaf.parent, leaf.key, extremeOf(leaf.parent[leaf.key], random))],
    [3, () => put(parent, key, oddValue(random))],
    [2, remove],
    [2, rename],
    [1, () => put(parent, key, structuredClone(other.parent[other.key]))],
    // Replace a value with a key name, to create self-references and cycles.
    [2, () => put(leaf.parent, leaf.key, random.pick(random.chance(0.5) ? leaf.path : other.path))],
    [1, () => put(parent, `${key}2`, structuredClone(parent[key]))],
    [0.5, () => put(parent, key, [parent[key], structuredClone(parent[key])])],
  ])();
}
