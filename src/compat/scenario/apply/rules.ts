/**
 * Adds the placement rules of a scenario in the format of release 0.1.0 to the model. Such rules have names,
 * and can cover several instance groups or individual instances.
 */
import type { PlacementRule } from "../../../model/rules.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import type { OldPlacementRule } from "../grammar/clusters.ts";
import { markAsOldPath } from "../positions.ts";
import {
  type ComponentsByName,
  componentsInCluster,
  type LegacyClusterEntry,
  type LegacyCompileContext,
  replaceArrayContents,
} from "./context.ts";

const NOWHERE = -1;

export function applyPlacementRules(context: LegacyCompileContext): void {
  const rules = context.clusters.flatMap((cluster) => {
    const members = componentsInCluster(cluster.name, context.instances);
    return Object.entries(cluster.spec.rules ?? {})
      .filter(([, rule]) => rule.together === undefined)
      .map(([name, rule]) => ruleOf(context, cluster, members, name, rule));
  });
  const pins = rules.filter(({ kind, must }) => kind === "pin" && must);
  replaceArrayContents(
    context.compilation.rules,
    rules.map((rule) => (rule.kind === "spread" ? withoutExcludedHosts(rule, pins) : rule)),
  );
}

function ruleOf(
  context: LegacyCompileContext,
  cluster: LegacyClusterEntry,
  members: ComponentsByName,
  name: string,
  rule: OldPlacementRule,
): PlacementRule {
  const path = [...cluster.path, "rules", name];
  const kind = rule.separate ? "separate" : rule.spread ? "spread" : "pin";
  const { over = "host", strength = "must", maxSkew } = rule;
  const sets = (rule[kind] ?? []).map((member, i) =>
    context.find(members, member, "instance or group", [...path, kind, i]),
  );
  const instances = [...new Set(sets.flat())];
  const { placeOfHost, places } = assignNumbersToSpreadPlaces(context, cluster, over, [...path, "over"]);
  const must = strength === "must";
  if (kind === "separate" && must && places > 0 && instances.length > places)
    context.report(
      [...path, kind],
      `anti-affinity requires a separate ${over} for each of ${instances.length} instances, but the cluster has only ${places}`,
    );
  if (kind !== "spread" && maxSkew !== undefined)
    context.report([...path, "maxSkew"], '"maxSkew" requires "spread"', true);
  if ((kind === "pin") !== (rule.to !== undefined))
    context.report([...path, "to"], '"pin" and "to" require each other', true);
  context.compilation.limits.take("ties", placeOfHost.length / 10, markAsOldPath(path));
  return {
    name: `${cluster.name}/${name}`,
    kind,
    must,
    instances,
    placeOfHost,
    places,
    allowed:
      rule.to === undefined ? new Uint8Array(0) : allowedHosts(context, cluster, rule.to, [...path, "to"]),
    ...(kind === "spread" && { maxSkew: maxSkew ?? 1 }),
  };
}

/**
 * Returns the spread rule `rule` without the hosts that none of its instances may run on under the pinning
 * (host affinity) rules `pins`. Such hosts would always stay empty.
 */
function withoutExcludedHosts(rule: PlacementRule, pins: readonly PlacementRule[]): PlacementRule {
  const pinsOf = rule.instances.map((instance) =>
    pins.filter(({ instances }) => instances.includes(instance)),
  );
  const isOpen = (host: number) => pinsOf.some((list) => list.every(({ allowed }) => allowed[host] === 1));
  return { ...rule, placeOfHost: rule.placeOfHost.map((place, host) => (isOpen(host) ? place : NOWHERE)) };
}

/**
 * Assigns numbers, starting at 0, to the places over which a cluster's instances can be spread. The places
 * are the cluster's hosts, or their failure domains of the kind that `over` names, such as `rack`.
 */
export function assignNumbersToSpreadPlaces(
  context: LegacyCompileContext,
  cluster: LegacyClusterEntry,
  over: string,
  path: KeyPath,
): Pick<PlacementRule, "placeOfHost" | "places"> {
  const { clusters, domains, domainsOfHost } = context.compilation;
  const { hosts } = clusters[cluster.index];
  const placeOfHost = new Int32Array(domainsOfHost.length).fill(NOWHERE);
  const numbers = new Map<number, number>();
  for (const host of hosts) {
    const at =
      over === "host" ? host : [...domainsOfHost[host]].find((domain) => domains[domain].level === over);
    if (at === undefined) continue;
    placeOfHost[host] = numbers.get(at) ?? numbers.size;
    numbers.set(at, placeOfHost[host]);
  }
  const outside = hosts.filter((host) => placeOfHost[host] === NOWHERE).length;
  if (over !== "host" && !domains.some(({ level }) => level === over))
    context.reportUnknown(
      path,
      "domain level",
      over,
      new Set(["host", ...domains.map(({ level }) => level)]),
    );
  else if (outside > 0)
    context.report(path, `${outside} of ${hosts.length} hosts are not in any domain of level ${over}`);
  return { placeOfHost, places: numbers.size };
}

/**
 * Returns a mask with 1 for each host that the pinning rule allows. The rule's list `to` can name hosts, host
 * groups and failure domains.
 */
function allowedHosts(
  context: LegacyCompileContext,
  cluster: LegacyClusterEntry,
  to: readonly string[],
  path: KeyPath,
): Uint8Array {
  const { hosts, clusters } = context.compilation;
  const allowed = new Uint8Array(hosts.length);
  const clusterHosts = componentsInCluster(cluster.name, context.hosts);
  to.forEach((place, i) => {
    const domains = context.domains.get(place);
    const found =
      clusterHosts.get(place) ?? (domains && context.hostsIn(clusters[cluster.index].hosts, domains));
    if (found === undefined)
      context.reportUnknown([...path, i], "host or domain", place, [
        ...clusterHosts.keys(),
        ...context.domains.keys(),
      ]);
    else if (found.length === 0) context.report([...path, i], `no host of the cluster is in "${place}"`);
    for (const host of found ?? []) allowed[host] = 1;
  });
  return allowed;
}
