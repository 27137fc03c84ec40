/** Checks that the instances of a cluster fit its hosts. One wrong size gives one error. */

import { fitsNumaOfEmptyHost } from "../../engine/state/numa.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import type { KeyPath } from "../paths.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import type { Compilation } from "./compilation.ts";
import type { ExpandedInstanceGroup } from "./groups.ts";

/** The rounding error, in cores, that is tolerated when a reservation is compared with capacity. */
const TOLERANCE = 1e-6;

interface SizedCluster {
  readonly name: string;
  readonly cluster: ClusterSpec;
  readonly hosts: Readonly<Compilation["hosts"]>;
}

type Resource = "cpu" | "memory";

const NAMES_MAX = 3;

/**
 * Reports instances that are larger than every host, or else `reserved` totals that exceed the cluster.
 * Returns whether each instance is small enough for some host.
 */
export function checkSizes(
  compilation: Compilation,
  scope: SizedCluster,
  groups: readonly ExpandedInstanceGroup[],
  reserved: Readonly<Record<Resource, number>>,
): boolean {
  // A host that leaves nothing for instances has its own error.
  if (scope.hosts.some(({ cores, memory }) => cores <= 0 || memory <= 0)) return false;
  const fits = (["cpu", "memory"] as const).map((kind) => {
    const isSmallEnough = checkLargestHost(compilation, scope, groups, kind);
    if (isSmallEnough) checkTotal(compilation, scope, reserved[kind], kind);
    return isSmallEnough;
  });
  return scope.hosts.length > 0 && !fits.includes(false);
}

/** Blames the instance group if only one is too large, and otherwise the hosts. */
function checkLargestHost(
  compilation: Compilation,
  { name, cluster, hosts }: SizedCluster,
  groups: readonly ExpandedInstanceGroup[],
  kind: Resource,
): boolean {
  const most = hosts.reduce((largest, host) => Math.max(largest, capacityOf(host, kind)), 0);
  const large = groups.filter(({ spec }) => hosts.length > 0 && spec[kind] > most);
  if (large.length === 0) return true;
  const keys = [...new Set(large.map(({ key }) => key))];
  const size = large.reduce((largest, { spec }) => Math.max(largest, spec[kind]), 0);
  const format = kind === "cpu" ? cores : sizesLike(size);
  const need = kind === "cpu" ? `${size} vCPUs` : format(size);
  if (keys.length === 1) {
    const message = `${need} ${kind === "cpu" ? "exceed" : "exceeds"} the capacity of the largest host (${format(most)})`;
    compilation.report(["clusters", name, "instances", keys[0], kind], message);
  } else {
    const [[group]] = Object.entries(cluster.hosts).toSorted(
      ([, a], [, b]) => (b?.[kind] ?? 0) - (a?.[kind] ?? 0),
    );
    const message = `the largest host has ${format(most)} for instances, but ${formatAbridgedNameList(keys, NAMES_MAX)} need up to ${need}; enlarge the hosts, or shrink the instances`;
    compilation.report(["clusters", name, "hosts", group, kind], message);
  }
  return false;
}

function checkTotal(
  compilation: Compilation,
  { name, cluster, hosts }: SizedCluster,
  total: number,
  kind: Resource,
): void {
  const capacity = sumBy(hosts, (host) => capacityOf(host, kind));
  // Kubernetes accepts more pods than fit, and leaves some of them pending.
  if (total <= capacity + TOLERANCE || cluster.on.name === "kubernetes") return;
  // The user specified vCPUs, but the message reports physical cores, so it must state the overcommit ratio.
  const isRatio = kind === "cpu" && cluster.overcommit.cpu < Number.POSITIVE_INFINITY;
  const ratio = isRatio ? ` (at ${cluster.overcommit.cpu} vCPUs per core)` : "";
  const format = kind === "cpu" ? cores : sizesLike(hosts[0]?.size.memory ?? 0);
  compilation.report(
    ["clusters", name, cluster.pools === undefined ? "instances" : "pools"],
    `${format(total)} are reserved${ratio}, but the cluster has only ${format(capacity)}`,
    true,
    "reservations-exceed-capacity",
  );
}

/** Reports an instance group whose reservation or CPU generation fits no host, even an empty one. */
export function checkFits(
  compilation: Compilation,
  { hosts, cluster }: SizedCluster,
  group: InstanceGroup,
  path: KeyPath,
): void {
  const { cpu, memory, reservedCpu, reservedMemory, cpuClass } = group;
  if (reservedCpu > cpu + TOLERANCE || reservedMemory > memory) {
    compilation.report([...path, "reserved"], "the reservation exceeds the size of the instance");
  } else if (
    cluster.on.name !== "kubernetes" &&
    !hosts.some((host) => host.cores >= reservedCpu && fitsNumaOfEmptyHost(host, group))
  ) {
    const what = group.numaBound ? "NUMA node has enough cores and" : "host has enough regular";
    compilation.report(path, `no ${what} memory for one instance; check "numa" and "hugePages" on the hosts`);
  }
  if (!hosts.some((host) => host.cpuClass >= cpuClass))
    compilation.report([...path, "generation"], `no host offers CPU generation ${cpuClass}`);
}

function capacityOf(host: SizedCluster["hosts"][number], kind: Resource): number {
  return kind === "cpu" ? host.cores : host.memory;
}

function cores(value: number): string {
  return `${Number(value.toPrecision(6))} cores`;
}

/** Returns a formatter for the units in which the scenario has stated the size `stated`, in bytes. */
function sizesLike(stated: number): (bytes: number) => string {
  const isDecimal = stated % 1e6 === 0 && stated % 2 ** 20 !== 0;
  const [unit, size] = isDecimal ? ["GB", 1e9] : ["GiB", 2 ** 30];
  return (bytes) => `${Number((bytes / size).toPrecision(6))}${unit}`;
}
