/** Resolves nested clusters, whose hosts are instances of other clusters. */
import type { Distribution } from "../../kernel/distributions.ts";
import type { ComponentReference } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import type { BackingInstanceGroup } from "./groups.ts";
import { reachableFrom } from "./reach.ts";

/** The instance that a nested host runs on. */
export interface BackingInstance {
  /** The index of the instance in `Model.instances`. */
  readonly instance: number;
  readonly cpu: number;
  /** The instance's memory, in bytes. */
  readonly memory: number;
  /** The time from power-on until the instance is ready, in seconds. */
  readonly start: Distribution;
}

/**
 * Returns the instances that serve as the hosts of a nested cluster, given the scenario's `references` to
 * them. Unknown names are skipped, because `checkClusterNesting` reports them.
 */
export function backingInstancesOf(
  { nestGroups }: Compilation,
  references: readonly ComponentReference[],
): readonly BackingInstance[] {
  return references.flatMap(({ names: [name] }) => {
    const group = nestGroups.get(name);
    if (group === undefined) return [];
    const { count, cpu, memory, start } = group.spec;
    return Array.from({ length: count }, (_, i) => ({ instance: group.first + i, cpu, memory, start }));
  });
}

/**
 * Reports unknown instance groups, groups that are used as hosts twice, and clusters that run on themselves,
 * directly or indirectly.
 */
export function checkClusterNesting(compilation: Compilation): void {
  const { nestGroups, scenario } = compilation;
  const users = new Map<BackingInstanceGroup, string>();
  for (const [cluster, { hosts }] of Object.entries(scenario.clusters))
    for (const { names, path } of Object.values(hosts).flatMap(({ instances = [] }) => instances)) {
      const group = nestGroups.get(names[0]);
      const user = group && users.get(group);
      if (group === undefined) {
        const known = [...nestGroups.keys()].filter(
          (name) => name.includes("/") && !name.startsWith(`${cluster}/`),
        );
        compilation.reportUnknown(path, "instance group", names[0], known);
      } else if (scenario.clusters[group.cluster].on.name === "kubernetes") {
        compilation.report(
          path,
          `${JSON.stringify(group.name)} are pods, which cannot be hosts; VMs on Kubernetes need the platform kubevirt`,
        );
      } else if (user !== undefined) {
        const message = `the instances of ${JSON.stringify(group.name)} are already the hosts of cluster ${user}`;
        compilation.report(path, message);
      } else users.set(group, cluster);
    }
  const outer = (cluster: string) =>
    [...users].flatMap(([group, user]) => (user === cluster ? [group.cluster] : []));
  for (const cluster of Object.keys(scenario.clusters))
    if (reachableFrom(outer(cluster), outer).has(cluster))
      compilation.report(
        ["clusters", cluster, "hosts"],
        "circular dependency: the cluster runs on itself, directly or indirectly",
      );
}
