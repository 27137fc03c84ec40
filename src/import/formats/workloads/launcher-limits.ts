/**
 * Finds the KubeVirt VMs that a ResourceQuota or PodDisruptionBudget keeps from being drained. A migration
 * needs quota for a second pod (watch/migration/migration.go). Budgets apply only to VMs that a drain
 * restarts instead of migrating (pod-eviction-admitter.go).
 */

import { valueAt } from "../../../scenario/paths.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { InventoryCluster, Vm } from "../../inventory.ts";
import { addVmRestriction, findVmRestriction } from "../../restrictions.ts";
import { labelRequirementsOf, meetsLabelRequirements } from "../kubernetes-selectors.ts";
import { drainMethodOf } from "../kubevirt-checks.ts";
import type { Manifests } from "./manifests.ts";
import { namespacedKeyOf, namespaceOf } from "./objects.ts";
import { isLivePod, isPodReady } from "./pods.ts";
import {
  isInQuotaScope,
  podQuotaUsage,
  QUOTA,
  QUOTA_TOLERANCE_FACTOR,
  type QuotaManifest,
} from "./quota-usage.ts";
import type { BudgetManifest, PodManifest } from "./schemas.ts";

/** The exported pod of each VM that has one. */
export type LauncherPodsByVm = ReadonlyMap<Vm, PodManifest>;

/**
 * Matches the ResourceQuota entries that can apply to any virt-launcher pod: the pod count, CPU and memory.
 */
const OF_EVERY_POD = /^(count\/)?pods$|^((requests|limits)\.)?(cpu|memory)$/;

export function recordVmQuotaAndBudgetObstacles(
  cluster: InventoryCluster,
  manifests: Manifests,
  launchers: LauncherPodsByVm,
): void {
  // Every cluster has CSINodes, and only the full export command lists them. If the files contain CSINodes,
  // the export is therefore complete, and a kind without objects counts as empty rather than as not exported.
  const isExported = (kind: string): boolean =>
    manifests.rawOf(kind).size + manifests.rawOf("CSINode").size > 0;
  if (isExported("ResourceQuota")) cluster.facts.missingInputs.delete("quotas");
  if (isExported("PodDisruptionBudget")) cluster.facts.missingInputs.delete("budgets");
  const migrating = cluster.vms.filter((vm) => drainMethodOf(cluster, vm) === "migration");
  const restarting = cluster.vms.filter((vm) => drainMethodOf(cluster, vm) === "restart");
  for (const quota of manifests.read("ResourceQuota", QUOTA))
    for (const vm of migrating.filter(({ namespace }) => namespace === namespaceOf(quota.metadata)))
      checkQuota(cluster, manifests, quota, vm, launchers.get(vm));
  checkBudgets(cluster, manifests, restarting, launchers);
}

function checkQuota(
  { platform }: InventoryCluster,
  { pods }: Manifests,
  quota: QuotaManifest,
  vm: Vm,
  launcher: PodManifest | undefined,
): void {
  const { metadata, spec, status } = quota;
  const needs = `needs a second pod to migrate, which the quota ${metadata.name}`;
  const pod = launcher?.spec;
  if (pod === undefined) {
    if (Object.keys(spec.hard).some((resource) => OF_EVERY_POD.test(resource)))
      addVmRestriction(
        vm,
        "quotas",
        "migration doubt",
        `${needs} may refuse. Add the pods (kubectl get po -A) to settle that`,
      );
    return;
  }
  const counts = (each: PodManifest): boolean =>
    each.spec !== undefined &&
    namespaceOf(each.metadata) === vm.namespace &&
    isInQuotaScope(quota, { spec: each.spec, raw: undefined });
  if (!counts(launcher as PodManifest)) return;
  const usedOf = (resource: string): number =>
    status?.used[resource] ??
    sumBy(pods, (each) =>
      each.spec && isLivePod(each) && counts(each) ? podQuotaUsage(each.spec, resource) : 0,
    );
  const exceeded = Object.keys(spec.hard).find((resource) => {
    const added = podQuotaUsage(pod, resource);
    return added > 0 && usedOf(resource) + added > spec.hard[resource] * QUOTA_TOLERANCE_FACTOR;
  });
  if (exceeded === undefined) return;
  if (platform !== "harvester")
    addVmRestriction(vm, "quotas", "blocks", `${needs} refuses for its limit on ${exceeded}`);
  else
    addVmRestriction(
      vm,
      "quotas",
      "migration doubt",
      `${needs} refuses, unless Harvester raises it for the migration`,
    );
}

function checkBudgets(
  cluster: InventoryCluster,
  manifests: Manifests,
  restarting: readonly Vm[],
  launchers: LauncherPodsByVm,
): void {
  const selects = (budget: BudgetManifest, vm: Vm): boolean =>
    selectsLabels(budget, vm.namespace, launchers.get(vm)?.metadata.labels ?? vm.podLabels ?? {});
  for (const vm of restarting) {
    const names = manifests.budgets
      .filter((budget) => selects(budget, vm))
      .map(({ metadata }) => metadata.name);
    if (names.length > 1)
      addVmRestriction(
        vm,
        "budgets",
        "blocks",
        `has several budgets (${names.join(", ")}), so Kubernetes refuses to evict it`,
      );
  }
  for (const budget of manifests.budgets) {
    const selected = restarting.filter((vm) => selects(budget, vm));
    if (selected.length === 0) continue;
    const withoutPod = cluster.vms.filter((vm) => !launchers.has(vm) && selects(budget, vm));
    const allowed = disruptionsAllowedBy(budget, manifests, withoutPod.length);
    const refused = `must restart, and the budget ${budget.metadata.name}`;
    for (const [, together] of groupByKey(selected, ({ host }) => host)) {
      // A VM that the drain shuts down never becomes ready again, so it permanently uses one of the
      // disruptions that the budget allows.
      const stayingOff = together.filter((vm) => findVmRestriction(vm, "stops")).length;
      for (const vm of together) {
        if (allowed === 0) addVmRestriction(vm, "budgets", "blocks", `${refused} allows no disruption`);
        else if (stayingOff >= allowed && together.length > allowed)
          addVmRestriction(
            vm,
            "budgets",
            "migration doubt",
            `${refused} refuses that once another VM has stayed off`,
          );
      }
    }
  }
}

function selectsLabels(
  { metadata, spec }: BudgetManifest,
  namespace: string | undefined,
  labels: Readonly<Record<string, string>>,
): boolean {
  return (
    spec.selector !== undefined &&
    namespaceOf(metadata) === namespace &&
    meetsLabelRequirements(labelRequirementsOf(spec.selector), labels)
  );
}

/**
 * Returns how many more pods `budget` allows to be evicted. `unlisted` is the number of running VMs that it
 * covers but whose pods are not in the export.
 */
function disruptionsAllowedBy(budget: BudgetManifest, { pods, rawOf }: Manifests, unlisted: number): number {
  const stated = valueAt(rawOf("PodDisruptionBudget").get(namespacedKeyOf(budget.metadata)), [
    "status",
    "disruptionsAllowed",
  ]);
  if (typeof stated === "number") return stated;
  const ready = pods.filter(
    (pod) => isPodReady(pod) && selectsLabels(budget, namespaceOf(pod.metadata), pod.metadata.labels),
  );
  // The budget can be evaluated only if its `minAvailable` is a count. Any other limit needs the replica
  // count of the pod's owner. A VM has no replica count, so such a budget allows no eviction.
  const required = Number(budget.spec.minAvailable);
  return Number.isNaN(required) ? 0 : Math.max(0, ready.length + unlisted - required);
}
