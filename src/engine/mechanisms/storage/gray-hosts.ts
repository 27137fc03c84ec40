/**
 * Simulates gray failures of the hosts of replicated datastores. A write completes only when every replica
 * has acknowledged it, so a host that half works holds up all volumes that have a replica on it:
 * - A flapping host, which keeps losing its connection, holds them up during each gap.
 * - A host that is too slow for its writes holds them up for the share of the time that it falls short.
 *
 * This lasts until responders or the datastore remove the host from the datastore. Its replicas are then
 * missing, like those of a failed host. The host is readmitted once it has been healthy for a while.
 */
import { mean, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { ReplicatedDatastore } from "../../../model/datastores.ts";
import { hasSiteLinksOrVoters } from "../../../model/sites.ts";
import { HOST_IN_MAINTENANCE } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { REPLICA_ABSENT, REPLICA_CURRENT, REPLICA_STALE, type StorageReplicaTracker } from "./replicas.ts";

/** A host counts as flapping after this many closely spaced connection losses (an assumption). */
const FLAPPING_LOSSES = 3;
/** The time after which responders reconsider a host that they could not remove, in seconds. */
const RETRY_DELAY = 600;
/** The minimum time from the start of one stall by a slow host to the start of the next, in seconds. */
const MIN_PERIOD = 5;

/** The callbacks through which gray failures take effect on volumes. */
export interface GrayFailureCallbacks {
  /**
   * Called when a gray failure or slow link begins or ceases to stall the I/O of the data set `set` (a volume
   * or a striped datastore).
   */
  readonly holdChanged: (set: number) => void;
  /** Called when `host` has been removed from its datastore or readmitted. */
  readonly membershipChanged: (host: number) => void;
}

export class StorageGrayFailures {
  /**
   * For each data set (see data-sets.ts), 1 while its I/O is stalled by a flapping host, a slow host or a
   * slow link.
   */
  readonly isHeld: Uint8Array;
  /** For each host, 1 while it is removed from its datastore. */
  readonly isRemoved: Uint8Array;
  private readonly context: MechanismContext;
  private readonly responders: Responders;
  private readonly replicas: StorageReplicaTracker;
  private readonly effects: GrayFailureCallbacks;
  /**
   * For each host, the replicated datastore that uses the host and whose policies apply to its gray failures.
   * The entry is undefined if gray failures are not modeled for the host.
   */
  private readonly storeOf: readonly (ReplicatedDatastore | undefined)[];
  private readonly holdTimer: number;
  private readonly removalTimer: number;
  private readonly readmissionTimer: number;
  private readonly removalStream: Int32Array;
  private readonly isConnected: Uint8Array;
  /** For each host, 1 while it is connected but too slow for its writes. */
  private readonly isSlow: Uint8Array;
  private readonly isHeldByLink: Uint8Array;
  private readonly isHolding: Uint8Array;
  /** For each host, the number of connection losses in its latest series of closely spaced losses. */
  private readonly losses: Int32Array;
  private readonly lastLossAt: Float64Array;
  /** For each slow host, the time at which its next stall begins, in seconds. */
  private readonly nextStallAt: Float64Array;
  /** The number of hosts that are removed from their datastores, in a one-element array. */
  private readonly removed: Int32Array;

  constructor(
    context: MechanismContext,
    responders: Responders,
    replicas: StorageReplicaTracker,
    effects: GrayFailureCallbacks,
  ) {
    this.context = context;
    this.responders = responders;
    this.replicas = replicas;
    this.effects = effects;
    const { model, engine } = context;
    const { arrays, timers } = engine;
    const stores = [...new Set(replicas.sets.store)].filter(({ flappingWithin }) => flappingWithin > 0);
    this.storeOf = model.hosts.map((_, host) => stores.find(({ placeOfHost }) => placeOfHost[host] >= 0));
    const hosts = stores.length === 0 ? 0 : model.hosts.length;
    this.holdTimer = timers.block(hosts, (host) => this.toggleHold(host));
    this.removalTimer = timers.block(hosts, (host) => this.respondersFinished(host));
    this.readmissionTimer = timers.block(hosts, (host) => this.readmit(host));
    this.removalStream = Int32Array.from(model.clusters, ({ name }) =>
      hosts === 0 ? NONE : engine.stream(`${name}|storage host removal`),
    );
    this.isHeld = arrays.uint8(replicas.sets.count);
    this.isHeldByLink = arrays.uint8(hasSiteLinksOrVoters(model) ? replicas.sets.count : 0);
    this.isRemoved = arrays.uint8(model.hosts.length);
    this.isConnected = arrays.uint8(hosts);
    this.isConnected.set(replicas.isReachable.subarray(0, hosts));
    this.isSlow = arrays.uint8(hosts);
    this.isHolding = arrays.uint8(hosts);
    this.losses = arrays.int32(hosts);
    this.lastLossAt = arrays.float64(hosts).fill(engine.start);
    this.nextStallAt = arrays.float64(hosts).fill(engine.start);
    this.removed = arrays.int32(1);
  }

  get isAnyRemoved(): boolean {
    return this.removed[0] > 0;
  }

  /**
   * Returns whether `host` was removed from its datastore while still connected, so that the loss of its
   * replicas caused no I/O timeout.
   */
  hasLeftGracefully(host: number): boolean {
    return this.isRemoved[host] === 1 && this.isConnected[host] === 1;
  }

  /** Records whether the other hosts can reach `host`. Call it before updating the host's replicas. */
  connectionChanged(host: number, isConnected: boolean): void {
    const store = this.storeOf[host];
    if (store === undefined || isConnected === (this.isConnected[host] === 1)) return;
    this.isConnected[host] = isConnected ? 1 : 0;
    this.isSlow[host] = 0;
    this.release(host);
    if (!isConnected) this.countLoss(host, store);
    this.speedChanged(host);
  }

  /** Starts or stops the stalls that `host` causes, after its bandwidth or CPU capacity has changed. */
  speedChanged(host: number): void {
    const store = this.storeOf[host];
    if (store === undefined) return;
    const { queue } = this.context.engine;
    const isSlow = this.isConnected[host] === 1 && this.speedOf(host) < store.writeLoad;
    const wasSlow = this.isSlow[host] === 1;
    this.isSlow[host] = isSlow ? 1 : 0;
    if (this.isRemoved[host] === 1) this.awaitHealth(host, store);
    else if (wasSlow && !isSlow) this.release(host);
    else if (isSlow && !wasSlow) {
      // All hosts stall on the same schedule, so that the slowest replica alone determines a volume's stalls.
      const period = slowHostStallPeriod(store);
      queue.schedule(this.holdTimer + host, Math.max(queue.now, Math.ceil(queue.now / period) * period));
      this.context.events.storageHostChanged(host, "slow");
      this.alert(host, store);
    }
  }

  /**
   * Records whether a slow link between sites is stalling the data set `set`, and reports any resulting
   * change through `holdChanged`.
   */
  holdByLink(set: number, isHeld: boolean): void {
    this.isHeldByLink[set] = isHeld ? 1 : 0;
    if (this.updateHold(set)) this.effects.holdChanged(set);
  }

  /**
   * Recomputes whether a flapping or slow host, or a slow link, stalls the data set `set`. Returns whether
   * that has changed.
   */
  updateHold(set: number): boolean {
    const { sets, state, hostOf } = this.replicas;
    let isHeld = this.isHeldByLink[set] ?? 0;
    for (let replica = sets.firstReplica[set]; replica < sets.firstWitness[set]; replica++) {
      if (state[replica] === REPLICA_CURRENT || state[replica] === REPLICA_STALE)
        isHeld |= this.isHolding[hostOf[replica]];
    }
    if (isHeld === this.isHeld[set]) return false;
    this.isHeld[set] = isHeld;
    return true;
  }

  private countLoss(host: number, store: ReplicatedDatastore): void {
    const { engine, state, events } = this.context;
    const { queue } = engine;
    if (state.hostPhase[host] === HOST_IN_MAINTENANCE) return;
    const isRepeated = queue.now - this.lastLossAt[host] <= store.flappingWithin;
    this.losses[host] = isRepeated ? this.losses[host] + 1 : 1;
    this.lastLossAt[host] = queue.now;
    if (this.losses[host] < FLAPPING_LOSSES || this.isRemoved[host] === 1) return;
    if (this.losses[host] === FLAPPING_LOSSES) events.storageHostChanged(host, "flapping");
    if (store.flappingLimit > 0 && this.losses[host] > store.flappingLimit && this.mayRemove(host, store)) {
      this.remove(host);
      events.storageHostChanged(host, "dropped");
      return;
    }
    this.alert(host, store);
    if (store.flappingPause === 0) return;
    queue.schedule(this.holdTimer + host, queue.now + store.flappingPause);
    this.setHolding(host, true);
  }

  /**
   * Ends the I/O stall that `host` is causing. If it is causing none, begins the next of the periodic stalls
   * that a slow host causes.
   */
  private toggleHold(host: number): void {
    const { queue } = this.context.engine;
    const store = this.storeOf[host] as ReplicatedDatastore;
    const begins = this.isHolding[host] === 0;
    if (begins) {
      const period = slowHostStallPeriod(store);
      this.nextStallAt[host] = queue.now + period;
      queue.schedule(this.holdTimer + host, queue.now + period * (1 - this.speedOf(host) / store.writeLoad));
    } else if (this.isSlow[host] === 1) queue.schedule(this.holdTimer + host, this.nextStallAt[host]);
    this.setHolding(host, begins);
  }

  private release(host: number): void {
    this.context.engine.queue.cancel(this.holdTimer + host);
    this.setHolding(host, false);
  }

  private setHolding(host: number, isHolding: boolean): void {
    if (isHolding === (this.isHolding[host] === 1)) return;
    this.isHolding[host] = isHolding ? 1 : 0;
    const { firstOn, nextOn, sets } = this.replicas;
    for (let replica = firstOn[host]; replica !== NONE; replica = nextOn[replica]) {
      if (this.updateHold(sets.setOf[replica])) this.effects.holdChanged(sets.setOf[replica]);
    }
  }

  /** Asks responders to remove `host`, unless they are already on their way. */
  private alert(host: number, { cluster, removal }: ReplicatedDatastore): void {
    const { queue, streams } = this.context.engine;
    if (queue.isPending(this.removalTimer + host)) return;
    const from = this.responders.taskFrom(cluster, queue.incident, queue.now);
    queue.schedule(this.removalTimer + host, from + sample(removal, streams, this.removalStream[cluster]));
  }

  private respondersFinished(host: number): void {
    const { engine, events } = this.context;
    const store = this.storeOf[host] as ReplicatedDatastore;
    if (!this.isGray(host, store)) return;
    if (!this.mayRemove(host, store)) {
      engine.queue.schedule(this.removalTimer + host, engine.queue.now + RETRY_DELAY);
      return;
    }
    events.storageHostChanged(host, "removed");
    this.remove(host);
    this.awaitHealth(host, store);
    this.effects.membershipChanged(host);
  }

  private isGray(host: number, { flappingWithin }: ReplicatedDatastore): boolean {
    const isRecent = this.context.engine.queue.now - this.lastLossAt[host] <= flappingWithin;
    return this.isSlow[host] === 1 || (isRecent && this.losses[host] >= FLAPPING_LOSSES);
  }

  /**
   * Returns whether `host` may be removed from its datastore, which requires that its volumes stay available
   * without it. No host is removed if most hosts are flapping or slow, because that suggests a common cause
   * such as a switch.
   */
  private mayRemove(host: number, store: ReplicatedDatastore): boolean {
    const { firstOn, nextOn, state } = this.replicas;
    for (let replica = firstOn[host]; replica !== NONE; replica = nextOn[replica]) {
      if (state[replica] !== REPLICA_ABSENT && !this.replicas.isUpWithout(replica)) return false;
    }
    let healthyLead = 0;
    for (const other of this.context.model.clusters[store.cluster].hosts) {
      if (store.placeOfHost[other] >= 0) healthyLead += this.isGray(other, store) ? -1 : 1;
    }
    return healthyLead >= 0;
  }

  private remove(host: number): void {
    this.isRemoved[host] = 1;
    this.removed[0]++;
    this.context.engine.queue.cancel(this.removalTimer + host);
    this.release(host);
  }

  /**
   * Starts the readmission timer of the removed `host` if the host is connected and fast enough, and cancels
   * the timer otherwise.
   */
  private awaitHealth(host: number, { flappingWithin }: ReplicatedDatastore): void {
    const { queue } = this.context.engine;
    const timer = this.readmissionTimer + host;
    if (this.isConnected[host] === 0 || this.isSlow[host] === 1) queue.cancel(timer);
    else if (!queue.isPending(timer)) queue.schedule(timer, queue.now + flappingWithin);
  }

  private readmit(host: number): void {
    this.isRemoved[host] = 0;
    this.removed[0]--;
    this.losses[host] = 0;
    this.context.events.storageHostChanged(host, "readmitted");
    this.effects.membershipChanged(host);
  }

  /** Returns the fraction of its normal speed at which `host` can accept writes. */
  private speedOf(host: number): number {
    const { networkShare, cpuShare } = this.context.state;
    return Math.min(networkShare[host], cpuShare[host]);
  }
}

/**
 * Returns the period of the stalls that a slow host causes, in seconds. The host answers just before the
 * datastore would give up on it, so the period is the datastore's mean timeout for a replica (`pause`), but
 * at least `MIN_PERIOD`.
 */
export function slowHostStallPeriod({ pause }: Pick<ReplicatedDatastore, "pause">): number {
  return Math.max(MIN_PERIOD, mean(pause));
}
