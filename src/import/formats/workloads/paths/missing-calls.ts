/**
 * Tells the user where the graph of calls between services may be incomplete, or rests on an assumed call.
 */

import { groupByKey } from "../../../../text/format/grouped.ts";
import { type InventoryService, isEntryPoint, withRequiredCallees } from "../../../applications.ts";
import { addNote } from "../../../notes/add.ts";
import { addNoteOnObjects, type NamedObject, type WorkloadNoteRecorder } from "../objects.ts";
import { carriesRequests } from "../software.ts";
import { helmReleaseOf, possibleCallees, requiredServicePredicate } from "./assumed-calls.ts";
import { hasDataStoreImage } from "./products.ts";
import { CALLEES_PER_CALLER_MAX, type GraphWorkload, type ServiceGraph } from "./service-graph.ts";

export function noteMissingCalls(
  graph: ServiceGraph,
  entries: readonly InventoryService[],
  notes: WorkloadNoteRecorder,
): void {
  const { services } = graph.backends;
  const callersWith = (wanted: string): InventoryService[] =>
    services.filter(({ calls }) => [...calls.values()].some(({ need }) => need === wanted));
  for (const [isEntry, callers] of groupByKey(callersWith("assumed"), isEntryPoint))
    addNote(notes, isEntry ? "assumed-calls" : "gateway-routes", callers, { services: callers });
  addNote(notes, "optional-telemetry", callersWith("optional"), { services: callersWith("optional") });
  addNoteOnObjects(notes, "services-without-pods", [...graph.unserved.keys()], {
    concerns: [...graph.unserved.values()].flatMap((callers) => [...callers]),
  });
  const reached = withRequiredCallees(entries.length > 0 ? entries : services);
  const lacking = (applies: (workload: GraphWorkload) => boolean): CallersWithGap[] =>
    callersWithGap(graph, reached, applies);
  for (const { manifests, ...options } of lacking(({ usesSecret }) => usesSecret))
    addNoteOnObjects(notes, "settings-in-secrets", manifests, options);
  for (const { manifests, ...options } of lacking(({ lacksConfigMap }) => lacksConfigMap))
    addNoteOnObjects(notes, "missing-configmaps", manifests, options);
  for (const { manifests, ...options } of lacking(({ usesOutsideStore }) => usesOutsideStore))
    addNoteOnObjects(notes, "outside-stores", manifests, options);
  for (const { manifests, ...options } of lacking(({ isDirectory }) => isDirectory))
    addNoteOnObjects(notes, "too-many-addresses", manifests, {
      ...options,
      details: { limit: CALLEES_PER_CALLER_MAX },
    });
  noteUncalled(graph, entries, notes);
  noteWorkers(graph, entries, notes);
  // Calls are assumed only from entry points. Applications in a namespace that no entry point reaches may
  // call each other unseen, so the user gets a note about them.
  const required = withRequiredCallees(entries);
  const outside = groupByKey(possibleCallees(graph), ({ namespace }) => namespace)
    .flatMap(([, same]) => (same.length > 1 && !same.some((each) => required.has(each)) ? same : []))
    .filter((service) => graph.workloadOf(service).purpose === "application");
  addNote(notes, "hidden-calls", outside, { services: outside });
}

/**
 * The services for which the import may have missed calls, with the workloads whose settings it could not
 * fully read.
 */
interface CallersWithGap {
  readonly services: readonly InventoryService[];
  readonly manifests: readonly NamedObject[];
  /** Whether an entry point needs these services. Only then does the import print a warning. */
  readonly isWarning: boolean;
}

/**
 * Finds the services that call other services and have a workload for which `applies` is true. Splits them
 * into those that are in `reached` and those that are not.
 */
function callersWithGap(
  graph: ServiceGraph,
  reached: ReadonlySet<InventoryService>,
  applies: (workload: GraphWorkload) => boolean,
): CallersWithGap[] {
  const concerned = ({ members }: InventoryService): GraphWorkload[] =>
    members
      .map((member) => graph.workloads[member])
      .filter((each) => applies(each) && each.purpose !== "tool" && !hasDataStoreImage(each.manifest));
  const callers = graph.backends.services.filter(
    (service) => graph.isCaller(service) && concerned(service).length > 0,
  );
  return groupByKey(callers, (caller) => reached.has(caller)).map(([isWarning, services]) => ({
    services,
    manifests: [...new Set(services.flatMap(concerned))].map(({ manifest }) => manifest),
    isWarning,
  }));
}

/**
 * Adds notes about the stores and other services that an entry point may need, although no call to them was
 * found.
 */
function noteUncalled(
  graph: ServiceGraph,
  entries: readonly InventoryService[],
  notes: WorkloadNoteRecorder,
): void {
  const isStore = (service: InventoryService): boolean =>
    service.members.length > 0 && !service.role && graph.workloadOf(service).purpose === "store";
  const { services } = graph.backends;
  const isReached = requiredServicePredicate(
    entries.length > 0 ? entries : services.flatMap(({ calls }) => [...calls.keys()]),
  );
  const unreached = services.filter((service) => isStore(service) && !isReached(service));
  addNote(notes, "unreached-stores", unreached, {
    isWarning: entries.length > 0,
    concerns: entries.length > 0 ? entries : undefined,
    callees: unreached,
  });
  // The import may have missed an entry point's calls to two kinds of service. The first is a data store that
  // only other entry points use. The second is a service that is not a data store and that no entry point
  // uses.
  const nearby = new Map(
    groupByKey(
      possibleCallees(graph).filter((service) => isStore(service) === isReached(service)),
      ({ namespace }) => namespace,
    ),
  );
  const uncalled = new Set<InventoryService>();
  const affects = entries.filter((entry) => {
    const isRequired = requiredServicePredicate([entry]);
    const others = (nearby.get(entry.namespace) ?? []).filter((service) => !isRequired(service));
    for (const service of others) uncalled.add(service);
    return others.length > 0;
  });
  addNote(notes, "unreached-neighbors", [...uncalled], { concerns: affects, callees: [...uncalled] });
}

/**
 * Adds a note about background workers: workloads without a Service whose Helm release also has a workload
 * that serves requests.
 */
function noteWorkers(
  graph: ServiceGraph,
  entries: readonly InventoryService[],
  notes: WorkloadNoteRecorder,
): void {
  const keyOf = (service: InventoryService): string | undefined => {
    const release = helmReleaseOf(graph.workloadOf(service));
    return release && `${service.namespace}/${release}`;
  };
  const served = possibleCallees(graph);
  const serving = new Set([...graph.targets(carriesRequests).keys()].flatMap(({ members }) => members));
  const releases = new Set(served.map(keyOf));
  const workers = graph.backends.services.filter((service) => {
    if (service.members.length !== 1 || service.namesLast || serving.has(service.members[0])) return false;
    const { purpose, manifest } = graph.workloadOf(service);
    return (
      purpose === "application" &&
      manifest.kind !== "DaemonSet" &&
      keyOf(service) &&
      releases.has(keyOf(service))
    );
  });
  const withWorkers = new Set(workers.map(keyOf));
  const siblings = served.filter((service) => withWorkers.has(keyOf(service)));
  const affected = entries.filter((entry) =>
    [...withRequiredCallees([entry])].some((each) => siblings.includes(each)),
  );
  addNote(notes, "workers-without-services", workers, {
    isWarning: affected.length > 0,
    concerns: [...affected, ...siblings],
    callees: workers,
  });
}
