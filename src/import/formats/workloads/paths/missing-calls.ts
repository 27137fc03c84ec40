/** Notes the places where the graph may lack a call, or rests on an assumed one. */
import { ASSUMED_CALLS } from "../../../../scenario/schema/gaps.ts";
import { grouped } from "../../../../text/format/grouped.ts";
import { type InventoryService, withCallees } from "../../../applications.ts";
import { addNote } from "../../../inventory.ts";
import { noteOn, type WorkloadNotes } from "../objects.ts";
import { possibleCallees, requiredBy } from "./assumed-calls.ts";
import { hasStoreImage } from "./products.ts";
import { CALLS_MAX, type GraphWorkload, type ServiceGraph } from "./service-graph.ts";

export function noteMissingCalls(
  graph: ServiceGraph,
  entries: readonly InventoryService[],
  notes: WorkloadNotes,
): void {
  const { services } = graph.backends;
  const callersWith = (wanted: string): InventoryService[] =>
    services.filter(({ calls }) => [...calls.values()].some(({ need }) => need === wanted));
  addNote(
    notes,
    "check",
    [callersWith("assumed"), "entry point"],
    (subject) =>
      `Assumed calls from ${subject} to nearby Services that no setting names. Set each to "required" or "optional", or import observed calls.`,
    { id: "assumed-calls", services: callersWith("assumed"), key: ASSUMED_CALLS },
  );
  addNote(
    notes,
    "assumed",
    [callersWith("optional"), "service"],
    (subject) =>
      `The calls of ${subject} that carry traces, metrics or logs are optional. If requests fail without one, set it to "required".`,
    { id: "optional-telemetry", services: callersWith("optional"), key: "calls" },
  );
  noteOn(
    notes,
    [...graph.unserved.keys()],
    "Service",
    (subject) => `Workloads call ${subject} with no pods in the files. Those calls never fail.`,
    "check",
    {
      id: "services-without-pods",
      affects: [...graph.unserved.values()].flatMap((callers) => [...callers]),
      key: "calls",
      remedy: OUTSIDE_REMEDY,
    },
  );
  const reached = withCallees(entries.length > 0 ? entries : services);
  const note = (
    id: string,
    applies: (workload: GraphWorkload) => boolean,
    why: string,
    remedy = CALL_REMEDY,
  ): void => {
    const concerned = ({ members }: InventoryService): GraphWorkload[] =>
      members
        .map((member) => graph.workloads[member])
        .filter((each) => applies(each) && each.purpose !== "tool" && !hasStoreImage(each.manifest));
    const callers = services.filter((service) => graph.isCaller(service) && concerned(service).length > 0);
    // The terminal names only what an entry point needs.
    for (const [isReached, same] of grouped(callers, (caller) => reached.has(caller)))
      noteOn(
        notes,
        [...new Set(same.flatMap(concerned))].map(({ manifest }) => manifest),
        "workload",
        (subject) => `Calls of ${subject} may be missing, because ${why}.`,
        isReached ? "check" : "assumed",
        { id, services: same, key: "calls", remedy },
      );
  };
  note(
    "settings-in-secrets",
    ({ usesSecret }) => usesSecret,
    "some settings come from a Secret, which is never read",
  );
  note("missing-configmaps", ({ lacksConfigMap }) => lacksConfigMap, "a ConfigMap is not in the files");
  note(
    "outside-stores",
    ({ usesOutsideStore }) => usesOutsideStore,
    "a variable names a store that is not in the files",
    OUTSIDE_REMEDY,
  );
  note(
    "too-many-addresses",
    ({ isDirectory }) => isDirectory,
    `settings that name over ${CALLS_MAX} Services are ignored`,
  );
  noteUncalled(graph, entries, notes);
  // Calls are assumed only for entry points, which a user can also declare or leave out.
  const required = withCallees(entries);
  const outside = grouped(possibleCallees(graph), ({ namespace }) => namespace)
    .flatMap(([, same]) => (same.length > 1 && !same.some((each) => required.has(each)) ? same : []))
    .filter((service) => graph.workloadOf(service).purpose === "application");
  addNote(
    notes,
    "assumed",
    [outside, "service"],
    (subject) => `No entry point leads to ${subject}, so no calls are assumed for addresses in images.`,
    { id: "hidden-calls", services: outside, key: "calls", remedy: CALL_REMEDY },
  );
}

const CALL_REMEDY = 'Add each missing call under "calls", or import observed calls and then accept this gap.';
const OUTSIDE_REMEDY = 'Describe the callee under "services", and add the call.';

/** Notes the stores and services that an entry point does not require, although it might. */
function noteUncalled(graph: ServiceGraph, entries: readonly InventoryService[], notes: WorkloadNotes): void {
  const isStore = (service: InventoryService): boolean =>
    service.members.length > 0 && !service.role && graph.workloadOf(service).purpose === "store";
  const { services } = graph.backends;
  const isReached = requiredBy(
    entries.length > 0 ? entries : services.flatMap(({ calls }) => [...calls.keys()]),
  );
  const unreached = services.filter((service) => isStore(service) && !isReached(service));
  addNote(
    notes,
    entries.length > 0 ? "check" : "assumed",
    [unreached, "store"],
    (subject) => `No entry point reaches ${subject}, so a call may be missing.`,
    {
      id: "unreached-stores",
      affects: entries.length > 0 ? entries : undefined,
      callees: unreached,
      remedy: CALL_REMEDY,
    },
  );
  // These are the stores that only another entry point requires, and the other services that none does.
  const nearby = new Map(
    grouped(
      possibleCallees(graph).filter((service) => isStore(service) === isReached(service)),
      ({ namespace }) => namespace,
    ),
  );
  const uncalled = new Set<InventoryService>();
  const affects = entries.filter((entry) => {
    const isRequired = requiredBy([entry]);
    const others = (nearby.get(entry.namespace) ?? []).filter((service) => !isRequired(service));
    for (const service of others) uncalled.add(service);
    return others.length > 0;
  });
  addNote(
    notes,
    "assumed",
    [[...uncalled], "service"],
    (subject) =>
      `Not every entry point of the namespace reaches ${subject}. If an image has the address built in, add the call.`,
    { id: "unreached-neighbors", affects, callees: [...uncalled] },
  );
}
