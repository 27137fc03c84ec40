/**
 * Resolves partitions between sites. Each cluster continues on exactly one side, and its hosts on the other
 * sides are cut off. Each quorum group counts only the members on one side. The votes of stretched datastores
 * are counted on their cluster's side, so two sides never both accept writes. All this happens in a timer
 * without delay, after the other events of the same instant.
 */
import { clustersOutermostFirst } from "../../../model/structure/nesting.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";
import type { DomainImpairments } from "../failures/impairments.ts";
import type { QuorumGroups } from "../quorums/groups.ts";
import type { Volumes } from "../storage/volumes.ts";
import { createArbiterState, DatastoreArbiter } from "./arbiter.ts";
import { GhostVmStopper, type GhostVmStopperDependencies } from "./ghosts.ts";
import { HostBackedCopies } from "./host-copies.ts";
import { MirroredArrays } from "./mirrors.ts";
import { PartitionSideChooser } from "./side-ranking.ts";
import { ALL_SITES_MASK, SiteReachability } from "./site-map.ts";
import { SlowLinks } from "./slow-links.ts";

export interface PartitionDependencies extends GhostVmStopperDependencies {
  readonly dependencies: DomainFailurePropagator;
  readonly impairments: DomainImpairments;
  readonly quorums: QuorumGroups;
  readonly volumes: Volumes;
}

export class PartitionResolver implements Mechanism {
  readonly map: SiteReachability;
  readonly mirrors: MirroredArrays;
  readonly ghosts: GhostVmStopper;
  /**
   * For each quorum group, the side of the partition on which the group continues to run, as a bit mask of
   * sites.
   */
  readonly sideOfQuorum: Int32Array;
  private readonly context: MechanismContext;
  private readonly deps: PartitionDependencies;
  private readonly slowLinks: SlowLinks;
  private readonly ranking: PartitionSideChooser;
  private readonly arbiters = new Map<number, DatastoreArbiter>();
  private readonly arbitersOf: readonly (readonly DatastoreArbiter[])[];
  private readonly clusters: readonly number[];
  private readonly sideOfCluster: Int32Array;
  private readonly timer: number;

  constructor(context: MechanismContext, deps: PartitionDependencies) {
    this.context = context;
    this.deps = deps;
    const { model, engine } = context;
    const { arbiters } = this;
    const map = new SiteReachability(context, deps.dependencies, deps.impairments);
    this.map = map;
    this.timer = engine.timers.block(1, () => this.resolve());
    this.mirrors = new MirroredArrays(context, deps.responders, {
      changed: () => this.wake(),
      forced: (store, side) => arbiters.get(store)?.setOwner(side),
    });
    const state = createArbiterState(context, (store) => {
      arbiters.get(store)?.moveVotes();
      this.resolve();
    });
    model.stores.forEach((datastore, store) => {
      if (datastore.kind === "external" || datastore.arbitration === undefined) return;
      const rules = datastore.arbitration;
      const copies =
        datastore.kind === "mirrored"
          ? this.mirrors.copiesOf(store)
          : new HostBackedCopies(deps.volumes, map, store, rules);
      arbiters.set(store, new DatastoreArbiter(context, map, state, store, rules, copies));
    });
    this.arbitersOf = model.clusters.map((_, cluster) =>
      [...arbiters.values()].filter(({ store }) => model.stores[store].cluster === cluster),
    );
    this.slowLinks = new SlowLinks(context, map, deps, this.mirrors);
    this.ranking = new PartitionSideChooser(context, map, deps.quorums);
    this.ghosts = new GhostVmStopper(context, map, arbiters, deps);
    this.clusters = clustersOutermostFirst(model);
    this.sideOfCluster = engine.arrays.int32(model.clusters.length).fill(ALL_SITES_MASK);
    this.sideOfQuorum = engine.arrays.int32(model.quorums.length).fill(ALL_SITES_MASK);
  }

  hasUnfinishedWork(): boolean {
    return this.context.engine.queue.isPending(this.timer) || this.mirrors.isAnyBehind();
  }

  /** Resolves the partitions and counts the votes again, once the current events have been handled. */
  wake(): void {
    const { queue } = this.context.engine;
    if (!queue.isPending(this.timer)) queue.schedule(this.timer, queue.now);
  }

  resolve(): void {
    const sides = this.map.sides();
    for (const cluster of this.clusters) {
      const arbiters = this.arbitersOf[cluster];
      const side = sides.length === 1 ? ALL_SITES_MASK : this.ranking.ofCluster(cluster, arbiters, sides);
      const isSplit = side !== ALL_SITES_MASK || this.sideOfCluster[cluster] !== ALL_SITES_MASK;
      this.sideOfCluster[cluster] = side;
      if (isSplit) this.severHosts(cluster, this.ranking.ofHosts(cluster, arbiters, sides, side));
      for (const arbiter of arbiters) arbiter.update(side);
      if (isSplit || arbiters.length > 0) this.ghosts.update(cluster);
    }
    for (let group = 0; group < this.sideOfQuorum.length; group++) {
      if (sides.length === 1 && this.sideOfQuorum[group] === ALL_SITES_MASK) continue;
      const side = this.ranking.ofQuorum(group, sides);
      this.sideOfQuorum[group] = side;
      this.deps.quorums.confine(group, (part) => this.map.isOn(side, part));
    }
    this.slowLinks.update();
    this.context.events.sidesChosen();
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
      !map.isOn(side, host) && (model.hosts[host].nestedIn === undefined || map.isReachable(host));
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
