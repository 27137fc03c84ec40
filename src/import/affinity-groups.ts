/** Merges a cluster's rules that keep VMs on one host into the engine's affinity groups. */
import type { InventoryCluster, InventoryRule, Vm } from "./inventory.ts";

export interface InventoryAffinityGroup {
  readonly name: string;
  readonly vms: readonly Vm[];
  readonly rules: readonly InventoryRule[];
}

/**
 * Returns the affinity groups of `cluster`. Rules that share a VM are merged into one group, because all
 * their VMs must run on the same host.
 */
export function affinityGroupsOf({ platform, rules }: InventoryCluster): InventoryAffinityGroup[] {
  // On vSphere and Proxmox VE, an affinity rule always keeps its VMs on one host. On other platforms, it may
  // be only a preference, or require only the same zone.
  const isAlwaysPerHost = platform === "vsphere" || platform === "proxmox";
  const groupOf = new Map<Vm, InventoryAffinityGroup>();
  for (const rule of rules) {
    if (rule.kind !== "together" || rule.vms.length < 2 || !(isAlwaysPerHost || rule.bindsToOneHost))
      continue;
    const overlapping = [...new Set(rule.vms.flatMap((vm) => groupOf.get(vm) ?? []))];
    const merged = {
      name: rule.name,
      vms: [...new Set([...overlapping.flatMap(({ vms }) => vms), ...rule.vms])],
      rules: [...overlapping.flatMap((group) => group.rules), rule],
    };
    for (const vm of merged.vms) groupOf.set(vm, merged);
  }
  return [...new Set(groupOf.values())];
}
