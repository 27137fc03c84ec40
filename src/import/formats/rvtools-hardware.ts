/** Restricts the VMs of an RVTools export to the hosts whose CPU and ESXi release can run them. */
import { refusalForLackOf } from "../../catalog/checks/refusal.ts";
import type { InventoryHost } from "../inventory.ts";
import {
  addVmRestriction,
  recordMissingCheckInputs,
  restrictMigrationTargets,
  restrictVmHosts,
} from "../restrictions.ts";
import { isCellSet, type SheetRowReader } from "./rvtools-sheets.ts";
import type { RvtoolsVm } from "./rvtools-vms.ts";
import { coversEvcMode, newestHardwareVersion, parseEsxiRelease } from "./vsphere-compatibility.ts";

/** The row of each host in the sheet vHost. */
export type HostRows = ReadonlyMap<InventoryHost | undefined, SheetRowReader<"vHost">>;

export function restrictHostsByCpuAndEsxiRelease(running: RvtoolsVm, hostRows: HostRows): void {
  checkVendor(running, hostRows);
  checkEvcMode(running, hostRows);
  checkHardwareVersion(running);
  checkVmotion(running, hostRows);
}

/**
 * Returns the EVC mode that a host offers to VMs: the cluster's mode if one is set, and otherwise the newest
 * that the host supports.
 */
function evcModeOf(row: SheetRowReader<"vHost"> | undefined): string | undefined {
  return (row?.text("currentEvc") ?? row?.text("maxEvc"))?.toLowerCase();
}

function vendorOf(row: SheetRowReader<"vHost"> | undefined): string | undefined {
  const [vendor] = /intel|amd/i.exec(evcModeOf(row) ?? row?.text("cpuModel") ?? "") ?? [];
  return vendor && (/intel/i.test(vendor) ? "Intel" : "AMD");
}

function checkVendor({ vm, cluster }: RvtoolsVm, hostRows: HostRows): void {
  const vendor = vendorOf(hostRows.get(vm.host));
  if (vendor === undefined) return;
  restrictVmHosts(cluster, vm, {
    check: "cpu",
    refusal: refusalForLackOf(`an ${vendor} CPU`),
    accepts: (host) => (vendorOf(hostRows.get(host)) ?? vendor) === vendor,
  });
}

function checkEvcMode({ row, vm, cluster }: RvtoolsVm, hostRows: HostRows): void {
  const required = row.text("evcMode")?.toLowerCase();
  // If the export gives no EVC mode for the VM, use its current host's. A VM keeps the CPU features of the
  // host on which it started, which may have been older, so it may need fewer features than this mode has.
  const mode = required ?? evcModeOf(hostRows.get(vm.host));
  if (mode === undefined) return;
  restrictVmHosts(cluster, vm, {
    check: "cpu",
    refusal: refusalForLackOf(`the CPU features of ${mode}`),
    key: String(required),
    accepts: (host) => {
      const offered = evcModeOf(hostRows.get(host));
      if (offered === undefined) return true;
      const covers = coversEvcMode(offered, mode);
      return required === undefined ? covers || undefined : covers;
    },
    unless: "the VM uses only CPU features that those hosts have, which the export does not say",
  });
}

function checkHardwareVersion({ row, vm, cluster }: RvtoolsVm): void {
  const version = Number(/\d+/.exec(row.text("hardwareVersion") ?? "")?.[0]);
  const own = parseEsxiRelease(vm.host?.version);
  if (Number.isNaN(version) || own === undefined) {
    recordMissingCheckInputs(cluster, { "hardware-version": false });
    return;
  }
  restrictVmHosts(cluster, vm, {
    check: "hardware-version",
    refusal: refusalForLackOf(`support for hardware version ${version}`),
    key: String(own),
    accepts: (host) => {
      const release = parseEsxiRelease(host.version) ?? own;
      const newest = newestHardwareVersion(release);
      return release >= own || (newest === undefined ? undefined : newest >= version);
    },
    unless: "their ESXi release is newer than quorate knows, and has that support",
  });
}

function checkVmotion({ vm, cluster }: RvtoolsVm, hostRows: HostRows): void {
  const hasVmotion = (host?: InventoryHost): boolean =>
    isCellSet(hostRows.get(host)?.text("vmotion") ?? "true");
  if (!hasVmotion(vm.host)) {
    addVmRestriction(vm, "migration", "immovable", "is on a host without vMotion support");
    return;
  }
  const test = {
    check: "migration",
    refusal: refusalForLackOf("vMotion support"),
    accepts: hasVmotion,
    only: "migration",
  } as const;
  restrictMigrationTargets(cluster, vm, test, "has no other host with vMotion support");
}
