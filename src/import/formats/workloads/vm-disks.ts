/** Derives the size and the storage of KubeVirt VMs' disks from their claims. */

import { sumBy } from "../../../statistics/sum.ts";
import { LONGHORN_COPIES } from "../../applications.ts";
import type { InventoryCluster, Vm } from "../../inventory.ts";
import { platformDefaultsOf } from "../../platform-defaults.ts";
import { type ClaimFacts, distinctSourcesOf } from "./volumes.ts";

/** `claimsOf` has those claims of each VM that the exports list. */
export function applyClaimsToVmDisks(
  cluster: InventoryCluster,
  claimsOf: ReadonlyMap<Vm, readonly ClaimFacts[]>,
): void {
  for (const [vm, claims] of claimsOf) {
    const sizes = claims.map(({ size }) => size).filter((size) => size > 0);
    if (sizes.length > 0 && sizes.length === vm.claims?.length) vm.disk = sumBy(sizes, (size) => size);
    const onRook = claims.flatMap(({ onNodes }) => onNodes?.pools ?? []);
    if (onRook.length > 0) vm.cephPools = onRook;
    const copies = claims.flatMap(({ onNodes }) =>
      onNodes?.software === "longhorn" ? (onNodes.copies ?? LONGHORN_COPIES) : [],
    );
    if (copies.length > 0) vm.longhornCopies = Math.min(...copies);
    vm.sources = distinctSourcesOf(claims);
    vm.hasUnresolvedClaim = claims.some(({ isUnresolved }) => isUnresolved);
  }
  if (!cluster.vms.some(({ cephPools }) => cephPools)) return;
  // A VM without a setting gets the storage of most others, so those with other claims need one too.
  const usual = platformDefaultsOf(cluster.platform).storage.name;
  for (const [vm, claims] of claimsOf)
    if (claims.length > 0) vm.settings.storage ??= vm.cephPools ? "ceph" : usual;
}
