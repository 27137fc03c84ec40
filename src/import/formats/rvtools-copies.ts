/**
 * Removes vSAN's redundant copies from the used space that RVTools reports for each VM, which leaves the size
 * of its data.
 */

import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { Inventory, InventoryCluster, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { SheetRowReader } from "./rvtools-sheets.ts";
import type { VmDetailsReader } from "./rvtools-vms.ts";

/** A VM with the row that reports its used space. */
export interface VmWithStorageRow {
  readonly row: SheetRowReader<"vInfo">;
  readonly vm: Vm;
  cluster: InventoryCluster | undefined;
}

/**
 * The bytes of raw space per byte of data under vSAN's storage policies, in this order: mirrors with 4, 3 and
 * 2 copies, RAID-6, RAID-5 as 3+1, and RAID-5 as 4+1.
 */
const FACTORS = [4, 3, 2, 1.5, 4 / 3, 1.25];
const MIRRORED = 2;
/**
 * The margin for matching a VM to a `factor` in `FACTORS`, which is needed because swap files make the ratio
 * inexact. The VM matches if:
 * (provisioned space - memory) / disk capacity >= TOLERANCE * factor
 */
const TOLERANCE = 0.96;
/**
 * The threshold for detecting mirror copies. The VMs' used space is assumed to include such copies if:
 * total used space of the VMs > RAW_SHARE * raw used space of the datastore
 */
const RAW_SHARE = 0.7;

/**
 * Splits the disk size of each VM on vSAN into two parts. `disk` keeps the size of the VM's data, and
 * `copies` gets the remainder, which is the space that vSAN's redundant copies use.
 */
export function separateVsanCopiesFromDiskSize(
  inventory: Inventory,
  vms: readonly VmWithStorageRow[],
  details: VmDetailsReader,
): void {
  const onVsan = vms.filter(
    ({ row, vm }) => vm.settings.storage === "vsan" && (row.number("disk") ?? row.number("provisioned")),
  );
  for (const [cluster, own] of groupByKey(onVsan, (each) => each.cluster)) {
    const usual = usualFactor(own, details);
    for (const { row, vm } of own) {
      const raw = vm.disk ?? 0;
      vm.disk = raw / Math.min(usual ?? 1, factorOf(row) ?? Infinity);
      vm.copies = raw - vm.disk;
    }
    if (cluster === undefined || usual === 1) continue;
    const machines = own.map(({ vm }) => vm);
    if (usual === undefined) addNote(inventory, "unknown-vsan-copies", [cluster], { machines });
    else
      addNote(inventory, "divided-vsan-copies", [cluster], {
        machines,
        details: { factor: Number(usual.toFixed(2)) },
      });
  }
}

/**
 * Returns the raw space per byte of data that is typical of a cluster's VMs, or undefined if the export does
 * not show it.
 */
function usualFactor(vms: readonly VmWithStorageRow[], details: VmDetailsReader): number | undefined {
  const [{ row: first, cluster }] = vms;
  const factors = vms.flatMap(({ row }) => factorOf(row) ?? []).sort((a, b) => a - b);
  if (factors.length === 0) {
    const used = details.datastoreUse(first) || Infinity;
    return sumBy(vms, ({ row }) => row.number("disk")) > RAW_SHARE * used ? MIRRORED : undefined;
  }
  const median = factors[(factors.length - 1) >> 1];
  // A factor of 4 (raw space per byte of data) can mean four copies, or two copies and a snapshot that
  // doubles the provisioned space. The factor therefore counts as four copies only in a stretched cluster.
  const isStretched = new Set(cluster?.hosts.map(({ faultDomain }) => faultDomain)).size === 2;
  return median === 4 && !isStretched ? MIRRORED : median;
}

/**
 * Returns a VM's raw space per byte of data, inferred from its provisioned space, or undefined if the row
 * lacks the figures. The provisioned space covers the disks with their copies, and a swap file as large as
 * the memory.
 */
function factorOf(row: SheetRowReader<"vInfo">): number | undefined {
  const [provisioned, capacity] = [row.number("provisioned"), row.number("capacity")];
  if (!provisioned || !capacity) return undefined;
  const [whole, withoutSwap] = [provisioned, provisioned - (row.number("memory") ?? 0)].map(
    (space) => space / capacity,
  );
  // A VM with reserved memory has no swap file, so first try an exact match without subtracting the swap
  // space.
  const exact =
    withoutSwap > 1 / TOLERANCE ? FACTORS.find((factor) => Math.abs(whole - factor) < 0.01) : undefined;
  return exact ?? FACTORS.find((factor) => withoutSwap >= TOLERANCE * factor) ?? 1;
}
