/**
 * Applies the quorums and service requirements of a 0.1.0 scenario. Each reference in them states the kind of
 * component that it names, so no name is ambiguous.
 */
import type { ComponentRef, ServiceRequirement } from "../../../model/services.ts";
import { checkChainDepth } from "../../../scenario/compile/limits.ts";
import { reachableFrom } from "../../../scenario/compile/reach.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import type { OldServiceRequirement } from "../grammar/scenario.ts";
import { quorumDefaults } from "../inherited.ts";
import { markAsOldPath } from "../positions.ts";
import {
  type ComponentsByName,
  indexComponentsByName,
  type LegacyCompileContext,
  replaceArrayContents,
} from "./context.ts";

type TermKey = Exclude<keyof OldServiceRequirement, "atLeast">;

/**
 * Maps each key of a 0.1.0 service requirement to the kind of component that it refers to, and to the name
 * lookup table for that kind.
 */
type Kinds = Readonly<Record<TermKey, readonly [ComponentRef["kind"], ComponentsByName]>>;

/**
 * Sets the quorum groups and service requirements of a 0.1.0 scenario on the model. `tenants` maps the
 * service of each hosted cluster (tenant) to the name of its hosted control plane.
 */
export function applyServices(context: LegacyCompileContext, tenants: ReadonlyMap<string, string>): void {
  const { quorums = {}, services = {} } = context.old;
  const { compilation } = context;
  const numbered = (entries: object) => indexComponentsByName(Object.keys(entries).map((name) => [name]));
  const kinds: Kinds = {
    quorum: ["quorum", numbered(quorums)],
    instances: ["instance", groupsOf(context)],
    hosts: ["host", context.hosts],
    domain: ["domain", context.domains],
    service: ["service", numbered(services)],
    services: ["service", numbered(services)],
  };
  const compiled = Object.entries(quorums).map(([name, { members: sets, ...times }]) => {
    const path = ["quorums", name, "members"];
    const members = sets.flatMap((set, i) =>
      partsOf(context, kinds, set, sets.length > 1 ? [...path, i] : path),
    );
    checkDistinct(context, members, path);
    return { name, members, ...quorumDefaults(name).values, ...times };
  });
  replaceArrayContents(compilation.quorums, compiled);
  Object.entries(services).forEach(([name, { requires }], i) => {
    const terms = requires.map((term, n) => termOf(context, kinds, term, ["services", name, "requires", n]));
    const oneOf = tenants.get(name);
    compilation.services[i] = { ...compilation.services[i], terms, ...(oneOf !== undefined && { oneOf }) };
  });
  checkCycles(context);
}

/**
 * Returns the instances of each group, keyed by the group's full name, and also by its name without the
 * cluster prefix if that is unique.
 */
function groupsOf({ compilation: { groups }, instances }: LegacyCompileContext): ComponentsByName {
  const short = indexComponentsByName(groups.map(({ name }) => [name.slice(name.indexOf("/") + 1)]));
  const members = (group: number) => instances.get(groups[group].name) ?? [];
  return new Map([
    ...groups.map(({ name }, group) => [name, members(group)] as const),
    ...[...short].flatMap(([name, found]) =>
      found.length === 1 ? [[name, members(found[0])] as const] : [],
    ),
  ]);
}

function partsOf(
  context: LegacyCompileContext,
  kinds: Kinds,
  term: OldServiceRequirement,
  path: KeyPath,
): ComponentRef[] {
  return (Object.keys(kinds) as TermKey[]).flatMap((key) => {
    const [kind, sets] = kinds[key];
    return [term[key] ?? []]
      .flat()
      .flatMap((name) =>
        context.find(sets, name, kind === "instance" ? "instance group" : kind, [...path, key]),
      )
      .map((index) => ({ kind, index }));
  });
}

function termOf(
  context: LegacyCompileContext,
  kinds: Kinds,
  term: OldServiceRequirement,
  path: KeyPath,
): ServiceRequirement {
  const parts = partsOf(context, kinds, term, path);
  checkDistinct(context, parts, path);
  const { atLeast } = term;
  if (atLeast === undefined || parts.length === 0) return { need: parts.length, parts };
  // Allow for rounding error: 7% of 100 must give 7, although 0.07 * 100 is slightly more in floating point.
  const need = atLeast.isShare ? Math.ceil(atLeast.value * parts.length - 1e-9) : atLeast.value;
  if (need < 1 || need > parts.length)
    context.report(
      [...path, "atLeast"],
      `"atLeast" must be between 1 and ${parts.length}, not ${Math.max(need, 0)}`,
    );
  return { need, parts };
}

function checkDistinct(context: LegacyCompileContext, parts: readonly ComponentRef[], path: KeyPath): void {
  context.compilation.limits.take("ties", parts.length, markAsOldPath(path));
  if (new Set(parts.map(({ kind, index }) => `${kind} ${index}`)).size < parts.length)
    context.report(path, "a member is listed twice");
}

function checkCycles(context: LegacyCompileContext): void {
  const { services } = context.compilation;
  const required = services.map(({ terms }) =>
    terms.flatMap(({ parts }) => parts.filter(({ kind }) => kind === "service").map(({ index }) => index)),
  );
  const next = (service: number) => required[service];
  const pathOf = (service: number) => ["services", services[service].name, "requires"];
  checkChainDepth(services.length, next, (service) => markAsOldPath(pathOf(service)));
  for (const service of services.keys())
    if (reachableFrom(next(service), next).has(service))
      context.report(
        pathOf(service),
        "circular dependency: the service requires itself, directly or indirectly",
      );
}
