/**
 * Checks the exported servers, server groups and aggregates for conditions under which OpenStack refuses to
 * place or move a server.
 */
import { refusalForLackOf, refusalForState } from "../../catalog/checks/refusal.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { type InventoryCluster, type InventoryHost, type InventoryRule, MIB, type Vm } from "../inventory.ts";
import { addVmRestriction, restrictVmHosts } from "../restrictions.ts";
import type { ComputeNodeInventory } from "./openstack-inventories.ts";
import type { Flavor, Hypervisor, OpenStackServer } from "./openstack-lists.ts";

/**
 * A server in the export. `host` is the host on which its resources are allocated, even while the server is
 * stopped.
 */
export interface ListedServer {
  readonly server: OpenStackServer;
  readonly flavor: Flavor | undefined;
  readonly vm: Vm;
  readonly host: InventoryHost | undefined;
  readonly runs: boolean;
}

const NAMES_MAX = 3;

/** The states in which Nova refuses a live migration until someone acts. */
const WAITS_FOR_USER = /^(VERIFY_RESIZE|RESCUE)$/;
const MIGRATABLE = /^(ACTIVE|PAUSED)$/;
/**
 * Matches the states in which a server is certainly not running. A server in the state ERROR or UNKNOWN may
 * still be running.
 */
export const STOPPED_SERVER_STATUS = /^(SHUTOFF|SUSPENDED|SHELVED(_OFFLOADED)?|(SOFT_)?DELETED)$/;

/**
 * Records what an OpenStack server's state and flavor mean for its live migration: whether they prevent it,
 * or leave it uncertain.
 */
export function recordServerMigrationObstacles(
  { facts }: InventoryCluster,
  { server, flavor, vm, host, runs }: ListedServer,
): void {
  const { Status: status, "Task State": task } = server;
  if (!runs) {
    if (host !== undefined && !STOPPED_SERVER_STATUS.test(status))
      facts.doubts.push({
        check: "vm-state",
        text: `${vm.name} is in the state ${status}, in which it may run but cannot be live-migrated.`,
        hosts: [host],
      });
    return;
  }
  if (WAITS_FOR_USER.test(status))
    addVmRestriction(
      vm,
      "vm-state",
      "blocks",
      `is in the state ${status}, in which Nova refuses a live migration`,
    );
  else if (!MIGRATABLE.test(status) || (task !== undefined && task !== "None"))
    addVmRestriction(
      vm,
      "vm-state",
      "migration doubt",
      `is busy (${task ?? status}), and cannot migrate until that ends`,
    );
  const specs = new Map(flavor?.Properties);
  if ([...specs.keys()].some((key) => /^(pci_passthrough:alias|accel:)/.test(key)))
    addVmRestriction(vm, "flavors", "immovable", "has a passthrough device");
  if (/^(true|yes|on|1)$/i.test(specs.get("hw:mem_encryption") ?? ""))
    addVmRestriction(vm, "flavors", "immovable", "has encrypted memory, which Nova cannot live-migrate");
  if (specs.has("hw:tpm_version"))
    addVmRestriction(
      vm,
      "flavors",
      "doubt",
      "has a vTPM, which most releases of Nova neither migrate nor evacuate",
    );
}

/**
 * Records the capacity used on each host by stopped servers, which keep their resources, and by servers
 * missing from the export. A hypervisor's reported usage includes the host's reserved capacity, whereas the
 * usage in a Placement inventory does not.
 */
export function recordCapacityHeldByOtherServers(
  hypervisors: ReadonlyMap<InventoryHost, Hypervisor>,
  inventories: ReadonlyMap<InventoryHost, ComputeNodeInventory>,
  servers: readonly ListedServer[],
  defaultReserve: number,
): void {
  const serversOn = new Map(groupByKey(servers, ({ host }) => host));
  for (const host of new Set([...hypervisors.keys(), ...serversOn.keys()])) {
    if (host === undefined) continue;
    const own = serversOn.get(host) ?? [];
    const { "vCPUs Used": vcpus = 0, "Memory MB Used": mebibytes = 0 } = hypervisors.get(host) ?? {};
    const unlisted = (kind: "cpu" | "memory", reported: number): number => {
      // If a running server's size is unknown, the server cannot be subtracted from the host's reported
      // usage, so it would be counted twice. In that case, assume that the listed servers account for all of
      // the usage.
      const isComparable = own.every(({ vm, runs }) => !runs || vm[kind] !== undefined);
      return isComparable ? Math.max(0, reported - sumBy(own, ({ vm }) => vm[kind])) : 0;
    };
    const { cpu, memory } = inventories.get(host) ?? {};
    const usedMemory = memory
      ? (memory.used ?? mebibytes - memory.reserved) * MIB
      : mebibytes * MIB - defaultReserve;
    host.unlisted = {
      cpu: unlisted("cpu", cpu?.used ?? vcpus - (cpu?.reserved ?? 0)),
      memory: unlisted("memory", usedMemory),
    };
    host.stopped = own.filter(({ runs }) => !runs).map(({ vm: { cpu, memory } }) => ({ cpu, memory }));
  }
}

/** Restricts each server to hosts with the same hypervisor type as its current host. */
export function restrictHostsByHypervisorType(
  cluster: InventoryCluster,
  hypervisors: ReadonlyMap<InventoryHost | undefined, Hypervisor>,
): void {
  const typeOf = (host?: InventoryHost): string | undefined => hypervisors.get(host)?.["Hypervisor Type"];
  for (const vm of cluster.vms) {
    const type = typeOf(vm.host);
    if (type === undefined) continue;
    restrictVmHosts(cluster, vm, {
      check: "host-state",
      refusal: refusalForState(`not of the hypervisor type ${type}`),
      accepts: (host) => (typeOf(host) ?? type) === type,
    });
  }
}

/**
 * Records the servers that cannot leave their host: running ones on a host whose compute service is down, and
 * stopped ones. Call this once the states of the hosts are known.
 */
export function recordImmovableServers({ facts }: InventoryCluster, servers: readonly ListedServer[]): void {
  const namesOf = (some: readonly ListedServer[]): string =>
    formatAbridgedNameList(
      some.map(({ vm }) => vm.name),
      NAMES_MAX,
      " or ",
    );
  for (const [host, own] of groupByKey(servers, (each) => each.host)) {
    if (host === undefined) continue;
    const running = own.filter(({ runs }) => runs);
    if (host.state === "offline" && running.length > 0)
      facts.reserves.push({
        check: "host-state",
        hosts: [host],
        spare: 0,
        step: "drain",
        outcome: "blocked",
        subject: host.name,
        messageSuffix: `has a compute service that is down, so Nova cannot live-migrate ${namesOf(running)}`,
      });
    facts.hasStoppedServers ||= running.length < own.length;
    const stopped = own.filter(({ server }) => STOPPED_SERVER_STATUS.test(server.Status));
    if (stopped.length > 0)
      facts.doubts.push({
        check: "vm-state",
        text: `Stopped servers stay on ${host.name}, so nobody can start ${namesOf(stopped)} while that host is off.`,
        hosts: [host],
        isRemark: true,
        step: "drain",
      });
  }
}

/** An OpenStack host aggregate. `properties` is undefined if the export omits them. */
export interface HostAggregate {
  readonly name: string;
  readonly properties: readonly (readonly [key: string, value: string])[] | undefined;
}

/**
 * Matches the host aggregate properties that Nova's filters use to select tenants, flavors, images or traits,
 * or to set limits on hosts.
 */
const FILTERED_PROPERTY =
  /^(filter_tenant_id|trait:|instance_type$|max_|(os|hw|img)_|force_metadata_check)|_allocation_ratio$/;
export const AGGREGATE_SPEC_PREFIX = "aggregate_instance_extra_specs:";

/**
 * Records which hosts certainly accept each running server. Such a host has the aggregate properties that the
 * server's flavor asks for. Among the aggregates that Nova may filter on, it also belongs to exactly the same
 * ones as the server's current host. Whether any other host accepts the server depends on the scheduler's
 * configuration.
 */
export function restrictHostsByAggregates(
  cluster: InventoryCluster,
  servers: readonly ListedServer[],
  aggregatesOf: ReadonlyMap<InventoryHost | undefined, readonly HostAggregate[]>,
): void {
  const isFiltered = ({ properties }: HostAggregate): boolean =>
    properties?.some(([key]) => FILTERED_PROPERTY.test(key)) ?? true;
  const filteredOf = (host?: InventoryHost): string =>
    JSON.stringify(
      aggregatesOf
        .get(host)
        ?.filter(isFiltered)
        .map(({ name }) => name) ?? [],
    );
  const propertiesOf = (host?: InventoryHost): NonNullable<HostAggregate["properties"]> =>
    aggregatesOf.get(host)?.flatMap(({ properties = [] }) => properties) ?? [];
  // A property can list several values, separated by commas. A flavor spec with an operator such as `>=` is
  // not evaluated, but is assumed to match the values of the server's current host.
  const valuesOf = (host: InventoryHost | undefined, wanted: string): string[] =>
    propertiesOf(host).flatMap(([key, value]) => (key === wanted ? value.split(/\s*,\s*/) : []));
  const keys = new Set([...aggregatesOf.keys()].flatMap((host) => propertiesOf(host).map(([key]) => key)));
  for (const { vm, flavor } of servers.filter(({ runs }) => runs)) {
    const key = filteredOf(vm.host);
    restrictVmHosts(cluster, vm, {
      check: "aggregates",
      refusal: refusalForState("not in the same host aggregates"),
      key,
      accepts: (host) => filteredOf(host) === key || undefined,
      unless: "the properties of the aggregates admit it, which depends on the scheduler's filters",
    });
    for (const [spec, value] of flavor?.Properties ?? []) {
      const name = spec.replace(AGGREGATE_SPEC_PREFIX, "");
      if (name === spec && !keys.has(name)) continue;
      const accepted = [value, ...valuesOf(vm.host, name)];
      const required = accepted.lastIndexOf(value) > 0 ? [value] : accepted;
      restrictVmHosts(cluster, vm, {
        check: "aggregates",
        refusal: refusalForLackOf(`the aggregate property ${name}=${value} of its flavor`),
        key: String(required),
        accepts: (host) => valuesOf(host, name).some((each) => required.includes(each)) || undefined,
        unless: "the scheduler does not match flavors to aggregates",
      });
    }
  }
}

/**
 * Applies those restrictions of a mandatory server group that a placement rule cannot express. An affinity
 * group confines its servers to the group's current hosts. An anti-affinity group counts its stopped members
 * as well as its running ones.
 */
export function applyServerGroupRestrictions(
  cluster: InventoryCluster,
  { name, kind, mostPerHost = 1, isLimitUnknown }: InventoryRule,
  members: readonly ListedServer[],
): void {
  const running = members.filter(({ runs }) => runs).map(({ vm }) => vm);
  if (kind === "together") {
    const hosts = new Set(members.flatMap(({ host }) => host ?? []));
    if (hosts.size === 0) return;
    const refusal = refusalForState(`outside its affinity group ${name}`);
    const key = members[0].server.ID;
    // Nova counts a server's current host as a host of the server group, even if the group has no other
    // member.
    for (const vm of running)
      restrictVmHosts(cluster, vm, { check: "rules", refusal, key, accepts: (host) => hosts.has(host) });
    return;
  }
  const stopped = members.filter(({ runs, host }) => !runs && host !== undefined);
  if (stopped.length === 0) return;
  const stoppedOn = new Map(groupByKey(stopped, ({ host }) => host));
  for (const vm of running)
    restrictVmHosts(cluster, vm, {
      check: "rules",
      refusal: refusalForState(`taken by a stopped member of its group ${name}`),
      key: members[0].server.ID,
      sparesRunningVms: true,
      accepts: (host) => {
        const count = stoppedOn.get(host)?.length ?? 0;
        return count === 0 || (count >= mostPerHost && !isLimitUnknown ? false : undefined);
      },
      unless: "the group's limit per host leaves room beside the stopped members",
    });
}
