/**
 * Finds, for each component, the hosts and domains whose loss alone takes it down under a given placement of
 * the instances.
 */

import type { SampledPlacement } from "../../engine/failure-tests/sampled-placements.ts";
import { NONE } from "../../kernel/none.ts";
import { COMPOSITE_DOMAIN_KIND } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentRef } from "../../model/services.ts";
import type { Dependency } from "../../model/structure/graph/dependency.ts";
import { type DependencyGraph, dependencyGraphOf } from "../../model/structure/graph/graph.ts";
import type { Placement } from "../../model/structure/graph/placement.ts";
import { SinglePointSearch } from "../../model/structure/graph/single-points.ts";
import { DOMAIN_KINDS } from "../../scenario/schema/kinds.ts";

/**
 * How far a search looks. Each scope includes those before it.
 * - "machine": what a machine runs on or in, such as its host, rack and power.
 * - "arrays": the arrays that hold its disks, and the paths to them.
 * - "service": everything else that a service needs.
 */
const SCOPES = ["machine", "arrays", "service"] as const;
type Scope = (typeof SCOPES)[number];

/** Returns the first scope that includes a dependency, if any does. */
function scopeOf({ kind }: Dependency): Scope | "none" {
  switch (kind) {
    case "supply":
    case "backing-vm":
    case "servers":
    case "component":
    case "side":
    case "host":
    case "host-with-storage":
      return "machine";
    case "storage-path":
    case "disk":
    case "nearest-disk":
    case "arrays":
      return "arrays";
    case "term":
    case "majority":
    case "primary":
    case "lock":
    case "failover":
    case "node-agent":
    case "watchdog":
    case "replicas":
    case "votes":
    case "monitors":
      return "service";
    // These may leave the owner up, whereas a warning states that a point takes it down.
    case "links":
    case "connection":
    case "common-cause":
    case "impairment":
    case "start":
    case "management":
      return "none";
  }
}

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
  readonly graph: DependencyGraph;
  readonly #searches: Record<Scope, SinglePointSearch>;
  readonly #unplaced: Placement;

  constructor(model: Model) {
    this.#model = model;
    this.graph = dependencyGraphOf(model);
    this.#searches = {
      machine: this.#searchIn("machine"),
      arrays: this.#searchIn("arrays"),
      service: this.#searchIn("service"),
    };
    this.#unplaced = { hostOf: new Int32Array(model.instances.length).fill(NONE) };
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
  of(part: ComponentRef, placement: SampledPlacement, disks = true): readonly HostOrDomainId[] {
    const under = placement.length === 0 ? this.#unplaced : { hostOf: placement };
    const pointsOf = this.#searches[disks ? "arrays" : "machine"].under(under);
    return pointsOf(this.graph.nodes.of(part)).map((node) => this.#idOf(node));
  }

  /** Returns the hosts and domains that a node of the graph cannot run without, wherever instances are. */
  ofNode(node: number): readonly HostOrDomainId[] {
    return this.#searches.machine
      .under(this.#unplaced)(node)
      .map((each) => this.#idOf(each));
  }

  /** Returns `domain` and the domains that it cannot run without. */
  ofDomain(domain: number): readonly HostOrDomainId[] {
    return this.ofNode(this.graph.nodes.firstDomain + domain);
  }

  /** Returns the single points of each service. They include instances, of which instance i is `~i`. */
  ofServices(placement: Placement): HostOrDomainId[][] {
    const pointsOf = this.#searches.service.under(placement);
    const { firstService } = this.graph.nodes;
    return this.#model.services.map((_, service) =>
      pointsOf(firstService + service).map((node) => this.#idOf(node)),
    );
  }

  #idOf(node: number): HostOrDomainId {
    const { firstInstance, firstDomain } = this.graph.nodes;
    if (node < firstInstance) return this.#model.domains.length + node;
    return node < firstDomain ? ~(node - firstInstance) : node - firstDomain;
  }

  #searchIn(scope: Scope): SinglePointSearch {
    const { firstInstance, firstDomain, firstQuorum } = this.graph.nodes;
    const included: readonly (Scope | "none")[] = SCOPES.slice(0, SCOPES.indexOf(scope) + 1);
    return new SinglePointSearch(this.graph, {
      isFollowed: (dependency) => included.includes(scopeOf(dependency)),
      isPoint: (node) => {
        if (node < firstDomain) return node < firstInstance || scope === "service";
        return node < firstQuorum && this.#model.domains[node - firstDomain].level !== COMPOSITE_DOMAIN_KIND;
      },
    });
  }
}
