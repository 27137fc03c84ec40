/**
 * Builds the call graph of a cluster's services, from each entry point to every service that its requests
 * pass through.
 */

import type {
  InventoryApplications,
  InventoryService,
  ObservedCall,
  ServiceEndpoint,
} from "../../../applications.ts";
import { addGeneralNote } from "../../../notes/add.ts";
import type { RunningWorkload } from "../controllers.ts";
import type { Manifests } from "../manifests.ts";
import type { ServiceManifest } from "../network-schemas.ts";
import { namespaceOf, type WorkloadNoteRecorder } from "../objects.ts";
import type { WorkloadIndex } from "../workload-index.ts";
import { addAssumedCalls, hasApplicationBackend } from "./assumed-calls.ts";
import { addInternalDnsCalls } from "./dns.ts";
import { addAuthServerCalls, addEntryPoints, keepApplicationEntryPoints } from "./entries.ts";
import { noteMissingCalls } from "./missing-calls.ts";
import { addObservedCalls } from "./observed.ts";
import { ServiceGraph } from "./service-graph.ts";
import { webhooksByWorkload } from "./webhooks.ts";

export function buildRequestPaths(
  manifests: Manifests,
  running: readonly RunningWorkload[],
  index: WorkloadIndex,
  observed: readonly ObservedCall[],
  notes: WorkloadNoteRecorder,
): Omit<InventoryApplications, "workloads" | "rook"> {
  const graph = new ServiceGraph(manifests, running, index, notes);
  const { services } = graph.backends;
  const proposed = addEntryPoints(graph, manifests, index, notes);
  graph.addInferredCalls();
  addAuthServerCalls(graph, proposed, manifests, index, notes);
  const webhooks = webhooksByWorkload(manifests.read, index, (identity) => graph.serviceOf(identity), notes);
  for (const [id, creator] of graph.backends.creators) {
    const operator = graph.backends.of([creator], index.workloads[creator]) as InventoryService;
    webhooks.set(id, [...new Set(webhooks.get(id)).add(operator)]);
  }
  const entries = keepApplicationEntryPoints(graph, proposed);
  if (entries.length === 0 && index.workloads.length > 1) addGeneralNote(notes, "no-entry-point");
  const applications = entries.filter((entry) => hasApplicationBackend(graph, entry));
  // A call is assumed only to a service that no known call reaches. Assumed calls are added before the
  // observed ones. Otherwise, a call observed behind one entry point would suppress an assumed call from
  // another entry point.
  addAssumedCalls(graph, applications, new Set([...webhooks.values()].flat()));
  addObservedCalls(graph, manifests, proposed, observed);
  demoteAlternatives(services);
  noteMissingCalls(
    graph,
    applications.map(({ service }) => service),
    notes,
  );
  if (notes.keepsLiveState) addInternalDnsCalls(graph, index, [...webhooks.values()].flat());
  return {
    services,
    webhooks,
    serviceOfWorkload: (id) => graph.backends.of([id], index.workloads[id]),
    endpoints: manifests.services.map((service) => endpointOf(service, graph)),
  };
}

function endpointOf(service: ServiceManifest, graph: ServiceGraph): ServiceEndpoint {
  const { metadata, spec, status } = service;
  const balanced = status?.loadBalancer.ingress.map(({ ip }) => ip);
  const addresses = [spec?.clusterIP, spec?.clusterIPs, spec?.externalIPs, spec?.loadBalancerIP, balanced];
  return {
    name: metadata.name,
    namespace: namespaceOf(metadata),
    clusterIp: spec?.clusterIP,
    addresses: addresses.flat().flatMap((address) => address || []),
    workloads: () => graph.backends.behind(service),
  };
}

/**
 * Marks the service of a single workload as internal if the workload shares a Kubernetes Service with other
 * workloads, and nothing calls that workload individually.
 */
function demoteAlternatives(services: readonly InventoryService[]): void {
  const shared = new Set(services.flatMap(({ members }) => (members.length > 1 ? members : [])));
  const called = new Set(services.flatMap(({ calls }) => [...calls.keys()]));
  for (const service of services)
    if (service.members.length === 1 && shared.has(service.members[0]) && !called.has(service))
      service.role = "internal";
}
