/**
 * Reads the output of `pvesh get /cluster/resources --output-format json`, with one file per cluster. For
 * Proxmox VE 9, it also reads `/cluster/ha/rules`.
 */
import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { UsageError } from "../../usage-error.ts";
import { itemsOf, type Listing } from "../files/listing.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryRule,
} from "../inventory.ts";
import type { Format } from "./format.ts";
import { nameOfFile } from "./kubernetes-nodes.ts";

const text = z.string().optional();
const number = z.number().nonnegative().optional();
const flag = z.union([z.number(), z.boolean()]).optional();

const NODE = z.object({ node: z.string(), maxcpu: number, maxmem: number, cpu: number });
const GUEST = NODE.extend({
  type: z.string(),
  vmid: z.number(),
  name: text,
  status: text,
  template: flag,
  hastate: text,
  maxdisk: number,
});
const STORAGE = z.object({ plugintype: text, content: text, shared: flag });
const RULE = z.object({
  rule: z.string(),
  type: z.string(),
  resources: z.string(),
  affinity: text,
  nodes: text,
  strict: flag,
  disable: flag,
});

const isOfType =
  (...types: readonly string[]) =>
  (item: RawMap) =>
    types.includes(String(item.type));
const isResource = (item: RawMap) => isOfType("node", "qemu", "lxc")(item) && "node" in item;
const isRule = isOfType("node-affinity", "resource-affinity");

export const proxmox: Format = {
  title: "Proxmox VE",
  knowsListing: ({ items }) => items.some((item) => isResource(item) || isRule(item)),
  read({ listings }, inventory) {
    const resources = listings.filter(({ items }) => items.some(isResource));
    const clusters = resources.map((listing) =>
      clusterOf(listing, resources.length > 1 ? nameOfFile(listing.file) : "proxmox", inventory),
    );
    inventory.notes.push({
      kind: "assumed",
      text: () => "Each CPU of a Proxmox node (a hardware thread) counts as one core.",
    });
    const rules = itemsOf(listings, isRule, RULE).filter(({ disable }) => !disable);
    if (rules.length === 0) return;
    if (clusters.length !== 1)
      throw new UsageError(
        `${listings.find(({ items }) => items.some(isRule))?.file}: HA rules require the /cluster/resources output of exactly one cluster, but the files contain ${clusters.length}; import the rules together with their own cluster only`,
      );
    clusters[0].rules = rules.map((rule) => ruleOf(rule, clusters[0]));
  },
};

function clusterOf(listing: Listing, name: string, inventory: Inventory): InventoryCluster {
  const sizesIn = {
    hosts: 'the output of "pvesh get /cluster/resources", run without --type while all nodes are online',
  };
  const cluster = addCluster(inventory, { name, platform: "proxmox", sizesIn });
  for (const { node, maxcpu, maxmem } of itemsOf([listing], isOfType("node"), NODE))
    Object.assign(findOrAddHost(cluster, node), { cores: maxcpu || undefined, memory: maxmem || undefined });
  const storage = storageOf(listing, inventory);
  for (const guest of itemsOf([listing], isOfType("qemu", "lxc"), GUEST)) {
    const { vmid, maxcpu, cpu, hastate } = guest;
    const vm = {
      name: guest.name ?? String(vmid),
      ids: [String(vmid)],
      host: findOrAddHost(cluster, guest.node),
      cpu: maxcpu || undefined,
      memory: guest.maxmem || undefined,
      busy: maxcpu && cpu !== undefined ? cpu * maxcpu : undefined,
      disk: guest.maxdisk,
      settings: {
        storage,
        // Proxmox restarts only the guests that its HA manager controls. Containers cannot be live-migrated.
        recovery: hastate === undefined || /^(ignored|disabled)$/.test(hastate) ? "people" : undefined,
        eviction: guest.type === "lxc" ? "restart" : undefined,
      },
    };
    addVm(
      inventory,
      cluster,
      vm,
      guest.template ? "template" : guest.status === "running" ? undefined : "powered off",
    );
  }
  return cluster;
}

/** Returns the kind of storage to assume for all guests, because the export does not map disks to storage. */
function storageOf(listing: Listing, { notes }: Inventory): string | undefined {
  const storages = itemsOf([listing], isOfType("storage"), STORAGE).filter(({ content = "images" }) =>
    /images|rootdir/.test(content),
  );
  if (storages.length === 0) return undefined;
  const shared = storages.filter((storage) => storage.shared);
  if (shared.length === 0) return "local";
  notes.push({
    kind: "assumed",
    text: () =>
      "Proxmox guests keep their disks on shared storage. Ceph, if present, runs on the cluster's nodes.",
  });
  return shared.some(({ plugintype }) => plugintype === "rbd") ? "ceph" : "shared";
}

/**
 * Converts a Proxmox HA rule. `resources` has the form `vm:100,ct:101`, and `nodes` has the form
 * `pve1:2,pve2`. Rules between resources are always mandatory.
 */
function ruleOf(
  { rule: name, type, resources, affinity, nodes = "", strict }: z.infer<typeof RULE>,
  cluster: InventoryCluster,
): InventoryRule {
  const ids = resources.split(",").map((resource) => resource.split(":").at(-1));
  const vms = cluster.vms.filter((vm) => ids.includes(vm.ids[0]));
  const isNegative = affinity === "negative";
  if (type === "resource-affinity") return { name, kind: isNegative ? "apart" : "together", must: true, vms };
  const names = nodes.split(",").map((node) => node.split(":")[0]);
  return {
    name,
    kind: "on",
    must: Boolean(strict),
    vms,
    hosts: cluster.hosts.filter((host) => names.includes(host.name) !== isNegative),
  };
}
