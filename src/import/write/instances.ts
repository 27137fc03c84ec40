/**
 * The VMs of a cluster as groups: by what they are to Kubernetes, by their rules, and else by size. A group has the mean size of
 * its VMs, so that the cluster is as full as it is.
 */
import { grouped } from "../../text/format/grouped.ts";
import { nameList } from "../../text/format/name-list.ts";
import { asShown } from "../files/table.ts";
import { GIB, noteOn, sum, VM_SETTINGS, type Vm } from "../inventory.ts";
import type { Frame, Group } from "./frame.ts";
import { fitted, type HostGroup, type Size } from "./hosts.ts";
import { inGib, short } from "./lines.ts";
import { byName, commonest } from "./names.ts";
import { placementOf, type Zones, zonesOf } from "./placement.ts";
import { type Bounds, boundsOf, noteSplitRules } from "./rules.ts";
import { isStore, type Storage } from "./storage.ts";

export interface InstanceGroup extends Group {
  readonly vms: readonly Vm[];
  readonly size: Size;
}

/** What holds for all instances of a cluster. */
export interface Ground {
  /** The hosts that take them. */
  readonly open: readonly HostGroup[];
  /** Among these are hosts that the platform would keep free of them. */
  readonly hasControllers: boolean;
  readonly storage: Storage;
  /** The VM that is the management which the platform brings. */
  readonly vcenter?: Vm;
}

/** In the order in which groups are written, and so given room. The first three are one group whatever their sizes. */
const KINDS = ["voters", "vcenter", "ruled", "workers", "others"] as const;

/** A VM with what decides its group. */
interface Member extends Bounds {
  readonly vm: Vm;
  readonly kind: (typeof KINDS)[number];
  /** `control-plane`, `shop-worker` */
  readonly role: string | undefined;
  /** The powers of two that its vCPUs and GiB go up to. */
  readonly sizeClass: readonly [cpu: number, memory: number];
  /** As far as the cluster does not say them. */
  readonly settings: Vm["settings"];
}

const NAMES_MAX = 3;

export function instanceGroups(frame: Frame, ground: Ground): InstanceGroup[] {
  const bounds = boundsOf(frame);
  const open = ground.open.flatMap(({ hosts }) => hosts);
  const zones = zonesOf(frame, open);
  const members = byName(frame.cluster.vms, ({ name }) => name).map((vm) =>
    memberOf(frame, ground, vm, bounds.get(vm)),
  );
  const keyed = grouped(members, (member) => keyOf(frame, member, zones));
  // Large ones go first, as small ones find room anywhere.
  const groups = byName(keyed, ([key]) => key)
    .map(([, same]) => same)
    .sort(
      ([one], [other]) =>
        KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind) || other.sizeClass[1] - one.sizeClass[1],
    );
  noteSplitRules(frame, new Map(groups.map((same) => [same[0].apart, same.length])));
  return groups.map((same) => groupOf(frame, ground, same, zones));
}

function memberOf({ prefixOf }: Frame, { storage, vcenter }: Ground, vm: Vm, bounds: Bounds = {}): Member {
  const { node, cpu = 1, memory = GIB } = vm;
  const votes = node !== undefined && node.role !== "worker";
  // A VM with a little more than 8 GiB is one of 8.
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

function keyOf(
  { cluster, names }: Frame,
  { vm, kind, role, apart, hosts = [], sizeClass, settings }: Member,
  zones: Zones,
): string {
  const own = isBySize(kind) && [
    sizeClass,
    zones.has(vm.zone) && vm.zone,
    VM_SETTINGS.map((key) => settings[key]),
  ];
  const rule = apart && [apart.name, cluster.rules.indexOf(apart)];
  return JSON.stringify([kind, role, rule, own, hosts.map((host) => names.of(host)).sort()]);
}

function isBySize(kind: Member["kind"]): boolean {
  return kind === "workers" || kind === "others";
}

function groupOf(frame: Frame, ground: Ground, members: readonly Member[], zones: Zones): InstanceGroup {
  const [first] = members;
  const { kind, apart, hosts } = first;
  const vms = members.map(({ vm }) => vm);
  const { hasControllers } = ground;
  const open = ground.open.flatMap((group) => group.hosts);
  const placement = placementOf(frame, {
    vms,
    apart,
    hosts,
    zones,
    open,
    hasControllers,
    isTold: kind !== "others",
  });
  const within = ground.open.filter((group) => group.hosts.some((host) => placement.allowed.includes(host)));
  const size = sizeOf(frame, vms, within.length > 0 ? within : ground.open);
  const settings = settingsOf(frame, members);
  const disk = isStore(settings.storage ?? ground.storage.usual) ? mean(vms, (vm) => vm.disk) : 0;
  const written = {
    count: vms.length,
    cpu: size.cpu,
    memory: inGib(size.memory),
    reserved: reservedBy(vms, size),
    // Disks grow every day: more digits would be a change each night.
    disk: disk > 0 ? inGib(Number((disk / GIB).toPrecision(2)) * GIB) : undefined,
    ...settings,
    ...placement.written,
  };
  const name = kind === "vcenter" ? kind : frame.own.free(nameOf(frame, first, placement.zone));
  const isNamed = !frame.names.isAnonymous && (vms.length <= NAMES_MAX || !isBySize(kind));
  const called = vms.map((vm) => asShown(vm.name));
  return {
    name,
    written,
    remark: isNamed ? nameList(called, NAMES_MAX) : undefined,
    node: first.vm.node,
    vms,
    size,
  };
}

function mean(vms: readonly Vm[], amount: (vm: Vm) => number | undefined): number {
  return sum(vms, amount) / vms.length;
}

/** With hyperthreads a VM can have more vCPUs than its host has cores; an instance cannot. */
function sizeOf(frame: Frame, vms: readonly Vm[], hosts: readonly HostGroup[]): Size {
  const whole = {
    cpu: short(mean(vms, ({ cpu }) => cpu)),
    memory: short(mean(vms, ({ memory }) => memory) / GIB) * GIB,
  };
  const size = fitted(whole, hosts);
  const isCut = size.cpu < whole.cpu || size.memory < whole.memory;
  noteOn(
    frame,
    "rounded",
    [isCut ? vms : [], "VM"],
    (some) => `Reduced the size of ${some} to fit on a host.`,
  );
  return size;
}

function reservedBy(vms: readonly Vm[], size: Size): object | undefined {
  const [cpu, memory] = (["cpu", "memory"] as const).map((kind) => {
    const each = mean(vms, ({ reserved }) => reserved?.[kind]);
    return Math.min(size[kind], each);
  });
  if (cpu + memory === 0) return undefined;
  return {
    cpu: short(cpu, Math.floor) || undefined,
    memory: memory > 0 ? inGib(memory, Math.floor) : undefined,
  };
}

/** Those that most of them have. */
function settingsOf(frame: Frame, members: readonly Member[]): Vm["settings"] {
  const usual = Object.fromEntries(
    VM_SETTINGS.map((key) => [key, commonest(members.map(({ settings }) => settings[key]))]),
  );
  const others = members
    .filter(({ settings }) => VM_SETTINGS.some((key) => settings[key] !== usual[key]))
    .map(({ vm }) => vm);
  noteOn(
    frame,
    "rounded",
    [others, "VM"],
    (some) =>
      `Changed the storage, priority or HA settings of ${some} to match the other VMs with the same rule or role.`,
  );
  return usual;
}

/** `control-plane`, `worker-8x32`, `vm-2x8-high`, or as its rule is called. */
function nameOf(
  { own }: Frame,
  { kind, role, apart, hosts, sizeClass, settings }: Member,
  zone: string | undefined,
): string {
  const { priority, storage, recovery, eviction, migration } = settings;
  const suffixes = [
    zone,
    priority,
    storage,
    recovery && "no-ha",
    eviction && `evict-${eviction}`,
    migration && "fixed",
    hosts && "bound",
  ];
  const words =
    kind === "voters"
      ? [role]
      : apart
        ? [role, own.word("rule", apart.name)]
        : [role ?? "vm", sizeClass.join("x"), ...suffixes];
  // db-1 would be the first of the group db.
  return words
    .filter(Boolean)
    .join("-")
    .replace(/-(\d+)$/, "_$1");
}
