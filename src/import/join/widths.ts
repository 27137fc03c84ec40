/**
 * Records the real sizes of hosts, and the smallest host size that each VM needs. These decide whether a VM
 * is too large for a host.
 */
import { refusalForLackOf } from "../../catalog/checks/refusal.ts";
import { type HostSize, hostSizeRefusal, minimumHostSizeForVm } from "../../model/host-size.ts";
import type { Inventory, InventoryCluster, InventoryHost, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import { addVmRestriction, recordMissingCheckInputs, restrictVmHosts } from "../restrictions.ts";

/** The platforms whose exports count each hardware thread as a core. */
const COUNTS_THREADS = ["openstack", "proxmox"];
/** The upper bound that is assumed for a host's threads per core if the exports do not give the number. */
const THREADS_PER_CORE_MAX = 2;

/**
 * Sets the `size` of each host and the `minimumHost` of each VM. Call it before missing sizes are filled in,
 * because an assumed size must not exclude a host.
 */
export function recordHostSizeLimits(cluster: InventoryCluster, inventory: Inventory): void {
  const { placement } = platformDefaultsOf(cluster.platform).policies;
  if (!placement.needsHostThreads) return;
  for (const host of cluster.hosts) host.size = sizeRangeOf(host, cluster.platform);
  const sizes = cluster.hosts.flatMap(({ size }) => size ?? []);
  const smallest = {
    threads: sizes.reduce((fewest, { least }) => Math.min(fewest, least.threads), Infinity),
    memory: sizes.reduce((lowest, { least }) => Math.min(lowest, least.memory), Infinity),
  };
  const undecided: Vm[] = [];
  for (const vm of cluster.vms) {
    // A Proxmox VE container also starts on a host with fewer cores, where it gets only as many as the host
    // has.
    const minimum = minimumHostSizeForVm(placement, vm.resource?.startsWith("ct:") ? {} : vm);
    vm.minimumHost = minimum;
    if (hostSizeRefusal(smallest, minimum) === undefined) continue;
    if (sizes.some(({ least, most }) => hostSizeRefusal(least, minimum) && !hostSizeRefusal(most, minimum)))
      undecided.push(vm);
    if (isTooSmall(vm.host, minimum))
      addVmRestriction(
        vm,
        "width",
        "doubt",
        "runs although it is larger than its host, so the exports are inconsistent",
      );
    else if (!inventory.keepsLiveState) confineToLargeHosts(cluster, vm, minimum);
  }
  recordMissingCheckInputs(cluster, { width: undecided.length === 0 });
  // The note is needed only if the hosts differ in size. The imported scenario caps a VM at the cores of the
  // largest host, so if all hosts are equal, the VM fits on each of them.
  const isUnequal = sizes.some(({ least }) => least.threads > smallest.threads);
  addNote(inventory, "unknown-threads", isUnequal ? undecided : [], { machines: undecided });
}

function sizeRangeOf(host: InventoryHost, platform: string): InventoryHost["size"] {
  const [cores, memory] = [host.cores || Infinity, host.memory || Infinity];
  const perCore = COUNTS_THREADS.includes(platform) ? 1 : host.threadsPerCore;
  return {
    least: { threads: cores * (perCore || 1), memory },
    most: { threads: cores * (perCore || THREADS_PER_CORE_MAX), memory },
  };
}

function isTooSmall(host: InventoryHost | undefined, minimum: HostSize): boolean {
  return host?.size !== undefined && hostSizeRefusal(host.size.most, minimum) !== undefined;
}

/**
 * Keeps `vm` off the hosts that are smaller than `minimum`. The simulation cannot do this itself, because it
 * knows only the mean size of the VM's group.
 */
function confineToLargeHosts(cluster: InventoryCluster, vm: Vm, minimum: HostSize): void {
  restrictVmHosts(cluster, vm, {
    check: cluster.hosts.some((host) => isTooSmall(host, { ...minimum, memory: 0 })) ? "width" : "capacity",
    refusal: refusalForLackOf("the size of the VM"),
    key: JSON.stringify(minimum),
    accepts: (host) => !isTooSmall(host, minimum),
  });
}
