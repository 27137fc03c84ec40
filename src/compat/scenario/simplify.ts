/** Removes the values that make no difference from a converted scenario. */
import { isMap, isSame, mapOf, type Old } from "./old.ts";

type Tree = Record<string, unknown>;

/** The keys that are kept for readability even if they equal their defaults. */
const ALWAYS_KEPT = new Set(["cpu", "memory", "network", "platform", "title"]);

/**
 * Removes redundant values from a scenario, outermost keys first. `meaningOf` returns a canonical text for a
 * scenario, or undefined if the scenario is invalid. A value is redundant if removing it leaves that text
 * unchanged. When simplifying a variant, pass its baseline scenario as `base`. Values are then reset to the
 * baseline's instead of being removed.
 */
export function simplify(
  scenario: Tree,
  meaningOf: (scenario: Tree) => string | undefined,
  base: Old = {},
): Tree {
  const wanted = meaningOf(scenario);
  if (wanted === undefined) return scenario;
  const result = structuredClone(scenario);
  const tryReset = (parent: Tree, key: string, to: Old): void => {
    const value = parent[key];
    const other = to[key];
    if (isSame(value, other) || ALWAYS_KEPT.has(key)) return;
    const before = { ...parent };
    if (other === undefined) delete parent[key];
    else parent[key] = structuredClone(other);
    if (meaningOf(result) === wanted) return;
    // Restore the value in its original position, because key order determines the order of components.
    for (const existing of Object.keys(parent)) delete parent[existing];
    Object.assign(parent, before);
    if (isMap(value)) for (const child of Object.keys(value)) tryReset(value as Tree, child, mapOf(other));
  };
  // Try removing each cluster's `management` key first. The platform's default management plane then applies,
  // which may make related scenario keys redundant.
  for (const [name, cluster] of Object.entries(mapOf(result.clusters)))
    tryReset(cluster as Tree, "management", mapOf(mapOf(base.clusters)[name]));
  for (const key of Object.keys(result)) tryReset(result, key, base);
  return result;
}
