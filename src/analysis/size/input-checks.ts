/**
 * Checks the inputs of a sizing. Today's site is known to work. If it fails a capacity check, an input is
 * probably wrong.
 */

import { instanceGroupsOf } from "../../scenario/compile/groups.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { formatKeyPath, valueAt } from "../../scenario/paths.ts";
import { ASSUMED_DISK_BYTES } from "../../scenario/schema/instances.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { type ClusterToSize, clustersToSize, type HostCountDesign } from "./design.ts";
import { hostDesignWithChanges } from "./family.ts";
import { hostRestrictedGroupsOf } from "./limited-groups.ts";
import { machinesOf, runsVms } from "./machines.ts";
import type { Sizing } from "./sizing.ts";
import { failedDiskSpaceCheck, failedHeadroomCheck } from "./totals.ts";
import { resourceBalancesOf, UNSIMULATED_VM_KINDS, vmTotalsNeedingCapacity } from "./usage.ts";

/** For each capacity check, the inputs that the user should verify if today's site fails that check. */
const SUSPECTS: Readonly<Record<string, string>> = {
  memory:
    'Check the "memory" of the hosts and VMs. If it is overcommitted today, set "overcommit" in a variant.',
  CPU: 'Check "demand", and the "cpu" and "reserved" of the hosts.',
  disk: 'Check the "disk" of the hosts and VMs. Compression and deduplication are not modeled.',
};

/**
 * Returns the capacity checks that today's clusters fail even in normal operation, with no component down, no
 * growth and no headroom.
 */
export function capacityChecksFailingToday(current: HostCountDesign): NonNullable<Sizing["today_fails"]> {
  // The management plane is removed first, because a vCenter that the import only assumed is not part of
  // today's load.
  const unmanaged = current.model.clusters.flatMap(({ name, platform }) =>
    platform === "vsphere" ? [[formatKeyPath(["clusters", name, "management"]), "none"]] : [],
  );
  const bare = hostDesignWithChanges(current, Object.fromEntries(unmanaged));
  const today = bare instanceof ScenarioError ? current : bare;
  return clustersToSize(today).flatMap((cluster) => {
    const sized = { ...cluster, failures: 0 };
    const normal = resourceBalancesOf(today, sized).filter(
      ({ lost, tiedTo }) => lost === undefined && tiedTo === undefined,
    );
    return [
      ...normal.map((balance) => failedHeadroomCheck(balance, sized)),
      failedDiskSpaceCheck(today, sized),
    ].flatMap((failed) =>
      failed ? { ...failed, cluster: sized.name, suspect: SUSPECTS[failed.check] } : [],
    );
  });
}

/** Returns the number of running VMs whose disk size is unknown, and therefore assumed. */
export function countVmsWithUnknownDisk(
  { resolved: { scenario, written } }: HostCountDesign,
  { name }: ClusterToSize,
): number {
  const unstated = sumBy(instanceGroupsOf(scenario, name), ({ key, spec }) => {
    const group = valueAt(written, ["clusters", name, "instances", key]);
    return group === undefined || spec.isDiskStated ? 0 : spec.count;
  });
  // An import writes the assumed disk size into the estate, so only the `missing-disk-sizes` entry in `gaps`
  // shows that the real size was unknown.
  const isOpen = scenario.gaps?.["missing-disk-sizes"] !== undefined;
  return Math.max(unstated, isOpen ? (scenario.exported?.[name]?.running?.unknownDisks ?? 0) : 0);
}

/** Returns a sentence for each input that decides the number of hosts, but is unknown. */
export function describeUnknownInputs(today: HostCountDesign, clusters: readonly ClusterToSize[]): string[] {
  const { scenario, written } = today.resolved;
  const disks = sumBy(clusters, (sized) => countVmsWithUnknownDisk(today, sized));
  const idle = sumBy(
    clusters.flatMap((sized) => vmTotalsNeedingCapacity(today, sized, UNSIMULATED_VM_KINDS.data)),
    ({ unknownDisks }) => unknownDisks,
  );
  const unsized = sumBy(
    clusters.flatMap((sized) => vmTotalsNeedingCapacity(today, sized, ["unsized"])),
    ({ count }) => count,
  );
  const active = clusters.filter(({ standby }) => !standby);
  const lacksDemand = active.some(
    ({ name }) =>
      valueAt(written, ["clusters", name, "demand"]) === undefined &&
      instanceGroupsOf(scenario, name).every(({ spec }) => !spec.demand),
  );
  const lacksThreads = active.some((sized) =>
    machinesOf(today, sized).some((machine) => runsVms(machine) && !machine.threadsPerCore),
  );
  return [
    scenario.vms &&
      !scenario.exported &&
      "The estate does not list stopped VMs and templates, and may count vSAN's copies as data. Import it again.",
    clusters.some(
      ({ name }) => scenario.exported?.[name]?.running?.count && !scenario.exported[name].largest,
    ) && "The estate does not list its largest VMs, which may not fit on these hosts. Import it again.",
    clusters.some(({ name }) => hostRestrictedGroupsOf(today.resolved, name).length > 0) &&
      "Some of today's hosts cannot run some VMs. A design assumes that all its hosts have the same CPU features, datastores and networks.",
    disks > 0 &&
      `The disk size of ${formatCountWithNoun(disks, "VM")} is unknown, so ${ASSUMED_DISK_BYTES / 1e9} GB per VM is assumed. Set "disk".`,
    idle > 0 &&
      `The exports give no disk size for ${formatCountWithNoun(idle, "stopped VM or placeholder", "stopped VMs or placeholders")}, so ${ASSUMED_DISK_BYTES / 1e9} GB per VM is assumed.`,
    unsized > 0 &&
      `The exports lack the size or the cluster of ${formatCountWithNoun(unsized, "VM")}. The totals include what is known, so check those rows.`,
    (lacksDemand || scenario.gaps?.["peak-load"]) &&
      'The CPU load is assumed or that of one moment. Set "demand" to your peak.',
    lacksThreads &&
      !scenario.gaps?.["threads-as-cores"] &&
      'Each core counts as one thread, unless you set "threadsPerCore".',
  ].filter((sentence) => typeof sentence === "string");
}
