/** Declares the failure domains of a scenario, with their locations, dependencies and failure processes. */

import { mean } from "../../../kernel/distributions.ts";
import { type DomainRequirement, isAssumedArray } from "../../../model/domains.ts";
import type { FailureEffect } from "../../../model/effects.ts";
import { linkedSites } from "../../../model/sites.ts";
import { sum } from "../../../statistics/sum.ts";
import type { DomainSpec } from "../../schema/domains.ts";
import { failureEffectKeyword } from "../../schema/effects.ts";
import { DOMAIN_KINDS } from "../../schema/kinds.ts";
import type { Compilation } from "../compilation.ts";
import { type DeclaredHost, declaredItemCount, hostsOfGroupOrCluster } from "../counts.ts";
import {
  dedupeRequirements,
  domainLossEffect,
  enclosingLocationIndexes,
  inheritedRequirementsOf,
  locationRequirement,
  requirementsForNeeds,
} from "../dependencies.ts";
import { addFailureProcesses } from "../failures/processes.ts";
import { checkChainDepth } from "../limits.ts";
import { expandHostOrDomainGroup, type HostOrDomainMember } from "../members.ts";
import { groupIndicesBy } from "../positions-by.ts";
import { ancestorDomainsOf, domainParentsLookup, withAncestorDomains } from "./domain-graph.ts";
import { checkLinkEnds, linkedLocationPairs } from "./links.ts";
import { checkSingleLocation } from "./several-locations.ts";

/** The domains that one entry of the scenario creates. */
interface DeclaredDomains {
  readonly name: string;
  readonly spec: DomainSpec;
  /**
   * The hosts that each get their own copies of this failure domain, such as power supplies declared `per`
   * host. Empty if the scenario key `per` names no hosts.
   */
  readonly hosts: readonly DeclaredHost[];
  readonly members: readonly HostOrDomainMember[];
  readonly indices: readonly number[];
}

/**
 * Adds the scenario's failure domains, such as racks, to the model, with their locations, dependencies and
 * failure modes.
 */
export function addDomains(compilation: Compilation): void {
  const { domains, names, scenario } = compilation;
  const entries = Object.entries(scenario.domains ?? {});
  const declareAll = (areLinks: boolean): DeclaredDomains[] => {
    const chosen = entries.filter(([, { between }]) => (between !== undefined) === areLinks);
    const added = chosen.map(([name, spec]) => declare(compilation, name, spec));
    // The name of a kind refers to all domains of that kind, unless a domain already has that name.
    for (const [kind, ofKind] of groupIndicesBy(domains, ({ level }) => level)) {
      const stated = ofKind.filter((domain) => !isAssumedArray(domains[domain]));
      if (stated.length > 0 && !names.has(kind, ["domain"])) names.add("domain", kind, stated);
    }
    return added;
  };
  // Links come last, because their number depends on the locations that they join.
  const declared = [...declareAll(false), ...declareAll(true)];
  // A link whose ends are invalid has no domains, so nothing that refers to the link can be compiled.
  if (declared.some(({ spec, indices }) => spec.between !== undefined && indices.length === 0))
    compilation.stopIfInvalid();
  compilation.sites.push(...linkedSites(domains));
  const taken = new Set<string>();
  for (const { name, members } of declared)
    for (const member of members) {
      if (taken.has(member.name))
        compilation.report(["domains", name], "two domains would have the same name; rename one", true);
      taken.add(member.name);
    }
  for (const entry of declared) addLocations(compilation, entry);
  for (const { name, spec, indices } of declared)
    if (spec.between !== undefined) checkLinkEnds(compilation, indices, ["domains", name, "between"]);
  for (const entry of declared) addNeeds(compilation, entry);
  compilation.domainsWithin = new WeakMap();
  const pathOf = (index: number) => [
    "domains",
    declared.find(({ indices }) => indices.includes(index))?.name ?? "",
  ];
  checkChainDepth(domains.length, domainParentsLookup(domains), pathOf);
  for (const { name, indices } of declared) {
    if (indices.some((index) => ancestorDomainsOf(domains, index).has(index)))
      compilation.report(
        ["domains", name, "in"],
        "circular dependency: the domain is in itself, directly or indirectly",
      );
    checkSingleLocation(
      compilation,
      indices.map((index) => domains[index]),
      ["domains", name],
    );
  }
  for (const { name, spec, indices } of declared)
    for (const index of indices)
      addFailureProcesses(compilation, "domain", index, name, spec, ["domains", name]);
}

/** Adds the domains of one scenario entry, still without locations or dependencies. */
function declare(compilation: Compilation, name: string, spec: DomainSpec): DeclaredDomains {
  const { domains, names, domainSpecs, perHostDomains, scenario } = compilation;
  const { count, kind: level, per, start } = spec;
  const hosts = per === undefined ? [] : hostsOfGroupOrCluster(scenario, per.name);
  const numbers = (spec.in?.explicit ?? []).map(({ members }) => (typeof members === "number" ? members : 0));
  const pairs = spec.between && linkedLocationPairs(compilation, spec.between, ["domains", name, "between"]);
  const total = declaredItemCount(scenario, spec) * (pairs?.length ?? 1);
  if (pairs !== undefined) compilation.limits.take("domains", total - (count ?? 1), ["domains", name]);
  const isSingle = count === undefined && per === undefined && (pairs?.length ?? sum(numbers)) <= 1;
  const members = expandHostOrDomainGroup(total, spec.in, (number) =>
    isSingle ? name : `${name}-${number}`,
  );
  checkEffects(compilation, name, spec);
  const { effect } = domainLossEffect(spec);
  const indices = members.map((member) => {
    domainSpecs.push(spec);
    const starts = mean(start) > 0 && { start };
    const place = DOMAIN_KINDS[level].isPlace && { isPlace: true as const };
    const { slow } = domainLossEffect(spec);
    const link = pairs && {
      between: pairs[Math.floor(member.index / (count ?? 1))],
      ...(slow && { slowsTo: slow.network }),
    };
    const index =
      domains.push({ name: member.name, level, ...place, effect, ...link, ...starts, requirements: [] }) - 1;
    names.add("domain", member.name, [index]);
    return index;
  });
  names.add("domain", name, indices);
  const each = count ?? 1;
  for (const [i, { key }] of hosts.entries())
    perHostDomains.set(key, [...(perHostDomains.get(key) ?? []), ...indices.slice(i * each, (i + 1) * each)]);
  return { name, spec, hosts, members, indices };
}

/**
 * Reports an error unless all failure modes of a domain have the same effect on hosts. The default effect
 * depends on the domain's kind.
 */
function checkEffects(compilation: Compilation, name: string, { kind, failures }: DomainSpec): void {
  const modes = Object.values(failures);
  if (
    new Set(modes.map(({ effect = DOMAIN_KINDS[kind].effect, slow }) => JSON.stringify([effect, slow])))
      .size > 1
  )
    compilation.report(
      ["domains", name, "failures"],
      "all failure modes of a domain must have the same effect; split it into two domains",
    );
}

/**
 * Makes each failure domain of one entry under the scenario key `domains` depend on the location that
 * contains it, as a rack depends on its room.
 */
function addLocations(
  compilation: Compilation,
  { name, spec, hosts, members, indices }: DeclaredDomains,
): void {
  const { per, count } = spec;
  const places = per === undefined || hosts.length > 0 ? spec.in : { distributed: [per] };
  for (const location of (count !== undefined && places?.distributed) || []) {
    const found = compilation.names.indicesOf(location.name, ["domain"]);
    const locationCount = found.length;
    if (locationCount > members.length)
      compilation.report(
        ["domains", name, "count"],
        `a count of ${members.length} cannot cover the ${locationCount} domains of ${JSON.stringify(location.name)}; for ${count} in each, write per: ${location.name}, or specify the location: {${compilation.domains[found[0]].name}: ${count}}`,
      );
  }
  members.forEach((member, i) => {
    const isCounted = count !== undefined || per !== undefined;
    const canHold = (domain: number) => canDependOn(compilation, spec, domain, ["down"]);
    const inside = enclosingLocationIndexes(compilation, places, member, isCounted, canHold);
    const requirements = inside.map((domain) => locationRequirement(compilation, domain));
    addRequirements(compilation, name, indices[i], requirements);
  });
}

/**
 * Adds the dependencies of the failure domains that one scenario entry declares. Switches and storage arrays
 * also inherit the power and cooling of their location. For a domain that exists once per host, the names in
 * `needs` are resolved relative to that host's location. Locations such as racks are skipped, because their
 * `needs` apply to the equipment inside them.
 */
function addNeeds(compilation: Compilation, { name, spec, hosts, indices }: DeclaredDomains): void {
  const { kind, needs = [], count = 1 } = spec;
  if (DOMAIN_KINDS[kind].isPlace) return;
  const { effect } = domainLossEffect(spec);
  indices.forEach((index, i) => {
    const host = hosts[Math.floor(i / count)];
    const inside =
      host === undefined
        ? compilation.domains[index].requirements.flatMap((required) => required.domains)
        : enclosingLocationIndexes(compilation, host.places, host.member, true);
    const places = withAncestorDomains(compilation, inside);
    const effects: FailureEffect[] = effect === "stall" ? ["down", "cut-off"] : ["down"];
    const direct = requirementsForNeeds(compilation, needs, places, [], (domain) =>
      canDependOn(compilation, spec, domain, effects),
    );
    const networks = direct.filter((required) => required.effect === "cut-off" && effect === "stall");
    if (networks.length > 0) compilation.arrayNetworks.set(index, networks);
    // A domain whose loss stops hosts, such as a power feed, does not inherit the dependencies of its room or
    // rack. The room often needs that same feed, so the feed would depend on itself.
    const inherited = effect === "down" ? [] : inheritedRequirementsOf(compilation, places);
    const combined = [
      ...inherited.filter((required) => required.effect === "down"),
      ...direct.filter((required) => !networks.includes(required)),
    ];
    addRequirements(compilation, name, index, dedupeRequirements(combined));
  });
}

/**
 * Returns whether `domain` is a sensible location or dependency for the scenario entry `spec`. This filters
 * the names that are suggested after a typo. The effect of losing `domain` must be one of `effects`, such as
 * "down" or "stall". The domains that `spec` itself declares are never suggested.
 */
function canDependOn(
  { domainSpecs }: Compilation,
  spec: DomainSpec,
  domain: number,
  effects: readonly FailureEffect[],
): boolean {
  return domainSpecs[domain] !== spec && effects.includes(domainLossEffect(domainSpecs[domain]).effect);
}

/**
 * Adds the dependencies `requirements` to `domain`. Reports an error for a dependency on a network or on
 * storage (one whose loss has an effect other than `down`), because only hosts can have those.
 */
function addRequirements(
  compilation: Compilation,
  name: string,
  domain: number,
  requirements: readonly DomainRequirement[],
): void {
  const { domains } = compilation;
  for (const { effect, domains: outer } of requirements) {
    if (effect === "down") continue;
    const quotedName = JSON.stringify(domains[outer[0]].name);
    compilation.report(
      ["domains", name],
      `a domain cannot depend on ${quotedName}, whose failure has the effect ${failureEffectKeyword(effect)}; add networks and storage to the "needs" of the hosts instead`,
    );
  }
  for (const required of requirements) domains[domain].requirements.push(required);
}
