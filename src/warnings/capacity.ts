/**
 * Computes the capacity of a cluster, the demand of its instances, and the effect of losing its largest
 * host.
 */

import { sampledPlacements } from "../engine/failure-tests/sampled-placements.ts";
import type { Cluster } from "../model/clusters.ts";
import type { Model } from "../model/model.ts";
import { hostsAllowedByAffinity } from "../model/structure/host-roles.ts";
import { sumBy } from "../statistics/sum.ts";
import { groupByKey } from "../text/format/grouped.ts";

/**
 * The capacity of a cluster and the demand on it. The capacity excludes what the platform reserves and hosts
 * that cannot run instances.
 */
export interface ClusterCapacityAndDemand {
  readonly name: string;
  readonly platform: string;
  readonly hosts: number;
  readonly cores: number;
  readonly memory_bytes: number;
  /** The total configured vCPUs and memory of the cluster's instances, whether reserved or not. */
  readonly asked_vcpus: number;
  readonly asked_memory_bytes: number;
}

/** The effect of losing one host of a cluster. */
export interface HostLossImpact {
  readonly host: string;
  readonly memory_bytes: number;
  /** The number of instances that cannot be placed if this host is lost. */
  readonly homeless: number;
}

export function clusterCapacityAndDemand(model: Model, cluster: Cluster): ClusterCapacityAndDemand {
  const hosts = hostsAllowedByAffinity(model, cluster).map((host) => model.hosts[host]);
  const groups = cluster.instances.map((instance) => model.groups[model.instances[instance].group]);
  return {
    name: cluster.name,
    platform: cluster.platform,
    hosts: hosts.length,
    cores: sumBy(hosts, ({ cores }) => cores),
    memory_bytes: sumBy(hosts, ({ memory }) => memory),
    asked_vcpus: sumBy(groups, ({ cpu }) => cpu),
    asked_memory_bytes: sumBy(groups, ({ memory }) => memory),
  };
}

/**
 * The maximum number of hosts whose loss is tested in one cluster. If several hosts tie for the most memory,
 * one host of each kind is tested; see `largestOf`.
 */
const KINDS_MAX = 4;
/** The number of placements in which the loss of a host is tested. */
const PLACEMENTS = 4;

/**
 * Returns, for each cluster, the effect of losing its host with the most memory. If several hosts tie, the
 * worst effect is used. Hosts that are VMs are considered only in Kubernetes clusters. The entry is undefined
 * if the cluster has no instances or fewer than two hosts to consider.
 */
export function impactsOfLosingLargestHost(model: Model): (HostLossImpact | undefined)[] {
  const largest = model.clusters.map((cluster) => largestOf(model, cluster));
  // Kubernetes clusters whose nodes are VMs are tested in a separate pass, because removing a physical host
  // in the same pass could remove additional nodes.
  const [physical, nested] = [false, true].map((isNested) =>
    worstLosses(
      model,
      largest.map((hosts, i) =>
        (model.clusters[i].kubernetes !== undefined &&
          model.clusters[i].hosts.some((host) => model.hosts[host].nestedIn !== undefined)) === isNested
          ? hosts
          : [],
      ),
    ),
  );
  return physical.map((loss, i) => loss ?? nested[i]);
}

/** Returns, for each cluster, the worst effect of losing one of its hosts in `largest`. */
function worstLosses(model: Model, largest: readonly (readonly number[])[]): (HostLossImpact | undefined)[] {
  const worst: (HostLossImpact | undefined)[] = largest.map(() => undefined);
  // Disable admission control, because the capacity that it reserves is meant for exactly the host failure
  // being tested.
  const clusters = model.clusters.map((cluster, i) => ({
    ...cluster,
    // Scheduling pods is slow, so it is skipped in a cluster that is not being tested.
    instances: cluster.kubernetes !== undefined && largest[i].length === 0 ? [] : cluster.instances,
    admission: { ...cluster.admission, policy: "none" as const },
  }));
  for (let turn = 0; largest.some(({ length }) => turn < length); turn++) {
    // Remove a host of every cluster at once. The clusters do not affect each other, because none places
    // instances on another cluster's hosts.
    const hosts = model.hosts.map((host, i) =>
      largest[host.cluster][turn] === i ? { ...host, joins: model.horizon } : host,
    );
    const placements = sampledPlacements({ ...model, clusters, hosts }, PLACEMENTS);
    for (const [i, { name: cluster, instances }] of clusters.entries()) {
      if (turn >= largest[i].length) continue;
      const { name, memory } = model.hosts[largest[i][turn]];
      const homeless = Math.min(
        ...placements.map((hostOf) => sumBy(instances, (vm) => Number(hostOf[vm] < 0))),
      );
      if (homeless > (worst[i]?.homeless ?? -1))
        worst[i] = { host: name.slice(cluster.length + 1), memory_bytes: memory, homeless };
    }
  }
  return worst;
}

/**
 * Returns up to `KINDS_MAX` of the hosts that tie for the most memory, one of each kind. Two hosts are of the
 * same kind if they have the same CPUs and the same count from `confinedInstanceCounts`. Hosts with the
 * highest count come first.
 */
function largestOf(model: Model, cluster: Cluster): number[] {
  const { hosts } = model;
  const candidates = hostsAllowedByAffinity(model, cluster).filter(
    (host) =>
      (hosts[host].nestedIn === undefined || cluster.kubernetes !== undefined) &&
      hosts[host].joins === undefined,
  );
  if (candidates.length < 2 || cluster.instances.length === 0) return [];
  const most = candidates.reduce((memory, host) => Math.max(memory, hosts[host].memory), 0);
  const largest = candidates.filter((host) => hosts[host].memory === most);
  const confined = confinedInstanceCounts(model, candidates);
  largest.sort(
    (a, b) =>
      confined[b] - confined[a] ||
      hosts[b].cores - hosts[a].cores ||
      hosts[b].cpuClass - hosts[a].cpuClass ||
      (hosts[a].name < hosts[b].name ? -1 : 1),
  );
  return groupByKey(largest, (host) => `${confined[host]} ${hosts[host].cores} ${hosts[host].cpuClass}`)
    .slice(0, KINDS_MAX)
    .map(([, [host]]) => host);
}

/**
 * Estimates how many instances the hard placement rules confine to each host in `members`, and returns the
 * numbers by host index. Each rule's instances are divided evenly among its failure domains, and then among
 * the hosts of each domain.
 */
export function confinedInstanceCounts({ hosts, rules }: Model, members: readonly number[]): Float64Array {
  const confined = new Float64Array(hosts.length);
  const hard = rules.filter(
    ({ must, placeOfHost }) => must && members.some((host) => placeOfHost[host] >= 0),
  );
  for (const [table, same] of groupByKey(hard, (rule) =>
    rule.kind === "pin" ? rule.allowed : rule.placeOfHost,
  )) {
    const instances = sumBy(same, (rule) => rule.instances.length);
    const covered = members.filter((host) => table[host] >= (same[0].kind === "pin" ? 1 : 0));
    const places = groupByKey(covered, (host) => table[host]);
    for (const [, inPlace] of places)
      for (const host of inPlace) confined[host] += instances / places.length / inPlace.length;
  }
  return confined;
}
