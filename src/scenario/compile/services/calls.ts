/**
 * Compiles the calls between services into requirements. Services that call each other in a cycle are up and
 * down together, so one of them, the lead, takes on the requirements and failures of all, and the others
 * depend on the lead.
 */
import { cyclesOf } from "../../../kernel/cycles.ts";
import type { ComponentRef, Service, ServiceRequirement } from "../../../model/services.ts";
import type { ServiceSpec } from "../../schema/services.ts";
import type { Compilation } from "../compilation.ts";

export function compileServiceCalls(
  { names }: Compilation,
  key: string,
  { calls = {} }: ServiceSpec,
): NonNullable<Service["calls"]> {
  return Object.entries(calls).flatMap(([name, need]) => {
    const found = names.find({ name, path: ["services", key, "calls", name] }, ["service"], "other service", {
      referrer: key,
    });
    return (
      found?.indices.map((service) => ({
        service,
        isOptional: need === "optional",
        ...(need === "assumed" && { isAssumed: true as const }),
      })) ?? []
    );
  });
}

/**
 * Returns whether a service's requirement (`ServiceRequirement`) lists only services and needs all of them to
 * be up.
 */
export function needsAllListedServices({ need, parts }: ServiceRequirement): boolean {
  return need === parts.length && parts.every(({ kind }) => kind === "service");
}

/**
 * Returns `services` with each required call added to the caller's requirements (`terms`). If services call
 * each other in a cycle, one of them, the lead, takes on the requirements of all.
 */
export function withCallsAsRequirements(
  compilation: Compilation,
  services: readonly Service[],
): readonly Service[] {
  if (!services.some(({ calls }) => calls)) return services;
  const called = services.map(({ calls = [] }) =>
    calls.flatMap(({ service, isOptional }) => (isOptional ? [] : service)),
  );
  const own = services.map(({ terms }) => terms.filter((term) => !needsAllListedServices(term)));
  const edges = services.map(({ terms }, i) => [
    ...terms.filter(needsAllListedServices).flatMap(({ parts }) => parts.map(({ index }) => index)),
    ...called[i],
  ]);
  const leads = new Map<number, number>();
  for (const cycle of cyclesOf(edges)) {
    const members = new Set(cycle);
    // A cycle that consists only of `needs` is left intact, and is later reported as an error.
    if (!cycle.some((member) => called[member].some((other) => members.has(other)))) continue;
    const [first = cycle[0], second] = cycle.filter((member) =>
      compilation.data.some(({ service }) => service === member),
    );
    const outside = cycle.flatMap((member) => edges[member]).filter((other) => !members.has(other));
    for (const member of cycle) edges[member] = member === first ? outside : [first];
    for (const member of cycle) leads.set(member, first);
    own[first] = [...new Set([first, ...cycle])].flatMap((member) => own[member]);
    const { name, oneOf = name } = services[first];
    if (second !== undefined)
      compilation.report(
        ["services", oneOf, "calls"],
        `${name} and ${services[second].name} call each other, so only one can have a primary or a backup; make one of the calls optional`,
      );
    else if (own[first].length + outside.length === 0)
      compilation.report(
        ["services", oneOf, "calls"],
        'these services only call each other; add "needs" to one',
      );
  }
  return services.map((service, i) => {
    const parts = [...new Set(edges[i])].map((index): ComponentRef => ({ kind: "service", index }));
    return {
      ...service,
      ...(leads.has(i) && { cycleLead: leads.get(i) }),
      terms: [...own[i], ...(parts.length > 0 ? [{ need: parts.length, parts }] : [])],
    };
  });
}
