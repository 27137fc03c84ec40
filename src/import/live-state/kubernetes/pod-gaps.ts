/** Lists what the model cannot tell about the eviction and replacement of a pod. */
import { readinessOf } from "../../formats/workloads/pods.ts";
import type { PodTemplateSpec } from "../../formats/workloads/schemas.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

export function addPodGaps(cluster: LiveCluster): void {
  for (const live of cluster.movablePods.filter(({ node }) => node !== undefined)) {
    const { pod, imported, workload } = live;
    const { label, storeGuess, settings } = imported;
    if (readinessOf(pod) === undefined && pod.status?.phase !== "Pending")
      cluster.doubt([live], "inventory", `The exports do not say whether the pods of ${label} are ready.`);
    for (const text of schedulingGaps(live)) cluster.doubt([live], "scheduling", text);
    if (settings.runs === "ephemeral-store" && storeGuess !== undefined) {
      const text = `${label} may be a store, judging by ${storeGuess} alone. It has no persistent volume, so it may lose data.`;
      cluster.doubt([live], "data", text, { mayBlock: false });
    }
    const { nodeName } = workload.spec.template.spec;
    if (nodeName) {
      const text = `${label} names the node ${nodeName}, so its pod starts there again, and a reboot stops it.`;
      cluster.doubt([live], "scheduling", text, { isRemark: true, subject: label, step: "drain" });
    }
  }
}

/** Lists the reasons why the real successor may go to another node than the simulated one. */
function schedulingGaps({ successor: { spec }, imported: { label, near }, workload }: LivePod): string[] {
  const gaps: string[] = [];
  const template = workload.spec.template.spec;
  const required = template.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  // The simulation differs from Kubernetes in two cases:
  // - The import could not convert a term into `near`.
  // - There are several terms, in which case Kubernetes requires a single pod to match all of them.
  if (required.length > near.length || required.length > 1)
    gaps.push(`The pod affinity of ${label} is not simulated in full.`);
  const simulated = new Set(requiredRulesOf(template));
  if (requiredRulesOf(spec).some((rule) => !simulated.has(rule)))
    gaps.push(
      `The pods of ${label} have a required placement rule that its template lacks, which is not simulated.`,
    );
  const toleratesCordon = spec.tolerations.some(
    ({ key, operator, effect }) =>
      effect !== "NoExecute" && (key ? key.endsWith("/unschedulable") : operator === "Exists"),
  );
  if (toleratesCordon) gaps.push(`${label} tolerates a cordon, so its pod may return to the same node.`);
  return gaps;
}

/**
 * Returns a key for each required pod affinity, pod anti-affinity and topology spread rule. The key omits the
 * label selector, because the API server extends the selectors of live pods.
 */
function requiredRulesOf({ affinity, topologySpreadConstraints }: PodTemplateSpec): string[] {
  return [
    ...(["podAffinity", "podAntiAffinity"] as const).flatMap(
      (kind) =>
        affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution.map(
          ({ topologyKey }) => `${kind} ${topologyKey}`,
        ) ?? [],
    ),
    ...topologySpreadConstraints
      .filter(({ whenUnsatisfiable }) => whenUnsatisfiable !== "ScheduleAnyway")
      .map(({ topologyKey, maxSkew }) => `spread ${topologyKey} ${maxSkew}`),
  ];
}
