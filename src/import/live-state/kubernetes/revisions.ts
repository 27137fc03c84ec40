/**
 * Finds the revision from which a controller would create the replacement of a pod, and checks that the
 * controller can create the replacement.
 */
import { valueAt } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { arrayOrEmpty, objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import type { RunningWorkload } from "../../formats/workloads/controllers.ts";
import { namespacedKeyOf } from "../../formats/workloads/objects.ts";
import { isPodReady } from "../../formats/workloads/pods.ts";
import type { PodManifest } from "../../formats/workloads/schemas.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

const DEPLOYMENT_REVISION = "pod-template-hash";
const STATEFUL_REVISION = "controller-revision-hash";
/** Matches the reasons for a container's Waiting state that persist until someone intervenes. */
const FAILING =
  /^(CrashLoopBackOff|ImagePullBackOff|ErrImage\w+|InvalidImageName|(Create|Run)Container\w*Error)$/;

/** The revision from which a controller creates the replacement of a pod. */
export interface NextRevision {
  /** A live pod of the revision, if there is one. */
  readonly example?: PodManifest;
  /** True if the workload's current pod template describes this revision. */
  readonly isOfTemplate: boolean;
  /**
   * The name and the live pods of this revision. Set only if the revision differs from the pod's current one.
   */
  readonly change?: { readonly name: string; readonly pods: readonly PodManifest[] };
}

export function nextRevisionOf(
  cluster: LiveCluster,
  pod: PodManifest,
  { workload, pods }: RunningWorkload,
): NextRevision {
  if (workload.isDerived) return { example: pod, isOfTemplate: false };
  const raw = cluster.rawOf(workload.kind, workload);
  const status = objectOrEmpty(raw?.status);
  if (workload.kind !== "StatefulSet") {
    // A ReplicaSet replaces a pod with a new pod of the same revision. The Deployment's template is assumed
    // to describe that revision only if all pods have the same revision and no update is pending.
    const hash = pod.metadata.labels[DEPLOYMENT_REVISION];
    const isAlone = pods.every(({ metadata }) => metadata.labels[DEPLOYMENT_REVISION] === hash);
    const isPaused = valueAt(raw, ["spec", "paused"]) === true;
    const isOutdated = (isPaused || arrayOrEmpty(status.conditions).length > 0) && !status.updatedReplicas;
    return { example: pod, isOfTemplate: isAlone && !isOutdated };
  }
  // A StatefulSet recreates a pod from the current revision if its ordinal is below the partition, and
  // otherwise from the updated one (newVersionedStatefulSetPod).
  const { updateStrategy, ordinals } = workload.spec;
  const ordinal = Number(/\d+$/.exec(pod.metadata.name)?.[0]) - (ordinals?.start ?? 0);
  const kept = updateStrategy?.rollingUpdate
    ? (updateStrategy.rollingUpdate.partition ?? 0)
    : Number(status.currentReplicas);
  const isKept = updateStrategy?.type !== "OnDelete" && ordinal < kept;
  const name = trimmedTextOrEmpty(isKept ? status.currentRevision : status.updateRevision);
  const own = pod.metadata.labels[STATEFUL_REVISION];
  const isOfTemplate = !name || name === trimmedTextOrEmpty(status.updateRevision);
  if (!name || own === undefined || own === name) return { example: pod, isOfTemplate };
  const same = pods.filter(({ metadata }) => metadata.labels[STATEFUL_REVISION] === name);
  return { example: same.at(0), isOfTemplate, change: { name, pods: same } };
}

export function checkRevisions(cluster: LiveCluster): void {
  for (const [workload, same] of groupByKey(cluster.movablePods, ({ workload }) => workload)) {
    checkController(cluster, same);
    const running = { workload, pods: same.map(({ pod }) => pod) };
    for (const live of same.filter(({ pod }) => isPodReady(pod))) {
      const { change } = nextRevisionOf(cluster, live.pod, running);
      if (change === undefined || change.pods.some(isPodReady)) continue;
      const gets = `gets a successor of the revision ${change.name}`;
      const reason = change.pods
        .map((pod) => waitingReasonOf(cluster, pod))
        .find((each) => FAILING.test(each));
      if (reason)
        cluster.refuseSuccessor(live, {
          check: "revisions",
          messageSuffix: `${gets}, which fails with ${reason}`,
        });
      else
        cluster.doubt(
          [live],
          "revisions",
          `${namespacedKeyOf(live.pod.metadata)} ${gets}, which has no ready pod yet.`,
        );
    }
  }
}

function waitingReasonOf(cluster: LiveCluster, pod: PodManifest): string {
  const { initContainerStatuses, containerStatuses } = objectOrEmpty(cluster.rawOf("Pod", pod)?.status);
  const reasons = [...arrayOrEmpty(initContainerStatuses), ...arrayOrEmpty(containerStatuses)].map(
    (container) => trimmedTextOrEmpty(valueAt(container, ["state", "waiting", "reason"])),
  );
  return reasons.find(Boolean) ?? "";
}

/**
 * Records a gap if the workload of `pods` or its namespace is being deleted, or if its controller reports
 * that it cannot create pods.
 */
function checkController(cluster: LiveCluster, pods: readonly LivePod[]): void {
  const [{ workload, imported }] = pods;
  const raw = cluster.rawOf(workload.kind, workload);
  const namespace = cluster.namespaceNamed(imported.namespace);
  if ([raw, namespace].some((object) => valueAt(object, ["metadata", "deletionTimestamp"])))
    cluster.doubt(pods, "revisions", `${imported.label} is being deleted, so nothing may replace its pods.`);
  const failure = arrayOrEmpty(valueAt(raw, ["status", "conditions"]))
    .map(objectOrEmpty)
    .find(({ type, status }) => type === "ReplicaFailure" && status === "True");
  if (failure === undefined) return;
  const reason = sanitizeForDisplay(
    trimmedTextOrEmpty(failure.message) || trimmedTextOrEmpty(failure.reason),
  );
  cluster.doubt(pods, "revisions", `${imported.label} reports that it cannot create a pod (${reason}).`);
}
