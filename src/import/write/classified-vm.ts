/** Declares the attributes by which VMs are divided into instance groups. */
import type { InventoryHost, Vm } from "../inventory.ts";
import type { VmConstraints } from "./rules.ts";

/**
 * The kinds of instance groups, in the order in which estate.yaml lists them and the simulator places them.
 * The first three (Kubernetes control plane nodes, vCenter, and VMs under a placement rule) are not split by
 * size.
 */
export const INSTANCE_GROUP_KINDS = ["voters", "vcenter", "ruled", "workers", "others"] as const;

/** A VM together with the attributes that determine its instance group. */
export interface ClassifiedVm extends VmConstraints {
  readonly vm: Vm;
  readonly kind: (typeof INSTANCE_GROUP_KINDS)[number];
  /** The VM's Kubernetes role with its cluster prefix, such as `control-plane` or `shop-worker`. */
  readonly role: string | undefined;
  /** The VM's vCPUs and its memory in GiB, each rounded up to a power of two. */
  readonly sizeClass: readonly [cpu: number, memory: number];
  /** True if the VM is in a group of its own because it uses much more CPU than others of its size. */
  readonly isBusy?: boolean;
  /** The VM's settings. `storage` is set only if it differs from the cluster's default storage. */
  readonly settings: Vm["settings"];
  /**
   * The hosts that the VM's rules allow and that can run the VM. It is set only if some of the allowed hosts
   * cannot run the VM.
   */
  readonly compatible?: readonly InventoryHost[];
}
