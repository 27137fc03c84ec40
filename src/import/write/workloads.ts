/** Generates the YAML of a Kubernetes cluster with its workloads, and proposes a service for each. */
import { normalizeName } from "../../scenario/compile/names.ts";
import type { RawMap } from "../../scenario/paths.ts";
import { pluralize } from "../../text/format/format.ts";
import { grouped } from "../../text/format/grouped.ts";
import { forDisplay } from "../files/table.ts";
import { addNote, type InventoryWorkload, type KubernetesNode, sum } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { KubernetesWriteContext } from "./context.ts";
import { entry, scalarOrList } from "./lines.ts";
import { mostCommon, sortByName, stemOf } from "./names.ts";
import { exactSize, type NodeGroup, nodeGroupsOf, TopologyLabels, writtenSize } from "./nodes.ts";
import { fittedWorkloads } from "./pod-capacity.ts";
import { stretchedStorage } from "./stretched.ts";

export interface WrittenKubernetes {
  /** The cluster's name. If some nodes are physical, it takes the place of their bare-metal cluster. */
  readonly name: string;
  readonly lines: readonly string[];
  readonly workloads: readonly InventoryWorkload[];
  /** The name in estate.yaml of each of `workloads`. */
  readonly groupNames: readonly string[];
  readonly nodeNames: NodeGroup["nodes"];
  readonly services: readonly [name: string, service: RawMap][];
}

/**
 * Generates the Kubernetes cluster whose nodes are hosts or VMs of `clusters`. `api` names the service of its
 * control plane. Returns undefined if none of its nodes is running.
 */
export function writeKubernetes(
  context: KubernetesWriteContext,
  clusters: readonly WrittenCluster[],
  api: string | undefined,
): WrittenKubernetes | undefined {
  const { kubernetes, names, prefix } = context;
  const groups = nodeGroupsOf(context, clusters);
  const workloads = sortByName(
    fittedWorkloads(context, context.workloads, groups),
    ({ name, namespace }) => `${namespace} ${name}`,
  );
  if (groups.length === 0) return undefined;
  const metal = clusters.find(({ hosts }) => hosts.some(({ node }) => node?.of === kubernetes));
  const name = metal?.name ?? names.reserve(`${prefix}kubernetes`);
  const labels = new TopologyLabels(context, groups, workloads);
  const groupNames = workloadNames(context, workloads, groups);
  const nodeNames = new Map(groups.flatMap(({ nodes }) => [...nodes]));
  const size = `${pluralize(nodeNames.size, "node")}, ${pluralize(
    sum(workloads, ({ count }) => count),
    "pod",
  )}`;
  const isOnCeph = workloads.some(({ volume }) => volume?.isOnCeph);
  const ceph =
    metal && isOnCeph && groups.every(({ hosts }) => hosts)
      ? stretchedStorage(context, metal.source)
      : undefined;
  const instances = workloads.flatMap((workload, i) => {
    const places = [...affinityOf(workload.eligible, groups), ...initialNodesOf(workload, nodeNames, name)];
    const remark =
      names.isAnonymous || groupNames[i] === workload.name ? undefined : forDisplay(workload.label);
    return entry(
      3,
      groupNames[i],
      { ...settingsOf(workload, labels, ceph, groups), in: scalarOrList(places) },
      remark,
    );
  });
  const lines = [
    ...entry(1, name, undefined, size),
    ...entry(2, "platform", platformOf(context, [...nodeNames.keys()])),
    ...(api === undefined ? [] : entry(2, "management", api)),
    ...(labels.zoneKey === undefined ? [] : entry(2, "zone", labels.zoneKey)),
    ...entry(2, "hosts"),
    ...groups.flatMap((group) =>
      entry(3, group.name, { ...group.written, labels: labels.writtenFor(group) }),
    ),
    ...(instances.length === 0 ? [] : [...entry(2, "instances"), ...instances]),
  ];
  noteAssumptions(
    context,
    workloads.filter(({ volume }) => !(ceph && volume?.isOnCeph)),
    api,
  );
  const namesakes = new Map(grouped(workloads, (workload) => workload.name));
  const services = workloads.map((workload, i): [string, RawMap] => {
    // A service can be named worker even if nodes such as worker-1 keep its group from having that name.
    const own =
      names.isAnonymous || stemOf(workload.name) ? groupNames[i] : names.verbatim("workload", workload.name);
    const wanted = prefix + (namesakes.get(workload.name)?.length === 1 ? own : groupNames[i]);
    const service = names.reserve(names.isTaken(wanted) ? `${wanted}-service` : wanted);
    return [service, { needs: `${replicasNeeded(workload)} of ${name}/${groupNames[i]}` }];
  });
  return { name, lines, workloads, groupNames, nodeNames, services };
}

function noteAssumptions(
  context: KubernetesWriteContext,
  workloads: readonly InventoryWorkload[],
  api: string | undefined,
): void {
  const assume = (text: string): number => context.notes.push({ kind: "assumed", text: () => text });
  assume("A workload's service needs the replicas that its disruption budget requires, or else one replica.");
  if (api === undefined) assume("Without control plane nodes, the Kubernetes API never fails.");
  addNote(
    context,
    "assumed",
    [
      workloads
        .filter(({ volume }) => volume && volume.scope !== "node")
        .map(({ label }) => ({ name: label })),
      "workload",
    ],
    (subject) =>
      `The volumes of ${subject} are on storage that never fails. Set "storage" to an array or datastore.`,
  );
}

/** Returns the value of the key `platform`, with the pod limit of most workers if it is not the default. */
function platformOf(context: KubernetesWriteContext, nodes: readonly KubernetesNode[]): string | RawMap {
  const usual = Number(defaultsOf("kubernetes").on.options.maxPods.otherwise.value);
  const workers = nodes.some(({ role }) => role === "worker")
    ? nodes.filter(({ role }) => role === "worker")
    : nodes;
  const limitOf = ({ allocatable }: KubernetesNode): number => Math.ceil(allocatable.pods ?? usual);
  const maxPods = Number(mostCommon(workers.map((node) => String(limitOf(node)))));
  addNote(
    context,
    "rounded",
    [workers.filter((node) => limitOf(node) !== maxPods), "node"],
    (subject) => `Changed the pod limit of ${subject} to that of the other nodes.`,
  );
  return maxPods === usual ? "kubernetes" : { kubernetes: { maxPods } };
}

/**
 * Returns the group name of each workload. A workload keeps its name, unless that would also denote another
 * workload or a node. It then gets its namespace as a prefix and, if necessary, its kind as a suffix.
 */
function workloadNames(
  { names }: KubernetesWriteContext,
  workloads: readonly InventoryWorkload[],
  groups: readonly NodeGroup[],
): string[] {
  if (names.isAnonymous) return workloads.map(() => names.sanitize("workload", ""));
  const nodeNames = groups.flatMap(({ nodes }) => [...nodes.values()]);
  const taken = new Set(
    [
      "none",
      "constructor",
      ...groups.map(({ name }) => name),
      ...nodeNames,
      ...nodeNames.flatMap((name) => stemOf(name) ?? []),
    ].map(normalizeName),
  );
  const spellings = workloads.map(({ name, namespace, kind }) =>
    [name, `${namespace}-${name}`, `${namespace}-${name}-${kind.toLowerCase()}`].map((text) =>
      names.verbatim("workload", text),
    ),
  );
  const chosen: string[] = [];
  for (const level of [0, 1, 2]) {
    const open = [...spellings.keys()].filter((i) => chosen[i] === undefined);
    for (const [key, same] of grouped(open, (i) => normalizeName(spellings[i][level]))) {
      if (level < 2 && (same.length > 1 || taken.has(key))) continue;
      for (const i of same) {
        let name = spellings[i][level];
        for (let n = 2; taken.has(normalizeName(name)); n++) name = `${spellings[i][level]}_${n}`;
        taken.add(normalizeName(name));
        chosen[i] = name;
      }
    }
  }
  // In a scenario, redis-1 denotes the first replica of the workload redis, if there is one.
  const all = new Set(chosen);
  return chosen.map((name) => (all.has(stemOf(name) ?? "") ? name.replace(/-(\d+)$/, "_$1") : name));
}

/** `ceph` is the value of the key `storage` for volumes on Ceph, if Ceph is in stretch mode. */
function settingsOf(
  workload: InventoryWorkload,
  labels: TopologyLabels,
  ceph: RawMap | undefined,
  groups: readonly NodeGroup[],
): RawMap {
  const { kind, count, priority, preempts, volume, budget } = workload;
  const keysOf = (keys: readonly string[]): unknown =>
    scalarOrList([...new Set(keys.flatMap((key) => labels.nameOf(key) ?? []))]);
  const spread = workload.spread.flatMap<string | RawMap>(({ over: key, skew, strict, honorsTaints }) => {
    const over = labels.nameOf(key);
    if (over === undefined) return [];
    if (skew === 1 && !strict && !honorsTaints) return over;
    return {
      over,
      skew: skew === 1 ? undefined : skew,
      strict: strict || undefined,
      nodeTaintsPolicy: honorsTaints ? "Honor" : undefined,
      tainted: strict && !honorsTaints ? scalarOrList(affinityOf(workload.tainted ?? [], groups)) : undefined,
    };
  });
  return {
    kind: kind === "Deployment" ? undefined : kind,
    count,
    ...writtenSize(workload),
    priority: priority || undefined,
    preemptionPolicy: preempts ? undefined : "Never",
    apart: keysOf(workload.apart),
    preferApart: keysOf(workload.preferApart),
    spread: scalarOrList(spread),
    storage:
      volume && (volume.scope === "node" ? "local" : ((volume.isOnCeph ? ceph : undefined) ?? "shared")),
    disk: volume?.size ? exactSize(Math.ceil(volume.size)) : undefined,
    accessMode: volume && !volume.isExclusive ? "ReadWriteMany" : undefined,
    zonal: (volume?.scope === "zone" && labels.hasZones) || undefined,
    disruptionBudget: budget && {
      minAvailable: budget.minAvailable,
      maxUnavailable: budget.maxUnavailable,
      unhealthyPodEvictionPolicy: budget.alwaysAllows ? "AlwaysAllow" : undefined,
    },
    ...workload.settings,
  };
}

/** Returns the groups and nodes on which a workload may run, or an empty list if it may run on all. */
function affinityOf(eligible: readonly KubernetesNode[], groups: readonly NodeGroup[]): string[] {
  if (eligible.length === sum(groups, ({ nodes }) => nodes.size)) return [];
  const allowed = new Set(eligible);
  return groups.flatMap(({ name, nodes }) => {
    const members = [...nodes].flatMap(([node, nodeName]) => (allowed.has(node) ? [nodeName] : []));
    return members.length === nodes.size ? name : sortByName(members, String);
  });
}

/**
 * Returns the initial placement as maps of counts, which go to the replicas in order. A node cannot occur
 * twice in one map, and a replica without a node starts anywhere in `cluster`.
 */
function initialNodesOf(
  { placement, count }: InventoryWorkload,
  names: NodeGroup["nodes"],
  cluster: string,
): RawMap[] {
  const places = placement.slice(0, count).map((node) => node && names.get(node));
  const maps: Map<string, number>[] = [];
  let previous: string | undefined;
  for (const place of places.slice(0, places.findLastIndex(Boolean) + 1).map((name) => name ?? cluster)) {
    if (maps.length === 0 || (place !== previous && maps[maps.length - 1].has(place))) maps.push(new Map());
    const counts = maps[maps.length - 1];
    counts.set(place, (counts.get(place) ?? 0) + 1);
    previous = place;
  }
  return maps.map((counts) => Object.fromEntries(counts));
}

/** Returns the replicas that a workload's budget keeps available, but at least one. */
function replicasNeeded({ budget, count }: InventoryWorkload): number {
  if (budget === undefined || budget.isUnintended) return 1;
  const pods = (amount: number | string = 0): number =>
    typeof amount === "number" ? amount : Math.ceil((Number.parseInt(amount, 10) * count) / 100);
  const minimum =
    budget.minAvailable === undefined ? count - pods(budget.maxUnavailable) : pods(budget.minAvailable);
  return Math.max(1, Math.min(count, minimum));
}
