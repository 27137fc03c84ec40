/** What the VMs of a cluster need, and what its hosts offer before and after each failure. */

import { withPeakCpuDemand } from "../../engine/failure-tests/peak-load-test.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import type { ExportedVmTotal, ExportedVmTotalKind } from "../../scenario/schema/exported.ts";
import { ASSUMED_DISK_BYTES } from "../../scenario/schema/instances.ts";
import type { StorageSpec } from "../../scenario/schema/storage.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { hostSetsWithConfinedInstances } from "../../warnings/overload/overload.ts";
import { type RebuildDiskRequirement, rebuildDiskRequirement } from "../../warnings/platform-needs.ts";
import {
  type ClusterToSize,
  findClusterInModel,
  type HostCountDesign,
  isGrowthGroup,
  locationLossesToSurvive,
  vmHostsOf,
} from "./design.ts";
import { machinesOf, runsVms, type SizedMachine } from "./machines.ts";

export type SizingResource = keyof SizedMachine["free"];

/**
 * The demand for one resource (`need`) and the capacity that remains after a failure (`left`). For threads,
 * the demand is in vCPUs.
 */
export interface ResourceBalance {
  readonly resource: SizingResource;
  /** A name for what has failed, such as "2 hosts" or a location. It is absent for normal operation. */
  readonly lost?: string;
  /**
   * The number of hosts to which an affinity rule confines the VMs whose demand is in `need`. It is absent if
   * `need` covers the whole cluster.
   */
  readonly tiedTo?: number;
  readonly need: number;
  readonly left: number;
}

/**
 * The kinds of exported VMs that are not simulated, but for which a design must provide compute or disk
 * space.
 */
export const UNSIMULATED_VM_KINDS = {
  compute: ["placeholders", "unsized", "reduced"],
  data: ["stopped", "templates", "unsized", "replicas"],
} as const satisfies Record<string, readonly ExportedVmTotalKind[]>;

/**
 * Returns the totals of the exported VMs of the given `kinds` that need capacity. The kinds "placeholders"
 * and "replicas" need capacity only after a disaster, so they count for a design but not for the baseline.
 */
export function vmTotalsNeedingCapacity(
  { resolved }: HostCountDesign,
  { name, terms }: ClusterToSize,
  kinds: readonly ExportedVmTotalKind[],
): ExportedVmTotal[] {
  const totals = resolved.scenario.exported?.[name] ?? {};
  const isReserved = terms !== undefined && totals.placeholders?.keep !== false;
  return kinds
    .filter((kind) => isReserved || (kind !== "placeholders" && kind !== "replicas"))
    .flatMap((kind) => totals[kind] ?? [])
    .filter(({ keep = true }) => keep || terms === undefined);
}

/** Returns the group of each of `vms`. */
export function groupsOfVms({ groups, instances }: Model, vms: readonly number[]): InstanceGroup[] {
  return vms.map((vm) => groups[instances[vm].group]);
}

/**
 * Returns a function that gives the real vCPU count of a VM. The model caps a VM's vCPUs at the cores of the
 * largest host. For a VM at that cap, the function returns the VM's vCPU count in today's site, if that is
 * larger.
 */
export function realVcpuCountFinder(model: Model, sized: ClusterToSize): (group: InstanceGroup) => number {
  const most = Math.floor(
    Math.max(
      ...new Set(vmHostsOf(model, findClusterInModel(model, sized)).map((host) => model.hosts[host].cores)),
    ),
  );
  return ({ name, cpu }) => (cpu === most ? Math.max(cpu, sized.vcpus.get(name) ?? 0) : cpu);
}

/**
 * Compares demand with capacity for each resource and each failure that the cluster must survive. The
 * comparison covers the whole cluster, and each set of hosts to which affinity rules confine some VMs.
 */
export function resourceBalancesOf(design: HostCountDesign, sized: ClusterToSize): ResourceBalance[] {
  const model = withPeakCpuDemand(design.model);
  const { failures } = sized;
  const cluster = findClusterInModel(model, sized);
  const free = new Map(
    machinesOf(design, sized)
      .filter(runsVms)
      .map((machine) => [machine.host, machine.free]),
  );
  // The first subset is the whole cluster. Each further subset is a smaller set of hosts, with the VMs that
  // affinity rules confine to them.
  const subsets = hostSetsWithConfinedInstances(model, [...free.keys()], cluster.instances).filter(
    ({ hosts }, i) => i === 0 || hosts.length < free.size,
  );
  const locations = locationLossesToSurvive(model, cluster);
  const isDoomed = ([vm]: readonly number[]): boolean =>
    (sized.pinnedTo.get(groupsOfVms(model, [vm])[0].name) ?? 0) <= failures;
  const needOf = needCounter({ ...design, model }, sized);
  return (["memory", "cores", "threads"] as const).flatMap((resource) =>
    subsets.flatMap(({ hosts, instances }, i) => {
      const sizeOf = (host: number): number => free.get(host)?.[resource] ?? 0;
      const largest = hosts.toSorted((a, b) => sizeOf(b) - sizeOf(a)).slice(0, failures);
      // A subset is skipped if today's affinity rules already confine its VMs to so few hosts that they
      // cannot survive the failures. A larger cluster would not help them.
      if (i > 0 && hosts.length <= failures && isDoomed(instances)) return [];
      const losses = [
        ...(failures > 0 ? [{ name: formatCountWithNoun(failures, "host"), hosts: new Set(largest) }] : []),
        ...locations.filter((lost) => hosts.some((host) => !lost.hosts.has(host))),
        { name: undefined, hosts: new Set<number>() },
      ];
      return losses.map((lost) => {
        // VMs whose allowed hosts are all lost cannot restart, so they need no capacity.
        const stranded = new Set(
          subsets
            .slice(1)
            .flatMap((each) =>
              (i === 0 || each.hosts !== hosts) && each.hosts.every((host) => lost.hosts.has(host))
                ? each.instances
                : [],
            ),
        );
        return {
          resource,
          lost: lost.name,
          tiedTo: i > 0 ? hosts.length : undefined,
          need: needOf(
            instances.filter((vm) => !stranded.has(vm)),
            i === 0,
          )[resource],
          left: sumBy(hosts, (host) => (lost.hosts.has(host) ? 0 : sizeOf(host))),
        };
      });
    }),
  );
}

/**
 * Returns a function that sums the demand of `vms`. Its argument `isWhole` says that `vms` lists every VM of
 * the cluster. In that case, the sum also includes the exported VMs that are not simulated.
 */
function needCounter(
  design: HostCountDesign,
  sized: ClusterToSize,
): (vms: readonly number[], isWhole: boolean) => SizedMachine["free"] {
  const { model, resolved } = design;
  const isLimited = resolved.scenario.clusters[sized.name].overcommit.memory < Infinity;
  const vcpusOf = realVcpuCountFinder(model, sized);
  const growth = sized.terms?.growth ?? 0;
  const others = vmTotalsNeedingCapacity(design, sized, UNSIMULATED_VM_KINDS.compute);
  const own = groupsOfVms(model, findClusterInModel(model, sized).instances);
  // VMs that are not simulated are assumed to be as busy as the cluster's simulated VMs. For a standby or
  // empty cluster, they are assumed to be as busy as the VMs of the whole site.
  const peers =
    own.length > 0 && !sized.standby
      ? own
      : groupsOfVms(model, [...model.instances.keys()]).filter(({ workload }) => !workload);
  const busy = sumBy(peers, ({ cpu, demand }) => cpu * demand.mean) / sumBy(peers, ({ cpu }) => cpu) || 0;
  const added = {
    vcpus:
      (1 + growth) * sumBy(others, ({ cpu }) => cpu) +
      growth * sumBy(own, (group) => vcpusOf(group) - group.cpu),
    memory: (1 + growth) * sumBy(others, ({ memory }) => memory),
  };
  return (vms, isWhole) => {
    const groups = groupsOfVms(model, vms);
    const { vcpus, memory } = isWhole ? added : { vcpus: 0, memory: 0 };
    return {
      memory: memory + sumBy(groups, (group) => Math.max(group.reservedMemory, isLimited ? 0 : group.memory)),
      cores:
        vcpus * busy +
        Math.max(
          sumBy(groups, (group) => group.guaranteedCpu),
          sumBy(groups, (group) => vcpusOf(group) * group.demand.mean),
        ),
      threads: vcpus + sumBy(groups, vcpusOf),
    };
  };
}

/**
 * Returns two balances of `resource` for a whole cluster: one in normal operation, and one after the failure
 * that is worst for that resource.
 */
export function normalAndWorstBalances(
  balances: readonly ResourceBalance[],
  resource: SizingResource,
): [before: ResourceBalance, after: ResourceBalance] {
  const own = balances.filter((each) => each.resource === resource && each.tiedTo === undefined);
  return [own[own.length - 1], own.reduce((a, b) => (b.need * a.left > a.need * b.left ? b : a))];
}

export type StorageKind = "distributed" | "local" | "array";

function dataPlaceOf({ stores }: Model, { storage, store }: InstanceGroup): StorageKind | undefined {
  if (storage === "ephemeral") return undefined;
  if (storage === "local") return "local";
  return stores[store]?.kind === "replicated" ? "distributed" : "array";
}

/**
 * Returns the bytes of VM data on each kind of storage. They include stopped VMs, templates and growth, but
 * not the storage's redundant copies.
 */
export function dataBytesByStorage(
  design: HostCountDesign,
  sized: ClusterToSize,
): Record<StorageKind, number> {
  const { model, resolved } = design;
  const { growth = 0, keepsArrays = true } = sized.terms ?? {};
  const data = { distributed: 0, local: 0, array: 0 };
  for (const group of groupsOfVms(model, findClusterInModel(model, sized).instances)) {
    const place = dataPlaceOf(model, group);
    if (place !== undefined && !isGrowthGroup(sized, group)) data[place] += (1 + growth) * group.disk;
  }
  const usual = usualPlaceOf(resolved.scenario.clusters[sized.name].storage, data);
  for (const { disk = 0, onArrays = 0, unknownDisks = 0 } of vmTotalsNeedingCapacity(
    design,
    sized,
    UNSIMULATED_VM_KINDS.data,
  )) {
    const staying = keepsArrays ? Math.min(disk, onArrays) : 0;
    data.array += (1 + growth) * staying;
    data[usual] += (1 + growth) * (disk - staying + unknownDisks * ASSUMED_DISK_BYTES);
  }
  return data;
}

/**
 * Returns the kind of storage that is assumed to hold the data of unsimulated VMs. `data` has the bytes of
 * the simulated VMs on each kind.
 */
function usualPlaceOf(storage: StorageSpec, data: Record<StorageKind, number>): StorageKind {
  if (storage.store || data.distributed > 0) return "distributed";
  return storage.name === "local" || data.local > 0 ? "local" : "array";
}

/**
 * Returns the disk capacity that the distributed datastore needs to hold all of its data after the loss of
 * `failures` hosts.
 */
export function requiredDatastoreCapacity(
  design: HostCountDesign,
  sized: ClusterToSize,
  failures = sized.failures,
): RebuildDiskRequirement {
  const plan = {
    data: dataBytesByStorage(design, sized).distributed,
    fillMax: 1 - (sized.terms?.headroom ?? 0),
  };
  return rebuildDiskRequirement(
    design.resolved,
    design.model,
    findClusterInModel(design.model, sized),
    failures,
    plan,
  );
}
