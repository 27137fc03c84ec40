/** Compiles services, with their quorums, dependencies and SLOs. */

import { cyclesOf } from "../../../kernel/cycles.ts";
import type { Quorum } from "../../../model/quorums.ts";
import type { ComponentRef, Service, ServiceRequirement } from "../../../model/services.ts";
import type { ComponentReference } from "../../schema/reference.ts";
import type { ServiceSpec } from "../../schema/services.ts";
import type { Compilation } from "../compilation.ts";
import type { Copy } from "../copies.ts";
import { withSupplies } from "../domains/supplied-locations.ts";
import { addFailureProcesses } from "../failures/processes.ts";
import { copiesOfGroup, groupNameForService } from "../groups.ts";
import { checkChainDepth } from "../limits.ts";
import type { ComponentKind, ScenarioNameTable } from "../names.ts";
import { groupIndicesBy } from "../positions-by.ts";
import { reachableFrom } from "../reach.ts";
import { withAssumedCalls } from "./applications.ts";
import { compileServiceCalls, needsAllListedServices, withCallsAsRequirements } from "./calls.ts";
import { compileObjectives } from "./objectives.ts";
import {
  type ComponentLookup,
  compileServiceData,
  primaryAndStandbysOf,
  withFailoverApiDependency,
} from "./service-data.ts";

/** One of the services that a scenario entry creates. An entry with a `count` creates several. */
interface ExpandedService extends Copy {
  readonly spec: ServiceSpec;
}

/** A quorum as a service declares it. `called` is its name under the service's scenario key `quorum`. */
interface DeclaredQuorum {
  readonly service: ExpandedService;
  readonly called: string;
  readonly spec: NonNullable<ServiceSpec["quorum"]>[string];
}

function expandServices({ scenario: { services = {} }, copies }: Compilation): ExpandedService[] {
  return copies.services.map((service) => ({ ...service, spec: services[service.key] }));
}

/** Returns the names of all services, in the order of their indices. */
export function serviceNames(compilation: Compilation): string[] {
  return compilation.copies.services.map(({ name }) => name);
}

/** Adds all quorums and services. Call this after the names of hosts and instances have been registered. */
export function addServices(compilation: Compilation): void {
  const { names } = compilation;
  const expanded = expandServices(compilation);
  for (const [i, { name }] of expanded.entries()) names.add("service", name, [i]);
  for (const [key, indices] of groupIndicesBy(expanded, (service) => service.key))
    names.add("service", key, indices);
  const declaredQuorums = expanded.flatMap((service) =>
    Object.entries(service.spec.quorum ?? {}).map(([called, spec]) => ({ service, called, spec })),
  );
  const quorums = compileQuorums(compilation, declaredQuorums);
  const declared = expanded.map((service, index) =>
    names.within(service.place, () => compileService(compilation, service, index, declaredQuorums)),
  );
  const services = withCallsAsRequirements(
    compilation,
    withAssumedCalls(
      declared,
      expanded.map(({ spec }) => spec.application),
    ),
  );
  const needed = services.map(({ terms }) => terms.flatMap(({ parts }) => servicesAmong(parts)));
  const withData = new Set(compilation.data.map(({ service }) => service));
  // The services that a failover needs are included in the check for circular dependencies, but not in
  // `hasData` below.
  const locks = new Map(
    compilation.data.map(({ service, failover }) => [service, servicesAmong(failover.needs)]),
  );
  const next = (service: number) => [...needed[service], ...(locks.get(service) ?? [])];
  checkChainDepth(expanded.length, next, (service) => ["services", expanded[service].key]);
  const circular = new Set(cyclesOf(expanded.map((_, service) => next(service))).flat());
  expanded.forEach(({ key, spec }, service) => {
    if (circular.has(service) || next(service).includes(service))
      compilation.report(
        ["services", key, spec.needs === undefined ? "primary" : "needs"],
        "circular dependency: the service needs itself, directly or indirectly",
      );
  });
  const dependsOn = (service: number, other: number): boolean =>
    [...reachableFrom([service], next)].includes(other);
  for (const [i, data] of compilation.data.entries())
    compilation.data[i] = withFailoverApiDependency(compilation, data, dependsOn);
  compilation.quorums.push(...quorums);
  const hasData = (service: number): boolean =>
    withData.size > 0 &&
    [...reachableFrom([service], (each) => needed[each])].some((each) => withData.has(each));
  compilation.services.push(
    ...services.map((service, i): Service => (hasData(i) ? { ...service, hasData: true } : service)),
  );
  expanded.forEach(({ key, spec: { failures = {}, coldStandby } }, service) => {
    for (const [name, { tested }] of Object.entries(failures))
      if (tested !== undefined && !coldStandby)
        compilation.report(
          ["services", key, "failures", name, "tested"],
          '"tested" applies only to a standby service; specify coldStandby: true, or use "noticed" instead',
          true,
        );
    addFailureProcesses(compilation, "service", service, key, { failures }, ["services", key]);
  });
}

/** Compiles the quorums, and registers their names. */
function compileQuorums(compilation: Compilation, declaredQuorums: readonly DeclaredQuorum[]): Quorum[] {
  const { names } = compilation;
  const managementPlanes = new Set(
    Object.values(compilation.scenario.clusters).map(
      (cluster) => cluster.isSelfManaged && cluster.management,
    ),
  );
  const uses = (called: string) => declaredQuorums.filter((quorum) => quorum.called === called).length;
  return declaredQuorums.map(({ service, called, spec }, i): Quorum => {
    const path = ["services", service.key, "quorum", called];
    const isOnly = Object.keys(service.spec.quorum ?? {}).length === 1;
    const name = uses(called) === 1 ? called : isOnly ? service.name : `${service.name} ${called}`;
    const members = spec.members.flatMap(
      (reference) =>
        names.within(service.place, () =>
          names.parts(
            scopedToService(compilation, service, reference),
            memberKinds(names, reference),
            MEMBER_KINDS_TEXT,
          ),
        )?.parts ?? [],
    );
    if (new Set(members.map(({ kind, index }) => `${kind} ${index}`)).size < members.length)
      compilation.report(path, "a member is listed twice");
    // Register the quorum's name so that the scenario can refer to it. The quorum of a platform's built-in
    // management service is named automatically, so its name may clash with one of the user's hosts,
    // instances or domains. In that case the quorum is still created, but its name is not registered.
    if (!managementPlanes.has(service.key) || !names.has(name, ["host", "instance", "domain"]))
      names.add("quorum", name, [i]);
    const { rebuild } = service.spec;
    return {
      name,
      members: members.map((member) => withSupplies(compilation, member)),
      ...spec.times,
      ...(rebuild && { restore: rebuild }),
      ...(spec.isStacked && { isStacked: true }),
      ...(spec.hangsWithHost && { hangsWithHost: true }),
    };
  });
}

/** Compiles the service with number `index`, and adds its data to the compilation. */
function compileService(
  compilation: Compilation,
  current: ExpandedService,
  index: number,
  declaredQuorums: readonly DeclaredQuorum[],
): Service {
  const { names } = compilation;
  const quorumTerms = declaredQuorums.flatMap(({ service }, i): ServiceRequirement[] =>
    service === current ? [{ need: 1, parts: [{ kind: "quorum", index: i }] }] : [],
  );
  const { needs = [], quorum, primary, coldStandby, role } = current.spec;
  const partsNamed: ComponentLookup = ({ name, path }, kinds, kindsText) =>
    names.parts(
      scopedToService(compilation, current, { names: [name], path }),
      kinds,
      kindsText,
      current.key,
      false,
    )?.parts ?? [];
  const members = primaryAndStandbysOf(compilation, current.key, current.spec, partsNamed);
  const terms = [
    ...quorumTerms,
    ...(members.length > 0 ? [{ need: 1, parts: members }] : []),
    ...mergeServiceTerms(needs.flatMap((reference) => termOf(compilation, current, reference))),
  ];
  const data = compileServiceData(compilation, index, current.spec, { members, terms }, partsNamed);
  if (data !== undefined) compilation.data.push(data);
  const calls = compileServiceCalls(compilation, current.key, current.spec);
  if (
    needs.length === 0 &&
    calls.every(({ isOptional }) => isOptional) &&
    quorum === undefined &&
    primary === undefined
  )
    compilation.report(
      ["services", current.key],
      "the service has no dependencies; specify them, as in {needs: 80% of worker} or {quorum: {etcd: control-plane}}",
    );
  return {
    name: current.name,
    ...compileObjectives(compilation, current.key, current.spec.objective),
    ...(current.name !== current.key && { oneOf: current.key }),
    ...(coldStandby && { isStandby: true }),
    ...(role && { role }),
    ...(calls.length > 0 && { calls }),
    terms,
  };
}

/**
 * Returns the services of the model, with `failsItself` set on those that have failure modes of their own.
 * Call this after all failure modes have been compiled.
 */
export function servicesWithSelfFailureFlags({ services, processes }: Compilation): Service[] {
  const failing = new Set(
    processes
      .filter(({ owner }) => owner === "service")
      .flatMap(({ subject }) => [subject, services[subject].cycleLead]),
  );
  return services.map((compiled, service) =>
    failing.has(service) ? { ...compiled, failsItself: true } : compiled,
  );
}

function servicesAmong(parts: readonly ComponentRef[]): number[] {
  return parts.filter(({ kind }) => kind === "service").map(({ index }) => index);
}

const MEMBER_KINDS_TEXT = "instance group, host group or domain";

/**
 * Returns the kinds of component to search for a quorum's member names. If all the names match hosts or
 * instances, only those are searched. Otherwise failure domains are too, because a domain can stand in for a
 * voter that is not modeled, such as a quorum device or witness.
 */
function memberKinds(names: ScenarioNameTable, { names: memberNames }: ComponentReference): ComponentKind[] {
  const isModeled = memberNames.every((name) => names.has(name, ["instance", "host"]));
  return isModeled ? ["instance", "host"] : ["instance", "host", "domain"];
}

/**
 * Returns `reference` with its names pointed at this service's own instance groups. For example, `db` becomes
 * `tenant-1-db` if that group exists. The scenario key `per` creates such a group for each service. A
 * service without its own copy gets all of them.
 */
function scopedToService(
  { names, scenario }: Compilation,
  service: ExpandedService,
  reference: ComponentReference,
): ComponentReference {
  const scoped = reference.names.flatMap((name) => {
    if (name.startsWith("instances/") && names.has(name, ["instance"])) return name;
    const own = groupNameForService(name, service.name);
    if (names.has(own, ["instance"])) return own;
    if (names.has(name, ["service", "quorum", "instance", "host", "domain"])) return name;
    const copies = copiesOfGroup(scenario, name);
    return copies.length > 0 ? copies : name;
  });
  return { ...reference, names: scoped };
}

function termOf(
  compilation: Compilation,
  service: ExpandedService,
  reference: ComponentReference,
): ServiceRequirement[] {
  const { names } = compilation;
  const kindsText = "service, instance group, host, cluster or domain";
  const found = names.parts(
    scopedToService(compilation, service, reference),
    ["service", "quorum", "instance", "host", "domain"],
    kindsText,
    service.key,
  );
  if (found === undefined) return [];
  return [{ ...found, parts: found.parts.map((part) => withSupplies(compilation, part)) }];
}

/**
 * Merges all requirements of the form "all of these other services must be up" into one, and puts it first in
 * the list.
 */
function mergeServiceTerms(terms: readonly ServiceRequirement[]): ServiceRequirement[] {
  const parts = terms.filter(needsAllListedServices).flatMap((term) => term.parts);
  const others = terms.filter((term) => !needsAllListedServices(term));
  return parts.length === 0 ? others : [{ need: parts.length, parts }, ...others];
}
