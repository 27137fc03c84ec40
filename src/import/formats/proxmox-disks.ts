/**
 * Finds the storage of each Proxmox VE guest. `/cluster/resources` does not map disks to storages, but it
 * gives the used bytes of each storage. The content of a storage lists its disks.
 */
import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { type Inventory, type InventoryCluster, MIB, maxOf, type Vm } from "../inventory.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import type { NodeStorage } from "./proxmox-checks.ts";

/** An entry of `pvesh get /nodes/NODE/storage/STORAGE/content`. */
export const STORED_VOLUME = z.object({
  volid: z.string(),
  vmid: z.coerce.number().optional(),
  content: z.string().nullish(),
});

export type StoredVolume = z.infer<typeof STORED_VOLUME>;

export function isStoredVolume(item: RawMap): boolean {
  return typeof item.volid === "string";
}

/** Assumption: the disks of a running guest use at least this much, and an empty file system uses less. */
const GUEST_BYTES_MIN = 64 * MIB;

/** Sets the storage of each running guest. A guest that may be on a local storage is taken to be. */
export function assignGuestStorage(
  inventory: Inventory,
  { vms }: InventoryCluster,
  storages: readonly NodeStorage[],
  volumes: readonly StoredVolume[],
): void {
  if (storages.length === 0) return;
  const disks = volumes.filter(({ content }) => /images|rootdir/.test(content || "images"));
  const disksOf = new Map(groupByKey(disks, ({ vmid }) => String(vmid)));
  const namesOf = ({ ids }: Vm): string[] =>
    disksOf.get(ids[0])?.map(({ volid }) => volid.split(":")[0]) ?? [];
  const shared = groupByKey(
    storages.filter((each) => each.shared),
    ({ storage }) => storage,
  ).flatMap(([, reports]) => (mayHoldDisks(reports) ? reports[0] : []));
  for (const [host, guests] of groupByKey(vms, (vm) => vm.host)) {
    const local = storages.filter((each) => each.node === host?.name && !each.shared);
    const listed = new Set(guests.flatMap(namesOf));
    const open = local.filter((each) => !listed.has(each.storage ?? "") && !isEmpty(each));
    for (const vm of guests) {
      const own = namesOf(vm);
      const isLocal = shared.length === 0 || local.some(({ storage = "" }) => own.includes(storage));
      if (!isLocal && open.length > 0)
        vm.localUnless = `no disk of it is on ${open[0].storage}. Add the output of "pvesh get /nodes/${open[0].node}/storage/${open[0].storage}/content"`;
      const named = shared.filter(({ storage = "" }) => own.includes(storage));
      const isOnCeph = (named.length > 0 ? named : shared).some(({ plugintype }) => plugintype === "rbd");
      vm.settings.storage = isLocal || open.length > 0 ? "local" : isOnCeph ? "ceph" : "shared";
    }
  }
  const doubted = vms.filter(({ localUnless }) => localUnless !== undefined);
  addNote(inventory, "assumed-local-guests", doubted, { machines: doubted });
  if (vms.some(({ settings }) => settings.storage !== "local")) addGeneralNote(inventory, "proxmox-storage");
}

/** A shared storage reports 0 bytes also on a node that has not measured it. */
function mayHoldDisks(reports: readonly NodeStorage[]): boolean {
  const bytes = maxOf(reports, ({ disk }) => disk);
  return bytes === 0 || bytes >= GUEST_BYTES_MIN;
}

function isEmpty({ status = "available", disk = Infinity }: NodeStorage): boolean {
  return status === "available" ? disk < GUEST_BYTES_MIN : status === "disabled";
}
