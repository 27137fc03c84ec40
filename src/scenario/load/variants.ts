/**
 * Extracts the variants of a scenario. A variant changes some settings, as in `clusters.prod.hosts.esx.count:
 * 5`. Each variant is read as a separate scenario, named after the variant. If a changed setting is invalid,
 * the error points to its line in the variant.
 */
import { isOldScenario } from "../migrations/detect.ts";
import { formatKeyPath, isMap, type KeyPath, parseKeyPath, type RawMap, valueAt } from "../paths.ts";
import type { Diagnostic } from "../schema/config-node.ts";
import { scenarioSchemaType } from "../schema/scenario.ts";
import { formatValueForDisplay } from "../schema/type.ts";

/**
 * A scenario split into its baseline and its variants. Each variant maps dotted paths to new values; null
 * removes a key.
 */
export interface BaselineAndVariants {
  readonly base: RawMap;
  readonly variants: ReadonlyMap<string, Readonly<Record<string, unknown>>>;
  readonly diagnostics: readonly Diagnostic[];
}

/** The maximum number of variants, each of which is read and compiled like a full scenario. */
const VARIANTS_MAX = 100;

/**
 * Splits the unvalidated scenario `user` into its baseline and its variants. `scenario` is the name of the
 * baseline. Only the shape of each variant is checked here; its values are checked when it is read.
 */
export function splitOffVariants(user: RawMap, scenario: string): BaselineAndVariants {
  const { variants: written, ...base } = user;
  const variants = new Map<string, RawMap>();
  if (written === undefined) return { base, variants, diagnostics: [] };
  if (!isMap(written)) {
    return {
      base,
      variants,
      diagnostics: [{ path: ["variants"], message: "expected a map of variants by name" }],
    };
  }
  if (Object.keys(written).length > VARIANTS_MAX) {
    const message = `a scenario can have at most ${VARIANTS_MAX} variants; use quorate sweep for more designs`;
    return { base, variants, diagnostics: [{ path: ["variants"], message }] };
  }
  const diagnostics: Diagnostic[] = [];
  const isOld = isOldScenario(user);
  for (const [name, changes] of Object.entries(written)) {
    const errors =
      name === (isOld ? user.name : scenario)
        ? [baselineNameError(name)]
        : checkVariant(name, changes, base, isOld);
    diagnostics.push(...errors);
    if (errors.length === 0) variants.set(name, changes as RawMap);
  }
  return { base, variants, diagnostics };
}

function baselineNameError(name: string): Diagnostic {
  const message = `${JSON.stringify(name)} is the name of the baseline; rename the variant`;
  return { path: ["variants", name], message, atKey: true };
}

function checkVariant(name: string, changes: unknown, base: RawMap, isOld: boolean): Diagnostic[] {
  const path = ["variants", name];
  if (!isMap(changes)) {
    const message = "expected a map of paths to new values, such as {clusters.prod.hosts.esx.count: 16}";
    return [{ path, message }];
  }
  return Object.entries(changes).flatMap(([key, value]): Diagnostic[] => {
    const message = checkChange(key, value, base, isOld);
    return message === undefined ? [] : [{ path: [...path, key], message, atKey: true }];
  });
}

/**
 * Returns the error message for a variant's change of the path `key` to `value`, or undefined if the change
 * is valid.
 */
function checkChange(key: string, value: unknown, base: RawMap, isOld: boolean): string | undefined {
  const byPath = (path: KeyPath) =>
    `this would replace the whole map; write each change with its full path: ${changeByPath(path, value)}`;
  let changed: KeyPath;
  try {
    changed = parseKeyPath(key);
  } catch (error) {
    return (error as Error).message;
  }
  if (changed[0] === "variants") return "variants cannot be nested";
  // Files in the 0.1.0 format skip the checks below, because that format let a variant replace any map. Only
  // changing `name` is an error.
  if (isOld) return changed[0] === "name" ? 'a variant is named by its key; remove "name"' : undefined;
  const current = valueAt(base, changed);
  const [cluster] = Object.keys(isMap(base.clusters) ? base.clusters : {});
  if (changed.length === 1 && cluster !== undefined && isClusterKey(key))
    return `this key belongs to a cluster; its path is ${formatKeyPath(["clusters", cluster, key])}`;
  if (
    key === "clusters" &&
    Object.values(value ?? {}).some((entry) => valueAt(entry, ["count"]) !== undefined)
  )
    return 'clusters have no "count"; give the cluster "per", and change the count of those locations';
  const isSection = changed.length === 1 && isMap(value) && isMap(current);
  if (isSection && Object.keys(value).length === 0) return `to remove the whole section, write ${key}: null`;
  return isSection || isPartialCopy(value, current) ? byPath(changed) : undefined;
}

/**
 * Returns whether the scenario key `key` is valid inside a cluster but not at the top level, as `recovery`
 * is.
 */
function isClusterKey(key: string): boolean {
  const { [key]: top, clusters } = scenarioSchemaType.settings ?? {};
  return top === undefined && clusters?.type.each?.settings?.[key] !== undefined;
}

/**
 * Returns whether the map `value` is a copy of `current` with some keys missing, at any depth. Such a change
 * is probably a mistake: `{count: 11}` would drop the hosts' `memory`.
 */
function isPartialCopy(value: unknown, current: unknown): boolean {
  if (!isMap(value) || !isMap(current)) return false;
  const keys = Object.keys(value);
  if (keys.length === 0 || keys.some((key) => !Object.hasOwn(current, key))) return false;
  return (
    keys.length < Object.keys(current).length || keys.some((key) => isPartialCopy(value[key], current[key]))
  );
}

/**
 * Formats nested maps as a list of dotted paths with their values: `clusters.prod.spare: 1,
 * clusters.prod.hosts.esx.count: 4`.
 */
function changeByPath(path: KeyPath, value: unknown): string {
  const inside = isMap(value) ? Object.entries(value) : [];
  if (inside.length === 0) return `${formatKeyPath(path)}: ${formatValueForDisplay(value)}`;
  return inside.map(([key, inner]) => changeByPath([...path, key], inner)).join(", ");
}

/**
 * Returns a function that finds where the user wrote a setting of the variant `name`, so that errors point to
 * the right line. `changes` holds the variant's overrides of the `base` scenario.
 *
 * For example, if the variant `big` overrides `a.b`, the function maps:
 * - `a.b` to `["variants", "big", "a.b"]`
 * - `a` to that same result, if `base` has no `a`
 * - an unrelated setting `c` to `["c"]`
 */
export function variantPathMapper(
  name: string,
  changes: Readonly<Record<string, unknown>>,
  base: RawMap,
): (path: KeyPath) => KeyPath {
  const changed = Object.keys(changes).map((key) => ({ key, to: parseKeyPath(key) }));
  return (path) => {
    const within = changed.find(({ to }) => isPrefix(to, path));
    if (within !== undefined) return ["variants", name, within.key, ...path.slice(within.to.length)];
    const made = valueAt(base, path) === undefined && changed.find(({ to }) => isPrefix(path, to));
    return made ? ["variants", name, made.key] : path;
  };
}

function isPrefix(start: KeyPath, path: KeyPath): boolean {
  return start.length <= path.length && start.every((key, i) => String(key) === String(path[i]));
}
