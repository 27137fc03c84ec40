/** Detects signs in the vInfo sheet that HA or DRS is enabled but would not currently act. */
import type { InventoryCluster } from "../inventory.ts";
import { addVmRestriction } from "../restrictions.ts";
import { isCellSet, type SheetRowReader } from "./rvtools-sheets.ts";
import { isPoweredOn, isVclsVm, type RvtoolsVm } from "./rvtools-vms.ts";
import { recordDrsOutageWithoutVcls } from "./vsphere.ts";

export function recordInactiveHaAndDrs(vms: readonly RvtoolsVm[]): void {
  for (const { row, vm, cluster } of vms) {
    // Record a lack of HA protection only if HA is turned on. If it is off for the VM or its cluster,
    // `whatif` already reports that responders must restart the VM.
    const expectsHa = cluster.settings.recovery !== "people" && vm.settings.recovery === undefined;
    if (expectsHa && !cluster.isStandalone && !isCellSet(row.text("isProtected") ?? "true"))
      addVmRestriction(vm, "automation", "not restarted", "stays down, because HA does not protect it now");
    if (isCellSet(row.text("isFailingOver")))
      addVmRestriction(vm, "vm-state", "doubt", "is being failed over by HA");
    if (isCellSet(row.text("entersSetup")))
      addVmRestriction(
        vm,
        "vm-state",
        "restart doubt",
        "enters the BIOS setup at its next start, and may wait there",
      );
  }
}

/**
 * Records that DRS has stopped if all vCLS VMs among `rows` are off (Broadcom, article 317709). If none is
 * listed, nothing is recorded, because many users lack permission to see them.
 */
export function checkVclsVms(cluster: InventoryCluster, rows: readonly SheetRowReader<"vInfo">[]): void {
  const agents = rows.filter(isVclsVm);
  if (agents.length > 0 && !agents.some(isPoweredOn))
    recordDrsOutageWithoutVcls(cluster, "its vCLS VMs are off");
}
