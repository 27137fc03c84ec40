/** Measures by how much a cluster or host falls short of the CPU and memory that its instances need. */

import { INSTANCE_RUNNING } from "../../engine/state/phases.ts";
import type { ClusterState } from "../../engine/state/state.ts";
import type { Model } from "../../model/model.ts";
import { hostsAllowedByAffinity } from "../../model/structure/host-roles.ts";
import { sumBy } from "../../statistics/sum.ts";
import type { ShortageFigures } from "../wording/overload-catalog.ts";
import type { NeededInstancesAndClusters } from "./needed-parts.ts";

export interface CapacityShortage extends ShortageFigures {
  readonly cluster: string;
}

/** The rounding tolerance: demand may exceed capacity by this fraction without counting as a shortage. */
const ROUNDING = 1e-9;

/**
 * Returns the cores and memory that `hosts` provide, and the amounts that `instances` need. `model` must come
 * from `withPeakCpuDemand`. The need depends on whether the cluster simulates contention:
 * - Without contention: total reservations.
 * - With contention: max(total reservations, total demand).
 */
export function demandAndCapacityOf(
  model: Model,
  cluster: number,
  hosts: readonly number[],
  instances: readonly number[],
) {
  const groups = instances.map((instance) => model.groups[model.instances[instance].group]);
  const contends = model.clusters[cluster].overload !== undefined;
  return {
    needed_cores: Math.max(
      sumBy(groups, ({ reservedCpu }) => reservedCpu),
      contends ? sumBy(groups, ({ cpu, demand }) => cpu * demand.mean) : 0,
    ),
    cores: sumBy(hosts, (host) => model.hosts[host].cores),
    needed_bytes: Math.max(
      sumBy(groups, ({ reservedMemory }) => reservedMemory),
      contends ? sumBy(groups, ({ neededMemory }) => neededMemory) : 0,
    ),
    capacity_bytes: sumBy(hosts, (host) => model.hosts[host].memory),
  };
}

/**
 * Returns the capacity shortage that explains why services fare worse in the state `actual` than in `ample`,
 * which is the same site with larger hosts. It reports the first of these that applies:
 * - A cluster is too small.
 * - Needed instances fit on no host.
 * - The host of a needed instance is overloaded. If several are, the worst is reported.
 */
export function explainCapacityShortage(
  model: Model,
  needed: NeededInstancesAndClusters,
  actual: ClusterState,
  ample: ClusterState,
): CapacityShortage | undefined {
  const running = (cluster: number) =>
    model.clusters[cluster].instances.filter((instance) => ample.phase[instance] === INSTANCE_RUNNING);
  const ofClusters = needed.clusters.flatMap((cluster) => {
    const hosts = hostsAllowedByAffinity(model, model.clusters[cluster]).filter((host) =>
      actual.isServing(host),
    );
    return excessOf(
      model.clusters[cluster].name,
      demandAndCapacityOf(model, cluster, hosts, running(cluster)),
    );
  });
  const unplaced = needed.clusters.flatMap((cluster) => {
    const { length } = running(cluster).filter(
      (instance) => needed.instances.has(instance) && actual.phase[instance] !== INSTANCE_RUNNING,
    );
    return length === 0 ? [] : { cluster: model.clusters[cluster].name, unplaced: length };
  });
  const used = new Set([...needed.instances].map((instance) => actual.hostOf[instance]));
  const ofHosts = [...used]
    .filter((host) => host >= 0 && actual.isServing(host))
    .flatMap((host) => {
      const { name, cluster } = model.hosts[host];
      const load = demandAndCapacityOf(model, cluster, [host], actual.instancesOn(host));
      return excessOf(model.clusters[cluster].name, load).map((excess) => ({ ...excess, host: name }));
    })
    .sort((a, b) => bottleneckUtilizationOf(b) - bottleneckUtilizationOf(a));
  return [...ofClusters, ...unplaced, ...ofHosts][0];
}

/**
 * Returns a list with one `CapacityShortage` if CPU or memory is short, and otherwise an empty list. The
 * entry has the needed and available amounts of only the resources that are short.
 */
function excessOf(cluster: string, load: ReturnType<typeof demandAndCapacityOf>): CapacityShortage[] {
  const { needed_cores, cores, needed_bytes, capacity_bytes } = load;
  const cpu = needed_cores > cores * (1 + ROUNDING) && { needed_cores, cores };
  const memory = needed_bytes > capacity_bytes * (1 + ROUNDING) && { needed_bytes, capacity_bytes };
  return cpu || memory ? [{ cluster, ...cpu, ...memory }] : [];
}

/**
 * Returns the utilization of CPU or of memory, whichever is higher. Utilization is the needed amount divided
 * by the available amount.
 */
export function bottleneckUtilizationOf({
  needed_cores = 0,
  cores = 1,
  needed_bytes = 0,
  capacity_bytes = 1,
}: ShortageFigures): number {
  return Math.max(needed_cores / cores || 0, needed_bytes / capacity_bytes || 0);
}
