/**
 * Tracks which sites can reach each other. A set of sites is a bit mask over `linkedSites`. Two sites are cut
 * off from each other while all their links are down, because traffic is not routed through a third site. A
 * component outside these sites has the empty mask, so it belongs to every side of a partition.
 */
import { NONE } from "../../../kernel/none.ts";
import { enclosingSite, linkedSites, siteOfDomain } from "../../../model/sites.ts";
import { HOST_UP, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";
import type { DomainImpairments } from "../failures/impairments.ts";

/**
 * The bit mask of all sites. While there is no network partition, all sites are on one side, which has this
 * mask.
 */
export const ALL_SITES_MASK = -1;

const WHOLE: readonly number[] = [ALL_SITES_MASK];

/** Two sites, as a mask, and the fraction of the normal bandwidth that remains between them. */
interface SlowPair {
  readonly sites: number;
  readonly speed: number;
}

export class SiteReachability {
  /** For each host, 1 while a partition separates it from the side on which its cluster continues. */
  readonly isSevered: Uint8Array;
  private readonly context: MechanismContext;
  private readonly dependencies: DomainFailurePropagator;
  private readonly impairments: DomainImpairments;
  private readonly ofHost: Int32Array;
  private readonly ofDomain: Int32Array;
  /**
   * Maps each link to the indices of its two sites in `linkedSites` (`ends`), and to all parallel links
   * between those sites (`links`).
   */
  private readonly pairs: ReadonlyMap<number, { ends: readonly number[]; links: readonly number[] }>;
  /** For each site, the bit mask of the sites from which it is cut off. */
  private readonly cutFrom: Int32Array;

  constructor(
    context: MechanismContext,
    dependencies: DomainFailurePropagator,
    impairments: DomainImpairments,
  ) {
    this.impairments = impairments;
    this.context = context;
    this.dependencies = dependencies;
    const { domains, hosts } = context.model;
    const sites = linkedSites(domains);
    const maskOf = (site: number): number => (site === NONE ? 0 : 1 << sites.indexOf(site));
    this.ofHost = Int32Array.from(hosts, ({ requirements }) =>
      maskOf(enclosingSite(domains, requirements, sites)),
    );
    this.ofDomain = Int32Array.from(domains, (_, domain) => maskOf(siteOfDomain(domains, domain, sites)));
    const links = domains.flatMap(({ between }, link) => (between === undefined ? [] : [{ link, between }]));
    this.pairs = new Map(
      links.map(({ link, between }) => {
        const parallel = links.filter((other) => other.between.every((end) => between.includes(end)));
        return [
          link,
          { ends: between.map((end) => sites.indexOf(end)), links: parallel.map((each) => each.link) },
        ];
      }),
    );
    this.cutFrom = context.engine.arrays.int32(sites.length);
    this.isSevered = context.engine.arrays.uint8(hosts.length);
  }

  get isPartitioned(): boolean {
    // A pause of the storage asks once per instance, and V8 does not inline `some` on typed arrays.
    for (let site = 0; site < this.cutFrom.length; site++) if (this.cutFrom[site] !== 0) return true;
    return false;
  }

  domainChanged(domain: number): void {
    const pair = this.pairs.get(domain);
    if (pair === undefined) return;
    const [a, b] = pair.ends;
    const isCut = this.speedOf(pair.links) === 0;
    this.cutFrom[a] = isCut ? this.cutFrom[a] | (1 << b) : this.cutFrom[a] & ~(1 << b);
    this.cutFrom[b] = isCut ? this.cutFrom[b] | (1 << a) : this.cutFrom[b] & ~(1 << a);
  }

  slowPairs(): SlowPair[] {
    const found: SlowPair[] = [];
    for (const { ends, links } of this.pairs.values()) {
      const speed = this.speedOf(links);
      if (speed > 0 && speed < 1) found.push({ sites: (1 << ends[0]) | (1 << ends[1]), speed });
    }
    return found;
  }

  /**
   * Returns the fraction of normal bandwidth that remains on the fastest of the parallel `links`, or 0 if
   * none carries traffic.
   */
  private speedOf(links: readonly number[]): number {
    let fastest = 0;
    for (const link of links) {
      const own = this.dependencies.isUp(link) ? 1 : (this.context.model.domains[link].slowsTo ?? 0);
      fastest = Math.max(fastest, Math.min(own, this.impairments.speedOf(link)));
    }
    return fastest;
  }

  /** Returns the sides of the partition: each largest set of sites that can all reach each other. */
  sides(): readonly number[] {
    if (!this.isPartitioned) return WHOLE;
    const found: number[] = [];
    // This is the Bron-Kerbosch enumeration of maximal cliques, with the first candidate as the pivot.
    const extend = (side: number, candidates: number, excluded: number): void => {
      if ((candidates | excluded) === 0) found.push(side);
      if (candidates === 0) return;
      const pivot = lowestOf(candidates);
      let [left, done] = [candidates, excluded];
      for (let todo = candidates & (this.cutFrom[pivot] | (1 << pivot)); todo !== 0; todo &= todo - 1) {
        const site = lowestOf(todo);
        const reached = ~(this.cutFrom[site] | (1 << site));
        extend(side | (1 << site), left & reached, done & reached);
        left &= ~(1 << site);
        done |= 1 << site;
      }
    };
    extend(0, 2 ** this.cutFrom.length - 1, 0);
    return found;
  }

  /**
   * Returns the site in which the host, instance or domain `part` is now, as a bit mask over `linkedSites`.
   */
  siteOf(part: number): number {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return this.ofDomain[part - parts.firstDomain];
    const host = part < parts.firstInstance ? part : state.hostOf[part - parts.firstInstance];
    if (host === NONE) return 0;
    const { nestedIn } = model.hosts[host];
    return nestedIn === undefined ? this.ofHost[host] : this.siteOf(parts.firstInstance + nestedIn);
  }

  isOn(side: number, part: number): boolean {
    return side === ALL_SITES_MASK || (this.siteOf(part) & ~side) === 0;
  }

  /**
   * Returns whether the sites `a` and `b`, given as bit masks, can reach each other. They are cut off only
   * while all links between them are down.
   */
  reaches(a: number, b: number): boolean {
    return a === 0 || (this.cutFrom[lowestOf(a)] & b) === 0;
  }

  /** Returns whether the host, instance or domain `part` would be reachable if all links were up. */
  isReachable(part: number): boolean {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return this.dependencies.isUp(part - parts.firstDomain);
    if (part >= parts.firstInstance) {
      const instance = part - parts.firstInstance;
      const works = state.phase[instance] === INSTANCE_RUNNING && state.faults[instance] === 0;
      return works && this.isReachable(state.hostOf[instance]);
    }
    if (state.hostPhase[part] !== HOST_UP) return false;
    if (this.dependencies.causesOf(part, "partition") > this.isSevered[part]) return false;
    const { nestedIn } = model.hosts[part];
    return nestedIn === undefined
      ? state.cutOff[part] === 0
      : this.isReachable(parts.firstInstance + nestedIn);
  }

  isReachableOn(side: number, part: number): boolean {
    return this.isOn(side, part) && this.isReachable(part);
  }
}

function lowestOf(mask: number): number {
  return 31 - Math.clz32(mask & -mask);
}
