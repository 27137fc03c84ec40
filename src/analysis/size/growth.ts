/** Adds VMs to a cluster to represent the planned growth of its load. */

import { instanceGroupsOf } from "../../scenario/compile/groups.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { formatKeyPath, type RawMap, valueAt } from "../../scenario/paths.ts";
import { cpuDemandOf } from "../../scenario/schema/demand.ts";
import type { InstanceGroupSpec } from "../../scenario/schema/instances.ts";
import { sumBy } from "../../statistics/sum.ts";

/**
 * The keys of the two growth groups: one for the VMs of mean size, and one for the single smaller VM that
 * makes up the remainder.
 */
const GROUPS = ["planned-growth", "planned-growth-rest"];

export interface PlannedGrowth {
  readonly patch: RawMap;
  /** The full names of the groups that `patch` adds. */
  readonly groups: readonly string[];
}

/**
 * Returns the patch that raises the cluster's vCPUs, CPU demand, memory and data by the fraction `growth`.
 * The patch adds VMs of the mean size, and one smaller VM for the remainder. If all added VMs had the same
 * size instead, the VMs for a larger `growth` could be easier to place than those for a smaller one.
 */
export function plannedGrowthOf(
  { scenario, written }: ResolvedScenario,
  cluster: string,
  growth: number,
): PlannedGrowth {
  const groups = instanceGroupsOf(scenario, cluster).map(({ spec }) => spec);
  const vms = sumBy(groups, ({ count }) => count);
  const mean = (amount: (spec: InstanceGroupSpec) => number): number =>
    sumBy(groups, (spec) => spec.count * amount(spec)) / vms;
  // The added VMs are put on the distributed datastore if there is one, because only data on that datastore
  // affects the number of hosts.
  const isDistributed = ({ storage = scenario.clusters[cluster].storage }: InstanceGroupSpec): boolean =>
    storage.store !== undefined;
  const stored = groups.find(isDistributed);
  const peak = mean((spec) => {
    const demand = cpuDemandOf(scenario.clusters[cluster], spec);
    return spec.cpu * Math.min(1, demand.mean * (1 + demand.daily));
  });
  const groupOf = (count: number, share: number): RawMap => {
    const each = (amount: (spec: InstanceGroupSpec) => number, unit = 1): number =>
      Math.max(0.001, Number(((share * mean(amount)) / unit).toFixed(3)));
    return {
      count,
      cpu: each(({ cpu }) => cpu),
      memory: `${each(({ memory }) => memory, 2 ** 30)}GiB`,
      disk: `${each((spec) => (stored && !isDistributed(spec) ? 0 : spec.disk), 2 ** 30)}GiB`,
      ...(stored?.storage && { storage: valueAt(written, stored.storage.path) }),
      ...(groups.some(({ demand }) => demand) && {
        demand: `${((100 * peak) / mean(({ cpu }) => cpu)).toFixed(1)}%`,
      }),
    };
  };
  const added = Number((growth * vms).toFixed(6));
  const parts = [
    [Math.floor(added), 1],
    [1, added % 1],
  ].filter(([count, share]) => count * share > 0);
  const entries = parts.map(([count, share], i) => [
    formatKeyPath(["clusters", cluster, "instances", GROUPS[i]]),
    groupOf(count, share),
  ]);
  return { patch: Object.fromEntries(entries), groups: parts.map((_, i) => `${cluster}/${GROUPS[i]}`) };
}
