/** Converts the objects of one cluster to the workloads and services of the inventory. */

import { RESPONDER_TIMES } from "../../../catalog/platforms/server.ts";
import { MODEL_SIZE_LIMITS } from "../../../scenario/compile/limits.ts";
import type { RawMap } from "../../../scenario/paths.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { UsageError } from "../../../usage-error.ts";
import type { InventoryApplications, InventoryWorkload, ObservedCall } from "../../applications.ts";
import { maxOf } from "../../inventory.ts";
import type { KubernetesNode } from "../../node.ts";
import { addNote } from "../../notes/add.ts";
import { attachNeedsOf } from "./attach-needs.ts";
import { disruptionBudgetsByWorkload, podCountOrPercentOf } from "./budgets.ts";
import { podConstraintsOf } from "./constraints.ts";
import { type RunningWorkload, runningWorkloads } from "./controllers.ts";
import { CsiDrivers } from "./csi-drivers.ts";
import { eligibleNodes, tolerationSecondsOf } from "./eligible-nodes.ts";
import type { Manifests } from "./manifests.ts";
import {
  addNoteOnObjects,
  displayNameOf,
  namespaceOf,
  replicaCountOf,
  type WorkloadNoteRecorder,
  withReplicaCount,
} from "./objects.ts";
import { assignReplicaNodesAcrossRacks } from "./operators/racks.ts";
import { buildRequestPaths } from "./paths/request-paths.ts";
import { podsOfReplicas } from "./pods.ts";
import { resolvePriority } from "./priorities.ts";
import { workloadFactsLookup } from "./real-workloads.ts";
import { replicaRequestOf, requestsBesidesCpuAndMemory } from "./requests.ts";
import { rookClustersIn } from "./rook-daemons.ts";
import type { PodTemplateSpec, PriorityClassManifest, WorkloadManifest } from "./schemas.ts";
import { sealedWorkloads } from "./sealed.ts";
import { shareManagersOf } from "./share-managers.ts";
import {
  keepsDataOnHost,
  mayKeepDataOnHost,
  servicesByWorkload,
  softwareKindOf,
  unconfirmedDataStoreHint,
} from "./software.ts";
import { type WorkloadStorage, WorkloadStorageResolver } from "./volumes.ts";
import { WorkloadIndex } from "./workload-index.ts";

/** The scenario's defaults for a pod's start time and for its toleration of a lost node, in seconds. */
const [DEFAULT_START, DEFAULT_TOLERATION] = [20, 300];
/** The default of `terminationGracePeriodSeconds` in Kubernetes. */
export const DEFAULT_GRACE_PERIOD = 30;
const TOLERATION_MAX = 2 ** 31 - 1;
/** The maximum number of workloads in one cluster. */
const WORKLOADS_MAX = 5000;

/** The applications of a cluster together with its exported objects. Only `whatif` needs these objects. */
export interface LiveApplications extends InventoryApplications {
  readonly manifests: Manifests;
  /** The workloads in the order of their IDs. */
  readonly running: readonly RunningWorkload[];
  readonly drivers: CsiDrivers;
}

/**
 * Converts the Kubernetes objects of one cluster to its workloads and webhooks, and derives the services that
 * the import will write to the estate for them.
 */
export function applicationsOf(
  manifests: Manifests,
  nodes: readonly KubernetesNode[],
  observed: readonly ObservedCall[],
  notes: WorkloadNoteRecorder,
): InventoryApplications | LiveApplications {
  const found = runningWorkloads(manifests, notes);
  const managers = shareManagersOf(found, manifests);
  const all = [...new Set(found).difference(new Set(managers.values()))];
  checkSize(all.map(({ workload }) => workload));
  const running = all.flatMap(({ workload, pods }) => {
    const places = eligibleNodes(workload, pods.find(({ spec }) => spec)?.spec, nodes, notes);
    if (workload.kind !== "DaemonSet") return { workload, pods, places };
    if (places.eligible.length > 0)
      return { workload: withReplicaCount(workload, places.eligible.length), pods, places };
    addNoteOnObjects(notes, "daemonsets-without-nodes", [workload]);
    return [];
  });
  const index = new WorkloadIndex(
    running.map(({ workload }) => workload),
    manifests.read,
  );
  checkSize(index.workloads);
  const budgets = disruptionBudgetsByWorkload(manifests.budgets, index, notes);
  const realOf = workloadFactsLookup(manifests, index);
  const servicesOf = servicesByWorkload(manifests.services, index);
  const volumes = new WorkloadStorageResolver(manifests, nodes, notes);
  const stopped = manifests.workloads.filter(
    (each) => each.kind !== "DaemonSet" && replicaCountOf(each) === 0,
  );
  const drivers = new CsiDrivers(manifests, [...index.workloads, ...stopped]);
  const nodesByName = new Map<string | undefined, KubernetesNode>(nodes.map((node) => [node.name, node]));
  const sealed = sealedWorkloads(index.workloads, manifests);
  addNoteOnObjects(notes, "sealed-vaults", [...sealed]);
  const workloads = running.map(({ workload, pods, places }, id): InventoryWorkload => {
    const template = workload.spec.template.spec;
    const specs = pods.flatMap(({ spec }) => spec ?? []);
    const storage = volumes.of(workload, keepsDataOnHost(workload, servicesOf[id]));
    const { eligible: schedulable, tainted } = places;
    if (storage?.volume.scope !== "node" && schedulable.length > 1 && mayKeepDataOnHost(workload))
      addNoteOnObjects(notes, "host-paths", [workload]);
    const eligible = withinReach(schedulable, storage);
    const nodeNames = podsOfReplicas(workload, pods).map((pod) => pod?.spec?.nodeName);
    addNote(
      notes,
      "missing-nodes",
      nodeNames.some((name) => name && !nodesByName.has(name)) ? [{ name: displayNameOf(workload) }] : [],
    );
    noteUnusedSettings(workload, notes);
    const attachNeeds = attachNeedsOf(storage?.claims ?? [], drivers);
    if (attachNeeds.some(({ controllers }) => controllers.some((each) => stopped.includes(each))))
      addNoteOnObjects(notes, "stopped-csi-controllers", [workload]);
    return {
      id,
      namesFirst: !workload.isDerived && workload.kind !== "DaemonSet",
      name: workload.metadata.name,
      namespace: namespaceOf(workload.metadata),
      label: displayNameOf(workload),
      kind: workload.kind,
      count: replicaCountOf(workload),
      cpu: replicaRequestOf(template, specs, "cpu"),
      memory: replicaRequestOf(template, specs, "memory"),
      resources: countedResources(
        specs.find(({ containers }) => containers.length > 0) ?? template,
        nodes,
        notes,
      ),
      eligible,
      tainted,
      placement: placementOf(
        nodeNames.map((name) => nodesByName.get(name)),
        eligible,
        storage,
      ),
      running: nodeNames.filter(Boolean).length,
      ...podConstraintsOf(id, index, nodes, notes),
      ...priorityOf(workload, specs[0], manifests.priorityClasses, notes),
      volume: storage?.volume,
      attachNeeds: attachNeeds.map((needs) => ({
        isExclusive: needs.isExclusive,
        controllers: needs.controllers
          .map((each) => index.workloads.indexOf(each))
          .filter((each) => each >= 0),
        usesHypervisor: needs.hypervisorApi !== undefined,
      })),
      budget: budgets.get(id),
      real: realOf(workload),
      storeGuess: notes.keepsLiveState ? unconfirmedDataStoreHint(workload, servicesOf[id]) : undefined,
      shareManager:
        storage?.volume.onNodes?.software === "longhorn" &&
        storage.volume.scope !== "node" &&
        !storage.volume.isExclusive
          ? nodesByName.get(managers.get(workload)?.pods[0].spec?.nodeName)
          : undefined,
      settings: {
        ...timesOf(template, specs[0]),
        // `whatif` knows no time for the person, and reports the note as an unknown.
        ...(sealed.has(workload) && !notes.keepsLiveState && { start: RESPONDER_TIMES.operator.value }),
        ...updateSettingsOf(workload, notes),
        runs: workload.kind === "DaemonSet" ? undefined : softwareKindOf(workload, servicesOf[id]),
      },
    };
  });
  const withRacks = placeInRacks(running, workloads, notes).map((each, id) => ({
    ...each,
    hasBudget: budgets.has(id),
  }));
  return {
    workloads,
    rook: rookClustersIn(manifests),
    ...(notes.keepsLiveState && { manifests, running, drivers }),
    ...buildRequestPaths(manifests, withRacks, index, observed, notes),
  };
}

function noteUnusedSettings(workload: WorkloadManifest, notes: WorkloadNoteRecorder): void {
  const template = workload.spec.template.spec;
  if ((template.schedulerName ?? "default-scheduler") !== "default-scheduler")
    notes.unused("custom scheduler setting", displayNameOf(workload));
  addNote(
    notes,
    "stop-times",
    workload.kind !== "DaemonSet" && stopsSlowly(template) ? [{ name: displayNameOf(workload) }] : [],
  );
}

/**
 * Spreads the unplaced replicas of each rack-aware workload over the racks, updating `workloads` in place.
 * Returns a copy of `running` that gives each replica's rack.
 */
function placeInRacks(
  running: readonly RunningWorkload[],
  workloads: InventoryWorkload[],
  notes: WorkloadNoteRecorder,
): RunningWorkload[] {
  return running.map((each, id) => {
    const key = each.workload.operated?.rack?.key;
    if (key === undefined) return each;
    const { count, placement: known, eligible } = workloads[id];
    const current = Array.from({ length: count }, (_, replica) => known[replica]);
    const placement = assignReplicaNodesAcrossRacks(key, current, eligible);
    workloads[id] = { ...workloads[id], placement };
    addNoteOnObjects(notes, "even-racks", current.includes(undefined) ? [each.workload] : []);
    return { ...each, racks: placement.map((node) => node?.labels[key]) };
  });
}

function stopsSlowly({
  terminationGracePeriodSeconds = 0,
  containers,
  initContainers,
}: PodTemplateSpec): boolean {
  const hasHook = [...containers, ...initContainers].some(({ lifecycle }) => lifecycle?.preStop);
  return hasHook || terminationGracePeriodSeconds > DEFAULT_GRACE_PERIOD;
}

function checkSize(workloads: readonly WorkloadManifest[]): void {
  const sizes = [
    [workloads.length, WORKLOADS_MAX, "workload"],
    [sumBy(workloads, replicaCountOf), MODEL_SIZE_LIMITS.instances, "replica"],
  ] as const;
  for (const [count, limit, word] of sizes)
    if (count > limit)
      throw new UsageError(
        `the files list ${formatCountWithNoun(count, word)} in one cluster, but the limit is ${limit.toLocaleString("en-US")}; export only the namespaces that matter`,
      );
}

/**
 * If the workload's volumes are restricted to several zones or nodes, returns only the `nodes` that can
 * attach them. Returns all `nodes` if there is no known restriction or no node qualifies.
 */
function withinReach(
  nodes: readonly KubernetesNode[],
  storage: WorkloadStorage | undefined,
): readonly KubernetesNode[] {
  if (storage?.volume.scope !== "cluster" || storage.nodes.includes(undefined)) return nodes;
  const reach = new Set(storage.nodes.flat());
  return nodes.some((node) => reach.has(node)) ? nodes.filter((node) => reach.has(node)) : nodes;
}

/**
 * Returns the initial node of each replica: the node where its pod runs or, failing that, an eligible node
 * that can attach its volume.
 */
function placementOf(
  current: readonly (KubernetesNode | undefined)[],
  eligible: readonly KubernetesNode[],
  storage: WorkloadStorage | undefined,
): readonly (KubernetesNode | undefined)[] {
  if (storage === undefined || storage.volume.scope === "cluster") return current;
  const [used, allowed] = [new Set(current), new Set(eligible)];
  return storage.nodes.map((nodes = [], replica) => {
    const candidates = nodes.filter((node) => allowed.has(node));
    const node =
      current[replica] ??
      candidates.find((candidate) => !used.has(candidate)) ??
      candidates[replica % candidates.length];
    used.add(node);
    return node;
  });
}

function priorityOf(
  workload: WorkloadManifest,
  pod: PodTemplateSpec | undefined,
  classes: readonly PriorityClassManifest[],
  notes: WorkloadNoteRecorder,
): Pick<InventoryWorkload, "priority" | "preempts"> {
  const template = workload.spec.template.spec;
  const { value: priority, preempts } = resolvePriority(template, pod, classes);
  addNote(
    notes,
    "missing-priority-classes",
    template.priorityClassName && priority === undefined ? [{ name: displayNameOf(workload) }] : [],
  );
  return { priority: priority ?? 0, preempts };
}

/**
 * Returns the scenario keys `tolerationSeconds` and `start`. If the template has no toleration for an
 * unreachable node, the live `pod` supplies the cluster's default.
 */
function timesOf(template: PodTemplateSpec, pod: PodTemplateSpec | undefined): RawMap {
  const toleration =
    tolerationSecondsOf(template.tolerations) ??
    tolerationSecondsOf(pod?.tolerations ?? []) ??
    DEFAULT_TOLERATION;
  const delay = maxOf(
    [...template.initContainers, ...template.containers],
    ({ readinessProbe, startupProbe }) =>
      Math.max(readinessProbe?.initialDelaySeconds ?? 0, startupProbe?.initialDelaySeconds ?? 0),
  );
  return {
    tolerationSeconds:
      toleration > TOLERATION_MAX
        ? "never"
        : toleration === DEFAULT_TOLERATION
          ? undefined
          : Math.round(toleration),
    start: delay > DEFAULT_START ? `${Math.round(Math.min(delay, TOLERATION_MAX))}s` : undefined,
  };
}

function updateSettingsOf(workload: WorkloadManifest, notes: WorkloadNoteRecorder): RawMap {
  const { strategy, updateStrategy, podManagementPolicy } = workload.spec;
  if (workload.kind === "DaemonSet") return { tolerationSeconds: undefined };
  if (workload.kind === "StatefulSet") {
    const { partition, maxUnavailable = 1 } = updateStrategy?.rollingUpdate ?? {};
    if (updateStrategy?.type === "OnDelete" || partition || maxUnavailable !== 1)
      notes.unused("StatefulSet update setting", displayNameOf(workload));
    return { podManagementPolicy: podManagementPolicy === "Parallel" ? "Parallel" : undefined };
  }
  if (strategy?.type === "Recreate") return { strategy: "Recreate" };
  const [maxSurge, maxUnavailable] = (["maxSurge", "maxUnavailable"] as const)
    .map((key) => podCountOrPercentOf(strategy?.rollingUpdate?.[key], replicaCountOf(workload)))
    .map((amount) => (amount === "25%" ? undefined : amount));
  // If both limits are zero, the Deployment controller allows one unavailable replica.
  return { maxSurge, maxUnavailable: maxSurge === 0 && maxUnavailable === 0 ? 1 : maxUnavailable };
}

function countedResources(
  pod: PodTemplateSpec,
  nodes: readonly KubernetesNode[],
  notes: WorkloadNoteRecorder,
): Map<string, number> {
  const requests = requestsBesidesCpuAndMemory(pod);
  requests.delete("ephemeral-storage");
  for (const name of requests.keys()) {
    if (nodes.some(({ allocatable }) => allocatable[name])) continue;
    notes.unused("unoffered resource", name);
    requests.delete(name);
  }
  return requests;
}
