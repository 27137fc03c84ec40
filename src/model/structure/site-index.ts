/** Finds the linked site of each component, and the links between two sites. */
import { entryIn } from "../../kernel/entry-in.ts";
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../model.ts";
import type { ComponentRef } from "../services.ts";
import { enclosingSite, linkedSites, siteOfDomain, sitePairKey } from "../sites.ts";
import { arraysOf } from "./disk-arrays.ts";
import { transitiveDependencies } from "./terms.ts";

/** Two sites, as domain indexes, with all the parallel links between them. */
export interface LinkedPair {
  readonly ends: readonly number[];
  readonly links: number[];
}

export class SiteIndex {
  /** The linked site of each physical host, or `NONE`. */
  readonly ofHost: Int32Array;
  /** The linked site that is or contains each domain, or `NONE`. */
  readonly ofDomain: Int32Array;
  readonly pairs: LinkedPair[] = [];
  readonly #model: Model;
  readonly #pairByEnds = new Map<string, number>();
  readonly #pairsAt = new Map<number, number[]>();
  readonly #clusterSites = new Map<number, ReadonlySet<number>>();

  constructor(model: Model) {
    this.#model = model;
    const { domains, hosts } = model;
    const sites = linkedSites(domains);
    const isLinked = sites.length > 0;
    this.ofHost = Int32Array.from(hosts, ({ requirements }) =>
      isLinked ? enclosingSite(domains, requirements, sites) : NONE,
    );
    this.ofDomain = Int32Array.from(domains, (_, domain) =>
      isLinked ? siteOfDomain(domains, domain, sites) : NONE,
    );
    for (const [link, { between: ends }] of domains.entries()) {
      if (ends === undefined) continue;
      const pair = entryIn(this.#pairByEnds, sitePairKey(...ends), () => {
        for (const end of ends) entryIn(this.#pairsAt, end, () => []).push(this.pairs.length);
        return this.pairs.push({ ends, links: [] }) - 1;
      });
      this.pairs[pair].links.push(link);
    }
  }

  /** Returns the position in `pairs` of the sites `a` and `b`, or `NONE` if no link joins them. */
  pairOf(a: number, b: number): number {
    return this.#pairByEnds.get(sitePairKey(a, b)) ?? NONE;
  }

  /** Returns the positions in `pairs` of those with one end in `from` and the other in `to`, in order. */
  pairsBetween(from: ReadonlySet<number>, to = from): number[] {
    const found = [...from].flatMap((site) =>
      (this.#pairsAt.get(site) ?? []).filter((pair) => {
        const [a, b] = this.pairs[pair].ends;
        return to.has(a === site ? b : a);
      }),
    );
    return [...new Set(found)].sort((a, b) => a - b);
  }

  /** Returns the linked sites in which `parts`, or their members, can be in any placement. */
  sitesOf(parts: readonly ComponentRef[]): ReadonlySet<number> {
    if (this.pairs.length === 0) return new Set();
    const reached = parts.flatMap((part) => transitiveDependencies(this.#model, part));
    return new Set(reached.flatMap((part) => [...this.#ownSitesOf(part)]).filter((site) => site !== NONE));
  }

  /** Returns the linked sites that have hosts or mirrored arrays of `cluster`. */
  sitesOfCluster(cluster: number): ReadonlySet<number> {
    const { clusters, stores } = this.#model;
    return entryIn(this.#clusterSites, cluster, () =>
      this.sitesOf([
        ...clusters[cluster].hosts.map((index): ComponentRef => ({ kind: "host", index })),
        ...stores
          .filter((store) => store.cluster === cluster && store.kind === "mirrored")
          .flatMap(arraysOf)
          .map((index): ComponentRef => ({ kind: "domain", index })),
      ]),
    );
  }

  #ownSitesOf({ kind, index }: ComponentRef): Iterable<number> {
    const { hosts, groups, instances } = this.#model;
    if (kind === "domain") return [this.ofDomain[index]];
    if (kind === "instance") return this.sitesOfCluster(groups[instances[index].group].cluster);
    if (kind !== "host") return [];
    const { nestedIn } = hosts[index];
    return nestedIn === undefined
      ? [this.ofHost[index]]
      : this.#ownSitesOf({ kind: "instance", index: nestedIn });
  }
}
