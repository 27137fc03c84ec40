/**
 * Finds, for each component, the hosts and domains whose loss alone takes it down under a given placement of
 * the instances.
 */

import type { SampledPlacement } from "../../engine/failure-tests/sampled-placements.ts";
import type { DomainRequirement } from "../../model/domains.ts";
import { ARRAY_PATH_DOMAIN_KIND } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentRef } from "../../model/services.ts";
import { arraysOf, datastoreUnder } from "../../model/structure/disk-arrays.ts";
import { requirementsToKeepServing, singlePointsOfFailureOf } from "../../model/structure/terms.ts";
import { DOMAIN_KINDS } from "../../scenario/schema/kinds.ts";

/**
 * Identifies a host or domain by a single number. A domain is identified by its index, and a host by its
 * index plus the number of domains.
 */
export type HostOrDomainId = number;

/**
 * Finds the hosts and domains whose loss alone takes down a given component, and names and classifies these
 * failure points.
 */
export class SinglePointFinder {
  readonly #model: Model;
  readonly #ofDomains: HostOrDomainId[][] = [];
  /**
   * Caches the single points of failure of each host. For a nested host, those that come from its VM are left
   * out. The cache at index 0 ignores disk dependencies, and the cache at index 1 includes them.
   */
  readonly #ofHosts: [HostOrDomainId[][], HostOrDomainId[][]] = [[], []];

  constructor(model: Model) {
    this.#model = model;
  }

  nameOf(point: HostOrDomainId): string {
    const { domains, hosts } = this.#model;
    return (domains[point] ?? hosts[point - domains.length]).name;
  }

  /**
   * Returns true if other components can be located in `point`, which means that it is a host, or a location
   * such as a rack or room.
   */
  isPlace(point: HostOrDomainId): boolean {
    const domain = this.#model.domains[point];
    return domain === undefined || DOMAIN_KINDS[domain.level]?.isPlace === true;
  }

  isArray(point: HostOrDomainId): boolean {
    return this.#model.domains[point]?.level === "array";
  }

  /**
   * Returns the key that groups `point` with similar points: for a domain, its kind, such as "rack", and for
   * a host, the index of its cluster.
   */
  familyOf(point: HostOrDomainId): string | number {
    const { domains, hosts } = this.#model;
    return domains[point]?.level ?? hosts[point - domains.length].cluster;
  }

  /**
   * Returns the noun for a host of `cluster` in a message: "host", or "host of CLUSTER" if the model has
   * several clusters.
   */
  hostNoun(cluster: number): string {
    const { clusters } = this.#model;
    return clusters.length === 1 ? "host" : `host of ${clusters[cluster].name}`;
  }

  /**
   * Returns the hosts and domains that a component cannot run without. For example, a VM needs its host and
   * that host's rack. A host or domain is included in its own list. This method does not analyze quorums or
   * services, and returns an empty list for them. If `disks` is true, the dependencies of an instance's disks
   * count too.
   */
  of({ kind, index }: ComponentRef, placement: SampledPlacement, disks = true): readonly HostOrDomainId[] {
    const { domains, hosts, instances, groups, stores } = this.#model;
    switch (kind) {
      case "domain":
        return this.ofDomain(index);
      case "host": {
        const { requirements, nestedIn } = hosts[index];
        const known = this.#ofHosts[Number(disks)];
        known[index] ??= [domains.length + index, ...this.#unmetBy(requirements, disks)];
        if (nestedIn === undefined) return known[index];
        return [
          ...new Set([...known[index], ...this.of({ kind: "instance", index: nestedIn }, placement, disks)]),
        ];
      }
      case "instance": {
        const host = placement[index];
        const { hangsWithHost, workload } = groups[instances[index].group];
        const datastore = stores[datastoreUnder(this.#model, placement, index)];
        // A pod in a VM depends on that VM's disk, even if the pod has no volume of its own.
        const isInVm = workload !== undefined && hosts[host]?.nestedIn !== undefined;
        const hostPoints =
          host < 0
            ? []
            : this.of({ kind: "host", index: host }, placement, disks && (hangsWithHost || isInVm));
        if (!disks || datastore === undefined || datastore.kind === "replicated") return hostPoints;
        return [
          ...new Set([
            ...hostPoints,
            ...this.#unmetBy([{ effect: "stall", need: 1, domains: arraysOf(datastore) }], true),
          ]),
        ];
      }
      default:
        return [];
    }
  }

  /** Returns `domain` and the domains that it cannot run without. */
  ofDomain(domain: number): readonly HostOrDomainId[] {
    const { level, requirements } = this.#model.domains[domain];
    const itself = level === ARRAY_PATH_DOMAIN_KIND ? [] : [domain];
    this.#ofDomains[domain] ??= [...itself, ...this.#unmetBy(requirements, true)];
    return this.#ofDomains[domain];
  }

  #unmetBy(requirements: readonly DomainRequirement[], disks: boolean): HostOrDomainId[] {
    const terms = requirementsToKeepServing(requirements.filter(({ effect }) => disks || effect !== "stall"));
    return singlePointsOfFailureOf(terms, ({ index }) => this.ofDomain(index));
  }
}
