/** Matches the pods of a cluster to their workloads, and to the replicas within a workload. */

import { groupByKey } from "../../../text/format/grouped.ts";
import { labelRequirementsOf, meetsLabelRequirements } from "../kubernetes-selectors.ts";
import type { Manifests } from "./manifests.ts";
import { createObjectFinder, replicaCountOf } from "./objects.ts";
import type { PodManifest, WorkloadManifest } from "./schemas.ts";

/**
 * Groups the pods that are neither finished nor terminating by workload. Pods that belong to no workload are
 * listed under the key `undefined`.
 */
export function podsByWorkload({
  workloads,
  pods,
}: Manifests): Map<WorkloadManifest | undefined, PodManifest[]> {
  const named = createObjectFinder(workloads);
  const selectors = new Map(
    workloads.map((each) => [each, each.spec.selector ? labelRequirementsOf(each.spec.selector) : []]),
  );
  const inNamespace = new Map(groupByKey(workloads, ({ metadata }) => metadata.namespace || ""));
  const ownerOf = (pod: PodManifest): WorkloadManifest | undefined => {
    const { name, namespace, labels } = pod.metadata;
    const owner = controllerOf(pod);
    if (owner?.kind && !/^(ReplicaSet|Deployment|StatefulSet|DaemonSet)$/.test(owner.kind)) return undefined;
    // The pod of an Argo Rollout is not matched to a Deployment. A Rollout can borrow the template of a
    // Deployment that itself runs no replicas.
    if (labels["rollouts-pod-template-hash"]) return undefined;
    const kind = owner?.kind === "ReplicaSet" ? "Deployment" : owner?.kind;
    const isOfKind = (workload: WorkloadManifest): boolean => workload.kind === (kind ?? workload.kind);
    // A Deployment names each ReplicaSet after itself, with a hash at the end.
    const stem = owner?.kind === "ReplicaSet" ? owner.name.replace(/-[^-]*$/, "") : owner?.name;
    const owning = [...named(stem, namespace), ...named(owner?.name, namespace)].find(isOfKind);
    if (owning !== undefined) return owning;
    const isNamesake = ({ metadata }: WorkloadManifest): boolean => name.startsWith(`${metadata.name}-`);
    const near = namespace ? [namespace, ""].flatMap((each) => inNamespace.get(each) ?? []) : workloads;
    const hasLabels = Object.keys(labels).length > 0;
    const matching = near.filter(isOfKind).filter((workload) => {
      const selector = selectors.get(workload) ?? [];
      return hasLabels
        ? selector.length > 0 && meetsLabelRequirements(selector, labels)
        : !owner && isNamesake(workload);
    });
    // Selectors can overlap, as those of `web` and `web-canary` often do. Prefer the workload whose name is
    // the longest prefix of the pod's name.
    return (
      matching.filter(isNamesake).sort((a, b) => b.metadata.name.length - a.metadata.name.length)[0] ??
      matching[0]
    );
  };
  return new Map(groupByKey(pods.filter(isLivePod), ownerOf));
}

/**
 * Returns the owner reference of a pod's controller, or its first owner reference if none is marked as the
 * controller.
 */
export function controllerOf({
  metadata,
}: PodManifest): PodManifest["metadata"]["ownerReferences"][number] | undefined {
  return metadata.ownerReferences.find(({ controller }) => controller) ?? metadata.ownerReferences[0];
}

/**
 * Returns the pod of each replica, indexed by replica, with undefined for a replica without one. Trailing
 * replicas without a pod are omitted.
 */
export function podsOfReplicas(
  workload: WorkloadManifest,
  pods: readonly PodManifest[],
): readonly (PodManifest | undefined)[] {
  if (workload.isDerived) return pods;
  const bound = pods.filter(({ spec }) => spec?.nodeName);
  const ordinals = bound.map(({ metadata }) => Number(/-(\d+)$/.exec(metadata.name)?.[1]));
  if (workload.kind !== "StatefulSet" || ordinals.some(Number.isNaN)) {
    // During a rolling update there can be more pods than replicas. When the surplus is dropped, pending pods
    // go first.
    const isPending = ({ status }: PodManifest): number => Number(status?.phase === "Pending");
    const kept = bound.sort((a, b) => isPending(a) - isPending(b)).slice(0, replicaCountOf(workload));
    return kept.sort((a, b) => (String(a.spec?.nodeName) < String(b.spec?.nodeName) ? -1 : 1));
  }
  const ordered: (PodManifest | undefined)[] = [];
  bound.forEach((pod, i) => {
    const replica = ordinals[i] - (workload.spec.ordinals?.start ?? 0);
    if (replica >= 0 && replica < replicaCountOf(workload)) ordered[replica] = pod;
  });
  return Array.from(ordered);
}

/**
 * Returns true for the pod in which a KubeVirt VM runs, and for the pods that attach its hotplugged volumes.
 */
export function isPodOfVm(pod: PodManifest): boolean {
  return (
    controllerOf(pod)?.kind === "VirtualMachineInstance" ||
    pod.metadata.labels["kubevirt.io"] === "hotplug-disk"
  );
}

export function hasPodFinished({ status }: PodManifest): boolean {
  return /^(Succeeded|Failed)$/.test(status?.phase ?? "");
}

/** Returns true if the pod is neither terminating nor finished. A pending pod counts as live. */
export function isLivePod(pod: PodManifest): boolean {
  return !pod.metadata.deletionTimestamp && !hasPodFinished(pod);
}

/** Returns the status of the pod's Ready condition, or undefined if the exports omit it. */
export function readinessOf({ status }: PodManifest): boolean | undefined {
  const condition = status?.conditions.find(({ type }) => type === "Ready");
  return condition && /^true$/i.test(condition.status);
}

/**
 * Returns true if the pod is live, bound to a node and ready. A pod that is not pending counts as ready if
 * the exports omit its Ready condition.
 */
export function isPodReady(pod: PodManifest): boolean {
  return (
    isLivePod(pod) &&
    Boolean(pod.spec?.nodeName) &&
    pod.status?.phase !== "Pending" &&
    (readinessOf(pod) ?? true)
  );
}
