/** Checks a cluster's total demand against its total capacity, without a simulation. */

import type { Cluster } from "../../model/clusters.ts";
import { hostsForLocalProtection } from "../../model/datastores.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import { type Problem, ScenarioError } from "../../scenario/load/problems.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun, formatExactPercent } from "../../text/format/format.ts";
import { measuredRawSpaceFactor } from "../../warnings/platform-needs.ts";
import { formatTerabytes } from "../../warnings/wording/overload-catalog.ts";
import { gibText, threeDigitNumberText } from "./amounts.ts";
import {
  type ClusterToSize,
  findClusterInModel,
  type HostCountDesign,
  locationLossesToSurvive,
  vmHostsOf,
} from "./design.ts";
import { failedLargestVmsCheck } from "./largest-vms.ts";
import { machinesOf, runsVms } from "./machines.ts";
import type { FailedSizingCheck } from "./sizing.ts";
import {
  dataBytesByStorage,
  groupsOfVms,
  type ResourceBalance,
  requiredDatastoreCapacity,
  resourceBalancesOf,
} from "./usage.ts";

/** The factor by which demand may exceed capacity, to allow for floating-point rounding. */
const ROUNDING = 1 + 1e-9;

/** A cluster that currently has at most this many hosts needs no spare host for rebuilding lost replicas. */
const SMALL_SITE = 3;

/**
 * Returns the first check that `design` fails in a cluster. Adding hosts never makes one of these checks
 * fail, so callers can search by the number of hosts.
 */
export function firstFailedCapacityCheck(
  design: HostCountDesign | ScenarioError,
  sized: ClusterToSize,
): FailedSizingCheck | undefined {
  if (design instanceof ScenarioError) return invalidDesignAsFailedCheck(design);
  const { model } = design;
  return (
    failedStandby(design, sized) ??
    resourceBalancesOf(design, sized)
      .flatMap((balance) => failedHeadroomCheck(balance, sized) ?? [])
      .at(0) ??
    failedLargestVmsCheck(design, sized) ??
    failedRules(model, findClusterInModel(model, sized), sized.separated) ??
    failedDiskSpaceCheck(design, sized) ??
    failedReplicaHostCheck(design, sized)
  );
}

/** Maps the last key in the path of a scenario error to the check that is reported as failed. */
const CHECK_OF_KEY: ReadonlyMap<unknown, FailedSizingCheck["check"]> = new Map([
  ["storage", "replicas"],
  ["apart", "anti-affinity"],
  ["memory", "memory"],
  ["cpu", "CPU"],
] as const);

/**
 * Reports an invalid design as a failed check. Among several problems, it prefers a lack of CPU or memory as
 * the likeliest cause.
 */
export function invalidDesignAsFailedCheck({ problems }: ScenarioError): FailedSizingCheck {
  const checkOf = ({ path }: Problem): FailedSizingCheck["check"] =>
    CHECK_OF_KEY.get(path.split(".").at(-1)) ?? "scenario";
  const problem = problems.find((each) => ["CPU", "memory"].includes(checkOf(each))) ?? problems[0];
  const { path, message } = problem;
  const check = checkOf(problem);
  return { check, reason: `The scenario is invalid at ${path}: ${message.replace(/(?<![.?])$/, ".")}` };
}

function failedStandby(design: HostCountDesign, sized: ClusterToSize): FailedSizingCheck | undefined {
  const { standby, failures, terms } = sized;
  if (standby === undefined) return undefined;
  const factor = 1 + (failures > 0 ? (terms?.growth ?? 0) : 0);
  const machines = machinesOf(design, sized).filter(runsVms);
  const short = (["memory", "cores"] as const).find(
    (key) => factor * standby[key] > ROUNDING * sumBy(machines, (each) => each[key]),
  );
  return (
    short && {
      check: short === "cores" ? "CPU" : short,
      reason: `A standby cluster keeps the ${short} that it has today${factor > 1 ? ", plus growth" : ""}.`,
    }
  );
}

/**
 * Returns a failed check if the demand `need` is too high for the remaining capacity `left`. The limit is:
 * - for threads, `left * vcpuRatio`;
 * - for cores and memory, `left * (1 - headroom)`.
 */
export function failedHeadroomCheck(
  { resource, lost, tiedTo, need, left }: ResourceBalance,
  { terms }: ClusterToSize,
): FailedSizingCheck | undefined {
  const { headroom = 0, vcpuRatio = Infinity } = terms ?? {};
  const isRatio = resource === "threads";
  if (!(need > left * ROUNDING * (isRatio ? vcpuRatio : 1 - headroom))) return undefined;
  const format = (amount: number): string =>
    resource === "memory" ? gibText(amount) : `${threeDigitNumberText(amount)} ${resource}`;
  const needed = isRatio
    ? `${format(need / vcpuRatio)} at ${threeDigitNumberText(vcpuRatio)} vCPUs each`
    : format(need / (1 - headroom)) +
      (headroom > 0 ? ` with ${formatExactPercent(headroom)} of headroom` : "");
  const vms = tiedTo ? `The VMs that are tied to ${formatCountWithNoun(tiedTo, "host")}` : "The VMs";
  const cause = lost ? `the loss of ${lost}` : "the platform";
  return {
    check: resource === "memory" ? "memory" : "CPU",
    reason: `${vms} need ${needed}, but ${cause} leaves ${format(left)}.`,
  };
}

/**
 * Checks that there is a separate host for each VM under an anti-affinity rule. If the rule is mandatory and
 * the VMs can migrate, one more host is needed to receive a VM during a drain.
 */
function failedRules(
  model: Model,
  cluster: Cluster,
  separated: readonly string[],
): FailedSizingCheck | undefined {
  const hosts = vmHostsOf(model, cluster).length;
  for (const { must, group, count } of rulesOverHosts(model, cluster, separated)) {
    const needsSpare = must && group.migratable;
    if (hosts < count + Number(needsSpare))
      return {
        check: "anti-affinity",
        reason: `The ${count} VMs of ${group.name} need separate hosts${needsSpare ? ", and a drain needs one more" : ""}.`,
      };
  }
  return undefined;
}

/**
 * Returns the instance groups whose soft anti-affinity rule needs every host, so that draining any host
 * violates the rule.
 */
export function groupsColocatedByPatching(model: Model, sized: ClusterToSize): string[] {
  const cluster = findClusterInModel(model, sized);
  const hosts = vmHostsOf(model, cluster).length;
  return rulesOverHosts(model, cluster, sized.separated)
    .filter(({ must, count }) => !must && hosts > 1 && count >= hosts)
    .map(({ group }) => group.name);
}

/**
 * Returns the placement rules that keep a group's VMs on different hosts of `cluster`, for the groups named
 * in `separated`.
 */
function rulesOverHosts(
  model: Model,
  cluster: Cluster,
  separated: readonly string[],
): { must: boolean; group: InstanceGroup; count: number }[] {
  const open = vmHostsOf(model, cluster);
  return model.rules.flatMap(({ kind, must, instances, placeOfHost }) => {
    const group = model.groups[model.instances[instances[0]]?.group];
    if (kind === "pin" || !separated.includes(group?.name) || model.clusters[group?.cluster] !== cluster)
      return [];
    const isOverHosts = new Set(open.map((host) => placeOfHost[host])).size === open.length;
    return isOverHosts ? { must, group, count: instances.length } : [];
  });
}

/**
 * Returns a failed check if the distributed datastore or the hosts' local disks cannot hold the VMs' data.
 */
export function failedDiskSpaceCheck(
  design: HostCountDesign,
  sized: ClusterToSize,
): FailedSizingCheck | undefined {
  const { model } = design;
  const { holders, needed, left = Infinity } = requiredDatastoreCapacity(design, sized);
  if (needed > left * ROUNDING)
    return {
      check: "disk",
      reason: `The copies and free space need ${formatTerabytes(needed)}, but ${sized.failures > 0 ? "a rebuild has" : "the hosts have"} only ${formatTerabytes(left)}.`,
    };
  // If there is a distributed datastore, the hosts' stated disk capacity belongs to it, so the local disks
  // are not checked.
  if (holders.length > 0) return undefined;
  const cluster = findClusterInModel(model, sized);
  const { local } = dataBytesByStorage(design, sized);
  const room = vmHostsOf(model, cluster).map(
    (host) => (model.hosts[host].disk ?? Infinity) * ROUNDING * (1 - (sized.terms?.headroom ?? 0)),
  );
  const capacity = sumBy(room, Number);
  if (local > capacity)
    return {
      check: "disk",
      reason: `The VMs keep ${formatTerabytes(local)} on local disks, but the hosts have room for ${formatTerabytes(capacity)}.`,
    };
  // Enough room in total is not sufficient, so the disks are packed onto the hosts, largest first.
  const volumes = groupsOfVms(model, cluster.instances).filter(({ storage }) => storage === "local");
  for (const { name, disk } of volumes.sort((a, b) => b.disk - a.disk)) {
    const host = room.findIndex((free) => free >= disk);
    if (host < 0)
      return {
        check: "disk",
        reason: `No host has ${formatTerabytes(disk)} left for the local disk of a VM in ${name}.`,
      };
    room[host] -= disk;
  }
  return undefined;
}

/**
 * vSAN's RAID-5, RAID-6 and mirroring policies, each as the raw bytes per byte of data and the number of
 * hosts that it needs.
 */
const VSAN_POLICIES = [
  [1.25, 5],
  [4 / 3, 4],
  [1.5, 6],
  [2, 3],
  [3, 5],
  [4, 7],
] as const;

/**
 * Returns the number of hosts needed by the vSAN policy whose space overhead is nearest to the measured
 * `factor`. Returns 0 if the existing cluster has too few hosts for that policy, because the cluster must
 * then be using a different policy.
 */
function hostsOfPolicy(factor: number | undefined, hostsToday: number): number {
  if (factor === undefined) return 0;
  const [[, hosts]] = VSAN_POLICIES.toSorted(([a], [b]) => Math.abs(a - factor) - Math.abs(b - factor));
  return hosts <= hostsToday ? hosts : 0;
}

/**
 * Checks that each storage replica has a separate host. With `needsSpare`, there must also be hosts on which
 * to rebuild replicas after a failure.
 */
export function failedReplicaHostCheck(
  design: HostCountDesign,
  sized: ClusterToSize,
  needsSpare = sized.hostsToday > SMALL_SITE,
): FailedSizingCheck | undefined {
  const { holders } = requiredDatastoreCapacity(design, sized);
  for (const store of design.model.stores) {
    if (
      store.kind !== "replicated" ||
      design.model.clusters[store.cluster].name !== sized.name ||
      holders.length === 0
    )
      continue;
    const factor = measuredRawSpaceFactor(
      design.resolved.scenario,
      findClusterInModel(design.model, sized),
      store,
    );
    const parts = store.witnessAt
      ? store.replicas * hostsForLocalProtection(store)
      : Math.max(store.replicas + store.witnesses, hostsOfPolicy(factor, sized.hostsToday));
    const spare = needsSpare && !store.witnessAt ? sized.failures : 0;
    if (holders.length < parts + spare)
      return {
        check: "replicas",
        reason: `The datastore keeps each volume on ${parts} hosts${spare > 0 ? `, and needs ${spare} more to rebuild` : ""}.`,
      };
  }
  return undefined;
}

/**
 * Checks that each quorum keeps its majority after the failures that the cluster must survive. It covers
 * quorums in which every host votes, and quorums of VMs, which are assumed to be spread evenly over the
 * hosts. Unlike the capacity checks, this check can start to fail when a host is added, because one location
 * may then hold half of the votes.
 */
export function failedQuorumCheck(model: Model, sized: ClusterToSize): FailedSizingCheck | undefined {
  const cluster = findClusterInModel(model, sized);
  const [open, { failures }] = [vmHostsOf(model, cluster).length, sized];
  for (const { name, members } of model.quorums) {
    const tolerated = members.length - majoritySize(members.length);
    const voters = members.flatMap(({ kind, index }) =>
      kind === "host" && cluster.hosts.includes(index) ? index : [],
    );
    const areVms = members.every(
      ({ kind, index }) => kind === "instance" && cluster.instances.includes(index),
    );
    const losses =
      voters.length === cluster.hosts.length
        ? [
            { lost: formatCountWithNoun(failures, "host"), votes: failures },
            ...locationLossesToSurvive(model, cluster).map((place) => ({
              lost: place.name,
              votes: voters.filter((host) => place.hosts.has(host)).length,
            })),
          ]
        : [{ lost: "a host", votes: areVms && tolerated > 0 ? Math.ceil(members.length / open) : 0 }];
    const fatal = losses.find(({ votes }) => votes > tolerated);
    if (fatal)
      return { check: "quorum", reason: `The loss of ${fatal.lost} would leave ${name} without a majority.` };
  }
  return undefined;
}
