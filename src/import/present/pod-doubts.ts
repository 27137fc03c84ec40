/** Lists what the model cannot tell about the eviction and replacement of a pod. */
import type { InventoryWorkload } from "../applications.ts";
import { keyOf } from "../formats/workloads/objects.ts";
import type { BudgetManifest, PodManifest, WorkloadManifest } from "../formats/workloads/schemas.ts";

/** `budgets` are the exported disruption budgets that select `pod`. */
export function podDoubts(
  { spec, status }: PodManifest,
  budgets: readonly BudgetManifest[],
  { label, budget, near, volume }: InventoryWorkload,
  { operated, transient, spec: { template } }: WorkloadManifest,
): string[] {
  const ready = status?.conditions.find(({ type }) => type === "Ready");
  const affinities =
    template.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  // The operator of a database moves the primary role, and with it the budget that protects it.
  const binding = operated?.failover ? [] : budgets;
  const ofBudgets = binding.map(({ metadata, status: ofBudget }) => {
    const name = `The budget ${keyOf(metadata)}`;
    if (budget === undefined || transient)
      return `${name} selects pods of ${label} in a way that is not simulated.`;
    return (
      ofBudget?.disruptionsAllowed === 0 &&
      ready?.status === "True" &&
      `${name} allowed no disruption when it was exported.`
    );
  });
  return [
    ...ofBudgets,
    ready === undefined &&
      status?.phase !== "Pending" &&
      `The exports do not say whether the pods of ${label} are ready.`,
    (spec?.schedulerName ?? "default-scheduler") !== "default-scheduler" &&
      `${label} has a custom scheduler.`,
    Boolean(spec?.resourceClaims.length) && `${label} claims devices by dynamic resource allocation.`,
    (affinities.length > near.length || affinities.length > 1) &&
      `The pod affinity of ${label} is not simulated in full.`,
    spec?.tolerations.some(
      ({ key, operator, effect }) =>
        effect !== "NoExecute" && (key ? key.endsWith("/unschedulable") : operator === "Exists"),
    ) && `${label} tolerates a cordon, so its pod may return to the same node.`,
    volume?.onNodes?.copies === 1 &&
      `The exports do not say which node has the only copy of the volume of ${label}.`,
  ].filter((text) => typeof text === "string");
}
