/** Chooses the side of a partition on which a cluster or a quorum group continues. */
import { NONE } from "../../../kernel/none.ts";
import type { ClusterLinkGroup } from "../../../model/structure/link-groups.ts";
import { majoritySize } from "../../../model/structure/terms.ts";
import type { MechanismContext } from "../context.ts";
import type { QuorumGroups } from "../quorums/groups.ts";
import type { DatastoreArbiter } from "./arbiter.ts";
import type { GroupSides } from "./group-sides.ts";

/**
 * The scores by which the sides of a partition are compared, from the most to the least important. Higher is
 * better.
 */
type Merits = readonly (number | boolean)[];

export class PartitionSideChooser {
  private readonly context: MechanismContext;
  private readonly ofClusters: readonly GroupSides<ClusterLinkGroup>[];
  private readonly quorums: QuorumGroups;
  /** For each quorum group, the component indices of its members. */
  private readonly members: readonly (readonly number[])[];

  constructor(
    context: MechanismContext,
    ofClusters: readonly GroupSides<ClusterLinkGroup>[],
    quorums: QuorumGroups,
  ) {
    this.context = context;
    this.ofClusters = ofClusters;
    this.quorums = quorums;
    this.members = context.model.quorums.map(({ members }) =>
      members.map((member) => context.parts.of(member)),
    );
  }

  /**
   * Returns the side of the partition on which `cluster` continues. If the cluster has stretched datastores,
   * they determine the side. Otherwise its storage and quorums do. A tie leaves the cluster where it is.
   */
  ofCluster(cluster: number, arbiters: readonly DatastoreArbiter[], sides: readonly number[]): number {
    const sites = this.ofClusters[cluster];
    const { map } = sites;
    const stretched = arbiters.filter(({ rules }) => rules.sides.length === 2);
    const reachable = this.context.model.clusters[cluster].hosts.filter((host) => map.isReachable(host));
    return bestOf(sides, (side) => {
      const hosts = reachable.filter((host) => sites.isOn(side, host));
      const taking = stretched.map((arbiter) => arbiter.sidesIn(side));
      const missing = stretched.map(({ copies }, i) =>
        taking[i] === 0 ? 0 : copies.missingOn(taking[i] >> 1),
      );
      return [
        hosts.length > 0,
        arbiters.filter((arbiter) => arbiter.canContinueIn(side)).length,
        taking.filter((mask) => mask === 3).length,
        ...(stretched.length > 0 ? [] : this.meritsWithoutArbiter(cluster, side, hosts)),
        hosts.every((host) => map.isSevered[host] === 0),
        -missing.reduce((sum, count) => sum + count, 0),
        taking.filter((mask) => (mask & 1) === 1).length,
        hosts.length,
      ];
    });
  }

  /**
   * Returns the side of the partition on which the hosts of `cluster` stay connected. `voting` is the side on
   * which the votes of the cluster's datastores are counted. The result can differ from `voting`, because a
   * host must reach the hosts and arrays on that side, but need not reach a witness.
   */
  ofHosts(
    cluster: number,
    arbiters: readonly DatastoreArbiter[],
    sides: readonly number[],
    voting: number,
  ): number {
    if (sides.length === 1) return voting;
    const sites = this.ofClusters[cluster];
    const { map } = sites;
    const hosts = this.context.model.clusters[cluster].hosts.filter((host) => map.isReachable(host));
    const holders = arbiters.flatMap(({ rules, copies }) =>
      rules.sides.flatMap((_, i) => copies.holdersOf(i)),
    );
    const core = [...hosts, ...holders].filter((part) => sites.isReachableOn(voting, part));
    return bestOf(
      sides.filter((side) => core.every((part) => sites.isOn(side, part))),
      (side) => [hosts.filter((host) => sites.isOn(side, host)).length, side === voting],
    );
  }

  /**
   * Returns the side with the most voting members of `group`. Ties go to the side with the group's leader.
   */
  ofQuorum(group: number, sites: GroupSides, sides: readonly number[]): number {
    const leader = this.quorums.leadingPartOf(group);
    return bestOf(sides, (side) => {
      const voters = this.members[group]
        .flatMap((part, position) =>
          sites.isOn(side, part) ? [this.quorums.members.voteOf(group, position)] : [],
        )
        .filter(({ hasVote }) => hasVote);
      return [
        voters.length,
        leader !== NONE && sites.isOn(side, leader),
        voters.every(({ isSevered }) => !isSevered),
      ];
    });
  }

  private meritsWithoutArbiter(cluster: number, side: number, hosts: readonly number[]): Merits {
    const { model, state } = this.context;
    const isReplicated = model.stores.some(
      (store) => store.kind === "replicated" && store.cluster === cluster,
    );
    const sites = this.ofClusters[cluster];
    const hosted = sites.group.hosted.filter((group) =>
      this.members[group].some((part) => this.isIn(cluster, part)),
    );
    return [
      hosts.some((host) => state.stalled[host] === 0),
      isReplicated ? new Set(hosts.map((host) => sites.map.siteOf(host))).size : 0,
      sites.group.managing.filter((group) => this.hasMajority(sites, group, side)).length,
      hosted.filter((group) => this.hasMajority(sites, group, side)).length,
    ];
  }

  private hasMajority(sites: GroupSides, group: number, side: number): boolean {
    const members = this.members[group];
    return members.filter((part) => sites.isReachableOn(side, part)).length >= majoritySize(members.length);
  }

  /** Returns whether `part` is a host of `cluster`, or runs on one at any depth of nesting. */
  private isIn(cluster: number, part: number): boolean {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return false;
    const host = part < parts.firstInstance ? part : state.hostOf[part - parts.firstInstance];
    if (host === NONE) return false;
    const { nestedIn } = model.hosts[host];
    if (model.hosts[host].cluster === cluster) return true;
    return nestedIn !== undefined && this.isIn(cluster, parts.firstInstance + nestedIn);
  }
}

function bestOf(sides: readonly number[], meritsOf: (side: number) => Merits): number {
  if (sides.length === 1) return sides[0];
  const rated = sides.map((side) => ({ side, merits: meritsOf(side).map(Number) }));
  return rated.reduce((best, next) => {
    const at = next.merits.findIndex((merit, i) => merit !== best.merits[i]);
    return at !== NONE && next.merits[at] > best.merits[at] ? next : best;
  }).side;
}
