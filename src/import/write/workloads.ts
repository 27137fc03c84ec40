/** Generates the YAML of a Kubernetes cluster with its workloads. */

import type { RawMap } from "../../scenario/paths.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import type { InventoryPodRule, InventoryWorkload } from "../applications.ts";
import { sanitizeForDisplay } from "../files/table.ts";
import type { InventoryKubernetesCluster } from "../inventory.ts";
import type { KubernetesNode } from "../node.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import { platformDefaultsOf } from "../platform-defaults.ts";
import type { WrittenCluster } from "./cluster.ts";
import type { KubernetesWriteContext } from "./context.ts";
import { CountedResourceWriter } from "./counted-resources.ts";
import { scalarOrList, yamlEntryLines } from "./lines.ts";
import { mostCommon, sortByName } from "./names.ts";
import {
  cpuAndMemoryKeysOf,
  EstateNodeLabeler,
  formatExactBytes,
  type NodeGroup,
  nodeGroupsOf,
} from "./nodes.ts";
import { fitWorkloadsToNodes } from "./pod-capacity.ts";
import { WorkloadNameAllocator } from "./pod-names.ts";
import { podNeedKeysOf } from "./pod-needs.ts";
import { WorkloadServiceWriter, type WrittenService } from "./pod-services.ts";
import { storageChooser } from "./pod-storage.ts";
import { stretchedStorageSetting } from "./stretched.ts";

export interface GeneratedKubernetesCluster {
  readonly source: InventoryKubernetesCluster;
  /**
   * The Kubernetes cluster's name. If some nodes are physical hosts, this cluster replaces their bare-metal
   * cluster and takes its name.
   */
  readonly name: string;
  readonly lines: readonly string[];
  readonly workloads: readonly InventoryWorkload[];
  /** The name in estate.yaml of each of `workloads`. */
  readonly groupNames: readonly string[];
  readonly nodeNames: NodeGroup["nodes"];
  readonly services: readonly WrittenService[];
  readonly proposals: Pick<WorkloadServiceWriter, "nameOf">;
}

/**
 * Starts generating the Kubernetes cluster whose nodes are hosts or VMs of `clusters`. `api` names the
 * service of its control plane. Returns undefined if no node is running, and otherwise a function that
 * finishes the YAML. That function takes `room`, the number of services that the estate can still hold. The
 * two steps let all clusters name their Deployments and StatefulSets before any is finished.
 */
export function generateKubernetesCluster(
  context: KubernetesWriteContext,
  clusters: readonly WrittenCluster[],
  api: string | undefined,
): ((room: number) => GeneratedKubernetesCluster) | undefined {
  const { kubernetes, names, prefix } = context;
  const groups = nodeGroupsOf(context, clusters);
  const workloads = sortByName(
    fitWorkloadsToNodes(context, context.workloads, groups),
    ({ name, namespace }) => `${namespace} ${name}`,
  );
  if (groups.length === 0) return undefined;
  const metal = clusters.find(({ hosts }) => hosts.some(({ node }) => node?.of === kubernetes));
  const name = metal?.name ?? names.reserve(`${prefix}kubernetes`);
  const labels = new EstateNodeLabeler(context, groups, workloads);
  const resources = new CountedResourceWriter(workloads, groups, names.isAnonymous);
  const pods = new WorkloadNameAllocator(names, groups);
  const first = workloads.filter(({ namesFirst }) => namesFirst);
  pods.assign(first);
  const proposals = new WorkloadServiceWriter(context, pods, first);
  const machines = clusters.flatMap(({ hosts, instances }) =>
    [...hosts, ...instances].map((group) => group.name),
  );
  const used = new Set([...machines, ...first.map(({ id }) => pods.of([id]))]);
  const isAvoided = (wanted: string): boolean => used.has(wanted) || names.isTaken(wanted);
  const nodeNames = new Map(groups.flatMap(({ nodes }) => [...nodes]));
  const size = `${formatCountWithNoun(nodeNames.size, "node")}, ${formatCountWithNoun(
    sumBy(workloads, ({ count }) => count),
    "pod",
  )}`;
  const isOnCeph = workloads.some(({ volume }) => volume?.isOnCeph);
  const ceph =
    metal && isOnCeph && groups.every(({ hosts }) => hosts)
      ? stretchedStorageSetting(context, metal.source, kubernetes.ceph)
      : undefined;
  const isOnVms = groups.some(({ hosts }) => !hosts);
  const storageOf = storageChooser(context, workloads, ceph, groups);
  const lines = [
    ...yamlEntryLines(1, name, undefined, size),
    ...yamlEntryLines(2, "platform", platformOf(context, [...nodeNames.keys()])),
    ...(api === undefined ? [] : yamlEntryLines(2, "management", api)),
    ...(labels.zoneKey === undefined ? [] : yamlEntryLines(2, "zone", labels.zoneKey)),
    ...yamlEntryLines(2, "hosts"),
    ...groups.flatMap((group) =>
      yamlEntryLines(3, group.name, {
        ...group.written,
        labels: labels.writtenFor(group),
        resources: resources.offeredBy(group),
      }),
    ),
    ...(workloads.length === 0 ? [] : yamlEntryLines(2, "instances")),
  ];
  noteAssumptions(
    context,
    workloads.filter((each) => !(ceph && each.volume?.isOnCeph) && !context.externalCeph.clients.has(each)),
    api,
  );
  return (room) => {
    pods.assign(
      workloads.filter(({ namesFirst }) => !namesFirst),
      isAvoided,
    );
    proposals.complete(room, isAvoided);
    const groupNames = workloads.map(({ id }) => pods.of([id]) as string);
    // Generating services and placement rules adds tags to workloads, so it must happen before any workload's
    // YAML is written.
    const services = proposals.written(name, api);
    const settings = workloads.map((workload) =>
      settingsOf(workload, { labels, pods, groups }, storageOf(workload)),
    );
    const instances = workloads.flatMap((workload, i) => {
      const places = [...affinityOf(workload.eligible, groups), ...initialNodesOf(workload, nodeNames, name)];
      const keys = {
        ...settings[i],
        shareManager: workload.shareManager && nodeNames.get(workload.shareManager),
        resources: resources.requestedBy(workload),
        tags: scalarOrList(pods.tagsOf(workload.id)),
        ...podNeedKeysOf(context, workload, (service) => proposals.nameOf(service), isOnVms),
        in: scalarOrList(places),
      };
      const isRenamed = !names.isAnonymous && groupNames[i] !== workload.name;
      return yamlEntryLines(
        3,
        groupNames[i],
        keys,
        isRenamed ? sanitizeForDisplay(workload.label) : undefined,
      );
    });
    return {
      name,
      source: kubernetes,
      lines: [...lines, ...instances],
      workloads,
      groupNames,
      nodeNames,
      services,
      proposals,
    };
  };
}

function noteAssumptions(
  context: KubernetesWriteContext,
  workloads: readonly InventoryWorkload[],
  api: string | undefined,
): void {
  const counts = new Map(context.workloads.map(({ id, count }) => [id, count]));
  const replicated = context.services.filter(
    ({ needsAny, members }) => needsAny && sumBy(members, (id) => counts.get(id)) > 1,
  );
  if (replicated.length > 0) addGeneralNote(context, "one-replica-suffices", { concerns: replicated });
  if (api === undefined) addGeneralNote(context, "missing-control-plane");
  addNote(
    context,
    "volume-storage",
    workloads
      .filter(
        ({ volume }) =>
          volume && volume.scope !== "node" && !volume.onNodes && !context.served.arrayOf(volume),
      )
      .map(({ label }) => ({ name: label })),
  );
}

/**
 * Returns the value of the `platform` key. It includes `maxPods` if the most common pod limit among the
 * workers differs from the default.
 */
function platformOf(context: KubernetesWriteContext, nodes: readonly KubernetesNode[]): string | RawMap {
  const usual = Number(platformDefaultsOf("kubernetes").on.options.maxPods.otherwise.value);
  const workers = nodes.some(({ role }) => role === "worker")
    ? nodes.filter(({ role }) => role === "worker")
    : nodes;
  const limitOf = ({ allocatable }: KubernetesNode): number => Math.ceil(allocatable.pods ?? usual);
  const maxPods = Number(mostCommon(workers.map((node) => String(limitOf(node)))));
  addNote(
    context,
    "pod-limits",
    workers.filter((node) => limitOf(node) !== maxPods),
  );
  return maxPods === usual ? "kubernetes" : { kubernetes: { maxPods } };
}

function settingsOf(
  workload: InventoryWorkload,
  {
    labels,
    pods,
    groups,
  }: { labels: EstateNodeLabeler; pods: WorkloadNameAllocator; groups: readonly NodeGroup[] },
  storage: unknown,
): RawMap {
  const { id, kind, count, priority, preempts, volume, budget } = workload;
  const others = (among: readonly number[] = [id]): string | undefined =>
    pods.of(among) === pods.of([id]) ? undefined : pods.of(among);
  const ruleOf = ({ over: key, among, isPerRevision }: InventoryPodRule, more: RawMap = {}): unknown[] => {
    const [over, keys] = [
      labels.nameOf(key),
      { among: others(among), perRevision: isPerRevision || undefined, ...more },
    ];
    if (over === undefined || pods.of(among) === undefined) return [];
    return [Object.values(keys).some(Boolean) ? { over, ...keys } : over];
  };
  const keysOf = (rules: readonly InventoryPodRule[]): unknown =>
    scalarOrList([...new Set(rules.flatMap((rule) => ruleOf(rule)))]);
  const spread = workload.spread.flatMap(({ skew, strict, honorsTaints, minDomains = 1, ...rule }) =>
    ruleOf(rule, {
      minDomains: strict && minDomains > 1 ? minDomains : undefined,
      skew: skew === 1 ? undefined : skew,
      strict: strict || undefined,
      nodeTaintsPolicy: honorsTaints ? "Honor" : undefined,
      tainted: strict && !honorsTaints ? scalarOrList(affinityOf(workload.tainted ?? [], groups)) : undefined,
    }),
  );
  return {
    kind: kind === "Deployment" ? undefined : kind,
    count: kind === "DaemonSet" ? undefined : count,
    ...cpuAndMemoryKeysOf(workload),
    priority: priority || undefined,
    preemptionPolicy: preempts ? undefined : "Never",
    apart: keysOf(workload.apart),
    near: keysOf(workload.near),
    preferApart: keysOf(workload.preferApart),
    spread: scalarOrList(spread),
    storage,
    disk: volume?.size ? formatExactBytes(Math.ceil(volume.size)) : undefined,
    accessMode: volume && !volume.isExclusive ? "ReadWriteMany" : undefined,
    zonal: (volume?.scope === "zone" && labels.hasZones && kind !== "DaemonSet") || undefined,
    disruptionBudget: budget && {
      minAvailable: budget.minAvailable,
      maxUnavailable: budget.maxUnavailable,
      among: others(budget.among),
      unhealthyPodEvictionPolicy: budget.alwaysAllows ? "AlwaysAllow" : undefined,
    },
    ...workload.settings,
  };
}

/**
 * Returns the names of the node groups and individual nodes on which a workload may run, or an empty list if
 * it may run on every node.
 */
function affinityOf(eligible: readonly KubernetesNode[], groups: readonly NodeGroup[]): string[] {
  if (eligible.length === sumBy(groups, ({ nodes }) => nodes.size)) return [];
  const allowed = new Set(eligible);
  return groups.flatMap(({ name, nodes }) => {
    const members = [...nodes].flatMap(([node, nodeName]) => (allowed.has(node) ? [nodeName] : []));
    return members.length === nodes.size ? name : sortByName(members, String);
  });
}

/**
 * Returns the initial placement as a list of maps from node names to replica counts. The entries apply to the
 * replicas in order. A new map starts when a node recurs after a different node, because a key cannot occur
 * twice in one map. A replica without a node starts anywhere in `cluster`.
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
