/** Determines the kind of storage that holds the disks of a cluster's VMs. */

import type { RawMap } from "../../scenario/paths.ts";
import { UNDESCRIBED_STORAGE } from "../../scenario/schema/storage.ts";
import { LONGHORN_COPIES } from "../applications.ts";
import type { Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import { type CephMachine, cephSettings } from "./ceph.ts";
import type { ClusterSetting, ClusterWriteContext } from "./context.ts";
import { mostCommon } from "./names.ts";
import { stretchedStorageSetting } from "./stretched.ts";
import { vsanStorageSetting } from "./vsan.ts";

export interface ClusterDiskStorage {
  /** The storage that most VMs use, which becomes the cluster's `storage` setting. */
  readonly usual: string;
  readonly of: (vm: Vm) => string;
  /** Returns the value of the scenario key `storage` for a kind of storage. */
  readonly written: (storage: string) => string | RawMap;
  readonly settings: readonly ClusterSetting[];
}

/** Returns true if `storage` is a distributed datastore on the cluster's hosts, such as vSAN. */
function isDistributedStorage(storage: string): boolean {
  return !["shared", "local", "empty"].includes(storage);
}

/**
 * Returns the storage of a cluster and of each of its VMs. Distributed storage needs three hosts (Longhorn
 * needs two, and so does vSAN with a witness), so smaller clusters fall back to shared or local storage.
 */
export function clusterDiskStorageOf(context: ClusterWriteContext): ClusterDiskStorage {
  const { vms, hosts, platform, witness, stretched } = context.cluster;
  const platformDefault = platformDefaultsOf(platform).storage.name;
  const exported = mostCommon(vms.flatMap(({ settings }) => settings.storage ?? [])) ?? platformDefault;
  const instead = hosts.length === 1 ? "local" : "shared";
  const possible = (storage = exported) =>
    isDistributedStorage(storage) && hosts.length < (storage === "longhorn" || witness ? 2 : 3)
      ? instead
      : storage;
  const changed = vms.filter(({ settings: { storage = exported } }) => possible(storage) !== storage);
  addNote(context, "replaced-storage", changed, { details: { instead } });
  const usual = possible();
  const isUsed = (kind?: string): boolean => vms.some((vm) => possible(vm.settings.storage) === kind);
  const vsan = isUsed("vsan") ? vsanStorageSetting(context) : "vsan";
  const spanning =
    stretched && isUsed("ceph")
      ? stretchedStorageSetting(context, context.cluster, context.cluster.ceph)
      : undefined;
  const onCeph = stretched ? [] : vms.filter((vm) => possible(vm.settings.storage) === "ceph");
  const ceph = cephStorageOf(context, onCeph);
  const settings: Partial<Record<string, string | RawMap>> = { vsan, ceph: spanning, ...ceph.settings };
  const kindOf = (vm: Vm): string => {
    const kind = context.served.arrayOf(vm) ?? ceph.kinds.get(vm) ?? possible(vm.settings.storage);
    const copies = Math.min(hosts.length, vm.longhornCopies ?? Infinity);
    if (
      kind !== "longhorn" ||
      vm.longhornCopies === undefined ||
      copies === Math.min(hosts.length, LONGHORN_COPIES)
    )
      return kind;
    settings[longhornName(copies)] = longhornSetting(copies, true);
    return longhornName(copies);
  };
  const kinds = new Map(vms.map((vm) => [vm, kindOf(vm)]));
  // An explicit `shared` would never fail, but no export says where the array is.
  const written = (storage: string): string | RawMap =>
    settings[storage] ?? (storage === "shared" ? UNDESCRIBED_STORAGE : storage);
  return {
    usual,
    of: (vm) => kinds.get(vm) as string,
    written,
    settings: (settings[usual] ?? usual) === platformDefault ? [] : [["storage", written(usual)]],
  };
}

function longhornName(copies: number): string {
  return `longhorn-${copies}x`;
}

/** Returns the setting of a Longhorn datastore. It needs a name if the cluster `hasOthers`. */
export function longhornSetting(copies: number, hasOthers: boolean): string | RawMap {
  if (copies === LONGHORN_COPIES) return "longhorn";
  return { longhorn: { copies, name: hasOthers ? longhornName(copies) : undefined } };
}

/** Returns a kind of storage for each of `vms`, and its setting. A further Ceph cluster is a further kind. */
function cephStorageOf(
  context: ClusterWriteContext,
  vms: readonly Vm[],
): { kinds: Map<Vm, string>; settings: Record<string, string | RawMap> } {
  const { cluster, referenceTo } = context;
  const { ceph: layouts = [] } = cluster;
  const isDescribed =
    layouts.some(({ osdHosts, quorums }) => osdHosts || quorums.length > 0) ||
    (layouts.length > 0 && vms.some(({ cephPools }) => cephPools));
  const clients = isDescribed ? vms.map((vm) => ({ vm, name: vm.name, pools: vm.cephPools })) : [];
  const found = cephSettings(context, layouts, clients, {
    machines: machinesOf(context),
    noun: "VM",
    referenceTo,
  });
  const kindOf = new Map(
    [...new Set(found.values())].map((setting, i) => [setting, i === 0 ? "ceph" : `ceph ${i}`]),
  );
  return {
    kinds: new Map([...found].map(([{ vm }, setting]) => [vm, kindOf.get(setting) as string])),
    settings: Object.fromEntries([...kindOf].map(([setting, kind]) => [kind, setting])),
  };
}

function machinesOf({ cluster, names }: ClusterWriteContext): CephMachine[] {
  return cluster.hosts.map((host) => ({ name: host.name, written: names.of(host), host }));
}
