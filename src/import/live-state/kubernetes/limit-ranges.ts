/** Applies the LimitRanges of a namespace to new pods, as the admission plugin LimitRanger does. */
import { z } from "zod";
import { groupByKey } from "../../../text/format/grouped.ts";
import { optionalList } from "../../formats/kubernetes.ts";
import type { Manifests } from "../../formats/workloads/manifests.ts";
import { namespaceOf } from "../../formats/workloads/objects.ts";
import { RESOURCE_AMOUNTS } from "../../formats/workloads/quota-usage.ts";
import { podResourceLimit, podResourceRequest } from "../../formats/workloads/requests.ts";
import { METADATA, optionalText, type PodTemplateSpec } from "../../formats/workloads/schemas.ts";
import type { LiveCluster } from "./live-cluster.ts";

const LIMIT = z.object({
  type: optionalText,
  min: RESOURCE_AMOUNTS,
  max: RESOURCE_AMOUNTS,
  maxLimitRequestRatio: RESOURCE_AMOUNTS,
  default: RESOURCE_AMOUNTS,
  defaultRequest: RESOURCE_AMOUNTS,
});
const LIMIT_RANGE = z.object({ metadata: METADATA, spec: z.object({ limits: optionalList(LIMIT) }) });

type LimitRangeManifest = z.infer<typeof LIMIT_RANGE>;
export type LimitRangesByNamespace = ReadonlyMap<string, readonly LimitRangeManifest[]>;
export type ContainerRequestsAndLimits = Record<"requests" | "limits", Partial<Record<string, number>>>;

export function limitRangesOf({ read }: Manifests): LimitRangesByNamespace {
  return new Map(groupByKey(read("LimitRange", LIMIT_RANGE), ({ metadata }) => namespaceOf(metadata)));
}

/**
 * Returns the default requests and limits for a container that states none. As in the API server, a missing
 * default limit falls back to `max`, and a missing default request to the default limit and then to `min`.
 */
export function defaultContainerResources(ranges: readonly LimitRangeManifest[]): ContainerRequestsAndLimits {
  const items = ranges.flatMap(({ spec }) => spec.limits).filter(({ type }) => type === "Container");
  return {
    limits: Object.assign({}, ...items.map((item) => ({ ...item.max, ...item.default }))),
    requests: Object.assign(
      {},
      ...items.map((item) => ({ ...item.min, ...item.max, ...item.default, ...item.defaultRequest })),
    ),
  };
}

export function checkLimitRanges(cluster: LiveCluster, ranges: LimitRangesByNamespace): void {
  cluster.requireKind("limit-ranges", "LimitRange");
  for (const live of cluster.movablePods)
    for (const { metadata, spec } of ranges.get(live.imported.namespace) ?? []) {
      const violation = spec.limits.map((limit) => violationOf(live.successor.spec, limit)).find(Boolean);
      const messageSuffix = `gets no successor, because the limit range ${metadata.name} refuses ${violation}`;
      if (violation) cluster.refuseSuccessor(live, { check: "limit-ranges", messageSuffix });
    }
}

type LimitItem = z.infer<typeof LIMIT>;

/**
 * Returns a noun phrase that describes how `pod` violates one entry of a LimitRange, or undefined if it
 * complies.
 */
function violationOf(pod: PodTemplateSpec, limit: LimitItem): string | undefined {
  const names = Object.keys({ ...limit.min, ...limit.max, ...limit.maxLimitRequestRatio, ...limit.default });
  const sizes =
    limit.type === "Pod"
      ? names.map((name) => ({
          name,
          request: podResourceRequest(pod, name) || undefined,
          ceiling: podResourceLimit(pod, name) || undefined,
        }))
      : (limit.type === "Container" ? [...pod.containers, ...pod.initContainers] : []).flatMap(
          ({ resources }) =>
            names.map((name) => ({
              name,
              request: resources?.requests?.[name],
              ceiling: resources?.limits?.[name],
            })),
        );
  return sizes
    .map(({ name, request, ceiling }) => violationOfAmounts(limit, name, request, ceiling))
    .find(Boolean);
}

function violationOfAmounts(
  { min, max, maxLimitRequestRatio: ratios }: LimitItem,
  name: string,
  request: number | undefined,
  limit: number | undefined,
): string | undefined {
  if (name in min && (request ?? 0) < min[name]) return `its ${name} request, which is below the minimum`;
  if (name in max && limit === undefined) return `a pod without a ${name} limit`;
  if (name in max && Math.max(request ?? 0, limit ?? 0) > max[name])
    return `its ${name}, which is above the maximum`;
  if (name in ratios && !(request && limit && limit / request <= ratios[name]))
    return `the ratio of its ${name} limit to its request`;
  return (request ?? 0) > (limit ?? Infinity)
    ? `its ${name} request, which is above the default limit`
    : undefined;
}
