/** The instances of one cluster: reservations, shares, where their disks are, and whether they fit at all. */
import { fitsEmptyHost } from "../../engine/state/numa.ts";
import { type Distribution, isNever } from "../../kernel/distributions.ts";
import type { Host } from "../../model/hosts.ts";
import type { GroupRecovery, InstanceGroup } from "../../model/instances.ts";
import type { Path } from "../paths.ts";
import type { Chosen, Storage } from "../schema/choices.ts";
import { recoveryBy } from "../schema/cluster-policies.ts";
import type { Cluster } from "../schema/clusters.ts";
import { type Instances, PRIORITIES } from "../schema/instances.ts";
import type { Compilation } from "./compilation.ts";
import { around, isCalled } from "./domains.ts";
import { type Group, groupsOf } from "./groups.ts";
import { addProcesses } from "./processes.ts";
import { isArray, reportUnknownStorage, storesOf } from "./stores.ts";

/** CPU shares per vCPU. */
const SHARES = { low: 500, normal: 1000, high: 2000 } as const;

/** Share of the memory that is written again and again: an assumption. */
const WORKING_SET = 0.2;

/** Rounding is no reason to refuse a reservation, cores. */
const TOLERANCE = 1e-6;

interface Frame {
  readonly name: string;
  readonly cluster: Cluster;
  readonly hosts: readonly Host[];
  /** Index of the cluster's stores by their names. */
  readonly stores: ReadonlyMap<string, number>;
}

/** Adds the instances of a cluster, whose hosts these are, and their names; returns their indices. */
export function addInstances(
  compilation: Compilation,
  name: string,
  cluster: Cluster,
  hosts: readonly number[],
): readonly number[] {
  const { scenario, names, clusters, instances, groups } = compilation;
  const before = Object.values(scenario.clusters).slice(0, clusters.length);
  const firstStore = before.flatMap((one) => storesOf(one, names)).length;
  const stores = new Map(storesOf(cluster, names).map((store, i) => [store.name, firstStore + i]));
  const frame = { name, cluster, hosts: hosts.map((host) => compilation.hosts[host]), stores };
  const all = groupsOf(scenario, name);
  const reservedCpu = reservationsOf(compilation, frame, all, "cpu");
  const reservedMemory = reservationsOf(compilation, frame, all, "memory");
  const members = all.map((group, i) => {
    const path = ["clusters", name, "instances", group.key];
    if (Object.hasOwn(cluster.hosts, group.name))
      compilation.report(path, "a host group already has this name; rename one of them", true);
    const { pool, per } = group.given;
    const pools = Object.keys(cluster.pools ?? {});
    if (pool !== undefined && !pools.includes(pool))
      compilation.reportUnknown([...path, "pool"], "pool", pool, pools);
    if (per !== undefined && !Object.hasOwn(scenario.services ?? {}, per))
      reportUnknownService(compilation, [...path, "per"], per, hosts);
    const reserved = { reservedCpu: reservedCpu[i], reservedMemory: reservedMemory[i] };
    const compiled = { ...makeGroup(compilation, frame, group), ...reserved };
    checkFits(compilation, frame, compiled, path);
    const index = groups.push(compiled) - 1;
    const own = Array.from(
      { length: group.given.count },
      (_, n) => instances.push({ name: `${compiled.name}-${n + 1}`, group: index }) - 1,
    );
    addFailures(compilation, cluster, group, own, path);
    return own;
  });
  for (const one of members.flat()) names.add("instance", instances[one].name, [one]);
  all.forEach((group, i) => {
    names.add("instance", `${name}/${group.name}`, members[i]);
  });
  return members.flat();
}

/** Those of its starts are no processes. What has a recovery of its own the platform leaves alone. */
function addFailures(
  compilation: Compilation,
  cluster: Cluster,
  { key, given }: Group,
  members: readonly number[],
  path: Path,
): void {
  const all = Object.entries(given.failures).filter(([, { atStart }]) => atStart === undefined);
  const { resetsAfter, operator } = cluster.policies.recovery;
  const described = {
    failures: Object.fromEntries(all),
    ...(given.recovery === undefined && { resetsAfter }),
  };
  for (const member of members) addProcesses(compilation, "instance", member, key, described, path);
  const [crash] = all.find(([, { repair }]) => repair === undefined) ?? [];
  if (
    crash !== undefined &&
    isNever(operator) &&
    !compilation.hasResponse(0) &&
    given.recovery?.values.takes === undefined
  )
    compilation.report(
      [...path, "failures", crash],
      `nothing resets a hung guest on ${cluster.on.name}; specify a "repair" time, or a team with a "response" time`,
    );
}

function makeGroup(
  compilation: Compilation,
  frame: Frame,
  { name, given }: Group,
): Omit<InstanceGroup, "reservedCpu" | "reservedMemory"> {
  const { cluster } = frame;
  const { cpu, memory, start, disk, dirtyRate, hugePages, pinned } = given;
  const pools = cluster.pools ?? {};
  const level = pools[given.pool ?? ""]?.shares ?? "normal";
  const place = diskPlace(compilation, frame, given.storage ?? cluster.storage);
  const isInHost = place.storage === "local" || place.storage === "ephemeral";
  return {
    name: `${frame.name}/${name}`,
    cluster: compilation.clusters.length,
    cpu,
    memory,
    shares: (typeof level === "number" ? level : SHARES[level]) * cpu,
    pool: given.pool === undefined ? -1 : Object.keys(pools).indexOf(given.pool),
    priority: PRIORITIES.indexOf(given.priority),
    ...(given.recovery && { recovery: recoveryOf(cluster, given.recovery) }),
    start,
    startFailures: Object.values(given.failures).flatMap(({ atStart, repair }) =>
      atStart && repair ? { chance: atStart.chance, repair } : [],
    ),
    ...place,
    ...timeoutOf(frame, given),
    disk,
    migratable: !isInHost && given.migration !== "none",
    restartsElsewhere: place.storage !== "local",
    eviction: given.eviction ?? cluster.eviction,
    numaBound: pinned || hugePages,
    hugePages,
    cpuClass: given.generation,
    dirtyRate,
    workingSet: WORKING_SET * memory,
    demand: given.demand ?? cluster.demand,
  };
}

/** Of a group that says so, or whose disks are in another store than its cluster's. */
function timeoutOf({ cluster }: Frame, { diskTimeout, storage }: Instances): { diskTimeout?: number } {
  if (diskTimeout !== undefined) return { diskTimeout };
  if (storage === undefined || cluster.diskTimeout !== undefined) return {};
  const { diskTimeout: own } = recoveryBy(cluster.on.policies, storage.store?.policies);
  return own === cluster.policies.recovery.diskTimeout ? {} : { diskTimeout: own };
}

/** What its own choice says, over what the platform does. */
function recoveryOf({ on }: Cluster, { policies, values }: Chosen): GroupRecovery {
  const { by, restartOnReturn } = recoveryBy(on.policies, policies({}));
  return {
    by,
    restartOnReturn,
    ...(values.takes !== undefined && { operator: values.takes as Distribution }),
  };
}

/** Instances are `per` a service; one in each place is written with `count` and `apart`. */
function reportUnknownService(
  compilation: Compilation,
  path: Path,
  per: string,
  hosts: readonly number[],
): void {
  const isMeant = isCalled(compilation, per);
  const places = hosts.map((host) => {
    const inside = compilation.hosts[host].requirements.flatMap(({ domains }) => domains);
    return per === "host" ? host : around(compilation, inside).find(isMeant);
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

/** Disks are on the cluster's own array, which its hosts need; in the host; or in a store, of which an array can be one. */
function diskPlace(compilation: Compilation, { cluster, stores }: Frame, storage: Storage): DiskPlace {
  const { names } = compilation;
  const { name } = storage;
  const number = stores.get(name);
  if (number !== undefined)
    return { storage: "store", store: number, hangsWithHost: !isArray(storage, names) };
  const isShared = name === "shared" || isArray(storage, names);
  if (isShared) return { storage: "shared", store: -1, hangsWithHost: true };
  if (name === "local") return { storage: "local", store: -1, hangsWithHost: false };
  if (name !== "empty") reportUnknownStorage(compilation, cluster, storage);
  return { storage: "ephemeral", store: -1, hangsWithHost: false };
}

/**
 * What each instance of each group is guaranteed of one kind: its own reservation, or what its size claims when the platform limits
 * overcommitment, if that is more. Without a reservation it has its part of what its pool's reservation leaves, in proportion to
 * size, and not more than its size.
 */
function reservationsOf(
  compilation: Compilation,
  { cluster, hosts, name }: Frame,
  members: readonly Group[],
  kind: "cpu" | "memory",
): number[] {
  const { pools = {}, overcommit } = cluster;
  const each = members.map(({ given }) => {
    const isWhole = kind === "cpu" ? given.pinned : given.hugePages;
    return Math.max(given.reserved?.[kind] ?? 0, given[kind] / (isWhole ? 1 : overcommit[kind]));
  });
  const sum = (of: readonly Group[], amount: (given: Instances) => number) =>
    of.reduce((all, { given }) => all + amount(given) * given.count, 0);
  const alone = members.map(({ given }, i) => (given.pool === undefined ? each[i] * given.count : 0));
  let total = alone.reduce((all, one) => all + one, 0);
  for (const [pool, { reserved }] of Object.entries(pools)) {
    const guaranteed = reserved?.[kind] ?? 0;
    const inPool = members.filter(({ given }) => given.pool === pool);
    const sharing = inPool.filter(({ given }) => given.reserved?.[kind] === undefined);
    const taken = sum(inPool, (given) => given.reserved?.[kind] ?? 0);
    const weight = sum(sharing, (given) => given[kind]);
    for (const group of sharing) {
      const i = members.indexOf(group);
      const size = group.given[kind];
      each[i] = Math.max(each[i], Math.min(size, (Math.max(0, guaranteed - taken) * size) / (weight || 1)));
    }
    total += Math.max(guaranteed, taken);
  }
  const there = hosts.reduce((all, host) => all + (kind === "cpu" ? host.cores : host.memory), 0);
  // Whoever wrote vCPUs does not find their cores in the file.
  const isRatio = kind === "cpu" && overcommit.cpu < Number.POSITIVE_INFINITY;
  const ratio = isRatio ? ` (at ${overcommit.cpu} vCPUs per core)` : "";
  const shown = kind === "cpu" ? cores : gib;
  if (total > there + TOLERANCE)
    compilation.report(
      ["clusters", name, cluster.pools === undefined ? "instances" : "pools"],
      `${shown(total)} are reserved${ratio}, but the cluster has only ${shown(there)}`,
      true,
    );
  return each;
}

/** An instance must fit on some empty host: by size, by reservation, and by CPU generation. */
function checkFits(compilation: Compilation, { hosts }: Frame, group: InstanceGroup, path: Path): void {
  if (hosts.length === 0) return;
  const mostCores = hosts.reduce((most, host) => Math.max(most, host.cores), 0);
  const mostMemory = hosts.reduce((most, host) => Math.max(most, host.memory), 0);
  const { cpu, memory, reservedCpu, reservedMemory, cpuClass } = group;
  if (cpu > mostCores)
    compilation.report(
      [...path, "cpu"],
      `${cpu} vCPUs exceed the capacity of the largest host (${cores(mostCores)})`,
    );
  if (memory > mostMemory)
    compilation.report(
      [...path, "memory"],
      `${gib(memory)} exceeds the capacity of the largest host (${gib(mostMemory)})`,
    );
  if (reservedCpu > cpu + TOLERANCE || reservedMemory > memory) {
    compilation.report([...path, "reserved"], "the reservation exceeds the size of the instance");
  } else if (!hosts.some((host) => host.cores >= reservedCpu && fitsEmptyHost(host, group))) {
    const what = group.numaBound ? "NUMA node has enough cores and" : "host has enough regular";
    compilation.report(path, `no ${what} memory for one instance; check "numa" and "hugePages" on the hosts`);
  }
  if (!hosts.some((host) => host.cpuClass >= cpuClass))
    compilation.report([...path, "generation"], `no host offers CPU generation ${cpuClass}`);
}

function cores(value: number): string {
  return `${Number(value.toPrecision(6))} cores`;
}

function gib(bytes: number): string {
  return `${Number((bytes / 1024 / 1024 / 1024).toPrecision(6))}GiB`;
}
