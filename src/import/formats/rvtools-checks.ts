/** Runs the checks of vSphere on the running VMs of an RVTools export. */

import { groupByKey } from "../../text/format/grouped.ts";
import type { RowReader } from "../files/table.ts";
import type { InventoryCluster, InventoryHost } from "../inventory.ts";
import { addVmRestriction, recordMissingCheckInputs, restrictMigrationTargets } from "../restrictions.ts";
import { DatastoreChecks } from "./rvtools-datastores.ts";
import { type HostRows, restrictHostsByCpuAndEsxiRelease } from "./rvtools-hardware.ts";
import type { VmRowsLookup } from "./rvtools-joins.ts";
import { NetworkChecks } from "./rvtools-networks.ts";
import {
  type HostReference,
  isCellSet,
  RVTOOLS_SHEETS,
  type RvtoolsSheet,
  type SheetRowReader,
  type VmColumn,
} from "./rvtools-sheets.ts";
import {
  datastoreNameInPath,
  RVTOOLS_LIST_SEPARATOR,
  type RvtoolsVm,
  type VmDetailsReader,
} from "./rvtools-vms.ts";

/** The parts of an RVTools export that the checks of VMs read. */
export interface RvtoolsCheckContext {
  readonly clusters: readonly InventoryCluster[];
  readonly vms: readonly RvtoolsVm[];
  readonly details: VmDetailsReader;
  readonly hostRows: HostRows;
  readonly rowsOf: <K extends string>(sheet: RvtoolsSheet<K>) => RowReader<K>[];
  readonly rowsOfVm: <K extends string>(
    sheet: RvtoolsSheet<K | VmColumn>,
  ) => VmRowsLookup<RowReader<K | VmColumn>>;
  /**
   * Returns whether the export has `sheet` with all `columns`. A sheet that is present but entirely empty
   * also passes.
   */
  readonly has: <K extends string>(sheet: RvtoolsSheet<K>, ...columns: NoInfer<K>[]) => boolean;
  readonly hostIn: (row: HostReference) => InventoryHost | undefined;
}

export function recordVsphereVmRestrictions(checked: RvtoolsCheckContext): void {
  const { clusters, vms, details, hostRows, rowsOf, rowsOfVm, has, hostIn } = checked;
  const datastores = new DatastoreChecks(details);
  const networks = new NetworkChecks({
    portGroups: new Map(groupByKey(rowsOf(RVTOOLS_SHEETS.vPort), hostIn)),
    uplinks: new Map(groupByKey(rowsOf(RVTOOLS_SHEETS.vNIC), hostIn)),
    switches: rowsOf(RVTOOLS_SHEETS.dvSwitch),
    distributedGroups: rowsOf(RVTOOLS_SHEETS.dvPort),
  });
  const disksOf = rowsOfVm(RVTOOLS_SHEETS.vDisk);
  const adaptersOf = rowsOfVm(RVTOOLS_SHEETS.vNetwork);
  const [cdsOf, floppiesOf] = [rowsOfVm(RVTOOLS_SHEETS.vCD), rowsOfVm(RVTOOLS_SHEETS.vFloppy)];
  const usbDevicesOf = rowsOfVm(RVTOOLS_SHEETS.vUSB);
  const [hasDisks, hasAdapters] = [
    has(RVTOOLS_SHEETS.vDisk, "path"),
    has(RVTOOLS_SHEETS.vNetwork, "network"),
  ];
  for (const running of vms) {
    const { row, vm } = running;
    const [disks, adapters] = [disksOf(row), adaptersOf(row)];
    datastores.check(running, disks);
    vm.addresses = vm.addresses?.concat(
      adapters.flatMap((adapter) => adapter.text("addresses")?.split(RVTOOLS_LIST_SEPARATOR) ?? []),
    );
    for (const adapter of adapters) networks.check(running, adapter);
    for (const drive of [...cdsOf(row), ...floppiesOf(row)]) checkDrive(running, drive, datastores);
    restrictHostsByCpuAndEsxiRelease(running, hostRows);
    if (disks.some((disk) => /^virtual/i.test(disk.text("sharedBus") ?? "")))
      addVmRestriction(vm, "shared-buses", "immovable", "has a SCSI controller with virtual bus sharing");
    if (usbDevicesOf(row).some((device) => isCellSet(device.text("connected"))))
      addVmRestriction(
        vm,
        "usb",
        "migration doubt",
        "has a connected USB device, which may tie it to its host",
      );
    if (isCellSet(row.text("passthrough")))
      addVmRestriction(
        vm,
        "vm-state",
        "doubt",
        "permits hot plugging of passthrough devices, and so may have one",
      );
    if (hasDisks && disks.length === 0 && isCellSet(row.text("diskCount")))
      addVmRestriction(vm, "disks", "doubt", "has disks that the vDisk sheet omits");
    if (hasAdapters && adapters.length === 0 && isCellSet(row.text("adapterCount")))
      addVmRestriction(vm, "networks", "doubt", "has network adapters that the vNetwork sheet omits");
  }
  if (clusters.length > 0) datastores.addUnused(clusters[0], rowsOf(RVTOOLS_SHEETS.vDatastore));
  for (const cluster of clusters) recordSheets(cluster, checked);
}

function checkDrive(running: RvtoolsVm, drive: SheetRowReader<"vCD">, datastores: DatastoreChecks): void {
  if (!isCellSet(drive.text("connected"))) return;
  const { vm, cluster } = running;
  const backing = drive.text("backing") ?? "";
  const datastore = datastoreNameInPath(backing.replace(/^[^[]*/, ""));
  if (datastore !== "") {
    const test = datastores.mountTest(running, datastore, "media");
    const messageSuffix = `has a connected image on ${datastore}, which no other host mounts`;
    if (test !== undefined)
      restrictMigrationTargets(cluster, vm, { ...test, only: "migration" }, messageSuffix);
  } else if (/remote|client/i.test(backing))
    addVmRestriction(vm, "media", "immovable", "has a drive that is connected to a client device");
  else if (backing.includes("[]"))
    addVmRestriction(
      vm,
      "media",
      "immovable",
      "has a connected image on its host, such as that of VMware Tools",
    );
  else if (/^(ATAPI|device)\b/i.test(backing))
    addVmRestriction(vm, "media", "immovable", "is connected to a drive of its host");
  else
    addVmRestriction(
      vm,
      "media",
      "migration doubt",
      "has a connected drive whose medium the export does not give",
    );
}

/** Records which checks cannot run because the export lacks the sheets or columns that they need. */
function recordSheets(cluster: InventoryCluster, { has, hostRows }: RvtoolsCheckContext): void {
  const rows = cluster.hosts.map((host) => hostRows.get(host));
  const allHave = (key: "maxEvc" | "currentEvc" | "cpuModel" | "vmotion" | "maintenance"): boolean =>
    rows.every((row) => row?.text(key) !== undefined);
  const hasOneCpuModel = allHave("cpuModel") && new Set(rows.map((row) => row?.text("cpuModel"))).size === 1;
  recordMissingCheckInputs(cluster, {
    disks: has(RVTOOLS_SHEETS.vDisk, "path"),
    "shared-buses": has(RVTOOLS_SHEETS.vDisk, "sharedBus"),
    media: has(RVTOOLS_SHEETS.vCD, "connected", "backing"),
    usb: has(RVTOOLS_SHEETS.vUSB, "connected"),
    networks: has(RVTOOLS_SHEETS.vNetwork, "network"),
    uplinks: has(RVTOOLS_SHEETS.vNetwork, "network"),
    cpu: allHave("maxEvc") || allHave("currentEvc") || hasOneCpuModel,
    migration: allHave("vmotion"),
    "host-state": allHave("maintenance"),
    "vm-state": has(RVTOOLS_SHEETS.vInfo, "connection", "faultTolerance"),
    rules: has(RVTOOLS_SHEETS.vInfo, "ruleKinds", "ruleNames"),
    "data-copies": has(RVTOOLS_SHEETS.vDatastore, "type"),
    // VM-host rules are missing from RVTools. The reader of govc's output, which runs later, can supply them.
    "host-rules": false,
  });
}
