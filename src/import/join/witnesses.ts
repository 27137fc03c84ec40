/**
 * Finds the stretched and two-node vSAN clusters and gives each a witness. No export links a witness to its
 * cluster, so witness hosts are recognized by their names and sizes, and by running no VMs.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { normalizeHeading } from "../files/table.ts";
import {
  GIB,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type StorageWitness,
  type Vm,
  vcenterKey,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";

/** The size of the largest witness appliance, which is the extra large one of vSAN ESA. */
const APPLIANCE_MAX = { cores: 8, memory: 64 * GIB };
const WITNESS_NAME = /witness|(?<![a-z])(wtn|wit)(?![a-z])/i;

/** Returns true if any of the cluster's VMs has its disks on vSAN. */
export function usesVsan({ vms }: InventoryCluster): boolean {
  return vms.some(({ settings }) => settings.storage === "vsan");
}

/** Sets the `witness` of each cluster that needs one, and removes the witness hosts from the clusters. */
export function joinWitnesses(inventory: Inventory): void {
  const vsphere = inventory.clusters.filter(({ platform }) => platform === "vsphere");
  for (const cluster of vsphere) assumeVsan(inventory, cluster);
  let findAppliance: ReturnType<typeof applianceFinder> | undefined;
  for (const [, clusters] of groupByKey(vsphere, vcenterKey)) {
    const { named, likely, idle } = candidatesIn(clusters);
    const known = new Set([...named, ...likely]);
    const needy = byName(clusters.filter((cluster) => needsWitness(cluster, known)));
    if (needy.length === 0) {
      addNote(inventory, "unused-witness-hosts", clusters.some(usesVsan) ? named : []);
      continue;
    }
    // A host that is merely idle counts as a witness only if there is no better candidate, and there are no
    // more idle hosts than clusters that need a witness.
    const found = named.length >= needy.length ? named : [...known];
    const hosts = byName(found.length === 0 && idle.length <= needy.length ? idle : found);
    const witnesses = hosts.map((host) => {
      findAppliance ??= applianceFinder(vsphere.flatMap(({ vms }) => vms));
      const appliance = findAppliance(host);
      return { name: host.name, hosts: appliance?.host ? [host, appliance.host] : [host], appliance };
    });
    assignWitnesses(inventory, needy, witnesses);
    for (const { witness } of needy) if (witness?.appliance) witness.appliance.needsOwnGroup = true;
    const assigned = needy.flatMap(({ witness }) => witness?.hosts.slice(0, 1) ?? []);
    const members = needy.flatMap((cluster) => cluster.hosts.filter((host) => known.has(host)));
    removeWitnessHosts(inventory, clusters, [...new Set([...named, ...assigned, ...members])]);
  }
}

/** Puts VMs with an unknown datastore on vSAN if their cluster has fault domains, which only vSAN defines. */
function assumeVsan(inventory: Inventory, cluster: InventoryCluster): void {
  if (faultDomainNames(cluster.hosts).size < 2) return;
  const unknown = cluster.vms.filter(({ settings }) => settings.storage === undefined);
  for (const { settings } of unknown) settings.storage = "vsan";
  addNote(inventory, "assumed-vsan", unknown);
}

function faultDomainNames(hosts: readonly InventoryHost[]): Set<string> {
  return new Set(hosts.flatMap(({ faultDomain }) => faultDomain?.toLowerCase() ?? []));
}

/** Returns true for a vSAN cluster with exactly two fault domains, or with two hosts and no fault domains. */
function needsWitness(cluster: InventoryCluster, witnesses: ReadonlySet<InventoryHost>): boolean {
  const hosts = cluster.hosts.filter((host) => !witnesses.has(host));
  const { size } = faultDomainNames(hosts);
  const isStretched = size === 2 && hosts.every(({ faultDomain }) => faultDomain !== undefined);
  if (isStretched) return usesVsan(cluster) || cluster.vms.length === 0;
  return usesVsan(cluster) && hosts.length === 2 && size < 2 && hosts.some(({ faultDomain }) => !faultDomain);
}

/**
 * Returns the hosts that could be witnesses, in three lists from the strongest evidence to the weakest:
 * - `named`: hosts that are named like a witness.
 * - `likely`: hosts that are virtual, or as small as the witness appliance.
 * - `idle`: other hosts that run no VMs and are outside any cluster.
 */
function candidatesIn(
  clusters: readonly InventoryCluster[],
): Record<"named" | "likely" | "idle", InventoryHost[]> {
  const [named, likely, idle]: InventoryHost[][] = [[], [], []];
  for (const { name, hosts, vms, isStandalone, scope } of clusters) {
    const busy = new Set(vms.map(({ host }) => host));
    // A witness host does not belong in a cluster, but an edited export may list it in a cluster that has two
    // fault domains. The witness is then in neither fault domain.
    const canBeWitness = ({ faultDomain }: InventoryHost) =>
      isStandalone ||
      (vms.length === 0 && hosts.length === 1) ||
      (faultDomainNames(hosts).size === 2 && faultDomain === undefined) ||
      (vms.length === 0 && WITNESS_NAME.test(name));
    for (const host of hosts.filter((candidate) => !busy.has(candidate) && canBeWitness(candidate))) {
      const { cores = Infinity, memory = Infinity, isVirtual } = host;
      const labels = [
        host.name.split(".")[0],
        ...(vms.length === 0 ? [name, scope?.datacenter, host.faultDomain] : []),
      ];
      if (labels.some((label) => WITNESS_NAME.test(label ?? ""))) named.push(host);
      else if (isVirtual || (cores <= APPLIANCE_MAX.cores && memory <= APPLIANCE_MAX.memory))
        likely.push(host);
      else if (isStandalone) idle.push(host);
    }
  }
  return { named, likely, idle };
}

/** Returns a function that finds a witness's appliance, which is a VM with its name or address. */
function applianceFinder(vms: readonly Vm[]): (witness: InventoryHost) => Vm | undefined {
  const names = vms.flatMap((vm) => [vm.name, ...(vm.addresses ?? [])].map((name) => ({ name, vm })));
  const named = new Map(groupByKey(names, ({ name }) => name));
  const spellings = hostNameMatcher(named.keys());
  return ({ name }) => {
    const matches = spellings(name).flatMap((spelling) => named.get(spelling)?.map(({ vm }) => vm) ?? []);
    return new Set(matches).size === 1 ? matches[0] : undefined;
  };
}

/** Removes the witness hosts, and the standalone hosts that run only appliances of no known cluster. */
function removeWitnessHosts(
  inventory: Inventory,
  clusters: readonly InventoryCluster[],
  witnesses: readonly InventoryHost[],
): void {
  const spellings = hostNameMatcher(witnesses.map(({ name }) => name));
  const isAppliance = ({ name, node, needsOwnGroup }: Vm) =>
    !node && !needsOwnGroup && (spellings(name).length > 0 || WITNESS_NAME.test(name));
  const carriers = clusters.filter(
    ({ isStandalone, vms }) => isStandalone && vms.length > 0 && vms.every(isAppliance),
  );
  for (const { vms } of carriers)
    for (const vm of vms.splice(0)) inventory.leftOut.push({ vm, why: "vSAN witness" });
  const removed = new Set([...witnesses, ...carriers.flatMap(({ hosts }) => hosts)]);
  for (const cluster of clusters) {
    const kept = cluster.hosts.filter((host) => !removed.has(host));
    cluster.hosts.splice(0, cluster.hosts.length, ...kept);
  }
  addNote(inventory, "witness-hosts", [...removed]);
}

/**
 * Gives each cluster the witness whose name contains the cluster's name. The remaining clusters take the
 * remaining witnesses in alphabetical order, and share them if there are too few.
 */
function assignWitnesses(
  inventory: Inventory,
  clusters: readonly InventoryCluster[],
  witnesses: readonly StorageWitness[],
): void {
  const free = new Set(witnesses);
  // Match clusters with longer names first, so that the cluster edge1 does not take the witness of edge10.
  for (const cluster of clusters.toSorted((a, b) => b.name.length - a.name.length)) {
    cluster.witness = [...free].find(({ name }) =>
      normalizeHeading(name).includes(normalizeHeading(cluster.name)),
    );
    if (cluster.witness) free.delete(cluster.witness);
  }
  const others = clusters.filter(({ witness }) => witness === undefined);
  const left = [...free];
  for (const [i, cluster] of others.entries())
    cluster.witness =
      left.length > 0 ? left[i % left.length] : { name: `${cluster.name}-witness`, hosts: [] };
  if (left.length === 0) addNote(inventory, "missing-vsan-witness", others);
  else if (left.length > 1) addNote(inventory, "assigned-vsan-witnesses", others);
  else if (others.length > 1) addNote(inventory, "shared-vsan-witness", others);
  addNote(
    inventory,
    "self-hosted-vsan-witness",
    clusters.filter(({ witness, hosts }) => witness?.hosts.some((host) => hosts.includes(host))),
  );
}

function byName<T extends { readonly name: string }>(items: readonly T[]): T[] {
  return items.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
