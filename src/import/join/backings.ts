/**
 * Resolves each volume and datastore to what provides it: servers of the site, candidates for them, or
 * storage outside its machines. The estate and `whatif` both use the result.
 */

import { reachableFrom } from "../../scenario/compile/reach.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryVolume } from "../applications.ts";
import type {
  Backing,
  Inventory,
  InventoryCluster,
  InventoryKubernetesCluster,
  ServedStorage,
  StorageServer,
  Vm,
} from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { StorageSource } from "../storage-source.ts";
import { machineFinder, podsAt } from "./storage-servers.ts";

/** The address at which each Nutanix host reaches its controller VM. Nutanix keeps two copies or more. */
const NUTANIX_ADDRESS = "192.168.5.2";

/** The cluster whose pods or VMs use a volume. */
type Owner = InventoryKubernetesCluster | InventoryCluster;
type Client = Vm | InventoryVolume;
type Provider = ServedStorage | "modeled" | "array" | "managed";

/** Call this after the nodes have been matched to their VMs. */
export function joinBackings(inventory: Inventory): void {
  noteDisksFromImages(inventory);
  const resolver = new ProviderResolver(inventory);
  const providers = new Map<Client, Provider[]>();
  const names = new Map<Client, string>();
  const add = (client: Client, name: string, owner: Owner): void => {
    if (!client.sources?.length) return;
    providers.set(client, [...new Set(client.sources.map((source) => resolver.of(source, owner)))]);
    names.set(client, name);
  };
  for (const cluster of inventory.clusters) for (const vm of cluster.vms) add(vm, vm.name, cluster);
  for (const [kubernetes, { workloads }] of inventory.workloads)
    for (const { volume, label } of workloads) if (volume) add(volume, label, kubernetes);
  const named = (clients: readonly Client[]): { name: string }[] =>
    clients.map((client) => ({ name: names.get(client) as string }));
  addNote(inventory, "self-served-storage", named(breakCycles(inventory, providers)));
  const backings = new Map([...providers].map(([client, own]) => [client, backingOf(client, own)]));
  inventory.backings = backings;
  const partial = [...backings].filter(([client, { others }]) => isVm(client) && others.length > 0);
  addNote(inventory, "further-served-disks", named(partial.map(([client]) => client)));
  const mixed = [...providers].filter(([, own]) => own.includes("modeled") && own.includes("array"));
  addNote(inventory, "further-array-volumes", named(mixed.map(([client]) => client)));
  for (const { servers, copies } of servedStorageOf(inventory))
    for (const server of inventory.keepsLiveState ? servers : servers.slice(0, copies))
      if ("vm" in server) server.vm.needsOwnGroup = true;
}

/**
 * Notes the OpenStack servers without a boot volume, whose disks may be local. An evacuation then rebuilds
 * them empty, which does no harm to a worker node whose pods keep no data on it.
 */
function noteDisksFromImages(inventory: Inventory): void {
  const withLocalData = new Set(
    inventory.workloads
      .values()
      .flatMap(({ workloads }) =>
        workloads.flatMap(({ volume, placement }) => (volume?.scope === "node" ? placement : [])),
      ),
  );
  const isReplaceable = ({ node }: Vm): boolean => node?.role === "worker" && !withLocalData.has(node.object);
  for (const { platform, vms } of inventory.clusters) {
    const fromImages = platform === "openstack" ? vms.filter(({ disk }) => disk !== undefined) : [];
    for (const [isHarmless, same] of groupByKey(fromImages, isReplaceable))
      addNote(inventory, "assumed-shared-disks", same, { isHarmless });
  }
}

/** Returns the storage that the site serves to its own VMs and pods. */
export function servedStorageOf({ backings }: Pick<Inventory, "backings">): ServedStorage[] {
  return [...new Set(backings?.values().flatMap(({ main, others }) => (main ? [main, ...others] : others)))];
}

function isVm(client: Client): client is Vm {
  return "ids" in client;
}

function isServed(provider: Provider): provider is ServedStorage {
  return typeof provider !== "string";
}

/** A workload can depend on further storage through its service, but a VM cannot. */
function backingOf(client: Client, providers: readonly Provider[]): Backing {
  const served = providers.filter(isServed);
  const isOnArray = providers.includes("array");
  const hasOther = providers.includes("modeled") || (isOnArray && !isVm(client));
  return hasOther ? { others: served, isOnArray } : { main: served[0], others: served.slice(1), isOnArray };
}

/**
 * Gives a local disk to each server that keeps its own data on the storage that it provides, directly or
 * through other servers. Such a server could never start. Returns those servers.
 */
function breakCycles({ workloads, clusters }: Inventory, providers: Map<Client, Provider[]>): Client[] {
  const served = new Set([...providers.values()].flat().filter(isServed));
  if (served.size === 0) return [];
  const vmOfNode = new Map(clusters.flatMap(({ vms }) => vms.map((vm) => [vm.node?.object, vm])));
  const clientsOf = (server: StorageServer): Client[] => {
    if ("vm" in server) return [server.vm];
    if ("host" in server) return server.host.backedBy ? [server.host.backedBy] : [];
    if ("node" in server) return [vmOfNode.get(server.node) ?? []].flat();
    const pods = server.workloads.flatMap((id) => workloads.get(server.of)?.workloads[id] ?? []);
    const nodes = pods.flatMap(({ placement }) =>
      placement.flatMap((node) => (node && vmOfNode.get(node)) ?? []),
    );
    return [...pods.flatMap(({ volume }) => volume ?? []), ...nodes];
  };
  const beneath = (storage: ServedStorage): ServedStorage[] =>
    storage.servers.flatMap(clientsOf).flatMap((client) => providers.get(client)?.filter(isServed) ?? []);
  const cut = new Set<Client>();
  for (const storage of served)
    for (const client of storage.servers.flatMap(clientsOf)) {
      const own = providers.get(client) ?? [];
      const isCyclic = (each: Provider): boolean =>
        isServed(each) && reachableFrom([each], beneath).has(storage);
      if (!own.some(isCyclic)) continue;
      providers.set(
        client,
        own.filter((each) => !isCyclic(each)),
      );
      if (isVm(client) && own.every(isCyclic)) client.settings.storage = "local";
      cut.add(client);
    }
  return [...cut];
}

class ProviderResolver {
  readonly #inventory: Inventory;
  readonly #known = new Map<Owner, Map<string, Provider>>();
  /** One server provides one storage, whatever addresses it has. */
  readonly #located = new Map<unknown, ServedStorage>();
  #machinesAt?: (address: string) => StorageServer[];

  constructor(inventory: Inventory) {
    this.#inventory = inventory;
  }

  of(source: StorageSource, owner: Owner): Provider {
    return this.#known
      .getOrInsertComputed(owner, () => new Map())
      .getOrInsertComputed(JSON.stringify(source), () => this.#resolve(source, owner));
  }

  #resolve(source: StorageSource, owner: Owner): Provider {
    switch (source.kind) {
      case "array":
        if (source.isAssumed) markUnresolved(owner);
        return "array";
      case "hypervisor":
        return this.#sharesStorageOfVms(owner) ? "managed" : "array";
      case "nodes": {
        const { driver, copies, isListed } = source;
        const doubt = isListed
          ? `${driver} keeps the data on other nodes, which the exports do not show`
          : `the driver ${driver} keeps its data outside the nodes`;
        return { name: driver, servers: nodesOf(owner), copies, doubt, mayBeArray: !isListed };
      }
      case "omitted": {
        const servers = possibleFilersOf(owner, () => true);
        const doubt = `no VM serves ${source.datastore}, which the vDatastore sheet omits`;
        return servers.length === 0
          ? "array"
          : { name: source.datastore, servers, copies: 1, doubt, mayBeArray: true };
      }
      case "server":
        return this.#serverAt(source.address, owner);
      default:
        return source.kind;
    }
  }

  /**
   * Returns whether every node is a VM on shared storage, where a hypervisor's driver keeps its disks too.
   */
  #sharesStorageOfVms(owner: Owner): boolean {
    const vms = this.#inventory.clusters.flatMap((cluster) => cluster.vms);
    const shared = vms.filter(({ node, settings }) => node?.of === owner && settings.storage !== "local");
    return shared.length === owner.nodes?.length;
  }

  #serverAt(address: string, owner: Owner): Provider {
    this.#machinesAt ??= machineFinder(this.#inventory);
    const pods = podsAt(this.#inventory, address, "platform" in owner ? this.#podsBeside(owner) : owner);
    const machines = this.#machinesAt(address);
    const [server, ...namesakes] = typeof pods === "object" ? [pods] : machines;
    const doubt = `another machine serves ${address}, which the exports do not show`;
    if (namesakes.length > 0)
      return { name: address, servers: machines, copies: address === NUTANIX_ADDRESS ? 2 : 1, doubt };
    if (server !== undefined) {
      const key = "workloads" in server ? `${server.of.name} ${server.name}` : server;
      return this.#located.getOrInsert(key, { name: server.name, servers: [server], copies: 1 });
    }
    // A VM that reports no address, although others do, may have this one.
    const filers = hasAddresses(owner) ? possibleFilersOf(owner, (vm) => !hasIpAddress(vm)) : [];
    const candidates = pods === "unexported" ? nodesOf(owner) : filers;
    if (candidates.length > 0)
      return { name: address, servers: candidates, copies: 1, doubt, mayBeArray: true };
    if (!hasAddresses(owner)) markUnresolved(owner);
    addNote(this.#inventory, "outside-storage", [{ name: address }]);
    return "array";
  }

  #podsBeside(cluster: InventoryCluster): InventoryKubernetesCluster | undefined {
    return this.#inventory.kubernetes.find(({ hypervisors }) => hypervisors === cluster);
  }
}

/** Returns the VMs with a local disk that `mayServe` accepts, with the largest disk first. */
function possibleFilersOf(owner: Owner, mayServe: (vm: Vm) => boolean): StorageServer[] {
  return ("platform" in owner ? owner.vms : [])
    .filter((vm) => vm.settings.storage === "local" && !vm.node && !vm.isAgent && mayServe(vm))
    .sort((a, b) => (b.disk ?? 0) - (a.disk ?? 0) || (a.name < b.name ? -1 : 1))
    .map((vm) => ({ name: vm.name, vm }));
}

function hasIpAddress({ addresses = [] }: Pick<Vm, "addresses">): boolean {
  return addresses.some((address) => /^[\d.]+$|:/.test(address));
}

function hasAddresses(owner: Owner): boolean {
  return owner.nodes?.every(hasIpAddress) ?? ("vms" in owner && owner.vms.some(hasIpAddress));
}

function markUnresolved(owner: Owner): void {
  if ("platform" in owner) owner.facts.missingInputs.add(owner.nodes ? "disks" : "datastores");
  else owner.hasUnresolvedStorage = true;
}

/** Returns the machines on which a cluster can keep data, with the workers first. */
function nodesOf(owner: Owner): StorageServer[] {
  const ranked =
    "platform" in owner
      ? owner.hosts.map((host) => ({ isLast: Boolean(host.isController), server: { name: host.name, host } }))
      : owner.nodes.map((node) => ({
          isLast: node.role !== "worker",
          server: { name: node.name, of: owner, node },
        }));
  return ranked
    .sort((a, b) => Number(a.isLast) - Number(b.isLast) || (a.server.name < b.server.name ? -1 : 1))
    .map(({ server }) => server);
}
