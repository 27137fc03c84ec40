/** Adds assumed calls from each entry point to the other services of its application. */
import type { Service } from "../../../model/services.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { reachableFrom } from "../reach.ts";

/**
 * The maximum number of other services that one entry point is assumed to call. An import uses the same
 * limit.
 */
const ASSUMED_MAX = 100;

/**
 * Returns `services` with assumed calls added. Each entry point calls the other services of its application,
 * except those already required by some entry point. `applications` holds each service's value of the key
 * `application`.
 */
export function withAssumedCalls(
  services: readonly Service[],
  applications: readonly (readonly string[] | undefined)[],
): readonly Service[] {
  if (!applications.some(Boolean)) return services;
  const stated = services.map(({ calls = [], terms }) => [
    ...calls.flatMap(({ service, isOptional, isAssumed }) => (isOptional || isAssumed ? [] : service)),
    ...terms.flatMap(({ parts }) => parts.flatMap(({ kind, index }) => (kind === "service" ? index : []))),
  ]);
  const entries = [...services.keys()].filter((index) => services[index].role === "entry");
  const required = reachableFrom(entries, (index) => stated[index]);
  const memberships = applications.flatMap((names = [], index) =>
    required.has(index) ? [] : names.map((name) => ({ name, index })),
  );
  const partsOf = new Map(groupByKey(memberships, ({ name }) => name));
  return services.map((service, index) => {
    if (service.role !== "entry") return service;
    const { calls = [] } = service;
    const own = applications[index] ?? stated[index].flatMap((callee) => applications[callee] ?? []);
    const parts = new Set(own.flatMap((name) => partsOf.get(name) ?? []).map((part) => part.index));
    for (const call of calls) parts.delete(call.service);
    const assumed = [...parts]
      .slice(0, ASSUMED_MAX)
      .map((part) => ({ service: part, isOptional: false, isAssumed: true as const }));
    return assumed.length === 0 ? service : { ...service, calls: [...calls, ...assumed] };
  });
}
