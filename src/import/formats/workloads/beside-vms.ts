/**
 * Reads the pods, claims and Longhorn replicas that belong to KubeVirt VMs, and restricts the VMs
 * accordingly.
 */

import { refusalForState } from "../../../catalog/checks/refusal.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { InventoryCluster, InventoryHost, Vm } from "../../inventory.ts";
import { addVmRestriction, recordMissingCheckInputs, restrictVmHosts } from "../../restrictions.ts";
import {
  type KubevirtCheckContext,
  launcherNeedsFromPod,
  restrictHostsByLauncherNeeds,
} from "../kubevirt-launchers.ts";
import { type LauncherPodsByVm, recordVmQuotaAndBudgetObstacles } from "./launcher-limits.ts";
import { replicaHostLossLimits, replicaHostsByVolume } from "./longhorn.ts";
import type { Manifests } from "./manifests.ts";
import { namespacedKeyOf, namespaceOf, type WorkloadNoteRecorder } from "./objects.ts";
import { controllerOf, hasPodFinished, isPodOfVm } from "./pods.ts";
import { resolvePriority } from "./priorities.ts";
import { podResourceRequest } from "./requests.ts";
import { rookClustersIn } from "./rook-daemons.ts";
import type { ObjectIdentity, PodManifest } from "./schemas.ts";
import { applyClaimsToVmDisks } from "./vm-disks.ts";
import { type ClaimFacts, WorkloadStorageResolver } from "./volumes.ts";

export function restrictVmsByPodsAndVolumes(
  cluster: InventoryCluster,
  manifests: Manifests,
  notes: WorkloadNoteRecorder,
): void {
  const launchers = addRequests(cluster, manifests.pods);
  for (const vm of cluster.vms) {
    const name = vm.priorityClass?.name;
    const priority = resolvePriority(
      { priorityClassName: name },
      launchers.get(vm)?.spec,
      manifests.priorityClasses,
    );
    if (name !== undefined || priority.value) vm.priorityClass = { name, ...priority };
  }
  const volumes = new WorkloadStorageResolver(manifests, cluster.nodes ?? [], notes);
  const claims = new Set(manifests.claims.map(({ metadata }) => namespacedKeyOf(metadata)));
  const holdersOf = replicaHostsByVolume(cluster.hosts, manifests);
  // The KubeVirt reader has marked these two inputs as missing, because it does not read volume claims or
  // volume replicas. This function supplies both.
  for (const check of ["disks", "replicas"] as const) cluster.facts.missingInputs.delete(check);
  cluster.facts.areCopiesLocated ||= holdersOf.size > 0;
  const claimsOf = new Map(cluster.vms.map((vm): [Vm, ClaimFacts[]] => [vm, []]));
  for (const vm of cluster.vms)
    for (const name of vm.claims ?? []) {
      if (!claims.has(namespacedKeyOf({ name, namespace: vm.namespace }))) {
        recordMissingCheckInputs(cluster, { disks: false, replicas: false });
        continue;
      }
      const claim = volumes.factsOf({ metadata: identityOf(vm) }, name);
      claimsOf.get(vm)?.push(claim);
      checkReach(cluster, vm, name, claim);
      checkReplicas(cluster, vm, name, claim, holdersOf.get(claim.volumeName));
    }
  applyClaimsToVmDisks(cluster, claimsOf);
  cluster.rook = rookClustersIn(manifests);
  // Quotas and budgets are checked last. Their effect depends on which VMs can migrate, and the checks of the
  // volume claims above determine that.
  if (notes.keepsLiveState) recordVmQuotaAndBudgetObstacles(cluster, manifests, launchers);
}

function identityOf({ name, namespace }: Vm): ObjectIdentity {
  return { name, namespace };
}

/**
 * Applies the resource requests and node selector of each VM's pod to the VM, and records the requests of all
 * other pods as capacity held on their hosts. Returns the pod of each VM.
 */
function addRequests(cluster: InventoryCluster, pods: readonly PodManifest[]): LauncherPodsByVm {
  const { hosts, vms, facts } = cluster;
  const nodes = new Map(cluster.nodes?.map((node) => [node.name, node]));
  const checked: KubevirtCheckContext = { cluster, nodeOf: (host) => host && nodes.get(host.name) };
  const bound = pods.filter((pod) => pod.spec?.nodeName && !hasPodFinished(pod));
  const launchers = new Map<Vm, PodManifest>();
  if (bound.length === 0) return launchers;
  facts.missingInputs.delete("pods");
  const requestsOf = (some: readonly PodManifest[], resource: string): number =>
    sumBy(some, ({ spec }) => spec && podResourceRequest(spec, resource));
  const vmOf = new Map(vms.map((vm) => [`${namespacedKeyOf(identityOf(vm))} ${vm.host?.name}`, vm]));
  const others: PodManifest[] = [];
  for (const pod of bound) {
    const owner = `${namespaceOf(pod.metadata)}/${controllerOf(pod)?.name}`;
    const vm = isPodOfVm(pod) ? vmOf.get(`${owner} ${pod.spec?.nodeName}`) : undefined;
    if (vm === undefined || pod.spec === undefined) {
      others.push(pod);
      continue;
    }
    launchers.set(vm, pod);
    restrictHostsByLauncherNeeds(checked, vm, launcherNeedsFromPod(pod, pod.spec));
    if (requestsOf([pod], "memory") > 0)
      vm.requests = { cpu: requestsOf([pod], "cpu"), memory: requestsOf([pod], "memory"), hasOverhead: true };
  }
  const podsOn = new Map(groupByKey(others, ({ spec }) => spec?.nodeName));
  for (const host of hosts) {
    const own = podsOn.get(host.name) ?? [];
    host.podRequests = { cpu: requestsOf(own, "cpu"), memory: requestsOf(own, "memory") };
  }
  return launchers;
}

function checkReach(cluster: InventoryCluster, vm: Vm, name: string, claim: ClaimFacts): void {
  if (claim.isSingleNode && !vm.isKnownMigratable)
    addVmRestriction(vm, "disks", "immovable", `has the claim ${name}, which is not ReadWriteMany`);
  if (claim.unreachable)
    addVmRestriction(
      vm,
      "disks",
      "doubt",
      `has the claim ${name}, whose volume has a node affinity that no node matches`,
    );
  const nodes = claim.nodes?.length ? claim.nodes.map((node) => node.name) : undefined;
  const names = new Set(nodes ?? (claim.scope === "node" && vm.host ? [vm.host.name] : []));
  if (names.size === 0) return;
  restrictVmHosts(cluster, vm, {
    check: "disks",
    refusal: refusalForState("out of the reach of its volume"),
    key: String([...names]),
    accepts: (host) => names.has(host.name),
  });
}

function checkReplicas(
  cluster: InventoryCluster,
  vm: Vm,
  name: string,
  { onNodes }: ClaimFacts,
  holders: readonly InventoryHost[] | undefined,
): void {
  const { reserves, doubts } = cluster.facts;
  const subject = namespacedKeyOf(identityOf(vm));
  if (holders === undefined) {
    if (onNodes?.software !== "longhorn") return;
    recordMissingCheckInputs(cluster, { replicas: false });
    const text = `The exports do not say which node has the only replica of the volume ${name} of ${subject}.`;
    if (onNodes.copies === 1) doubts.push({ check: "replicas", text });
    return;
  }
  reserves.push(...replicaHostLossLimits(subject, name, holders, cluster.nodes ?? [], [vm]));
}
