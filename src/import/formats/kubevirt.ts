/**
 * Reads the output of `kubectl get vm,vmi -A -o json` on KubeVirt, Harvester and OpenShift. The hosts are the
 * Kubernetes nodes in the same file or in another one.
 */
import { z } from "zod";
import { grouped } from "../../text/format/grouped.ts";
import { UsageError } from "../../usage-error.ts";
import { itemsOf, type Listing } from "../files/listing.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryRule,
  type KubernetesNode,
  type Vm,
} from "../inventory.ts";
import type { Format } from "./format.ts";
import { isOfKind, LABELS, METADATA, QUANTITY } from "./kubernetes.ts";
import { nodesIn } from "./kubernetes-nodes.ts";

const text = z.string().optional();
const count = z.number().optional();
const SIZE = z.object({ cpu: QUANTITY, memory: QUANTITY }).optional();

const TERM = z.object({
  topologyKey: z.string(),
  labelSelector: z
    .object({
      matchLabels: LABELS,
      matchExpressions: z
        .array(z.object({ key: z.string(), operator: z.string(), values: z.array(z.string()).default([]) }))
        .default([]),
    })
    .prefault({}),
});

const SPEC = z.object({
  domain: z
    .object({
      cpu: z.object({ sockets: count, cores: count, threads: count }).optional(),
      memory: z.object({ guest: QUANTITY }).optional(),
      resources: z.object({ requests: SIZE, limits: SIZE }).optional(),
      firmware: z.object({ uuid: text }).optional(),
    })
    .prefault({}),
  evictionStrategy: text,
  nodeSelector: LABELS,
  topologySpreadConstraints: z.array(TERM).default([]),
  affinity: z
    .object({
      podAntiAffinity: z
        .object({
          requiredDuringSchedulingIgnoredDuringExecution: z.array(TERM).default([]),
          preferredDuringSchedulingIgnoredDuringExecution: z
            .array(z.object({ podAffinityTerm: TERM }))
            .default([]),
        })
        .prefault({}),
    })
    .prefault({}),
});

const STATUS = z
  .object({
    phase: text,
    printableStatus: text,
    nodeName: text,
    conditions: z.array(z.object({ type: text, status: text })).nullish(),
  })
  .prefault({});

const INSTANCE = z.object({ metadata: METADATA, spec: SPEC, status: STATUS });

const MACHINE = z.object({
  metadata: METADATA,
  spec: z.object({
    running: z.boolean().optional(),
    runStrategy: text,
    instancetype: z.object({ name: text }).optional(),
    template: z.object({ metadata: z.object({ labels: LABELS }).prefault({}), spec: SPEC }),
  }),
  status: STATUS,
});

const TYPE = z.object({
  metadata: METADATA,
  spec: z.object({ cpu: z.object({ guest: z.number() }), memory: z.object({ guest: QUANTITY }) }),
});

const isMachine = isOfKind("VirtualMachine");
const isInstance = isOfKind("VirtualMachineInstance");
const isType = isOfKind("VirtualMachineInstancetype", "VirtualMachineClusterInstancetype");

/**
 * A KubeVirt VM, described by its running VirtualMachineInstance if there is one and otherwise by its
 * template.
 */
interface Guest extends z.infer<typeof INSTANCE> {
  readonly runs: boolean;
  readonly uids: readonly (string | undefined)[];
  readonly type?: z.infer<typeof TYPE>["spec"] | "unknown";
}

export const kubevirt: Format = {
  title: "KubeVirt",
  knowsListing: (listing) =>
    listing.items.some((item) => [isMachine, isInstance, isType].some((is) => is(item, listing))),
  read({ listings }, inventory) {
    const guests = guestsIn(listings);
    const listedNodes = nodesIn(listings);
    const nodes = listedNodes.length > 0 ? listedNodes : takeNodes(inventory, guests);
    if (nodes.length === 0 && guests.every(({ status }) => !status.nodeName))
      throw new UsageError(
        `${listings[0].file}: no VM in this file is assigned to a host; add the hosts (kubectl get nodes -o json) or the running instances (kubectl get vm,vmi -A -o json)`,
      );
    const platform = platformOf([...nodes, ...guests.map(({ metadata }) => metadata)]);
    const sizesIn = {
      hosts: 'the output of "kubectl get nodes -o json"',
      vms: 'the output of "kubectl get vm,vmi -A -o json"',
    };
    const cluster = addCluster(inventory, { name: platform, platform, sizesIn });
    for (const { name, cores, memory, zone, role } of nodes)
      cluster.hosts.push({
        name,
        cores,
        memory,
        isController: role === "control-plane" || role === "etcd-member",
        place: { zone },
      });
    const running = guests.flatMap((guest) => {
      const vm = vmOf(guest, cluster);
      addVm(inventory, cluster, vm, guest.runs ? undefined : "powered off");
      return guest.runs ? [{ guest, vm }] : [];
    });
    cluster.rules = [...apartRules(running), ...nodeRules(running, nodes, cluster)];
  },
};

function guestsIn(listings: readonly Listing[]): Guest[] {
  const keyOf = ({ metadata }: Pick<Guest, "metadata">) => `${metadata.namespace}/${metadata.name}`;
  const instances = itemsOf(listings, isInstance, INSTANCE);
  const types = new Map(itemsOf(listings, isType, TYPE).map(({ metadata, spec }) => [metadata.name, spec]));
  const guests = new Map<string, Guest>();
  for (const { metadata, spec, status } of itemsOf(listings, isMachine, MACHINE)) {
    const shouldRun =
      status.printableStatus === undefined
        ? (spec.running ?? spec.runStrategy !== "Halted")
        : !/^Stop/.test(status.printableStatus);
    guests.set(keyOf({ metadata }), {
      metadata: { ...metadata, labels: { ...metadata.labels, ...spec.template.metadata.labels } },
      spec: spec.template.spec,
      status,
      runs: instances.length === 0 && shouldRun,
      uids: [metadata.uid],
      type: spec.instancetype && (types.get(spec.instancetype.name ?? "") ?? "unknown"),
    });
  }
  for (const instance of instances) {
    const uids = [...(guests.get(keyOf(instance))?.uids ?? []), instance.metadata.uid];
    guests.set(keyOf(instance), {
      ...instance,
      uids,
      runs: (instance.status.phase ?? "Running") === "Running",
    });
  }
  return [...guests.values()];
}

/**
 * Removes the Kubernetes cluster that hosts the VMs from the inventory and returns its nodes. That cluster is
 * the virtualization platform, not one of the guest clusters.
 */
function takeNodes({ kubernetes }: Inventory, guests: readonly Guest[]): readonly KubernetesNode[] {
  const names = new Set(guests.map(({ status }) => status.nodeName));
  const tests = [
    ({ name }: KubernetesNode) => names.has(name),
    ({ labels }: KubernetesNode) => "kubevirt.io/schedulable" in labels,
  ];
  const found = tests
    .map((test) => kubernetes.findIndex(({ nodes }) => nodes.some(test)))
    .find((index) => index >= 0);
  return found === undefined ? [] : kubernetes.splice(found, 1)[0].nodes;
}

function platformOf(objects: readonly Pick<KubernetesNode, "labels">[]): string {
  const has = (prefix: string) =>
    objects.some(({ labels }) => Object.keys(labels).some((key) => key.startsWith(prefix)));
  return has("harvesterhci.io/") ? "harvester" : has("node.openshift.io/") ? "openshift" : "kubevirt";
}

const EVICTIONS = new Map([
  ["LiveMigrate", "migrate"],
  ["LiveMigrateIfPossible", "migrate-if-possible"],
  ["None", "restart"],
]);

/**
 * Converts a KubeVirt VM to an inventory VM. A running VirtualMachineInstance already has the sizes of its
 * instance type filled in. A VM that specifies no CPUs gets one.
 */
function vmOf({ metadata, spec, status, runs, uids, type }: Guest, cluster: InventoryCluster): Vm {
  const { cpu = {}, memory, resources: { requests, limits } = {}, firmware } = spec.domain;
  const topology = [cpu.sockets, cpu.cores, cpu.threads].filter(
    (factor) => factor !== undefined && factor > 0,
  ) as number[];
  const specifiedSize = {
    cpu:
      topology.length > 0
        ? topology.reduce((product, factor) => product * factor)
        : Math.ceil(limits?.cpu ?? requests?.cpu ?? 1),
    memory: memory?.guest ?? limits?.memory ?? requests?.memory,
  };
  const isFixed = status.conditions?.some(
    (condition) => condition.type === "LiveMigratable" && condition.status === "False",
  );
  return {
    name: metadata.name,
    ids: [...uids, firmware?.uuid, metadata.name].filter((id) => id !== undefined),
    host: runs && status.nodeName ? findOrAddHost(cluster, status.nodeName) : undefined,
    ...(type === undefined
      ? specifiedSize
      : type !== "unknown" && { cpu: type.cpu.guest, memory: type.memory.guest }),
    settings: {
      eviction: EVICTIONS.get(spec.evictionStrategy ?? ""),
      migration: isFixed ? "none" : undefined,
    },
  };
}

type Running = readonly { readonly guest: Guest; readonly vm: Vm }[];
type LabelSelector = z.infer<typeof TERM>["labelSelector"];

/**
 * Returns one anti-affinity rule for each set of VMs in a namespace that share a `podAntiAffinity` term and
 * match its label selector.
 */
function apartRules(running: Running): InventoryRule[] {
  const memberships = running.flatMap(({ guest: { metadata, spec }, vm }) => {
    const anti = spec.affinity.podAntiAffinity;
    const softTerms = [
      ...anti.preferredDuringSchedulingIgnoredDuringExecution.map((preference) => preference.podAffinityTerm),
      ...spec.topologySpreadConstraints,
    ];
    return [...anti.requiredDuringSchedulingIgnoredDuringExecution, ...softTerms]
      .map((term) => ({ vm, term, must: !softTerms.includes(term), namespace: metadata.namespace }))
      .filter(
        ({ term }) => selects(term.labelSelector, metadata.labels) && !isHarvesterDefault(term.labelSelector),
      );
  });
  return grouped(memberships, ({ vm: _, ...rule }) => JSON.stringify(rule)).map(([, members]) => {
    const [{ term, must, namespace }] = members;
    const { matchLabels, matchExpressions } = term.labelSelector;
    const name = Object.values(matchLabels)[0] ?? matchExpressions[0]?.values[0] ?? namespace;
    return {
      name,
      kind: "apart",
      must,
      vms: members.map(({ vm }) => vm),
      byZone: term.topologyKey.endsWith("/zone"),
    };
  });
}

function selects(
  { matchLabels, matchExpressions }: LabelSelector,
  labels: Readonly<Record<string, string>>,
): boolean {
  const holds = ({ key, operator, values }: LabelSelector["matchExpressions"][number]) =>
    (operator.endsWith("In") ? values.includes(labels[key]) : key in labels) !== operator.includes("Not");
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(holds)
  );
}

/**
 * Returns true for the anti-affinity term that Harvester adds to every VM. That term is Harvester's placement
 * policy, not a user's rule.
 */
function isHarvesterDefault({ matchExpressions }: LabelSelector): boolean {
  return matchExpressions.some(({ key }) => key === "harvesterhci.io/creator");
}

function nodeRules(
  running: Running,
  nodes: readonly KubernetesNode[],
  cluster: InventoryCluster,
): InventoryRule[] {
  const withSelector = running.filter(({ guest }) => Object.keys(guest.spec.nodeSelector).length > 0);
  return grouped(withSelector, ({ guest }) => JSON.stringify(guest.spec.nodeSelector)).map(([, members]) => {
    const matchLabels = members[0].guest.spec.nodeSelector;
    const matching = nodes.filter(({ labels }) => selects({ matchLabels, matchExpressions: [] }, labels));
    const hosts = matching.map(({ name }) => findOrAddHost(cluster, name));
    return {
      name: Object.values(matchLabels).join("-"),
      kind: "on",
      must: true,
      vms: members.map(({ vm }) => vm),
      hosts,
    };
  });
}
