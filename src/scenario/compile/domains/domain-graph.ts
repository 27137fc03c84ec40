/** Traverses the graph of failure domains along their locations and dependencies. */
import type { Domain, DomainRequirement } from "../../../model/domains.ts";
import { reachableFrom } from "../reach.ts";

/**
 * Returns the domains listed in `inside`, followed by all domains that contain them or that they depend on,
 * nearest first.
 */
export function withAncestorDomains(
  { domains }: { readonly domains: readonly Domain[] },
  inside: readonly number[],
): number[] {
  return [...reachableFrom(inside, domainParentsLookup(domains))];
}

/**
 * Returns the domains that contain a component, nearest first. Domains that the component only depends on are
 * excluded.
 */
export function locationsOf(
  domains: readonly Domain[],
  requirements: readonly DomainRequirement[],
): number[] {
  const around = (of: readonly DomainRequirement[]) => of.flatMap((each) => (each.isIn ? each.domains : []));
  return [...reachableFrom(around(requirements), (domain) => around(domains[domain].requirements))];
}

/** Returns all domains that contain `domain` or that it depends on, directly or indirectly. */
export function ancestorDomainsOf(domains: readonly Domain[], domain: number): Set<number> {
  const outer = domainParentsLookup(domains);
  return reachableFrom(outer(domain), outer);
}

/** Returns a function that lists the domains that a domain is directly in or directly needs. */
export function domainParentsLookup(domains: readonly Domain[]): (domain: number) => number[] {
  return (domain) => domains[domain].requirements.flatMap((requirement) => requirement.domains);
}
