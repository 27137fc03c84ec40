/** Compiles the links between sites, and the dependencies of hosts on equipment across a link. */
import type { DomainRequirement } from "../../../model/domains.ts";
import { enclosingSite, LINKED_SITES_MAX, linkedSites, siteOfDomain } from "../../../model/sites.ts";
import type { KeyPath } from "../../paths.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import type { Compilation } from "../compilation.ts";

export type SitePair = readonly [number, number];

/**
 * Returns the pairs of locations that the key `between` links. With exactly two names, every location that
 * the first name matches is paired with every location that the second matches. Otherwise, all matched
 * locations are paired with each other.
 */
export function linkedLocationPairs(
  compilation: Compilation,
  between: readonly NameAtPath[],
  path: KeyPath,
): SitePair[] {
  const { names, domains } = compilation;
  const arePlaces = (indices: readonly number[]): boolean =>
    indices.every((domain) => domains[domain].isPlace);
  const groups = between.map((name) => {
    const found = names.find(name, ["domain"], "location", { suits: ({ indices }) => arePlaces(indices) });
    if (found === undefined || arePlaces(found.indices)) return found?.indices;
    compilation.report(
      name.path,
      `${JSON.stringify(name.name)} is not a location; name sites, zones or rooms`,
    );
    return undefined;
  });
  if (groups.includes(undefined)) return [];
  const all = [...new Set(groups.flat() as number[])];
  if (new Set([...linkedSites(domains), ...all]).size > LINKED_SITES_MAX) {
    compilation.report(path, `links can join at most ${LINKED_SITES_MAX} locations; remove some`);
    return [];
  }
  const [from, to] = groups.length === 2 ? (groups as number[][]) : [all, all];
  const pairs = from.flatMap((a) =>
    to.flatMap((b): SitePair[] => (a === b ? [] : [a < b ? [a, b] : [b, a]])),
  );
  if (pairs.length === 0)
    compilation.report(
      path,
      "a link joins two locations, but this is only one; write, for example, [site-1, site-2]",
    );
  return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()];
}

/**
 * Reports an error if an end of one of `links` lies inside another linked location. Call this after the
 * domains' locations have been added.
 */
export function checkLinkEnds(compilation: Compilation, links: readonly number[], path: KeyPath): void {
  const { domains, sites } = compilation;
  const outerOf = (end: number): number => enclosingSite(domains, domains[end].requirements, sites);
  const end = links.flatMap((link) => domains[link].between ?? []).find((each) => outerOf(each) >= 0);
  if (end !== undefined)
    compilation.report(
      path,
      `${domains[end].name} is inside ${domains[outerOf(end)].name}, and both have links; link either the inner or the outer locations`,
    );
}

/**
 * Returns a host's requirements on inter-site links. It returns one for each of the host's `needs` whose
 * storage or network exists only at another site. Losing the links to that site has the same effect as losing
 * the storage or network.
 */
export function interSiteLinkRequirements(
  { domains, sites }: Compilation,
  needs: readonly DomainRequirement[],
): DomainRequirement[] {
  const home = sites.length === 0 ? -1 : enclosingSite(domains, needs, sites);
  if (home < 0) return [];
  return needs.flatMap(({ effect, domains: needed }): DomainRequirement[] => {
    if (effect === "down" || effect === "slow") return [];
    const [there, ...others] = new Set(needed.map((domain) => siteOfDomain(domains, domain, sites)));
    if (there === home || others.length > 0) return [];
    const links = [...domains.keys()].filter((link) =>
      [home, there].every((end) => domains[link].between?.includes(end)),
    );
    const canBeCut = links.length > 0 && links.every((link) => domains[link].slowsTo === undefined);
    return !canBeCut ? [] : [{ effect, need: 1, domains: links }];
  });
}
