/**
 * Reserves the memory of a platform and its storage on each host, where that memory decides whether the VMs
 * fit after a host failure.
 */

import { PRODUCTION_SETUPS, platformOverhead } from "../../../catalog/production.ts";
import { assumed, type DefaultTree } from "../../../catalog/sourced-default.ts";
import { hostsAllowedByAffinity } from "../../../model/structure/host-roles.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { mapValues } from "../../paths.ts";
import type { ClusterSpec } from "../../schema/clusters.ts";
import type { HostGroupSpec } from "../../schema/hosts.ts";
import { declaredItemCount } from "../counts.ts";
import { serviceCountOf } from "../groups.ts";
import type { StatedSite } from "./stated-site.ts";

const MIB = 2 ** 20;
/** The hosts that may be lost to the VMs: one that fails, and three dedicated controllers. */
const UNUSABLE_HOSTS_MAX = 4;

/** The memory that one host offers to VMs, without and with the overhead, in bytes. */
interface HostRoom {
  readonly stated: number;
  readonly left: number;
}

export function assumedOverheadDefaults(stated: StatedSite): DefaultTree[] {
  return Object.entries(stated.scenario.clusters).flatMap(([name, cluster]): DefaultTree[] => {
    if (!isCandidate(stated, name) || !isTight(stated, cluster) || !decidesFailover(stated, name)) return [];
    const reason =
      "the platform and its storage need this much, which leaves too little after a host failure";
    const hosts = mapValues(cluster.hosts, (group) => ({
      reserved: { memory: assumed(`${overheadOf(cluster, group) / MIB}MiB`, reason) },
    }));
    return [{ clusters: { [name]: { hosts } } }];
  });
}

/** VMs with stated hosts are known to fit there, so their cluster keeps its memory. */
function isCandidate({ scenario, isStated }: StatedSite, name: string): boolean {
  const { on, hosts, instances = {} } = scenario.clusters[name];
  const path = ["clusters", name];
  return (
    PRODUCTION_SETUPS[on.name] !== undefined &&
    Object.entries(hosts).every(
      ([group, spec]) => spec.instances === undefined && !isStated([...path, "hosts", group, "reserved"]),
    ) &&
    Object.keys(instances).every((group) => !isStated([...path, "instances", group, "in"]))
  );
}

/** Returns the memory to reserve on each host of `group`: at least the default, and at most half of it. */
function overheadOf({ on, storage, instances = {} }: ClusterSpec, group: HostGroupSpec): number {
  const { cpu = 0, memory = 0, reserved } = group;
  const setup = PRODUCTION_SETUPS[on.name];
  const stores = Object.values(instances).map((each) => (each.storage ?? storage).name);
  const needed = setup ? platformOverhead(setup, stores, { cpu, memory }).memory : 0;
  return MIB * Math.ceil(Math.max(reserved?.memory ?? 0, Math.min(memory / 2, needed)) / MIB);
}

function roomOf(cluster: ClusterSpec, group: HostGroupSpec): HostRoom {
  const { memory = 0, reserved } = group;
  return { stated: memory - (reserved?.memory ?? 0), left: memory - overheadOf(cluster, group) };
}

/** Rules out most clusters without compiling them. */
function isTight({ scenario }: StatedSite, cluster: ClusterSpec): boolean {
  const groups = Object.values(cluster.hosts);
  const largest = Math.max(...groups.map(({ memory = 0 }) => memory));
  const room = sumBy(groups, (group) => declaredItemCount(scenario, group) * roomOf(cluster, group).left);
  const instances = Object.values(cluster.instances ?? {});
  const demand = sumBy(
    instances,
    ({ count, memory, per }) => count * memory * serviceCountOf(scenario, per ?? ""),
  );
  // Each host can have a remainder that is too small for a VM.
  const hosts = sumBy(groups, (group) => declaredItemCount(scenario, group));
  const remainders = hosts * Math.max(0, ...instances.map(({ memory }) => memory));
  return demand <= room && demand > room - remainders - UNUSABLE_HOSTS_MAX * largest;
}

/** Returns whether the overhead is what the VMs lack after a host failure, although they fit until then. */
function decidesFailover(stated: StatedSite, name: string): boolean {
  const site = stated.compiled();
  const cluster = site?.clusters.find((each) => each.name === name);
  if (site === undefined || cluster === undefined) return false;
  const spec = stated.scenario.clusters[name];
  const usable = new Set(hostsAllowedByAffinity(site, cluster));
  const rooms = Object.entries(spec.hosts)
    .flatMap(([key, group]) =>
      site.names
        .indicesOf(`${name}/${key}`, ["host"])
        .flatMap((host) => (usable.has(host) ? roomOf(spec, group) : [])),
    )
    .sort((a, b) => b.stated - a.stated);
  const sizes = cluster.instances.map((instance) => site.groups[site.instances[instance].group].memory);
  const demand = sumBy(sizes, (size) => size);
  const others = rooms.slice(1);
  const distinct = [...new Set(sizes)];
  // VMs of one size leave a known remainder. Otherwise, the remainder is smaller than the largest VM.
  const mostUsable = (room: number): number => (distinct.length === 1 ? room - (room % distinct[0]) : room);
  const leastUsable = (room: number): number =>
    distinct.length === 1 ? mostUsable(room) : Math.max(0, room - Math.max(...distinct));
  return (
    demand <= sumBy(others, (room) => mostUsable(room.stated)) &&
    demand > sumBy(others, ({ left }) => mostUsable(left)) &&
    demand <= sumBy(rooms, ({ left }) => leastUsable(left))
  );
}
