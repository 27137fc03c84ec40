/** The links between sites, and the components that vote on stretched storage. */

import { NONE } from "../kernel/none.ts";
import type { DatastoreArbitration } from "./arbitration.ts";
import type { Datastore } from "./datastores.ts";
import type { Domain, DomainRequirement } from "./domains.ts";
import type { Model } from "./model.ts";
import type { ComponentRef } from "./services.ts";

/** The kind of domain that joins two sites. */
export const SITE_LINK_DOMAIN_KIND = "site-link";

/** The maximum number of sites in one link group, so that a set of them fits in a bit mask. */
export const LINKED_SITES_MAX = 30;

/** Returns the domain indexes of the sites at the ends of site links, in ascending order. */
export function linkedSites(domains: readonly Domain[]): number[] {
  return [...new Set(domains.flatMap(({ between = [] }) => between))].sort((a, b) => a - b);
}

/** Returns a key for two sites that does not depend on their order. */
export function sitePairKey(a: number, b: number): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

/** Returns whether the model has links between sites, or a datastore with `arbitration`. */
export function hasSiteLinksOrVoters({ domains, stores }: Pick<Model, "domains" | "stores">): boolean {
  const hasVoters = stores.some((store) => store.kind !== "external" && store.arbitration !== undefined);
  return hasVoters || domains.some(({ between }) => between !== undefined);
}

/** Returns the site, among `sites`, that contains a component with these `requirements`, or -1. */
export function enclosingSite(
  domains: readonly Domain[],
  requirements: readonly DomainRequirement[],
  sites: readonly number[],
): number {
  const around = new Set(requirements.flatMap((each) => (each.isIn ? each.domains : [])));
  for (const place of around) {
    if (sites.includes(place)) return place;
    for (const each of domains[place].requirements) if (each.isIn) around.add(each.domains[0]);
  }
  return NONE;
}

/** Returns the site, among `sites`, that is `domain` or contains it, or -1. */
export function siteOfDomain(domains: readonly Domain[], domain: number, sites: readonly number[]): number {
  return sites.includes(domain) ? domain : enclosingSite(domains, domains[domain].requirements, sites);
}

/** Returns the witness and the monitors of a datastore, which vote but hold no data. */
export function tiebreakersOf({ witness, monitors }: DatastoreArbitration): ComponentRef[] {
  return witness === undefined ? [...monitors] : [witness, ...monitors];
}

/** Returns the voters of `store` that the scenario names: mirrored arrays, a witness and monitors. */
export function namedVotersOf(store: Datastore): ComponentRef[] {
  if (store.kind === "external") return [];
  const tiebreakers = store.arbitration === undefined ? [] : tiebreakersOf(store.arbitration);
  if (store.kind === "replicated") return store.witnessAt === undefined ? tiebreakers : [store.witnessAt];
  return [...store.arrays.map((index): ComponentRef => ({ kind: "domain", index })), ...tiebreakers];
}

/** Returns the indexes of the domains that are site links, mirrored arrays, witnesses or monitors. */
export function linkAndVoterDomains({ domains, stores }: Pick<Model, "domains" | "stores">): number[] {
  const links = domains.flatMap(({ between }, domain) => (between === undefined ? [] : [domain]));
  const voters = stores
    .flatMap(namedVotersOf)
    .flatMap(({ kind, index }) => (kind === "domain" ? [index] : []));
  return [...new Set([...links, ...voters])];
}
