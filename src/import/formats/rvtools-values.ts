/** Reads the enumerated columns of an RVTools export, and reports the values that it does not know. */
import type { RowReader } from "../files/table.ts";
import type { Inventory, InventoryCluster } from "../inventory.ts";
import { type Enumeration, knownValueOf, noteUnknownValues } from "./enumerations.ts";
import type { RvtoolsCheckContext } from "./rvtools-checks.ts";
import { SHEETS, type SheetRecord } from "./rvtools-sheets.ts";
import { LIST_SEPARATOR } from "./rvtools-vms.ts";
import { VSPHERE_VALUES } from "./vsphere-enumerations.ts";

type EnumeratedKey = keyof typeof VSPHERE_VALUES;

/**
 * Returns the vSphere API name for the value `text` in the enumerated column `key`, which may be a number or
 * another spelling. Returns undefined for other columns and unknown values.
 */
export function toVsphereSpelling(key: string, text: string): string | undefined {
  return Object.hasOwn(VSPHERE_VALUES, key)
    ? knownValueOf(VSPHERE_VALUES[key as EnumeratedKey], text)
    : undefined;
}

function cellsOf<K extends EnumeratedKey>(
  row: Pick<RowReader<NoInfer<K>>, "text"> | undefined,
  ...keys: K[]
): [Enumeration, string | undefined][] {
  return keys.map((key) => [VSPHERE_VALUES[key], row?.text(key)]);
}

export function noteUnknownRvtoolsValues(
  inventory: Inventory,
  { vms, details, hostRows, rowsOfVm }: RvtoolsCheckContext,
  clusterRows: ReadonlyMap<InventoryCluster, SheetRecord<"vCluster">>,
): void {
  const disksOf = rowsOfVm(SHEETS.vDisk);
  for (const { row, vm } of vms) {
    const ruleKinds = row.text("ruleKinds")?.split(LIST_SEPARATOR) ?? [];
    const [datastore] = details.datastoreRows(row);
    const buses = new Set(disksOf(row).map((disk) => disk.text("sharedBus")));
    noteUnknownValues(inventory, "VM", vm.name, [
      ...cellsOf(row, "connection", "faultTolerance", "latency", "priority"),
      ...cellsOf(row, "isolation", "vmMonitoring", "isProtected"),
      ...cellsOf(details.cpu(row), "shares"),
      ...cellsOf(details.memory(row), "shares"),
      ...cellsOf(datastore, "accessible"),
      [VSPHERE_VALUES.datastoreType, datastore?.text("type")],
      ...[...buses].map((bus) => [VSPHERE_VALUES.sharedBus, bus] as const),
      ...ruleKinds.map((kind) => [VSPHERE_VALUES.ruleKind, kind] as const),
    ]);
  }
  for (const [host, row] of hostRows)
    noteUnknownValues(inventory, "host", host?.name ?? "", cellsOf(row, "vmotion", "hyperthreading"));
  for (const [{ name }, row] of clusterRows) {
    const cells = cellsOf(row, "priority", "hostMonitoring", "isolation", "vmMonitoring", "behavior");
    noteUnknownValues(inventory, "cluster", name, cells);
  }
}
