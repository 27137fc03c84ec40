/** The dependencies of hosts, failure domains, instances and clusters, apart from those on datastores. */
import type { Cluster } from "../../clusters.ts";
import type { DomainRequirement } from "../../domains.ts";
import type { FailureEffect } from "../../effects.ts";
import { backingVmOf } from "../../hosts.ts";
import type { PodStartDependency } from "../../kubernetes.ts";
import type { Model } from "../../model.ts";
import type { SiteConnections } from "./connections.ts";
import { allOf, atLeast, type Dependency } from "./dependency.ts";
import type { NodeNumbering } from "./nodes.ts";

const KIND_BY_EFFECT = {
  down: "supply",
  "cut-off": "supply",
  partition: "supply",
  stall: "storage-path",
  isolate: "impairment",
  slow: "impairment",
  unmanage: "impairment",
  "stop-handler": "impairment",
} as const satisfies Record<FailureEffect, Dependency["kind"]>;

export function hostAndDomainDependencies(
  model: Model,
  nodes: NodeNumbering,
  connections: SiteConnections,
): Dependency[] {
  const { hosts, domains, clusters } = model;
  const isWatched = clusters.map((cluster) => hasWatchdog(model, cluster));
  const nodeOf = (domain: number): number => nodes.firstDomain + domain;
  const onDomains = (
    kind: (typeof KIND_BY_EFFECT)[FailureEffect],
    owner: number,
    { need, domains: needed, batteries = [] }: DomainRequirement,
  ): Dependency => ({ kind, ...atLeast(owner, need, needed.map(nodeOf)), batteries: batteries.map(nodeOf) });
  const ofHosts = hosts.flatMap(({ requirements, cluster }, host): Dependency[] => {
    const access = nodes.firstStorageAccess + host;
    const own: Dependency[] = [{ kind: "component", ...allOf(access, [host]) }];
    for (const requirement of requirements) {
      const kind = KIND_BY_EFFECT[requirement.effect];
      own.push(onDomains(kind, kind === "storage-path" ? access : host, requirement));
      if (requirement.effect === "isolate" && isWatched[cluster])
        own.push({ kind: "watchdog", ...atLeast(host, requirement.need, requirement.domains.map(nodeOf)) });
    }
    const vm = backingVmOf(hosts[host]);
    if (vm !== undefined) own.push({ kind: "backing-vm", ...allOf(host, [nodes.firstInstance + vm]) });
    const sites = connections.sitesOf([{ kind: "host", index: host }]);
    return [...own, ...connections.between(host, sites, connections.sitesOfCluster(cluster))];
  });
  // A domain is down while any of its requirements is unmet, whatever the effect on a host would be.
  const ofDomains = domains.flatMap(({ requirements }, domain) =>
    requirements.map((requirement) => onDomains("supply", nodeOf(domain), requirement)),
  );
  const ofServers = domains.flatMap(({ backedBy = [] }, domain) =>
    backedBy.map(({ need, parts }): Dependency => {
      const servers = parts.map((part) => nodes.of(part));
      return { kind: "servers", ...atLeast(nodeOf(domain), need, servers) };
    }),
  );
  return [...ofHosts, ...ofDomains, ...ofServers];
}

export function instanceDependencies(model: Model, nodes: NodeNumbering): Dependency[] {
  const { clusters, groups, instances } = model;
  const ofPods = groups.map(({ workload: { startNeeds = [] } = {} }) => ({
    starts: startNeeds.map((need) => nodes.of(need)),
    agents: servingAgents(model, nodes, startNeeds),
  }));
  const isWatched = clusters.map((cluster) => hasWatchdog(model, cluster));
  const managementOf = (cluster: number): number[] => [nodes.firstService + clusters[cluster].management];
  const dependencies: Dependency[] = [];
  for (const [instance, { group }] of instances.entries()) {
    const owner = nodes.firstInstance + instance;
    const { hangsWithHost, cluster } = groups[group];
    const placed = allOf(owner, [instance]);
    dependencies.push({ kind: hangsWithHost ? "host-with-storage" : "host", ...placed });
    const { starts, agents: ofDaemonSets } = ofPods[group];
    for (const agents of ofDaemonSets) dependencies.push({ kind: "node-agent", ...placed, agents });
    if (starts.length > 0) dependencies.push({ kind: "start", ...allOf(owner, starts) });
    if (isWatched[cluster]) dependencies.push({ kind: "watchdog", ...allOf(owner, managementOf(cluster)) });
  }
  for (const [cluster, { management }] of clusters.entries())
    if (management >= 0)
      dependencies.push({
        kind: "management",
        ...allOf(nodes.firstCluster + cluster, managementOf(cluster)),
      });
  return dependencies;
}

/** Returns, for each DaemonSet that running pods need, the node of its pod on each host. */
function servingAgents(
  { instances }: Model,
  nodes: NodeNumbering,
  needs: readonly PodStartDependency[],
): Map<number, number>[] {
  const byDaemonSet = new Map<number, Map<number, number>>();
  for (const need of needs) {
    if (!need.isForServing || need.node === undefined) continue;
    const { group } = instances[need.index];
    byDaemonSet.set(group, (byDaemonSet.get(group) ?? new Map()).set(need.node, nodes.of(need)));
  }
  return [...byDaemonSet.values()];
}

/**
 * Returns whether the hosts of a cluster can reset themselves. Only those with HA guests arm the watchdog.
 */
function hasWatchdog(model: Model, { recovery, management, instances }: Cluster): boolean {
  if (management < 0 || recovery.selfFenceAfter === Infinity) return false;
  return instances.some((instance) => model.groups[model.instances[instance].group].recovery === undefined);
}
