/**
 * Which box is in which. A host or domain is drawn inside the domain whose loss takes it down, and that inside the next.
 * A picture can show one such chain; what else a host or domain needs (one of two feeds, a switch, storage, a hardware
 * batch across racks) becomes a bar: see bars.ts.
 */

import type { Requirement } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";

/** Stands for the site itself, which is in no domain. */
export const SITE = -1;

export interface Nesting {
  /** By domain: the domain it is in, or SITE. */
  readonly parentOfDomain: readonly number[];
  /** By host: the domain it is in, or SITE. Hosts that are instances are inside those instead. */
  readonly domainOfHost: readonly number[];
}

/** Levels that are places, the outermost first: where something stands is drawn rather than what it is fed from. */
const PLACES = ["site", "zone", "room", "row", "rack"];

export function nest(model: Model): Nesting {
  const { domains, hosts } = model;
  const ancestors = ancestorsOf(model);
  const parentOfDomain = domains.map(({ requirements }) => chosen(model, ancestors, requirements));
  const domainOfHost = hosts.map((host) =>
    host.nestedIn !== undefined ? SITE : chosen(model, ancestors, host.requirements),
  );
  encloseRoots(model, parentOfDomain, domainOfHost);
  return { parentOfDomain, domainOfHost };
}

/** A domain and all it is drawn in, from the inside out. */
export function chainOf(domain: number, parentOfDomain: readonly number[]): number[] {
  const chain: number[] = [];
  for (let at = domain; at !== SITE; at = parentOfDomain[at]) chain.push(at);
  return chain;
}

/** Domains whose loss alone takes the owner down, directly. */
function indispensable(requirements: readonly Requirement[]): number[] {
  const all = requirements.filter(
    ({ effect, need, domains }) => effect === "down" && need === domains.length,
  );
  return [...new Set(all.flatMap(({ domains }) => domains))];
}

/** By domain: all whose loss takes it down, directly or through others. */
function ancestorsOf({ domains }: Model): ReadonlySet<number>[] {
  return domains.map(({ requirements }) => {
    const found = new Set(indispensable(requirements));
    for (const domain of found)
      for (const outer of indispensable(domains[domain].requirements)) found.add(outer);
    return found;
  });
}

/** The innermost place among the domains that are indispensable; without places the one that is deepest in others. */
function chosen(
  { domains }: Model,
  ancestors: readonly ReadonlySet<number>[],
  requirements: readonly Requirement[],
): number {
  const candidates = indispensable(requirements);
  const innermost = candidates.filter((domain) => !candidates.some((other) => ancestors[other].has(domain)));
  let best = SITE;
  for (const domain of innermost) {
    if (best === SITE || compare(domain, best) > 0) best = domain;
  }
  return best;

  function compare(a: number, b: number): number {
    return placeRank(domains[a].level) - placeRank(domains[b].level) || ancestors[a].size - ancestors[b].size;
  }
}

/**
 * Puts outermost boxes into the place that all hosts in them need too: hosts that name rack and room each for itself
 * make a rack inside a room.
 */
function encloseRoots(model: Model, parentOfDomain: number[], domainOfHost: readonly number[]): void {
  const { domains } = model;
  const rankOf = domains.map(({ level }) => placeRank(level));
  // From the inside out: what is put around racks may itself be put into something.
  for (let rank = PLACES.length - 1; rank > 0; rank--) {
    const roots = [...domains.keys()].filter(
      (domain) => rankOf[domain] === rank && parentOfDomain[domain] === SITE,
    );
    if (roots.length === 0) continue;
    const needed = neededByAll(model, parentOfDomain, domainOfHost);
    for (const root of roots) {
      const around = [...(needed.get(root) ?? [])].filter(
        (other) =>
          rankOf[other] !== UNKNOWN && rankOf[other] < rank && !chainOf(other, parentOfDomain).includes(root),
      );
      for (const other of around) {
        const best = parentOfDomain[root];
        if (best === SITE || rankOf[other] > rankOf[best]) parentOfDomain[root] = other;
      }
    }
  }
}

/** By domain: the domains that are indispensable to every host in it. */
function neededByAll(
  { hosts }: Model,
  parentOfDomain: readonly number[],
  domainOfHost: readonly number[],
): ReadonlyMap<number, readonly number[]> {
  const common = new Map<number, readonly number[]>();
  domainOfHost.forEach((domain, host) => {
    const needed = indispensable(hosts[host].requirements);
    for (const box of chainOf(domain, parentOfDomain)) {
      common.set(box, common.get(box)?.filter((other) => needed.includes(other)) ?? needed);
    }
  });
  return common;
}

const UNKNOWN = -1;

/** Larger is further inside; UNKNOWN for what is no place. */
function placeRank(level: string): number {
  return PLACES.indexOf(level.toLowerCase());
}
