/**
 * Resolves partitions between sites. Each cluster continues on exactly one side, and its hosts on the other
 * sides are cut off. Each quorum group counts only the members on one side. The votes of stretched datastores
 * are counted on their cluster's side, so two sides never both accept writes. All this happens in a timer
 * without delay, after the other events of the same instant, and only for the link groups that they affect.
 */

import { NONE } from "../../../kernel/none.ts";
import { type ClusterLinkGroup, linkGroupsOf } from "../../../model/structure/link-groups.ts";
import { clustersOutermostFirst } from "../../../model/structure/nesting.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";
import type { DomainImpairments } from "../failures/impairments.ts";
import type { QuorumGroups } from "../quorums/groups.ts";
import type { Volumes } from "../storage/volumes.ts";
import { createArbiterState, DatastoreArbiter } from "./arbiter.ts";
import { GhostVmStopper, type GhostVmStopperDependencies } from "./ghosts.ts";
import { ALL_SITES_MASK, GroupSides } from "./group-sides.ts";
import { HostBackedCopies } from "./host-copies.ts";
import { MirroredArrays } from "./mirrors.ts";
import { PartitionSideChooser } from "./side-ranking.ts";
import { SiteReachability } from "./site-map.ts";
import { SlowLinks } from "./slow-links.ts";
import { StaleGroups } from "./stale-groups.ts";

export interface PartitionDependencies extends GhostVmStopperDependencies {
  readonly dependencies: DomainFailurePropagator;
  readonly impairments: DomainImpairments;
  readonly quorums: QuorumGroups;
  readonly volumes: Volumes;
}

/** A cluster, a quorum group or an entry of `Model.data`, with its link group. */
interface Subject {
  readonly kind: "cluster" | "quorum" | "data";
  readonly index: number;
  readonly sites: GroupSides;
}

export class PartitionResolver implements Mechanism {
  readonly map: SiteReachability;
  readonly mirrors: MirroredArrays;
  readonly ghosts: GhostVmStopper;
  private readonly context: MechanismContext;
  private readonly deps: PartitionDependencies;
  private readonly slowLinks: SlowLinks;
  private readonly ranking: PartitionSideChooser;
  private readonly arbiters = new Map<number, DatastoreArbiter>();
  private readonly arbitersOf: readonly (readonly DatastoreArbiter[])[];
  private readonly ofClusters: readonly GroupSides<ClusterLinkGroup>[];
  private readonly ofQuorums: readonly GroupSides[];
  /** What a partition or a vote can affect, in the order in which it is resolved. */
  private readonly subjects: readonly Subject[];
  private readonly stale: StaleGroups;
  /** The side on which each cluster and each quorum group continues, as a bit mask of its sites. */
  private readonly sideOfCluster: Int32Array;
  private readonly sideOfQuorum: Int32Array;
  /** Holds 1 if the speed of a slow link has changed since the last resolution. */
  private readonly hasNewSpeeds: Uint8Array;
  private readonly timer: number;

  constructor(context: MechanismContext, deps: PartitionDependencies) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    const { arbiters } = this;
    const map = new SiteReachability(context, deps.dependencies, deps.impairments);
    this.map = map;
    const groups = linkGroupsOf(model, map.index);
    this.ofClusters = groups.ofClusters.map((group) => new GroupSides(map, group));
    this.ofQuorums = groups.ofQuorums.map((group) => new GroupSides(map, group));
    this.timer = engine.timers.block(1, () => this.resolve());
    this.mirrors = new MirroredArrays(context, deps.responders, {
      changed: (store) => this.clusterChanged(model.stores[store].cluster),
      forced: (store, side) => arbiters.get(store)?.setOwner(side),
    });
    const state = createArbiterState(context, (store) => {
      arbiters.get(store)?.moveVotes();
      this.stale.markCluster(model.stores[store].cluster);
      this.resolve();
    });
    model.stores.forEach((datastore, store) => {
      if (datastore.kind === "external" || datastore.arbitration === undefined) return;
      const rules = datastore.arbitration;
      const copies =
        datastore.kind === "mirrored"
          ? this.mirrors.copiesOf(store)
          : new HostBackedCopies(deps.volumes, map, store, rules);
      const sites = this.ofClusters[datastore.cluster];
      arbiters.set(store, new DatastoreArbiter(context, sites, state, store, rules, copies));
    });
    this.arbitersOf = model.clusters.map((_, cluster) =>
      [...arbiters.values()].filter(({ store }) => model.stores[store].cluster === cluster),
    );
    this.slowLinks = new SlowLinks(context, map, deps, this.mirrors, groups.ofClusters);
    this.ranking = new PartitionSideChooser(context, this.ofClusters, deps.quorums);
    this.ghosts = new GhostVmStopper(context, map, arbiters, deps);
    const subjects: Subject[] = [
      ...clustersOutermostFirst(model).map(
        (index): Subject => ({ kind: "cluster", index, sites: this.ofClusters[index] }),
      ),
      ...this.ofQuorums.map((sites, index): Subject => ({ kind: "quorum", index, sites })),
      ...groups.ofData.map(
        (group, index): Subject => ({ kind: "data", index, sites: new GroupSides(map, group) }),
      ),
    ];
    this.subjects = subjects.filter(
      ({ kind, index, sites }) =>
        sites.group.pairs.length > 0 || (kind === "cluster" && this.arbitersOf[index].length > 0),
    );
    this.stale = new StaleGroups(
      context,
      this.subjects.map(({ sites }) => sites),
    );
    this.hasNewSpeeds = engine.arrays.uint8(1);
    this.sideOfCluster = engine.arrays.int32(model.clusters.length).fill(ALL_SITES_MASK);
    this.sideOfQuorum = engine.arrays.int32(model.quorums.length).fill(ALL_SITES_MASK);
  }

  hasUnfinishedWork(): boolean {
    return this.context.engine.queue.isPending(this.timer) || this.mirrors.isAnyBehind();
  }

  start(): void {
    this.stale.markAll();
    this.resolve();
  }

  /** Records a change in the hosts or the data of `cluster`. */
  clusterChanged(cluster: number): void {
    this.stale.markCluster(cluster);
    this.wake();
  }

  /** Records a change in an instance of `cluster` that does not vote, which matters only in a partition. */
  instanceChanged(cluster: number): void {
    if (!this.map.isPartitioned) return;
    this.stale.markPartitioned(cluster);
    this.wake();
  }

  domainChanged(domain: number): void {
    const { between } = this.context.model.domains[domain];
    if (between !== undefined) this.updateSpeed(this.map.index.pairOf(...between));
    this.stale.markDomain(domain);
    this.wake();
  }

  impairmentsChanged(): void {
    for (const pair of this.map.index.pairs.keys()) this.updateSpeed(pair);
    this.stale.markAll();
    this.wake();
  }

  /** Returns whether `part` is on the side on which the quorum group `quorum` continues. */
  isOnSideOf(quorum: number, part: number): boolean {
    return this.ofQuorums[quorum].isOn(this.sideOfQuorum[quorum], part);
  }

  private updateSpeed(pair: number): void {
    if (this.map.updateSpeed(pair)) this.hasNewSpeeds[0] = 1;
  }

  /** Resolves the partitions and counts the votes again, once the current events have been handled. */
  private wake(): void {
    const { queue } = this.context.engine;
    const hasWork = this.stale.isAnyStale || this.hasNewSpeeds[0] === 1;
    if (hasWork && !queue.isPending(this.timer)) queue.schedule(this.timer, queue.now);
  }

  private resolve(): void {
    for (let at = this.stale.takeAfter(NONE); at !== NONE; at = this.stale.takeAfter(at)) {
      const { kind, index, sites } = this.subjects[at];
      if (kind === "cluster") this.resolveCluster(index, sites.sides());
      else if (kind === "quorum") this.resolveQuorum(index, sites);
      else this.context.events.reachChanged(index);
    }
    if (this.hasNewSpeeds[0] === 0) return;
    this.hasNewSpeeds[0] = 0;
    this.slowLinks.update();
  }

  private resolveCluster(cluster: number, sides: readonly number[]): void {
    const arbiters = this.arbitersOf[cluster];
    const side = sides.length === 1 ? ALL_SITES_MASK : this.ranking.ofCluster(cluster, arbiters, sides);
    const isSplit = side !== ALL_SITES_MASK || this.sideOfCluster[cluster] !== ALL_SITES_MASK;
    this.sideOfCluster[cluster] = side;
    if (isSplit) this.severHosts(cluster, this.ranking.ofHosts(cluster, arbiters, sides, side));
    for (const arbiter of arbiters) arbiter.update(side);
    if (isSplit || arbiters.length > 0) this.ghosts.update(cluster);
    this.context.events.sideChosen(cluster);
  }

  private resolveQuorum(group: number, sites: GroupSides): void {
    const sides = sites.sides();
    if (sides.length === 1 && this.sideOfQuorum[group] === ALL_SITES_MASK) return;
    const side = this.ranking.ofQuorum(group, sites, sides);
    this.sideOfQuorum[group] = side;
    this.deps.quorums.confine(group, (part) => sites.isOn(side, part));
  }

  /**
   * Cuts off the hosts of `cluster` that are not on `side`. Hosts on `side` that were cut off rejoin first,
   * so that a cluster that changes sides is never without hosts.
   */
  private severHosts(cluster: number, side: number): void {
    const { model } = this.context;
    const { map } = this;
    const { hosts } = model.clusters[cluster];
    // A nested host is in the site of its backing VM, so it counts as outside `side` only while that VM is
    // running and reachable.
    const isOutside = (host: number): boolean =>
      !this.ofClusters[cluster].isOn(side, host) &&
      (model.hosts[host].nestedIn === undefined || map.isReachable(host));
    const hasChangedSides = hosts.some((host) => map.isSevered[host] === 1 && !isOutside(host));
    for (const host of hosts) {
      if (map.isSevered[host] === 0 || isOutside(host)) continue;
      map.isSevered[host] = 0;
      this.context.events.hostSevered(host, false, hasChangedSides);
      this.deps.dependencies.hostReleased(host, "partition");
    }
    for (const host of hosts) {
      if (map.isSevered[host] === 1 || !isOutside(host)) continue;
      map.isSevered[host] = 1;
      this.context.events.hostSevered(host, true, hasChangedSides);
      this.deps.dependencies.hostAffected(host, "partition");
    }
  }
}
