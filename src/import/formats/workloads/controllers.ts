/**
 * Collects the workloads of a cluster: the exported ones, those that operators create, and those that only
 * their running pods reveal.
 */

import { groupByKey } from "../../../text/format/grouped.ts";
import { isLongRunningController } from "./kinds.ts";
import type { Manifests } from "./manifests.ts";
import {
  addNoteOnObjects,
  createObjectFinder,
  displayNameOf,
  type NamedObject,
  namespacedKeyOf,
  type ObjectReader,
  podLabelsOf,
  replicaCountOf,
  type WorkloadNoteRecorder,
  withReplicaCount,
} from "./objects.ts";
import { controllerOf, isLivePod, isPodOfVm, podsByWorkload } from "./pods.ts";
import { AUTOSCALER, type PodManifest, WORKLOAD, type WorkloadManifest } from "./schemas.ts";

export interface RunningWorkload {
  readonly workload: WorkloadManifest;
  readonly pods: readonly PodManifest[];
  /** The rack of each replica, if the software that the workload runs is rack-aware. */
  readonly racks?: readonly (string | undefined)[];
  /** True if a disruption budget selects the pods. */
  readonly hasBudget?: boolean;
}

/** Returns the workloads of a cluster that have at least one replica, each with its pods. */
export function runningWorkloads(manifests: Manifests, notes: WorkloadNoteRecorder): RunningWorkload[] {
  const transient = notes.keepsLiveState ? transientWorkloads(manifests.pods) : [];
  const taken = new Set(transient.flatMap(({ pods }) => pods));
  const podsOf = podsByWorkload({ ...manifests, pods: manifests.pods.filter((pod) => !taken.has(pod)) });
  const found = [
    ...manifests.workloads.map((workload) => ({ workload, pods: podsOf.get(workload) ?? [] })),
    ...ofOtherControllers(podsOf.get(undefined) ?? [], notes),
  ];
  const operatedNamed = createObjectFinder(manifests.operated);
  const unseen = new Set(manifests.operated);
  const joined = found.map(({ workload, pods }) => {
    const { metadata, kind, isDerived } = workload;
    const labels = Object.entries(podLabelsOf(workload));
    const namesakes =
      kind === "StatefulSet" || isDerived ? operatedNamed(metadata.name, metadata.namespace) : [];
    const resource = namesakes.find(
      (each) => labels.length === 0 || labels.some(([key, value]) => podLabelsOf(each)[key] === value),
    );
    if (resource === undefined) return { workload, pods };
    unseen.delete(resource);
    const replicas = isDerived ? Math.max(pods.length, replicaCountOf(resource)) : replicaCountOf(workload);
    const template = {
      ...workload.spec.template,
      metadata: { labels: { ...podLabelsOf(resource), ...podLabelsOf(workload) } },
    };
    return {
      workload: {
        ...workload,
        kind: resource.kind,
        operated: resource.operated,
        spec: { ...workload.spec, replicas, template },
      },
      pods,
    };
  });
  const all = [...joined, ...[...unseen].map((workload) => ({ workload, pods: [] }))];
  return (
    notes.keepsLiveState ? [...all.map(withSurgePods), ...transient] : autoscaled(all, manifests.read, notes)
  ).filter(({ workload }) => {
    if (replicaCountOf(workload) === 0) notes.unused("zero-replica workload", displayNameOf(workload));
    return replicaCountOf(workload) > 0;
  });
}

/** Raises a Deployment's replica count to the number of its live pods, which is higher during a rollout. */
function withSurgePods({ workload, pods }: RunningWorkload): RunningWorkload {
  const hasSurge =
    workload.kind === "Deployment" && replicaCountOf(workload) > 0 && pods.length > replicaCountOf(workload);
  return { workload: hasSurge ? withReplicaCount(workload, pods.length) : workload, pods };
}

/**
 * Raises the replica count of each workload to the minimum of its autoscalers. A workload with no replicas is
 * unchanged, because Kubernetes does not scale it.
 */
function autoscaled(
  all: readonly RunningWorkload[],
  read: ObjectReader,
  notes: WorkloadNoteRecorder,
): RunningWorkload[] {
  const named = createObjectFinder(all.map(({ workload }) => workload));
  const least = new Map<WorkloadManifest, number>();
  for (const scaler of ["HorizontalPodAutoscaler", "ScaledObject"].flatMap((kind) =>
    read(kind, AUTOSCALER),
  )) {
    const {
      scaleTargetRef: { name, kind = "Deployment" } = {},
      minReplicaCount = 1,
      minReplicas = minReplicaCount,
    } = scaler.spec;
    const target = named(name, scaler.metadata.namespace).find(
      (each) => each.kind === kind || each.isDerived,
    );
    if (target === undefined) notes.unused("unmatched autoscaler", displayNameOf(scaler));
    else if (replicaCountOf(target) > 0)
      least.set(target, Math.max(least.get(target) ?? replicaCountOf(target), minReplicas));
  }
  addNoteOnObjects(notes, "autoscalers", [...least.keys()]);
  return all.map(({ workload, pods }) => ({
    workload: withReplicaCount(workload, least.get(workload) ?? replicaCountOf(workload)),
    pods,
  }));
}

function ofOtherControllers(pods: readonly PodManifest[], notes: WorkloadNoteRecorder): RunningWorkload[] {
  const owned = pods.flatMap((pod) => {
    const owner = controllerOf(pod);
    if (owner === undefined || !isLongRunningController(owner)) {
      if (owner?.kind && owner.kind !== "Node")
        notes.unused("other pod controller", `${owner.kind} ${owner.name}`);
      else notes.unused("standalone pod", displayNameOf(pod));
      return [];
    }
    // A per-revision owner, such as a ReplicaSet, has a hash suffix in its name. The suffix is removed below,
    // so that the pods of all revisions form one workload.
    const isRevision =
      /^Replica/.test(owner.kind ?? "") &&
      Object.keys(pod.metadata.labels).some((key) => /pod-template-hash$|^deploymentconfig$/.test(key));
    // Longhorn has an InstanceManager for each node. Their pods do not block a drain, so they are treated as
    // the pods of a DaemonSet.
    const isPerNode = owner.kind === "InstanceManager";
    const name = isRevision || isPerNode ? owner.name.replace(/-[^-]*$/, "") : owner.name;
    return {
      pod,
      kind: isPerNode ? "DaemonSet" : (owner.kind ?? ""),
      metadata: { name, namespace: pod.metadata.namespace },
    };
  });
  return groupByKey(owned, ({ kind, metadata }) => `${kind} ${namespacedKeyOf(metadata)}`).map(([, same]) => {
    const members = same.map(({ pod }) => pod);
    return { workload: workloadOfPods(same[0], members), pods: members };
  });
}

/**
 * Derives a workload from `pods`, using the spec of the first pod and the labels that all of them share. Pods
 * with volume claims are treated as a StatefulSet, unless a ReplicaSet or DaemonSet owns them.
 */
function workloadOfPods(
  { kind: owner, metadata }: NamedObject & { kind: string },
  pods: readonly PodManifest[],
): WorkloadManifest {
  const [{ spec, metadata: first }] = pods;
  const common = Object.entries(first.labels).filter(([key, value]) =>
    pods.every((pod) => pod.metadata.labels[key] === value),
  );
  const claimsOfReplicas = pods.map(
    (pod) => pod.spec?.volumes.flatMap(({ persistentVolumeClaim: claim }) => claim?.claimName ?? []) ?? [],
  );
  const isStateful =
    owner === "StatefulSet" || (!owner.startsWith("Replica") && claimsOfReplicas.flat().length > 0);
  const kind = owner === "DaemonSet" ? owner : isStateful ? "StatefulSet" : "Deployment";
  // A controller can restrict each pod to different nodes. The workload may then run on the union of these
  // nodes.
  const placeOf = ({ spec: own }: PodManifest): string =>
    JSON.stringify([own?.nodeSelector, own?.affinity?.nodeAffinity]);
  const isPinned = kind === "DaemonSet" || new Set(pods.map(placeOf)).size > 1;
  const matchFields = [
    { key: "metadata.name", operator: "In", values: pods.flatMap((pod) => pod.spec?.nodeName ?? []) },
  ];
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
  };
  const template = {
    metadata: { labels: Object.fromEntries(common) },
    spec: {
      ...spec,
      ...(isPinned && { nodeSelector: {}, affinity: { ...spec?.affinity, nodeAffinity } }),
      nodeName: undefined,
      volumes: spec?.volumes.filter(({ persistentVolumeClaim }) => !persistentVolumeClaim),
    },
  };
  const podManagementPolicy = owner === "StatefulSet" ? undefined : "Parallel";
  return {
    ...WORKLOAD.parse({ metadata, spec: { replicas: pods.length, podManagementPolicy, template } }),
    kind,
    isDerived: true,
    claimsOfReplicas,
  };
}

/**
 * Returns a single-pod workload for each running pod without a long-running controller, such as a bare pod or
 * a Job's pod. Static pods and the pods of VMs are left out.
 */
function transientWorkloads(pods: readonly PodManifest[]): RunningWorkload[] {
  return pods.flatMap((pod) => {
    const owner = controllerOf(pod);
    if (
      !isLivePod(pod) ||
      isPodOfVm(pod) ||
      !pod.spec?.nodeName ||
      (owner && (owner.kind === "Node" || isLongRunningController(owner)))
    )
      return [];
    const workload = workloadOfPods({ kind: "", metadata: pod.metadata }, [pod]);
    return {
      workload: { ...workload, transient: owner && owner.controller !== false ? "Job" : "Pod" },
      pods: [pod],
    };
  });
}
