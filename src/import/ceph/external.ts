/** Relates the volumes of pods to a Ceph cluster that runs outside their Kubernetes cluster. */

import type { PlatformCheckName } from "../../catalog/checks/index.ts";
import type { InventoryWorkload } from "../applications.ts";
import type { Inventory } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { mayRunCeph } from "./layout.ts";

function usesExternalCeph({ volume }: InventoryWorkload): boolean {
  return volume?.isOnCeph === true && volume.onNodes === undefined;
}

function describedPartsOf({ clusters, cephOnVms = [] }: Inventory): Record<"osds" | "monitors", boolean> {
  const layouts = [...clusters.flatMap(({ ceph = [] }) => ceph), ...cephOnVms];
  return {
    osds: layouts.some(({ osdHosts }) => osdHosts !== undefined),
    monitors: layouts.some(({ quorums }) => quorums.length > 0),
  };
}

/** Returns the checks that lack their input, if one of `workloads` uses such a Ceph cluster. */
export function missingExternalCephInputs(
  inventory: Inventory,
  workloads: readonly InventoryWorkload[],
): PlatformCheckName[] {
  if (!workloads.some(usesExternalCeph)) return [];
  const { osds, monitors } = describedPartsOf(inventory);
  return [...(osds ? [] : ["data-copies" as const]), ...(monitors ? [] : ["ceph-monitors" as const])];
}

/**
 * Returns the workloads whose volumes may be on a Ceph cluster that the exports describe. The estate stalls
 * them only through a node whose own disk is on Ceph, so those with such nodes alone are left out.
 */
export function possibleCephClientsOf(inventory: Inventory): InventoryWorkload[] {
  const { osds, monitors } = describedPartsOf(inventory);
  if (!osds && !monitors) return [];
  const vms = inventory.clusters.flatMap((cluster) => cluster.vms);
  return [...inventory.workloads].flatMap(([kubernetes, { workloads }]) => {
    const onCeph = vms.filter(({ node, settings }) => node?.of === kubernetes && settings.storage === "ceph");
    return onCeph.length === kubernetes.nodes.length ? [] : workloads.filter(usesExternalCeph);
  });
}

/** Records what is unknown about such volumes. Their Ceph may run on any hypervisor. */
export function noteExternalCephVolumes(inventory: Inventory): void {
  const all = [...inventory.workloads.values()].flatMap(({ workloads }) => workloads);
  for (const check of missingExternalCephInputs(inventory, all))
    for (const { platform, facts } of inventory.clusters)
      if (mayRunCeph(platform)) facts.missingInputs.add(check);
  const users = possibleCephClientsOf(inventory).map(({ label }) => ({ name: label }));
  addNote(inventory, "external-ceph-volumes", users);
}
