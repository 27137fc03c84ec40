/**
 * Keeps servers off hosts where OpenStack's Placement service would refuse their disks for lack of space. The
 * check also applies to hosts with shared storage.
 */
import { refusalForState } from "../../catalog/checks/refusal.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { GIB, type InventoryCluster, type InventoryHost } from "../inventory.ts";
import { restrictVmHosts } from "../restrictions.ts";
import type { ComputeNodeInventory } from "./openstack-inventories.ts";

/**
 * Keeps each server (VM) off the hosts that lack space for its disks. If a host has room for the server, but
 * not for all servers on that server's current host, it is recorded as unknown whether the host can take the
 * server.
 */
export function restrictHostsByDiskSpace(
  cluster: InventoryCluster,
  inventories: ReadonlyMap<InventoryHost, ComputeNodeInventory>,
): void {
  if (![...inventories.values()].some(({ disk }) => disk)) return;
  for (const [source, servers] of groupByKey(cluster.vms, ({ host }) => host)) {
    const total = sumBy(servers, ({ disk }) => disk);
    for (const vm of servers) {
      const { disk } = vm;
      if (!disk) continue;
      restrictVmHosts(cluster, vm, {
        check: "capacity",
        refusal: refusalForState("short of DISK_GB in Placement"),
        key: `${source?.name} ${disk}`,
        accepts: (host) => {
          const free = host === source ? Infinity : freeDiskOf(inventories.get(host));
          return free < disk ? false : free >= total || undefined;
        },
        unless: "the disks of the servers that move spread over several hosts",
      });
    }
  }
}

/** Returns the bytes that Placement can still allocate, or Infinity if no inventory limits them. */
function freeDiskOf({ disk }: Partial<ComputeNodeInventory> = {}): number {
  if (disk === undefined) return Infinity;
  const { total, reserved, allocation_ratio, used = 0 } = disk;
  return ((total - reserved) * allocation_ratio - used) * GIB;
}
