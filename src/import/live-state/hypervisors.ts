/** Gives the hosts and VMs of one cluster their live state. */

import type { SiteHost } from "../../analysis/whatif/site.ts";
import { PLATFORM_CHECK_TABLES } from "../../catalog/checks/index.ts";
import { sumBy } from "../../statistics/sum.ts";
import { isTemporaryStateTaint } from "../formats/kubernetes-taints.ts";
import type { InventoryCluster, InventoryHost } from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import type { WrittenCluster } from "../write/cluster.ts";
import type { EstateNameAllocator } from "../write/names.ts";
import { addCapacityEstimates } from "./capacity.ts";
import { addControlPlaneAssumptions } from "./control-planes.ts";
import type { ClusterDraft, LiveSiteDraft } from "./draft.ts";
import { assumeNoRoomIsMade } from "./making-room.ts";
import { addVmAffinityRules } from "./rules.ts";
import { addStoppedServerAssumption } from "./stopped-servers.ts";
import { addDatastoreReplicas } from "./storage.ts";
import { assumeNoHa } from "./unknown-ha.ts";
import { addVmLiveState } from "./vms.ts";
import { addHostSizesAndVmMinimums } from "./widths.ts";

export function addHypervisorLiveState(
  draft: LiveSiteDraft,
  written: WrittenCluster,
  names: EstateNameAllocator,
): ClusterDraft {
  const { name, source } = written;
  const cluster: ClusterDraft = {
    source,
    index: draft.clusterNamed(name),
    hosts: new Map(source.hosts.map((host) => [host, draft.hostNamed(name, names.of(host))])),
    // For `whatif`, the imported scenario gives each VM a group of its own, so the group's first member is
    // the VM.
    instances: new Map(
      written.instances.map((group) => [group.vms[0], draft.membersOf(name, group.name)[0]]),
    ),
  };
  addHosts(draft, cluster, names);
  addVmLiveState(draft, cluster);
  addHostSizesAndVmMinimums(draft, cluster);
  addVmAffinityRules(draft, cluster);
  addClusterFacts(draft, cluster);
  addControlPlaneAssumptions(draft, cluster);
  addStoppedServerAssumption(draft, cluster);
  assumeNoRoomIsMade(draft, cluster);
  assumeNoHa(draft, cluster);
  draft.clusters[cluster.index] = {
    table: PLATFORM_CHECK_TABLES[source.platform],
    name: source.name,
    missingInputs: missingInputsOf(source),
    // The order in which VMs migrate off a host is known only on platforms that overcommit memory without a
    // limit. On those platforms, the imported scenario already lists the VMs in the order that DRS or HA
    // uses.
    isOrderUnknown: platformDefaultsOf(source.platform).overcommit.memory < Infinity,
    ...addDatastoreReplicas(draft, cluster),
    ...addCapacityEstimates(draft, cluster),
  };
  return cluster;
}

/**
 * Returns the checks whose inputs are missing from the exports. If any host has a Kubernetes `node`, the
 * cluster was exported without its pods. Nearly every check needs the pods, so the result is then every check
 * except the one named `fields`.
 */
function missingInputsOf({ platform, hosts, facts }: ClusterDraft["source"]): ReadonlySet<string> {
  if (!hosts.some(({ node }) => node !== undefined)) return facts.missingInputs;
  return new Set(Object.keys(PLATFORM_CHECK_TABLES[platform].checks).filter((name) => name !== "fields"));
}

function addHosts(draft: LiveSiteDraft, { source, hosts }: ClusterDraft, names: EstateNameAllocator): void {
  const all = [...hosts.values()];
  const nodeNamed = new Map(source.nodes?.map((node) => [node.name, node]));
  draft.addScope("cluster", source.name, { hosts: all });
  for (const [host, index] of hosts) {
    const node = host.node?.object ?? nodeNamed.get(host.name);
    draft.hosts[index] = {
      name: host.name,
      isAssumed: host.isAssumed,
      closed: whyClosed(host, node),
      staysClosed:
        host.state === "disconnected" ||
        host.state === "disabled" ||
        node?.labels["kubevirt.io/schedulable"] === "false",
      broken: whyBroken(host, node),
    };
    // A note about one host is scoped to all hosts of its cluster, because wrong data about it can change
    // where any VM goes.
    for (const type of ["host", "node"] as const) draft.addScope(type, host.name, { hosts: all });
    if (host.isAssumed) continue;
    draft.targets.push({
      name: host.name,
      aliases: [draft.model.hosts[index].name, names.of(host)],
      kind: host.node ? "node" : "host",
      labels: node?.labels,
      hosts: [index],
    });
    if (host.node)
      draft.gaps.push({ text: `The exports have no pods for the node ${host.name}.`, hosts: [index] });
  }
}

/**
 * Returns why a host accepts no new VMs or pods, or undefined if it accepts them. `node` is the Kubernetes
 * object of a host that is a KubeVirt hypervisor or a bare-metal node.
 */
function whyClosed(host: InventoryHost, node: KubernetesNode | undefined): SiteHost["closed"] {
  if (node?.isInMaintenance) return "in maintenance";
  if (node?.isCordoned) return "cordoned";
  if (node?.labels["kubevirt.io/schedulable"] === "false") return "unschedulable for VMs";
  const taint = node?.taints.find((each) => each.effect.startsWith("No") && isTemporaryStateTaint(each));
  if (taint && !host.node && !node?.isNotReady) return `tainted with ${taint.key}`;
  return host.state === "offline" ? undefined : host.state;
}

function whyBroken(host: InventoryHost, node: KubernetesNode | undefined): SiteHost["broken"] {
  if (node?.isNotReady) return "NotReady";
  return host.state === "offline" ? host.state : undefined;
}

function addClusterFacts(draft: LiveSiteDraft, { source, hosts, instances }: ClusterDraft): void {
  const indexesOf = (some: readonly InventoryHost[] = source.hosts): number[] =>
    some.flatMap((host) => hosts.get(host) ?? []);
  for (const doubt of source.facts.doubts) draft.gaps.push({ ...doubt, hosts: indexesOf(doubt.hosts) });
  for (const reserve of source.facts.reserves)
    draft.reserves.push({
      ...reserve,
      hosts: indexesOf(reserve.hosts),
      users: reserve.users?.flatMap((vm) => instances.get(vm) ?? []),
    });
  if (source.failoverLevel === undefined) return;
  const usable = source.hosts.filter(({ state }) => state === undefined);
  draft.reserves.push({
    check: "admission",
    hosts: indexesOf(usable),
    spare: usable.length - source.failoverLevel - hostsForReservations(source, usable),
    step: "drain",
    outcome: "unknown",
    subject: source.name,
    messageSuffix:
      "would fall below the failover level of HA admission control, for which DRS may refuse to move VMs",
  });
}

/**
 * Returns the number of average-sized hosts needed to hold the reservations of a cluster's VMs. The result is
 * at least 1.
 */
function hostsForReservations({ vms }: InventoryCluster, hosts: readonly InventoryHost[]): number {
  const shares = [
    sumBy(vms, ({ reserved }) => reserved?.cpu) / sumBy(hosts, ({ cores }) => cores),
    sumBy(vms, ({ reserved }) => reserved?.memory) / sumBy(hosts, ({ memory }) => memory),
  ];
  return Math.max(1, Math.ceil(hosts.length * Math.max(...shares)));
}
