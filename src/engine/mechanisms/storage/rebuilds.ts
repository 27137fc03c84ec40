/**
 * Rebuilds replicas that did not return in time. A volume's replica is rebuilt on a host in a place (host or
 * failure domain) that holds no other replica of that volume. A striped data set is rebuilt across all
 * remaining hosts.
 *
 * Each host takes part in a limited number of rebuilds, and the rest wait first come, first served at their
 * source host. A data set rebuilds one replica at a time. If the source is lost, the rebuild continues from
 * another source. If the target is lost, it starts over. Without a quorum, it waits.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import { QueueSet } from "../../../kernel/queue-set.ts";
import { dataShardsOf } from "../../../model/datastores.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import type { MechanismContext } from "../context.ts";
import type { HostNetworkLinks } from "../links.ts";
import { RebuildCopyOperations } from "./rebuild-copies.ts";
import { fitsOnReachableHosts } from "./rebuild-limits.ts";
import { REPLICA_ABSENT, REPLICA_CURRENT, type StorageReplicaTracker } from "./replicas.ts";

export class StorageReplicaRebuilds {
  private readonly context: MechanismContext;
  private readonly sets: ReplicatedDataSets;
  private readonly replicas: StorageReplicaTracker;
  private readonly copies: RebuildCopyOperations;
  private readonly queues: QueueSet;
  private readonly rebuilt: (set: number) => void;
  /** For each replica, the incident in which it was lost. */
  private readonly incident: Int32Array;
  /** The replicas and witnesses that need to be rebuilt. */
  private readonly due: BitSet;
  /** For each data set, the replica that is being rebuilt, or -1. */
  private readonly replica: Int32Array;
  /**
   * For each data set, the target host of its rebuild, or -1 if none is chosen yet or the rebuild is striped
   * over all hosts.
   */
  private readonly target: Int32Array;
  /**
   * For each volume or striped datastore, the bytes left to transfer when its rebuild starts or resumes.
   * While the transfer is running, `copies` tracks the progress and this value is stale.
   */
  private readonly remaining: Float64Array;

  /**
   * Creates the scheduler that rebuilds lost replicas. The array `incident` maps each replica to the ID of
   * the incident that caused its loss. `rebuilt` is called after each rebuild with the index of the affected
   * volume or striped datastore.
   */
  constructor(
    context: MechanismContext,
    links: HostNetworkLinks,
    replicas: StorageReplicaTracker,
    incident: Int32Array,
    rebuilt: (set: number) => void,
  ) {
    this.context = context;
    this.replicas = replicas;
    this.incident = incident;
    this.rebuilt = rebuilt;
    const { sets } = replicas;
    this.sets = sets;
    const { model, engine } = context;
    const { arrays } = engine;
    this.copies = new RebuildCopyOperations(context, links, sets, (set) => this.copied(set));
    this.queues = new QueueSet(arrays, model.hosts.length, sets.count);
    this.due = new BitSet(sets.setOf.length, (length) => arrays.int32(length));
    this.replica = arrays.int32(sets.count).fill(NONE);
    this.target = arrays.int32(sets.count).fill(NONE);
    this.remaining = arrays.float64(sets.count);
  }

  /** Returns the number of active rebuilds that involve `host`. */
  countAt(host: number): number {
    return this.copies.countAt[host];
  }

  /**
   * Marks `replica` as needing a rebuild, without starting one. To start it, call `consider` for the data
   * that the replica is a copy of, and then `beginQueued`.
   */
  request(replica: number): void {
    this.due.set(replica, true);
  }

  isRequested(replica: number): boolean {
    return this.due.has(replica);
  }

  /**
   * Returns whether the datastore of `set` may automatically give up on another missing replica and rebuild
   * it. A striped datastore may do so only while at least the fraction `minIn` of its hosts are "in", which
   * means reachable or not yet given up on.
   */
  mayRequestMore(set: number): boolean {
    const { store, isStriped, firstReplica } = this.sets;
    if (store[set].minIn === 0 || isStriped[set] === 0) return true;
    const { state, hostOf, isReachable } = this.replicas;
    let hosts = 0;
    let hostsIn = 0;
    for (let replica = firstReplica[set]; replica < firstReplica[set + 1]; replica++) {
      if (!this.context.state.hasJoined(hostOf[replica])) continue;
      hosts++;
      if (isReachable[hostOf[replica]] === 1 || !(state[replica] === REPLICA_ABSENT || this.due.has(replica)))
        hostsIn++;
    }
    return hostsIn >= store[set].minIn * hosts;
  }

  /** Returns what the requested rebuild of the missing `replica` lacks, or undefined if it can proceed. */
  obstacleTo(replica: number): "source" | "quorum" | "domain" | "space" | undefined {
    const set = this.sets.setOf[replica];
    if (!this.due.has(replica) || this.replica[set] === replica || replica >= this.sets.firstWitness[set])
      return undefined;
    if (!this.replicas.hasSource(set)) return "source";
    if (!this.replicas.hasQuorum(set)) return "quorum";
    if (this.sets.isStriped[set] === 0) return this.newHostFor(replica) === NONE ? "domain" : undefined;
    if (!this.replicas.couldHoldAll(set)) return "domain";
    return fitsOnReachableHosts(this.context.model, this.replicas, set) ? undefined : "space";
  }

  /** Withdraws the rebuild request for `replica`, and discards any partial copy of it. */
  withdraw(replica: number): void {
    if (!this.due.has(replica)) return;
    this.due.set(replica, false);
    const set = this.sets.setOf[replica];
    if (this.replica[set] === replica) this.abort(set);
  }

  /**
   * Recreates the witnesses of data set `set` that need a rebuild. This is instantaneous, because they hold
   * no data.
   */
  placeWitnesses(set: number): void {
    const { firstWitness, firstReplica } = this.sets;
    for (let replica = firstWitness[set]; replica < firstReplica[set + 1]; replica++) {
      if (!this.due.has(replica) || !this.replicas.hasSource(set) || !this.replicas.hasQuorum(set)) continue;
      const host = this.newHostFor(replica);
      if (host === NONE) continue;
      this.withdraw(replica);
      this.replicas.move(replica, host);
      this.replicas.setState(replica, REPLICA_CURRENT);
      this.reportRebuilt(set, host);
    }
  }

  /**
   * Starts or queues the next rebuild of data set `set`, if it needs one and has a source, a target and a
   * quorum. Suspends its rebuild if it has no quorum.
   */
  consider(set: number): void {
    if (!this.replicas.hasQuorum(set)) {
      if (this.copies.isCopying(set)) this.remaining[set] = this.copies.stop(set);
      this.queues.remove(set);
      return;
    }
    if (this.copies.isCopying(set) || this.queues.has(set) || !this.replicas.hasSource(set)) return;
    if (!this.canResume(set)) {
      this.abort(set);
      if (!this.chooseReplica(set)) return;
    }
    if (this.sets.isStriped[set] === 1) this.beginStriped(set);
    else this.queues.add(set, this.sourceOf(set));
  }

  /**
   * Starts as many queued rebuilds as the per-host limits allow. It serves the source hosts one after
   * another, in the order that `HostTieBreakOrder` gives.
   */
  beginQueued(): void {
    const { first, owners } = this.queues;
    const { ranks } = this.context.state;
    const { countAt } = this.copies;
    for (let previous = NONE; ;) {
      let source = NONE;
      for (let host = owners.next(0); host !== NONE; host = owners.next(host + 1)) {
        if (countAt[host] >= this.sets.store[first[host]].rebuildsPerHost) continue;
        if (previous !== NONE && !ranks.precedes(previous, host)) continue;
        if (source === NONE || ranks.precedes(host, source)) source = host;
      }
      if (source === NONE) return;
      while (first[source] !== NONE && this.beginAt(source, first[source])) {}
      previous = source;
    }
  }

  /**
   * Handles a host that has become unreachable. Rebuilds that write to it start over, and rebuilds that read
   * from it switch to another source.
   */
  hostLost(host: number): void {
    if (this.due.count === 0) return;
    for (let set = this.nextDue(0); set !== NONE; set = this.nextDue(set + 1)) {
      if (this.target[set] !== host) continue;
      this.abort(set);
      this.consider(set);
    }
    const { firstAt, setOfEnd } = this.copies;
    while (firstAt[host] !== NONE) {
      const set = setOfEnd[firstAt[host]];
      this.remaining[set] = this.copies.stop(set);
      this.consider(set);
    }
    while (this.queues.first[host] !== NONE) {
      const set = this.queues.first[host];
      this.queues.remove(set);
      this.consider(set);
    }
  }

  /**
   * Retries the waiting rebuilds in the cluster of `host`, which has returned and may be a suitable target.
   */
  hostReturned(host: number): void {
    const { cluster } = this.context.model.hosts[host];
    const { firstOfCluster } = this.sets;
    const end = firstOfCluster[cluster + 1];
    for (
      let set = this.nextDue(firstOfCluster[cluster]);
      set !== NONE && set < end;
      set = this.nextDue(set + 1)
    )
      this.consider(set);
  }

  /**
   * Returns the index of the first data set at or after `from` that has a replica to rebuild, or -1 if there
   * is none.
   */
  private nextDue(from: number): number {
    const replica = this.due.next(this.sets.firstReplica[from]);
    return replica === NONE ? NONE : this.sets.setOf[replica];
  }

  /** Withdraws all rebuild requests of data set `set`. */
  clear(set: number): void {
    const { firstReplica } = this.sets;
    for (let replica = firstReplica[set]; replica < firstReplica[set + 1]; replica++) this.withdraw(replica);
  }

  /**
   * Returns a reachable host for `replica` such that no other replica of the volume is in the same place
   * (host or failure domain), or -1 if there is none.
   */
  newHostFor(replica: number): number {
    return this.hostFor(replica, Number.POSITIVE_INFINITY);
  }

  /**
   * Returns a host on which to rebuild `replica`, or -1 if there is none. The host must have fewer than
   * `most` active rebuilds. If another replica of the same volume is being rebuilt, that rebuild's target
   * host or failure domain is excluded.
   */
  private hostFor(replica: number, most: number): number {
    const set = this.sets.setOf[replica];
    const reserved = this.replica[set] === replica ? NONE : this.target[set];
    return this.replicas.hostFor(replica, reserved, this.copies.countAt, most);
  }

  private hasRoomElsewhere(set: number): boolean {
    return this.replicas.couldHoldAll(set) && fitsOnReachableHosts(this.context.model, this.replicas, set);
  }

  /** Returns whether data set `set` has a partial rebuild that can be resumed. */
  private canResume(set: number): boolean {
    if (this.replica[set] === NONE) return false;
    if (this.target[set] !== NONE) return true;
    return this.sets.isStriped[set] === 1 && this.hasRoomElsewhere(set);
  }

  /**
   * Selects the next replica of data set `set` to rebuild. Returns false if no replica both needs a rebuild
   * and has a target host. A striped datastore takes its replicas in the host order that `HostTieBreakOrder`
   * gives.
   */
  private chooseReplica(set: number): boolean {
    const { firstReplica, firstWitness, isStriped } = this.sets;
    const { hostOf, isReachable } = this.replicas;
    const { ranks } = this.context.state;
    const end = firstWitness[set];
    let best = NONE;
    for (
      let replica = this.due.next(firstReplica[set], end);
      replica !== NONE;
      replica = this.due.next(replica + 1, end)
    ) {
      if (isStriped[set] === 0) {
        if (this.newHostFor(replica) === NONE) continue;
        best = replica;
        break;
      }
      if (best !== NONE && !ranks.precedes(hostOf[replica], hostOf[best])) continue;
      if (isReachable[hostOf[replica]] === 1 || this.hasRoomElsewhere(set)) best = replica;
    }
    if (best === NONE) return false;
    const isHome = isStriped[set] === 1 && isReachable[hostOf[best]] === 1;
    this.replica[set] = best;
    this.target[set] = isHome ? hostOf[best] : NONE;
    this.remaining[set] = dataShardsOf(this.sets.store[set]) * this.replicas.bytesOf(best);
    return true;
  }

  /**
   * Returns the host to rebuild data set `set` from. Among the hosts with an up-to-date, reachable replica,
   * this is the one with the fewest active and queued rebuilds. Ties go to the first replica.
   */
  private sourceOf(set: number): number {
    const { firstReplica, firstWitness } = this.sets;
    let best = NONE;
    let least = Number.POSITIVE_INFINITY;
    for (let replica = firstReplica[set]; replica < firstWitness[set]; replica++) {
      if (!this.replicas.serves(replica)) continue;
      const host = this.replicas.hostOf[replica];
      const load = this.copies.countAt[host] + this.queues.lengthAt(host);
      if (load >= least) continue;
      least = load;
      best = host;
    }
    return best;
  }

  /**
   * Starts rebuilding a replica of a striped data set. The data goes to the replica's original host if that
   * host has returned with empty disks. Otherwise all remaining hosts read and write equal shares.
   */
  private beginStriped(set: number): void {
    const { firstReplica } = this.sets;
    const target = this.target[set];
    for (let replica = firstReplica[set]; replica < firstReplica[set + 1]; replica++) {
      if (this.replicas.serves(replica)) this.copies.addHost(set, this.replicas.hostOf[replica]);
    }
    if (target !== NONE) this.copies.addHost(set, target);
    this.copies.begin(set, this.remaining[set], target === NONE, this.incident[this.replica[set]]);
  }

  /**
   * Tries to start the rebuild at the head of the queue of host `source`, which supplies the data. `set` is
   * the volume whose replica is to be rebuilt. Returns false if the rebuild must keep waiting because its
   * source or target hosts are busy. Returns true if the rebuild has started, or was aborted because no host
   * can hold the new replica.
   */
  private beginAt(source: number, set: number): boolean {
    const { countAt } = this.copies;
    const { rebuildsPerHost } = this.sets.store[set];
    if (countAt[source] >= rebuildsPerHost) return false;
    const replica = this.replica[set];
    if (!this.canResume(set)) {
      this.dropTarget(set);
      const target = this.hostFor(replica, rebuildsPerHost);
      if (target === NONE) {
        if (this.newHostFor(replica) !== NONE) return false;
        this.abort(set);
        this.consider(set);
        return true;
      }
      this.target[set] = target;
      this.replicas.countBytes(replica, target, 1);
    } else if (countAt[this.target[set]] >= rebuildsPerHost) return false;
    this.queues.remove(set);
    this.copies.addHost(set, source);
    this.copies.addHost(set, this.target[set]);
    this.copies.begin(set, this.remaining[set], false, this.incident[replica]);
    return true;
  }

  private copied(set: number): void {
    const replica = this.replica[set];
    const target = this.target[set];
    this.withdraw(replica);
    if (target !== NONE) this.replicas.move(replica, target);
    this.replicas.setState(replica, target === NONE ? REPLICA_ABSENT : REPLICA_CURRENT);
    this.reportRebuilt(set, target);
    this.rebuilt(set);
  }

  private reportRebuilt(set: number, target: number): void {
    const { storeIndex, isStriped, instances } = this.sets;
    const instance = isStriped[set] === 1 ? NONE : instances.items[instances.start[set]];
    const { model, events } = this.context;
    events.replicaRebuilt(storeIndex[set], instance, target < model.hosts.length ? target : NONE);
  }

  /** Cancels the active or queued rebuild of data set `set`, and discards its progress. */
  private abort(set: number): void {
    if (this.replica[set] === NONE) return;
    if (this.copies.isCopying(set)) this.copies.stop(set);
    this.queues.remove(set);
    this.dropTarget(set);
    this.replica[set] = NONE;
  }

  private dropTarget(set: number): void {
    const replica = this.replica[set];
    if (this.target[set] !== NONE) this.replicas.countBytes(replica, this.target[set], -1);
    this.target[set] = NONE;
    this.remaining[set] = dataShardsOf(this.sets.store[set]) * this.replicas.bytesOf(replica);
  }
}
