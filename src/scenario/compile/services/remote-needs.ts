/** Makes services and clusters depend on the links to the services that they need at other sites. */

import { entryIn } from "../../../kernel/entry-in.ts";
import { NONE } from "../../../kernel/none.ts";
import { COMPOSITE_DOMAIN_KIND, type DomainRequirement } from "../../../model/domains.ts";
import type { ComponentRef, ServiceRequirement } from "../../../model/services.ts";
import { enclosingSite, siteOfDomain, sitePairKey } from "../../../model/sites.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import type { Compilation } from "../compilation.ts";
import { withSupplies } from "../domains/supplied-locations.ts";
import { needsAllListedServices } from "./calls.ts";

/** Some linked sites. `NONE` among them stands for a place that reaches all sites. */
type Sites = ReadonlySet<number>;

/**
 * A service that runs elsewhere is lost while no link reaches any of its sites. A cluster with a remote
 * management plane gets an internal service in its place, which needs the plane and one of those links.
 */
export function addRemoteNeeds(compilation: Compilation): void {
  if (compilation.sites.length === 0) return;
  const { services, clusters, domains } = compilation;
  const map = new ServiceSites(compilation);
  const linksOfCallers = services.map(({ terms }, service) => {
    const needed = terms.filter(needsAllListedServices).flatMap(({ parts }) => parts);
    const links = needed.flatMap(({ index }) =>
      map.linksBetween(map.ownSitesOf(service), map.sitesOf(index)),
    );
    return [...new Map(links.map((term) => [JSON.stringify(term), term])).values()];
  });
  const remote = clusters.flatMap(({ management, hosts }, cluster) => {
    if (management === NONE) return [];
    const sites = map.sitesOfHosts(hosts);
    const [links] = map.linksBetween(sites, map.sitesOf(management));
    return links === undefined ? [] : { cluster, management, links, sites };
  });
  for (const [service, links] of linksOfCallers.entries())
    if (links.length > 0)
      services[service] = { ...services[service], terms: [...services[service].terms, ...links] };
  for (const [, same] of groupByKey(
    remote,
    ({ management, sites }) => `${management} ${[...sites].sort()}`,
  )) {
    const [{ management, links, sites }] = same;
    const { name, hasData } = services[management];
    const reached = services.push({
      name: `${name}-from-${[...sites].map((site) => domains[site].name).join("-and-")}`,
      oneOf: `${name}-from-other-sites`,
      role: "internal",
      objective: Number.NaN,
      terms: [{ need: 1, parts: [{ kind: "service", index: management }] }, links],
      ...(hasData && { hasData }),
    });
    for (const { cluster } of same) clusters[cluster] = { ...clusters[cluster], management: reached - 1 };
  }
}

/** Finds the sites in which services can run, and the links between them. */
class ServiceSites {
  readonly #compilation: Compilation;
  /** The hard rules that keep each instance on some hosts. */
  readonly #pins = new Map<number, Uint8Array[]>();
  /** The links between each pair of sites. */
  readonly #links = new Map<string, number[]>();
  readonly #routes = new Map<string, number>();
  readonly #ofServices = new Map<number, Sites>();

  constructor(compilation: Compilation) {
    this.#compilation = compilation;
    for (const { kind, must, instances, allowed } of compilation.rules)
      for (const instance of kind === "pin" && must ? instances : [])
        entryIn(this.#pins, instance, () => []).push(allowed);
    for (const [link, { between }] of compilation.domains.entries())
      if (between !== undefined) entryIn(this.#links, sitePairKey(...between), () => []).push(link);
  }

  /** Returns the need for one of the links, unless the ends share a site or can otherwise never be cut. */
  linksBetween(from: Sites, to: Sites): ServiceRequirement[] {
    const { domains } = this.#compilation;
    const pairs = [...from].flatMap((a) =>
      [...to].map((b) => ({
        links: this.#links.get(sitePairKey(a, b)) ?? [],
        spanned: [...(from.size > 1 ? [a] : []), ...(to.size > 1 ? [b] : [])],
      })),
    );
    const canBeCut = pairs.every(
      ({ links }) => links.length > 0 && links.every((link) => domains[link].slowsTo === undefined),
    );
    if (pairs.length === 0 || !canBeCut) return [];
    const routes = pairs.flatMap(({ links, spanned }) => links.map((link) => this.#routeOver(link, spanned)));
    return [{ need: 1, parts: routes.sort((a, b) => a - b).map((index) => ({ kind: "domain", index })) }];
  }

  /**
   * Returns a domain that needs `link` and those of its `ends` that are one site among several of a service.
   * The service can be up without such a site, but the link then leads nowhere.
   */
  #routeOver(link: number, ends: readonly number[]): number {
    if (ends.length === 0) return link;
    const { domains, domainSpecs } = this.#compilation;
    const name = `${domains[link].name} to ${joined(ends.map((end) => domains[end].name))}`;
    return entryIn(this.#routes, name, () => {
      const supplied = ends.map((index) => withSupplies(this.#compilation, { kind: "domain", index }).index);
      const requirements = [link, ...supplied].map(
        (domain): DomainRequirement => ({ effect: "down", need: 1, domains: [domain] }),
      );
      domainSpecs.push(domainSpecs[link]);
      return domains.push({ name, level: COMPOSITE_DOMAIN_KIND, effect: "down", requirements }) - 1;
    });
  }

  /** Returns the sites of a service's own machines, or else those of the services that it needs. */
  sitesOf(service: number): Sites {
    return entryIn(this.#ofServices, service, () => {
      // A circular dependency is reported elsewhere.
      this.#ofServices.set(service, new Set());
      const own = this.ownSitesOf(service);
      const needed = this.#partsOf(service).filter(({ kind }) => kind === "service");
      return own.size > 0 ? own : new Set(needed.flatMap(({ index }) => [...this.sitesOf(index)]));
    });
  }

  ownSitesOf(service: number): Sites {
    const { quorums, domains, sites } = this.#compilation;
    const parts = this.#partsOf(service).flatMap((part) =>
      part.kind === "quorum" ? quorums[part.index].members : part,
    );
    const hosts = parts.flatMap(({ kind, index }) =>
      kind === "instance" ? this.#hostsOf(index) : kind === "host" ? index : [],
    );
    if (hosts.length > 0) return this.sitesOfHosts(hosts);
    // A service without machines, such as a directory in the head office, is where its equipment is.
    const equipment = parts.filter(
      ({ kind, index }) => kind === "domain" && domains[index].between === undefined,
    );
    return new Set(equipment.map(({ index }) => siteOfDomain(domains, index, sites)));
  }

  sitesOfHosts(some: readonly number[]): Sites {
    const { hosts, domains, sites } = this.#compilation;
    return new Set(
      [...new Set(some)].flatMap((host) => {
        const { nestedIn, requirements } = hosts[host];
        return nestedIn === undefined
          ? enclosingSite(domains, requirements, sites)
          : [...this.sitesOfHosts(this.#hostsOf(nestedIn))];
      }),
    );
  }

  #partsOf(service: number): ComponentRef[] {
    return this.#compilation.services[service].terms.flatMap(({ parts }) => parts);
  }

  #hostsOf(instance: number): readonly number[] {
    const { clusters, groups, instances } = this.#compilation;
    const { hosts } = clusters[groups[instances[instance].group].cluster];
    const pins = this.#pins.get(instance);
    return pins === undefined ? hosts : hosts.filter((host) => pins.every((allowed) => allowed[host] === 1));
  }
}
