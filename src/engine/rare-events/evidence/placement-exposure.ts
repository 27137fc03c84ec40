/**
 * Scores an initial placement by its single points of failure. A service's exposure is the summed
 * unavailability of the hosts, domains and common causes that take it down on their own. The score ignores
 * restarts, so it ranks placements but does not estimate downtime.
 */

import { type Distribution, isNever, mean } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { FailureProcess } from "../../../model/failures.ts";
import type { Model } from "../../../model/model.ts";
import type { Dependency } from "../../../model/structure/graph/dependency.ts";
import { type DependencyGraph, dependencyGraphOf } from "../../../model/structure/graph/graph.ts";
import type { NodeNumbering } from "../../../model/structure/graph/nodes.ts";
import type { Placement } from "../../../model/structure/graph/placement.ts";
import { SinglePointSearch } from "../../../model/structure/graph/single-points.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";

export class PlacementExposureScorer {
  private readonly graph: DependencyGraph;
  /** The approximate share of time for which each host, domain or common cause is failed. */
  private readonly unavailability: Float64Array;
  private readonly rate: Float64Array;
  private readonly search: SinglePointSearch;

  constructor(model: Model) {
    this.graph = dependencyGraphOf(model);
    const { nodes } = this.graph;
    const { rate, unavailability } = failuresByNode(model, nodes);
    this.rate = rate;
    this.unavailability = unavailability;
    this.search = new SinglePointSearch(this.graph, {
      isFollowed: (dependency) => isScored(nodes, dependency),
      isPoint: (node) => this.unavailability[node] > 0,
    });
  }

  /** Returns the exposure of each service. */
  of(placement: Placement): number[] {
    const { model, nodes } = this.graph;
    const pointsOf = this.search.under(placement);
    return model.services.map((_, service) =>
      sumBy(pointsOf(nodes.firstService + service), (point) => this.unavailability[point]),
    );
  }

  /** Returns the rate, per second, at which the single points of `service` fail. */
  failureRateOf(placement: Placement, service: number): number {
    const points = this.search.under(placement)(this.graph.nodes.firstService + service);
    return sumBy(points, (point) => this.rate[point]);
  }

  /**
   * Returns the mean rate, per second, at which a host is lost, in the cluster where that is rarest. Clusters
   * whose hosts are never lost do not count. Returns Infinity if there is no other.
   */
  leastHostFailureRate(): number {
    const { clusters, instances } = this.graph.model;
    const pointsOf = this.search.under({ hostOf: new Int32Array(instances.length).fill(NONE) });
    const rateOf = (host: number): number => sumBy(pointsOf(host), (point) => this.rate[point]);
    const rates = clusters.map(({ hosts }) => sumBy(hosts, rateOf) / hosts.length);
    return Math.min(...rates.filter((rate) => rate > 0));
  }

  /** Returns whether the placement of replicas, which is slow to draw, can change an exposure. */
  dependsOnReplicas(): boolean {
    const { model, nodes, sets, owned } = this.graph;
    const pointsOf = this.search.under({ hostOf: new Int32Array(model.instances.length).fill(NONE) });
    return [...new Set(sets.storeIndex)].some((store) => {
      const set = sets.storeIndex.indexOf(store);
      const replicas = owned[nodes.firstDataSet + set].find((each) => each.kind === "replicas");
      if (replicas === undefined || sets.isStriped[set] === 1) return false;
      const { placeOfHost } = sets.store[set];
      const hosts = [...placeOfHost.keys()].filter((host) => placeOfHost[host] !== NONE);
      if (replicas.tolerance === 0 || hosts.some((host) => model.hosts[host].nestedIn !== undefined))
        return true;
      const holders = hosts.map((node) => ({ node, place: placeOfHost[node] }));
      if (replicas.witness !== NONE) holders.push({ node: replicas.witness, place: NONE });
      const hits = holders.flatMap(({ node, place }) => pointsOf(node).map((point) => ({ point, place })));
      return groupByKey(hits, ({ point }) => point).some(
        ([, hit]) => hit.length < holders.length && hit.some(({ place }) => place !== hit[0].place),
      );
    });
  }
}

/**
 * Returns whether a dependency counts. One that overstates its harm in every placement does not, because it
 * would make the differences between placements look negligible.
 */
export function isScored(nodes: NodeNumbering, { kind, owner }: Dependency): boolean {
  switch (kind) {
    case "term":
    case "majority":
    case "primary":
    case "lock":
    case "failover":
    case "backing-vm":
    case "servers":
    case "component":
    case "supply":
    case "storage-path":
    case "host":
    case "host-with-storage":
    case "node-agent":
    case "watchdog":
    case "disk":
    case "nearest-disk":
    case "arrays":
    case "replicas":
    case "votes":
    case "side":
    case "monitors":
      return true;
    case "common-cause":
      return isEquipment(nodes, owner);
    case "links":
    case "connection":
    case "impairment":
    case "start":
    case "management":
      return false;
  }
}

function isEquipment({ firstInstance, firstDomain, firstQuorum }: NodeNumbering, node: number): boolean {
  return node < firstInstance || (node >= firstDomain && node < firstQuorum);
}

/** Returns the failure rate, per second, and the unavailability of each host, domain and common cause. */
export function failuresByNode(
  model: Model,
  nodes: NodeNumbering,
): Record<"rate" | "unavailability", Float64Array> {
  const rate = new Float64Array(nodes.length);
  const unavailability = new Float64Array(nodes.length);
  const add = (node: number, lifetime: Distribution, { repair }: FailureProcess): void => {
    if (isNever(lifetime)) return;
    const duration = isNever(repair) ? model.horizon : Math.min(mean(repair), model.horizon);
    rate[node] += 1 / mean(lifetime);
    unavailability[node] += duration / mean(lifetime);
  };
  for (const process of model.processes)
    if (isEquipment(nodes, nodes.ownerOf(process))) add(nodes.ownerOf(process), process.lifetime, process);
  for (const [index, { interval, processes }] of model.commonCauses.entries())
    add(nodes.firstCommonCause + index, interval, model.processes[processes[0]]);
  return { rate, unavailability };
}
