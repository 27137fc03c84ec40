/** The schema of host groups, each a named set of identical hosts in a cluster. */
import {
  assumed,
  type DefaultTree,
  type DefaultValue,
  mergeDefaults,
  sourced,
} from "../../catalog/sourced-default.ts";
import { isMap } from "../paths.ts";
import { ConfigNode, InvalidValueError, ReadContext } from "./config-node.ts";
import { componentAgeSetting, failureModesTypeFor } from "./failures.ts";
import { map, mapOfNamedEntries } from "./maps.ts";
import { moneyTypeFor } from "./money.ts";
import { locationsType, rejectBothPerAndInKeys } from "./places.ts";
import { bandwidth, byteSizeType, positiveDuration, quantity, resourceReservation } from "./quantities.ts";
import { componentReferenceListType, nameAtPathType } from "./reference.ts";
import { durationDistribution } from "./time.ts";
import {
  count,
  either,
  flag,
  number,
  optional,
  type SchemaType,
  type SchemaValueOf,
  setting,
} from "./type.ts";

const hostKeys = {
  count: optional(count(1, 1_000_000), "number of identical hosts, named esx-01, esx-02, ..."),
  per: optional(nameAtPathType, "creates `count` hosts in each rack, room or other domain"),
  cpu: optional(number(0.01, 100_000), "CPU cores per host"),
  sockets: optional(count(1, 64), "CPU sockets per host, for the licenses of a sizing: `sockets: 2`"),
  threadsPerCore: optional(
    count(1, 8),
    "hardware threads per core, which limit the vCPUs of one VM, and count in the vCPU ratio of a sizing or translation: `threadsPerCore: 2`; by default 1",
  ),
  memory: optional(quantity("size", { isPositive: true }), "memory per host"),
  reserved: optional(resourceReservation, "CPU and memory reserved for the platform (system overhead)"),
  disk: optional(
    byteSizeType,
    "raw disk capacity for the distributed datastore or local disks; a host with `disk: 0B` holds no data",
  ),
  network: setting(bandwidth, "network bandwidth for live migration and storage rebuilds"),
  in: optional(locationsType, "location: the enclosing domains"),
  needs: optional(componentReferenceListType, "dependencies, in addition to those of the location"),
  start: optional(durationDistribution, "boot time after power returns or a reset"),
  joins: optional(positiveDuration, "time at which the hosts join the cluster; by default the start"),
  age: componentAgeSetting,
  instances: optional(
    componentReferenceListType,
    "nested cluster: the instances (VMs) of another cluster that act as these hosts",
  ),
  backedBy: optional(
    nameAtPathType,
    "for one host that is itself a VM, that instance, which may be in the same cluster: `backedBy: lab-vm`",
  ),
  witness: optional(
    flag,
    "whether the hosts only vote, and hold no instances or data; by default true only for a group named `witness` on Harvester",
  ),
  numa: setting(count(1, 64), "number of equal NUMA nodes per host", sourced(1, "NUMA topology is ignored")),
  hugePages: setting(
    byteSizeType,
    "memory reserved for huge pages",
    sourced("0B", "huge pages can use any memory"),
  ),
  generation: setting(
    count(1, 1000),
    "CPU generation; a host runs instances of the same or an older generation",
    sourced(1, "all hosts have the same CPU generation"),
  ),
  failures: setting(failureModesTypeFor("host"), "failure modes of each host"),
  cost: optional(moneyTypeFor(), "cost per host"),
};

const hostSettings = map(hostKeys);

const amount = number(0, 1e18);

const nodeSettings = map({
  ...hostKeys,
  resources: optional(
    mapOfNamedEntries(
      either(amount, mapOfNamedEntries(amount, "nodes"), (written) => !isMap(written)),
      "resources",
    ),
    "counted resources of each node: `resources: {gpu: 2}`, or `resources: {gpu: {node-01: 2}}`",
  ),
  labels: optional(
    mapOfNamedEntries(locationsType, "labels"),
    "node labels for use as topology keys: `labels: {zone: a}`, or `labels: {zone: {a: node-01, b: node-02}}`",
  ),
});

export type HostGroupSpec = SchemaValueOf<typeof hostSettings> & Partial<SchemaValueOf<typeof nodeSettings>>;

/**
 * The defaults of a nested host, which runs inside an instance (VM) and takes its size and start time from
 * that instance.
 */
const NESTED: DefaultTree = {
  network: assumed("10Gbps", "a virtual NIC; contention with other VMs on the same server is not modeled"),
  failures: {},
};

/** Returns the type of a host group. If `areNodes`, the hosts are Kubernetes nodes and can have labels. */
export function hostGroupType(defaults: DefaultTree, areNodes = false): SchemaType<HostGroupSpec> {
  const settings: SchemaType<HostGroupSpec> = areNodes ? nodeSettings : hostSettings;
  const { cpu: _cpu, memory: _memory, start: _start, ...others } = defaults;
  const nested = { ...others, ...NESTED };
  return {
    ...settings,
    read: (node) => {
      if (isMap(node.written) && node.written.instances === "none")
        throw new InvalidValueError(
          '"instances: none" is not valid on hosts; to keep instances off these hosts, set `in: other-hosts` on the instances',
        );
      const isNested = isMap(node.written) && node.written.instances !== undefined;
      if (isNested && isMap(node.written) && node.written.count !== undefined)
        node.report('nested hosts take their number from "instances"; remove "count"', ["count"]);
      rejectBothPerAndInKeys(node);
      const inherited = (node.defaults as DefaultTree | undefined) ?? {};
      const hosts = settings.read(
        node.withDefaults(
          mergeDefaults(isNested ? nested : withRebootTime(defaults, node), inherited),
          "platform default",
        ),
      );
      return hosts.per === undefined ? hosts : { ...hosts, in: { distributed: [hosts.per] } };
    },
  };
}

/**
 * Returns `defaults` with the repair time of a host crash set to the boot time (scenario key `start`), if the
 * user changed the boot time.
 */
function withRebootTime(defaults: DefaultTree, node: ConfigNode): DefaultTree {
  const start = node.at("start");
  const { crash } = (defaults.failures ?? {}) as DefaultTree;
  // An invalid boot time (scenario key `start`) is ignored here, so that the error is reported only once, at
  // that key.
  if (
    start.written === undefined ||
    crash === undefined ||
    !start.accepts(durationDistribution, start.written)
  )
    return defaults;
  const timeOf = (startNode: ConfigNode): string =>
    JSON.stringify(
      new ConfigNode(new ReadContext(true), startNode.path, startNode.value).read(durationDistribution),
    );
  if (timeOf(start) === timeOf(node.withValue({}).withDefaults(defaults).at("start"))) return defaults;
  const repair = sourced(start.written as DefaultValue, "a reboot takes the host's `start` time");
  return mergeDefaults(defaults, { failures: { crash: { repair } } });
}
