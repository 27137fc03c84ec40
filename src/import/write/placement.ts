/** Generates the placement keys of an instance group: its allowed hosts, anti-affinity and current hosts. */

import { isMap, type RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryHost, InventoryRule, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { ClusterWriteContext } from "./context.ts";
import { scalarOrList } from "./lines.ts";
import { sortByName } from "./names.ts";
import type { VmConstraints } from "./rules.ts";

/** The hosts that can run instances, keyed by zone. */
export type HostsByZone = ReadonlyMap<string | undefined, readonly InventoryHost[]>;

/**
 * Groups the hosts that can run instances (`open`) by zone. The result is empty unless VMs can be confined to
 * zones, which requires several zones and a zone for every host.
 */
export function hostsByZoneOf(
  { cluster, domains }: ClusterWriteContext,
  open: readonly InventoryHost[],
): HostsByZone {
  const zones = new Map(groupByKey(open, ({ place }) => place.zone));
  return zones.size > 1 && cluster.hosts.every((host) => domains.placeOf(host, "zone")) ? zones : new Map();
}

export interface GroupPlacementInput extends VmConstraints {
  readonly vms: readonly Vm[];
  /** True if a VM-host rule restricts the group to `hosts`, and false if only host compatibility does. */
  readonly hasHostRule: boolean;
  /** True if the group's `storage` already restricts it to `hosts`. */
  readonly isImplied: boolean;
  readonly zones: HostsByZone;
  readonly open: readonly InventoryHost[];
  /**
   * True if VMs must be allowed on the controller hosts. By default, the platform reserves those hosts for
   * its control plane.
   */
  readonly hasControllers: boolean;
  /** True if the instances must start on the hosts where the exports show their VMs. */
  readonly keepsCurrentHosts: boolean;
}

/**
 * Returns an instance group's allowed hosts, the zone that all its VMs are in (if any), and the
 * scenario keys that express its placement.
 */
export function instanceGroupPlacement(
  context: ClusterWriteContext,
  input: GroupPlacementInput,
): { allowed: readonly InventoryHost[]; zone?: string; written: RawMap } {
  const { names, domains, cluster } = context;
  const { vms, zones, apart: rule } = input;
  // Reserved controller hosts stay closed to VMs even if a rule matches them, unless the rule matches no
  // other host.
  const usable = input.hosts?.filter((host) => input.open.includes(host));
  const bound = usable?.length ? usable : input.hosts;
  const inZones = new Set(vms.map(({ zone }) => zone));
  const ownZone = !input.hasHostRule && inZones.size === 1 ? zones.get(vms[0].zone) : undefined;
  const pinned = vms.filter(({ isPinnedToZone }) => isPinnedToZone !== false);
  const zoneHosts = bound === undefined && pinned.length > 0 ? ownZone : undefined;
  const allowed = bound ?? zoneHosts ?? input.open;
  // An affinity to a zone would close the controllers that run VMs today, so their zone's hosts are named.
  const named = bound ?? (input.hasControllers ? zoneHosts : undefined);
  const limits =
    named?.map((host) => names.of(host)) ?? zoneHosts?.flatMap((host) => domains.placeOf(host, "zone") ?? []);
  const only = sortByName([...new Set(limits ?? (input.hasControllers ? [names.of(cluster)] : []))], String);
  // If each VM is confined to a different zone, the group is modeled as pinned to its zones.
  const isOnePerZone =
    bound === undefined &&
    pinned.length > 1 &&
    inZones.size === vms.length &&
    vms.every(({ zone }) => zones.has(zone));
  addNote(
    context,
    "ignored-zones",
    limits === undefined && !isOnePerZone
      ? pinned.filter((vm) => vm.zone !== undefined && zones.has(vm.zone))
      : [],
    { machines: vms },
  );
  // VMs that are not pinned to their zone are free to move, but their initial placement is still in that
  // zone.
  const zone = ownZone && domains.placeOf(ownZone[0], "zone");
  const isFree = limits === undefined && pinned.length === 0 && zones.has(vms[0].zone);
  const startsInZone = isFree && zone !== undefined ? [{ [zone]: vms.length }] : [];
  const startsOnHosts = input.keepsCurrentHosts || (isFree && zone === undefined);
  const starts = startsOnHosts ? currentHosts(context, vms, bound) : startsInZone;
  const written = {
    ...(isOnePerZone
      ? { spread: { over: "zone", strict: true, pinned: true } }
      : rule &&
        (vms.length > 1 || rule.selectsOwnPod) &&
        apartBy(context, { rule, count: vms.length, allowed, zones })),
    in: scalarOrList([...(input.isImplied ? [] : only), ...starts]),
  };
  return { allowed, zone, written };
}

/** An anti-affinity rule, with the number of its VMs and the hosts on which they may run. */
export interface SharedRule {
  readonly rule: InventoryRule;
  readonly count: number;
  readonly allowed: readonly InventoryHost[];
  readonly zones: HostsByZone;
}

/** Returns the entries of a cluster's key `rules`: the anti-affinity rules that span several `groups`. */
export function rulesAcrossGroups(
  context: ClusterWriteContext,
  groups: readonly { readonly name: string; readonly sharedRule?: SharedRule }[],
): [name: string, keys: RawMap][] {
  const parts = groups.flatMap(({ name, sharedRule }) => (sharedRule ? { name, ...sharedRule } : []));
  return groupByKey(parts, ({ rule }) => rule).map(([, same]) => {
    const allowed = [...new Set(same.flatMap((part) => part.allowed))];
    const keys = apartBy(context, { ...same[0], allowed });
    return [`${same[0].name}-rule`, { instances: same.map(({ name }) => name), ...keys }];
  });
}

/**
 * Returns the scenario key `apart` (hard) or `spread` (soft) for an anti-affinity rule. A mandatory rule
 * becomes soft if it has more VMs than there are hosts or zones.
 */
function apartBy(context: ClusterWriteContext, { rule, count, allowed, zones }: SharedRule): RawMap {
  const allowedZones = zones.size === 0 ? 0 : new Set(allowed.map(({ place }) => place.zone)).size;
  const places = { host: allowed.length, zone: allowedZones };
  const over = rule.byZone && places.zone > 1 ? "zone" : "host";
  addNote(context, "zone-rules-per-host", rule.byZone && over === "host" ? [rule] : [], {
    isHarmless: context.cluster.hosts.every(({ place }) => place.zone !== undefined),
  });
  // If a KubeVirt VM's anti-affinity term selects only other VMs, use a strict spread rule. With `apart`, the
  // VM would also avoid its own pod, and so could not migrate within its zone.
  const isMutualOnly = rule.selectsOwnPod === false && over === "zone";
  if (rule.must && count <= places[over])
    return isMutualOnly ? { spread: { over, strict: true, excludesSelf: true } } : { apart: over };
  addNote(context, "softened-rules", rule.must ? [rule] : [], { machines: rule.vms });
  if (rule.countsSource === "unless-drained") return { spread: { over, nodeTaintsPolicy: "Honor" } };
  return { spread: isMutualOnly && rule.countsSource === undefined ? { over, excludesSelf: true } : over };
}

/**
 * Returns the current placement of `vms` for the scenario key `in`, as VM counts by host: `[{ esx1: 2, esx2:
 * 1 }]`. If `bound` lists the allowed hosts, other hosts are left out. The list is empty if no host is known.
 */
function currentHosts(
  { names }: ClusterWriteContext,
  vms: readonly Vm[],
  bound?: readonly InventoryHost[],
): RawMap[] {
  const hosts = vms.flatMap(({ host }) =>
    host === undefined || bound?.includes(host) === false ? [] : names.of(host),
  );
  const counts = groupByKey(sortByName(hosts, String), String).map(([host, same]) => [host, same.length]);
  return hosts.length === 0 ? [] : [Object.fromEntries(counts)];
}

/** Orders the members of a group like its instances. An initial placement assigns them to hosts in order. */
export function inInstanceOrder<T>(
  members: readonly T[],
  written: RawMap,
  vmOf: (member: T) => Vm,
): readonly T[] {
  return [written.in].flat().some(isMap)
    ? sortByName(members, (member) => vmOf(member).host?.name ?? "")
    : members;
}
