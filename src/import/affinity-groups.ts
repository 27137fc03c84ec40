/** Merges a cluster's rules that keep VMs on one host into the engine's affinity groups. */
import type { InventoryCluster, InventoryRule, Vm } from "./inventory.ts";

export interface InventoryAffinityGroup {
  readonly name: string;
  readonly vms: readonly Vm[];
  readonly rules: readonly InventoryRule[];
}

/**
 * Returns the affinity groups of `cluster`. Rules that share a VM form one, because all their VMs must meet.
 */
export function affinityGroupsOf({ platform, rules }: InventoryCluster): InventoryAffinityGroup[] {
  // On vSphere and Proxmox VE, an affinity rule always means one host. On the other platforms it can also be
  // a mere preference, or mean one zone.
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
