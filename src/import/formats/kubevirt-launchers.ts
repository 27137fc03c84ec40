/** Restricts a KubeVirt VM to the nodes that have the labels and devices that its virt-launcher pod needs. */
import { refusalForLackOf } from "../../catalog/checks/refusal.ts";
import type { InventoryCluster, InventoryHost, Vm } from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { addVmRestriction, type HostRequirement, restrictVmHosts } from "../restrictions.ts";
import type { RunningGuest } from "./kubevirt-guests.ts";
import { requestsBesidesCpuAndMemory } from "./workloads/requests.ts";
import type { PodManifest, PodTemplateSpec } from "./workloads/schemas.ts";

/** A KubeVirt cluster, with the Kubernetes node behind each of its hosts. */
export interface KubevirtCheckContext {
  readonly cluster: InventoryCluster;
  readonly nodeOf: (host: InventoryHost | undefined) => KubernetesNode | undefined;
}

interface LauncherNeeds {
  readonly labels: KubernetesNode["labels"];
  /** The requests of resources other than CPU and memory. */
  readonly resources: ReadonlyMap<string, number>;
}

const DEVICES = ["kvm", "tun"].map((name) => `devices.kubevirt.io/${name}`);
/** A node with at least this many devices of one type is assumed never to run out of them. */
const PLENTY = 100;
const TSC_FREQUENCY = "scheduling.node.kubevirt.io/tsc-frequency-";
/**
 * Matches the node labels that other checks cover, because they are temporary or restrict only a live
 * migration.
 */
const CHECKED_ELSEWHERE = /^kubevirt\.io\/schedulable$|^cpu-[\w-]+\.node\.kubevirt\.io\//;

/**
 * Returns the node labels and resources that KubeVirt adds as requirements to a VM's virt-launcher pod
 * (nodeselectorrenderer.go and renderresources.go).
 */
export function launcherNeedsOf({ vm, guest: { spec, status } }: RunningGuest): LauncherNeeds {
  const { cpu, memory } = spec.domain;
  const frequency = status.topologyHints?.tscFrequency;
  const labels = [
    ...(frequency ? [TSC_FREQUENCY + frequency] : []),
    // The label of a node with the static CPU manager depends on KubeVirt's release, so both names are
    // listed.
    ...(cpu?.dedicatedCpuPlacement ? ["cpumanager", "kubevirt.io/cpumanager"] : []),
  ];
  const resources = new Map(DEVICES.map((device) => [device, 1]));
  const pageSize = memory?.hugepages?.pageSize;
  if (pageSize && vm.memory)
    resources.set(`hugepages-${pageSize}`, Math.min(vm.memory, vm.requests?.memory ?? Infinity));
  return { labels: Object.fromEntries(labels.map((label) => [label, "true"])), resources };
}

/**
 * Returns the node labels and resources that a VM's next virt-launcher pod will need, as inferred from its
 * exported pod.
 */
export function launcherNeedsFromPod({ metadata }: PodManifest, spec: PodTemplateSpec): LauncherNeeds {
  // A migration can add a one-time node selector to the pod, such as one for the target node's name. For a
  // migrated pod, keep only the selectors on KubeVirt's own labels.
  const hasMigrated = "kubevirt.io/migrationJobUID" in metadata.labels;
  const labels = Object.entries(spec.nodeSelector).filter(
    ([key]) => !hasMigrated || key.includes("kubevirt.io/"),
  );
  return { labels: Object.fromEntries(labels), resources: requestsBesidesCpuAndMemory(spec) };
}

/**
 * Restricts `vm` to the nodes that have the labels and resources that its virt-launcher pod needs. A need
 * that the VM's current node does not meet is skipped: an emulated VM, for example, needs no KVM device.
 */
export function restrictHostsByLauncherNeeds(
  checked: KubevirtCheckContext,
  vm: Vm,
  { labels, resources }: LauncherNeeds,
): void {
  const { cluster, nodeOf } = checked;
  const own = nodeOf(vm.host);
  if (own === undefined) return;
  const limit = (test: Omit<HostRequirement, "accepts">, has: (node: KubernetesNode) => boolean): void => {
    if (has(own)) restrictVmHosts(cluster, vm, { ...test, accepts: (host) => has(nodeOf(host) ?? own) });
  };
  for (const [label, value] of Object.entries(labels)) {
    if (CHECKED_ELSEWHERE.test(label)) continue;
    // The TSC frequency restricts only a live migration, because a VM gets a new one when it restarts.
    const only = label.startsWith(TSC_FREQUENCY) ? "migration" : undefined;
    limit(
      { check: "host-rules", refusal: refusalForLackOf(`the label ${label}=${value}`), only },
      (node) => node.labels[label] === value,
    );
  }
  for (const [name, amount] of resources) {
    // A node that is NotReady may report no devices, but will have them again.
    const offers = ({ allocatable, isNotReady = false }: KubernetesNode): boolean =>
      (allocatable[name] ?? 0) >= amount || (isNotReady && name in allocatable);
    limit(
      { check: "capacity", refusal: refusalForLackOf(`the resource ${name}`), key: String(amount) },
      offers,
    );
    if (!DEVICES.includes(name) && (own.allocatable[name] ?? Infinity) < PLENTY)
      addVmRestriction(
        vm,
        "capacity",
        "doubt",
        `needs the resource ${name}, whose use on the other nodes is not counted`,
      );
  }
}
