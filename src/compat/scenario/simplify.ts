/** What a person would not write: whatever a scenario comes to the same without. */
import { isMap, isSame, mapOf, type Old } from "./old.ts";

type Tree = Record<string, unknown>;

/** Sizes are said although there are common ones. */
const SAID = new Set(["cpu", "memory", "network", "platform", "title"]);

/**
 * Takes away, top down, what makes no difference; `meaningOf` is what a scenario comes to, undefined if it is wrong. Of a variant
 * what makes no difference becomes as it is in its `base`.
 */
export function simplify(
  scenario: Tree,
  meaningOf: (scenario: Tree) => string | undefined,
  base: Old = {},
): Tree {
  const wanted = meaningOf(scenario);
  if (wanted === undefined) return scenario;
  const result = structuredClone(scenario);
  const liken = (parent: Tree, key: string, to: Old): void => {
    const value = parent[key];
    const other = to[key];
    if (isSame(value, other) || SAID.has(key)) return;
    const before = { ...parent };
    if (other === undefined) delete parent[key];
    else parent[key] = structuredClone(other);
    if (meaningOf(result) === wanted) return;
    // Back in its place: the order of keys is that of things.
    for (const one of Object.keys(parent)) delete parent[one];
    Object.assign(parent, before);
    if (isMap(value)) for (const child of Object.keys(value)) liken(value as Tree, child, mapOf(other));
  };
  // Once a platform brings its own management, what was said of that may go.
  for (const [name, cluster] of Object.entries(mapOf(result.clusters)))
    liken(cluster as Tree, "management", mapOf(mapOf(base.clusters)[name]));
  for (const key of Object.keys(result)) liken(result, key, base);
  return result;
}
