/**
 * Estimates the actual memory use of VMs that have no measurement, on the platforms that overcommit memory
 * without a limit.
 */
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryCluster } from "../inventory.ts";

/**
 * Gives every VM its `usedMemory`, and records whether the exports measure all hosts or all VMs. The memory
 * that a host uses beyond its measured VMs is divided among its unmeasured VMs in proportion to their sizes.
 * If that remainder is unknown or not positive, those VMs are assumed to use all their memory.
 */
export function fillMissingMemoryUse({ platform, hosts, vms, facts }: InventoryCluster): void {
  if (platform !== "vsphere" && platform !== "proxmox") return;
  const isMeasured = ({ usedMemory }: { usedMemory?: number }): boolean => usedMemory !== undefined;
  const usable = hosts.filter(({ state }) => state === undefined);
  facts.isMemoryUseKnown = usable.every(isMeasured) || vms.every(isMeasured);
  for (const [host, own] of groupByKey(vms, (vm) => vm.host)) {
    const unmeasured = own.filter((vm) => !isMeasured(vm));
    const rest = (host?.usedMemory ?? Infinity) - sumBy(own, ({ usedMemory }) => usedMemory);
    const share = rest > 0 ? Math.min(1, rest / sumBy(unmeasured, ({ memory }) => memory)) : 1;
    for (const vm of unmeasured) vm.usedMemory = share * (vm.memory ?? 0);
  }
}
