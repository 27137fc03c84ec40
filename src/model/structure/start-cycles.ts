/** Finds the workloads that cannot start again by themselves once all their pods are gone. */
import { cyclesOf } from "../../kernel/cycles.ts";
import type { PodStartDependency } from "../kubernetes.ts";
import type { Model } from "../model.ts";
import type { ComponentRef } from "../services.ts";

/**
 * Returns the circular start dependencies. A workload's dependency is circular if the needed component itself
 * needs that workload, directly or indirectly.
 */
export function circularStartDependencies({
  groups,
  services,
  quorums,
  instances,
}: Model): Set<PodStartDependency> {
  const ofGroups = groups.map(({ workload }) => workload?.startNeeds ?? []);
  if (ofGroups.every(({ length }) => length === 0)) return new Set();
  // The vertices of the graph are the instance groups, followed by the services.
  const verticesOf = ({ kind, index }: ComponentRef): number[] => {
    if (kind === "quorum") return quorums[index].members.flatMap(verticesOf);
    return kind === "instance" ? [instances[index].group] : kind === "service" ? [groups.length + index] : [];
  };
  const needs: (readonly ComponentRef[])[] = [
    ...ofGroups,
    ...services.map(({ terms }) => terms.flatMap(({ parts }) => parts)),
  ];
  return new Set(
    cyclesOf(needs.map((parts) => parts.flatMap(verticesOf))).flatMap((cycle) =>
      cycle.flatMap((vertex) => ofGroups[vertex] ?? []).filter((need) => cycle.includes(verticesOf(need)[0])),
    ),
  );
}
