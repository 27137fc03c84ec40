/**
 * Variants of a scenario: what each changes in it, by path. A variant is a scenario of its own, named after the variant;
 * what is wrong with it is reported where the variant sets it.
 */
import { isLegacy } from "../../compat/scenario/detect.ts";
import { isMap, type Path, parsePath, pathText, type RawMap, valueAt } from "../paths.ts";
import type { Finding } from "../schema/given.ts";
import { scenario } from "../schema/scenario.ts";
import { shortText } from "../schema/type.ts";

/** A scenario without its variants, and what each of them changes: values by path, null to take a key away. */
export interface WithVariants {
  readonly base: RawMap;
  readonly variants: ReadonlyMap<string, Readonly<Record<string, unknown>>>;
  readonly findings: readonly Finding[];
}

/** Each is read and compiled like a scenario. */
const VARIANTS_MAX = 100;

/** Takes the variants out of a scenario as written, which is called `scenario`. The shape of each is checked here, its values when it is made. */
export function takeVariants(user: RawMap, scenario: string): WithVariants {
  const { variants: written, ...base } = user;
  const variants = new Map<string, RawMap>();
  if (written === undefined) return { base, variants, findings: [] };
  if (!isMap(written)) {
    return {
      base,
      variants,
      findings: [{ path: ["variants"], message: "expected a map of variants by name" }],
    };
  }
  if (Object.keys(written).length > VARIANTS_MAX) {
    const message = `a scenario can have at most ${VARIANTS_MAX} variants; use quorate sweep for more designs`;
    return { base, variants, findings: [{ path: ["variants"], message }] };
  }
  const findings: Finding[] = [];
  const isOld = isLegacy(user);
  for (const [name, changes] of Object.entries(written)) {
    const wrong =
      name === (isOld ? user.name : scenario) ? [ownName(name)] : wrongIn(name, changes, base, isOld);
    findings.push(...wrong);
    if (wrong.length === 0) variants.set(name, changes as RawMap);
  }
  return { base, variants, findings };
}

function ownName(name: string): Finding {
  const message = `${JSON.stringify(name)} is the name of the baseline; rename the variant`;
  return { path: ["variants", name], message, atKey: true };
}

function wrongIn(name: string, changes: unknown, base: RawMap, isOld: boolean): Finding[] {
  const path = ["variants", name];
  if (!isMap(changes)) {
    const message = "expected a map of paths to new values, such as {clusters.prod.hosts.esx.count: 16}";
    return [{ path, message }];
  }
  return Object.entries(changes).flatMap(([key, value]): Finding[] => {
    const message = wrongWith(key, value, base, isOld);
    return message === undefined ? [] : [{ path: [...path, key], message, atKey: true }];
  });
}

/** What is wrong with one change, or undefined. */
function wrongWith(key: string, value: unknown, base: RawMap, isOld: boolean): string | undefined {
  const byPath = (path: Path) =>
    `this would replace the whole map; write each change with its full path: ${changeByPath(path, value)}`;
  let changed: Path;
  try {
    changed = parsePath(key);
  } catch (error) {
    return (error as Error).message;
  }
  if (changed[0] === "variants") return "variants cannot be nested";
  // In 0.1.0 a variant could replace any map.
  if (isOld) return changed[0] === "name" ? 'a variant is named by its key; remove "name"' : undefined;
  const there = valueAt(base, changed);
  const [cluster] = Object.keys(isMap(base.clusters) ? base.clusters : {});
  if (changed.length === 1 && cluster !== undefined && isOfClusters(key))
    return `this key belongs to a cluster; its path is ${pathText(["clusters", cluster, key])}`;
  if (key === "clusters" && Object.values(value ?? {}).some((one) => valueAt(one, ["count"]) !== undefined))
    return 'clusters have no "count"; to compare different numbers of clusters, use two files: quorate compare big.yaml small.yaml';
  const isSection = changed.length === 1 && isMap(value) && isMap(there);
  if (isSection && Object.keys(value).length === 0) return `to remove the whole section, write ${key}: null`;
  return isSection || isLess(value, there) ? byPath(changed) : undefined;
}

/** `recovery: masakari` is said of a cluster. */
function isOfClusters(key: string): boolean {
  const { [key]: top, clusters } = scenario.settings ?? {};
  return top === undefined && clusters?.type.each?.settings?.[key] !== undefined;
}

/** Whether a map says nothing but what is there, and less of it: `{count: 11}` would take away the hosts' memory. */
function isLess(value: unknown, there: unknown): boolean {
  if (!isMap(value) || !isMap(there)) return false;
  const keys = Object.keys(value);
  if (keys.length === 0 || keys.some((key) => !Object.hasOwn(there, key))) return false;
  return keys.length < Object.keys(there).length || keys.some((key) => isLess(value[key], there[key]));
}

/** The values in maps in each other: `clusters.prod.spare: 1, clusters.prod.hosts.esx.count: 4`. */
function changeByPath(path: Path, value: unknown): string {
  const inside = isMap(value) ? Object.entries(value) : [];
  if (inside.length === 0) return `${pathText(path)}: ${shortText(value)}`;
  return inside.map(([key, inner]) => changeByPath([...path, key], inner)).join(", ");
}

/**
 * Where a person wrote what is at a path of a variant: among its changes, or in the scenario itself (`base`). A map that
 * only a change made is where that change is.
 */
export function writtenInVariant(
  name: string,
  changes: Readonly<Record<string, unknown>>,
  base: RawMap,
): (path: Path) => Path {
  const changed = Object.keys(changes).map((key) => ({ key, to: parsePath(key) }));
  return (path) => {
    const within = changed.find(({ to }) => isPrefix(to, path));
    if (within !== undefined) return ["variants", name, within.key, ...path.slice(within.to.length)];
    const made = valueAt(base, path) === undefined && changed.find(({ to }) => isPrefix(path, to));
    return made ? ["variants", name, made.key] : path;
  };
}

function isPrefix(start: Path, path: Path): boolean {
  return start.length <= path.length && start.every((key, i) => String(key) === String(path[i]));
}
