/**
 * Divides the VMs of a cluster into instance groups by Kubernetes role, by placement rule, and otherwise by
 * size and CPU usage. Each group has the mean size and usage of its VMs, which preserves the cluster's total
 * load.
 */

import { ASSUMED_DISK_BYTES } from "../../scenario/schema/instances.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import { GIB, type InventoryHost, VM_SETTINGS, type Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import { type ClassifiedVm, INSTANCE_GROUP_KINDS } from "./classified-vm.ts";
import {
  compatibleHostFinder,
  confiningDatastoreOf,
  isTiedToHost,
  noteCpuRestrictedVms,
  restrictedGroupLabelOf,
  whyRestricted,
  withVmRestrictions,
} from "./compatibility.ts";
import type { ClusterWriteContext, WrittenGroup } from "./context.ts";
import { RelativeCpuUsage } from "./demand.ts";
import { type CpuMemorySize, type HostGroup, shrinkToFitHost } from "./hosts.ts";
import { formatGib, roundToThreeDigits } from "./lines.ts";
import { sortByName } from "./names.ts";
import {
  type HostsByZone,
  hostsByZoneOf,
  inInstanceOrder,
  instanceGroupPlacement,
  type SharedRule,
} from "./placement.ts";
import { preferredHostsByVm, writtenPreferences } from "./preferences.ts";
import { noteSplitRules, placementConstraintsByVm, type VmConstraints } from "./rules.ts";
import type { ClusterDiskStorage } from "./storage.ts";

export interface WrittenInstanceGroup extends WrittenGroup {
  readonly vms: readonly Vm[];
  readonly size: CpuMemorySize;
  /** Set if the VMs of the group's anti-affinity rule are in several groups. */
  readonly sharedRule?: SharedRule;
  /**
   * True if the group is confined to certain hosts only because the other current hosts cannot run its VMs.
   * The restriction need not apply on new hardware.
   */
  readonly isOnlyLimited: boolean;
}

/** The hosts and storage that all instance groups of a cluster share. */
export interface ClusterHostsAndStorage {
  /** The host groups that can run instances. */
  readonly open: readonly HostGroup[];
  /**
   * True if VMs must be allowed on the controller hosts. By default, the platform reserves those hosts for
   * its control plane.
   */
  readonly hasControllers: boolean;
  readonly storage: ClusterDiskStorage;
  /** The VM that runs vCenter, which takes the place of the platform's default management VM. */
  readonly vcenter?: Vm;
}

/** What the writing of each instance group needs to know about the cluster. */
interface GroupResources extends ClusterHostsAndStorage {
  readonly usage: RelativeCpuUsage;
}

const NAMES_MAX = 3;

export function instanceGroups(
  context: ClusterWriteContext,
  hostsAndStorage: ClusterHostsAndStorage,
): WrittenInstanceGroup[] {
  const resources = { ...hostsAndStorage, usage: new RelativeCpuUsage(context) };
  const bounds = placementConstraintsByVm(context);
  const open = resources.open.flatMap(({ hosts }) => hosts);
  const sorted = sortByName(context.cluster.vms, ({ name }) => name);
  const preferred = preferredHostsByVm(context, (vm) => bounds.get(vm)?.hosts ?? open);
  const classified = sorted.map((vm) =>
    memberOf(context, resources, vm, { ...bounds.get(vm), preferred: preferred.get(vm) }),
  );
  // `whatif` reads each VM's zone and allowed hosts from the live state, so write one group per VM, without a
  // host list.
  if (context.keepsLiveState)
    return inDrainOrder(context, classified).map((member, i) =>
      groupOf(context, resources, [member], new Map(), { fixedName: `guest_${i}` }),
    );
  const zones = hostsByZoneOf(context, open);
  const compatibleWith = compatibleHostFinder(open);
  const members = classified.map((member) => withVmRestrictions(member, compatibleWith(member.vm), zones));
  noteCpuRestrictedVms(context, members);
  // VMs with one rule or role form a family. It has several groups if its VMs would recover differently.
  const families = sortByName(
    groupByKey(members, (member) => familyKeyOf(context, member, zones)),
    ([key]) => key,
  )
    .flatMap(([, same]) => splitByUsage(same, resources.usage))
    // Large VMs are placed first, because small ones fit anywhere.
    .sort(
      ([a], [b]) =>
        INSTANCE_GROUP_KINDS.indexOf(a.kind) - INSTANCE_GROUP_KINDS.indexOf(b.kind) ||
        b.sizeClass[1] - a.sizeClass[1],
    );
  noteSplitRules(context, new Map(families.map((same) => [same[0].apart, same.length])));
  const groups = families.flatMap((family) => {
    const parts = sortByName(
      groupByKey(family, (member) => recoveryKeyOf(context, member)),
      ([key]) => key,
    );
    return parts.map(([, same]) => ({ same, family: parts.length > 1 ? family : undefined }));
  });
  // When restrictions split a group, the part without restrictions is named first, so that it keeps the
  // group's plain name. If all parts have restrictions, the largest part keeps that name.
  const rank = ({ same, family }: (typeof groups)[number]): number =>
    restrictedGroupLabelOf(same[0]) || (family && !isBySize(same[0].kind)) ? 1 / same.length : 0;
  const oddity = ({ same, family }: (typeof groups)[number]): number =>
    family ? settingWordsOf(same[0]).length : 0;
  const written = new Map(
    groups
      .toSorted((a, b) => rank(a) - rank(b) || oddity(a) - oddity(b))
      .map(({ same, family }) => [same, groupOf(context, resources, same, zones, { family })]),
  );
  return groups.map(({ same }) => written.get(same) as WrittenInstanceGroup);
}

/**
 * Returns the VMs in reverse drain order, because a drain moves the last VM first. The order changes only if
 * the platform overcommits memory without a limit. The VMs are then sorted by ascending memory use, so that
 * large VMs find room first, as with a load balancer. Guests that Proxmox VE's HA manages move before all
 * others, in the text order of their IDs.
 */
function inDrainOrder({ cluster }: ClusterWriteContext, members: ClassifiedVm[]): ClassifiedVm[] {
  if (platformDefaultsOf(cluster.platform).overcommit.memory < Infinity) return members;
  const sizeOfVm = ({ vm: { memory = 0, usedMemory = memory } }: ClassifiedVm): number => usedMemory;
  const haIdOf = ({ vm }: ClassifiedVm): string => (vm.settings.recovery ? "" : (vm.resource ?? ""));
  return [
    ...members.filter((member) => haIdOf(member) === "").sort((a, b) => sizeOfVm(a) - sizeOfVm(b)),
    ...members.filter((member) => haIdOf(member) !== "").sort((a, b) => (haIdOf(a) < haIdOf(b) ? 1 : -1)),
  ];
}

function memberOf(
  { prefixOf }: ClusterWriteContext,
  { storage, vcenter }: ClusterHostsAndStorage,
  vm: Vm,
  bounds: VmConstraints = {},
): ClassifiedVm {
  const { node, cpu = 1, memory = GIB } = vm;
  const votes = node !== undefined && node.role !== "worker";
  // Allow a margin of 5 %, so that a VM with slightly more than 8 GiB is in the 8 GiB class.
  const upTo = (number: number) => 2 ** Math.max(0, Math.ceil(Math.log2(number / 1.05)));
  return {
    ...bounds,
    vm,
    kind: votes
      ? "voters"
      : vm === vcenter
        ? "vcenter"
        : bounds.apart
          ? "ruled"
          : node
            ? "workers"
            : "others",
    role: node && prefixOf(node) + node.role,
    sizeClass: [upTo(cpu), upTo(memory / GIB)],
    settings: { ...vm.settings, storage: storage.of(vm) === storage.usual ? undefined : storage.of(vm) },
  };
}

function familyKeyOf(
  { cluster, names }: ClusterWriteContext,
  {
    vm,
    kind,
    role,
    apart,
    together,
    hosts = [],
    compatible = hosts,
    sizeClass,
    settings,
    preferred,
  }: ClassifiedVm,
  zones: HostsByZone,
): string {
  const sizeKey = isBySize(kind) && [
    sizeClass,
    zones.has(vm.zone) && vm.zone,
    // Two settings of KubeVirt enter the sort key only if they are set, so that they do not change the order
    // of groups on other platforms.
    VM_SETTINGS.flatMap((key) =>
      key === "runStrategy" || key === "preemptionPolicy" ? (settings[key] ?? []) : [settings[key]],
    ),
    ...(zones.has(vm.zone) && vm.isPinnedToZone === false ? ["unpinned"] : []),
    ...(preferred?.map((host) => names.of(host)).sort() ?? []),
  ];
  const rule = apart && [apart.name, cluster.rules.indexOf(apart)];
  const hostNames = compatible.map((host) => names.of(host)).sort();
  return JSON.stringify([kind, role, rule, sizeKey, hostNames, ...(together ? [together] : [])]);
}

/**
 * Separates the busy VMs of a family from the others. A family that is busy throughout keeps its name, so a
 * change of load alone never removes a group's plain name.
 */
function splitByUsage(family: ClassifiedVm[], usage: RelativeCpuUsage): ClassifiedVm[][] {
  if (family[0].kind !== "others") return [family];
  const usual = family.filter(({ vm }) => !usage.isBusy(vm));
  const busy = family.filter(({ vm }) => usage.isBusy(vm)).map((member) => ({ ...member, isBusy: true }));
  return usual.length === 0 || busy.length === 0 ? [family] : [usual, busy];
}

function recoveryKeyOf({ referenceTo }: ClusterWriteContext, { vm, settings }: ClassifiedVm): string {
  return JSON.stringify([vm.needsOwnGroup ? referenceTo(vm) : "", VM_SETTINGS.map((key) => settings[key])]);
}

function isBySize(kind: ClassifiedVm["kind"]): boolean {
  return kind === "workers" || kind === "others";
}

function groupOf(
  context: ClusterWriteContext,
  resources: GroupResources,
  members: readonly ClassifiedVm[],
  zones: HostsByZone,
  { fixedName, family }: { fixedName?: string; family?: readonly ClassifiedVm[] },
): WrittenInstanceGroup {
  const [first] = members;
  const { kind, apart, together, compatible } = first;
  const hosts = compatible ?? first.hosts;
  const vms = members.map(({ vm }) => vm);
  const { hasControllers } = resources;
  const open = resources.open.flatMap((group) => group.hosts);
  const isOnArray = vms.every((vm) => resources.storage.of(vm) === "shared");
  const datastore =
    isOnArray && compatible && !first.hosts ? confiningDatastoreOf(context, vms, compatible) : undefined;
  const mounts = sortByName(
    (compatible ?? []).map((host) => context.names.of(host)),
    String,
  );
  const array =
    datastore && context.sites.mountedArray(datastore, mounts, firstLocationOf(context, compatible ?? []));
  const placement = instanceGroupPlacement(context, {
    isImplied: array !== undefined,
    vms,
    apart: family ? undefined : apart,
    hosts,
    hasHostRule: first.hosts !== undefined,
    zones,
    open,
    hasControllers,
    keepsCurrentHosts:
      kind !== "others" ||
      first.vm.needsOwnGroup === true ||
      together !== undefined ||
      (open.length > 1 &&
        (hosts !== undefined ||
          first.settings.migration === "none" ||
          resources.storage.of(first.vm) === "local")),
  });
  const within = resources.open.filter((group) =>
    group.hosts.some((host) => placement.allowed.includes(host)),
  );
  const size = sizeOf(context, vms, within.length > 0 ? within : resources.open);
  const settings = Object.fromEntries(VM_SETTINGS.map((key) => [key, first.settings[key]]));
  const written = {
    count: vms.length,
    cpu: size.cpu,
    memory: formatGib(size.memory),
    demand: resources.usage.demandOf(vms),
    usedMemory: usedShareOf(vms),
    reserved: reservedBy(vms, size),
    disk: diskOf(context, vms),
    ...settings,
    storage: array ?? (settings.storage && resources.storage.written(settings.storage)),
    together,
    ...placement.written,
    prefer: writtenPreferences(
      context,
      inInstanceOrder(members, placement.written, ({ vm }) => vm),
      placement.allowed,
    ),
  };
  const usual = fixedName ?? nameOf(context, first, placement.zone);
  const restriction = restrictedGroupLabelOf(first) ?? (family && settingWordsOf(first).join("-"));
  const wanted = restriction && context.groupNames.isTaken(usual) ? `${usual}-${restriction}` : usual;
  // A node named control-plane-1 must not share its name with the first VM of the group control-plane.
  const distinct = context.nodeStems.has(wanted) ? `${wanted}-vm` : wanted;
  const reserved = first.vm.needsOwnGroup ? context.referenceTo(first.vm) : kind === "vcenter" && kind;
  const name = reserved || context.groupNames.reserve(distinct);
  const isNamed = !context.names.isAnonymous && (vms.length <= NAMES_MAX || !isBySize(kind));
  const vmNames = vms.map((vm) => sanitizeForDisplay(vm.name));
  return {
    name,
    written,
    remark:
      [isNamed && formatAbridgedNameList(vmNames, NAMES_MAX), whyRestricted(context, first)]
        .filter(Boolean)
        .join("; ") || undefined,
    node: first.vm.node,
    sharedRule: family && apart && { rule: apart, count: family.length, allowed: placement.allowed, zones },
    vms,
    size,
    isOnlyLimited:
      compatible !== undefined &&
      first.hosts === undefined &&
      placement.zone === undefined &&
      !vms.some((vm) => isTiedToHost(vm, compatible)),
  };
}

/** Returns the first room, zone or site of `hosts` if they span several, as for an assumed array. */
function firstLocationOf(
  { domains }: ClusterWriteContext,
  hosts: readonly InventoryHost[],
): string | undefined {
  const spanned = (["room", "zone", "site"] as const)
    .map((level) => [...new Set(hosts.flatMap((host) => domains.placeOf(host, level) ?? []))])
    .find(({ length }) => length > 1);
  return spanned && sortByName(spanned, String)[0];
}

function mean(vms: readonly Vm[], amount: (vm: Vm) => number | undefined): number {
  return sumBy(vms, amount) / vms.length;
}

/**
 * Returns the mean size of `vms`, reduced if necessary to fit on a host. With hyperthreading, a real VM can
 * have more vCPUs than its host has cores, but a simulated instance cannot.
 */
function sizeOf(
  context: ClusterWriteContext,
  vms: readonly Vm[],
  hosts: readonly HostGroup[],
): CpuMemorySize {
  const whole = {
    cpu: roundToThreeDigits(mean(vms, ({ cpu }) => cpu)),
    memory: roundToThreeDigits(mean(vms, ({ memory }) => memory) / GIB) * GIB,
  };
  const fitting = shrinkToFitHost(whole, hosts);
  // A Proxmox VE container runs on any host, if necessary with fewer cores. Cap the container's CPU at the
  // cores of the smallest host, because the engine would otherwise keep the container off that host.
  const runsAnywhere = vms.every(({ minimumHost }) => minimumHost?.threads === 0);
  const narrowest = Math.min(...hosts.map(({ room }) => roundToThreeDigits(room.cpu, Math.floor)));
  const size = runsAnywhere ? { ...fitting, cpu: Math.min(fitting.cpu, narrowest) } : fitting;
  const isCut = size.cpu < whole.cpu || size.memory < whole.memory;
  addNote(context, "reduced-vm-sizes", isCut ? vms : [], { machines: vms });
  return size;
}

/** Returns the mean disk size of `vms`, or undefined if the exports give it for none of them. */
function diskOf(context: ClusterWriteContext, vms: readonly Vm[]): string | undefined {
  const unknown = vms.filter(({ disk }) => disk === undefined);
  addNote(context, "missing-disk-sizes", unknown, {
    details: { gigabytes: ASSUMED_DISK_BYTES / 1e9 },
    machines: unknown,
  });
  return unknown.length === vms.length
    ? undefined
    : formatGib(mean(vms, ({ disk = ASSUMED_DISK_BYTES }) => disk));
}

/**
 * Returns the percentage of their memory that `vms` use, or undefined if they use all of it. A VM without a
 * measurement counts as using all its memory.
 */
function usedShareOf(vms: readonly Vm[]): string | undefined {
  const used = sumBy(vms, ({ memory = 0, usedMemory = memory }) => Math.min(usedMemory, memory));
  const percent = Math.ceil((100 * used) / sumBy(vms, ({ memory }) => memory));
  return percent < 100 ? `${percent}%` : undefined;
}

function reservedBy(vms: readonly Vm[], size: CpuMemorySize): object | undefined {
  const [cpu, memory] = (["cpu", "memory"] as const).map((kind) => {
    const each = mean(vms, ({ reserved }) => reserved?.[kind]);
    return Math.min(size[kind], each);
  });
  if (cpu + memory === 0) return undefined;
  return {
    cpu: roundToThreeDigits(cpu, Math.floor) || undefined,
    memory: memory > 0 ? formatGib(memory, Math.floor) : undefined,
  };
}

/**
 * Returns the name for the instance group of an imported VM, such as `control-plane`, `worker-8x32` or
 * `vm-2x8-high`. A group whose VMs share a placement rule may be named after that rule.
 */
function nameOf({ groupNames }: ClusterWriteContext, member: ClassifiedVm, zone: string | undefined): string {
  const { kind, role, apart, hosts, sizeClass, isBusy } = member;
  const suffixes = [zone, ...settingWordsOf(member), hosts && "bound", isBusy && "busy"];
  const words =
    kind === "voters"
      ? [role]
      : apart
        ? [role, groupNames.sanitize("rule", apart.name)]
        : [role ?? "vm", sizeClass.join("x"), ...suffixes];
  // Write a trailing number with an underscore, because in a scenario db-1 denotes the first instance of the
  // group db.
  return words
    .filter(Boolean)
    .join("-")
    .replace(/-(\d+)$/, "_$1");
}

function settingWordsOf({ vm, settings: { priority, storage, recovery } }: ClassifiedVm): string[] {
  const { eviction, migration } = vm.settings;
  return [
    priority,
    storage,
    recovery && "no-ha",
    eviction && `evict-${eviction}`,
    migration && "fixed",
  ].flatMap((word) => word?.replaceAll(" ", "_") ?? []);
}
