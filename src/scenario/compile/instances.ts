/**
 * Compiles the instances of a cluster: their reservations, shares and storage. Also checks that they fit on
 * the hosts.
 */

import { isNever } from "../../kernel/distributions.ts";
import { minimumHostSizeForVm } from "../../model/host-size.ts";
import type { Host } from "../../model/hosts.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { KeyPath } from "../paths.ts";
import { mergedRecoveryPolicy } from "../schema/cluster-policies.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import { cpuDemandOf } from "../schema/demand.ts";
import { INSTANCE_PRIORITIES, type InstanceGroupSpec } from "../schema/instances.ts";
import { datastoreNameOf, type StorageSpec } from "../schema/storage.ts";
import type { AnyInstanceGroupSpec } from "../schema/workloads.ts";
import type { Compilation } from "./compilation.ts";
import { domainMatcher } from "./dependencies.ts";
import { withAncestorDomains } from "./domains/domain-graph.ts";
import { addFailureProcesses } from "./failures/processes.ts";
import { type ExpandedInstanceGroup, instanceGroupsOf } from "./groups.ts";
import { checkFits, checkSizes } from "./instance-sizes.ts";
import { memoryOverheadOf } from "./overhead.ts";
import { isStartedByHand, restartSettingsOf } from "./restart-settings.ts";
import { datastoresOfCluster, isStorageArray, reportUnknownStorage } from "./stores.ts";

/** The CPU shares per vCPU for each named level. */
const SHARES = { low: 500, normal: 1000, high: 2000 } as const;

interface ClusterScope {
  readonly name: string;
  readonly cluster: ClusterSpec;
  readonly hosts: readonly Host[];
  /** The index in the model of each of the cluster's datastores, by name. */
  readonly stores: ReadonlyMap<string, number>;
}

/**
 * Adds the instances of the cluster `name` to the model being compiled, registers their names and returns
 * their indices. `hosts` holds the indices of the cluster's hosts.
 */
export function addInstances(
  compilation: Compilation,
  name: string,
  cluster: ClusterSpec,
  hosts: readonly number[],
): readonly number[] {
  const { scenario, names, clusters, instances, groups } = compilation;
  const before = Object.values(scenario.clusters).slice(0, clusters.length);
  const firstStore = before.flatMap((earlier) => datastoresOfCluster(earlier, names)).length;
  const stores = new Map(
    datastoresOfCluster(cluster, names).map((store, i) => [datastoreNameOf(store), firstStore + i]),
  );
  const scope = { name, cluster, hosts: hosts.map((host) => compilation.hosts[host]), stores };
  const expanded = instanceGroupsOf(scenario, name);
  const cpu = reservationsOf(scope, expanded, "cpu");
  const memory = reservationsOf(scope, expanded, "memory");
  const haveRoom = checkSizes(compilation, scope, expanded, { cpu: cpu.total, memory: memory.total });
  const members = expanded.map((group, i) => {
    const path = ["clusters", name, "instances", group.key];
    if (Object.hasOwn(cluster.hosts, group.name))
      compilation.report(path, "a host group already has this name; rename one of them", true);
    const { pool, per } = group.spec;
    const pools = Object.keys(cluster.pools ?? {});
    if (pool !== undefined && !pools.includes(pool))
      compilation.reportUnknown([...path, "pool"], "pool", pool, pools);
    if (per !== undefined && !Object.hasOwn(scenario.services ?? {}, per))
      reportUnknownService(compilation, [...path, "per"], per, hosts);
    const reserved = {
      reservedCpu: cpu.counted[i],
      reservedMemory: memory.counted[i],
      guaranteedCpu: cpu.guaranteed[i],
      guaranteedMemory: memory.guaranteed[i],
    };
    const compiled = { ...makeGroup(compilation, scope, group), ...reserved };
    if (haveRoom) checkFits(compilation, scope, compiled, path);
    const overhead = memoryOverheadOf(cluster.policies.placement, compiled);
    const index = groups.push({ ...compiled, reservedMemory: compiled.reservedMemory + overhead }) - 1;
    const indices = Array.from(
      { length: group.spec.count },
      (_, n) => instances.push({ name: `${compiled.name}-${n + 1}`, group: index }) - 1,
    );
    addFailures(compilation, cluster, group, indices, path);
    return indices;
  });
  for (const instance of members.flat()) names.add("instance", instances[instance].name, [instance]);
  expanded.forEach((group, i) => {
    names.add("instance", `${name}/${group.name}`, members[i]);
  });
  const tagged = expanded.flatMap(({ key, spec }, i) =>
    [...new Set((spec as AnyInstanceGroupSpec).workload?.tags)].map((tag) => ({
      tag,
      key,
      pods: members[i],
    })),
  );
  for (const [tag, same] of groupByKey(tagged, (each) => each.tag)) {
    if (names.has(`${name}/${tag}`, ["instance", "host"]))
      compilation.report(
        ["clusters", name, "instances", same[0].key, "tags"],
        "a workload or node already has this name; rename the tag",
      );
    else
      names.add(
        "instance",
        `${name}/${tag}`,
        same.flatMap(({ pods }) => pods),
      );
  }
  return members.flat();
}

/**
 * Adds the failure modes of each instance in a group to the model. Startup failures are skipped, because the
 * model stores them with the instance group.
 *
 * How long a guest crash lasts depends on `resetsAfter`, the delay before the platform resets the guest. That
 * delay is omitted if the group sets `recovery`, because that key turns automatic recovery off. It is also
 * omitted if the group's `runStrategy` is Manual or Once.
 */
function addFailures(
  compilation: Compilation,
  cluster: ClusterSpec,
  { key, spec }: ExpandedInstanceGroup,
  members: readonly number[],
  path: KeyPath,
): void {
  const modes = Object.entries(spec.failures).filter(([, { atStart }]) => atStart === undefined);
  const { resetsAfter, operator } = cluster.policies.recovery;
  const failureSettings = {
    failures: Object.fromEntries(modes),
    ...(spec.recovery === undefined && !isStartedByHand(spec) && { resetsAfter }),
  };
  const hasNamesake = Object.values(compilation.scenario.clusters).some(
    (other) =>
      other !== cluster &&
      modes.some(([failure]) => Object.hasOwn(other.instances?.[key]?.failures ?? {}, failure)),
  );
  const kind = hasNamesake ? `${path[1]}/${key}` : key;
  for (const member of members)
    addFailureProcesses(compilation, "instance", member, kind, failureSettings, path);
  const [crash] = modes.find(([, { repair }]) => repair === undefined) ?? [];
  if (
    crash !== undefined &&
    isNever(operator) &&
    !compilation.hasResponse(0) &&
    spec.recovery?.values.takes === undefined
  )
    compilation.report(
      [...path, "failures", crash],
      `nothing resets a hung guest on ${cluster.on.name}; specify a "repair" time, or a team with a "response" time`,
    );
}

function makeGroup(
  compilation: Compilation,
  scope: ClusterScope,
  { name, spec }: ExpandedInstanceGroup,
): Omit<InstanceGroup, "reservedCpu" | "reservedMemory" | "guaranteedCpu" | "guaranteedMemory"> {
  const { cluster } = scope;
  const { cpu, memory, start, disk, dirtyRate, workingSet, hugePages, pinned } = spec;
  const pools = cluster.pools ?? {};
  const level = spec.shares ?? pools[spec.pool ?? ""]?.shares ?? "normal";
  const reclaimable = cluster.overload === "none" ? 1 : cluster.overload.balloon;
  const place = diskPlace(compilation, scope, spec.storage ?? cluster.storage);
  const isInHost = place.storage === "local" || place.storage === "ephemeral";
  return {
    name: `${scope.name}/${name}`,
    cluster: compilation.clusters.length,
    cpu,
    memory,
    shares: (typeof level === "number" ? level : SHARES[level]) * cpu,
    pool: spec.pool === undefined ? -1 : Object.keys(pools).indexOf(spec.pool),
    priority: INSTANCE_PRIORITIES.indexOf(spec.priority),
    ...restartSettingsOf(cluster, spec),
    ...(spec.preemptionPolicy === "Never" && { neverPreempts: true }),
    start,
    startFailures: Object.values(spec.failures).flatMap(({ atStart, repair }) =>
      atStart && repair
        ? { chance: atStart.chance, repair, ...(atStart.isAfterDiskTimeout && { isAfterDiskTimeout: true }) }
        : [],
    ),
    ...place,
    ...timeoutOf(scope, spec),
    disk,
    // An import mixes assumed sizes into the mean of a group.
    ...(spec.isDiskStated && !compilation.scenario.gaps?.["missing-disk-sizes"] && { isDiskKnown: true }),
    ...(isInHost && cluster.policies.placement.claimsLocalDisk && { localDisk: disk }),
    migratable:
      (!isInHost || (cluster.policies.migration.diskBandwidth ?? 0) > 0) && spec.migration !== "none",
    restartsElsewhere: place.storage !== "local",
    eviction: spec.eviction ?? cluster.eviction,
    numaBound: pinned || hugePages,
    hugePages,
    minimumHost: minimumHostSizeForVm(cluster.policies.placement, spec),
    cpuClass: spec.generation,
    dirtyRate,
    neededMemory: Math.max(spec.activeMemory ?? cluster.activeMemory, 1 - reclaimable) * memory,
    usedMemory: spec.usedMemory,
    workingSet: workingSet.isShare ? workingSet.value * memory : Math.min(workingSet.value, memory),
    demand: cpuDemandOf(cluster, spec),
  };
}

/**
 * Returns an instance group's own disk timeout: the one that the group sets, or else the default for the
 * group's own storage, which may differ from the cluster's. Returns an empty object if the cluster's timeout
 * applies.
 */
function timeoutOf(
  { cluster }: ClusterScope,
  { diskTimeout, storage }: InstanceGroupSpec,
): Pick<InstanceGroup, "diskTimeout"> {
  if (diskTimeout !== undefined) return { diskTimeout };
  if (storage === undefined || cluster.diskTimeout !== undefined) return {};
  return { diskTimeout: mergedRecoveryPolicy(cluster.on.policies, storage.store?.policies).diskTimeout };
}

/**
 * Reports an error for an instance group whose `per` key does not name a service. If the value names a
 * location, such as `per: rack`, the error suggests using the keys `count` and `apart` instead.
 */
function reportUnknownService(
  compilation: Compilation,
  path: KeyPath,
  per: string,
  hosts: readonly number[],
): void {
  const matches = domainMatcher(compilation, per);
  const places = hosts.map((host) => {
    const inside = compilation.hosts[host].requirements.flatMap(({ domains }) => domains);
    return per === "host" ? host : withAncestorDomains(compilation, inside).find(matches);
  });
  if (places.includes(undefined))
    compilation.reportUnknown(path, "service", per, Object.keys(compilation.scenario.services ?? {}));
  else
    compilation.report(
      path,
      `there is no service ${JSON.stringify(per)}; for one instance in each ${per}, write count: ${new Set(places).size}, apart: ${per}`,
    );
}

type DiskPlace = Pick<InstanceGroup, "storage" | "store" | "hangsWithHost">;

/**
 * Returns where an instance group's disks are, given its `storage` setting. The cluster's default storage
 * array counts as shared storage. Any other array counts as a datastore. Disks can also be local to the host,
 * or ephemeral.
 */
function diskPlace(
  compilation: Compilation,
  { cluster, stores }: ClusterScope,
  storage: StorageSpec,
): DiskPlace {
  const { names } = compilation;
  const { name } = storage;
  const number = stores.get(datastoreNameOf(storage));
  if (number !== undefined)
    return {
      storage: "store",
      store: number,
      hangsWithHost: storage.isUndescribed ?? !isStorageArray(storage, names),
    };
  const isShared = name === "shared" || isStorageArray(storage, names);
  if (isShared) return { storage: "shared", store: -1, hangsWithHost: true };
  if (name === "local") return { storage: "local", store: -1, hangsWithHost: false };
  if (name !== "empty") reportUnknownStorage(compilation, cluster, storage);
  return { storage: "ephemeral", store: -1, hangsWithHost: false };
}

/**
 * Returns the CPU or memory reserved per instance for each group in `members`.
 * - `guaranteed` is the explicit reservation. An instance without one gets a share of its resource pool's
 *   remaining reservation, in proportion to the instance's size and capped at that size.
 * - `counted` is the amount that placement uses: max(guaranteed, size / overcommit ratio).
 * - `total` is the sum over all instances and pools.
 */
function reservationsOf(
  { cluster }: ClusterScope,
  members: readonly ExpandedInstanceGroup[],
  kind: "cpu" | "memory",
): { readonly guaranteed: readonly number[]; readonly counted: readonly number[]; readonly total: number } {
  const { pools = {}, overcommit } = cluster;
  const own = members.map(({ spec }) => {
    const isDedicated = kind === "cpu" ? spec.pinned : spec.hugePages;
    return Math.max(spec.reserved?.[kind] ?? 0, isDedicated ? spec[kind] : 0);
  });
  const countedOf = (amount: number, i: number): number =>
    Math.max(amount, members[i].spec[kind] / overcommit[kind]);
  const totalOfGroups = (of: readonly ExpandedInstanceGroup[], amount: (spec: InstanceGroupSpec) => number) =>
    of.reduce((subtotal, { spec }) => subtotal + amount(spec) * spec.count, 0);
  const outsidePools = members.map(({ spec }, i) =>
    spec.pool === undefined ? countedOf(own[i], i) * spec.count : 0,
  );
  let total = outsidePools.reduce((subtotal, amount) => subtotal + amount, 0);
  for (const [pool, { reserved }] of Object.entries(pools)) {
    const guaranteed = reserved?.[kind] ?? 0;
    const inPool = members.filter(({ spec }) => spec.pool === pool);
    const sharing = inPool.filter(({ spec }) => spec.reserved?.[kind] === undefined);
    const taken = totalOfGroups(inPool, (spec) => spec.reserved?.[kind] ?? 0);
    const weight = totalOfGroups(sharing, (spec) => spec[kind]);
    for (const group of sharing) {
      const i = members.indexOf(group);
      const size = group.spec[kind];
      own[i] = Math.max(own[i], Math.min(size, (Math.max(0, guaranteed - taken) * size) / (weight || 1)));
    }
    total += Math.max(guaranteed, taken);
  }
  return { guaranteed: own, counted: own.map(countedOf), total };
}

/**
 * Links each real VM that the scenario lists under `vms` to an instance of its group. VMs that have no
 * instance, because the scenario removed or shrank their group, are skipped.
 */
export function addRealVms({ scenario, names, instances }: Compilation): void {
  const listed = Object.entries(scenario.vms ?? {}).flatMap(([group, vms]) =>
    names
      .indicesOf(group, ["instance"])
      .slice(0, vms.length)
      .map((instance, i) => ({ instance, vm: vms[i] })),
  );
  for (const { instance, vm } of listed) {
    names.addVm(vm, instance);
    instances[instance] = { ...instances[instance], realName: vm.name };
  }
}

/**
 * Starts each real VM that a service refers to on the host that the export shows for it, if its cluster still
 * has that host. If the scenario has a script, this applies to all real VMs, because a script fails
 * particular hosts.
 */
export function placeVmsOnRealHosts({ scenario, names, instances, groups, clusters }: Compilation): void {
  const hasScript = (scenario.script?.lines.length ?? 0) > 0;
  for (const { vm, instance } of hasScript ? names.listedVms() : names.selectedVms()) {
    const { group, beginsOn } = instances[instance];
    const hosts = names.indicesOf(`${clusters[groups[group].cluster].name}/${vm.host}`, ["host"]);
    if (vm.host !== undefined && hosts.length === 1 && (beginsOn?.includes(hosts[0]) ?? true))
      instances[instance] = { ...instances[instance], beginsOn: hosts };
  }
}
