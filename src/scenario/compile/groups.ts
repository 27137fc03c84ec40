/**
 * Expands the instance groups of a cluster. For example, a group with `per: tenant` in the scenario is copied
 * once for each of the `tenant` services.
 */
import { copyName } from "../copy-names.ts";
import type { InstanceGroupSpec } from "../schema/instances.ts";
import type { Scenario } from "../schema/scenario.ts";
import { declaredItemCount } from "./counts.ts";

/**
 * An instance group after expansion. A group with the scenario key `per`, such as `per: tenant`, expands to
 * one copy for each of those services.
 */
export interface ExpandedInstanceGroup {
  readonly name: string;
  /** The key of the group in the scenario. Unlike `name`, it has no service prefix. */
  readonly key: string;
  readonly spec: InstanceGroupSpec;
  /** The rules that the platform can enforce only by pinning each instance to an availability zone. */
  readonly zoned?: readonly ("apart" | "spread")[];
}

/** What has placement rules: an instance group, or an entry of the cluster's `rules`. */
export interface RuleOwner extends Omit<ExpandedInstanceGroup, "spec"> {
  readonly section?: "rules";
  readonly spec: Pick<InstanceGroupSpec, "count" | "apart" | "spread" | "in" | "prefer">;
}

export function ruleOwnerPath(cluster: string, { section, key }: RuleOwner): string[] {
  return ["clusters", cluster, section ?? "instances", key];
}

/**
 * Returns the names of the services that the entry `name` creates: `tenant`, or with `count` or `per`,
 * `tenant-1`, `tenant-2`, ...
 */
export function expandedServiceNames(scenario: Scenario, name: string): string[] {
  const { count, per } = scenario.services?.[name] ?? {};
  if (count === undefined && per === undefined) return [name];
  return Array.from({ length: serviceCountOf(scenario, name) }, (_, i) => copyName(name, i));
}

/** Returns the number of services that the entry `name` creates. */
export function serviceCountOf(scenario: Scenario, name: string): number {
  const { count, per } = scenario.services?.[name] ?? {};
  return declaredItemCount(scenario, { count, per });
}

/**
 * Returns the instance groups of `cluster` in scenario order. Groups that are copied per service (key `per`)
 * are listed service by service.
 */
export function instanceGroupsOf(scenario: Scenario, cluster: string): ExpandedInstanceGroup[] {
  const entries = Object.entries(scenario.clusters[cluster].instances ?? {});
  return entries.flatMap(([key, spec], i): ExpandedInstanceGroup[] => {
    const { per } = spec;
    if (per === undefined) return [{ name: key, key, spec }];
    const siblings = entries.filter(([, other]) => other.per === per);
    if (siblings[0][0] !== entries[i][0]) return [];
    return expandedServiceNames(scenario, per).flatMap((service) =>
      siblings.map(([name, sibling]) => ({ name: `${service}-${name}`, key: name, spec: sibling })),
    );
  });
}

/** An instance group that can serve as the hosts of a nested cluster. */
export interface BackingInstanceGroup {
  readonly cluster: string;
  readonly name: string;
  readonly spec: InstanceGroupSpec;
  /** The index of the group's first instance in `Model.instances`. */
  readonly first: number;
}

/**
 * Returns all instance groups, keyed both by `cluster/group` and by `group`. An ambiguous short name maps to
 * undefined. Instances are numbered across all clusters in scenario order.
 */
export function backingGroupsByName(
  scenario: Scenario,
): ReadonlyMap<string, BackingInstanceGroup | undefined> {
  const known = new Map<string, BackingInstanceGroup | undefined>();
  let next = 0;
  for (const cluster of Object.keys(scenario.clusters)) {
    for (const { name, spec } of instanceGroupsOf(scenario, cluster)) {
      const group = { cluster, name: `${cluster}/${name}`, spec, first: next };
      next += spec.count;
      known.set(group.name, group);
      known.set(name, known.has(name) ? undefined : group);
    }
  }
  return known;
}

/** Returns the name of the copy of `group` that `per` gives to `service`: `a/db` becomes `a/tenant-1-db`. */
export function groupNameForService(group: string, service: string): string {
  const start = group.indexOf("/") + 1;
  return `${group.slice(0, start)}${service}-${group.slice(start)}`;
}

/** Returns the names of all copies that `per` makes of `group`, which may begin with its cluster. */
export function copiesOfGroup(scenario: Scenario, group: string): string[] {
  return Object.entries(scenario.clusters).flatMap(([cluster, { instances = {} }]) =>
    Object.entries(instances).flatMap(([key, { per }]) =>
      per !== undefined && [key, `${cluster}/${key}`].includes(group)
        ? expandedServiceNames(scenario, per).map((service) => groupNameForService(group, service))
        : [],
    ),
  );
}
