/** Computes the CPU and memory that instances claim on an overloaded host. */
import { sumBy } from "../statistics/sum.ts";
import type { InstanceGroup } from "./instances.ts";
import type { Model } from "./model.ts";
import type { ComponentRef } from "./services.ts";
import { directlyNeededComponents } from "./structure/terms.ts";

/** The resources that an instance can lack. */
export const OVERLOAD_RESOURCES = ["cpu", "memory"] as const;

/** Returns the cores that an instance demands at the peak of the day, without random noise. */
export function peakCpuOf({ cpu, demand }: InstanceGroup): number {
  return cpu * Math.min(1, demand.mean * (1 + Math.abs(demand.daily)));
}

/**
 * Returns the memory, in bytes, that an instance occupies on a host that is not overloaded. This is at least
 * its guaranteed memory, which is never reclaimed.
 */
export function heldMemoryOf({ neededMemory, guaranteedMemory }: InstanceGroup): number {
  return Math.max(neededMemory, guaranteedMemory);
}

/** Returns whether a host of `cluster` would be overloaded if it ran all instances of the cluster. */
export function mayOverloadHost({ clusters, hosts, groups, instances }: Model, cluster: number): boolean {
  if (clusters[cluster].overload === undefined) return false;
  const sizes = instances.map(({ group }) => groups[group]).filter((group) => group.cluster === cluster);
  const cpu = sumBy(sizes, (size) => size.cpu);
  const memory = sumBy(sizes, heldMemoryOf);
  return clusters[cluster].hosts.some((host) => hosts[host].cores < cpu || hosts[host].memory < memory);
}

/**
 * Returns the instances that run the management plane of their own cluster, directly or as the hosts of a
 * nested cluster. These instances are never starved, because with the management plane down, nothing could
 * relieve the overload.
 */
export function instancesRunningOwnManagement(model: Model): Set<number> {
  const found = new Set<number>();
  model.clusters.forEach(({ management, overload }, cluster) => {
    if (management < 0 || overload === undefined) return;
    const seen = new Set<string>();
    const visit = ({ kind, index }: ComponentRef): void => {
      if (seen.has(`${kind} ${index}`)) return;
      seen.add(`${kind} ${index}`);
      directlyNeededComponents(model, { kind, index }).forEach(visit);
      if (kind === "host") {
        const { nestedIn } = model.hosts[index];
        if (nestedIn !== undefined) visit({ kind: "instance", index: nestedIn });
      } else if (kind === "instance") {
        const own = model.groups[model.instances[index].group].cluster;
        if (own === cluster) found.add(index);
        else for (const host of model.clusters[own].hosts) visit({ kind: "host", index: host });
      }
    };
    visit({ kind: "service", index: management });
  });
  return found;
}
