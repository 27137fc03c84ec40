/**
 * Reads the output of `openstack ... list --long -f json` for hypervisors, servers, flavors, server groups,
 * aggregates and compute services, and Placement's inventories. All files together describe one cloud.
 */

import { basename } from "node:path";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import type { ObjectListing } from "../files/listing.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  GIB,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type InventoryRule,
  MIB,
  maxOf,
  type Vm,
} from "../inventory.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import { recordMissingCheckInputs } from "../restrictions.ts";
import { noteUnknownValues } from "./enumerations.ts";
import type { ImportFormat } from "./format.ts";
import {
  AGGREGATE_SPEC_PREFIX,
  applyServerGroupRestrictions,
  type HostAggregate,
  type ListedServer,
  recordCapacityHeldByOtherServers,
  recordImmovableServers,
  recordServerMigrationObstacles,
  restrictHostsByAggregates,
  restrictHostsByHypervisorType,
  STOPPED_SERVER_STATUS,
} from "./openstack-checks.ts";
import { restrictHostsByDiskSpace } from "./openstack-disks.ts";
import { applyPlacementInventories, isPlacementInventoryRow } from "./openstack-inventories.ts";
import {
  AGGREGATES,
  COMPUTE_SERVICES,
  FLAVORS,
  type Flavor,
  HYPERVISORS,
  type Hypervisor,
  OPENSTACK_ENUMERATIONS,
  type OpenStackServer,
  SERVER_GROUPS,
  SERVERS,
} from "./openstack-lists.ts";

const RUNNING = /^(ACTIVE|MIGRATING|(HARD_)?REBOOT|(VERIFY_|REVERT_)?RESIZE|REBUILD|RESCUE|PASSWORD)$/;
/** The states in which a server has given up its resources (nova/compute/vm_states.py). */
const RELEASED = /^(SHELVED_OFFLOADED|DELETED)$/;
/** The extra specs of a flavor that restrict its servers to some hosts. */
const PLACEMENT_SPEC =
  /^(aggregate_instance_extra_specs:|capabilities:|pci_passthrough:|trait\w*:|resources\w*:|accel:|hw:(cpu_policy|mem_page_size|numa_))/;

/** The cloud that is being read. */
interface Cloud {
  readonly listings: readonly ObjectListing[];
  readonly cluster: InventoryCluster;
  readonly inventory: Inventory;
  /** Returns the inventory host with the given name, which may include or omit the DNS domain. */
  readonly listed: (name: string) => InventoryHost | undefined;
}

export const openstack: ImportFormat = {
  title: "OpenStack",
  unusedNote: "not-used-openstack",
  knowsListing: ({ items }) =>
    [HYPERVISORS, SERVERS, FLAVORS, SERVER_GROUPS, AGGREGATES, COMPUTE_SERVICES].some(({ mark }) =>
      items.some(mark),
    ) || items.some(isPlacementInventoryRow),
  isNamedByFile: ({ items }) => items.some(isPlacementInventoryRow),
  irrelevant: [
    {
      reason: "Addresses, owners and descriptions do not affect placement or recovery.",
      fields: [
        "Host IP",
        /^(Project|User) I[Dd]$/,
        "Is Public",
        "Description",
        "Updated At",
        "Disabled Reason",
        "ID",
        "UUID",
      ],
    },
    {
      reason: "The power state of a server follows from its status.",
      fields: ["Power State"],
    },
    {
      reason: "Nova sets the units of an inventory from its total.",
      fields: ["min_unit", "max_unit", "step_size"],
    },
  ],
  read(files, inventory) {
    const { listings, emptyFiles } = files;
    const cluster = addCluster(inventory, {
      name: "cloud",
      platform: "openstack",
      sizesIn: {
        hosts: 'the output of "openstack --os-compute-api-version 2.87 hypervisor list --long -f json"',
        vms: 'the output of "openstack flavor list --all --long -f json"',
      },
    });
    const hypervisors = addHosts(listings, cluster, inventory);
    const byName = new Map(cluster.hosts.map((host) => [host.name, host]));
    const spellings = hostNameMatcher(byName.keys());
    const ambiguous = new Set<string>();
    const listed = (name: string) => {
      const matches = spellings(name);
      if (matches.length > 1) ambiguous.add(name);
      return byName.get(matches[0] ?? name) ?? cluster.hosts.find((host) => host.name === name);
    };
    const cloud = { listings, cluster, inventory, listed };
    const servers = addServers(cloud);
    if (cluster.hosts.length === 0)
      throw new UsageError(
        `${listings[0].file}: the OpenStack files list no hosts; add the output of "openstack hypervisor list --long -f json"`,
      );
    checkUsedVcpus(
      cloud,
      servers.map(({ vm }) => vm),
    );
    const inventories = applyPlacementInventories(files, hypervisors, inventory);
    const defaultReserve = platformDefaultsOf("openstack").hosts.any.reserved?.memory ?? 0;
    recordCapacityHeldByOtherServers(hypervisors, inventories, servers, defaultReserve);
    restrictHostsByDiskSpace(cluster, inventories);
    noteRatios(cloud);
    noteStoppedServers(cloud, servers);
    restrictHostsByHypervisorType(cluster, hypervisors);
    addServices(cloud);
    recordImmovableServers(cluster, servers);
    addAggregates(cloud, servers);
    unpinZones(cloud);
    cluster.rules = rulesOf(cloud, servers);
    recordLists(cloud, servers, emptyFiles);
    addNote(
      inventory,
      "ambiguous-hypervisors",
      [...ambiguous].map((name) => ({ name })),
    );
  },
};

/**
 * Records which checks lack their input, because the OpenStack list that they need is not among the files.
 */
function recordLists(
  { listings, cluster }: Cloud,
  servers: readonly ListedServer[],
  emptyFiles: readonly string[],
): void {
  const isEmpty = (word: string): boolean => emptyFiles.some((name) => name.toLowerCase().includes(word));
  const aggregates = AGGREGATES.in(listings);
  const zones = new Set(cluster.hosts.map(({ place }) => place.zone));
  recordMissingCheckInputs(cluster, {
    rules: SERVER_GROUPS.in(listings).length > 0 || isEmpty("group"),
    aggregates: aggregates.length > 0 ? aggregates.every(({ Hosts }) => Hosts) : isEmpty("aggregate"),
    "host-state": COMPUTE_SERVICES.in(listings).length > 0,
    zones: zones.size === 1 || cluster.vms.every(({ isPinnedToZone }) => isPinnedToZone !== undefined),
    flavors: servers.every(({ runs, flavor }) => !runs || flavor?.Properties),
  });
}

function noteRatios({ cluster, inventory }: Cloud): void {
  const ratios = cluster.hosts.flatMap(({ allocationRatios }) => allocationRatios ?? []);
  const unknown = cluster.hosts.filter(({ allocationRatios }) => allocationRatios === undefined);
  addNote(inventory, "unknown-allocation-ratios", unknown);
  if (new Set(ratios.map(({ cpu, memory }) => `${cpu} ${memory}`)).size > 1)
    addGeneralNote(inventory, "unequal-allocation-ratios");
}

/**
 * Lets servers leave their availability zones in the imported scenario, unless the export says that they are
 * pinned. A server's listed zone only shows where it currently runs. `whatif` instead tries both the pinned
 * and the unpinned case.
 */
function unpinZones({ cluster, inventory }: Cloud): void {
  if (inventory.keepsLiveState || new Set(cluster.hosts.map(({ place }) => place.zone)).size < 2) return;
  const unknown = cluster.vms.filter(({ isPinnedToZone }) => isPinnedToZone === undefined);
  for (const vm of unknown) vm.isPinnedToZone = false;
  addNote(inventory, "assumed-unpinned-zones", unknown);
}

function noteStoppedServers({ inventory }: Cloud, servers: readonly ListedServer[]): void {
  const holding = servers.filter(({ runs, host }) => !runs && host !== undefined);
  addNote(
    inventory,
    "stopped-servers",
    holding.map(({ vm }) => vm),
  );
}

/** Returns the last entry for each key, and adds a note about the keys that have conflicting entries. */
function lastOfEach<T>(
  entries: readonly T[],
  keyOf: (entry: T) => string,
  noun: string,
  inventory: Inventory,
): T[] {
  const groups = groupByKey(entries, keyOf);
  const conflicting = groups.filter(([, same]) => same.length > 1).map(([name]) => ({ name }));
  addNote(inventory, "conflicting-openstack-entries", conflicting, { noun });
  return groups.map(([, same]) => same[same.length - 1]);
}

function addHosts(
  listings: readonly ObjectListing[],
  cluster: InventoryCluster,
  inventory: Inventory,
): Map<InventoryHost, Hypervisor> {
  const bare: InventoryHost[] = [];
  const listed = new Map<InventoryHost, Hypervisor>();
  const hypervisors = lastOfEach(
    HYPERVISORS.in(listings),
    (it) => it["Hypervisor Hostname"],
    "hypervisor",
    inventory,
  );
  for (const hypervisor of hypervisors) {
    const { "Hypervisor Hostname": name, vCPUs: cores, "Memory MB": memory } = hypervisor;
    const host = { name, cores, memory: memory && memory * MIB, place: {} };
    (hypervisor["Hypervisor Type"] === "ironic" ? bare : cluster.hosts).push(host);
    listed.set(host, hypervisor);
  }
  const files = listings.filter(({ items }) => items.some(HYPERVISORS.mark));
  addNote(
    inventory,
    "merged-clouds",
    files.length > 1 ? files.map(({ file }) => ({ name: basename(file) })) : [],
  );
  addNote(inventory, "unmodeled-objects", bare, { noun: "Ironic bare-metal node" });
  addGeneralNote(inventory, "openstack-threads");
  return listed;
}

/** Reads the zones of the compute services, and notes the hosts that are down or disabled. */
function addServices({ listings, cluster, inventory, listed }: Cloud): void {
  cluster.facts.processes = COMPUTE_SERVICES.in(listings).flatMap(({ Binary, Host, State = "" }) =>
    /^(up|down)$/.test(State)
      ? { program: Binary, machine: Host, host: listed(Host), isUp: State === "up" }
      : [],
  );
  const services = COMPUTE_SERVICES.in(listings).filter(({ Binary }) => Binary === "nova-compute");
  for (const { Host, Zone } of services) {
    const host = listed(Host);
    if (host !== undefined) host.place = { zone: Zone ?? host.place.zone };
  }
  const states = [
    ...services,
    ...HYPERVISORS.in(listings).map((it) => ({ ...it, Host: it["Hypervisor Hostname"] })),
  ];
  for (const { Host, State, Status } of states)
    noteUnknownValues(inventory, "host", listed(Host)?.name ?? Host, [
      [OPENSTACK_ENUMERATIONS.state, State],
      [OPENSTACK_ENUMERATIONS.status, Status],
    ]);
  const hostsOf = (some: typeof states) => [...new Set(some.flatMap(({ Host }) => listed(Host) ?? []))];
  for (const host of hostsOf(states.filter(({ Status }) => Status === "disabled"))) host.state = "disabled";
  for (const host of hostsOf(states.filter(({ State }) => State === "down"))) host.state = "offline";
  addNote(inventory, "openstack-offline-hosts", hostsOf(states.filter(({ State }) => State === "down")));
  addNote(
    inventory,
    "openstack-disabled-hosts",
    hostsOf(states.filter(({ Status }) => Status === "disabled")),
  );
  addNote(
    inventory,
    "services-without-hypervisors",
    services.filter(({ Host }) => !listed(Host)).map(({ Host }) => ({ name: Host })),
  );
}

function addAggregates(
  { listings, cluster, inventory, listed }: Cloud,
  servers: readonly ListedServer[],
): void {
  const aggregatesOf = new Map<InventoryHost, HostAggregate[]>();
  const [withoutHosts, filters, unlisted]: { name: string }[][] = [[], [], []];
  for (const { Name: name, "Availability Zone": zone, Hosts: names, Properties } of AGGREGATES.in(listings)) {
    if (names === undefined && zone !== undefined) withoutHosts.push({ name });
    // If the export omits aggregate properties, assume that every aggregate has properties unless it is an
    // availability zone.
    const hasProperties = Properties?.some(([key]) => key !== "availability_zone") ?? zone === undefined;
    if (hasProperties) filters.push({ name });
    for (const hostName of names ?? []) {
      const host = listed(hostName);
      if (host === undefined) unlisted.push({ name: hostName });
      else host.place = { zone: zone ?? host.place.zone };
      if (host !== undefined && hasProperties)
        aggregatesOf.set(host, [...(aggregatesOf.get(host) ?? []), { name, properties: Properties }]);
    }
    if (hasProperties && names === undefined)
      cluster.facts.doubts.push({
        check: "aggregates",
        text: `The exports do not list the hosts of the aggregate ${name}.`,
      });
  }
  restrictHostsByAggregates(cluster, servers, aggregatesOf);
  addNote(inventory, "missing-aggregate-hosts", withoutHosts);
  addNote(
    inventory,
    "unlisted-aggregate-hosts",
    groupByKey(unlisted, ({ name }) => name).map(([name]) => ({ name })),
  );
  addNote(inventory, "host-aggregates", filters);
}

/** Adds the servers to the inventory, and returns them, whether they run or not. */
function addServers({ listings, cluster, inventory, listed }: Cloud): ListedServer[] {
  const flavors = lastOfEach(FLAVORS.in(listings), ({ ID }) => ID, "flavor", inventory);
  const all: ListedServer[] = [];
  const [unsettled, restricted]: Vm[][] = [[], []];
  // A spec that selects host aggregates counts as unmodeled, except in `whatif`, which matches flavors to
  // aggregates.
  const isUnmodeled = (spec: string): boolean =>
    PLACEMENT_SPEC.test(spec) && !(inventory.keepsLiveState && spec.startsWith(AGGREGATE_SPEC_PREFIX));
  for (const server of lastOfEach(SERVERS.in(listings), ({ ID }) => ID, "server", inventory)) {
    const { ID: id, Name: name = id, "Availability Zone": zone, "Pinned Availability Zone": pinned } = server;
    const flavorName = server["Flavor Name"] ?? server.Flavor ?? "";
    const flavor =
      flavors.find(({ ID }) => ID === server["Flavor ID"]) ?? flavors.find(({ Name }) => Name === flavorName);
    // In `whatif`, a paused server counts as running, because a drain must migrate it too.
    const runs =
      RUNNING.test(server.Status) || (inventory.keepsLiveState === true && server.Status === "PAUSED");
    const hostName = RELEASED.test(server.Status) ? undefined : server.Host;
    const host =
      hostName === undefined
        ? undefined
        : (listed(hostName) ?? (runs ? findOrAddHost(cluster, hostName) : undefined));
    if (runs && host !== undefined && zone !== undefined) host.place = { zone };
    const vm: Vm = {
      name,
      ids: [id],
      // The client prints the networks as a map or as a text, depending on its version.
      addresses: JSON.stringify(server.Networks)?.match(/\b\d+(\.\d+){3}\b/g) ?? [],
      host: runs ? host : undefined,
      zone,
      isPinnedToZone: pinned === undefined ? undefined : Boolean(pinned),
      cpu: flavor?.VCPUs,
      memory: flavor?.RAM && flavor.RAM * MIB,
      disk: imageDiskOf(server, flavor),
      settings: {},
    };
    const entry = { server, flavor, vm, host, runs };
    all.push(entry);
    addVm(inventory, cluster, vm, runs ? undefined : "powered off");
    recordServerMigrationObstacles(cluster, entry);
    if (!runs && !STOPPED_SERVER_STATUS.test(server.Status)) unsettled.push(vm);
    if (runs && flavor?.Properties?.some(([key, value]) => isUnmodeled(key) && value !== "shared"))
      restricted.push(vm);
  }
  addNote(inventory, "openstack-vms-not-running", unsettled);
  addNote(inventory, "openstack-host-devices", restricted, { machines: restricted });
  return all;
}

/**
 * Returns the bytes of the disks that Nova creates for a server that was booted from an image. The size of a
 * boot volume is not in the exports.
 */
function imageDiskOf(server: OpenStackServer, flavor: Flavor | undefined): number | undefined {
  const image = server["Image ID"] ?? server["Image Name"] ?? server.Image;
  // For a server that was booted from a volume, the client prints "N/A (booted from volume)" as the image.
  // Older clients print nothing.
  if (image === undefined || image.startsWith("N/A") || flavor?.Disk === undefined) return undefined;
  return (flavor.Disk + (flavor.Ephemeral ?? 0)) * GIB;
}

/**
 * Warns if the hypervisors report more used vCPUs than `servers` account for, which suggests a truncated
 * server list.
 */
function checkUsedVcpus({ listings, inventory }: Cloud, servers: readonly Vm[]): void {
  const virtual = HYPERVISORS.in(listings).filter((it) => it["Hypervisor Type"] !== "ironic");
  const used = sumBy(
    [...new Map(virtual.map((it) => [it["Hypervisor Hostname"], it])).values()],
    (it) => it["vCPUs Used"],
  );
  // If a server's flavor is not in the export, assume that it is as large as the largest known server.
  const largest = maxOf(servers, ({ cpu }) => cpu) || Infinity;
  const listed = sumBy(servers, ({ cpu = largest }) => cpu);
  if (used <= listed) return;
  addGeneralNote(inventory, "missing-servers", { details: { used, listed } });
}

function rulesOf({ listings, cluster, inventory }: Cloud, servers: readonly ListedServer[]): InventoryRule[] {
  const serverWithId = new Map(servers.map((each) => [each.server.ID, each]));
  const [withoutMembers, incomplete, limited, shared]: { name: string }[][] = [[], [], [], []];
  const groups = lastOfEach(SERVER_GROUPS.in(listings), ({ ID }) => ID, "server group", inventory);
  const rules = groups.flatMap(({ Name: name, Policy, Policies, Rules, Members }): InventoryRule[] => {
    if (Members === undefined) {
      withoutMembers.push({ name });
      return [];
    }
    const members = Members.flatMap((id) => serverWithId.get(id) ?? []);
    if (members.length < Members.length) incomplete.push({ name });
    const [policy = ""] = [...Policy, ...Policies];
    noteUnknownValues(inventory, "rule", name, [[OPENSTACK_ENUMERATIONS.policy, policy]]);
    const stated = new Map(Rules).get("max_server_per_host");
    const isLimitUnknown = policy === "anti-affinity" && stated === undefined && shareHosts(members);
    const mostPerHost = Number(stated ?? 1);
    const mayShareHosts = mostPerHost > 1 || isLimitUnknown;
    if (mayShareHosts) (isLimitUnknown ? shared : limited).push({ name });
    const isSoft = policy.startsWith("soft");
    const rule: InventoryRule = {
      name,
      kind: policy.endsWith("anti-affinity") ? "apart" : "together",
      must: !isSoft && !mayShareHosts,
      mostPerHost: mayShareHosts && !isSoft ? mostPerHost : undefined,
      ...(isLimitUnknown && { isLimitUnknown }),
      vms: members.filter(({ runs }) => runs).map(({ vm }) => vm),
    };
    if (!isSoft) applyServerGroupRestrictions(cluster, rule, members);
    // A mandatory affinity needs no rule, because `applyServerGroupRestrictions` has already expressed it in
    // full by limiting the hosts of its servers.
    return rule.kind === "together" && rule.must ? [] : [rule];
  });
  addNote(inventory, "openstack-missing-rule-members", withoutMembers);
  addNote(inventory, "missing-group-servers", incomplete);
  addNote(inventory, "softened-server-groups", limited);
  addNote(inventory, "unknown-group-limits", shared);
  return rules;
}

function shareHosts(members: readonly ListedServer[]): boolean {
  const hosts = members.flatMap(({ host }) => host ?? []);
  return new Set(hosts).size < hosts.length;
}
