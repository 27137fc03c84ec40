/**
 * Parses ResourceQuotas, and computes how much of a quota a pod uses (pkg/quota/v1/evaluator/core/pods.go).
 */
import { z } from "zod";
import { valueAt } from "../../../scenario/paths.ts";
import { optionalList, RESOURCE_QUANTITY } from "../kubernetes.ts";
import { meetsLabelRequirements } from "../kubernetes-selectors.ts";
import { podResourceLimit, podResourceRequest } from "./requests.ts";
import { METADATA, missingOrNull, type PodTemplateSpec } from "./schemas.ts";

/** The schema of a map from resource names to quantities. A missing map becomes an empty one. */
export const RESOURCE_AMOUNTS = missingOrNull(z.record(z.string(), RESOURCE_QUANTITY)).transform(
  (amounts) => amounts ?? {},
);

const SCOPE = z.object({
  scopeName: z.string(),
  operator: z.enum(["In", "NotIn", "Exists", "DoesNotExist"]),
  values: optionalList(z.string()),
});
export const QUOTA = z.object({
  metadata: METADATA,
  spec: z.object({
    hard: RESOURCE_AMOUNTS,
    scopes: optionalList(z.string()),
    scopeSelector: missingOrNull(z.object({ matchExpressions: optionalList(SCOPE) })),
  }),
  status: missingOrNull(z.object({ used: RESOURCE_AMOUNTS })),
});
export type QuotaManifest = z.infer<typeof QUOTA>;

/**
 * The factor by which usage may exceed a quota, to allow for rounding errors in sums of decimal fractions.
 */
export const QUOTA_TOLERANCE_FACTOR = 1 + 1e-9;

/** Returns how much a pod counts toward the quota on `resource`, such as `limits.memory`. */
export function podQuotaUsage(pod: PodTemplateSpec, resource: string): number {
  if (resource === "pods" || resource === "count/pods") return 1;
  const name = resource.replace(/^(requests|limits)\./, "");
  return resource.startsWith("limits.") ? podResourceLimit(pod, name) : podResourceRequest(pod, name);
}

/** Returns whether `quota` counts a pod. `raw` is the unparsed pod or template. */
export function isInQuotaScope(
  { spec }: QuotaManifest,
  { spec: pod, raw }: { readonly spec: PodTemplateSpec; readonly raw: unknown },
): boolean {
  const isBestEffort = ["cpu", "memory"].every((name) => podResourceRequest(pod, name) === 0);
  const hasDeadline = valueAt(raw, ["spec", "activeDeadlineSeconds"]) !== undefined;
  const crossesNamespaces = [pod.affinity?.podAffinity, pod.affinity?.podAntiAffinity]
    .flatMap((affinity) => [
      ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution.map(
        ({ podAffinityTerm }) => podAffinityTerm,
      ) ?? []),
    ])
    .some(({ namespaces, namespaceSelector }) => namespaces.length > 0 || namespaceSelector !== undefined);
  // The pod's scopes are written as labels, so that the quota's scopes can be evaluated as a label selector.
  const scopes = {
    [isBestEffort ? "BestEffort" : "NotBestEffort"]: "",
    [hasDeadline ? "Terminating" : "NotTerminating"]: "",
    ...(crossesNamespaces && { CrossNamespacePodAffinity: "" }),
    ...(pod.priorityClassName && { PriorityClass: pod.priorityClassName }),
  };
  const requirements = [
    ...spec.scopes.map((key) => ({ key, operator: "Exists" as const, values: [] })),
    ...(spec.scopeSelector?.matchExpressions ?? []).map(({ scopeName: key, ...others }) => ({
      key,
      ...others,
    })),
  ];
  return meetsLabelRequirements(requirements, scopes);
}
