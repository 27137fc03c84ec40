/**
 * Reads the output of `openstack ... list --long -f json` for hypervisors, servers, flavors, server groups,
 * aggregates and compute services. All files together describe one cloud.
 */
import { basename } from "node:path";
import { formatCount } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import type { Listing } from "../files/listing.ts";
import {
  addCluster,
  addNote,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type InventoryRule,
  MIB,
  maxOf,
  sum,
  type Vm,
} from "../inventory.ts";
import type { Format } from "./format.ts";
import { AGGREGATES, FLAVORS, GROUPS, HYPERVISORS, SERVERS, SERVICES } from "./openstack-lists.ts";

const RUNNING = /^(ACTIVE|MIGRATING|(HARD_)?REBOOT|(VERIFY_|REVERT_)?RESIZE|REBUILD|RESCUE|PASSWORD)$/;
const STOPPED = /^(SHUTOFF|SUSPENDED|SHELVED(_OFFLOADED)?|(SOFT_)?DELETED)$/;
/** The extra specs of a flavor that restrict its servers to some hosts. */
const PLACEMENT_SPEC =
  /^(aggregate_instance_extra_specs:|capabilities:|pci_passthrough:|trait\w*:|resources\w*:|accel:|hw:(cpu_policy|mem_page_size|numa_))/;

/** The cloud that is being read. */
interface Cloud {
  readonly listings: readonly Listing[];
  readonly cluster: InventoryCluster;
  readonly inventory: Inventory;
  /** Returns the hypervisor that a host name denotes, with or without its DNS domain. */
  readonly listed: (name: string) => InventoryHost | undefined;
}

export const openstack: Format = {
  title: "OpenStack",
  knowsListing: ({ items }) =>
    [HYPERVISORS, SERVERS, FLAVORS, GROUPS, AGGREGATES, SERVICES].some(({ mark }) => items.some(mark)),
  irrelevant: [
    {
      reason: "Addresses, images, owners and descriptions do not affect placement or recovery.",
      fields: [
        "Host IP",
        "Networks",
        /^Image( Name| ID)?$/,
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
      reason: "The usage and state that these fields report follow from the servers and their status.",
      fields: ["Memory MB Used", "Power State", "Task State"],
    },
  ],
  read({ listings }, inventory) {
    const cluster = addCluster(inventory, {
      name: "cloud",
      platform: "openstack",
      sizesIn: {
        hosts: 'the output of "openstack --os-compute-api-version 2.87 hypervisor list --long -f json"',
        vms: 'the output of "openstack flavor list --all --long -f json"',
      },
    });
    addHosts(listings, cluster, inventory);
    const byName = new Map(cluster.hosts.map((host) => [host.name, host]));
    const spellings = hostFinder(byName.keys());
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
    checkUsedVcpus(cloud, servers);
    addServices(cloud);
    addAggregates(cloud);
    cluster.rules = rulesOf(cloud);
    addNote(
      inventory,
      "check",
      [[...ambiguous].map((name) => ({ name })), "host name"],
      (names) => `Several hypervisors match ${names}, and the first is used.`,
    );
  },
};

/** Returns the last entry for each key, and notes the keys whose entries disagree. */
function lastOfEach<T>(
  entries: readonly T[],
  keyOf: (entry: T) => string,
  word: string,
  inventory: Inventory,
): T[] {
  const groups = grouped(entries, keyOf);
  addNote(
    inventory,
    "check",
    [groups.filter(([, same]) => same.length > 1).map(([name]) => ({ name })), word],
    (subject) =>
      `The OpenStack files disagree about ${subject}, and the last entry is used. Import one export of one cloud.`,
  );
  return groups.map(([, same]) => same[same.length - 1]);
}

function addHosts(listings: readonly Listing[], cluster: InventoryCluster, inventory: Inventory): void {
  const bare: InventoryHost[] = [];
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
  }
  const files = listings.filter(({ items }) => items.some(HYPERVISORS.mark));
  addNote(
    inventory,
    "check",
    [files.length > 1 ? files.map(({ file }) => ({ name: basename(file) })) : [], "file"],
    (subject) =>
      `The hypervisors in ${subject} are treated as one cloud. Import different clouds or regions separately.`,
  );
  addNote(inventory, "left out", [bare, "Ironic bare-metal node"], (nodes) => `${nodes}.`);
  inventory.notes.push({
    kind: "assumed",
    text: () => "Each hypervisor vCPU (a hardware thread) counts as one core.",
    gap: { id: "threads-as-cores" },
  });
}

/** Reads the zones of the compute services, and notes the hosts that are down or disabled. */
function addServices({ listings, inventory, listed }: Cloud): void {
  const services = SERVICES.in(listings).filter(({ Binary }) => Binary === "nova-compute");
  for (const { Host, Zone } of services) {
    const host = listed(Host);
    if (host !== undefined) host.place = { zone: Zone ?? host.place.zone };
  }
  const states = [
    ...services,
    ...HYPERVISORS.in(listings).map((it) => ({ ...it, Host: it["Hypervisor Hostname"] })),
  ];
  const hostsOf = (some: typeof states) => [...new Set(some.flatMap(({ Host }) => listed(Host) ?? []))];
  for (const host of hostsOf(states.filter(({ Status }) => Status === "disabled"))) host.state = "disabled";
  for (const host of hostsOf(states.filter(({ State }) => State === "down"))) host.state = "offline";
  addNote(
    inventory,
    "assumed",
    [hostsOf(states.filter(({ State }) => State === "down")), "host"],
    (hosts) => `Hosts that are currently down are modeled as running: ${hosts}.`,
    { id: "offline-hosts" },
  );
  addNote(
    inventory,
    "left out",
    [hostsOf(states.filter(({ Status }) => Status === "disabled")), "host"],
    (hosts) => `The disabled state of ${hosts}, so VMs may restart there.`,
    { id: "unschedulable-hosts" },
  );
  addNote(
    inventory,
    "left out",
    [services.filter(({ Host }) => !listed(Host)).map(({ Host }) => ({ name: Host })), "compute service"],
    (subject) => `${subject} without a hypervisor.`,
  );
}

function addAggregates({ listings, inventory, listed }: Cloud): void {
  const [withoutHosts, filters, unlisted]: { name: string }[][] = [[], [], []];
  for (const { Name: name, "Availability Zone": zone, Hosts: names, Properties } of AGGREGATES.in(listings)) {
    if (names === undefined && zone !== undefined) withoutHosts.push({ name });
    if (zone === undefined || Properties.some(([key]) => key !== "availability_zone")) filters.push({ name });
    for (const hostName of names ?? []) {
      const host = listed(hostName);
      if (host === undefined) unlisted.push({ name: hostName });
      else host.place = { zone: zone ?? host.place.zone };
    }
  }
  addNote(
    inventory,
    "check",
    [withoutHosts, "aggregate"],
    (subject) =>
      `The exports do not list the hosts of ${subject}. Add the output of "openstack aggregate list --long -f json".`,
    { id: "missing-aggregate-hosts" },
  );
  addNote(
    inventory,
    "check",
    [grouped(unlisted, ({ name }) => name).map(([name]) => ({ name })), "host"],
    (hosts) => `Excluded ${hosts} that aggregates contain but the hypervisor list does not.`,
  );
  addNote(
    inventory,
    "left out",
    [filters, "host aggregate"],
    (subject) => `The scheduling restrictions of ${subject}. Only availability zones are modeled.`,
    { id: "host-aggregates" },
  );
}

/** Adds the servers to the inventory, and returns them, whether they run or not. */
function addServers({ listings, cluster, inventory, listed }: Cloud): Vm[] {
  const flavors = lastOfEach(FLAVORS.in(listings), ({ ID }) => ID, "flavor", inventory);
  const [all, unsettled, restricted]: Vm[][] = [[], [], []];
  for (const server of lastOfEach(SERVERS.in(listings), ({ ID }) => ID, "server", inventory)) {
    const { ID: id, Name: name = id, "Availability Zone": zone } = server;
    const flavorName = server["Flavor Name"] ?? server.Flavor ?? "";
    const flavor =
      flavors.find(({ ID }) => ID === server["Flavor ID"]) ?? flavors.find(({ Name }) => Name === flavorName);
    const runs = RUNNING.test(server.Status);
    const host =
      runs && server.Host !== undefined
        ? (listed(server.Host) ?? findOrAddHost(cluster, server.Host))
        : undefined;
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
    all.push(vm);
    addVm(inventory, cluster, vm, runs ? undefined : "powered off");
    if (!runs && !STOPPED.test(server.Status)) unsettled.push(vm);
    if (runs && flavor?.Properties.some(([key, value]) => PLACEMENT_SPEC.test(key) && value !== "shared"))
      restricted.push(vm);
    if (flavor?.Properties.some(([key]) => /^(pci_passthrough:alias|accel:)/.test(key)))
      Object.assign(vm, { hasDevice: true });
  }
  addNote(
    inventory,
    "check",
    [unsettled, "server"],
    (servers) => `Counted ${servers} in a state such as ERROR, BUILD or PAUSED as powered off.`,
    { id: "vms-not-running" },
  );
  addNote(
    inventory,
    "left out",
    [restricted, "server"],
    (servers) =>
      `The flavor properties of ${servers} that require certain hosts, devices or pinned resources.`,
    { id: "host-devices", onGroups: [restricted, "in|migration"] },
  );
  return all;
}

/** Warns if the hypervisors report more used vCPUs than `servers` explain, as after a truncated list. */
function checkUsedVcpus({ listings, inventory }: Cloud, servers: readonly Vm[]): void {
  const virtual = HYPERVISORS.in(listings).filter((it) => it["Hypervisor Type"] !== "ironic");
  const used = sum(
    [...new Map(virtual.map((it) => [it["Hypervisor Hostname"], it])).values()],
    (it) => it["vCPUs Used"],
  );
  // A server whose flavor is not listed may be as large as any other.
  const largest = maxOf(servers, ({ cpu }) => cpu) || Infinity;
  const listed = sum(servers, ({ cpu = largest }) => cpu);
  if (used <= listed) return;
  inventory.notes.push({
    kind: "check",
    text: () =>
      `The hypervisors report ${formatCount(used)} used vCPUs, but the listed servers have ${formatCount(listed)}. Unless the hosts reserve the rest, servers are missing. Use "server list --all-projects --long", and add "--limit -1" with a client up to version 6.0.`,
    gap: { id: "missing-servers" },
  });
}

function rulesOf({ listings, cluster, inventory }: Cloud): InventoryRule[] {
  const vms = new Map(cluster.vms.map((vm) => [vm.ids[0], vm]));
  const stopped = new Set(inventory.leftOut.map(({ vm }) => vm.ids[0]));
  const [withoutMembers, incomplete, limited]: { name: string }[][] = [[], [], []];
  const groups = lastOfEach(GROUPS.in(listings), ({ ID }) => ID, "server group", inventory);
  const rules = groups.flatMap(({ Name: name, Policy, Policies, Rules, Members }): InventoryRule[] => {
    if (Members === undefined) {
      withoutMembers.push({ name });
      return [];
    }
    if (Members.some((id) => !vms.has(id) && !stopped.has(id))) incomplete.push({ name });
    const [policy = ""] = [...Policy, ...Policies];
    const mayShareHosts = Rules.some(([key, value]) => key === "max_server_per_host" && Number(value) > 1);
    if (mayShareHosts) limited.push({ name });
    return [
      {
        name,
        kind: policy.endsWith("anti-affinity") ? "apart" : "together",
        must: !policy.startsWith("soft") && !mayShareHosts,
        vms: Members.flatMap((id) => vms.get(id) ?? []),
      },
    ];
  });
  addNote(
    inventory,
    "check",
    [withoutMembers, "server group"],
    (subject) =>
      `The exports do not list the members of ${subject}. Add the output of "openstack server group list --all-projects --long -f json".`,
    { id: "missing-rule-members" },
  );
  addNote(
    inventory,
    "check",
    [incomplete, "server group"],
    (subject) =>
      `Some members of ${subject} are not in the server list. Add the output of "openstack server list --all-projects --long -f json".`,
    { id: "missing-group-servers" },
  );
  addNote(
    inventory,
    "rounded",
    [limited, "server group"],
    (subject) => `Treated ${subject} with a max_server_per_host above 1 as soft anti-affinity.`,
  );
  return rules;
}
