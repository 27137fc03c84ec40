import type { DomainRequirement } from "../../model/domains.ts";
import type { KeyPath } from "../paths.ts";
import type { DomainSpec } from "../schema/domains.ts";
import { failureEffectKeyword } from "../schema/effects.ts";
import { DOMAIN_KINDS } from "../schema/kinds.ts";
import { type LocationSpec, UNKNOWN_LOCATION } from "../schema/places.ts";
import type { ComponentReference } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import { ancestorDomainsOf } from "./domains/domain-graph.ts";
import type { HostOrDomainMember } from "./members.ts";
import { candidatesWithKeywords } from "./name-suggestions.ts";
import type { NameMatch } from "./names.ts";

/**
 * The amount that a dependency on one specific failure domain adds toward the size limit `ties`. Each such
 * dependency is a separate entry in the model. A dependency on any k of n domains adds only 1 per domain,
 * because it is a single entry with a list of domain indexes.
 */
const REQUIREMENT_COST = 10;

/**
 * Returns what the loss of a domain does to its dependents: the `effect` that its failure modes specify, or
 * else the default of its kind.
 */
export function domainLossEffect({ kind, failures }: DomainSpec): Pick<DomainRequirement, "effect" | "slow"> {
  const withEffect = Object.values(failures).find(({ effect }) => effect !== undefined);
  const { effect = DOMAIN_KINDS[kind].effect, slow } = withEffect ?? {};
  return { effect, ...(slow && { slow }) };
}

/**
 * Returns the indexes of the locations, such as a rack, that contain one host or failure domain. `places`
 * holds the location names that the scenario gives under `in`, as in `in: rack`.
 *
 * If a name matches several racks, a group of hosts or domains is spread over them. Pass false for
 * `isCounted` if the scenario declares a single domain instead of a group. A name that matches several racks
 * is then an error.
 *
 * Error messages suggest other domains to use. `suits` filters those suggestions.
 */
export function enclosingLocationIndexes(
  compilation: Compilation,
  places: LocationSpec | undefined,
  { index, of, place }: HostOrDomainMember,
  isCounted: boolean,
  suits: (domain: number) => boolean = () => true,
): number[] {
  if (place?.name === UNKNOWN_LOCATION) return [];
  const locations = place === undefined ? (places?.distributed ?? []) : [place];
  return locations.flatMap((location) => {
    const found = compilation.names.find(location, ["domain"], "domain", {
      suits: ({ indices }) => (isCounted || indices.length === 1) && indices.every(suits),
    })?.indices;
    if (found === undefined) return [];
    if (found.length > 1 && !isCounted) {
      const advice = found.every(suits)
        ? `name one (${compilation.domains[found[0]].name}), create one in each with per: ${location.name}, or make it depend on 1 of ${location.name}`
        : "this domain cannot be in them";
      compilation.report(
        location.path,
        `${JSON.stringify(location.name)} refers to ${found.length} domains; ${advice}`,
      );
      return [];
    }
    // Split the group's hosts or domains into consecutive blocks, one per location. With 4 hosts and 2 racks,
    // the first two hosts go in the first rack.
    return [found[Math.floor((index * found.length) / of)]];
  });
}

/**
 * Returns a component's dependencies on failure domains, given the names under its scenario key `needs`.
 *
 * A name such as `feed` can match many domains. The search starts in `perHost`, a host's own parts, such as
 * its power supplies. If none of them matches, it goes outward through `places`, such as the component's rack
 * and then its room.
 *
 * An unknown name is reported as an error that suggests other domains. `suits` filters those suggestions.
 */
export function requirementsForNeeds(
  compilation: Compilation,
  needs: readonly ComponentReference[],
  places: readonly number[],
  perHost: readonly number[] = [],
  suits: (domain: number) => boolean = () => true,
): DomainRequirement[] {
  const { names: known, domainSpecs } = compilation;
  return needs.flatMap((reference) => {
    const { names, path, amount } = reference;
    const fits = ({ indices }: NameMatch, hasAmount: boolean): boolean => {
      const candidates = [...names.flatMap((name) => known.indicesOf(name, ["domain"])), ...indices];
      const supplies = candidates.filter((domain) => domainSpecs[domain].kind !== "battery");
      return (
        indices.every(suits) &&
        supplies.length > 0 &&
        !(hasAmount && redundancyProblems(compilation, supplies).length > 0)
      );
    };
    const lookup = { reference, suits: fits, isUnscoped: true } as const;
    const sets = names.map((name) => known.find({ name, path }, ["domain"], "domain", lookup)?.indices);
    if (sets.includes(undefined)) return [];
    const near = sets.flatMap((set = []) => {
      const perHostMatches = perHost.filter((domain) => containsDomain(set, domain));
      return perHostMatches.length > 0 ? perHostMatches : nearestDomains(compilation, set, places, path);
    });
    compilation.limits.take(
      "ties",
      amount === undefined ? REQUIREMENT_COST * near.length : near.length,
      path,
    );
    compilation.recordResolution(path, () => known.namesOf({ kind: "domain", indices: near }), true);
    // Separate batteries from the other failure domains that were named. In `1 of feed + ups`, only the feed
    // counts toward the 1. The UPS just keeps the component running for a limited time after the feed fails.
    const supplies = near.filter((domain) => domainSpecs[domain].kind !== "battery");
    const batteries = near.filter((domain) => domainSpecs[domain].kind === "battery");
    if (supplies.length === 0) {
      const backedUp = domainSpecs[near[0]].needs?.[0].names ?? ["feed"];
      const both = [...backedUp, ...names].join(" + ");
      const isDeclared = backedUp.every((name) => known.has(name, ["domain"]));
      const missing = isDeclared ? "" : `; also add \`domains: {${backedUp[0]}: {kind: feed}}\``;
      compilation.report(
        path,
        `a battery cannot be the only power source; combine it with the supply that it backs up: 1 of ${both}${missing}`,
      );
      return [];
    }
    if (amount === undefined) return supplies.map((domain) => requirement(compilation, 1, [domain]));
    for (const problem of redundancyProblems(compilation, supplies, batteries.length > 0))
      compilation.report(path, problem);
    const needed = requirement(compilation, known.needOf(reference, supplies.length), supplies, batteries[0]);
    return [batteries.length === 0 ? needed : { ...needed, batteries }];
  });
}

/**
 * Returns the dependencies inherited from enclosing locations, such as a rack or room, which list them under
 * the scenario key `needs`. `places` holds the enclosing domains, nearest first. Those that are not locations
 * are skipped.
 */
export function inheritedRequirementsOf(
  compilation: Compilation,
  places: readonly number[],
): DomainRequirement[] {
  return places.flatMap((place, i) => {
    const { kind, needs = [] } = compilation.domainSpecs[place];
    return DOMAIN_KINDS[kind].isPlace ? requirementsForNeeds(compilation, needs, places.slice(i)) : [];
  });
}

/**
 * Removes duplicate requirements, keeping the last. Two requirements are duplicates if they need the same
 * number of the same domains, regardless of backup batteries. For example, a host inherits a power feed
 * requirement from its rack, and also requires that feed itself with a battery. The host's own requirement
 * comes last, so the battery is kept.
 */
export function dedupeRequirements(requirements: readonly DomainRequirement[]): DomainRequirement[] {
  return [
    ...new Map(
      requirements.map((required) => [`${required.need} of ${required.domains}`, required]),
    ).values(),
  ];
}

/** Returns whether `sorted`, a list of domain indices in ascending order, contains `domain`. */
function containsDomain(sorted: readonly number[], domain: number): boolean {
  const [first, last] = [sorted[0], sorted[sorted.length - 1]];
  return domain >= first && domain <= last && (last - first < sorted.length || sorted.includes(domain));
}

/**
 * Narrows the domains `candidates` to the nearest ones. It tries the locations in `places` in order, such as
 * a rack and then its room, and returns the candidates inside the first location that contains any. If none
 * does, it returns all candidates. `path` is where the scenario names them.
 */
export function nearestDomains(
  { domains, limits, domainsWithin }: Compilation,
  candidates: readonly number[],
  places: readonly number[],
  path: KeyPath,
): readonly number[] {
  const known = domainsWithin?.get(candidates) ?? new Map<number, readonly number[]>();
  domainsWithin?.set(candidates, known);
  for (const place of places) {
    if (!known.has(place)) {
      limits.take("searches", candidates.length, path);
      known.set(
        place,
        candidates.filter((domain) => domain === place || ancestorDomainsOf(domains, domain).has(place)),
      );
    }
    const near = known.get(place) ?? [];
    if (near.length > 0) return near;
  }
  return candidates;
}

/**
 * Returns error messages if the `redundant` domains, which back each other up, differ in the effect of their
 * loss or in how long dependents survive that loss. A battery replaces that time with its own.
 */
function redundancyProblems(
  { domainSpecs }: Compilation,
  redundant: readonly number[],
  hasBattery = false,
): string[] {
  const specs = [...new Set(redundant.map((domain) => domainSpecs[domain]))];
  const effects = new Set(specs.map((spec) => domainLossEffect(spec).effect));
  const problems: string[] = [];
  if (effects.size > 1)
    problems.push(
      `redundant domains must have the same effect, not ${[...effects].map(failureEffectKeyword).join(" and ")}`,
    );
  if (
    new Set(
      specs.map((spec) => JSON.stringify([hasBattery || rideThroughOf(spec), domainLossEffect(spec).slow])),
    ).size > 1
  )
    problems.push(
      'redundant domains must have the same "lasts", "recharge", "shutsDown" and "slow" settings',
    );
  return problems;
}

/**
 * Returns a k-of-n requirement: at least `need` of the interchangeable `domains` must be up. When too few are
 * up, dependents keep working for the time in the `lasts` setting of `battery`. Without a battery, the
 * `lasts` setting of the first domain applies, if it has one.
 */
function requirement(
  { domainSpecs }: Compilation,
  need: number,
  domains: readonly number[],
  battery = domains[0],
): DomainRequirement {
  return {
    ...domainLossEffect(domainSpecs[domains[0]]),
    need,
    domains,
    ...rideThroughOf(domainSpecs[battery]),
  };
}

/** Returns the requirement that makes a host or domain depend on `domain`, its enclosing location. */
export function locationRequirement(compilation: Compilation, domain: number): DomainRequirement {
  return { ...requirement(compilation, 1, [domain]), isIn: true };
}

/**
 * Returns the ride-through settings of a failure domain, as for a UPS: how long its dependents keep running
 * after it is lost, how quickly the battery or other buffer recharges, and whether guests shut down
 * gracefully before it runs out.
 */
function rideThroughOf(
  spec: DomainSpec,
): Pick<DomainRequirement, "after" | "recharge" | "inOrder" | "isIrrevocable"> {
  const { lasts, recharge, shutsDown } = spec;
  if (lasts === undefined) return {};
  return {
    after: lasts,
    recharge,
    ...(shutsDown && { inOrder: true }),
    ...(shutsDown === "always" && { isIrrevocable: true }),
  };
}

/** Returns a predicate that tests whether a domain has the name or kind `word`, or one of `a + b`. */
export function domainMatcher({ domains, names }: Compilation, word: string): (domain: number) => boolean {
  const words = word.split(" + ");
  const found = new Set(words.flatMap((each) => names.indicesOf(each, ["domain"])));
  return (domain) => words.includes(domains[domain].level) || found.has(domain);
}

/**
 * Checks a setting that groups components by failure domain, such as a rule that spreads instances over
 * racks. Reports an error if any component is in no such domain. `domainName` is the domain's name or kind,
 * such as "rack". `places` holds each component's domain, or undefined. `kinds` returns the domain kinds to
 * suggest instead.
 */
export function checkGroupingByDomain(
  compilation: Compilation,
  places: readonly (number | undefined)[],
  domainName: string,
  path: KeyPath,
  noun: "hosts" | "members",
  kinds: () => readonly string[],
): void {
  const unplaced = places.filter((place) => place === undefined).length;
  if (unplaced === 0) return;
  if (unplaced < places.length)
    compilation.report(
      path,
      `${unplaced} of ${places.length} ${noun} are not in any ${domainName}; set their location with "in"`,
    );
  else
    compilation.reportUnknown(path, "enclosing domain or domain kind", domainName, () =>
      candidatesWithKeywords([noun === "hosts" ? "host" : "all", ...kinds()]),
    );
}

/**
 * Returns the kinds of failure domain that cover all the given components. For example, the result includes
 * `rack` if each component is in some rack. `enclosing` lists the domains of each component. With `isSingle`,
 * each component must be in exactly one domain of the kind.
 */
export function domainKindsCoveringAll(
  { domains }: Compilation,
  enclosing: readonly Iterable<number>[],
  isSingle = false,
): string[] {
  const levels = enclosing.map((indices) => [...indices].map((domain) => domains[domain].level));
  const isIn = (kind: string, kinds: readonly string[]) =>
    kinds.includes(kind) && !(isSingle && kinds.indexOf(kind) !== kinds.lastIndexOf(kind));
  return [...new Set(levels[0])].filter((kind) => levels.every((kinds) => isIn(kind, kinds)));
}
