/**
 * Tracks the host and state of each storage replica, including witnesses. From these it derives whether each
 * volume or striped datastore is available. The number of failed replicas is not stored. Few replicas are
 * degraded at any time, so counting them on demand is cheap.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import { replicaCounts } from "../../../model/datastores.ts";
import type { Model } from "../../../model/model.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import type { ClusterState } from "../../state/state.ts";
import type { MechanismContext } from "../context.ts";
import { EmptiestHostIndex } from "./emptiest-host-index.ts";
import { replicaPlacerOf } from "./replica-placement.ts";

/** The state of a replica that is up to date: it has received all writes. */
export const REPLICA_CURRENT = 0;
/** The state of a replica that missed writes while it was unreachable. */
export const REPLICA_STALE = 1;
/** The state of a replica that holds no data. */
export const REPLICA_EMPTY = 2;
/**
 * The state of an unused replica entry. A striped datastore spreads its data over many hosts, and has one
 * replica entry per host. This state marks a host that currently stores none of the data, so losing that host
 * loses nothing.
 */
export const REPLICA_ABSENT = 3;

/**
 * The default availability rule of a datastore: a volume is up while enough of its replicas and witnesses
 * accept writes. The arbiter of a stretched datastore can switch to `AVAILABLE_WITHOUT_WITNESS_VOTE`,
 * `AVAILABLE_WITH_ANY_COPY` or `UNAVAILABLE_WITHOUT_MAJORITY`.
 */
export const AVAILABLE_BY_REPLICA_COUNT = 0;
/** The availability rule under which the witness has no vote, because it cannot be reached. */
export const AVAILABLE_WITHOUT_WITNESS_VOTE = 1;
/** The availability rule under which any up-to-date copy is enough, because one site owns the data. */
export const AVAILABLE_WITH_ANY_COPY = 2;
/**
 * The availability rule under which all volumes are down, because the datastore lacks a majority of the
 * votes.
 */
export const UNAVAILABLE_WITHOUT_MAJORITY = 3;

type ReplicaFilter = (replica: number) => boolean;
const ANY: ReplicaFilter = () => true;

export class StorageReplicaTracker {
  readonly sets: ReplicatedDataSets;
  /**
   * The state of each replica or witness: `REPLICA_CURRENT`, `REPLICA_STALE`, `REPLICA_EMPTY` or
   * `REPLICA_ABSENT`.
   */
  readonly state: Uint8Array;
  readonly hostOf: Int32Array;
  /**
   * The stale replicas that have rejoined their data set (peering, in Ceph's terms) since their host
   * returned. They count toward the write quorum although they are not yet up to date.
   */
  private readonly peered: BitSet;
  /**
   * For each datastore, the rule that decides whether its volumes are available, such as
   * `AVAILABLE_BY_REPLICA_COUNT`.
   */
  readonly rule: Uint8Array;
  /**
   * The replicas and witnesses (tie-breaking voters without data) that are out of date, empty or missing, or
   * whose host is unreachable or being drained.
   */
  readonly degraded: BitSet;
  /**
   * For each host, 1 if its storage replicas are reachable. Failure domains that hold a witness (a vote
   * without data) have entries too.
   */
  readonly isReachable: Uint8Array;
  /** The bytes of volume replicas on each host, including those being rebuilt onto it. */
  readonly bytesOn: Float64Array;
  /**
   * For each host, the head of a linked list of its replicas, which continues in `nextOn` and ends with -1.
   */
  readonly firstOn: Int32Array;
  readonly nextOn: Int32Array;
  /**
   * For each stale replica, the host of the durability component that has its missed writes, or -1. The array
   * is empty if no datastore has such components.
   */
  readonly durableOn: Int32Array;
  /**
   * For each data set that lost no placement group although `mayBeLost` holds, the number that it was
   * expected to lose. Otherwise 0.
   */
  readonly survivedLosses: Float64Array;
  /** A callback that runs whenever a replica of a data set may have moved, failed or returned. */
  dataSetChanged = (_set: number): void => {};
  /** A callback that runs before a replica of a data set moves, peers or changes its state. */
  replicaChanging = (_set: number): void => {};
  private readonly previousOn: Int32Array;
  /**
   * For each replica, the last of the data replicas that follow it in the same slot. Once a slot has lost all
   * its copies, a count can skip the rest of it, which may be the hundreds of hosts in a room.
   */
  private readonly lastOfSlot: Int32Array;
  private readonly model: Model;
  private readonly cluster: ClusterState;
  private readonly emptiest: EmptiestHostIndex;
  private readonly placeReplicas: ReturnType<typeof replicaPlacerOf>;
  readonly isMissing: ReplicaFilter = (replica) => !this.serves(replica);
  readonly takesNoWrites: ReplicaFilter = (replica) => !this.serves(replica) && !this.peered.has(replica);
  private readonly isBehind: ReplicaFilter = (replica) =>
    this.state[replica] !== REPLICA_CURRENT && !this.isDurable(replica);
  private readonly isAwaited: ReplicaFilter = (replica) => this.isMissing(replica) && !this.isBehind(replica);
  private readonly hasDestroyedVote: ReplicaFilter = (replica) =>
    this.state[replica] === REPLICA_EMPTY &&
    this.sets.store[this.sets.setOf[replica]].votesNeedDisks === true;
  private readonly castsNoVote: ReplicaFilter = (replica) =>
    this.isReachable[this.hostOf[replica]] === 0 || this.hasDestroyedVote(replica);

  constructor({ model, state, engine: { arrays } }: MechanismContext, sets: ReplicatedDataSets) {
    this.model = model;
    this.sets = sets;
    this.cluster = state;
    const count = sets.setOf.length;
    // A failure domain can act as a witness, so domains are numbered as pseudo-hosts after the real hosts.
    const hosts = model.hosts.length + model.domains.length;
    this.state = arrays.uint8(count);
    this.hostOf = arrays.int32(count);
    this.durableOn = arrays
      .int32(sets.store.some((store) => store.hasDurabilityComponents) ? count : 0)
      .fill(NONE);
    this.survivedLosses = arrays.float64(sets.count);
    this.rule = arrays.uint8(model.stores.length);
    this.degraded = new BitSet(count, (length) => arrays.int32(length));
    this.peered = new BitSet(count, (length) => arrays.int32(length));
    this.emptiest = new EmptiestHostIndex(model, arrays, state.ranks);
    this.isReachable = arrays.uint8(hosts);
    for (let host = 0; host < hosts; host++) this.isReachable[host] = this.hasJoined(host) ? 1 : 0;
    this.bytesOn = arrays.float64(hosts);
    this.firstOn = arrays.int32(hosts);
    this.nextOn = arrays.int32(count);
    this.previousOn = arrays.int32(count);
    this.lastOfSlot = lastReplicasOfSlots(sets);
    this.placeReplicas = replicaPlacerOf(model, sets);
    this.hostOf.set(this.placeReplicas());
    this.linkAll();
    state.drainingChanged = (host) => this.hostChanged(host);
  }

  /** Places the replicas of all volumes again, using the host ranks of the current replication. */
  drawPlacement(): void {
    const { ranks } = this.cluster;
    if (!ranks.isRandom || !this.sets.isStriped.includes(0)) return;
    this.hostOf.set(this.placeReplicas(ranks));
    this.linkAll();
  }

  /**
   * Rebuilds from `hostOf` the initial state of every replica, and each host's replica list and byte total.
   */
  private linkAll(): void {
    const { isStriped, setOf } = this.sets;
    this.firstOn.fill(NONE);
    this.bytesOn.fill(0);
    for (let replica = setOf.length - 1; replica >= 0; replica--) {
      const host = this.hostOf[replica];
      const isVolume = isStriped[setOf[replica]] === 0;
      this.state[replica] = this.hasJoined(host)
        ? REPLICA_CURRENT
        : isVolume
          ? REPLICA_EMPTY
          : REPLICA_ABSENT;
      this.link(replica, host);
      if (isVolume) this.bytesOn[host] += this.bytesOf(replica);
    }
    for (let host = 0; host < this.firstOn.length; host++) this.updateIndex(host);
  }

  private hasJoined(host: number): boolean {
    return host >= this.model.hosts.length || this.cluster.hasJoined(host);
  }

  setState(replica: number, state: number): void {
    this.replicaChanging(this.sets.setOf[replica]);
    this.state[replica] = state;
    if (this.isDurable(replica)) this.durableOn[replica] = NONE;
    this.replicaChanged(replica);
  }

  setPeered(replica: number): void {
    this.replicaChanging(this.sets.setOf[replica]);
    this.peered.set(replica, true);
  }

  /** Returns whether `replica` would accept no writes even on a working host, because it is behind. */
  isLagging(replica: number): boolean {
    const state = this.state[replica];
    return state === REPLICA_EMPTY || (state === REPLICA_STALE && !this.peered.has(replica));
  }

  isDurable(replica: number): boolean {
    return this.durableOn.length > 0 && this.durableOn[replica] !== NONE;
  }

  setReachable(host: number, isReachable: boolean): void {
    this.isReachable[host] = isReachable ? 1 : 0;
    this.hostChanged(host);
    this.updateIndex(host);
  }

  /**
   * Returns the first replica of data set `set` at or after index `from` that is degraded (out of date, or on
   * an unreachable or draining host), or -1 if there is none.
   */
  nextDegraded(set: number, from = this.sets.firstReplica[set]): number {
    return this.degraded.next(from, this.sets.firstReplica[set + 1]);
  }

  /**
   * Returns the number of bytes to copy to rebuild `replica`. This is 0 for a witness, which votes but holds
   * no data. Data that is striped across hosts is divided equally among the hosts that store any of it.
   */
  bytesOf(replica: number): number {
    const { setOf, isStriped, bytes, firstReplica, firstWitness } = this.sets;
    const set = setOf[replica];
    if (isStriped[set] === 0) return replica < firstWitness[set] ? bytes[set] : 0;
    const absent = this.degraded
      .between(firstReplica[set], firstReplica[set + 1])
      .filter((other) => this.state[other] === REPLICA_ABSENT);
    return bytes[set] / (firstReplica[set + 1] - firstReplica[set] - absent.length);
  }

  /** Returns whether `replica` is up to date and reachable. */
  serves(replica: number): boolean {
    return this.state[replica] === REPLICA_CURRENT && this.isReachable[this.hostOf[replica]] === 1;
  }

  /**
   * Returns whether a guest on `host` can use data set `set` without any other host. That requires a replica
   * quorum of one, and an up-to-date replica on `host`.
   */
  isEnoughOn(host: number, set: number): boolean {
    const { firstReplica, firstWitness, isStriped, store } = this.sets;
    if (store[set].need > 1 || isStriped[set] === 1) return false;
    for (let replica = firstReplica[set]; replica < firstWitness[set]; replica++)
      if (this.hostOf[replica] === host && this.state[replica] === REPLICA_CURRENT) return true;
    return false;
  }

  /**
   * Returns whether data set `set` is available. That requires enough replicas that accept writes, and an
   * up-to-date, reachable copy of all its data.
   */
  isUp(set: number): boolean {
    return this.isUpDespite(set, this.isMissing, this.takesNoWrites);
  }

  /**
   * Returns the number of replicas and witnesses of `set` that do not serve, in the unit of its
   * `assuredTolerance`. The number exceeds that only if the data set is down.
   */
  missingCount(set: number): number {
    const { firstReplica, tolerance, assuredTolerance } = this.sets;
    const end = firstReplica[set + 1];
    const most = assuredTolerance[set];
    if (most === tolerance[set]) return this.slotsWith(set, end, this.isMissing);
    if (!this.isUp(set)) return most + 1;
    const missing = this.degraded
      .between(firstReplica[set], end)
      .filter((replica) => this.state[replica] !== REPLICA_ABSENT && this.isMissing(replica));
    return Math.min(most, missing.length);
  }

  /**
   * Returns whether the data set that `replica` belongs to would still be available if it lost that replica
   * and all its replicas on hosts that are being drained.
   */
  isUpWithout(replica: number): boolean {
    this.degraded.set(replica, true);
    const isUp = this.isUpDespite(this.sets.setOf[replica], ANY);
    this.replicaChanged(replica);
    return isUp;
  }

  /**
   * Returns whether a rebuild has something to copy from: all data of the data set with index `set` can be
   * read from up-to-date, reachable replicas.
   */
  hasSource(set: number): boolean {
    const { firstWitness, fatalLosses } = this.sets;
    if (this.slotsWith(set, firstWitness[set], this.isMissing) < fatalLosses[set]) return true;
    return this.survivedLosses[set] > 0 && this.slotsWith(set, firstWitness[set], this.isAwaited) === 0;
  }

  /**
   * Returns whether `set` has the votes that any repair needs. A stale replica votes. A striped datastore
   * needs only its monitors, because Ceph also recovers below min_size (osd_allow_recovery_below_min_size).
   */
  hasQuorum(set: number): boolean {
    const { firstReplica, firstWitness, tolerance, isStriped, storeIndex } = this.sets;
    const rule = this.rule[storeIndex[set]];
    if (rule === UNAVAILABLE_WITHOUT_MAJORITY) return false;
    if (rule === AVAILABLE_WITH_ANY_COPY || isStriped[set] === 1) return true;
    return rule === AVAILABLE_WITHOUT_WITNESS_VOTE
      ? this.slotsWith(set, firstWitness[set], this.castsNoVote) < tolerance[set]
      : this.slotsWith(set, firstReplica[set + 1], this.castsNoVote) <= tolerance[set];
  }

  /** Returns whether `set` can never regain its quorum, because too many of its votes are destroyed. */
  isQuorumDestroyed(set: number): boolean {
    const { firstReplica, tolerance, store } = this.sets;
    if (!store[set].votesNeedDisks) return false;
    return this.slotsWith(set, firstReplica[set + 1], this.hasDestroyedVote) > tolerance[set];
  }

  /**
   * Returns whether `set` (a volume, or a whole striped datastore) is healthy enough for maintenance to drain
   * the host `beside`. All data replicas must be up to date, reachable and not on a draining host. For a
   * striped datastore, replicas on `beside` are ignored, because the drain takes them out of service anyway.
   * If that datastore spreads its copies over failure domains, all replicas in the domain of `beside` are
   * ignored.
   */
  isWhole(set: number, beside: number): boolean {
    const { firstReplica, firstWitness, isStriped, store } = this.sets;
    const { placeOfHost } = store[set];
    for (const replica of this.degraded.between(firstReplica[set], firstWitness[set])) {
      const host = this.hostOf[replica];
      if (this.state[replica] === REPLICA_ABSENT || !this.cluster.hasJoined(host)) continue;
      if (isStriped[set] === 1 && placeOfHost[host] === placeOfHost[beside]) continue;
      return false;
    }
    return true;
  }

  /**
   * Returns whether enough replicas of `set` are out of date to lose some of its data, or its quorum is
   * destroyed. A replica on an unreachable host does not count as lost.
   */
  mayBeLost(set: number): boolean {
    const { firstWitness, fatalLosses, storeIndex } = this.sets;
    if (this.slotsWith(set, firstWitness[set], this.isBehind) >= fatalLosses[set]) return true;
    // Under the other rules, one site may hold a majority by itself.
    const rule = this.rule[storeIndex[set]];
    const countsVotes = rule === AVAILABLE_BY_REPLICA_COUNT || rule === AVAILABLE_WITHOUT_WITNESS_VOTE;
    return countsVotes && this.isQuorumDestroyed(set);
  }

  /**
   * Returns whether the up-to-date, reachable replicas of `set` could hold all of its data. A single volume
   * must be readable. A striped datastore that keeps 3 copies needs them on 3 different hosts or
   * failure domains, so that each copy has a separate location.
   */
  couldHoldAll(set: number): boolean {
    const { firstReplica, firstWitness, slotOf, innerSlotOf, copiesPerSlot, isStriped, store } = this.sets;
    if (isStriped[set] === 0) return this.hasSource(set);
    const { copies } = replicaCounts(store[set]);
    let slots = 0;
    let last = NONE;
    let lastInner = NONE;
    let inSlot = 0;
    for (let replica = firstReplica[set]; replica < firstWitness[set]; replica++) {
      if (!this.serves(replica)) continue;
      if (slotOf[replica] === last && innerSlotOf[replica] === lastInner) continue;
      lastInner = innerSlotOf[replica];
      inSlot = slotOf[replica] === last ? inSlot + 1 : 1;
      last = slotOf[replica];
      if (inSlot <= copiesPerSlot[set] && ++slots >= copies) return true;
    }
    return false;
  }

  /**
   * Chooses the host on which to rebuild `replica`. Returns the qualifying host that stores the fewest bytes,
   * or -1 if there is none. A host qualifies if:
   * - It is reachable.
   * - It takes part in fewer than `most` running copy jobs, as counted in `load`.
   * - It holds no other replica of the volume.
   * - It is not `reserved`, the target of another rebuild (-1 for none).
   * If replicas are spread over failure domains, another replica or `reserved` rules out its whole domain.
   * A datastore that spreads over zones uses a zone without another replica whenever one has such a host.
   * Under local protection, a component stays in its place.
   */
  hostFor(replica: number, reserved: number, load: Int32Array, most: number): number {
    const { setOf, store, storeIndex, firstWitness } = this.sets;
    const { placeOfHost, witnessAt, zoneOfHost, localProtection } = store[setOf[replica]];
    if (witnessAt !== undefined && replica >= firstWitness[setOf[replica]]) {
      const host = this.hostOf[replica];
      return this.isReachable[host] === 1 ? host : NONE;
    }
    const reservedPlace = reserved === NONE ? NONE : placeOfHost[reserved];
    const index = storeIndex[setOf[replica]];
    if (localProtection !== undefined) {
      const own = this.hostOf[replica];
      const used = this.hostOf.subarray(this.sets.firstReplica[setOf[replica]], firstWitness[setOf[replica]]);
      return this.emptiest.best(
        index,
        (place) => place === placeOfHost[own],
        (host) => load[host] < most && host !== reserved && (host === own || !used.includes(host)),
      );
    }
    const isFree = (place: number) => place !== reservedPlace && !this.isTaken(replica, placeOfHost, place);
    if (zoneOfHost !== undefined) {
      const isInFreeZone = (host: number) => !this.isTaken(replica, zoneOfHost, zoneOfHost[host]);
      if (this.emptiest.best(index, isFree, isInFreeZone) !== NONE)
        return this.emptiest.best(index, isFree, (host) => load[host] < most && isInFreeZone(host));
    }
    return this.emptiest.best(index, isFree, (host) => load[host] < most);
  }

  /**
   * Adds the bytes of `replica` to the total of `host`, or subtracts them if `sign` is -1. Striped replicas
   * never move, so they are not counted.
   */
  countBytes(replica: number, host: number, sign: 1 | -1): void {
    if (this.sets.isStriped[this.sets.setOf[replica]] === 1) return;
    this.bytesOn[host] += sign * this.bytesOf(replica);
    this.updateIndex(host);
  }

  /** Moves `replica` to `host`, and updates the byte totals of both hosts. */
  move(replica: number, host: number): void {
    this.replicaChanging(this.sets.setOf[replica]);
    this.countBytes(replica, this.hostOf[replica], -1);
    this.unlink(replica);
    this.link(replica, host);
    this.countBytes(replica, host, 1);
  }

  private unlink(replica: number): void {
    const old = this.hostOf[replica];
    const next = this.nextOn[replica];
    const previous = this.previousOn[replica];
    if (previous === NONE) this.firstOn[old] = next;
    else this.nextOn[previous] = next;
    if (next !== NONE) this.previousOn[next] = previous;
  }

  private link(replica: number, host: number): void {
    const first = this.firstOn[host];
    this.hostOf[replica] = host;
    this.nextOn[replica] = first;
    this.previousOn[replica] = NONE;
    if (first !== NONE) this.previousOn[first] = replica;
    this.firstOn[host] = replica;
    this.replicaChanged(replica);
  }

  private updateIndex(host: number): void {
    this.emptiest.update(host, this.isReachable[host] === 1 ? this.bytesOn[host] : Infinity);
  }

  private hostChanged(host: number): void {
    for (let replica = this.firstOn[host]; replica !== NONE; replica = this.nextOn[replica])
      this.replicaChanged(replica);
  }

  private replicaChanged(replica: number): void {
    const { draining } = this.cluster;
    const host = this.hostOf[replica];
    if (this.state[replica] !== REPLICA_STALE || this.isReachable[host] === 0)
      this.peered.set(replica, false);
    this.degraded.set(replica, !this.serves(replica) || (host < draining.length && draining[host] > 0));
    this.dataSetChanged(this.sets.setOf[replica]);
  }

  /**
   * Returns whether data set `set` would be available under its datastore's rule if some of its degraded
   * replicas were unusable. `isGone` selects the replicas that cannot supply data, and `isOut` the replicas
   * that cannot accept writes.
   */
  private isUpDespite(set: number, isGone: ReplicaFilter, isOut = isGone): boolean {
    const { firstReplica, firstWitness, tolerance, fatalLosses, store, storeIndex } = this.sets;
    const rule = this.rule[storeIndex[set]];
    const copiesGone = this.slotsWith(set, firstWitness[set], isGone);
    if (rule === UNAVAILABLE_WITHOUT_MAJORITY || copiesGone >= fatalLosses[set]) return false;
    if (rule === AVAILABLE_BY_REPLICA_COUNT)
      return (
        this.slotsWith(set, firstReplica[set + 1], isOut) <= tolerance[set] &&
        !(store[set].arbitration?.needsBothSides && this.hasEmptySlot(set, isOut))
      );
    return rule === AVAILABLE_WITH_ANY_COPY || copiesGone < tolerance[set];
  }

  /**
   * Counts the degraded replicas of `set` (a volume, or a whole striped datastore) for which `isGone` returns
   * true. In a striped datastore, each failure domain adds at most `copiesPerSlot` to the count. `end` is the
   * replica index at which counting stops. Witnesses come after the data replicas, so pass
   * `firstWitness[set]` to leave them out. The first `ignored` losses of each domain are not counted.
   */
  private slotsWith(set: number, end: number, isGone: ReplicaFilter, ignored = 0): number {
    const { degraded } = this;
    const { firstReplica, firstWitness, slotOf, innerSlotOf, copiesPerSlot, sparesPerSlot } = this.sets;
    let slots = 0;
    let last = NONE;
    let lastInner = NONE;
    let inSlot = 0;
    for (
      let replica = degraded.next(firstReplica[set], end);
      replica !== NONE;
      replica = degraded.next(replica + 1, end)
    ) {
      if (this.state[replica] === REPLICA_ABSENT || !isGone(replica)) continue;
      if (slotOf[replica] === last && innerSlotOf[replica] === lastInner) continue;
      lastInner = innerSlotOf[replica];
      inSlot = slotOf[replica] === last ? inSlot + 1 : 1;
      last = slotOf[replica];
      const lost = replica < firstWitness[set] ? inSlot - sparesPerSlot[set] : inSlot;
      if (lost > ignored && lost <= copiesPerSlot[set]) slots++;
      if (lost >= copiesPerSlot[set]) replica = this.lastOfSlot[replica];
    }
    return slots;
  }

  /** Returns whether some failure domain has lost all of its copies. */
  private hasEmptySlot(set: number, isGone: ReplicaFilter): boolean {
    const { firstReplica, copiesPerSlot } = this.sets;
    return this.slotsWith(set, firstReplica[set + 1], isGone, copiesPerSlot[set] - 1) > 0;
  }

  private isTaken(replica: number, placeOfHost: Int32Array, place: number): boolean {
    const { setOf, firstReplica } = this.sets;
    const set = setOf[replica];
    for (let other = firstReplica[set]; other < firstReplica[set + 1]; other++) {
      if (other !== replica && placeOfHost[this.hostOf[other]] === place) return true;
    }
    return false;
  }
}

function lastReplicasOfSlots({ setOf, slotOf, firstWitness }: ReplicatedDataSets): Int32Array {
  const last = new Int32Array(setOf.length);
  for (let replica = setOf.length - 1; replica >= 0; replica--) {
    const isFollowed = replica + 1 < firstWitness[setOf[replica]] && slotOf[replica + 1] === slotOf[replica];
    last[replica] = isFollowed ? last[replica + 1] : replica;
  }
  return last;
}
