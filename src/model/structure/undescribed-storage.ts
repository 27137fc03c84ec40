/** Finds shared storage that a scenario does not describe. Such storage has no failures of its own. */
import type { Cluster } from "../clusters.ts";
import { type Domain, type DomainRequirement, isAssumedArray, isSoftwareDomain } from "../domains.ts";
import type { Model } from "../model.ts";
import { hostsAllowedByAffinity } from "./host-roles.ts";

type SiteOfModel = Pick<Model, "domains" | "hosts" | "groups" | "instances" | "rules">;

/**
 * Returns the hosts of `cluster` whose instances use shared storage, but for which the scenario describes no
 * storage array. Only physical hosts count, because a nested cluster uses the shared storage of the cluster
 * that it runs in.
 */
export function hostsOnUndescribedStorage(model: SiteOfModel, cluster: Cluster): number[] {
  const { domains, hosts, groups, instances } = model;
  if (cluster.storeOfHost !== undefined) return [];
  if (!cluster.instances.some((instance) => groups[instances[instance].group].storage === "shared"))
    return [];
  const needsArray = (requirements: readonly DomainRequirement[]): boolean =>
    requirements.some(({ effect, domains: needed }) =>
      needed.some((domain) =>
        effect === "stall" ? isDescribed(domains[domain]) : needsArray(domains[domain].requirements),
      ),
    );
  return hostsAllowedByAffinity(model, cluster).filter(
    (host) => hosts[host].nestedIn === undefined && !needsArray(hosts[host].requirements),
  );
}

function isDescribed(storage: Domain): boolean {
  return !isSoftwareDomain(storage) && !isAssumedArray(storage);
}

/** Returns the physical hosts of `cluster`, and those of the clusters in which its nested hosts run. */
export function physicalHostsBeneath(
  model: SiteOfModel & Pick<Model, "clusters">,
  cluster: Cluster,
): number[] {
  const { hosts, clusters, groups, instances } = model;
  const physical: number[] = [];
  const reached = new Set([cluster]);
  for (const each of reached)
    for (const host of each.hosts) {
      const { nestedIn } = hosts[host];
      if (nestedIn === undefined) physical.push(host);
      else reached.add(clusters[groups[instances[nestedIn].group].cluster]);
    }
  return physical;
}
