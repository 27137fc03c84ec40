/**
 * Gives each pod the disruption budgets that currently select it. The number of ready pods that a budget
 * requires comes from the budget's status. If the status does not give that number, it is computed as in the
 * Kubernetes disruption controller (pkg/controller/disruption).
 */
import type { SiteDisruptionBudget } from "../../../analysis/whatif/site.ts";
import type { DisruptionBudget } from "../../../model/kubernetes.ts";
import { valueAt } from "../../../scenario/paths.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import {
  arrayOrEmpty,
  type JsonFields,
  objectOrEmpty,
  trimmedTextOrEmpty,
} from "../../../text/json/values.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import { labelRequirementsOf, meetsLabelRequirements } from "../../formats/kubernetes-selectors.ts";
import { namespacedKeyOf, namespaceOf, replicaCountOf } from "../../formats/workloads/objects.ts";
import { controllerOf, isPodReady } from "../../formats/workloads/pods.ts";
import type { BudgetManifest, PodManifest } from "../../formats/workloads/schemas.ts";
import {
  type LiveCluster,
  type LiveDisruptionBudget,
  type LivePod,
  withReplicaOverrides,
} from "./live-cluster.ts";
import { addOsdBudget, isOsdBudget } from "./rook.ts";

/** A budget that allows no eviction at all. */
export const NO_EVICTION_BUDGET: DisruptionBudget = { minAvailable: Infinity, alwaysEvictsUnready: false };

/**
 * Applies the cluster's PodDisruptionBudgets to the pods that they select. Returns each budget with those
 * pods and the number of them that must stay ready.
 */
export function applyDisruptionBudgets(cluster: LiveCluster): LiveDisruptionBudget[] {
  cluster.requireKind("budgets", "PodDisruptionBudget");
  const { budgets, pods } = cluster.manifests;
  const podsIn = new Map(groupByKey(pods, ({ metadata }) => namespaceOf(metadata)));
  const liveOf = new Map(cluster.pods.map((live) => [live.pod, live]));
  const selections = budgets.map((manifest) => {
    const requirements = manifest.spec.selector && labelRequirementsOf(manifest.spec.selector);
    const selected = (podsIn.get(namespaceOf(manifest.metadata)) ?? []).filter(
      (pod) =>
        requirements && meetsLabelRequirements(requirements, liveOf.get(pod)?.labels ?? pod.metadata.labels),
    );
    return {
      manifest,
      pods: selected.flatMap((pod) => liveOf.get(pod) ?? []),
      others: selected.filter((pod) => !liveOf.has(pod)),
    };
  });
  const counts = new Map(
    groupByKey(
      selections.flatMap((each) => each.pods),
      (live) => live,
    ),
  );
  for (const live of cluster.pods) {
    const count = counts.get(live)?.length ?? 0;
    // A pod that several budgets select cannot be evicted. For any other pod, remove the budget that the
    // estate gave it, unless an operator manages the pod. An operator-managed pod keeps the budget that its
    // operator is known to create, in case the exports have none.
    if (count > 1) cluster.vary(live, { workload: { budget: NO_EVICTION_BUDGET } });
    else if (!live.workload.operated) cluster.vary(live, { workload: { budget: undefined } });
  }
  // The pods of an operator-managed database are exempt from budgets. The operator moves the primary role off
  // a cordoned node, and the budgets follow that role, because they select pods by role.
  const isGoverned = (live: LivePod): boolean =>
    counts.get(live)?.length === 1 && !live.workload.operated?.failover;
  return selections.map((selection) => addBudget(cluster, selection, selection.pods.filter(isGoverned)));
}

interface BudgetSelection extends Pick<LiveDisruptionBudget, "manifest" | "pods"> {
  /** The selected pods that the model omits, such as finished ones. */
  readonly others: readonly PodManifest[];
}

/**
 * Applies one disruption budget to its pods, and records any assumptions made in doing so. `governed` lists
 * the selected pods whose eviction depends on no other budget.
 */
function addBudget(
  cluster: LiveCluster,
  selection: BudgetSelection,
  governed: readonly LivePod[],
): LiveDisruptionBudget {
  const { manifest, pods, others } = selection;
  const raw = cluster.rawOf("PodDisruptionBudget", manifest);
  const status = objectOrEmpty(raw?.status);
  const isCurrent = !(Number(status.observedGeneration) < Number(valueAt(raw, ["metadata", "generation"])));
  const failure = syncFailureOf(selection, status);
  const stated = isCurrent && Number(status.expectedPods) > 0 ? Number(status.desiredHealthy) : Number.NaN;
  const desired =
    (Number.isNaN(stated) ? desiredOf(cluster, selection) : stated) - others.filter(isPodReady).length;
  const ready = pods.filter(({ pod }) => isPodReady(pod)).length;
  // The API server admits an eviction based only on the budget's status. The status therefore takes
  // precedence if it allows fewer evictions than the number of ready pods would allow.
  const allowed = isCurrent ? Number(status.disruptionsAllowed ?? Infinity) : 0;
  const isStale = !failure && allowed === 0 && ready > desired;
  const byPods: DisruptionBudget = {
    minAvailable: allowed > 0 ? Math.max(desired, ready - allowed) : desired,
    alwaysEvictsUnready: manifest.spec.unhealthyPodEvictionPolicy === "AlwaysAllow",
    replicas: pods.map(({ replica }) => replica),
  };
  const budget = failure || isStale ? { ...byPods, minAvailable: Infinity } : byPods;
  const whyStale = isCurrent ? "its status allows no disruption" : "its status is older than its last change";
  const described: SiteDisruptionBudget = {
    name: namespacedKeyOf(manifest.metadata),
    refusal: failure ?? (isStale ? whyStale : undefined),
  };
  for (const live of governed) cluster.vary(live, { workload: { budget } });
  if (isOsdBudget(manifest) && !described.refusal && ready > desired)
    addOsdBudget(cluster, governed, described.name);
  else for (const live of pods) addToBudgetsOf(cluster, live, described);
  if (isStale) assume(cluster, governed, "that status is out of date", byPods);
  else if (!failure && followsRole(selection, raw, cluster.pods))
    assume(cluster, governed, "an operator first moves the role that this budget selects", undefined);
  return { manifest, pods, desired };
}

function addToBudgetsOf(cluster: LiveCluster, live: LivePod, budget: SiteDisruptionBudget): void {
  cluster.describe(live, { budgets: [...(cluster.draft.instances[live.replica]?.budgets ?? []), budget] });
}

function assume(
  cluster: LiveCluster,
  pods: readonly LivePod[],
  unless: string,
  budget: DisruptionBudget | undefined,
): void {
  const variants = new Map(pods.map(({ replica }) => [replica, { workload: { budget } }]));
  if (variants.size > 0)
    cluster.draft.assumptions.push({
      check: "budgets",
      unless,
      lift: (site) => withReplicaOverrides(site, variants),
    });
}

/**
 * Returns whether a disruption budget seems to select pods by a role that a Kubernetes operator can move
 * between them. Such a budget selects only some pods of a workload, and the budget or its pods show signs of
 * an operator.
 */
function followsRole({ pods }: BudgetSelection, raw: unknown, all: readonly LivePod[]): boolean {
  const [first] = pods;
  if (first === undefined || !all.some((live) => live.workload === first.workload && !pods.includes(live)))
    return false;
  const hasOwner = arrayOrEmpty(valueAt(raw, ["metadata", "ownerReferences"])).length > 0;
  return hasOwner || first.workload.isDerived === true || "spilo-role" in first.labels;
}

function needsScale({ minAvailable }: BudgetManifest["spec"]): boolean {
  return minAvailable === undefined || String(minAvailable).endsWith("%");
}

/**
 * Returns why the disruption controller cannot evaluate a budget, or undefined if it can. A budget that
 * cannot be evaluated allows no eviction.
 */
function syncFailureOf({ manifest, pods, others }: BudgetSelection, status: JsonFields): string | undefined {
  const conditions = arrayOrEmpty(status.conditions).map(objectOrEmpty);
  const failed = conditions.find(({ reason }) => reason === "SyncFailed");
  if (failed) return `its status is SyncFailed (${sanitizeForDisplay(trimmedTextOrEmpty(failed.message))})`;
  if (manifest.spec.minAvailable === undefined && manifest.spec.maxUnavailable === undefined)
    return "it states no limit";
  if (status.disruptionsAllowed || !needsScale(manifest.spec)) return undefined;
  const kinds = [...pods.map(({ pod }) => pod), ...others].map((pod) => controllerOf(pod)?.kind);
  const unscaled = kinds.find((kind) => kind === "Job" || kind === "DaemonSet");
  return unscaled && `it also selects the pod of a ${unscaled}, which has no number of replicas`;
}

/**
 * Returns the number of ready pods that a budget requires. Percentages are rounded up, and refer to the
 * desired replicas of the pods' controllers.
 */
function desiredOf(cluster: LiveCluster, { manifest: { spec }, pods }: BudgetSelection): number {
  if (!needsScale(spec)) return Number(spec.minAvailable);
  const controllers = new Set(pods.map(({ workload }) => workload).filter(({ transient }) => !transient));
  const expected = sumBy([...controllers], (workload) =>
    Number(valueAt(cluster.rawOf(workload.kind, workload), ["spec", "replicas"]) ?? replicaCountOf(workload)),
  );
  const countOf = (amount: number | string = 0): number =>
    String(amount).endsWith("%")
      ? Math.ceil((Number.parseInt(String(amount), 10) * expected) / 100)
      : Number(amount);
  return spec.maxUnavailable === undefined
    ? countOf(spec.minAvailable)
    : Math.max(0, expected - countOf(spec.maxUnavailable));
}
