/** Proposes a service for each entry point, and decides which of them lead to applications. */

import { groupByKey } from "../../../../text/format/grouped.ts";
import { type InventoryCall, type InventoryService, withRequiredCallees } from "../../../applications.ts";
import { addGeneralNote, addNote } from "../../../notes/add.ts";
import type { Manifests } from "../manifests.ts";
import { addNoteOnObjects, type NamedObject, type WorkloadNoteRecorder } from "../objects.ts";
import type { WorkloadIndex } from "../workload-index.ts";
import { clusterDnsOf } from "./dns.ts";
import { type EntryPoint, entryPointsOf } from "./entry-points.ts";
import { istioAuthServers } from "./istio.ts";
import { imageBaseNameOf, isIngressController } from "./products.ts";
import type { ServiceGraph } from "./service-graph.ts";
import type { AuthServer } from "./traefik.ts";

export interface ProposedEntryPoint {
  readonly point: EntryPoint;
  readonly service: InventoryService;
  readonly backends: readonly InventoryService[];
  /** The ingress controller or gateway. */
  readonly front?: InventoryService;
}

export function addEntryPoints(
  graph: ServiceGraph,
  manifests: Manifests,
  index: WorkloadIndex,
  notes: WorkloadNoteRecorder,
): ProposedEntryPoint[] {
  const called = (name: string): NamedObject => ({ metadata: { name, namespace: undefined } });
  const dns = clusterDnsOf(graph, index);
  const entries = entryPointsOf(manifests, index).flatMap((point) => {
    const { metadata, suffix, controller, namesLast } = point;
    const backends = point.backends.flatMap((backend) => graph.serviceOf(backend) ?? []);
    if (backends.length < Math.max(1, point.backends.length))
      addNoteOnObjects(notes, "missing-backends", [point]);
    if (backends.length === 0) return [];
    const front = controller && graph.backends.of(controller.workloads, called("ingress-controller"));
    const calls = new Map<InventoryService, InventoryCall>();
    if (front) calls.set(front, { source: "controller", need: "required" });
    if (dns) calls.set(dns, { source: "DNS", need: "required" });
    for (const backend of backends) calls.set(backend, { source: "backend", need: "required" });
    const name = metadata.name.endsWith(`-${suffix}`) ? metadata.name : `${metadata.name}-${suffix}`;
    const service = graph.backends.add({ metadata: { ...metadata, name } }, [], {
      role: "entry",
      calls,
      namesLast,
    });
    return { point, service, backends, front };
  });
  const lacking = entries.filter(({ point, front }) => point.controller && !front);
  addNote(
    notes,
    "missing-controller",
    [...new Set(lacking.flatMap(({ point }) => point.controller?.name ?? []))].map((name) => ({ name })),
    { concerns: lacking.map(({ service }) => service) },
  );
  if (entries.length > 0 && dns === undefined)
    addGeneralNote(notes, "missing-dns", { concerns: entries.map(({ service }) => service) });
  return entries;
}

/**
 * Adds calls to an entry point, ahead of the calls to its backends. The backends must stay last, because a
 * scenario drops an entry point when the last callee in its list is removed.
 */
export function prependEntryPointCalls(
  { calls }: InventoryService,
  added: readonly (readonly [InventoryService, InventoryCall])[],
): void {
  const backends = [...calls].filter(([, { source }]) => source === "backend");
  for (const [callee, call] of added) if (!calls.has(callee)) calls.set(callee, call);
  for (const [callee, call] of backends) {
    calls.delete(callee);
    calls.set(callee, call);
  }
}

/** Makes each entry point call the servers that authenticate its requests. */
export function addAuthServerCalls(
  graph: ServiceGraph,
  entries: readonly ProposedEntryPoint[],
  { read }: Manifests,
  index: WorkloadIndex,
  notes: WorkloadNoteRecorder,
): void {
  const policies = istioAuthServers(read, index);
  const published = new Map(
    groupByKey(
      entries.flatMap((entry) => (entry.point.hosts ?? []).map((host) => ({ host, entry }))),
      ({ host }) => host,
    ),
  );
  const serversAt = (
    { url, namespace }: AuthServer,
    { point, front }: ProposedEntryPoint,
  ): InventoryService[] => {
    const [host] = url.replace(/^\w+:\/\/([^/]*@)?/, "").split(/[:/]/);
    const inside = graph.targetOf(
      graph.finder.resolve(host, namespace) ?? graph.finder.resolve(host, front?.namespace),
    );
    if (inside) return [inside];
    // The URL may use a public host name that is routed back into the cluster. The authentication servers are
    // then the backends of that host name's unauthenticated routes. If the URL has a variable such as
    // `$host`, the entry point's own host names are used.
    return (host.startsWith("$") ? (point.hosts ?? []) : [host])
      .flatMap((each) => published.get(each) ?? [])
      .flatMap(({ entry }) => (entry.point.authServers?.length ? [] : entry.backends));
  };
  const lacking = entries
    .filter((entry) => {
      const passed =
        policies.length === 0
          ? []
          : [...withRequiredCallees([entry.service])].flatMap(({ members }) => members);
      const guards = policies.filter(({ guarded }) => passed.some((id) => guarded.has(id)));
      const found = [...(entry.point.authServers ?? []), ...guards].map((server) => serversAt(server, entry));
      prependEntryPointCalls(
        entry.service,
        found.flat().map((server) => [server, { source: "authentication", need: "required" }]),
      );
      return found.some(({ length }) => length === 0);
    })
    .map(({ service }) => service);
  addNote(notes, "missing-authentication", lacking, { services: lacking });
}

/**
 * Returns the entry points that lead to applications, and marks the others as internal. Entry points of
 * telemetry and tools are kept only if none leads to an application.
 */
export function keepApplicationEntryPoints(
  graph: ServiceGraph,
  entries: readonly ProposedEntryPoint[],
): ProposedEntryPoint[] {
  const fronts = new Set(entries.flatMap(({ front }) => front ?? []));
  const isRouter = (backend: InventoryService): boolean => {
    const { manifest, mentions } = graph.workloadOf(backend);
    // An API gateway such as Kong that reads its routes from a ConfigMap counts as part of the application,
    // and not as a mere ingress controller.
    const hasOwnRoutes =
      /kong|apisix|traefik/.test(imageBaseNameOf(manifest)) &&
      mentions.some(({ isWholesale }) => isWholesale) &&
      [...withRequiredCallees([backend])].some(
        (callee) => graph.workloadOf(callee).purpose === "application",
      );
    return fronts.has(backend) || (isIngressController(manifest) && !hasOwnRoutes);
  };
  const routes = entries.filter(({ point, backends }) => point.controller || !backends.every(isRouter));
  const applications = routes.filter(({ backends }) =>
    backends
      .map((backend) => graph.workloadOf(backend))
      .some(
        ({ purpose, manifest }) =>
          purpose === "application" || purpose === "store" || isIngressController(manifest),
      ),
  );
  const kept = applications.length > 0 ? applications : routes;
  for (const { service } of entries) service.role = "internal";
  for (const { service } of kept) service.role = "entry";
  return kept;
}
