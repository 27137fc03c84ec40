/** Nesting: which instances of other clusters the hosts of a cluster are. */
import type { Distribution } from "../../kernel/distributions.ts";
import type { Instances } from "../schema/instances.ts";
import type { Reference } from "../schema/reference.ts";
import type { Scenario } from "../schema/scenario.ts";
import type { Compilation } from "./compilation.ts";
import { groupsOf } from "./groups.ts";
import { reach } from "./reach.ts";

/** What a nested host is. */
export interface Nest {
  /** Index into `Model.instances`. */
  readonly instance: number;
  readonly cpu: number;
  /** Bytes. */
  readonly memory: number;
  /** From power-on to doing its work, s. */
  readonly start: Distribution;
}

interface NestGroup {
  readonly cluster: string;
  readonly name: string;
  readonly given: Instances;
  /** Index of its first instance. */
  readonly first: number;
}

/**
 * Groups by `cluster/group`, and by `group` alone where no other has that name. Instances are numbered through all clusters, in the
 * order in which they are written.
 */
export function nestGroups(scenario: Scenario): ReadonlyMap<string, NestGroup | undefined> {
  const known = new Map<string, NestGroup | undefined>();
  let next = 0;
  for (const cluster of Object.keys(scenario.clusters)) {
    for (const { name, given } of groupsOf(scenario, cluster)) {
      const group = { cluster, name: `${cluster}/${name}`, given, first: next };
      next += given.count;
      known.set(group.name, group);
      known.set(name, known.has(name) ? undefined : group);
    }
  }
  return known;
}

/** What the hosts of a cluster are that are instances; nothing for what `checkNesting` reports. */
export function nestsOf({ nestGroups }: Compilation, references: readonly Reference[]): readonly Nest[] {
  return references.flatMap(({ names: [name] }) => {
    const group = nestGroups.get(name);
    if (group === undefined) return [];
    const { count, cpu, memory, start } = group.given;
    return Array.from({ length: count }, (_, i) => ({ instance: group.first + i, cpu, memory, start }));
  });
}

/** Each group can be the hosts of one cluster only, and no cluster runs on itself, directly or through others. */
export function checkNesting(compilation: Compilation): void {
  const { nestGroups, scenario } = compilation;
  const users = new Map<NestGroup, string>();
  for (const [cluster, { hosts }] of Object.entries(scenario.clusters))
    for (const { names, path } of Object.values(hosts).flatMap(({ instances = [] }) => instances)) {
      const group = nestGroups.get(names[0]);
      const user = group && users.get(group);
      if (group === undefined) {
        const known = [...nestGroups.keys()].filter(
          (name) => name.includes("/") && !name.startsWith(`${cluster}/`),
        );
        compilation.reportUnknown(path, "instance group", names[0], known);
      } else if (user !== undefined) {
        const message = `the instances of ${JSON.stringify(group.name)} are already the hosts of cluster ${user}`;
        compilation.report(path, message);
      } else users.set(group, cluster);
    }
  const outer = (cluster: string) =>
    [...users].flatMap(([group, user]) => (user === cluster ? [group.cluster] : []));
  for (const cluster of Object.keys(scenario.clusters))
    if (reach(outer(cluster), outer).has(cluster))
      compilation.report(
        ["clusters", cluster, "hosts"],
        "circular dependency: the cluster runs on itself, directly or indirectly",
      );
}
