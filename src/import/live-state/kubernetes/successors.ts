/**
 * Predicts the pod that replaces a live one. The pod template shows what the controller asks for. A live pod
 * of the same revision shows what the admission controllers add: sidecars, selectors, tolerations and
 * overhead.
 */
import { valueAt } from "../../../scenario/paths.ts";
import { objectOrEmpty } from "../../../text/json/values.ts";
import type { RunningWorkload } from "../../formats/workloads/controllers.ts";
import { namespaceOf } from "../../formats/workloads/objects.ts";
import type { PodManifest, PodTemplateSpec } from "../../formats/workloads/schemas.ts";
import {
  type ContainerRequestsAndLimits,
  defaultContainerResources,
  type LimitRangesByNamespace,
} from "./limit-ranges.ts";
import type { LiveCluster, SuccessorPod } from "./live-cluster.ts";
import { nextRevisionOf } from "./revisions.ts";

type PodContainer = PodTemplateSpec["containers"][number];

export function predictSuccessorPod(
  cluster: LiveCluster,
  pod: PodManifest,
  running: RunningWorkload,
  limitRanges: LimitRangesByNamespace,
): SuccessorPod {
  const { workload } = running;
  const template = workload.spec.template.spec;
  const { example, isOfTemplate } = nextRevisionOf(cluster, pod, running);
  const live = example?.spec?.containers.length ? example.spec : undefined;
  const raw = example && live && cluster.rawOf("Pod", example);
  const spec = live ?? {
    ...template,
    tolerations: [...template.tolerations, ...(pod.spec?.tolerations ?? [])],
  };
  const defaults = defaultContainerResources(limitRanges.get(namespaceOf(pod.metadata)) ?? []);
  const sized = (list: "containers" | "initContainers"): PodContainer[] => {
    const written = isOfTemplate ? template[list] : [];
    const find = ({ name }: PodContainer, i: number): PodContainer | undefined =>
      name ? written.find((each) => each.name === name) : written[i];
    return spec[list].map((container, i) => ({
      ...container,
      resources: sizeAfterAdmission(
        container,
        find(container, i),
        defaults,
        isResized(raw),
      ) as PodContainer["resources"],
    }));
  };
  return {
    spec: { ...spec, containers: sized("containers"), initContainers: sized("initContainers") },
    raw: raw ?? valueAt(cluster.rawOf(workload.kind, workload), ["spec", "template"]),
    selecting: isOfTemplate ? [template, spec] : [spec],
  };
}

/**
 * Returns whether a pod was changed after its creation, which is taken to mean an in-place resize. Returns
 * false if the Vertical Pod Autoscaler sizes the pod.
 */
function isResized(raw: unknown): boolean {
  const { generation, annotations } = objectOrEmpty(valueAt(raw, ["metadata"]));
  return Number(generation) > 1 && !("vpaObservedContainers" in objectOrEmpty(annotations));
}

/**
 * Returns the requests and limits of a container in a replacement pod. `written` is the container's entry in
 * the pod template, if it has one. If the `live` container is larger than `written` and was not resized in
 * place, an admission controller enlarged it, so the larger size applies.
 */
function sizeAfterAdmission(
  live: PodContainer,
  written: PodContainer | undefined,
  defaults: ContainerRequestsAndLimits,
  wasResized: boolean,
): ContainerRequestsAndLimits {
  const [current, asked] = [live, written ?? live].map(({ resources }) => ({
    limits: { ...resources?.limits },
    // If a container has a limit but no request, the API server uses the limit as the request.
    requests: { ...definedIn(resources?.limits), ...definedIn(resources?.requests) },
  }));
  const amountsOf = (kind: keyof ContainerRequestsAndLimits): ContainerRequestsAndLimits["requests"] => {
    const names = Object.keys({ ...current[kind], ...asked[kind], ...defaults[kind] });
    const amountOf = (name: string): number | undefined => {
      const [now, amount] = [current[kind][name], asked[kind][name]];
      if (amount === undefined) return defaults[kind][name] ?? now;
      return wasResized ? amount : Math.max(amount, now ?? 0);
    };
    return Object.fromEntries(names.map((name) => [name, amountOf(name)]));
  };
  return { requests: amountsOf("requests"), limits: amountsOf("limits") };
}

function definedIn(
  amounts: ContainerRequestsAndLimits["requests"] = {},
): ContainerRequestsAndLimits["requests"] {
  return Object.fromEntries(Object.entries(amounts).filter(([, amount]) => amount !== undefined));
}
