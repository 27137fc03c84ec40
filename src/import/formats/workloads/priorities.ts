/** Resolves the priority class of a pod, as the admission plugin Priority does. */
import type { PodTemplateSpec, PriorityClassManifest } from "./schemas.ts";

/** The priority classes that every cluster has (pkg/apis/scheduling/types.go). */
const SYSTEM_PRIORITIES = new Map([
  ["system-cluster-critical", 2_000_000_000],
  ["system-node-critical", 2_000_001_000],
]);

/**
 * Returns the priority of the pods of `template`, and whether they preempt other pods. `pod` is the spec of a
 * live pod of the workload, if any. The returned `value` is undefined if no priority class, pod or template
 * gives a priority.
 */
export function resolvePriority(
  template: Partial<PodTemplateSpec>,
  pod: PodTemplateSpec | undefined,
  classes: readonly PriorityClassManifest[],
): { value: number | undefined; preempts: boolean } {
  const name = template.priorityClassName;
  // If several priority classes are marked as the global default, Kubernetes uses the one with the lowest
  // value.
  const [found] = classes
    .filter(({ metadata, globalDefault }) => (name ? metadata.name === name : globalDefault))
    .sort((a, b) => (a.value ?? 0) - (b.value ?? 0));
  const value = found
    ? (found.value ?? 0)
    : (SYSTEM_PRIORITIES.get(name ?? "") ?? pod?.priority ?? template.priority);
  const policy = found?.preemptionPolicy ?? template.preemptionPolicy ?? pod?.preemptionPolicy;
  return { value, preempts: policy !== "Never" };
}
