/**
 * Reads the pages of `/vmm/v4.0/ahv/config/vms` and `/clustermgmt/v4.0/config/hosts` from the Nutanix v4 API.
 */
import { basename } from "node:path";
import { z } from "zod";
import { type RawMap, valueAt } from "../../scenario/paths.ts";
import { itemsOf, type Listing } from "../files/listing.ts";
import { addCluster, addVm, findOrAddHost, type Inventory, type InventoryCluster } from "../inventory.ts";
import type { Format } from "./format.ts";

const text = z.string().optional();
const number = z.number().positive().optional();
const reference = z.object({ extId: z.string() }).nullish();

const HOST = z.object({
  extId: z.string(),
  hostName: z.string(),
  cluster: z.object({ uuid: z.string(), name: text }),
  numberOfCpuCores: number,
  memorySizeBytes: number,
});

const VM = z.object({
  extId: z.string(),
  name: z.string(),
  biosUuid: text,
  cluster: reference,
  host: reference,
  powerState: text,
  numSockets: number,
  numCoresPerSocket: number,
  numThreadsPerCore: number,
  memorySizeBytes: number,
  isAgentVm: z.boolean().optional(),
  isLiveMigrateCapable: z.boolean().optional(),
});

const isHost = (item: RawMap) => "extId" in item && "hostName" in item;
const isVm = (item: RawMap) => "extId" in item && "numSockets" in item;

export const nutanix: Format = {
  title: "Nutanix",
  knowsListing: ({ items }) => items.some((item) => isHost(item) || isVm(item)),
  read({ listings }, inventory) {
    const clusters = new Map<string, InventoryCluster>();
    const clusterOf = (id: string, name = `nutanix-${id.slice(-6)}`) => {
      const sizesIn = { hosts: "the response of /api/clustermgmt/v4.0/config/hosts" };
      const cluster = clusters.get(id) ?? addCluster(inventory, { name, platform: "nutanix", sizesIn });
      clusters.set(id, cluster);
      return cluster;
    };
    for (const { extId: id, hostName: name, cluster, ...size } of allPages(listings, isHost, HOST, inventory))
      clusterOf(cluster.uuid, cluster.name).hosts.push({
        name,
        id,
        cores: size.numberOfCpuCores,
        memory: size.memorySizeBytes,
        place: {},
      });
    for (const listedVm of allPages(listings, isVm, VM, inventory)) {
      const { numSockets = 1, numCoresPerSocket = 1, numThreadsPerCore = 1, isAgentVm } = listedVm;
      const runs = listedVm.powerState === "ON";
      const cluster = runs && listedVm.cluster ? clusterOf(listedVm.cluster.extId) : undefined;
      const id = listedVm.host?.extId;
      const vm = {
        name: listedVm.name,
        ids: [listedVm.extId, listedVm.biosUuid ?? listedVm.extId],
        host:
          cluster && id
            ? (cluster.hosts.find((host) => host.id === id) ??
              findOrAddHost(cluster, `host-${id.slice(0, 8)}`))
            : undefined,
        cpu: numSockets * numCoresPerSocket * numThreadsPerCore,
        memory: listedVm.memorySizeBytes,
        // An agent VM is tied to its host, so it is neither migrated nor restarted elsewhere.
        settings: {
          recovery: isAgentVm ? "none" : undefined,
          migration: isAgentVm || listedVm.isLiveMigrateCapable === false ? "none" : undefined,
        },
      };
      addVm(inventory, cluster, vm, runs ? undefined : "powered off");
    }
  },
};

/** Returns the matching items of all pages without duplicates, and adds a note if pages are missing. */
function allPages<T extends { extId: string }>(
  listings: readonly Listing[],
  isWanted: (item: RawMap) => boolean,
  shape: z.ZodType<T>,
  { notes }: Inventory,
): T[] {
  const items = [...new Map(itemsOf(listings, isWanted, shape).map((item) => [item.extId, item])).values()];
  const page = listings.find((listing) => listing.items.some(isWanted));
  const total = Number(valueAt(page?.envelope, ["metadata", "totalAvailableResults"]));
  if (page !== undefined && total > items.length)
    notes.push({
      kind: "check",
      text: (file) =>
        `The Nutanix export${file} has only ${items.length} of ${total} entries. Add the remaining pages.`,
      names: [basename(page.file)],
    });
  return items;
}
