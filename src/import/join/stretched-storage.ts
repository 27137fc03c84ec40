/**
 * Finds the clusters whose Ceph pools span two sites, or whose arrays may. It runs after the hosts have their
 * locations. Stretched vSAN is found earlier, in witnesses.ts, because its fault domains define locations.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import {
  type CephStretchMode,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type LocationLevel,
  STRETCH_LEVELS,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";

export function joinStretchedStorage(inventory: Inventory): void {
  for (const mode of inventory.stretchModes) joinStretchMode(inventory, mode);
  for (const cluster of inventory.clusters)
    if (cluster.platform === "vsphere") noteMetroArrays(inventory, cluster);
}

/** Returns the hosts of each location at `level`, if all of `hosts` are in exactly two such locations. */
function halvesOf(hosts: readonly InventoryHost[], level: LocationLevel): InventoryHost[][] | undefined {
  const places = groupByKey(hosts, ({ place }) => place[level]?.toLowerCase());
  const isSplit = places.length === 2 && places.every(([name]) => name !== undefined);
  return isSplit ? places.map(([, own]) => own) : undefined;
}

/**
 * Notes a cluster whose arrays may be mirrored between two sites. No vSphere export shows the mirroring, and
 * one array can have hosts at both sites, so the estate has no mirror.
 */
function noteMetroArrays(inventory: Inventory, cluster: InventoryCluster): void {
  const shared = cluster.vms.filter(({ settings }) => (settings.storage ?? "shared") === "shared");
  if (shared.length === 0) return;
  const halves = halvesOf(cluster.hosts, "site");
  if (halves === undefined) {
    if (hasTwoHostGroups(cluster) && cluster.hosts.some(({ place }) => place.site === undefined))
      addNote(inventory, "possible-metro-cluster", [cluster]);
    return;
  }
  const spellings = hostNameMatcher(cluster.hosts.map(({ name }) => name));
  const spanning = groupByKey(shared, ({ datastore }) => datastore?.name).flatMap(([name, vms]) => {
    const mounts = new Set([
      ...(vms[0].datastore?.mountedBy ?? []).flatMap(spellings),
      ...vms.flatMap(({ host }) => host?.name ?? []),
    ]);
    const spans = halves.every((half) => half.some((host) => mounts.has(host.name)));
    return name !== undefined && spans ? vms : [];
  });
  addNote(inventory, 2 * spanning.length > shared.length ? "mirrored-arrays" : "unmirrored-site-storage", [
    cluster,
  ]);
}

/**
 * Returns true if the soft VM-host rules use exactly two host groups, and each host of the cluster is in
 * exactly one of them.
 */
function hasTwoHostGroups({ rules, hosts }: InventoryCluster): boolean {
  const groups = groupByKey(
    rules.flatMap((rule) => (rule.kind === "on" && !rule.must && rule.hosts?.length ? [rule.hosts] : [])),
    (group) => String(group.map(({ name }) => name)),
  ).map(([, [group]]) => group);
  const members = groups.flat();
  return groups.length === 2 && members.length === hosts.length && new Set(members).size === hosts.length;
}

/** Applies Ceph's stretch mode to the cluster whose hosts run Ceph, or explains why it cannot. */
function joinStretchMode(inventory: Inventory, mode: CephStretchMode): void {
  locateByLabel(inventory, mode);
  const isIn = ({ place }: InventoryHost, site?: string): boolean =>
    site !== undefined && STRETCH_LEVELS.some((level) => place[level]?.toLowerCase() === site.toLowerCase());
  const hostsCalled = ({ hosts }: InventoryCluster, names: readonly string[]): InventoryHost[] => {
    const found = new Set(names.flatMap(hostNameMatcher(hosts.map(({ name }) => name))));
    return hosts.filter(({ name }) => found.has(name));
  };
  const clusters = inventory.clusters.filter(
    (cluster) =>
      Object.hasOwn(platformDefaultsOf(cluster.platform).on.storage, "ceph") &&
      (hostsCalled(cluster, mode.monitors).length > 1 ||
        mode.dataSites.filter((site) => cluster.hosts.some((host) => isIn(host, site))).length > 1),
  );
  if (clusters.length !== 1) {
    addNote(inventory, clusters.length === 0 ? "ceph-matches-no-cluster" : "ceph-matches-several-clusters", [
      mode,
    ]);
    return;
  }
  const [cluster] = clusters;
  const named = hostsCalled(cluster, mode.tiebreaker ? [mode.tiebreaker] : []);
  const arbiters = cluster.hosts.filter((host) => named.includes(host) || isIn(host, mode.arbiterSite));
  const holders = cluster.hosts.filter((host) => !arbiters.includes(host));
  const level = STRETCH_LEVELS.find((candidate) => halvesOf(holders, candidate));
  const halves = level && halvesOf(holders, level);
  if (level === undefined || halves === undefined) {
    addNote(inventory, "ceph-unknown-sites", [mode]);
    return;
  }
  if (halves.some((half) => half.length < 2)) {
    addNote(inventory, "ceph-site-too-small", [mode]);
    return;
  }
  if (arbiters.length > 1) {
    addNote(inventory, "ceph-several-arbiters", [mode]);
    return;
  }
  const [host] = arbiters;
  // The tiebreaker must be outside both data sites, so it gets a site of its own if no export gives one.
  if (host !== undefined) host.place = { ...host.place, [level]: host.place[level] ?? `${host.name}-site` };
  const witness = host ?? { name: mode.tiebreaker || mode.arbiterSite || "tiebreaker", hosts: [] };
  cluster.stretched = { level, halves, witness };
  for (const { settings } of cluster.vms) settings.storage ??= "ceph";
  addNote(
    inventory,
    "vms-on-ceph-tiebreaker",
    cluster.vms.filter((vm) => host !== undefined && vm.host === host),
  );
}

/**
 * Sets the location of each bare-metal Kubernetes node from the node label that Rook uses for its sites,
 * unless the location is already known.
 */
function locateByLabel({ clusters }: Inventory, { siteLabel }: CephStretchMode): void {
  if (siteLabel === undefined) return;
  const { key, level } = siteLabel;
  for (const host of clusters.flatMap(({ hosts }) => hosts)) {
    const site = host.node?.object?.labels[key];
    if (site) host.place = { ...host.place, [level]: host.place[level] ?? site };
  }
}
