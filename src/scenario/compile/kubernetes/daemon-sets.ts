/** Gives each DaemonSet one replica for each of its nodes. */
import type { Scenario } from "../../schema/scenario.ts";
import type { AnyInstanceGroupSpec } from "../../schema/workloads.ts";
import type { Compilation } from "../compilation.ts";
import { resolveHostsAndDomains } from "../rules.ts";

const isDaemonSet = ({ workload }: AnyInstanceGroupSpec): boolean => workload?.kind === "DaemonSet";

export function hasDaemonSets({ clusters }: Scenario): boolean {
  return Object.values(clusters).some(({ instances = {} }) => Object.values(instances).some(isDaemonSet));
}

/**
 * Returns a copy of the scenario in which each DaemonSet has one replica for each node on which it may run.
 * Call this after the clusters have been added to `compilation`.
 */
export function withDaemonSetReplicaCounts(compilation: Compilation): Scenario {
  const { scenario } = compilation;
  const clusters = compilation.clusters.map(({ name, hosts }) => {
    const scope = { cluster: name, hosts, closed: [] };
    const groups = Object.entries<AnyInstanceGroupSpec>(scenario.clusters[name].instances ?? {}).map(
      ([key, spec]) => {
        if (!isDaemonSet(spec)) return [key, spec];
        const named = spec.in?.only?.flatMap(
          (place) => resolveHostsAndDomains(compilation, scope, place)?.hosts ?? [],
        );
        const count = new Set(named).size || hosts.length;
        return [key, { ...spec, count, workload: { ...spec.workload, count } }];
      },
    );
    return [name, { ...scenario.clusters[name], instances: Object.fromEntries(groups) }];
  });
  return { ...scenario, clusters: Object.fromEntries(clusters) };
}
