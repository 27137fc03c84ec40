/** Generates the node groups of a Kubernetes cluster with workloads: their sizes, names and labels. */

import type { RawMap } from "../../scenario/paths.ts";
import { UNKNOWN_LOCATION } from "../../scenario/schema/places.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { InventoryWorkload } from "../applications.ts";
import { HOSTNAME_LABEL } from "../formats/kubernetes-selectors.ts";
import { GIB, type InventoryHost, MIB, type Vm } from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { addNote } from "../notes/add.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { KubernetesWriteContext } from "./context.ts";
import type { CpuMemorySize } from "./hosts.ts";
import { EstateNameAllocator, sortByName, toNameRanges } from "./names.ts";

export interface NodeGroup {
  readonly name: string;
  /** Maps each node to its name in estate.yaml. Nodes that run in VMs are in the order of those VMs. */
  readonly nodes: ReadonlyMap<KubernetesNode, string>;
  /** The allocatable CPU and memory of each node. */
  readonly size: CpuMemorySize;
  readonly written: RawMap;
  /** The hosts that correspond to the group's nodes, if those nodes are physical machines. */
  readonly hosts?: readonly InventoryHost[];
}

/** A node is listed in a note if its size differs from the mean of its group by more than this fraction. */
const SIZE_TOLERANCE = 0.05;
const ZONE_LABEL = "topology.kubernetes.io/zone";
const REGION_LABEL = "topology.kubernetes.io/region";

/**
 * Returns a node group for each host group or instance group in `clusters` whose members are nodes of this
 * Kubernetes cluster.
 */
export function nodeGroupsOf(
  context: KubernetesWriteContext,
  clusters: readonly WrittenCluster[],
): NodeGroup[] {
  const { kubernetes, names } = context;
  const groupNames = names.inner();
  const nodesOf = (machines: readonly (InventoryHost | Vm)[]): Map<KubernetesNode, string> =>
    new Map(machines.flatMap((machine) => (machine.node ? [[machine.node.object, names.of(machine)]] : [])));
  return clusters.flatMap((cluster) => [
    ...cluster.hosts
      .filter(({ node }) => node?.of === kubernetes)
      .map(({ name, hosts, room, written }) => {
        const nodes = nodesOf(hosts);
        const size = allocatableOf(context, nodes, room, false);
        return {
          name,
          nodes,
          size,
          hosts,
          written: { ...written, ...cpuAndMemoryKeysOf(size), reserved: undefined },
        };
      }),
    ...cluster.instances
      .filter(({ node }) => node?.of === kubernetes)
      .map(({ name, vms, size: vmSize }) => {
        // Sort the VMs by host name, because the group's instances are assigned to hosts in that order.
        const hostOf = ({ host }: Vm): string => (host ? names.of(host) : "");
        const placed = groupByKey(sortByName(vms.filter(hostOf), hostOf), hostOf).flatMap(([, same]) => same);
        const nodes = nodesOf([...placed, ...vms.filter((vm) => !hostOf(vm))]);
        const size = allocatableOf(context, nodes, vmSize, true);
        const written = {
          instances: `${cluster.name}/${name}`,
          ...cpuAndMemoryKeysOf(size),
          in: { [UNKNOWN_LOCATION]: [...nodes.values()] },
        };
        return { name: groupNames.reserve(`${name.replace(/-vm$/, "")}-nodes`), nodes, size, written };
      }),
  ]);
}

/**
 * Returns the mean allocatable CPU and memory of `members`. If the nodes run in VMs (`isNested`), the result
 * is capped at the VM size, `machine`.
 */
function allocatableOf(
  context: KubernetesWriteContext,
  members: NodeGroup["nodes"],
  machine: CpuMemorySize,
  isNested: boolean,
): CpuMemorySize {
  const nodes = [...members.keys()];
  const [cpu, memory] = (["cpu", "memory"] as const).map((kind) => {
    const mean = sumBy(nodes, ({ allocatable }) => allocatable[kind] ?? machine[kind]) / nodes.length;
    return isNested ? Math.min(mean, machine[kind]) : mean;
  });
  const size = {
    cpu: Math.max(10, Math.floor(cpu * 1000 + 1e-6)) / 1000,
    memory: Math.max(1, Math.floor(memory / MIB)) * MIB,
  };
  const differs = ({ allocatable }: KubernetesNode, kind: keyof CpuMemorySize): boolean =>
    Math.abs((allocatable[kind] ?? size[kind]) / size[kind] - 1) > SIZE_TOLERANCE;
  addNote(
    context,
    "averaged-nodes",
    nodes.filter((node) => differs(node, "cpu") || differs(node, "memory")),
  );
  return size;
}

const UNITS = Object.entries({ GiB: GIB, MiB: MIB, GB: 1e9, MB: 1e6, B: 1 });

/** Formats a whole number of bytes without rounding, because pods can fill a node exactly. */
export function formatExactBytes(bytes: number): string {
  const [unit, factor] = UNITS.find(([, each]) => bytes % each === 0) ?? UNITS[UNITS.length - 1];
  return `${bytes / factor}${unit}`;
}

export function cpuAndMemoryKeysOf({ cpu, memory }: CpuMemorySize): RawMap {
  return { cpu, memory: formatExactBytes(memory) };
}

/**
 * Names the node labels that workloads and the Kubernetes node controller use, and generates each node
 * group's label values for estate.yaml.
 */
export class EstateNodeLabeler {
  /**
   * The value of the cluster's `zone` key, which names the label that defines the node controller's zones. It
   * is set only if the same zone name occurs in several regions, so that the zone label alone is ambiguous.
   */
  readonly zoneKey: string | undefined;
  readonly hasZones: boolean;
  readonly #keys = new Map<string, string>([[HOSTNAME_LABEL, "host"]]);
  /**
   * Maps each label name in estate.yaml to the nodes that have the label, and each of those nodes to its
   * value.
   */
  readonly #values = new Map<string, Map<KubernetesNode, string>>();
  readonly #nodes: readonly KubernetesNode[];
  readonly #isAnonymous: boolean;

  constructor(
    { names, domains }: KubernetesWriteContext,
    groups: readonly NodeGroup[],
    workloads: readonly InventoryWorkload[],
  ) {
    const nodes = groups.flatMap((group) => [...group.nodes.keys()]);
    this.#nodes = nodes;
    this.#isAnonymous = names.isAnonymous;
    const keyNames = new EstateNameAllocator(names.isAnonymous);
    const used = workloads.flatMap(({ apart, near, preferApart, spread }) =>
      [...apart, ...near, ...preferApart, ...spread].map(({ over }) => over),
    );
    for (const key of [...new Set(used)].sort()) {
      if (key === HOSTNAME_LABEL || !nodes.some(({ labels }) => Object.hasOwn(labels, key))) continue;
      const isZone =
        nodes.every(({ labels, zone }) => labels[key] === zone) &&
        (key === ZONE_LABEL || key.endsWith("/zone"));
      const name = isZone
        ? "zone"
        : keyNames.assign(key, "label", key.replace(/^.*\//, ""), key, `${key}-label`);
      this.#keys.set(key, name);
      if (!isZone) this.#add(name, ({ labels }) => (Object.hasOwn(labels, key) ? labels[key] : undefined));
    }
    const zones = new Set(nodes.map(({ zone }) => zone));
    this.hasZones = zones.size > 1;
    // Bare-metal nodes need no zone label if each is already in the failure domain of its zone.
    const areInZones = groups.every(({ hosts }) =>
      hosts?.every((host) => domains.placeOf(host, "zone") && host.place.zone === host.node?.object.zone),
    );
    if (!areInZones && (this.hasZones || domains.has("zone") || [...this.#keys.values()].includes("zone")))
      // If no node has a zone label, give all nodes the same zone. Kubernetes then sees a single zone, even
      // if the hosts span several.
      this.#add("zone", ({ zone }) => zone ?? (this.hasZones ? undefined : "unlabeled"));
    // The node controller tells zones of the same name apart by their regions.
    const regionAndZone = ({ labels, zone }: KubernetesNode): string =>
      `${labels[REGION_LABEL] ?? ""}-${zone ?? ""}`;
    this.zoneKey =
      new Set(nodes.map(regionAndZone)).size > zones.size ? keyNames.reserve("region-zone") : undefined;
    if (this.zoneKey !== undefined) this.#add(this.zoneKey, regionAndZone);
  }

  /**
   * Returns the name that estate.yaml uses for the Kubernetes topology key `key`, or undefined if no imported
   * node has that label.
   */
  nameOf(key: string): string | undefined {
    return this.#keys.get(key);
  }

  /** Returns the value of the key `labels` for a group of nodes. */
  writtenFor({ nodes }: NodeGroup): RawMap | undefined {
    const labels = [...this.#values].flatMap(([label, values]) => {
      const labeled = [...nodes].filter(([node]) => values.has(node));
      const members = sortByName(
        groupByKey(labeled, ([node]) => values.get(node) ?? ""),
        ([value]) => value,
      ).map(([value, same]) => [value, toNameRanges(same.map(([, name]) => name))]);
      return labeled.length === 0 ? [] : [[label, Object.fromEntries(members)]];
    });
    return labels.length === 0 ? undefined : Object.fromEntries(labels);
  }

  #add(label: string, valueAt: (node: KubernetesNode) => string | undefined): void {
    const names = new EstateNameAllocator(this.#isAnonymous);
    const values = new Map<KubernetesNode, string>();
    for (const [value, nodes] of sortByName(groupByKey(this.#nodes, valueAt), ([each]) => each ?? "")) {
      if (value === undefined) continue;
      const name = names.assign(value, label, value);
      for (const node of nodes) values.set(node, name);
    }
    this.#values.set(label, values);
  }
}
