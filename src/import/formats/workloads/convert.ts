/** Converts the Deployments and StatefulSets of one cluster to the workloads of the inventory. */
import { MODEL_LIMITS } from "../../../scenario/compile/limits.ts";
import type { RawMap } from "../../../scenario/paths.ts";
import { pluralize } from "../../../text/format/format.ts";
import { UsageError } from "../../../usage-error.ts";
import { addNote, type InventoryWorkload, type KubernetesNode, maxOf, sum } from "../../inventory.ts";
import { budgetsByWorkload, podAmountOf } from "./budgets.ts";
import { podConstraintsOf } from "./constraints.ts";
import { eligibleNodes, tolerationSecondsOf } from "./eligible-nodes.ts";
import { labelOf, type Manifests, namespaceOf, replicasOf, type WorkloadNotes } from "./manifests.ts";
import { nodeNamesOf, podsByWorkload } from "./pods.ts";
import { realWorkloads } from "./real-workloads.ts";
import { requestOf } from "./requests.ts";
import type { AdmittedPodSpec, PodTemplateSpec, PriorityClassManifest, WorkloadManifest } from "./schemas.ts";
import { ClusterVolumes, type WorkloadStorage } from "./volumes.ts";

/** The priority classes that every cluster has (pkg/apis/scheduling/types.go). */
const SYSTEM_PRIORITIES = new Map([
  ["system-cluster-critical", 2_000_000_000],
  ["system-node-critical", 2_000_001_000],
]);
/** The scenario's defaults for a pod's start time and for its toleration of a lost node, in seconds. */
const [DEFAULT_START, DEFAULT_TOLERATION] = [20, 300];
/** The default of `terminationGracePeriodSeconds` in Kubernetes. */
const DEFAULT_GRACE_PERIOD = 30;
const TOLERATION_MAX = 2 ** 31 - 1;
/** The maximum number of workloads in one cluster. Each selector is compared with every workload. */
const WORKLOADS_MAX = 5000;

export function workloadsOf(
  manifests: Manifests,
  nodes: readonly KubernetesNode[],
  notes: WorkloadNotes,
): InventoryWorkload[] {
  checkSize(manifests.workloads);
  const podsOf = podsByWorkload(manifests, notes);
  const active = manifests.workloads.filter((workload) => replicasOf(workload) > 0);
  for (const workload of manifests.workloads)
    if (replicasOf(workload) === 0) notes.unused("zero-replica workload", labelOf(workload));
  const budgets = budgetsByWorkload(manifests.budgets, active, notes);
  const realOf = realWorkloads({ ...manifests, workloads: active });
  const volumes = new ClusterVolumes(manifests, nodes, notes);
  const nodesByName = new Map<string | undefined, KubernetesNode>(nodes.map((node) => [node.name, node]));
  return active.map((workload) => {
    const template = workload.spec.template.spec;
    const pods = podsOf.get(workload) ?? [];
    const specs = pods.flatMap(({ spec }) => spec ?? []);
    const storage = volumes.of(workload);
    const { eligible: schedulable, tainted } = eligibleNodes(workload, specs[0], nodes, notes);
    const eligible = withinReach(schedulable, storage);
    const nodeNames = nodeNamesOf(workload, pods);
    addNote(
      notes,
      "check",
      [
        nodeNames.some((name) => name && !nodesByName.has(name)) ? [{ name: labelOf(workload) }] : [],
        "workload",
      ],
      (subject) => `Some pods of ${subject} are on nodes that the files do not list, so quorate places them.`,
    );
    if ((template.schedulerName ?? "default-scheduler") !== "default-scheduler")
      notes.unused("custom scheduler setting", labelOf(workload));
    addNote(
      notes,
      "check",
      [stopsSlowly(template) ? [{ name: labelOf(workload) }] : [], "workload"],
      (subject) =>
        `The preStop hook or long terminationGracePeriodSeconds of ${subject} is not used. Set "stop" to the time that a pod takes to terminate.`,
    );
    return {
      name: workload.metadata.name,
      namespace: namespaceOf(workload.metadata),
      label: labelOf(workload),
      kind: workload.kind,
      count: replicasOf(workload),
      cpu: requestOf(template, specs, "cpu"),
      memory: requestOf(template, specs, "memory"),
      eligible,
      tainted,
      placement: placementOf(
        nodeNames.map((name) => nodesByName.get(name)),
        eligible,
        storage,
      ),
      running: nodeNames.filter(Boolean).length,
      ...podConstraintsOf(workload, active, nodes, notes),
      ...priorityOf(workload, specs[0], manifests.priorityClasses, notes),
      volume: storage?.volume,
      budget: budgets.get(workload),
      real: realOf(workload),
      settings: { ...timesOf(template, specs[0]), ...updateSettingsOf(workload, notes) },
    };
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
    [sum(workloads, replicasOf), MODEL_LIMITS.instances, "replica"],
  ] as const;
  for (const [count, limit, word] of sizes)
    if (count > limit)
      throw new UsageError(
        `the files list ${pluralize(count, word)} in one cluster, but the limit is ${limit.toLocaleString("en-US")}; export only the namespaces that matter`,
      );
}

/** Narrows `nodes` to those that can attach a volume that is tied to several zones or nodes. */
function withinReach(
  nodes: readonly KubernetesNode[],
  storage: WorkloadStorage | undefined,
): readonly KubernetesNode[] {
  if (storage?.volume.scope !== "cluster" || storage.nodes.includes(undefined)) return nodes;
  const reach = new Set(storage.nodes.flat());
  return nodes.some((node) => reach.has(node)) ? nodes.filter((node) => reach.has(node)) : nodes;
}

/** Returns the initial node of each replica: that of its pod, or else one that can attach its volume. */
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
  pod: AdmittedPodSpec | undefined,
  classes: readonly PriorityClassManifest[],
  notes: WorkloadNotes,
): Pick<InventoryWorkload, "priority" | "preempts"> {
  const template = workload.spec.template.spec;
  const name = template.priorityClassName;
  // If several classes are the global default, admission takes the lowest.
  const [found] = classes
    .filter(({ metadata, globalDefault }) => (name ? metadata.name === name : globalDefault))
    .sort((a, b) => (a.value ?? 0) - (b.value ?? 0));
  const priority = found
    ? (found.value ?? 0)
    : (SYSTEM_PRIORITIES.get(name ?? "") ?? pod?.priority ?? template.priority);
  addNote(
    notes,
    "check",
    [name && priority === undefined ? [{ name: labelOf(workload) }] : [], "workload"],
    (subject) =>
      `The files lack the priority class of ${subject}, so 0 is assumed. Add the output of "kubectl get priorityclass -o json".`,
  );
  const policy = found?.preemptionPolicy ?? template.preemptionPolicy ?? pod?.preemptionPolicy;
  return { priority: priority ?? 0, preempts: policy !== "Never" };
}

/** Returns the keys `tolerationSeconds` and `start`. A live `pod` shows the cluster's default toleration. */
function timesOf(template: AdmittedPodSpec, pod: AdmittedPodSpec | undefined): RawMap {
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

function updateSettingsOf(workload: WorkloadManifest, notes: WorkloadNotes): RawMap {
  const { strategy, updateStrategy, podManagementPolicy } = workload.spec;
  if (workload.kind === "StatefulSet") {
    const { partition, maxUnavailable = 1 } = updateStrategy?.rollingUpdate ?? {};
    if (updateStrategy?.type === "OnDelete" || partition || maxUnavailable !== 1)
      notes.unused("StatefulSet update setting", labelOf(workload));
    return { podManagementPolicy: podManagementPolicy === "Parallel" ? "Parallel" : undefined };
  }
  if (strategy?.type === "Recreate") return { strategy: "Recreate" };
  const [maxSurge, maxUnavailable] = (["maxSurge", "maxUnavailable"] as const)
    .map((key) => podAmountOf(strategy?.rollingUpdate?.[key], replicasOf(workload)))
    .map((amount) => (amount === "25%" ? undefined : amount));
  // If both limits are zero, the Deployment controller allows one unavailable replica.
  return { maxSurge, maxUnavailable: maxSurge === 0 && maxUnavailable === 0 ? 1 : maxUnavailable };
}
