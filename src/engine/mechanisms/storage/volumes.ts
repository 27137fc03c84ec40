/**
 * Tracks the volumes of instances, on external or replicated datastores, and whether each can serve I/O.
 *
 * A replica is missing while its host is unreachable. If enough other replicas remain, I/O pauses briefly and
 * then continues, which makes the missing replica stale. A replica that returns in time is resynchronized,
 * and otherwise it is rebuilt elsewhere (rebuilds.ts). If no current replica is left anywhere, the data is
 * lost and is restored from backup.
 */

import { mean, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { type ReplicatedDataSets, replicatedDataSetsOf } from "../../../model/structure/data-sets.ts";
import { HOST_IN_MAINTENANCE, HOST_UP, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { ComponentFilter, Mechanism, MechanismContext } from "../context.ts";
import type { HostNetworkLinks } from "../links.ts";
import type { Responders } from "../responders/responders.ts";
import { ReplicaCatchUp } from "./catch-up.ts";
import { VolumeLossSampler } from "./data-loss.ts";
import { StorageDrainGate } from "./drain-gate.ts";
import { ExternalVolumes } from "./external-volumes.ts";
import { StorageGrayFailures } from "./gray-hosts.ts";
import { PartialStalls } from "./partial-stalls.ts";
import { RebuildDelays } from "./rebuild-delays.ts";
import { StorageReplicaRebuilds } from "./rebuilds.ts";
import {
  REPLICA_ABSENT,
  REPLICA_CURRENT,
  REPLICA_EMPTY,
  REPLICA_STALE,
  StorageReplicaTracker,
} from "./replicas.ts";
import { BackupRestores } from "./restores.ts";
import { VolumeSalvageTracker } from "./salvages.ts";

export class Volumes implements Mechanism {
  readonly replicas: StorageReplicaTracker;
  readonly rebuilds: StorageReplicaRebuilds;
  readonly grayHosts: StorageGrayFailures;
  readonly salvages: VolumeSalvageTracker;
  readonly drainGate: StorageDrainGate;
  readonly stalls: PartialStalls;
  /** See `VolumeHolderLookup`. */
  holdersChanged = (): void => {};
  private readonly restores: BackupRestores;
  private readonly catchUp: ReplicaCatchUp;
  private readonly losses: VolumeLossSampler;

  /**
   * For each volume or striped datastore, 1 while its I/O is briefly paused after the loss of a replica,
   * although enough replicas remain for some or all of its volumes.
   */
  private readonly isPaused: Uint8Array;
  private readonly context: MechanismContext;
  private readonly external: ExternalVolumes;
  readonly sets: ReplicatedDataSets;
  private readonly setOfInstance: Int32Array;
  private readonly delays: RebuildDelays;
  /**
   * The index of the first in a block of timers, one per data set (unit of replication). Each timer resumes
   * I/O after a pause.
   */
  private readonly resumeTimer: number;
  private readonly pauseStream: Int32Array;

  /** For each replica, the incident in which it was lost. */
  private readonly incident: Int32Array;
  /** 1 for each data set that has enough current, reachable replicas to be available. */
  private readonly isUp: Uint8Array;
  /**
   * For each data set (one volume, or all volumes of a striped datastore), the simulated time at which its
   * paused I/O resumes, in seconds.
   */
  private readonly resumesAt: Float64Array;

  constructor(context: MechanismContext, links: HostNetworkLinks, responders: Responders) {
    this.context = context;
    this.external = new ExternalVolumes(context);
    const { model, engine } = context;
    const { arrays, timers } = engine;
    const sets = replicatedDataSetsOf(model);
    const replicaCount = sets.setOf.length;
    this.sets = sets;
    this.setOfInstance = new Int32Array(model.instances.length).fill(NONE);
    for (let set = 0; set < sets.count; set++) {
      const { start, items } = sets.instances;
      for (let i = start[set]; i < start[set + 1]; i++) this.setOfInstance[items[i]] = set;
    }
    this.incident = arrays.int32(replicaCount).fill(NONE);
    this.replicas = new StorageReplicaTracker(context, sets);
    this.replicas.replicaChanging = (set) => {
      if (this.isUp[set] === 0) context.events.volumeCausesChanging(sets.store[set].cluster);
      this.holdersChanged();
    };
    this.rebuilds = new StorageReplicaRebuilds(context, links, this.replicas, this.incident, (set) =>
      this.replicasChanged(set),
    );
    this.grayHosts = new StorageGrayFailures(context, responders, this.replicas, {
      holdChanged: (set) => this.reportChanges(set),
      membershipChanged: (host) => this.reachabilityChanged(host),
    });
    this.salvages = new VolumeSalvageTracker(context, responders, sets, (set) => this.replicasChanged(set));
    this.delays = new RebuildDelays(context, this.replicas, this.rebuilds, (set) =>
      this.replicasChanged(set),
    );
    this.catchUp = new ReplicaCatchUp(context, this.replicas, this.incident, {
      resynced: (set) => this.replicasChanged(set),
      peered: (set) => this.reevaluate(set),
    });
    this.losses = new VolumeLossSampler(context, this.replicas);
    this.stalls = new PartialStalls(context, this.replicas);
    this.resumeTimer = timers.block(sets.count, (set) => this.resume(set));
    this.restores = new BackupRestores(context, sets, this, (set) => this.replicasChanged(set));
    this.drainGate = new StorageDrainGate(context, sets, this.replicas);
    this.pauseStream = Int32Array.from(sets.name, (name) => engine.stream(`${name}|volume pause`));
    this.isUp = arrays.uint8(sets.count).fill(1);
    this.isPaused = arrays.uint8(sets.count);
    this.resumesAt = arrays.float64(sets.count).fill(engine.start);
  }

  /**
   * Updates the reachability of the replicas on `host` after it has failed, returned, been cut off or
   * reconnected.
   */
  reachabilityChanged(host: number): void {
    const { state } = this.context;
    const isConnected =
      state.hostPhase[host] === HOST_UP && state.cutOff[host] === 0 && state.partitioned[host] === 0;
    this.grayHosts.connectionChanged(host, isConnected);
    const canBeReached = isConnected && this.grayHosts.isRemoved[host] === 0;
    if (canBeReached === (this.replicas.isReachable[host] === 1)) return;
    this.setHostReachable(host, canBeReached);
    if (canBeReached) {
      this.restores.retry();
      this.rebuilds.hostReturned(host);
    } else this.rebuilds.hostLost(host);
    this.rebuilds.beginQueued();
  }

  /** Marks all replicas on `host` as destroyed with its disks, and schedules their rebuilds. */
  disksLost(host: number, isDriveFailure: boolean): void {
    const { firstOn, nextOn } = this.replicas;
    let replica = firstOn[host];
    while (replica !== NONE) {
      const next = nextOn[replica];
      this.replicaDestroyed(replica, isDriveFailure);
      replica = next;
    }
    for (const stale of this.catchUp.protectedBy(host)) {
      if (!this.replicas.isDurable(stale)) continue;
      this.replicas.durableOn[stale] = NONE;
      this.reevaluate(this.sets.setOf[stale]);
    }
    this.rebuilds.beginQueued();
  }

  /**
   * Updates volumes after the component `part` has gone up or down. Only failure domains matter here, because
   * a domain can back an external datastore or be the witness of a replicated datastore.
   */
  partChanged(part: number, up: boolean): void {
    this.external.partChanged(part, up);
    const { model, parts } = this.context;
    if (part < parts.firstDomain || part >= parts.firstQuorum) return;
    const witness = model.hosts.length + part - parts.firstDomain;
    if (up === (this.replicas.isReachable[witness] === 1)) return;
    this.setHostReachable(witness, up);
    if (up) this.restores.retry();
    this.rebuilds.beginQueued();
  }

  /**
   * Sets the availability rule, such as `UNAVAILABLE_WITHOUT_MAJORITY`, of the datastore `store`, and
   * reevaluates its volumes.
   */
  setRule(store: number, rule: number): void {
    if (this.replicas.rule[store] === rule) return;
    this.replicas.rule[store] = rule;
    const { firstOfStore } = this.sets;
    for (let set = firstOfStore[store]; set < firstOfStore[store + 1]; set++)
      if (!this.restores.lost.has(set)) this.reevaluate(set);
    this.rebuilds.beginQueued();
  }

  /**
   * Marks all replicas on `host` as reachable or unreachable. An unreachable replica starts a countdown to
   * its rebuild, and a returning replica cancels it. For a witness located in a failure domain instead of on
   * a host, `host` is the number of hosts plus the domain's index.
   */
  private setHostReachable(host: number, canBeReached: boolean): void {
    const { firstOn, nextOn } = this.replicas;
    this.replicas.setReachable(host, canBeReached);
    this.holdersChanged();
    let replica = firstOn[host];
    while (replica !== NONE) {
      const next = nextOn[replica];
      if (canBeReached) this.replicaReturned(replica);
      else this.replicaMissing(replica);
      replica = next;
    }
    for (const stale of this.catchUp.protectedBy(host)) {
      const set = this.sets.setOf[stale];
      if (canBeReached) this.catchUp.consider(set);
      else if (this.isWriting(set)) this.replicas.durableOn[stale] = NONE;
    }
  }

  /**
   * Returns whether storage is still recovering in the components that `isIncluded` selects: a replica or
   * witness is stale or empty, a host is removed from its datastore, or a data set awaits a salvage.
   */
  hasUnfinishedWork(isIncluded: ComponentFilter): boolean {
    const { grayHosts, salvages, sets } = this;
    const includesSet = (set: number): boolean =>
      isIncluded(this.context.parts.firstCluster + sets.store[set].cluster);
    if (grayHosts.isAnyRemoved && grayHosts.isRemoved.some((is, host) => is === 1 && isIncluded(host)))
      return true;
    if (salvages.isAnyAwaited && salvages.isAwaited.some((is, set) => is === 1 && includesSet(set)))
      return true;
    const { degraded, state } = this.replicas;
    for (let replica = degraded.next(0); replica !== NONE; replica = degraded.next(replica + 1))
      if (
        (state[replica] === REPLICA_STALE || state[replica] === REPLICA_EMPTY) &&
        includesSet(sets.setOf[replica])
      )
        return true;
    return false;
  }

  /**
   * Handles a replica whose host has become unreachable: starts its rebuild delay and pauses I/O if
   * necessary.
   */
  private replicaMissing(replica: number): void {
    const { engine } = this.context;
    const { queue } = engine;
    const set = this.sets.setOf[replica];
    const state = this.replicas.state[replica];
    if (this.restores.lost.has(set) || state === REPLICA_EMPTY) return;
    this.catchUp.cancel(replica);
    this.incident[replica] = queue.incident;
    this.holdersChanged();
    if (state === REPLICA_ABSENT) return;
    const { rebuildAfter, rebuildAfterWork } = this.sets.store[set];
    const delay = this.isInMaintenance(replica) ? Math.max(rebuildAfter, rebuildAfterWork) : rebuildAfter;
    this.delays.start(replica, delay);
    this.reevaluate(set);
    // Losing a replica briefly pauses I/O. This applies even to a stale replica, because it receives writes
    // while it resynchronizes. If the data is unavailable, I/O has already stopped, and resumes when the data
    // is available again.
    if (this.hasIo(set) || this.needsBothSides(set)) this.pause(set, replica);
  }

  /**
   * Handles a replica whose host is reachable again. The replica is rebuilt if the host's disks were
   * replaced, and is otherwise reused.
   */
  private replicaReturned(replica: number): void {
    const set = this.sets.setOf[replica];
    if (this.restores.lost.has(set)) return;
    this.delays.cancel(replica);
    if (this.replicas.state[replica] === REPLICA_EMPTY) this.rebuilds.request(replica);
    else this.rebuilds.withdraw(replica);
    this.delays.restartBeside(replica);
    this.reevaluate(set);
    if (this.isPaused[set] === 1 && !this.awaitsReplica(set)) {
      const { queue } = this.context.engine;
      this.resumesAt[set] = queue.now;
      queue.schedule(this.resumeTimer + set, queue.now);
    }
  }

  /**
   * Returns whether the data set `set` has a replica that is unreachable but still up to date. Paused I/O
   * waits for such a replica.
   */
  private awaitsReplica(set: number): boolean {
    const { replicas } = this;
    for (let at = replicas.nextDegraded(set); at !== NONE; at = replicas.nextDegraded(set, at + 1)) {
      if (replicas.state[at] === REPLICA_CURRENT && !replicas.serves(at)) return true;
    }
    return false;
  }

  private replicaDestroyed(replica: number, isDriveFailure: boolean): void {
    const { queue } = this.context.engine;
    const { state } = this.replicas;
    const set = this.sets.setOf[replica];
    if (this.restores.lost.has(set) || state[replica] === REPLICA_EMPTY || state[replica] === REPLICA_ABSENT)
      return;
    this.replicas.setState(replica, REPLICA_EMPTY);
    this.incident[replica] = queue.incident;
    // A datastore cannot tell a destroyed host from one that is off, so it waits as long for both.
    const { rebuildAfter, rebuildAfterDiskLoss } = this.sets.store[set];
    const delay = isDriveFailure ? rebuildAfterDiskLoss : Math.max(rebuildAfter, rebuildAfterDiskLoss);
    if (!this.rebuilds.isRequested(replica)) this.delays.start(replica, delay);
    this.reevaluate(set);
  }

  /**
   * Returns the index of the data set (the unit of data that is replicated together) that holds the volume of
   * `instance`, or -1 if the volume is not on a replicated datastore.
   */
  dataSetOf(instance: number): number {
    return this.setOfInstance[instance];
  }

  canCatchUp(instance: number): boolean {
    const set = this.setOfInstance[instance];
    return this.replicas.hasSource(set) && this.replicas.hasQuorum(set);
  }

  /**
   * Returns the degraded replicas and witnesses of the volume of `instance`. The replicas of a lost volume do
   * not count as lagging, because it waits only for its restore.
   */
  missingReplicasOf(instance: number): { replica: number; part: number; laggingSince: number }[] {
    const { replicas } = this;
    const set = this.setOfInstance[instance];
    if (set === NONE) return [];
    const mayLag = this.isUp[set] === 0 && !this.restores.lost.has(set);
    return replicas.degraded
      .between(this.sets.firstReplica[set], this.sets.firstReplica[set + 1])
      .filter((replica) => replicas.state[replica] !== REPLICA_ABSENT)
      .map((replica) => ({
        replica,
        part: this.holderOf(replica),
        laggingSince: mayLag && replicas.isLagging(replica) ? this.incident[replica] : NONE,
      }));
  }

  /** Returns the component index of the host or witness domain that holds `replica`. */
  private holderOf(replica: number): number {
    const { model, parts } = this.context;
    const host = this.replicas.hostOf[replica];
    return host < model.hosts.length ? host : parts.firstDomain + host - model.hosts.length;
  }

  /**
   * Updates data set `set` after one of its replicas has become up to date or has been marked for a rebuild.
   * Reevaluates its availability, starts queued rebuilds and emits `redundancyRestored`.
   */
  private replicasChanged(set: number): void {
    this.reevaluate(set);
    this.rebuilds.beginQueued();
    this.context.events.redundancyRestored(this.sets.store[set].cluster);
  }

  /**
   * Briefly pauses the I/O of a data set (a volume, or all volumes of a striped datastore) that stays
   * available after losing `replica`. There is no pause if the replica is a witness, which holds no data.
   * There is also none if the replica's host entered maintenance or was removed by responders. The pause ends
   * early if the replica returns.
   */
  private pause(set: number, replica: number): void {
    const { queue } = this.context.engine;
    const isSeamless =
      replica >= this.sets.firstWitness[set] ||
      this.isInMaintenance(replica) ||
      this.grayHosts.hasLeftGracefully(this.replicas.hostOf[replica]);
    const pause = isSeamless ? 0 : this.drawPause(set);
    this.resumesAt[set] = Math.max(this.resumesAt[set], queue.now + pause);
    if (!this.hasIo(set)) return;
    if (this.resumesAt[set] > queue.now) this.isPaused[set] = 1;
    queue.schedule(this.resumeTimer + set, this.resumesAt[set]);
    this.reportChanges(set);
  }

  /** Returns whether any volume of `set` has I/O, apart from a pause. */
  private hasIo(set: number): boolean {
    return this.isUp[set] === 1 || this.stalls.isPartial(set);
  }

  private drawPause(set: number): number {
    const { streams } = this.context.engine;
    const { pause, unreportedPause } = this.sets.store[set];
    const isUnreported = mean(unreportedPause) > mean(pause) && !this.hasTwoReporters(set);
    return sample(isUnreported ? unreportedPause : pause, streams, this.pauseStream[set]);
  }

  private hasTwoReporters(set: number): boolean {
    const { cluster, placeOfHost } = this.sets.store[set];
    let reporters = 0;
    for (const host of this.context.model.clusters[cluster].hosts)
      if (placeOfHost[host] !== NONE && this.replicas.isReachable[host] === 1 && ++reporters === 2)
        return true;
    return false;
  }

  private needsBothSides(set: number): boolean {
    return this.sets.store[set].arbitration?.needsBothSides === true;
  }

  private isInMaintenance(replica: number): boolean {
    return this.context.state.hostPhase[this.replicas.hostOf[replica]] === HOST_IN_MAINTENANCE;
  }

  /**
   * Resumes I/O to the data set `set`. Replicas on unreachable hosts miss the new writes, so they become
   * stale. With asynchronous replication, they are not marked stale, because they only fall behind and can
   * still serve.
   */
  private resume(set: number): void {
    this.isPaused[set] = 0;
    if (this.isUp[set] === 1 && !this.sets.store[set].replication) this.catchUp.writesContinue(set);
    this.reportChanges(set);
  }

  /**
   * Updates the availability, data loss, resynchronization and rebuilds of data set `set` from its replicas'
   * states.
   */
  private reevaluate(set: number): void {
    this.rebuilds.placeWitnesses(set);
    if (this.losses.isLost(set)) {
      this.lose(set);
      return;
    }
    const hasEnough = this.replicas.isUp(set);
    if (hasEnough) this.salvages.replicasSuffice(set);
    else if (!this.replicas.hasSource(set)) this.salvages.allReplicasMissing(set);
    if (this.grayHosts.isHeld[set] === 1) this.grayHosts.updateHold(set);
    const isUp = hasEnough && this.salvages.isAwaited[set] === 0;
    this.stalls.update(set, !hasEnough && this.salvages.isAwaited[set] === 0);
    if (isUp !== (this.isUp[set] === 1)) this.setAvailable(set, isUp);
    this.catchUp.consider(set);
    this.rebuilds.consider(set);
    this.reportChanges(set);
  }

  /**
   * Marks a data set (a volume, or all volumes of a striped datastore) as available or unavailable. While the
   * data set is unavailable, nothing is written, so none of its replicas becomes stale.
   */
  private setAvailable(set: number, isUp: boolean): void {
    const { queue } = this.context.engine;
    this.context.events.volumeCausesChanging(this.sets.store[set].cluster);
    this.isUp[set] = isUp ? 1 : 0;
    if (this.stalls.isPartial(set)) {
      // The volumes that do not stall still wait for the end of a pause.
      this.reportDown(set);
      return;
    }
    // The loss of a side first blocks stretch mode, which then still has to detect the failed hosts.
    this.resumesAt[set] = Math.max(queue.now, this.needsBothSides(set) ? this.resumesAt[set] : -Infinity);
    this.isPaused[set] = isUp && this.resumesAt[set] > queue.now ? 1 : 0;
    // Resume I/O only after all other events at this time. Another replica may be about to return, and
    // resuming first would mark it stale for missing writes.
    if (isUp) queue.schedule(this.resumeTimer + set, this.resumesAt[set]);
    else {
      queue.cancel(this.resumeTimer + set);
      this.reportDown(set);
    }
  }

  /** Marks the data of data set `set` as lost, and schedules its restore from backup. */
  private lose(set: number): void {
    const { events } = this.context;
    const { firstReplica, instances, store } = this.sets;
    events.volumeCausesChanging(store[set].cluster);
    this.restores.lost.set(set, true);
    this.stalls.update(set, false);
    this.rebuilds.clear(set);
    this.salvages.cancel(set);
    for (let replica = firstReplica[set]; replica < firstReplica[set + 1]; replica++) {
      this.delays.cancel(replica);
      this.catchUp.cancel(replica);
      this.replicas.setState(replica, REPLICA_EMPTY);
    }
    if (this.isUp[set] === 1) this.setAvailable(set, false);
    this.restores.schedule(set);
    for (let i = instances.start[set]; i < instances.start[set + 1]; i++)
      events.volumeLost(instances.items[i]);
    this.reportChanges(set);
  }

  private reportDown(set: number): void {
    const { start, items } = this.sets.instances;
    for (let i = start[set]; i < start[set + 1]; i++) this.context.events.volumeDown(items[i]);
  }

  /**
   * Called when an instance stops running. Marks its volume as down if the volume is unavailable to the
   * cluster. Until now, the instance may still have had I/O through a replica on its own host.
   */
  instanceLost(instance: number): void {
    const set = this.setOfInstance[instance];
    if (set !== NONE && this.isUp[set] === 0) this.reportChanges(set);
  }

  /** Returns whether the data set `set` is available and not waiting for a missing replica to time out. */
  isWriting(set: number): boolean {
    return this.isUp[set] === 1 && this.isPaused[set] === 0;
  }

  /**
   * Returns whether `instance` can currently read and write `set` (a volume, or a whole striped datastore). A
   * volume that is unavailable to the cluster may still serve a running instance from a replica on the
   * instance's own host. This happens when that host loses its network, for example.
   */
  serves(set: number, instance: number): boolean {
    if (this.isUp[set] === 1) return this.isWriting(set) && this.grayHosts.isHeld[set] === 0;
    if (this.stalls.spares(set, instance))
      return this.isPaused[set] === 0 && this.grayHosts.isHeld[set] === 0;
    const { phase, hostOf, hostPhase } = this.context.state;
    const host = hostOf[instance];
    return (
      phase[instance] === INSTANCE_RUNNING &&
      hostPhase[host] === HOST_UP &&
      this.replicas.isEnoughOn(host, set)
    );
  }

  /**
   * Updates `volumeDown` and emits `volumeChanged` for each instance of data set `set` whose volume has
   * started or stopped serving I/O.
   */
  private reportChanges(set: number): void {
    const { state, events } = this.context;
    const { start, items } = this.sets.instances;
    // Skip the loop if `volumeDown` is already correct for every instance. Except in a partial stall, they
    // gain or lose I/O together, so checking the first and the last is enough. Both checks are needed because
    // a listener can call `reportChanges` again while the loop is partway through.
    const [first, last] = [items[start[set]], items[start[set + 1] - 1]];
    if (!this.stalls.mayDiffer(set) && this.isReported(set, first) && this.isReported(set, last)) return;
    for (let i = start[set]; i < start[set + 1]; i++) {
      if (this.isReported(set, items[i])) continue;
      state.conditionJournal.changing(items[i]);
      state.volumeDown[items[i]] ^= 1;
      events.volumeChanged(items[i]);
    }
    this.stalls.reported(set);
  }

  private isReported(set: number, instance: number): boolean {
    return this.serves(set, instance) === (this.context.state.volumeDown[instance] === 0);
  }
}
