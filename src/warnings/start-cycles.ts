/** Warns about what workloads need in order to start. */
import { cyclesOf } from "../kernel/cycles.ts";
import type { Model } from "../model/model.ts";
import type { Part } from "../model/services.ts";
import type { PodCluster } from "./pod-clusters.ts";
import type { ScenarioFinding } from "./warning.ts";

export function startCycles(model: Model, { workloads }: PodCluster): ScenarioFinding[] {
  const { groups, services, quorums, instances } = model;
  if (!workloads.some(({ workload }) => workload.startNeeds)) return [];
  // The vertices of the graph are the instance groups, followed by the services.
  const verticesOf = ({ kind, index }: Part): number[] => {
    if (kind === "quorum") return quorums[index].members.flatMap(verticesOf);
    return kind === "instance" ? [instances[index].group] : kind === "service" ? [groups.length + index] : [];
  };
  const needs: (readonly Part[])[] = [
    ...groups.map(({ workload }) => workload?.startNeeds ?? []),
    ...services.map(({ terms }) => terms.flatMap(({ parts }) => parts)),
  ];
  const circular = new Set(cyclesOf(needs.map((parts) => parts.flatMap(verticesOf))).flat());
  return workloads
    .filter(({ group }) => circular.has(group))
    .map(({ path }) => ({
      code: "start-cycle",
      parts: [String(path.at(-1))],
      path: [...path, "needsToStart"],
    }));
}

/** Finds the workloads that need a DaemonSet through a service, which ignores the nodes of its pods. */
export function agentsBehindServices(
  { groups, services, instances }: Model,
  { workloads }: PodCluster,
): ScenarioFinding[] {
  return workloads.flatMap(({ workload, path }): ScenarioFinding[] => {
    const agent = (workload.startNeeds ?? [])
      .flatMap(({ kind, index, isForNewPods }) =>
        kind === "service" && !isForNewPods ? services[index].terms : [],
      )
      .flatMap(({ parts: [first] }) =>
        first?.kind === "instance" ? groups[instances[first.index].group] : [],
      )
      .find((group) => group.workload?.isDaemon);
    return agent
      ? [
          {
            code: "agent-behind-service",
            parts: [String(path.at(-1)), agent.name],
            path: [...path, "needsToStart"],
          },
        ]
      : [];
  });
}
