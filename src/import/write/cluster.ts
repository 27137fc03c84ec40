/** One cluster of an estate: what is said of all of it, its hosts and its instances. */
import { many } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import { demandOf } from "./demand.ts";
import type { Frame, Setting } from "./frame.ts";
import { type HostGroup, hostGroups } from "./hosts.ts";
import { type InstanceGroup, instanceGroups } from "./instances.ts";
import { limitsOf } from "./limits.ts";
import { entry } from "./lines.ts";
import { storageOf } from "./storage.ts";

export interface WrittenCluster {
  readonly name: string;
  readonly hosts: readonly HostGroup[];
  readonly instances: readonly InstanceGroup[];
  /** Its disks are on storage of which nothing is known. */
  readonly isShared: boolean;
  readonly hasVcenter: boolean;
  readonly lines: readonly string[];
}

/** `isFirst`: no cluster before it has vCenter, so that it gets that unless it is too small. */
export function writeCluster(frame: Frame, isFirst: boolean): WrittenCluster {
  const { cluster, names } = frame;
  const hosts = hostGroups(frame);
  const { open, hasControllers } = openHosts(frame, hosts);
  const storage = storageOf(frame);
  const vcenter = isFirst ? cluster.vms.find((vm) => vm.isVcenter && vm.node === undefined) : undefined;
  const management = isFirst && vcenter === undefined ? assumedVcenter(frame, open) : [];
  const instances = instanceGroups(frame, { open, hasControllers, storage, vcenter });
  const limits = limitsOf(frame, open, instances);
  const settings: Setting[] = [
    ["platform", cluster.platform],
    ...management,
    ...storage.settings,
    ...Object.entries(cluster.settings).filter(([key]) => !limits.some(([other]) => other === key)),
    ...limits,
    ...demandOf(cluster, open),
  ];
  const name = names.of(cluster);
  const lines = [
    ...entry(1, name, undefined, `${many(cluster.hosts.length, "host")}, ${many(cluster.vms.length, "VM")}`),
    ...settings.flatMap(([key, value, remark]) => entry(2, key, value, remark)),
    ...Object.entries({ hosts, instances }).flatMap(([key, groups]) =>
      groups.length === 0
        ? []
        : [...entry(2, key), ...groups.flatMap((one) => entry(3, one.name, one.written, one.remark))],
    ),
  ];
  const isShared = storage.usual === "shared" && instances.length > 0;
  return { name, hosts, instances, isShared, hasVcenter: isFirst && management.length === 0, lines };
}

/**
 * The hosts that take instances. Some platforms keep them off their controllers, and take any three hosts for these if none is
 * known: here not, if VMs run on them.
 */
function openHosts({ cluster }: Frame, all: readonly HostGroup[]) {
  const others = all.filter(({ hosts }) => !hosts[0].isController);
  if (defaultsOf(cluster.platform).on.management?.controllers !== "apart" || others.length === 0)
    return { open: all, hasControllers: false };
  const hasControllers = others.length === all.length || cluster.vms.some(({ host }) => host?.isController);
  return { open: hasControllers ? all : others, hasControllers };
}

/** vCenter is a VM that the platform brings. */
function assumedVcenter({ notes }: Frame, hosts: readonly HostGroup[]): Setting[] {
  const { cpu = 0, memory = 0 } = defaultsOf("vsphere").instances?.vcenter ?? {};
  if (!hosts.some(({ room }) => room.cpu >= cpu && room.memory >= memory))
    return [["management", "none", "the hosts are too small for vCenter"]];
  notes.push({
    kind: "assumed",
    text: () => "vCenter runs as one additional VM in the first vSphere cluster.",
  });
  return [];
}
