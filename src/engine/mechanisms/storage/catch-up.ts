/**
 * Brings a returned replica up to date. It normally copies the missed writes from another replica. vSAN can
 * also take them from a durability component in a spare place. After a long absence, Ceph backfills the whole
 * replica.
 */
import { type Distribution, isNever, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { MechanismContext } from "../context.ts";
import { REPLICA_ABSENT, REPLICA_CURRENT, REPLICA_STALE, type StorageReplicaTracker } from "./replicas.ts";

interface CatchUpListener {
  resynced(set: number): void;
  peered(set: number): void;
}

export class ReplicaCatchUp {
  private readonly context: MechanismContext;
  private readonly replicas: StorageReplicaTracker;
  /** For each replica, the incident in which it was lost. */
  private readonly incident: Int32Array;
  private readonly resyncTimer: number;
  /** The timers after which a stale replica accepts writes again (peering, in Ceph's terms). */
  private readonly peeringTimer: number;
  private readonly streams: Int32Array;
  /** The time at which each stale replica missed its first write. Empty if no datastore has peering. */
  private readonly staleSince: Float64Array;
  private readonly noLoad: Int32Array;

  constructor(
    context: MechanismContext,
    replicas: StorageReplicaTracker,
    incident: Int32Array,
    listener: CatchUpListener,
  ) {
    const { engine, model } = context;
    const { sets, state, isReachable, hostOf } = replicas;
    const peering = sets.store.some(peers) ? state.length : 0;
    this.context = context;
    this.replicas = replicas;
    this.incident = incident;
    this.resyncTimer = engine.timers.block(state.length, (replica) => {
      if (this.canCatchUp(replica)) replicas.setState(replica, REPLICA_CURRENT);
      listener.resynced(sets.setOf[replica]);
    });
    this.peeringTimer = engine.timers.block(peering, (replica) => {
      if (state[replica] !== REPLICA_STALE || isReachable[hostOf[replica]] === 0) return;
      replicas.setPeered(replica);
      listener.peered(sets.setOf[replica]);
    });
    this.streams = Int32Array.from(sets.name, (name) => engine.stream(`${name}|volume resync`));
    this.staleSince = engine.arrays.float64(peering).fill(engine.start);
    this.noLoad = new Int32Array(model.hosts.length);
  }

  cancel(replica: number): void {
    this.context.engine.queue.cancel(this.resyncTimer + replica);
  }

  /** Records that writes to `set` continue without its unreachable replicas and durability components. */
  writesContinue(set: number): void {
    const { replicas } = this;
    const { sets, state, hostOf, isReachable, durableOn } = replicas;
    for (let at = replicas.nextDegraded(set); at !== NONE; at = replicas.nextDegraded(set, at + 1)) {
      if (replicas.isDurable(at) && isReachable[durableOn[at]] === 0) durableOn[at] = NONE;
      if (state[at] !== REPLICA_CURRENT || isReachable[hostOf[at]] === 1) continue;
      replicas.setState(at, REPLICA_STALE);
      if (this.staleSince.length > 0) this.staleSince[at] = this.context.engine.queue.now;
      if (sets.store[set].hasDurabilityComponents && at < sets.firstWitness[set])
        durableOn[at] = replicas.hostFor(at, hostOf[at], this.noLoad, 1);
    }
  }

  /** Returns the replicas whose durability components are on `host`. */
  protectedBy(host: number): number[] {
    const { degraded, durableOn, sets } = this.replicas;
    // A witness in a failure domain has a host index, but no cluster and no such components.
    const cluster = this.context.model.hosts.at(host)?.cluster;
    if (cluster === undefined) return [];
    const first = sets.firstReplica[sets.firstOfCluster[cluster]];
    const end = sets.firstReplica[sets.firstOfCluster[cluster + 1]];
    return degraded.between(first, end).filter((replica) => durableOn[replica] === host);
  }

  /** Schedules the catch-up of the replicas of `set` that are reachable again but out of date. */
  consider(set: number): void {
    const { replicas } = this;
    const { state, hostOf, isReachable } = replicas;
    const { queue } = this.context.engine;
    for (let at = replicas.nextDegraded(set); at !== NONE; at = replicas.nextDegraded(set, at + 1)) {
      const isBehind = state[at] === REPLICA_STALE || state[at] === REPLICA_ABSENT;
      if (!isBehind || isReachable[hostOf[at]] === 0) continue;
      if (!queue.isPending(this.resyncTimer + at) && this.canCatchUp(at)) this.begin(set, at);
    }
  }

  private begin(set: number, replica: number): void {
    const { queue, streams } = this.context.engine;
    const store = this.replicas.sets.store[set];
    const current = queue.incident;
    queue.incident = this.incident[replica];
    const needsBackfill =
      peers(store) &&
      this.replicas.state[replica] === REPLICA_STALE &&
      queue.now - this.staleSince[replica] > (store.backfillAfter ?? Infinity);
    if (needsBackfill) this.context.events.noted("backfill began", this.replicas.hostOf[replica]);
    const backfill = needsBackfill ? this.replicas.bytesOf(replica) / store.rebuildBandwidth : 0;
    const resync = sample(store.resync, streams, this.streams[set]);
    queue.schedule(this.resyncTimer + replica, queue.now + Math.max(resync, backfill));
    if (peers(store) && !needsBackfill)
      queue.schedule(
        this.peeringTimer + replica,
        queue.now + sample(store.peering, streams, this.streams[set]),
      );
    queue.incident = current;
  }

  /** Returns whether some reachable host has the writes that `replica` missed, and may pass them on. */
  private canCatchUp(replica: number): boolean {
    const { replicas } = this;
    if (!replicas.hasQuorum(replicas.sets.setOf[replica])) return false;
    if (replicas.isDurable(replica) && replicas.isReachable[replicas.durableOn[replica]] === 1) return true;
    return replicas.hasSource(replicas.sets.setOf[replica]);
  }
}

function peers(store: { readonly peering?: Distribution }): store is { readonly peering: Distribution } {
  return store.peering !== undefined && !isNever(store.peering);
}
