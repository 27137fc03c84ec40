/**
 * Reads the output of `pvesh get /cluster/resources --output-format json`, with one file per cluster. The
 * cluster's HA configuration is optional.
 */

import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { UsageError } from "../../usage-error.ts";
import { type ObjectListing, parseMatchingItems } from "../files/listing.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type Vm,
} from "../inventory.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import { addVmRestriction, recordMissingCheckInputs } from "../restrictions.ts";
import { noteUnknownValues } from "./enumerations.ts";
import { clusterNameOfFile, folderOf, nearestInFolderTree } from "./file-names.ts";
import type { ImportFormat } from "./format.ts";
import {
  isManagedByHa,
  PROXMOX_ENUMERATIONS,
  recordGuestMigrationObstacles,
  restrictNodesByStorage,
} from "./proxmox-checks.ts";
import { assignGuestStorage, isStoredVolume, STORED_VOLUME, type StoredVolume } from "./proxmox-disks.ts";
import { haRules, isHaEntry, PROXMOX_FLAG, proxmoxTypePredicate } from "./proxmox-ha.ts";

const text = z.string().optional();
const number = z.number().nonnegative().optional();

const NODE = z.object({
  node: z.string(),
  maxcpu: number,
  maxmem: number,
  mem: number,
  cpu: number,
  status: text,
  hastate: text,
});
const GUEST = NODE.extend({
  type: z.string(),
  vmid: z.number(),
  name: text,
  template: PROXMOX_FLAG,
  maxdisk: number,
  memhost: number,
  lock: text,
  pool: z.coerce.string().nullish(),
  tags: z.coerce.string().nullish(),
});
const STORAGE = z.object({
  storage: text,
  node: text,
  status: text,
  plugintype: text,
  content: text,
  shared: PROXMOX_FLAG,
  disk: number,
});

const isResource = (item: RawMap) =>
  proxmoxTypePredicate("node", "qemu", "lxc", "storage")(item) && "node" in item;

export const proxmox: ImportFormat = {
  title: "Proxmox VE",
  unusedNote: "not-used-proxmox-ve",
  knowsListing: ({ items }) =>
    items.some((item) => isResource(item) || isHaEntry(item) || isStoredVolume(item)),
  irrelevant: [
    {
      reason: "Labels, identifiers and permission pools do not affect placement or recovery.",
      kinds: ["pool", "sdn", "network"],
      fields: ["id", "type", "node", "pool", "tags", "level", "cgroup-mode", "comment", "digest", "order"],
    },
    {
      reason: "The current disk and network use of a guest does not decide where it can run.",
      fields: ["disk", "maxdisk", "diskread", "diskwrite", "netin", "netout", "uptime"],
    },
    {
      reason: "Only the storage and the guest of a disk decide where the guest can run.",
      fields: ["format", "size", "used", "ctime", "parent", "notes", "protected", "subtype", "verification"],
    },
  ],
  read({ listings, emptyFiles }, inventory) {
    const sources = byCluster(listings.filter(({ items }) => items.some(isResource)));
    const clusters = sources.map((same) => ({
      folder: folderOf(same[0]),
      cluster: clusterOf(same, sources.length > 1 ? clusterNameOfFile(same[0].file) : "proxmox", inventory),
    }));
    addGeneralNote(inventory, "proxmox-threads");
    noteRepeatedClusters(
      clusters.map(({ cluster }) => cluster),
      inventory,
    );
    const clusterFor = (listing: ObjectListing) => {
      const nearest = nearestInFolderTree(folderOf(listing), clusters);
      if (nearest.length === 1) return nearest[0].cluster;
      throw new UsageError(
        `${listing.file}: HA rules and the content of a storage require the /cluster/resources output of exactly one cluster, but the files contain ${clusters.length}; put each cluster's files in a folder of its own`,
      );
    };
    const contents = new Map(
      groupByKey(
        listings.filter(({ items }) => items.some(isStoredVolume)),
        clusterFor,
      ),
    );
    for (const [i, { cluster }] of clusters.entries())
      addStorages(
        inventory,
        cluster,
        sources[i],
        parseMatchingItems(contents.get(cluster) ?? [], isStoredVolume, STORED_VOLUME),
      );
    const haListings = listings.filter(({ items }) => items.some(isHaEntry));
    for (const [cluster, same] of groupByKey(haListings, clusterFor))
      cluster.rules = haRules(same, cluster, inventory);
    const withRules = new Set(haListings.map(clusterFor));
    for (const { cluster } of clusters) {
      const hasRules =
        withRules.has(cluster) ||
        emptyFiles.some((name) => /rules|groups/i.test(name)) ||
        cluster.vms.every(({ whyManual }) => whyManual !== undefined);
      recordMissingCheckInputs(cluster, { rules: hasRules, "host-rules": hasRules });
    }
  },
};

/**
 * Groups the files by cluster. Each file normally describes one cluster. Files in the same folder are joined
 * if they list different resource types on the same nodes, as separate exports with `--type` do.
 */
function byCluster(listings: readonly ObjectListing[]): ObjectListing[][] {
  const valuesOf = (some: readonly ObjectListing[], key: string) =>
    new Set(some.flatMap(({ items }) => items.filter(isResource).map((item) => item[key])));
  const clusters: ObjectListing[][] = [];
  for (const listing of listings.toSorted((a, b) => Number(listsNodes(b)) - Number(listsNodes(a)))) {
    const overlaps = (same: readonly ObjectListing[], key: string) => {
      const known = valuesOf(same, key);
      return [...valuesOf([listing], key)].some((value) => known.has(value));
    };
    const cluster = listsNodes(listing)
      ? undefined
      : clusters.find(
          (same) =>
            folderOf(same[0]) === folderOf(listing) && overlaps(same, "node") && !overlaps(same, "type"),
        );
    if (cluster === undefined) clusters.push([listing]);
    else cluster.push(listing);
  }
  return clusters;
}

function listsNodes({ items }: ObjectListing): boolean {
  return items.some(proxmoxTypePredicate("node"));
}

/**
 * Adds a note about clusters that are probably the same cluster exported twice: they have identical node
 * names and share at least one guest.
 */
function noteRepeatedClusters(clusters: readonly InventoryCluster[], inventory: Inventory): void {
  const repeated = groupByKey(clusters, ({ hosts }) => String(hosts.map(({ name }) => name).sort())).flatMap(
    ([, same]) => {
      const guests = same.flatMap(({ vms }) => vms.map(({ ids, name }) => `${ids[0]} ${name}`));
      return new Set(guests).size < guests.length ? same : [];
    },
  );
  addNote(inventory, "repeated-proxmox-clusters", repeated);
}

function clusterOf(listings: readonly ObjectListing[], name: string, inventory: Inventory): InventoryCluster {
  const sizesIn = {
    hosts: 'the output of "pvesh get /cluster/resources", run without --type while all nodes are online',
  };
  const cluster = addCluster(inventory, { name, platform: "proxmox", sizesIn });
  const nodes = parseMatchingItems(listings, proxmoxTypePredicate("node"), NODE);
  for (const { node, maxcpu, maxmem, mem } of nodes)
    Object.assign(findOrAddHost(cluster, node), {
      cores: maxcpu || undefined,
      memory: maxmem || undefined,
      usedMemory: mem || undefined,
    });
  for (const { node, status = "online", hastate } of nodes)
    noteUnknownValues(inventory, "host", node, [
      [PROXMOX_ENUMERATIONS.nodeStatus, status],
      [PROXMOX_ENUMERATIONS.nodeHaState, status === "online" ? hastate : undefined],
    ]);
  const unavailable = nodes.filter(
    ({ status = "online", hastate }) => status !== "online" || hastate === "maintenance",
  );
  for (const { node, status = "online" } of unavailable)
    findOrAddHost(cluster, node).state = status === "online" ? "in maintenance" : "offline";
  addNote(
    inventory,
    "offline-hosts",
    unavailable.map(({ node }) => ({ name: node })),
  );
  for (const { vmid, type, node } of listings.flatMap(({ items }) => items))
    if (vmid !== undefined && node !== undefined && type !== "qemu" && type !== "lxc")
      cluster.facts.doubts.push({
        check: "inventory",
        text: `The guest ${Number(vmid)} is not simulated, because its type is neither qemu nor lxc.`,
      });
  const unsettled: Vm[] = [];
  for (const guest of parseMatchingItems(listings, proxmoxTypePredicate("qemu", "lxc"), GUEST)) {
    const { vmid, maxcpu, cpu } = guest;
    const vm: Vm = {
      name: guest.name ?? String(vmid),
      ids: [String(vmid)],
      folder: guest.pool ?? undefined,
      tags: guest.tags?.split(/[;, ]+/).filter(Boolean),
      resource: `${guest.type === "lxc" ? "ct" : "vm"}:${vmid}`,
      host: findOrAddHost(cluster, guest.node),
      cpu: maxcpu || undefined,
      memory: guest.maxmem || undefined,
      // `memhost` is used because the guest's own figure, `mem`, omits pages that the guest has used and
      // freed, which a migration still copies.
      usedMemory: guest.memhost || undefined,
      busy: maxcpu && cpu !== undefined ? cpu * maxcpu : undefined,
      disk: guest.maxdisk,
      settings: {
        // Proxmox restarts only the guests that its HA manager controls. Containers cannot be live-migrated.
        recovery: isManagedByHa(guest) ? undefined : "people",
        eviction: guest.type === "lxc" ? "restart" : undefined,
      },
    };
    addVm(
      inventory,
      cluster,
      vm,
      guest.template ? "template" : guest.status === "running" ? undefined : "powered off",
    );
    if (!guest.template && !/^(running|stopped)$/.test(guest.status ?? "")) unsettled.push(vm);
    if (guest.status === "running")
      noteUnknownValues(inventory, "VM", vm.name, [[PROXMOX_ENUMERATIONS.guestHaState, guest.hastate]]);
    if (!guest.template) recordGuestMigrationObstacles(cluster, vm, guest);
    if (guest.type === "lxc") addVmRestriction(vm, "vm-state", "restarts", "is a container");
  }
  addNote(inventory, "proxmox-vms-not-running", unsettled);
  return cluster;
}

function addStorages(
  inventory: Inventory,
  cluster: InventoryCluster,
  listings: readonly ObjectListing[],
  volumes: readonly StoredVolume[],
): void {
  const storages = parseMatchingItems(listings, proxmoxTypePredicate("storage"), STORAGE).filter(
    ({ content = "images" }) => /images|rootdir/.test(content),
  );
  assignGuestStorage(inventory, cluster, storages, volumes);
  restrictNodesByStorage(cluster, storages);
  recordMissingCheckInputs(cluster, { datastores: storages.length > 0 });
  const replicable = cluster.vms.filter(
    ({ settings, localUnless }) => settings.storage === "local" && !localUnless && !settings.recovery,
  );
  addNote(inventory, "storage-replication", cluster.hosts.length > 1 ? replicable : []);
}
