/** Computes the requests of a pod as the scheduler does (PodRequests in component-helpers). */
import { sumBy } from "../../../statistics/sum.ts";
import type { PodTemplateSpec } from "./schemas.ts";

/**
 * Returns the request of one replica, in cores or bytes. The median of the live pods takes precedence over
 * `template`, because live pods include injected sidecars, the defaults of a LimitRange and the overhead of a
 * RuntimeClass.
 */
export function replicaRequestOf(
  template: PodTemplateSpec,
  pods: readonly PodTemplateSpec[],
  resource: string,
): number {
  const live = pods.map((pod) => podResourceRequest(pod, resource)).sort((a, b) => a - b);
  return live[Math.floor(live.length / 2)] || podResourceRequest(template, resource);
}

export function podResourceRequest(pod: PodTemplateSpec, resource: string): number {
  // If a container has a limit but no request, the API server uses the limit as the request.
  const of = ({ resources }: Pick<PodTemplateSpec, "resources">): number =>
    resources?.requests?.[resource] ?? resources?.limits?.[resource] ?? 0;
  return (
    (pod.resources?.requests?.[resource] ?? (peakOf(pod, of) || of(pod))) + (pod.overhead?.[resource] ?? 0)
  );
}

/**
 * Returns the effective limit of `pod` for `resource`, including the pod's overhead, or 0 if it states no
 * limit.
 */
export function podResourceLimit(pod: PodTemplateSpec, resource: string): number {
  const limit =
    pod.resources?.limits?.[resource] ?? peakOf(pod, ({ resources }) => resources?.limits?.[resource] ?? 0);
  return limit && limit + (pod.overhead?.[resource] ?? 0);
}

/**
 * Returns the peak sum of an amount over the containers of `pod` that run at the same time, including init
 * containers and sidecars. `of` gives the amount for one container.
 */
function peakOf(pod: PodTemplateSpec, of: (container: Pick<PodTemplateSpec, "resources">) => number): number {
  let [sidecars, initializing] = [0, 0];
  for (const container of pod.initContainers) {
    initializing = Math.max(initializing, sidecars + of(container));
    if (container.restartPolicy === "Always") sidecars += of(container);
  }
  return Math.max(initializing, sidecars + sumBy(pod.containers, of));
}

/** Returns what `pod` requests of each resource other than CPU and memory. */
export function requestsBesidesCpuAndMemory(pod: PodTemplateSpec): Map<string, number> {
  const names = [...pod.containers, ...pod.initContainers].flatMap(({ resources }) =>
    Object.keys({ ...resources?.limits, ...resources?.requests }),
  );
  const requests = names.sort().map((name) => [name, podResourceRequest(pod, name)] as const);
  return new Map(requests.filter(([name, amount]) => amount > 0 && name !== "cpu" && name !== "memory"));
}
