/** Where instances may be: apart, spread, on some hosts only. */
import type { Rule } from "../../model/rules.ts";
import type { Path } from "../paths.ts";
import type { Instances } from "../schema/instances.ts";
import type { Name } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import { checkPlaced, isCalled, sharedKinds } from "./domains.ts";
import type { Group } from "./groups.ts";
import type { Found } from "./names.ts";

/** The hosts of a cluster when all hosts are there; indices are those of the whole model. */
export interface RuleScope {
  readonly cluster: string;
  readonly hosts: readonly number[];
  /** Of these, those that take no instances: they carry the platform's own control plane, or only vote for a store. */
  readonly closed: readonly number[];
}

const NOWHERE = -1;

/** The rules that hold for one group, whose instances these are. */
export function compileRules(
  compilation: Compilation,
  scope: RuleScope,
  { name, key, given }: Group,
  instances: readonly number[],
): Rule[] {
  const path = ["clusters", scope.cluster, "instances", key];
  const { apart, spread } = given;
  const rules: Rule[] = [];
  const add = (
    word: string,
    rule: Omit<Rule, "name" | "instances" | "allowed">,
    allowed: Uint8Array = new Uint8Array(0),
  ) => rules.push({ name: `${scope.cluster}/${name}-${word}`, instances, allowed, ...rule });
  const only = JSON.stringify(given.in?.only?.map((place) => place.name));
  const allowed = shared(compilation, scope, `in ${only}`, () => allowedHosts(compilation, scope, given));
  const placesOver = (over: string, at: Path) =>
    shared(compilation, scope, `over ${over}`, () => placesOf(compilation, scope.hosts, over, at));
  if (apart !== undefined) {
    const places = placesOver(apart, [...path, "apart"]);
    if (places.places > 0 && instances.length > places.places)
      compilation.report(
        [...path, "apart"],
        `anti-affinity requires a separate ${apart} for each of ${instances.length} instances, but the cluster has only ${places.places}; use "spread" for a soft rule`,
      );
    add("apart", { kind: "separate", must: true, ...places });
  }
  if (spread !== undefined) {
    const places = placesOver(spread.over, [...path, "spread"]);
    const must = spread.strict ?? false;
    const { placeOfHost, open } = shared(compilation, scope, `in ${only} over ${spread.over}`, () =>
      openPlaces(places, allowed),
    );
    // Of more instances than places some share one: then as evenly as it goes.
    const skew = spread.skew ?? (instances.length > open ? 1 : undefined);
    if (skew === undefined) add("spread", { kind: "separate", must, ...places });
    else add("spread", { kind: "spread", must, ...places, placeOfHost, maxSkew: skew });
  }
  if (allowed !== undefined) {
    add("in", { kind: "pin", must: true, ...placesOver("host", path) }, allowed);
  }
  // What is written for each rule and host costs a tenth of other ties.
  compilation.limits.take("ties", (rules.length * compilation.hosts.length) / 10, path);
  return rules;
}

const SHARED = new WeakMap<RuleScope, Map<string, unknown>>();

/** Thousands of groups may say the same of thousands of hosts: that is worked out once, unless it is wrong. */
function shared<T>({ findings }: Compilation, scope: RuleScope, key: string, workOut: () => T): T {
  const known = SHARED.get(scope) ?? new Map<string, unknown>();
  SHARED.set(scope, known);
  if (known.has(key)) return known.get(key) as T;
  const value = workOut();
  if (findings.length === 0) known.set(key, value);
  return value;
}

/** Places where none may be would always be empty, so they are none (Kubernetes: nodeAffinityPolicy Honor). */
function openPlaces(places: HostPlaces, allowed: Uint8Array | undefined) {
  const placeOfHost = places.placeOfHost.map((place, host) => (allowed?.[host] === 0 ? NOWHERE : place));
  return { placeOfHost, open: new Set(placeOfHost.filter((place) => place !== NOWHERE)).size };
}

interface HostPlaces {
  readonly placeOfHost: Int32Array;
  readonly places: number;
}

/** Numbers the places 0, 1, ...: the hosts, or the domains of a name or kind that hosts are in. */
export function placesOf(
  compilation: Compilation,
  hosts: readonly number[],
  over: string,
  path: Path,
): HostPlaces {
  const { domainsOfHost } = compilation;
  const isMeant = isCalled(compilation, over);
  const at = hosts.map((host) => (over === "host" ? host : [...domainsOfHost[host]].find(isMeant)));
  const numbers = new Map([...new Set(at)].filter((one) => one !== undefined).map((one, i) => [one, i]));
  const placeOfHost = new Int32Array(domainsOfHost.length).fill(NOWHERE);
  hosts.forEach((host, i) => {
    placeOfHost[host] = numbers.get(at[i] ?? NOWHERE) ?? NOWHERE;
  });
  if (hosts.some((host, i) => at[i] === undefined && compilation.hosts[host].nestedIn !== undefined))
    compilation.report(
      path,
      `nested hosts can migrate, so they have no fixed ${over}; separate the VMs that act as hosts by ${over}, and these instances by host`,
    );
  else
    checkPlaced(compilation, at, over, path, "hosts", () =>
      sharedKinds(
        compilation,
        hosts.map((host) => domainsOfHost[host]),
      ),
    );
  return { placeOfHost, places: numbers.size };
}

/** 1 for each host that the instances may be on; undefined when they may be on all. */
function allowedHosts(compilation: Compilation, scope: RuleScope, given: Instances): Uint8Array | undefined {
  const places = given.in?.only ?? [];
  const { hosts, closed } = scope;
  if (places.length === 0 && closed.length === 0) return undefined;
  const allowed = new Uint8Array(compilation.hosts.length);
  if (places.length === 0) {
    for (const host of hosts) allowed[host] = closed.includes(host) ? 0 : 1;
    return allowed;
  }
  for (const place of places) for (const host of someHostsAt(compilation, scope, place)) allowed[host] = 1;
  return allowed;
}

/** Gives the first of a group's instances the hosts on one of which each begins; a variant may have more of them, or fewer. */
export function addBeginnings(
  compilation: Compilation,
  scope: RuleScope,
  { given }: Group,
  members: readonly number[],
): void {
  const { instances } = compilation;
  let next = 0;
  for (const { place, count } of given.in?.begin ?? []) {
    const beginsOn = someHostsAt(compilation, scope, place);
    for (const one of members.slice(next, next + count)) instances[one] = { ...instances[one], beginsOn };
    next += count;
  }
}

/** It is reported if there are none. */
function someHostsAt(compilation: Compilation, scope: RuleScope, place: Name): number[] {
  const some = hostsAt(compilation, scope, place)?.hosts;
  if (some?.length === 0)
    compilation.report(place.path, `no host of the cluster is in ${JSON.stringify(place.name)}`);
  return some ?? [];
}

/** How many of these hosts are in each domain. */
function hostsByDomain({ domainsOfHost }: Compilation, hosts: readonly number[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const host of hosts)
    for (const domain of domainsOfHost[host]) counts.set(domain, (counts.get(domain) ?? 0) + 1);
  return counts;
}

/**
 * Hosts of the cluster that a name stands for, or that are in a domain, and the domains; undefined, and reported, if it is none.
 * `suits` limits suggestions by how many hosts and domains a name stands for.
 */
export function hostsAt(
  compilation: Compilation,
  { cluster, hosts }: RuleScope,
  place: Name,
  suits: (hosts: number, domains: number) => boolean = (count) => count > 0,
): { hosts: number[]; domains: readonly number[] } | undefined {
  const { names } = compilation;
  const isOwn = (host: number) => host >= hosts[0] && host < hosts[0] + hosts.length;
  let hostsIn: Map<number, number> | undefined;
  const fits = ({ kind, indices }: Found): boolean => {
    if (kind === "host") return suits(indices.filter(isOwn).length, 0);
    hostsIn ??= hostsByDomain(compilation, hosts);
    const count = indices.reduce((sum, domain) => sum + (hostsIn?.get(domain) ?? 0), 0);
    return suits(count, indices.length);
  };
  const full = `${cluster}/${place.name}`;
  const inCluster = names.has(full, ["host"]) ? { ...place, name: full } : place;
  const found = names.find(inCluster, ["host", "domain"], "host, host group or domain", { suits: fits });
  if (found === undefined) return undefined;
  return {
    hosts: [...new Set(hostsOf(compilation, found))].filter(isOwn).sort((a, b) => a - b),
    domains: found.kind === "host" ? [] : found.indices,
  };
}

/** The hosts themselves, or those in any of the domains. */
function hostsOf({ domainsOfHost }: Compilation, { kind, indices }: Found): readonly number[] {
  if (kind === "host") return indices;
  const meant = new Set(indices);
  return [...domainsOfHost.keys()].filter((host) => [...domainsOfHost[host]].some((one) => meant.has(one)));
}
