/**
 * Reads the resource inventories of OpenStack's Placement service, as printed by osc-placement's
 * `ListInventory`. No other export has allocation ratios and reserved capacity. An inventory does not name
 * its host, so the file name must.
 */
import { basename } from "node:path";
import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { type ObjectListing, parseMatchingItems } from "../files/listing.ts";
import { type Inventory, type InventoryHost, MIB } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { RecognizedFiles } from "./format.ts";
import type { Hypervisor } from "./openstack-lists.ts";

const ROW = z.object({
  resource_class: z.string(),
  allocation_ratio: z.number().positive(),
  total: z.number().positive(),
  reserved: z.number().nonnegative(),
  // Older clients omit the usage.
  used: z.number().nonnegative().optional(),
});
type Row = z.infer<typeof ROW>;

const RESOURCE_CLASSES = ["VCPU", "MEMORY_MB", "DISK_GB"];

/** The inventory of one compute node. Memory is in MiB, and disk space in GiB. */
export interface ComputeNodeInventory {
  readonly cpu: Row;
  readonly memory: Row;
  readonly disk?: Row;
}

interface ListedInventory extends ComputeNodeInventory {
  readonly file: string;
}

export function isPlacementInventoryRow(item: RawMap): boolean {
  return "resource_class" in item && "allocation_ratio" in item;
}

/**
 * Sets each host's capacity and allocation ratios from its Placement inventory, if the files contain one.
 * Returns the inventories by host.
 */
export function applyPlacementInventories(
  { listings, unused }: RecognizedFiles,
  hypervisors: ReadonlyMap<InventoryHost, Hypervisor>,
  inventory: Inventory,
): Map<InventoryHost, ComputeNodeInventory> {
  const found = new Map<InventoryHost, ComputeNodeInventory>();
  const unnamed: ListedInventory[] = [];
  for (const listing of listings) {
    const listed = inventoriesIn(listing, unused);
    const host = listed.length === 1 ? hostNamedBy(listed[0].file, hypervisors) : undefined;
    if (host === undefined) unnamed.push(...listed);
    else found.set(host, listed[0]);
  }
  const others = [...hypervisors.keys()].filter((host) => !found.has(host));
  const unmatched = groupByKey(unnamed, ({ cpu, memory }) => `${cpu.total} ${memory.total}`).flatMap(
    ([size, same]) => {
      // Inventories that name no host are grouped by their CPU and memory totals. A group is usable if it has
      // one inventory for each remaining host of that size, and all have the same allocation ratios and
      // reserves. The inventories are then interchangeable.
      const hosts = others.filter(({ cores, memory = 0 }) => `${cores} ${memory / MIB}` === size);
      const limits = new Set(same.map(({ cpu, memory }) => limitsOf(cpu) + limitsOf(memory)));
      if (hosts.length !== same.length || limits.size > 1) return same;
      const [{ cpu, memory }] = same;
      for (const host of hosts)
        found.set(host, { cpu: { ...cpu, used: undefined }, memory: { ...memory, used: undefined } });
      return [];
    },
  );
  const files = [...new Set(unmatched.map(({ file }) => file))];
  addNote(
    inventory,
    "unmatched-inventories",
    files.map((name) => ({ name })),
  );
  for (const [host, { cpu, memory }] of found) {
    host.cores = cpu.total;
    host.memory = memory.total * MIB;
    host.allocatable = {
      cpu: Math.max(0, cpu.total - cpu.reserved),
      memory: Math.max(0, memory.total - memory.reserved) * MIB,
    };
    host.allocationRatios = { cpu: cpu.allocation_ratio, memory: memory.allocation_ratio };
  }
  return found;
}

function limitsOf({ allocation_ratio, reserved }: Row): string {
  return JSON.stringify([allocation_ratio, reserved]);
}

/** Returns the inventories in a file, each of which has one row for vCPUs and one for memory. */
function inventoriesIn(listing: ObjectListing, unused: RecognizedFiles["unused"]): ListedInventory[] {
  const rows = new Map(
    groupByKey(parseMatchingItems([listing], isPlacementInventoryRow, ROW), (row) => row.resource_class),
  );
  const [cpus, memories, disks] = RESOURCE_CLASSES.map((name) => rows.get(name) ?? []);
  const isComplete = cpus.length === memories.length;
  for (const name of rows.keys())
    if (!isComplete || !RESOURCE_CLASSES.includes(name)) unused("inventory row", name);
  const file = basename(listing.file);
  return isComplete ? cpus.map((cpu, i) => ({ cpu, memory: memories[i], disk: disks[i], file })) : [];
}

/**
 * Returns the host whose ID, full name or short name appears in the file name `file`. The longest match wins,
 * and a tie gives undefined.
 */
function hostNamedBy(
  file: string,
  hypervisors: ReadonlyMap<InventoryHost, Hypervisor>,
): InventoryHost | undefined {
  const wordsOf = (text: string): string => ` ${text.toLowerCase().replace(/[^a-z0-9]+/g, " ")} `;
  const words = wordsOf(file.replace(/\.(json|ya?ml)$/i, ""));
  const matches = [...hypervisors].flatMap(([host, { ID = "" }]) =>
    // From compute API 2.53 on, the hypervisor ID is the resource provider's UUID. Older APIs give a small
    // number, which is not used for matching.
    [host.name, host.name.split(".")[0], ...(ID.includes("-") ? [ID] : [])]
      .filter((name) => words.includes(wordsOf(name)))
      .map(({ length }) => ({ host, length })),
  );
  const longest = Math.max(...matches.map(({ length }) => length));
  const hosts = new Set(matches.filter(({ length }) => length === longest).map(({ host }) => host));
  return hosts.size === 1 ? [...hosts][0] : undefined;
}
