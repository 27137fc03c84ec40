/**
 * Assumes calls between services that an export cannot show, because the address is in an image, a service
 * registry or a Secret.
 */
import { groupByKey } from "../../../../text/format/grouped.ts";
import { type InventoryCall, type InventoryService, withRequiredCallees } from "../../../applications.ts";
import { podLabelsOf } from "../objects.ts";
import { carriesRequests } from "../software.ts";
import { type ProposedEntryPoint, prependEntryPointCalls } from "./entries.ts";
import { hasDataStoreImage } from "./products.ts";
import { canStoreTelemetry, isTelemetry } from "./purposes.ts";
import { CALLEES_PER_CALLER_MAX, type GraphWorkload, type ServiceGraph } from "./service-graph.ts";

/**
 * The maximum number of calls that are assumed in one cluster. More could make the imported scenario exceed
 * the size limits of a scenario file.
 */
const ASSUMED_MAX = 5000;

/**
 * Returns the services that an application might call: the applications and stores behind Kubernetes Services
 * that carry requests.
 */
export function possibleCallees(graph: ServiceGraph): InventoryService[] {
  return [...graph.targets(carriesRequests).keys()].filter((service) =>
    ["application", "store"].includes(graph.workloadOf(service).purpose),
  );
}

/**
 * Returns whether an entry point has a backend other than a database, cache or broker. An entry point that
 * only exposes a store is assumed to call no other service.
 */
export function hasApplicationBackend(graph: ServiceGraph, { backends }: ProposedEntryPoint): boolean {
  return backends.some((backend) => {
    const { purpose, manifest } = graph.workloadOf(backend);
    return (
      purpose !== "store" ||
      !(graph.backends.clusters.has(backend) || (hasDataStoreImage(manifest) && backend.calls.size === 0))
    );
  });
}

/**
 * Returns a predicate that tests whether `callers` require a service, directly or indirectly. A service also
 * counts as required if all its workloads belong to other required services.
 */
export function requiredServicePredicate(
  callers: readonly InventoryService[],
): (service: InventoryService) => boolean {
  const reached = new Set([...withRequiredCallees(callers)].flatMap(({ members }) => members));
  return ({ members }) => members.every((id) => reached.has(id));
}

/**
 * Adds assumed calls from each entry point to the services that no known call reaches. The candidates are the
 * services in the same Helm release as the entry point's backends. If a release is unknown, the candidates
 * are the services in the same namespace.
 */
export function addAssumedCalls(
  graph: ServiceGraph,
  entries: readonly ProposedEntryPoint[],
  webhooks: ReadonlySet<InventoryService>,
): void {
  const isReached = requiredServicePredicate(entries.map(({ service }) => service));
  const ofTelemetry = new Set(
    graph.backends.services.flatMap((caller) => {
      const isMonitoring = caller.members.length > 0 && isTelemetry(graph.workloadOf(caller));
      return [...caller.calls].flatMap(([callee, { need }]) =>
        isMonitoring || need === "optional" ? callee : [],
      );
    }),
  );
  const eligible = possibleCallees(graph)
    .map((service) => ({ service, workload: graph.workloadOf(service) }))
    .filter(({ service }) => !webhooks.has(service))
    .filter(
      ({ service, workload }) =>
        !ofTelemetry.has(service) || (workload.purpose === "store" && !canStoreTelemetry(workload)),
    )
    .sort((a, b) => Number(b.workload.purpose === "store") - Number(a.workload.purpose === "store"));
  const candidates = eligible.filter(({ service }) => !isReached(service));
  const inNamespace = new Map(groupByKey(candidates, ({ service }) => service.namespace));
  const inRelease = new Map(groupByKey(candidates, ({ workload }) => helmReleaseOf(workload)));
  const published = new Set(
    entries.flatMap(({ backends }) =>
      backends.flatMap((backend) => helmReleaseOf(graph.workloadOf(backend)) ?? []),
    ),
  );
  for (const [namespace, same] of groupByKey(eligible, ({ service }) => service.namespace))
    if (same.length > 1 && inNamespace.has(namespace)) assignApplications(same, published);
  const calleesOf = ({ backends }: ProposedEntryPoint): [InventoryService, string][] => {
    const sources = new Map<InventoryService, string>();
    for (const caller of withRequiredCallees(backends)) {
      const own = graph.workloadOf(caller);
      const [release, isBackend] = [helmReleaseOf(own), backends.includes(caller)];
      const hidesSettings = mayHideAddresses(own);
      if (!isBackend && !hidesSettings) continue;
      for (const { service, workload } of inNamespace.get(caller.namespace) ?? []) {
        const other = helmReleaseOf(workload);
        // A database is often installed as a separate Helm release, and the application reads its address
        // from a Secret that the import cannot read. A data store therefore counts as a possible callee,
        // unless its release has an entry point.
        const isHidden = hidesSettings && workload.purpose === "store" && !published.has(other ?? "");
        if (isHidden || (isBackend && (release === undefined || other === undefined)))
          sources.set(service, "same namespace");
      }
      for (const { service, workload } of (release && inRelease.get(release)) || []) {
        // A missing namespace matches any other, because `helm template` writes the namespace into only some
        // objects.
        const [a, b] = [own, workload].map(({ manifest }) => manifest.metadata.namespace);
        if (!a || !b || a === b) sources.set(service, "same release");
      }
    }
    return [...sources].slice(0, CALLEES_PER_CALLER_MAX);
  };
  const [found, narrowers] = [entries.map(calleesOf), graph.targets(carriesRequests)];
  const most =
    found.flat().length > ASSUMED_MAX ? Math.ceil(ASSUMED_MAX / entries.length) : CALLEES_PER_CALLER_MAX;
  entries.forEach(({ service }, i) => {
    const calls = found[i]
      .slice(0, most)
      .map(([callee, source]): [InventoryService, InventoryCall] => [
        narrowers.get(callee)?.() ?? callee,
        { source, need: "assumed" },
      ]);
    prependEntryPointCalls(service, calls);
  });
}

function mayHideAddresses({ purpose, usesSecret, lacksConfigMap }: GraphWorkload): boolean {
  return purpose === "application" && (usesSecret || lacksConfigMap);
}

/**
 * Sets `applications` on each service in one namespace. An application is a group of services that share a
 * Helm release, as in `addAssumedCalls`. If the user later names an entry point, the scenario uses these
 * groups to assume which services it calls. `published` holds the releases that already have an entry point.
 */
function assignApplications(
  members: readonly { service: InventoryService; workload: GraphWorkload }[],
  published: ReadonlySet<string>,
): void {
  const { namespace } = members[0].service;
  const nameOf = (workload: GraphWorkload): string => {
    const release = helmReleaseOf(workload);
    return release === undefined || release === namespace ? namespace : `${namespace}-${release}`;
  };
  const workloads = members.map(({ workload }) => workload);
  const [all, hiding] = [workloads, workloads.filter(mayHideAddresses)].map((some) => [
    ...new Set(some.map(nameOf)),
  ]);
  for (const { service, workload } of members) {
    const release = helmReleaseOf(workload);
    const mayBeHidden = workload.purpose === "store" && !published.has(release ?? "");
    const others = release === undefined ? all : mayBeHidden ? hiding : [];
    service.applications = [...new Set([nameOf(workload), ...others])].slice(0, CALLEES_PER_CALLER_MAX);
  }
}

export function helmReleaseOf({ manifest }: GraphWorkload): string | undefined {
  const labels = podLabelsOf(manifest);
  // On an operator's pods, the instance label names the operator's resource and not a Helm release, so it is
  // ignored.
  if (manifest.operated || manifest.isDerived) return undefined;
  return labels["app.kubernetes.io/instance"] || labels.release || undefined;
}
