/** Domains: expanding counts, what is in what, and what needs what. */
import { mean } from "../../kernel/distributions.ts";
import type { Domain, Requirement } from "../../model/domains.ts";
import type { Effect } from "../../model/effects.ts";
import type { Path } from "../paths.ts";
import type { Domain as Given } from "../schema/domains.ts";
import { effectName } from "../schema/effects.ts";
import { KINDS } from "../schema/kinds.ts";
import { NO_PLACE, type Places } from "../schema/places.ts";
import type { Reference } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import { checkDepth } from "./limits.ts";
import { type Member, membersOf } from "./members.ts";
import type { Found } from "./names.ts";
import { hostsCalled, numberOf, type ToldHost } from "./per.ts";
import { positionsBy } from "./positions-by.ts";
import { addProcesses } from "./processes.ts";
import { reach } from "./reach.ts";
import { withWords } from "./unknown-names.ts";

/** A requirement of its own costs as much as so many domains in one. */
const WHOLE = 10;

/** Domains that are written under one name. */
interface Declared {
  readonly name: string;
  readonly given: Given;
  /** The hosts that have one, or some, of their own. */
  readonly hosts: readonly ToldHost[];
  readonly members: readonly Member[];
  readonly indices: readonly number[];
}

export function addDomains(compilation: Compilation): void {
  const { domains, names, scenario } = compilation;
  const declared = Object.entries(scenario.domains ?? {}).map(([name, given]) =>
    declare(compilation, name, given),
  );
  const taken = new Set<string>();
  for (const { name, members } of declared)
    for (const member of members) {
      if (taken.has(member.name))
        compilation.report(["domains", name], "two domains would have the same name; rename one", true);
      taken.add(member.name);
    }
  // A kind stands for all of it, unless some are called so.
  for (const [kind, alike] of positionsBy(domains, ({ level }) => level))
    if (!names.has(kind, ["domain"])) names.add("domain", kind, alike);
  for (const one of declared) place(compilation, one);
  for (const one of declared) addNeeds(compilation, one);
  compilation.within = new WeakMap();
  const pathOf = (index: number) => [
    "domains",
    declared.find(({ indices }) => indices.includes(index))?.name ?? "",
  ];
  checkDepth(domains.length, outerIn(domains), pathOf);
  for (const { name, indices } of declared) {
    if (indices.some((index) => allAround(domains, index).has(index)))
      compilation.report(
        ["domains", name, "in"],
        "circular dependency: the domain is in itself, directly or indirectly",
      );
  }
  for (const { name, given, indices } of declared)
    for (const index of indices) addProcesses(compilation, "domain", index, name, given, ["domains", name]);
}

/** Adds the domains of one name, which are nowhere yet. */
function declare(compilation: Compilation, name: string, given: Given): Declared {
  const { domains, names, givenDomains, ownDomains, scenario } = compilation;
  const { count, kind: level, per, start } = given;
  const hosts = per === undefined ? [] : hostsCalled(scenario, per.name);
  const numbers = (given.in?.told ?? []).map(({ members }) => (typeof members === "number" ? members : 0));
  const isOne = count === undefined && per === undefined && numbers.reduce((sum, n) => sum + n, 0) <= 1;
  const members = membersOf(numberOf(scenario, given), given.in, (number) =>
    isOne ? name : `${name}-${number}`,
  );
  checkEffects(compilation, name, given);
  const { effect } = effectOf(given);
  const indices = members.map((member) => {
    givenDomains.push(given);
    const starts = mean(start) > 0 && { start };
    const place = KINDS[level].isPlace && { isPlace: true as const };
    const index =
      domains.push({ name: member.name, level, ...place, effect, ...starts, requirements: [] }) - 1;
    names.add("domain", member.name, [index]);
    return index;
  });
  names.add("domain", name, indices);
  const each = count ?? 1;
  for (const [i, { key }] of hosts.entries())
    ownDomains.set(key, [...(ownDomains.get(key) ?? []), ...indices.slice(i * each, (i + 1) * each)]);
  return { name, given, hosts, members, indices };
}

/** What its loss does, as its kind has it or its failures say. */
export function effectOf({ kind, failures }: Given): Pick<Requirement, "effect" | "slow"> {
  const said = Object.values(failures).find(({ effect }) => effect !== undefined);
  const { effect = KINDS[kind].effect, slow } = said ?? {};
  return { effect, ...(slow && { slow }) };
}

/** All failures of a domain have the same effect, which by default is that of its kind. */
function checkEffects(compilation: Compilation, name: string, { kind, failures }: Given): void {
  const all = Object.values(failures);
  if (new Set(all.map(({ effect = KINDS[kind].effect, slow }) => JSON.stringify([effect, slow]))).size > 1)
    compilation.report(
      ["domains", name, "failures"],
      "all failure modes of a domain must have the same effect; split it into two domains",
    );
}

/** Where the domains of one name are. */
function place(compilation: Compilation, { name, given, hosts, members, indices }: Declared): void {
  const { per, count } = given;
  const places = per === undefined || hosts.length > 0 ? given.in : { dealt: [per] };
  for (const one of (count !== undefined && places?.dealt) || []) {
    const found = compilation.names.indicesOf(one.name, ["domain"]);
    const there = found.length;
    if (there > members.length)
      compilation.report(
        ["domains", name, "count"],
        `a count of ${members.length} cannot cover the ${there} domains of ${JSON.stringify(one.name)}; for ${count} in each, write per: ${one.name}, or specify the location: {${compilation.domains[found[0]].name}: ${count}}`,
      );
  }
  members.forEach((member, i) => {
    const isCounted = count !== undefined || per !== undefined;
    const canHold = (domain: number) => canDependOn(compilation, given, domain, ["down"]);
    const inside = placesOf(compilation, places, member, isCounted, canHold);
    const requirements = inside.map((domain) => standingIn(compilation, domain));
    addRequirements(compilation, name, indices[i], requirements);
  });
}

/**
 * What they need themselves, and what runs on the power and cooling of its place needs those. What a place needs is what is in it
 * needs; what is a host's own is near that.
 */
function addNeeds(compilation: Compilation, { name, given, hosts, indices }: Declared): void {
  const { kind, needs = [], count = 1 } = given;
  if (KINDS[kind].isPlace) return;
  const { effect } = effectOf(given);
  indices.forEach((index, i) => {
    const host = hosts[Math.floor(i / count)];
    const inside =
      host === undefined
        ? compilation.domains[index].requirements.flatMap((one) => one.domains)
        : placesOf(compilation, host.places, host.member, true);
    const places = around(compilation, inside);
    const effects: Effect[] = effect === "stall" ? ["down", "cut-off"] : ["down"];
    const own = needsOf(compilation, needs, places, [], (domain) =>
      canDependOn(compilation, given, domain, effects),
    );
    const networks = own.filter((one) => one.effect === "cut-off" && effect === "stall");
    if (networks.length > 0) compilation.reachedOver.set(index, networks);
    // Only what takes nothing down can share them: what gives power or cooling would need itself.
    const shared = effect === "down" ? [] : needsOfPlaces(compilation, places);
    const all = [
      ...shared.filter((one) => one.effect === "down"),
      ...own.filter((one) => !networks.includes(one)),
    ];
    addRequirements(compilation, name, index, lastWord(all));
  });
}

/** Whether another domain is worth suggesting as one that `given` is in or needs. */
function canDependOn(
  { givenDomains }: Compilation,
  given: Given,
  domain: number,
  effects: readonly Effect[],
): boolean {
  return givenDomains[domain] !== given && effects.includes(effectOf(givenDomains[domain]).effect);
}

/** What these places need, the nearest first. */
export function needsOfPlaces(compilation: Compilation, places: readonly number[]): Requirement[] {
  return places.flatMap((place, i) => {
    const { kind, needs = [] } = compilation.givenDomains[place];
    return KINDS[kind].isPlace ? needsOf(compilation, needs, places.slice(i)) : [];
  });
}

/** Of what a place and a thing in it both need, the thing, which comes later, has the last word: it may have a battery of its own. */
export function lastWord(all: readonly Requirement[]): Requirement[] {
  return [...new Map(all.map((one) => [`${one.need} of ${one.domains}`, one])).values()];
}

/** Only domains that take all down with them may hold domains. */
function addRequirements(
  compilation: Compilation,
  name: string,
  domain: number,
  requirements: readonly Requirement[],
): void {
  const { domains } = compilation;
  for (const { effect, domains: outer } of requirements) {
    if (effect === "down") continue;
    const called = JSON.stringify(domains[outer[0]].name);
    compilation.report(
      ["domains", name],
      `a domain cannot depend on ${called}, whose failure has the effect ${effectName(effect)}; add networks and storage to the "needs" of the hosts instead`,
    );
  }
  for (const one of requirements) domains[domain].requirements.push(one);
}

/** The domains that a member is in, directly. `isCounted` is false for a thing of its own, which cannot be dealt out. `suits` limits suggestions. */
export function placesOf(
  compilation: Compilation,
  places: Places | undefined,
  { index, of, place }: Member,
  isCounted: boolean,
  suits: (domain: number) => boolean = () => true,
): number[] {
  if (place?.name === NO_PLACE) return [];
  const all = place === undefined ? (places?.dealt ?? []) : [place];
  return all.flatMap((one) => {
    const found = compilation.names.find(one, ["domain"], "domain", {
      suits: ({ indices }) => (isCounted || indices.length === 1) && indices.every(suits),
    })?.indices;
    if (found === undefined) return [];
    if (found.length > 1 && !isCounted) {
      const remedy = found.every(suits)
        ? `name one (${compilation.domains[found[0]].name}), create one in each with per: ${one.name}, or make it depend on 1 of ${one.name}`
        : "this domain cannot be in them";
      compilation.report(
        one.path,
        `${JSON.stringify(one.name)} refers to ${found.length} domains; ${remedy}`,
      );
      return [];
    }
    // In blocks: the first hosts in the first domain, and so on.
    return [found[Math.floor((index * found.length) / of)]];
  });
}

/** These domains, then those around them, the nearest first. */
export function around({ domains }: Compilation, inside: readonly number[]): number[] {
  return [...reach(inside, outerIn(domains))];
}

/** What something needs that stands in these places, the nearest first, and has some domains of its own. `suits` limits suggestions. */
export function needsOf(
  compilation: Compilation,
  needs: readonly Reference[],
  places: readonly number[],
  own: readonly number[] = [],
  suits: (domain: number) => boolean = () => true,
): Requirement[] {
  const { names: known, givenDomains } = compilation;
  return needs.flatMap((reference) => {
    const { names, path, amount } = reference;
    const fits = ({ indices }: Found, isSome: boolean): boolean => {
      const all = [...names.flatMap((name) => known.indicesOf(name, ["domain"])), ...indices];
      const lasting = all.filter((domain) => givenDomains[domain].kind !== "battery");
      return (
        indices.every(suits) && lasting.length > 0 && !(isSome && unlike(compilation, lasting).length > 0)
      );
    };
    const asking = { reference, suits: fits };
    const sets = names.map((name) => known.find({ name, path }, ["domain"], "domain", asking)?.indices);
    if (sets.includes(undefined)) return [];
    const near = sets.flatMap((set = []) => {
      const mine = own.filter((domain) => holds(set, domain));
      return mine.length > 0 ? mine : nearOnes(compilation, set, places, path);
    });
    compilation.limits.take("ties", amount === undefined ? WHOLE * near.length : near.length, path);
    compilation.keepMeaning(path, () => known.namesOf({ kind: "domain", indices: near }), true);
    // A battery carries what needs the others until it is empty.
    const lasting = near.filter((domain) => givenDomains[domain].kind !== "battery");
    const batteries = near.filter((domain) => givenDomains[domain].kind === "battery");
    if (lasting.length === 0) {
      const carried = givenDomains[near[0]].needs?.[0].names ?? ["feed"];
      const both = [...carried, ...names].join(" + ");
      const isDeclared = carried.every((name) => known.has(name, ["domain"]));
      const missing = isDeclared ? "" : `; also add \`domains: {${carried[0]}: {kind: feed}}\``;
      compilation.report(
        path,
        `a battery cannot be the only power source; combine it with the supply that it backs up: 1 of ${both}${missing}`,
      );
      return [];
    }
    if (amount === undefined) return lasting.map((domain) => requirement(compilation, 1, [domain]));
    for (const problem of unlike(compilation, lasting)) compilation.report(path, problem);
    const needed = requirement(compilation, known.needOf(reference, lasting.length), lasting, batteries[0]);
    return [batteries.length === 0 ? needed : { ...needed, batteries }];
  });
}

/** Whether a domain is among these, which are in the order of their indices. */
function holds(all: readonly number[], domain: number): boolean {
  const [first, last] = [all[0], all[all.length - 1]];
  return domain >= first && domain <= last && (last - first < all.length || all.includes(domain));
}

/** Those in the nearest place that has any; all if none has. They are named at `path`. */
export function nearOnes(
  { domains, limits, within }: Compilation,
  all: readonly number[],
  places: readonly number[],
  path: Path,
): readonly number[] {
  const known = within?.get(all) ?? new Map<number, readonly number[]>();
  within?.set(all, known);
  for (const place of places) {
    if (!known.has(place)) {
      limits.take("searches", all.length, path);
      known.set(
        place,
        all.filter((domain) => domain === place || allAround(domains, domain).has(place)),
      );
    }
    const near = known.get(place) ?? [];
    if (near.length > 0) return near;
  }
  return all;
}

/** Domains that stand in for each other must do the same by their loss; returns how these differ. */
function unlike({ givenDomains }: Compilation, some: readonly number[]): string[] {
  const given = [...new Set(some.map((domain) => givenDomains[domain]))];
  const effects = new Set(given.map((one) => effectOf(one).effect));
  const problems: string[] = [];
  if (effects.size > 1)
    problems.push(
      `redundant domains must have the same effect, not ${[...effects].map(effectName).join(" and ")}`,
    );
  if (new Set(given.map((one) => JSON.stringify([carriedBy(one), effectOf(one).slow]))).size > 1)
    problems.push(
      'redundant domains must have the same "lasts", "recharge", "shutsDown" and "slow" settings',
    );
  return problems;
}

/** What all of these domains, which are alike, do to whoever needs so many of them; a battery may carry it meanwhile. */
function requirement(
  { givenDomains }: Compilation,
  need: number,
  domains: readonly number[],
  battery = domains[0],
): Requirement {
  return { ...effectOf(givenDomains[domains[0]]), need, domains, ...carriedBy(givenDomains[battery]) };
}

/** The requirement of a host or domain on a domain that it is in. */
export function standingIn(compilation: Compilation, domain: number): Requirement {
  return { ...requirement(compilation, 1, [domain]), isIn: true };
}

/** How long what needs a domain goes on without it, how that ends, and how soon it can again. */
function carriedBy(given: Given): Pick<Requirement, "after" | "recharge" | "inOrder"> {
  const { lasts, recharge, shutsDown } = given;
  return lasts === undefined ? {} : { after: lasts, recharge, ...(shutsDown && { inOrder: true }) };
}

/** Whether a domain is meant by a word: the name of some, or a kind. */
export function isCalled({ domains, names }: Compilation, word: string): (domain: number) => boolean {
  const found = new Set(names.indicesOf(word, ["domain"]));
  return (domain) => domains[domain].level === word || found.has(domain);
}

/** Reports things that are at no place of a name or kind; `places` are those they are at, `kinds` the kinds of place that are valid for them. */
export function checkPlaced(
  compilation: Compilation,
  places: readonly (number | undefined)[],
  called: string,
  path: Path,
  things: "hosts" | "members",
  kinds: () => readonly string[],
): void {
  const homeless = places.filter((place) => place === undefined).length;
  if (homeless === 0) return;
  if (homeless < places.length)
    compilation.report(
      path,
      `${homeless} of ${places.length} ${things} are not in any ${called}; set their location with "in"`,
    );
  else
    compilation.reportUnknown(path, "enclosing domain or domain kind", called, () =>
      withWords([things === "hosts" ? "host" : "all", ...kinds()]),
    );
}

/** The kinds of which each thing is in a domain, or in exactly one if `isSingle`; `around` has the domains of each thing. */
export function sharedKinds(
  { domains }: Compilation,
  around: readonly Iterable<number>[],
  isSingle = false,
): string[] {
  const levels = around.map((all) => [...all].map((domain) => domains[domain].level));
  const isIn = (kind: string, own: readonly string[]) =>
    own.includes(kind) && !(isSingle && own.indexOf(kind) !== own.lastIndexOf(kind));
  return [...new Set(levels[0])].filter((kind) => levels.every((own) => isIn(kind, own)));
}

/** All domains a domain is in or needs, directly and through others. */
export function allAround(domains: readonly Domain[], domain: number): Set<number> {
  const outer = outerIn(domains);
  return reach(outer(domain), outer);
}

const outerIn = (domains: readonly Domain[]) => (domain: number) =>
  domains[domain].requirements.flatMap((requirement) => requirement.domains);
