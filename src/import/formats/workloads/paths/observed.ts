/**
 * Matches observed calls to the services of a cluster. An observed call can add a call or confirm an inferred
 * one, but never removes one.
 */
import { groupByKey } from "../../../../text/format/grouped.ts";
import {
  type CallEndpoint,
  type InventoryService,
  type ObservedCall,
  withRequiredCallees,
} from "../../../applications.ts";
import type { Manifests } from "../manifests.ts";
import { type NamedObject, podLabelsOf } from "../objects.ts";
import type { WorkloadManifest } from "../schemas.ts";
import { servicesNamedBy } from "./addresses.ts";
import type { ProposedEntryPoint } from "./entries.ts";
import { dependencyStrength } from "./purposes.ts";
import { addCall, type ServiceGraph } from "./service-graph.ts";

/**
 * A Service or workload that can be the caller or callee of an observed call, with one name that telemetry
 * may use for it.
 */
interface KnownParty extends NamedObject {
  readonly name: string;
  readonly members: () => readonly number[];
  readonly service: () => InventoryService | undefined;
}

const SOURCE = "observed";

/**
 * Adds the `observed` calls to `graph`, and sets `isMatched` on the callers and callees that were found in
 * the cluster.
 */
export function addObservedCalls(
  graph: ServiceGraph,
  { services }: Manifests,
  entries: readonly ProposedEntryPoint[],
  observed: readonly ObservedCall[],
): void {
  if (observed.length === 0) return;
  const ofWorkloads = (namesOf: (workload: WorkloadManifest) => string[]): KnownParty[] =>
    graph.workloads.flatMap(({ manifest }, id) =>
      namesOf(manifest).map((name) => ({
        name,
        metadata: manifest.metadata,
        members: () => [id],
        service: () => graph.backends.of([id], manifest),
      })),
    );
  const [byService, byWorkload, byAlias] = [
    services.map(
      (each): KnownParty => ({
        name: each.metadata.name,
        metadata: each.metadata,
        members: () => graph.backends.behind(each),
        service: () => graph.serviceOf(each.metadata),
      }),
    ),
    ofWorkloads(({ metadata }) => [metadata.name]),
    ofWorkloads(aliasesOf),
  ].map((parties) => new Map(groupByKey(parties, ({ name }) => comparable(name))));
  const memberships = graph.backends.services
    .filter((service) => graph.isCaller(service))
    .flatMap((service) => service.members.map((id) => ({ id, service })));
  const servicesOf = new Map(groupByKey(memberships, ({ id }) => id));
  // The observed calls from an ingress controller are skipped. The controller serves many routes, and each
  // route needs only its own backends.
  const routers = new Set(entries.flatMap(({ front }) => front?.members ?? []));
  for (const { caller, callee } of observed) {
    const [callers, callees] = [
      matches(caller, [byWorkload, byService, byAlias]),
      matches(callee, [byService, byWorkload, byAlias]),
    ];
    caller.isMatched ||= callers.length > 0;
    callee.isMatched ||= callees.length > 0 && callers.length === 0;
    for (const [from, to] of pairsOf(callers, callees)) {
      const target = to.service();
      if (target === undefined) continue;
      callee.isMatched = true;
      for (const id of from
        .members()
        .filter((member) => !routers.has(member) && !target.members.includes(member))) {
        const need = dependencyStrength(graph.workloads[id], graph.workloadOf(target), { setting: "" });
        for (const { service } of servicesOf.get(id) ?? []) {
          const known = service.calls.get(target);
          if (known === undefined && need) addCall(service, target, { source: SOURCE, need });
          else if (known && !known.source.endsWith(SOURCE))
            service.calls.set(target, { ...known, source: `${known.source}, ${SOURCE}` });
        }
      }
    }
  }
  for (const { service, backends } of entries)
    for (const callee of withRequiredCallees(backends))
      if (service.calls.has(callee)) addCall(service, callee, { source: SOURCE, need: "required" });
}

function aliasesOf(workload: WorkloadManifest): string[] {
  const labels = podLabelsOf(workload);
  const stated = workload.spec.template.spec.containers
    .flatMap(({ env }) => env)
    .map(({ name, value }) => {
      if (name === "OTEL_RESOURCE_ATTRIBUTES") return /(?:^|,)service\.name=([^,]+)/.exec(value)?.[1];
      return /^((OTEL|JAEGER)_SERVICE|SPRING_APPLICATION)_NAME$/.test(name) ? value : undefined;
    });
  const names = [
    ...stated,
    labels.app,
    labels["app.kubernetes.io/name"],
    labels["app.kubernetes.io/component"],
  ];
  return [...new Set(names.flatMap((name) => name || []))];
}

function comparable(name: string): string {
  return name.toLowerCase().replaceAll(/[-_ ]/g, "");
}

/**
 * Returns the Services or workloads that a name such as `web`, `shop/web` or `web.shop.svc:80` denotes, from
 * the first of `indexes` that has a match.
 */
function matches(
  { name, namespace }: CallEndpoint,
  indexes: readonly ReadonlyMap<string, KnownParty[]>[],
): KnownParty[] {
  const [host, prefix] = name.replace(/:\d+$/, "").split("/").reverse();
  for (const reading of [{ name: host, namespace: prefix }, ...servicesNamedBy(host)])
    for (const index of indexes) {
      const wanted = reading.namespace ?? prefix ?? namespace;
      const found = index
        .get(comparable(reading.name))
        ?.filter(({ metadata }) => !wanted || (metadata.namespace || wanted) === wanted);
      if (found?.length) return found;
    }
  return [];
}

/**
 * Pairs each candidate caller with the candidate callees in its namespace. If that gives no pairs and all
 * callees are in one namespace, every caller is paired with every callee. If it gives no pairs and the
 * callees are in several namespaces, the call stays unmatched.
 */
function pairsOf(callers: readonly KnownParty[], callees: readonly KnownParty[]): [KnownParty, KnownParty][] {
  const inNamespace = new Map(groupByKey(callees, ({ metadata }) => metadata.namespace));
  const local = callers.flatMap((from) =>
    (inNamespace.get(from.metadata.namespace) ?? []).map((to): [KnownParty, KnownParty] => [from, to]),
  );
  if (local.length > 0 || inNamespace.size > 1) return local;
  return callers.flatMap((from) => callees.map((to): [KnownParty, KnownParty] => [from, to]));
}
