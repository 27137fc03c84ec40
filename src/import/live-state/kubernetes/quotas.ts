/** Finds the pods whose replacements a ResourceQuota would reject (pkg/quota/v1/evaluator/core/pods.go). */
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { displayNameOf, namespaceOf, replicaCountOf } from "../../formats/workloads/objects.ts";
import {
  isInQuotaScope,
  podQuotaUsage,
  QUOTA,
  QUOTA_TOLERANCE_FACTOR,
  type QuotaManifest,
} from "../../formats/workloads/quota-usage.ts";
import type { PodTemplateSpec } from "../../formats/workloads/schemas.ts";
import type { LiveCluster, LivePod, SuccessorPod } from "./live-cluster.ts";

export function checkQuotas(cluster: LiveCluster): void {
  cluster.requireKind("quotas", "ResourceQuota");
  const podsIn = new Map(groupByKey(cluster.pods, ({ imported }) => imported.namespace));
  const waitingIn = new Map(groupByKey(missingPodsOf(cluster), ({ namespace }) => namespace));
  for (const quota of cluster.manifests.read("ResourceQuota", QUOTA)) {
    const pods = (podsIn.get(namespaceOf(quota.metadata)) ?? []).filter((live) =>
      isInQuotaScope(quota, live.successor),
    );
    const waiting = (waitingIn.get(namespaceOf(quota.metadata)) ?? []).filter((pod) =>
      isInQuotaScope(quota, pod),
    );
    for (const resource of Object.keys(quota.spec.hard))
      checkResource(cluster, quota, resource, pods, waiting);
  }
}

/**
 * A pod that its controller wants but has not been able to create yet. `label` is the name of its workload.
 */
interface MissingPod extends Pick<SuccessorPod, "spec" | "raw"> {
  readonly label: string;
  readonly namespace: string;
}

function missingPodsOf({ manifests, pods }: LiveCluster): MissingPod[] {
  const podsOf = new Map(groupByKey(pods, ({ imported }) => imported.label));
  return manifests.workloads.flatMap((workload) => {
    const label = displayNameOf(workload);
    const own = podsOf.get(label) ?? [];
    if (workload.kind === "DaemonSet" || own.length >= replicaCountOf(workload)) return [];
    const { spec = workload.spec.template.spec, raw } = own.at(0)?.successor ?? {};
    return { label, namespace: namespaceOf(workload.metadata), spec, raw };
  });
}

/**
 * Checks whether the limit that `quota` sets on `resource` can reject the replacement for a pod. `pods` are
 * the existing pods in the scope of the quota, and `waiting` are the pods in its scope that have yet to be
 * created.
 */
function checkResource(
  cluster: LiveCluster,
  quota: QuotaManifest,
  resource: string,
  pods: readonly LivePod[],
  waiting: readonly MissingPod[],
): void {
  const refused = `gets no successor, because the quota ${quota.metadata.name}`;
  const usageOf = ({ pod, successor }: LivePod): number =>
    podQuotaUsage(pod.spec?.containers.length ? pod.spec : successor.spec, resource);
  const movable = pods.filter(({ workload }) => workload.kind !== "DaemonSet");
  for (const live of movable.filter(({ successor }) => omits(successor.spec, resource)))
    cluster.refuseSuccessor(live, {
      check: "quotas",
      messageSuffix: `${refused} requires each container to state ${resource}`,
    });
  const users = new Map(
    movable.map((live) => [
      live.replica,
      { exported: usageOf(live), later: podQuotaUsage(live.successor.spec, resource) },
    ]),
  );
  const usedByOthers = (quota.status?.used[resource] ?? sumBy(pods, usageOf)) - sumBy(movable, usageOf);
  const limit = quota.spec.hard[resource] * QUOTA_TOLERANCE_FACTOR - usedByOthers;
  // Simulate the quota only if some mix of old and new pods could exceed it.
  if (sumBy([...users.values()], ({ exported, later }) => Math.max(exported, later)) > limit)
    cluster.draft.quotas.push({
      limit,
      users,
      messageSuffix: `${refused} has reached its limit on ${resource}`,
    });
  const free = Math.max(0, limit - sumBy(movable, usageOf));
  for (const { label } of waiting.filter(({ spec }) => podQuotaUsage(spec, resource) > free)) {
    const rivals = movable.filter((live) => live.imported.label !== label && usageOf(live) > 0);
    const text = `${label} waits for room in the quota ${quota.metadata.name}, and may take what a deleted pod frees.`;
    cluster.doubt(rivals, "quotas", text);
  }
}

/**
 * Returns true if `resource` is a CPU or memory request or limit that a container of `pod` does not state. A
 * quota on that resource rejects such a pod.
 */
function omits(pod: PodTemplateSpec, resource: string): boolean {
  const [, kind = "requests", name] = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(resource) ?? [];
  if (name === undefined || pod.resources !== undefined) return false;
  return [...pod.containers, ...pod.initContainers].some(
    ({ resources }) => resources?.[kind as "requests" | "limits"]?.[name] === undefined,
  );
}
