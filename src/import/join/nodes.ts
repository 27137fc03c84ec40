/**
 * Matches Kubernetes nodes to the VMs of the inventory. A node without a VM becomes a bare-metal host, unless
 * a label names its hypervisor.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { locationOfNode } from "../ceph/node-locations.ts";
import { isListedCluster, noteUnavailableNodes } from "../formats/kubernetes-nodes.ts";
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

/**
 * Copies each Kubernetes node's role and zone to its VM, and derives the zones of the hosts from their VMs.
 */
export function joinKubernetesNodes(inventory: Inventory): void {
  const running = new Set(inventory.clusters.flatMap(({ vms }) => vms));
  const vms = [...running, ...inventory.leftOut.map(({ vm }) => vm)];
  const byId = vmFinder(vms, ({ ids }) => ids.map(normalizeId), running);
  const byName = vmFinder(vms, ({ name }) => [name], running);
  const spellings = hostNameMatcher(vms.map(({ name }) => name));
  const labeled: { of: InventoryKubernetesCluster; object: KubernetesNode }[] = [];
  for (const kubernetes of inventory.kubernetes) {
    if (kubernetes.hypervisors !== undefined) {
      addMachines(inventory, kubernetes, kubernetes.nodes);
      continue;
    }
    const [matchedByName, off, unmatched, ambiguous]: KubernetesNode[][] = [[], [], [], []];
    for (const node of kubernetes.nodes) {
      const ids = node.ids.map(normalizeId).flatMap((id) => [id, byteSwapped(id)]);
      const known = ids.map((id) => byId([id])).find((vm) => vm !== undefined);
      const vm = known ?? byName(spellings(node.name));
      if (vm === undefined && namesHypervisor(node)) labeled.push({ of: kubernetes, object: node });
      else if (vm === undefined || vm.node !== undefined) {
        unmatched.push(node);
        if (vm !== undefined || spellings(node.name).length > 0) ambiguous.push(node);
      } else if (!running.has(vm)) off.push(node);
      else {
        if (known === undefined) matchedByName.push(node);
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
    noteSchedulingState(kubernetes, inventory);
    if (unmatched.length > 0) addMachines(inventory, kubernetes, unmatched);
  }
  addVmsOnLabeledHypervisors(inventory, labeled);
  for (const cluster of inventory.clusters) addZones(cluster);
}

/** Notes the hosts whose nodes disagree about the zone, unless the location data has given them one. */
export function noteConflictingNodeZones(inventory: Inventory): void {
  const zoned = inventory.clusters.flatMap(({ vms }) => vms).filter(({ node, zone }) => node && zone);
  const hosts = new Set(zoned.flatMap(({ host }) => (host && host.place.zone === undefined ? host : [])));
  addNote(inventory, "conflicting-node-zones", [...hosts]);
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

/**
 * Returns a function that looks up a VM by a list of identifiers, and returns undefined unless exactly one VM
 * matches. If any matching VM is running, the stopped ones are ignored.
 */
function vmFinder(vms: readonly Vm[], keysOf: (vm: Vm) => string[], running: ReadonlySet<Vm>) {
  const keyed = vms.flatMap((vm) => [...new Set(keysOf(vm))].map((key) => ({ key, vm })));
  const byKey = new Map(groupByKey(keyed, ({ key }) => key));
  return (keys: readonly string[]): Vm | undefined => {
    const matches = keys.flatMap((key) => byKey.get(key) ?? []).map(({ vm }) => vm);
    const best = matches.some((vm) => running.has(vm)) ? matches.filter((vm) => running.has(vm)) : matches;
    return best.length === 1 ? best[0] : undefined;
  };
}

/**
 * Normalizes a UUID to 32 lowercase hex digits, because vSphere also writes UUIDs as space-separated bytes.
 * Other IDs are returned unchanged.
 */
function normalizeId(id: string): string {
  const digits = id.toLowerCase().replace(/[\s-]/g, "");
  return /^[0-9a-f]{32}$/.test(digits) ? digits : id;
}

/**
 * Reverses the byte order of the first three groups of a UUID. Guests with some VMware hardware versions
 * report their UUID that way (Kubernetes issue 58927).
 */
function byteSwapped(id: string): string {
  const reversed = (digits: string) => (digits.match(/../g) ?? []).reverse().join("");
  return id.replace(/^(\w{8})(\w{4})(\w{4})(?=\w{16}$)/, (_, ...groups: string[]) =>
    groups.slice(0, 3).map(reversed).join(""),
  );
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
