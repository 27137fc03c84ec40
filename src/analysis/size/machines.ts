/** Lists the physical machines of a design, with the capacity that remains after the platform's overhead. */
import { PRODUCTION_SETUPS, platformOverhead } from "../../catalog/production.ts";
import type { Cluster } from "../../model/clusters.ts";
import type { Model } from "../../model/model.ts";
import type { Quorum } from "../../model/quorums.ts";
import { locationsOf } from "../../scenario/compile/domains/domain-graph.ts";
import { valueAt } from "../../scenario/paths.ts";
import { datastoreProductName } from "../../warnings/platform-needs.ts";
import {
  type ClusterToSize,
  findClusterInModel,
  type HostCountDesign,
  hostGroupsOf,
  vmHostsOf,
} from "./design.ts";
import type { HostRole } from "./sizing.ts";

export interface SizedMachine {
  readonly host: number;
  readonly role: HostRole;
  readonly cores: number;
  readonly threadsPerCore: number | undefined;
  readonly sockets: number | undefined;
  readonly memory: number;
  /** The capacity that is left for VMs after the platform's overhead, with memory in bytes. */
  readonly free: { readonly cores: number; readonly threads: number; readonly memory: number };
}

export function runsVms({ role }: { readonly role: HostRole }): boolean {
  return role !== "controller" && role !== "witness";
}

/**
 * Lists the machines of a cluster. Unless a host group states `reserved`, the platform's usual overhead is
 * deducted from its free capacity.
 */
export function machinesOf(
  { resolved: { scenario, written }, model }: HostCountDesign,
  sized: ClusterToSize,
): SizedMachine[] {
  const cluster = findClusterInModel(model, sized);
  const open = new Set(vmHostsOf(model, cluster));
  const setup = PRODUCTION_SETUPS[cluster.platform];
  const datastores = model.stores
    .filter((store) => model.clusters[store.cluster] === cluster)
    .map(datastoreProductName);
  const roleOf = (host: number): HostRole => {
    const isController = cluster.controllers?.includes(host);
    if (!open.has(host)) return cluster.witnesses?.includes(host) && !isController ? "witness" : "controller";
    if (isController) return "compact";
    return sized.standby ? "standby" : "hypervisor";
  };
  return hostGroupsOf(scenario, cluster).flatMap(
    ({ key, spec: { cpu = 0, memory = 0, sockets, threadsPerCore }, members }) => {
      const isStated = valueAt(written, ["clusters", cluster.name, "hosts", key, "reserved"]) !== undefined;
      const used =
        setup && !isStated ? platformOverhead(setup, datastores, { cpu, memory }) : { cpu: 0, memory: 0 };
      return members.map((host) => {
        const cores = Math.max(0, Math.min(model.hosts[host].cores, cpu - Number(used.cpu.toFixed(1))));
        const free = {
          cores,
          threads: cores * (threadsPerCore ?? 1),
          memory: Math.max(0, Math.min(model.hosts[host].memory, memory - used.memory)),
        };
        return { host, role: roleOf(host), cores: cpu, threadsPerCore, sockets, memory, free };
      });
    },
  );
}

/** Returns the quorums of the cluster's control plane. */
export function controlPlaneQuorums({ services, quorums }: Model, { management }: Cluster): Quorum[] {
  return (services[management]?.terms ?? []).flatMap(({ parts }) =>
    parts.flatMap(({ kind, index }) => (kind === "quorum" ? quorums[index] : [])),
  );
}

/**
 * Returns, for each cluster, the number of witness machines to buy. The model represents these witnesses only
 * as locations, not as hosts. A witness that several clusters share is counted for the first of those
 * clusters.
 */
export function witnessCounts(model: Model, clusters: readonly ClusterToSize[]): number[] {
  const counted = new Set<number>();
  return clusters.map((sized) => {
    const cluster = findClusterInModel(model, sized);
    const before = counted.size;
    const occupied = cluster.hosts.flatMap((host) =>
      locationsOf(model.domains, model.hosts[host].requirements),
    );
    const voters = [
      ...controlPlaneQuorums(model, cluster).flatMap(({ members }) => members),
      ...model.stores.flatMap((store) =>
        store.kind === "external" || model.clusters[store.cluster] !== cluster
          ? []
          : (store.arbitration?.witness ?? (store.kind === "replicated" ? store.witnessAt : undefined) ?? []),
      ),
    ];
    for (const { kind, index } of voters)
      if (kind === "domain" && !occupied.includes(index)) counted.add(index);
    return counted.size - before;
  });
}
