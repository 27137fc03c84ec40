/** Checks the guests of a Proxmox VE cluster for restrictions that the platform places on them. */
import { refusalForLackOf } from "../../catalog/checks/refusal.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryCluster, Vm } from "../inventory.ts";
import { addVmRestriction, restrictVmHosts } from "../restrictions.ts";
import type { EnumeratedField } from "./enumerations.ts";

export interface GuestState {
  readonly status?: string;
  readonly lock?: string;
  readonly hastate?: string;
}

/** A storage for guests' disks, as one node reports it. */
export interface NodeStorage {
  readonly storage?: string;
  readonly node?: string;
  readonly status?: string;
  readonly shared?: number | boolean;
  readonly plugintype?: string;
  /** The bytes in use. */
  readonly disk?: number;
}

/**
 * The values that quorate understands in Proxmox VE's enumerated fields. The HA states come from
 * pve-ha-manager (Manager.pm, NodeStatus.pm and the status API).
 */
export const PROXMOX_ENUMERATIONS = {
  guestHaState: {
    field: "hastate",
    values: `started stopped disabled ignored request_start request_start_balance request_stop fence recovery
      migrate relocate freeze error`.split(/\s+/),
  },
  // The HA states of a node that is a working member of the cluster. A node in any other HA state is about to
  // be fenced, or has left the cluster.
  nodeHaState: { field: "hastate", values: ["online", "maintenance"] },
  nodeStatus: { field: "status", values: ["online", "offline", "unknown"] },
  affinity: { field: "affinity", values: ["positive", "negative"] },
} satisfies Record<string, EnumeratedField>;

/** The states in which the HA manager is acting on a guest, or has given up on it. */
const UNSETTLED = /^(request_\w+|fence|recovery|migrate|relocate|freeze|error)$/;

/** Returns whether the HA manager moves and restarts a guest. */
export function isManagedByHa({ hastate }: GuestState): boolean {
  return hastate !== undefined && !/^(ignored|disabled)$/.test(hastate);
}

/**
 * Records what can keep a Proxmox guest from migrating: its status, a lock, its HA state, or not being
 * managed by HA.
 */
export function recordGuestMigrationObstacles({ facts }: InventoryCluster, vm: Vm, guest: GuestState): void {
  const { status = "unknown", lock, hastate = "" } = guest;
  if (status === "stopped" || vm.host === undefined || vm.host.state === "offline") return;
  if (status !== "running") {
    const text = `${vm.name} is in the state ${status}, so it may still have to move.`;
    facts.doubts.push({ check: "vm-state", text, hosts: [vm.host] });
    return;
  }
  if (lock)
    addVmRestriction(vm, "vm-state", "blocks", `is locked (${lock}), so Proxmox VE refuses to migrate it`);
  if (UNSETTLED.test(hastate)) addVmRestriction(vm, "vm-state", "doubt", `has the HA state ${hastate}`);
  if (!isManagedByHa(guest)) vm.whyManual = "Maintenance mode moves only the guests that HA manages";
}

/**
 * Restricts each guest to the nodes that have the same storages as its current node. The export does not say
 * which storage a guest uses, so the restriction is certain only if the cluster has just one storage. Local
 * storages restrict nothing if any shared storage exists.
 */
export function restrictNodesByStorage(cluster: InventoryCluster, storages: readonly NodeStorage[]): void {
  const byName = groupByKey(storages, ({ storage }) => storage);
  for (const [name, same] of byName) {
    if (name === undefined) continue;
    const nodes = new Set(
      same.filter(({ status = "available" }) => status === "available").map(({ node }) => node),
    );
    const isOnly = byName.length === 1;
    const users = cluster.vms.filter(({ host }) => nodes.has(host?.name ?? ""));
    if (same.some(({ shared }) => shared))
      cluster.facts.datastores.push({ name, vms: isOnly ? users : undefined });
    // A guest with a local disk is already tied to its node.
    else if (storages.some(({ shared }) => shared)) continue;
    for (const vm of users)
      restrictVmHosts(cluster, vm, {
        check: "datastores",
        refusal: refusalForLackOf(`the storage ${name}`),
        // An offline node is accepted. It reports no storage now, but will have its storage again when it
        // returns.
        accepts: (host) => nodes.has(host.name) || host.state === "offline" || (isOnly ? false : undefined),
        unless: "the guest has no disk on that storage, which the exports do not say",
      });
  }
}
