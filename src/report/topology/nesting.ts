/**
 * Decides how the boxes of the topology picture nest. A host or domain is drawn inside a domain whose loss
 * takes it down. The picture can show only one such chain, so other dependencies, such as a redundant feed, a
 * switch, storage or a hardware batch that spans racks, become bars (see bars.ts).
 */

import type { DomainRequirement } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";

/** The domain index that stands for the whole site, which is the outermost box. */
export const OUTERMOST_BOX_DOMAIN = -1;

export interface BoxNesting {
  /** For each failure domain, the domain whose box is drawn around it, or `OUTERMOST_BOX_DOMAIN` if none. */
  readonly parentOfDomain: readonly number[];
  /**
   * For each host, the domain drawn around it, or `OUTERMOST_BOX_DOMAIN` if none. A nested host is drawn in
   * its VM.
   */
  readonly domainOfHost: readonly number[];
}

/** The domain levels that are locations, outermost first. They are preferred over other domains as boxes. */
const PLACES = ["site", "zone", "room", "row", "rack"];

/** Decides which failure domain's box encloses each host and each domain. */
export function boxNestingOf(model: Model): BoxNesting {
  const { domains, hosts } = model;
  const ancestors = ancestorsOf(model);
  const parentOfDomain = domains.map(({ requirements }) => chooseParent(model, ancestors, requirements));
  const domainOfHost = hosts.map((host) =>
    host.nestedIn !== undefined ? OUTERMOST_BOX_DOMAIN : chooseParent(model, ancestors, host.requirements),
  );
  encloseRoots(model, parentOfDomain, domainOfHost);
  return { parentOfDomain, domainOfHost };
}

/** Returns `domain` and the domains whose boxes enclose it, from the innermost to the outermost. */
export function enclosingDomainChain(domain: number, parentOfDomain: readonly number[]): number[] {
  const chain: number[] = [];
  for (let at = domain; at !== OUTERMOST_BOX_DOMAIN; at = parentOfDomain[at]) chain.push(at);
  return chain;
}

/** Returns the domains in `requirements` whose loss alone takes the dependent host or domain down. */
function indispensable(requirements: readonly DomainRequirement[]): number[] {
  const strict = requirements.filter(
    ({ effect, need, domains }) => effect === "down" && need === domains.length,
  );
  return [...new Set(strict.flatMap(({ domains }) => domains))];
}

/** Returns, for each domain, all other domains whose loss takes that domain down, directly or indirectly. */
function ancestorsOf({ domains }: Model): ReadonlySet<number>[] {
  return domains.map(({ requirements }) => {
    const found = new Set(indispensable(requirements));
    for (const domain of found)
      for (const outer of indispensable(domains[domain].requirements)) found.add(outer);
    return found;
  });
}

/**
 * Picks the box to draw a host or domain in. The candidates are the domains whose failure alone takes it
 * down. The smallest location wins, such as a rack over a room. If no candidate is a location, the most
 * deeply nested one wins.
 */
function chooseParent(
  { domains }: Model,
  ancestors: readonly ReadonlySet<number>[],
  requirements: readonly DomainRequirement[],
): number {
  const candidates = indispensable(requirements);
  const innermost = candidates.filter((domain) => !candidates.some((other) => ancestors[other].has(domain)));
  let best = OUTERMOST_BOX_DOMAIN;
  for (const domain of innermost) {
    if (best === OUTERMOST_BOX_DOMAIN || compare(domain, best) > 0) best = domain;
  }
  return best;

  function compare(a: number, b: number): number {
    return placeRank(domains[a].level) - placeRank(domains[b].level) || ancestors[a].size - ancestors[b].size;
  }
}

/**
 * Nests each top-level location box in a larger location that all its hosts depend on. For example, if hosts
 * list their rack and their room separately, the rack is drawn inside the room.
 */
function encloseRoots(model: Model, parentOfDomain: number[], domainOfHost: readonly number[]): void {
  const { domains } = model;
  const rankOf = domains.map(({ level }) => placeRank(level));
  // Work from the inside out, because a box that encloses racks may itself be enclosed later.
  for (let rank = PLACES.length - 1; rank > 0; rank--) {
    const roots = [...domains.keys()].filter(
      (domain) => rankOf[domain] === rank && parentOfDomain[domain] === OUTERMOST_BOX_DOMAIN,
    );
    if (roots.length === 0) continue;
    const needed = neededByAll(model, parentOfDomain, domainOfHost);
    for (const root of roots) {
      const around = [...(needed.get(root) ?? [])].filter(
        (other) =>
          rankOf[other] !== UNKNOWN &&
          rankOf[other] < rank &&
          !enclosingDomainChain(other, parentOfDomain).includes(root),
      );
      for (const other of around) {
        const best = parentOfDomain[root];
        if (best === OUTERMOST_BOX_DOMAIN || rankOf[other] > rankOf[best]) parentOfDomain[root] = other;
      }
    }
  }
}

/**
 * Maps each domain that is drawn as a box to the domains that every host in that box needs in order to run.
 */
function neededByAll(
  { hosts }: Model,
  parentOfDomain: readonly number[],
  domainOfHost: readonly number[],
): ReadonlyMap<number, readonly number[]> {
  const common = new Map<number, readonly number[]>();
  domainOfHost.forEach((domain, host) => {
    const needed = indispensable(hosts[host].requirements);
    for (const box of enclosingDomainChain(domain, parentOfDomain)) {
      common.set(box, common.get(box)?.filter((other) => needed.includes(other)) ?? needed);
    }
  });
  return common;
}

const UNKNOWN = -1;

/** Ranks a kind of location from outermost (site) to innermost (rack). Other kinds get `UNKNOWN`. */
function placeRank(level: string): number {
  return PLACES.indexOf(level.toLowerCase());
}
