/** Determines the kind of storage that holds the disks of a cluster's VMs. */
import { addNote, type Vm } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import type { ClusterSetting, ClusterWriteContext } from "./context.ts";
import { mostCommon } from "./names.ts";

export interface ClusterDiskStorage {
  /** The storage that most VMs use, which becomes the cluster's `storage` setting. */
  readonly usual: string;
  readonly of: (vm: Vm) => string;
  readonly settings: readonly ClusterSetting[];
}

/** Returns true if `storage` is a distributed datastore on the cluster's hosts, such as vSAN. */
export function isDistributed(storage: string): boolean {
  return !["shared", "local", "empty"].includes(storage);
}

/**
 * Returns the storage of a cluster and of each of its VMs. Distributed storage needs three hosts (Longhorn
 * needs two), so smaller clusters fall back to shared or local storage.
 */
export function storageOf(context: ClusterWriteContext): ClusterDiskStorage {
  const { vms, hosts, platform } = context.cluster;
  const platformDefault = defaultsOf(platform).storage.name;
  const exported = mostCommon(vms.flatMap(({ settings }) => settings.storage ?? [])) ?? platformDefault;
  const instead = hosts.length === 1 ? "local" : "shared";
  const possible = (storage = exported) =>
    isDistributed(storage) && hosts.length < (storage === "longhorn" ? 2 : 3) ? instead : storage;
  const changed = vms.filter(({ settings: { storage = exported } }) => possible(storage) !== storage);
  addNote(
    context,
    "rounded",
    [changed, "VM"],
    (subject) =>
      `The disks of ${subject} are modeled as ${instead} storage because the cluster has too few hosts for distributed storage.`,
  );
  const usual = possible();
  const written = usual === "vsan" && hasFaultDomains(context) ? { vsan: { apart: "rack" } } : usual;
  return {
    usual,
    of: (vm) => possible(vm.settings.storage),
    settings: usual === platformDefault ? [] : [["storage", written]],
  };
}

/**
 * Returns true if every host is in a vSAN fault domain and in a rack, and there are at least three fault
 * domains and three racks. estate.yaml models fault domains as racks.
 */
function hasFaultDomains({ cluster: { hosts }, domains }: ClusterWriteContext): boolean {
  const partitions = [
    hosts.map(({ faultDomain }) => faultDomain),
    hosts.map((host) => domains.placeOf(host, "rack")),
  ];
  return partitions.every((places) => new Set(places).size >= 3 && !places.includes(undefined));
}
