/**
 * Matches Kubernetes nodes to the VMs of the inventory. A node without a VM becomes a bare-metal host, unless
 * a label names its hypervisor.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import { locationOfNode } from "../ceph/crush.ts";
import { isListedCluster, noteUnavailableNodes } from "../formats/kubernetes-nodes.ts";
import { DQLITE_VOTERS } from "../formats/kubernetes-roles.ts";
import {
  addCluster,
  type Inventory,
  type InventoryCluster,
  type InventoryKubernetesCluster,
  type Vm,
} from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import { addVmsOnLabeledHypervisors, namesHypervisor } from "./labeled-hypervisors.ts";
import { vmMatcher } from "./vm-matcher.ts";

/**
 * Copies each Kubernetes node's role and zone to its VM, and derives the zones of the hosts from their VMs.
 */
export function joinKubernetesNodes(inventory: Inventory): void {
  const running = new Set(inventory.clusters.flatMap(({ vms }) => vms));
  const vms = [...running, ...inventory.leftOut.map(({ vm }) => vm)];
  const hypervisors = [...inventory.clusters];
  const findVm = vmMatcher(vms, running);
  const labeled: { of: InventoryKubernetesCluster; object: KubernetesNode }[] = [];
  for (const kubernetes of inventory.kubernetes) {
    if (kubernetes.hypervisors !== undefined) {
      addMachines(inventory, kubernetes, kubernetes.nodes);
      continue;
    }
    const [matchedByName, off, unmatched, ambiguous]: KubernetesNode[][] = [[], [], [], []];
    for (const node of kubernetes.nodes) {
      const { vm, isById, hasNamesakes } = findVm(node);
      if (vm === undefined && namesHypervisor(node)) labeled.push({ of: kubernetes, object: node });
      else if (vm === undefined || vm.node !== undefined) {
        unmatched.push(node);
        if (vm !== undefined || hasNamesakes) ambiguous.push(node);
      } else if (!running.has(vm)) off.push(node);
      else {
        if (!isById) matchedByName.push(node);
        vm.node = { of: kubernetes, object: node, role: node.role };
        vm.zone ??= node.zone;
        vm.cpu ??= node.cores;
        vm.memory ??= node.memory;
      }
    }
    addNote(inventory, "nodes-matched-by-name", matchedByName);
    addNote(inventory, "nodes-on-stopped-vms", off);
    if (vms.length > 0 || kubernetes.nodes.some(namesHypervisor))
      addNote(
        inventory,
        "nodes-without-vms",
        unmatched.filter((node) => !ambiguous.includes(node)),
      );
    else if (unmatched.length > 0)
      addGeneralNote(inventory, "bare-metal-nodes", { isWarning: unmatched.some(({ isVm }) => isVm) });
    addNote(inventory, "ambiguous-node-vms", ambiguous);
    const areAllUnmatched = unmatched.length === kubernetes.nodes.length;
    const unplaced = unmatched.filter((node) => node.isVm || areAllUnmatched || ambiguous.includes(node));
    if (inventory.workloads.has(kubernetes)) noteUnplacedNodes(inventory, unplaced, hypervisors);
    noteSchedulingState(kubernetes, inventory);
    noteDatastore(kubernetes, inventory);
    if (unmatched.length > 0) addMachines(inventory, kubernetes, unmatched);
  }
  addVmsOnLabeledHypervisors(inventory, labeled);
  for (const cluster of inventory.clusters) addZones(cluster);
}

/** Notes the machines that may run `unplaced`, which are nodes that may be VMs but match none. */
function noteUnplacedNodes(
  inventory: Inventory,
  unplaced: readonly KubernetesNode[],
  hypervisors: readonly InventoryCluster[],
): void {
  if (unplaced.length === 0) return;
  addNote(inventory, "unplaced-nodes", hypervisors, { details: { count: unplaced.length } });
  if (!unplaced.some(({ isVmOnNode }) => isVmOnNode)) return;
  const others = inventory.kubernetes.filter(
    ({ hypervisors, nodes }) => hypervisors === undefined && !nodes.some(({ isVm }) => isVm),
  );
  addNote(
    inventory,
    "unexported-kubevirt-vms",
    others.flatMap(({ nodes }) => nodes),
  );
}

/** Notes the hosts whose nodes disagree about the zone, unless the location data has given them one. */
export function noteConflictingNodeZones(inventory: Inventory): void {
  const zoned = inventory.clusters.flatMap(({ vms }) => vms).filter(({ node, zone }) => node && zone);
  const hosts = new Set(zoned.flatMap(({ host }) => (host && host.place.zone === undefined ? host : [])));
  addNote(inventory, "conflicting-node-zones", [...hosts]);
}

function noteDatastore({ nodes }: InventoryKubernetesCluster, inventory: Inventory): void {
  const servers = nodes.filter(({ datastore }) => datastore !== undefined);
  const [{ datastore } = {}] = servers;
  if (datastore === "database") addNote(inventory, "external-datastore", servers);
  else if (datastore === "etcd or database") addNote(inventory, "assumed-embedded-etcd", servers);
  else if (servers.length > 1 && servers.length !== DQLITE_VOTERS)
    addNote(inventory, "assumed-dqlite-voters", servers);
}

function noteSchedulingState(kubernetes: InventoryKubernetesCluster, inventory: Inventory): void {
  if (!isListedCluster(kubernetes)) return;
  noteUnavailableNodes(kubernetes.nodes, inventory);
  if (inventory.workloads.has(kubernetes)) return;
  addNote(
    inventory,
    "worker-taints",
    kubernetes.nodes.filter(({ isTainted, role }) => isTainted && role === "worker"),
  );
}

/**
 * Assigns a zone to each host that has none. The host takes the zone that all Kubernetes nodes in its cluster
 * share, or else the zone that all nodes on the host share.
 */
function addZones({ hosts, vms }: InventoryCluster): void {
  const nodes = vms.filter(({ node, zone }) => node !== undefined && zone !== undefined);
  const agreed = (group: readonly Vm[] = []) =>
    group.every(({ zone }) => zone === group[0].zone) ? group[0]?.zone : undefined;
  const onHosts = new Map(groupByKey(nodes, ({ host }) => host));
  // If all Kubernetes nodes are in one zone, assume that all hosts are in it too. Skip this if any host
  // already has a zone, because the hosts may then span several zones, of which Kubernetes uses only one.
  const clusterZone = hosts.some(({ place }) => place.zone !== undefined) ? undefined : agreed(nodes);
  for (const host of hosts)
    host.place = { ...host.place, zone: host.place.zone ?? clusterZone ?? agreed(onHosts.get(host)) };
}

function addMachines(
  inventory: Inventory,
  of: InventoryKubernetesCluster,
  nodes: readonly KubernetesNode[],
): void {
  const name = inventory.kubernetes.length > 1 ? `${of.name}-metal` : "metal";
  const { hosts } = addCluster(inventory, { name, platform: "bare-metal" });
  for (const object of nodes) {
    const { name, role } = object;
    const fallback = inventory.workloads.has(of) ? object.allocatable : {};
    const size = { cores: object.cores ?? fallback.cpu, memory: object.memory ?? fallback.memory };
    hosts.push({ name, ...size, node: { of, object, role }, place: locationOfNode(object) });
  }
}
