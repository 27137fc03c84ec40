/**
 * Reads the output of `openstack ... list --long -f json` for hypervisors, servers, flavors, server groups
 * and aggregates. All files together describe one cloud.
 */
import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { hostFinder } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import { itemsOf, type Listing } from "../files/listing.ts";
import {
  addCluster,
  addNote,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  MIB,
  type Vm,
} from "../inventory.ts";
import type { Format } from "./format.ts";

const id = z.union([z.string(), z.number()]).transform(String);
const text = z
  .string()
  .nullish()
  .transform((value) => value || undefined);
/** The schema of an optional size. From compute API microversion 2.88 on, hypervisors report no sizes. */
const size = z
  .union([z.number(), z.literal("")])
  .nullish()
  .transform((value) => value || undefined);
/** The schema of a list of strings, which older OpenStack clients print as one comma-separated string. */
const list = z
  .union([z.array(z.string()), z.string().transform((text) => text.split(/,\s*/))])
  .nullish()
  .transform((items) => items ?? []);

function listOf<T>(mark: (item: RawMap) => boolean, shape: z.ZodType<T>) {
  // Remove duplicates, because lists that were requested by page or by project can overlap.
  const distinct = (items: T[]) => [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
  return { mark, in: (listings: readonly Listing[]) => distinct(itemsOf(listings, mark, shape)) };
}

const HYPERVISORS = listOf(
  (item) => "Hypervisor Hostname" in item,
  z.object({
    "Hypervisor Hostname": z.string(),
    "Hypervisor Type": text,
    State: text,
    vCPUs: size,
    "Memory MB": size,
  }),
);
const SERVERS = listOf(
  (item) => "ID" in item && "Status" in item && "Networks" in item,
  z.object({
    ID: id,
    Name: text,
    Status: z.string(),
    Host: text,
    "Availability Zone": text,
    "Flavor ID": id.nullish(),
    "Flavor Name": text,
    Flavor: text,
  }),
);
const FLAVORS = listOf(
  (item) => "VCPUs" in item && "RAM" in item,
  z.object({ ID: id, Name: text, VCPUs: size, RAM: size }),
);
const GROUPS = listOf(
  (item) => "ID" in item && ("Policy" in item || "Policies" in item),
  z.object({ Name: z.string(), Policy: list, Policies: list, Members: list.optional() }),
);
const AGGREGATES = listOf(
  (item) => "Name" in item && "Availability Zone" in item && !("Status" in item),
  z.object({ "Availability Zone": text, Hosts: list }),
);

const RUNNING = /^(ACTIVE|MIGRATING|(HARD_)?REBOOT|(VERIFY_|REVERT_)?RESIZE|REBUILD|RESCUE|PASSWORD)$/;

export const openstack: Format = {
  title: "OpenStack",
  knowsListing: ({ items }) =>
    [HYPERVISORS, SERVERS, FLAVORS, GROUPS, AGGREGATES].some(({ mark }) => items.some(mark)),
  read({ listings }, inventory) {
    const cluster = addCluster(inventory, {
      name: "cloud",
      platform: "openstack",
      sizesIn: {
        hosts: 'the output of "openstack --os-compute-api-version 2.87 hypervisor list --long -f json"',
        vms: 'the output of "openstack flavor list --all -f json"',
      },
    });
    addHosts(listings, cluster, inventory);
    const spellings = hostFinder(cluster.hosts.map(({ name }) => name));
    const listed = (name: string) => cluster.hosts.find((host) => host.name === spellings(name)[0]);
    addServers(listings, cluster, inventory, (name) => listed(name) ?? findOrAddHost(cluster, name));
    if (cluster.hosts.length === 0)
      throw new UsageError(
        `${listings[0].file}: the OpenStack files list no hosts; add the output of "openstack hypervisor list --long -f json"`,
      );
    for (const { "Availability Zone": zone, Hosts: names } of AGGREGATES.in(listings))
      for (const host of names.flatMap((name) => listed(name) ?? []))
        host.place = { zone: zone ?? host.place.zone };
    const vms = new Map(cluster.vms.map((vm) => [vm.ids[0], vm]));
    cluster.rules = GROUPS.in(listings).map(({ Name: name, Policy, Policies, Members = [] }) => {
      const [policy = ""] = [...Policy, ...Policies];
      const kind = policy.endsWith("anti-affinity") ? "apart" : "together";
      return {
        name,
        kind,
        must: !policy.startsWith("soft"),
        vms: Members.flatMap((memberId) => vms.get(memberId) ?? []),
      };
    });
  },
};

function addHosts(listings: readonly Listing[], cluster: InventoryCluster, inventory: Inventory): void {
  const [down, bare]: InventoryHost[][] = [[], []];
  for (const hypervisor of HYPERVISORS.in(listings)) {
    const { "Hypervisor Hostname": name, vCPUs: cores, "Memory MB": memory } = hypervisor;
    const host = { name, cores, memory: memory && memory * MIB, place: {} };
    (hypervisor["Hypervisor Type"] === "ironic" ? bare : cluster.hosts).push(host);
    if (hypervisor.State === "down") down.push(host);
  }
  addNote(inventory, "left out", [bare, "Ironic bare-metal node"], (nodes) => `${nodes}.`);
  addNote(
    inventory,
    "assumed",
    [down, "host"],
    (hosts) => `Hosts that are currently down are modeled as running: ${hosts}.`,
  );
  inventory.notes.push({
    kind: "assumed",
    text: () => "Each hypervisor vCPU (a hardware thread) counts as one core.",
  });
}

function addServers(
  listings: readonly Listing[],
  cluster: InventoryCluster,
  inventory: Inventory,
  hostOf: (name: string) => InventoryHost,
): void {
  const flavors = FLAVORS.in(listings);
  for (const server of SERVERS.in(listings)) {
    const { ID: id, Name: name = id, "Availability Zone": zone } = server;
    const flavorName = server["Flavor Name"] ?? server.Flavor ?? "";
    const flavor =
      flavors.find(({ ID }) => ID === server["Flavor ID"]) ?? flavors.find(({ Name }) => Name === flavorName);
    const runs = RUNNING.test(server.Status);
    const host = runs && server.Host !== undefined ? hostOf(server.Host) : undefined;
    if (host !== undefined && zone !== undefined) host.place = { zone };
    const vm: Vm = {
      name,
      ids: [id],
      host,
      zone,
      cpu: flavor?.VCPUs,
      memory: flavor?.RAM && flavor.RAM * MIB,
      settings: {},
    };
    addVm(inventory, cluster, vm, runs ? undefined : "powered off");
  }
}
