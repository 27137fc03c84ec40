/** Nodes of Kubernetes are VMs of the inventory, or machines of their own. */
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import {
  addCluster,
  type Cluster,
  type Inventory,
  type Kubernetes,
  type KubernetesNode,
  noteOn,
  type Vm,
} from "../inventory.ts";

/** Gives VMs the roles and zones of their nodes, and their hosts these zones. */
export function joinNodes(inventory: Inventory): void {
  const running = new Set(inventory.clusters.flatMap(({ vms }) => vms));
  const vms = [...running, ...inventory.leftOut.map(({ vm }) => vm)];
  const byId = finder(vms, ({ ids }) => ids.map(asId), running);
  const byName = finder(vms, ({ name }) => [name], running);
  const spellings = hostFinder(vms.map(({ name }) => name));
  for (const kubernetes of inventory.kubernetes) {
    const [named, off, own]: KubernetesNode[][] = [[], [], []];
    for (const node of kubernetes.nodes) {
      const ids = node.ids.map(asId).flatMap((id) => [id, swapped(id)]);
      const known = ids.map((id) => byId([id])).find((vm) => vm !== undefined);
      const vm = known ?? byName(spellings(node.name));
      if (vm === undefined || vm.node !== undefined) own.push(node);
      else if (!running.has(vm)) off.push(node);
      else {
        if (known === undefined) named.push(node);
        vm.node = { of: kubernetes, role: node.role };
        vm.zone ??= node.zone;
        vm.cpu ??= node.cores;
        vm.memory ??= node.memory;
      }
    }
    noteOn(
      inventory,
      "assumed",
      [named, "Kubernetes node"],
      (nodes) => `No VM matches the providerID of ${nodes}, so VMs were matched by name.`,
    );
    noteOn(
      inventory,
      "check",
      [off, "Kubernetes node"],
      (nodes) => `Excluded ${nodes} whose VM is not running.`,
    );
    if (vms.length > 0)
      noteOn(
        inventory,
        "check",
        [own, "Kubernetes node"],
        (nodes) => `No VM matches the providerID or name of ${nodes}, so bare metal is assumed.`,
      );
    else
      inventory.notes.push({
        kind: own.some(({ isVm }) => isVm) ? "check" : "assumed",
        text: () =>
          "The Kubernetes nodes are treated as bare metal. If they are VMs, add the hypervisor's export.",
      });
    if (own.length > 0) addMachines(inventory, kubernetes, own);
  }
  for (const cluster of inventory.clusters) addZones(cluster);
}

/** A host is in the zone of its nodes if they agree on one; so is all of a cluster whose nodes do. */
function addZones({ hosts, vms }: Cluster): void {
  const nodes = vms.filter(({ node, zone }) => node !== undefined && zone !== undefined);
  const agreed = (some: readonly Vm[] = []) =>
    some.every(({ zone }) => zone === some[0].zone) ? some[0]?.zone : undefined;
  const onHosts = new Map(grouped(nodes, ({ host }) => host));
  // The nodes of a cloud may all be in one of its zones.
  const ofAll = hosts.some(({ place }) => place.zone !== undefined) ? undefined : agreed(nodes);
  for (const host of hosts)
    host.place = { ...host.place, zone: host.place.zone ?? ofAll ?? agreed(onHosts.get(host)) };
}

/** The one VM that has one of some keys; one that runs goes before its copies that do not. */
function finder(vms: readonly Vm[], keysOf: (vm: Vm) => string[], running: ReadonlySet<Vm>) {
  const keyed = vms.flatMap((vm) => [...new Set(keysOf(vm))].map((key) => ({ key, vm })));
  const byKey = new Map(grouped(keyed, ({ key }) => key));
  return (keys: readonly string[]): Vm | undefined => {
    const all = keys.flatMap((key) => byKey.get(key) ?? []).map(({ vm }) => vm);
    const best = all.some((vm) => running.has(vm)) ? all.filter((vm) => running.has(vm)) : all;
    return best.length === 1 ? best[0] : undefined;
  };
}

/** vSphere also writes a UUID as bytes with blanks between. */
function asId(id: string): string {
  const digits = id.toLowerCase().replace(/[\s-]/g, "");
  return /^[0-9a-f]{32}$/.test(digits) ? digits : id;
}

/** Guests of some hardware versions read the first three groups of their UUID from the other end (kubernetes issue 58927). */
function swapped(id: string): string {
  const reversed = (digits: string) => (digits.match(/../g) ?? []).reverse().join("");
  return id.replace(/^(\w{8})(\w{4})(\w{4})(?=\w{16}$)/, (_, ...groups: string[]) =>
    groups.slice(0, 3).map(reversed).join(""),
  );
}

function addMachines(inventory: Inventory, of: Kubernetes, nodes: readonly KubernetesNode[]): void {
  const name = inventory.kubernetes.length > 1 ? `${of.name}-metal` : "metal";
  const { hosts } = addCluster(inventory, { name, platform: "bare-metal" });
  for (const { name, cores, memory, zone, role } of nodes)
    hosts.push({ name, cores, memory, node: { of, role }, place: { zone } });
}
