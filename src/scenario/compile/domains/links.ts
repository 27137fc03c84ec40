/** Compiles the links between sites, and the dependencies of hosts on equipment across a link. */

import type { DomainRequirement } from "../../../model/domains.ts";
import type { Model } from "../../../model/model.ts";
import { enclosingSite, LINKED_SITES_MAX, siteOfDomain } from "../../../model/sites.ts";
import { linkGroupsOf } from "../../../model/structure/link-groups.ts";
import { SiteIndex } from "../../../model/structure/site-index.ts";
import type { KeyPath } from "../../paths.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import type { Compilation } from "../compilation.ts";
import { MODEL_SIZE_LIMITS } from "../limits.ts";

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
  const [from, to] = groups.length === 2 ? (groups as number[][]) : [all, all];
  // A pair can be listed in both orders.
  const least = (from.length * (to.length - 1)) / 2;
  if (least > MODEL_SIZE_LIMITS.domains) compilation.limits.take("domains", least, path);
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

/** Reports each cluster and quorum that a partition could split among too many sites. */
export function checkLinkGroups(compilation: Compilation, model: Model): void {
  if (compilation.sites.length <= LINKED_SITES_MAX || compilation.diagnostics.length > 0) return;
  const { ofClusters, ofQuorums } = linkGroupsOf(model, new SiteIndex(model));
  const check = ({ length }: readonly number[], what: string, path: KeyPath): void => {
    if (length > LINKED_SITES_MAX)
      compilation.report(
        path,
        `${what} spans ${length} locations with links between them, but the limit is ${LINKED_SITES_MAX}; split it, for example with "per"`,
      );
  };
  for (const [i, { name }] of model.clusters.entries())
    check(ofClusters[i].sites, "the cluster", ["clusters", name]);
  for (const { name, oneOf = name, terms } of model.services)
    for (const { kind, index } of terms.flatMap(({ parts }) => parts))
      if (kind === "quorum") check(ofQuorums[index].sites, "the quorum", ["services", oneOf]);
}
