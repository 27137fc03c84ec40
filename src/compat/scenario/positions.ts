/**
 * Maps paths in the current-format translation of a 0.1.0 scenario back to keys of the original file, so that
 * messages point into that file.
 */
import { type KeyPath, valueAt } from "../../scenario/paths.ts";
import { asMapOrEmpty, entriesOfNestedMaps, type OldYamlMap } from "./old.ts";

const OLD = "0.1.0";

/**
 * Marks `path` as a key path in the original 0.1.0 file, so that `oldPathOf` does not translate it from the
 * current format.
 */
export function markAsOldPath(path: KeyPath): KeyPath {
  return [OLD, ...path];
}

type Renamed = Readonly<Record<string, KeyPath>>;

const TOP: Renamed = { only: ["randomFaults"], people: ["crews"] };
const DOMAIN: Renamed = { kind: ["level"], needs: ["in"], lasts: ["after"] };
const FAILURE: Renamed = { count: ["units"], by: ["crew"], hits: ["commonCause"], renewed: ["lifetime"] };
const HOSTS: Renamed = {
  cpu: ["cores"],
  start: ["boot"],
  numa: ["numaNodes"],
  generation: ["cpuClass"],
  needs: ["in"],
};
const INSTANCES: Renamed = {
  reserved: ["reservation"],
  pinned: ["dedicatedCpu"],
  generation: ["cpuClass"],
  migration: ["accessMode"],
  recovery: ["priority"],
};
const CLUSTER: Renamed = { spare: ["admission", "hosts"], proactive: ["proactive", "mode"], policies: [] };

function renamed(names: Renamed, [key, ...rest]: KeyPath): KeyPath {
  if (key === undefined) return [];
  return Object.hasOwn(names, key) ? [...names[key], ...rest] : [key, ...rest];
}

/**
 * Maps a `path` in the current-format `translation` to the corresponding path in the 0.1.0 scenario `old`.
 * The result may end in keys that the file omits.
 */
export function oldPathOf(path: KeyPath, old: OldYamlMap, translation: OldYamlMap): KeyPath {
  const [section, name, ...rest] = path;
  if (section === OLD) return path.slice(1);
  if (name === undefined) return renamed(TOP, path);
  if (section === "people") return ["crews", name, ...renamed({ count: ["size"] }, rest)];
  if (section === "domains") return [section, name, ...inFailures(renamed(DOMAIN, rest))];
  if (section === "services") return [section, name, ...renamed({ needs: ["requires"] }, rest.slice(0, 1))];
  if (section === "clusters")
    return [section, name, ...inCluster(rest, asMapOrEmpty(valueAt(old, [section, name])))];
  if (section !== "changes") return path;
  const cluster = String(valueAt(translation, [section, name, "to"]));
  return ["clusters", cluster, "maintenance", ...renamed({ atOnce: ["concurrent"], to: [] }, rest)];
}

function inCluster(path: KeyPath, cluster: OldYamlMap): KeyPath {
  const [key, name, ...rest] = path;
  if (key === "overcommit") return name === undefined ? ["placement"] : ["placement", `${name}Overcommit`];
  if (key === "recovery") return ["recovery", "method"];
  if (name === undefined || key === "policies" || key === "spare")
    return renamed(CLUSTER, key === "spare" ? [key] : path);
  if (key === "pools") return [key, name, ...renamed(INSTANCES, rest)];
  if (key === "instances") return ruleAt(rest[0], name, cluster) ?? [key, name, ...renamed(INSTANCES, rest)];
  if (key !== "hosts") return [key];
  const inside =
    rest[0] === "reserved"
      ? ["reserved", ...renamed(HOSTS, rest.slice(1))]
      : inFailures(renamed(HOSTS, rest));
  const { groups, ...common } = asMapOrEmpty(cluster.hosts);
  const isInherited =
    inside.length > 0 && valueAt(groups, [name, inside[0]]) === undefined && inside[0] in common;
  return groups === undefined || isInherited ? [key, ...inside] : [key, "groups", name, ...inside];
}

/**
 * Returns the path of the 0.1.0 placement rule that was translated to the scenario key `apart` or `spread` of
 * an instance group.
 */
function ruleAt(
  key: KeyPath[number] | undefined,
  group: KeyPath[number],
  { rules }: OldYamlMap,
): KeyPath | undefined {
  if (key !== "apart" && key !== "spread") return undefined;
  const found = entriesOfNestedMaps(rules).find(([, { separate, spread }]) =>
    [separate ?? spread].flat().includes(group),
  );
  return found === undefined ? ["rules"] : ["rules", found[0]];
}

function inFailures(path: KeyPath): KeyPath {
  return path[0] === "failures" ? [...path.slice(0, 2), ...renamed(FAILURE, path.slice(2))] : path;
}
