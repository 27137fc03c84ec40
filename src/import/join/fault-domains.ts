/**
 * Turns vSAN fault domains into locations. A fault domain becomes a rack or, if the location data already
 * gives the racks, a row that contains them. The two halves of a stretched cluster also become sites.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import {
  datacenterKey,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type LocationLevel,
  NESTED_LOCATION_LEVELS,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { fillSharedLocations } from "./places.ts";
import { usesVsan } from "./witnesses.ts";

interface VsanFaultDomain {
  /**
   * The name of the location that the fault domain becomes. It gets a prefix if another datacenter has a
   * fault domain of the same name.
   */
  name: string;
  readonly cluster: InventoryCluster;
  readonly hosts: readonly InventoryHost[];
}

const ABOVE_RACK = ["zone", "site", "room", "row"] as const;

/**
 * Adds the vSAN fault domains to the hosts' locations. Returns the location levels above the rack that no
 * host had before this call. Any location at those levels therefore comes from a fault domain.
 */
export function joinFaultDomains(inventory: Inventory): Set<LocationLevel> {
  const hosts = inventory.clusters.flatMap((cluster) => cluster.hosts);
  const absent = ABOVE_RACK.filter((level) => hosts.every(({ place }) => place[level] === undefined));
  noteSharedRacks(inventory);
  const domains = inventory.clusters.flatMap((cluster) => faultDomainsOf(inventory, cluster));
  for (const domain of domains)
    if (domain.cluster.witness || domain.hosts.every(({ place }) => place.rack === undefined))
      fillSharedLocations(
        domain.hosts,
        domain.hosts.some(({ place }) => place.rack) ? ["zone", "site"] : ABOVE_RACK,
      );
  separateNamesakes(domains);
  const located = new Set<VsanFaultDomain>();
  for (const domain of domains)
    for (const host of domain.hosts.filter(({ place }) => place.rack === undefined)) {
      host.place = { ...host.place, rack: domain.name };
      located.add(domain);
    }
  for (const [cluster, own] of groupByKey(domains, (domain) => domain.cluster)) {
    const level = own.length > 1 && usesVsan(cluster) ? enclose(own, hosts) : undefined;
    if (level !== undefined) for (const domain of own) located.add(domain);
  }
  const joined = groupByKey([...located], keyOf).filter(([, same]) => same.length > 1);
  addNote(
    inventory,
    "shared-fault-domain-names",
    joined.map(([, [domain]]) => domain),
  );
  return new Set(absent);
}

/** Returns a cluster's fault domains. vSAN treats a host that is in none as a fault domain of its own. */
function faultDomainsOf(inventory: Inventory, cluster: InventoryCluster): VsanFaultDomain[] {
  const named = groupByKey(
    cluster.hosts.filter(({ faultDomain }) => faultDomain !== undefined),
    ({ faultDomain }) => faultDomain?.toLowerCase(),
  ).map(([, hosts]) => ({ name: hosts[0].faultDomain ?? "", cluster, hosts }));
  if (named.length === 0 || cluster.witness || !usesVsan(cluster)) return named;
  const alone = cluster.hosts.filter(({ faultDomain }) => faultDomain === undefined);
  if (named.length + alone.length < 3) return named;
  addNote(inventory, "missing-fault-domains", alone, { machines: alone });
  return [...named, ...alone.map((host) => ({ name: `fd-${host.name}`, cluster, hosts: [host] }))];
}

/**
 * Returns a key that is shared by fault domains that would become the same location. The key ignores zones,
 * because zones are modeled only if there are several, so a lone zone separates nothing.
 */
function keyOf({ name, hosts: [{ place }] }: VsanFaultDomain): string {
  return JSON.stringify([name, place.site, place.room, place.row]).toLowerCase();
}

/**
 * Adds a distinguishing prefix to each fault domain name that occurs in several datacenters or vCenters. Each
 * two-node cluster counts as its own datacenter, because such clusters serve branch offices and their fault
 * domains all have the same default names.
 */
function separateNamesakes(domains: readonly VsanFaultDomain[]): void {
  const twoNode = [...new Set(domains.map(({ cluster }) => cluster))].filter(isTwoNode);
  const scopeOf = ({ cluster }: VsanFaultDomain) => `${datacenterKey(cluster)} ${twoNode.indexOf(cluster)}`;
  const labels = [
    ({ scope }: InventoryCluster) => scope?.datacenter,
    ({ name }: InventoryCluster) => name,
    ({ scope }: InventoryCluster) => scope?.vcenter?.replace(/^([^.]*[a-z][^.]*)\..*/i, "$1"),
  ];
  for (const [, same] of groupByKey(domains, keyOf)) {
    const scopes = groupByKey(same, scopeOf).map(([, inScope]) =>
      inScope.toSorted((a, b) => (a.cluster.name < b.cluster.name ? -1 : 1)),
    );
    if (scopes.length === 1) continue;
    const prefixes = labels
      .map((label) => scopes.map(([{ cluster }]) => label(cluster)?.toLowerCase()))
      .find((texts) => !texts.includes(undefined) && new Set(texts).size === scopes.length);
    for (const [i, inScope] of scopes.entries())
      for (const domain of inScope) domain.name = `${prefixes?.[i] ?? `datacenter${i + 1}`}-${domain.name}`;
  }
}

function isTwoNode({ witness, hosts }: InventoryCluster): boolean {
  return witness !== undefined && hosts.length === 2;
}

/**
 * Turns each fault domain of one cluster into a location that contains the fault domain's racks. The new
 * locations take a level (site, room or row) that the location data does not use. Returns that level, or
 * undefined if no new location is needed or possible.
 */
function enclose(
  domains: readonly VsanFaultDomain[],
  all: readonly InventoryHost[],
): LocationLevel | undefined {
  const [{ cluster }] = domains;
  const isStretched = cluster.witness !== undefined;
  const isMatched = (level: LocationLevel) => matches(domains, level);
  const isNamed = (level: LocationLevel) =>
    isMatched(level) &&
    domains.every(({ name, hosts }) => hosts[0].place[level]?.toLowerCase() === name.toLowerCase());
  const isLocated = isStretched ? ABOVE_RACK.some(isNamed) : [...ABOVE_RACK, "rack" as const].some(isMatched);
  if (isTwoNode(cluster) || isLocated) return undefined;
  const racks = domains.map(({ hosts }) => new Set(hosts.map((host) => pathOf(host, "rack"))));
  const isRackShared =
    new Set(racks.flatMap((own) => [...own])).size < racks.flatMap((own) => [...own]).length;
  // The two halves of a stretched cluster become sites, unless the location data already separates them. Any
  // other fault domain becomes a row, which adds a name but no failures.
  const isSite = isStretched && !ABOVE_RACK.some(isMatched);
  if (!isSite && (isRackShared || isNamed("rack") || (isStretched && hasRepeatedRackNames(all))))
    return undefined;
  const level = (isSite ? (["site", "room", "row"] as const) : (["row"] as const)).find(
    (free) =>
      cluster.hosts.every(({ place }) => place[free] === undefined) &&
      domains.every(({ hosts }) => new Set(hosts.map((host) => pathOf(host, free))).size === 1),
  );
  if (level === undefined) return undefined;
  // A host of another cluster also joins the new location if it shares a rack, row or room with exactly one
  // fault domain.
  const inner = NESTED_LOCATION_LEVELS.slice(NESTED_LOCATION_LEVELS.indexOf(level) + 1);
  const pathsOf = (host: InventoryHost) =>
    inner.flatMap((kind) => (host.place[kind] ? pathOf(host, kind) : []));
  const paths = domains.map(({ hosts }) => new Set(hosts.flatMap(pathsOf)));
  const moves = all.map((host) => {
    const own = domains.find(({ hosts }) => hosts.includes(host));
    const near = domains.filter((_, i) => pathsOf(host).some((path) => paths[i].has(path)));
    return { host, domain: own ?? (near.length === 1 ? near[0] : undefined) };
  });
  for (const { host, domain } of moves) if (domain) host.place = { ...host.place, [level]: domain.name };
  return level;
}

/**
 * Returns true if each fault domain is in exactly one location at `level`, and no two are in the same one.
 */
function matches(domains: readonly VsanFaultDomain[], level: LocationLevel): boolean {
  const paths = domains.map(
    ({ hosts }) => new Set(hosts.map((host) => host.place[level] && pathOf(host, level))),
  );
  return (
    paths.every((own) => own.size === 1 && !own.has(undefined)) &&
    new Set(paths.flatMap((own) => [...own])).size === domains.length
  );
}

/** Returns a key that identifies the location of a host at `level`, including the enclosing locations. */
function pathOf({ place }: InventoryHost, level: LocationLevel): string {
  const levels =
    level === "zone" ? [level] : NESTED_LOCATION_LEVELS.slice(0, NESTED_LOCATION_LEVELS.indexOf(level) + 1);
  return JSON.stringify(levels.map((kind) => place[kind]?.toLowerCase()));
}

/**
 * Returns true if different racks have the same name. The estate tells such racks apart by a name prefix,
 * which would change if the racks were put in a new row.
 */
function hasRepeatedRackNames(hosts: readonly InventoryHost[]): boolean {
  return groupByKey(hosts, ({ place }) => place.rack?.toLowerCase()).some(
    ([name, same]) => name !== undefined && new Set(same.map((host) => pathOf(host, "rack"))).size > 1,
  );
}

/**
 * Adds a note about each rack that holds hosts of several datacenters and has no site or room in the location
 * data.
 */
function noteSharedRacks(inventory: Inventory): void {
  const racked = inventory.clusters.flatMap(({ hosts, scope }) =>
    hosts.flatMap(({ place: { site, room, rack } }) =>
      rack && !site && !room && scope?.datacenter ? [{ name: rack, datacenter: scope.datacenter }] : [],
    ),
  );
  const shared = groupByKey(racked, ({ name }) => name.toLowerCase()).filter(
    ([, same]) => new Set(same.map(({ datacenter }) => datacenter.toLowerCase())).size > 1,
  );
  addNote(
    inventory,
    "racks-across-datacenters",
    shared.map(([, [rack]]) => rack),
  );
}
