/** Reads the enumerated columns of an RVTools export, and reports the values that it does not know. */
import type { RowReader } from "../files/table.ts";
import type { Inventory, InventoryCluster } from "../inventory.ts";
import { type EnumeratedField, knownValueOf, noteUnknownValues } from "./enumerations.ts";
import type { RvtoolsCheckContext } from "./rvtools-checks.ts";
import { RVTOOLS_SHEETS, type SheetRowReader } from "./rvtools-sheets.ts";
import { RVTOOLS_LIST_SEPARATOR } from "./rvtools-vms.ts";
import { VSPHERE_ENUMERATIONS } from "./vsphere-enumerations.ts";

type EnumeratedKey = keyof typeof VSPHERE_ENUMERATIONS;

/**
 * Returns the vSphere API name for the value `text` in the enumerated column `key`, which may be a number or
 * another spelling. Returns undefined for other columns and unknown values.
 */
export function toVsphereSpelling(key: string, text: string): string | undefined {
  return Object.hasOwn(VSPHERE_ENUMERATIONS, key)
    ? knownValueOf(VSPHERE_ENUMERATIONS[key as EnumeratedKey], text)
    : undefined;
}

function cellsOf<K extends EnumeratedKey>(
  row: Pick<RowReader<NoInfer<K>>, "text"> | undefined,
  ...keys: K[]
): [EnumeratedField, string | undefined][] {
  return keys.map((key) => [VSPHERE_ENUMERATIONS[key], row?.text(key)]);
}

export function noteUnknownRvtoolsValues(
  inventory: Inventory,
  { vms, details, hostRows, rowsOfVm }: RvtoolsCheckContext,
  clusterRows: ReadonlyMap<InventoryCluster, SheetRowReader<"vCluster">>,
): void {
  const disksOf = rowsOfVm(RVTOOLS_SHEETS.vDisk);
  for (const { row, vm } of vms) {
    const ruleKinds = row.text("ruleKinds")?.split(RVTOOLS_LIST_SEPARATOR) ?? [];
    const [datastore] = details.datastoreRows(row);
    const buses = new Set(disksOf(row).map((disk) => disk.text("sharedBus")));
    noteUnknownValues(inventory, "VM", vm.name, [
      ...cellsOf(row, "connection", "faultTolerance", "latency", "priority"),
      ...cellsOf(row, "isolation", "vmMonitoring", "isProtected"),
      ...cellsOf(details.cpu(row), "shares"),
      ...cellsOf(details.memory(row), "shares"),
      ...cellsOf(datastore, "accessible"),
      [VSPHERE_ENUMERATIONS.datastoreType, datastore?.text("type")],
      ...[...buses].map((bus) => [VSPHERE_ENUMERATIONS.sharedBus, bus] as const),
      ...ruleKinds.map((kind) => [VSPHERE_ENUMERATIONS.ruleKind, kind] as const),
    ]);
  }
  for (const [host, row] of hostRows)
    noteUnknownValues(inventory, "host", host?.name ?? "", cellsOf(row, "vmotion", "hyperthreading"));
  for (const [{ name }, row] of clusterRows) {
    const cells = cellsOf(row, "priority", "hostMonitoring", "isolation", "vmMonitoring", "behavior");
    noteUnknownValues(inventory, "cluster", name, cells);
  }
}
