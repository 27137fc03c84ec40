/** Gives the nodes of a Kubernetes cluster their live state and their free capacity. */

import { POD_SLOT_RESOURCE } from "../../../analysis/whatif/site.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { TAINT_EFFECTS } from "../../formats/kubernetes-taints.ts";
import { labelsOfNode } from "../../formats/workloads/eligible-nodes.ts";
import { mainImageOf } from "../../formats/workloads/main-container.ts";
import { namespacedKeyOf } from "../../formats/workloads/objects.ts";
import { controllerOf, hasPodFinished, isPodOfVm } from "../../formats/workloads/pods.ts";
import type { PodManifest } from "../../formats/workloads/schemas.ts";
import type { KubernetesNode } from "../../node.ts";
import { attachLimitsOf } from "./claims.ts";
import type { LiveCluster } from "./live-cluster.ts";
import {
  HOST_PORT_PREFIX,
  type PodRequests,
  requestsOfReplicaSize,
  resourcesOccupiedByPod,
  VOLUME_ATTACHMENT_PREFIX,
} from "./requests.ts";

/** Matches the taints by which the kubelet or an autoscaler keeps new pods off a node. */
const CLOSING_TAINT =
  /^node\.(cloudprovider\.)?kubernetes\.io\/(?!not-ready|unreachable)|^ToBeDeletedByClusterAutoscaler$/;

export function addNodeLiveState(cluster: LiveCluster): void {
  const { draft, manifests, pods } = cluster;
  const modeled = new Map(
    pods.map(({ pod, replica }) => [pod, requestsOfReplicaSize(draft.model.instances[replica].variant)]),
  );
  const resources = new Set([...modeled.values()].flatMap((requests) => [...requests.keys()]));
  const unfinished = manifests.pods.filter((pod) => !hasPodFinished(pod));
  const podsOn = new Map(groupByKey(unfinished, ({ spec }) => spec?.nodeName));
  const attachLimits = attachLimitsOf(manifests);
  for (const [node, host] of cluster.nodes) {
    const own = podsOn.get(node.name) ?? [];
    const offered = offersOf(cluster, node, attachLimits.get(node.name));
    const real = own.map((pod) => pod.spec && resourcesOccupiedByPod(cluster, pod.spec, pod));
    const usedOf = (resource: string): number =>
      resource.startsWith(VOLUME_ATTACHMENT_PREFIX)
        ? attachedOf(cluster, own, resource)
        : sumBy(real, (requests) => requests?.get(resource));
    // The model omits some pods and gives others the size of their replacements. Adjust the node's capacity
    // by the difference between the modeled and the real requests, so that the scheduler sees the same free
    // resources as in the exports.
    const capacityOf = (resource: string): number =>
      offered(resource) - usedOf(resource) + sumBy(own, (pod) => modeled.get(pod)?.get(resource));
    draft.model.hosts[host] = {
      ...draft.model.hosts[host],
      // The capacity must stay positive, because the scheduler divides by it.
      cores: Math.max(1e-6, capacityOf("cpu")),
      memory: Math.max(1, capacityOf("memory")),
      resources: new Map([...resources].map((resource) => [resource, capacityOf(resource)])),
    };
    addTarget(cluster, node, host);
    checkUnmodeled(cluster, host, own, modeled);
    for (const { key } of node.taints.filter(({ effect }) => !TAINT_EFFECTS.includes(effect)))
      draft.gaps.push({
        text: `The taint ${key} of ${node.name} has an unknown effect.`,
        check: "fields",
        hosts: [...cluster.nodes.values()],
      });
  }
}

/** Returns a function that gives the amount of each resource that `node` offers. */
function offersOf(
  { draft, nodes, index }: LiveCluster,
  node: KubernetesNode,
  attachLimits: ReadonlyMap<string, number> | undefined,
): (resource: string) => number {
  const { cores, memory } = draft.model.hosts[nodes.get(node) as number];
  const unstated = new Map([
    ["cpu", cores],
    ["memory", memory],
    [POD_SLOT_RESOURCE, draft.model.clusters[index].placement.maxPerHost],
  ]);
  return (resource) =>
    resource.startsWith(VOLUME_ATTACHMENT_PREFIX)
      ? (attachLimits?.get(resource.slice(VOLUME_ATTACHMENT_PREFIX.length)) ?? Infinity)
      : (node.allocatable[resource] ??
        unstated.get(resource) ??
        Number(resource.startsWith(HOST_PORT_PREFIX)));
}

/**
 * Returns the number of volumes that the `pods` of one node attach through the CSI driver of `resource`. A
 * volume that several pods share counts once.
 */
function attachedOf(cluster: LiveCluster, pods: readonly PodManifest[], resource: string): number {
  const claims = pods.flatMap((pod) => [...cluster.claimsOf(pod).values()]);
  return new Set(
    claims
      .filter(({ csiDriver }) => VOLUME_ATTACHMENT_PREFIX + csiDriver === resource)
      .map(({ volumeName }) => volumeName),
  ).size;
}

function addTarget({ draft }: LiveCluster, node: KubernetesNode, host: number): void {
  const { name, nestedIn } = draft.model.hosts[host];
  const closing = node.taints.filter(({ key, effect }) => effect.startsWith("No") && CLOSING_TAINT.test(key));
  const taint = closing.at(0);
  draft.hosts[host] = {
    name: node.name,
    closed: node.isCordoned ? "cordoned" : taint && `tainted with ${taint.key}`,
    staysClosed: closing.some(({ key }) => !key.endsWith("/unschedulable")),
    isVm: node.isVm,
    broken: node.isNotReady ? "NotReady" : undefined,
  };
  const vm = nestedIn === undefined ? undefined : draft.instances[nestedIn]?.name;
  // The name of a VM of KubeVirt begins with its namespace, which a question may omit.
  const vmNames = vm === undefined ? [] : [vm, vm.slice(vm.indexOf("/") + 1)];
  draft.targets.push({
    name: node.name,
    aliases: [name, node.name.split(".")[0], ...vmNames],
    kind: "node",
    labels: labelsOfNode(node),
    hosts: [host],
  });
}

function checkUnmodeled(
  { draft }: LiveCluster,
  host: number,
  pods: readonly PodManifest[],
  modeled: ReadonlyMap<PodManifest, PodRequests>,
): void {
  for (const pod of pods) {
    if (
      modeled.has(pod) ||
      isPodOfVm(pod) ||
      /^(Node|DaemonSet|ShareManager)$/.test(controllerOf(pod)?.kind ?? "")
    )
      continue;
    const why = pod.metadata.deletionTimestamp
      ? "is terminating, and may be stuck"
      : "is not simulated, as happens while its workload is scaled down";
    draft.gaps.push({ text: `The pod ${namespacedKeyOf(pod.metadata)} ${why}.`, hosts: [host] });
  }
}

/**
 * Returns the name of the node autoscaler, if the labels of the nodes or the images of the workloads show
 * that the cluster has one.
 */
export function autoscalerOf({ nodes, pods }: LiveCluster): string | undefined {
  if (
    [...nodes.keys()].some(({ labels }) => Object.keys(labels).some((key) => key.startsWith("karpenter.sh/")))
  )
    return "Karpenter";
  return pods.some(({ workload }) => mainImageOf(workload).endsWith("cluster-autoscaler"))
    ? "The cluster autoscaler"
    : undefined;
}
