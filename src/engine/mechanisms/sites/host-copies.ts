/**
 * Implements `DatastoreCopies` for a datastore whose replicas are on hosts, so that its arbiter can inspect
 * the replicas and apply vote results to them.
 */
import { NONE } from "../../../kernel/none.ts";
import type { DatastoreArbitration } from "../../../model/arbitration.ts";
import {
  AVAILABLE_BY_REPLICA_COUNT,
  AVAILABLE_WITH_ANY_COPY,
  AVAILABLE_WITHOUT_WITNESS_VOTE,
  REPLICA_ABSENT,
  REPLICA_CURRENT,
  UNAVAILABLE_WITHOUT_MAJORITY,
} from "../storage/replicas.ts";
import type { Volumes } from "../storage/volumes.ts";
import type { DatastoreCopies, DatastoreVoteResult } from "./arbiter.ts";
import type { SiteReachability } from "./site-map.ts";

export class HostBackedCopies implements DatastoreCopies {
  private readonly volumes: Volumes;
  private readonly map: SiteReachability;
  private readonly store: number;
  private readonly rules: DatastoreArbitration;
  /**
   * The index of the datastore's first data set (unit of replication), or -1 if the datastore holds no
   * volume.
   */
  private readonly firstSet: number;

  constructor(volumes: Volumes, map: SiteReachability, store: number, rules: DatastoreArbitration) {
    this.volumes = volumes;
    this.map = map;
    this.store = store;
    this.rules = rules;
    this.firstSet = volumes.replicas.sets.storeIndex.indexOf(store);
  }

  holdersOf(side: number): readonly number[] {
    return this.rules.sides[side].hosts;
  }

  hasCurrent(side: number, counts: (host: number) => boolean): boolean {
    const hasOne = (host: number): boolean => this.count(host, (state) => state === REPLICA_CURRENT, 1) > 0;
    return this.firstSet === NONE || this.holdersOf(side).some((host) => counts(host) && hasOne(host));
  }

  missingOn(side: number): number {
    let missing = 0;
    for (const host of this.holdersOf(side)) {
      const isReachable = this.map.isReachable(host);
      missing += this.count(
        host,
        (state) => state !== REPLICA_ABSENT && (!isReachable || state !== REPLICA_CURRENT),
      );
    }
    return missing;
  }

  isResyncing(): boolean {
    const { degraded, state, sets, hostOf, isReachable } = this.volumes.replicas;
    const [first, end] = [this.store, this.store + 1].map(
      (each) => sets.firstReplica[sets.firstOfStore[each]],
    );
    return degraded.between(first, end).some((replica) => {
      const isBehind = state[replica] !== REPLICA_CURRENT && state[replica] !== REPLICA_ABSENT;
      return isBehind && isReachable[hostOf[replica]] === 1;
    });
  }

  apply({ mayWrite, hasWitness, owner }: DatastoreVoteResult): void {
    if (this.firstSet === NONE) return;
    const lacksWitness =
      !hasWitness && this.volumes.replicas.sets.store[this.firstSet].witnessAt !== undefined;
    const whileWriting =
      owner !== NONE
        ? AVAILABLE_WITH_ANY_COPY
        : lacksWitness
          ? AVAILABLE_WITHOUT_WITNESS_VOTE
          : AVAILABLE_BY_REPLICA_COUNT;
    this.volumes.setRule(this.store, mayWrite ? whileWriting : UNAVAILABLE_WITHOUT_MAJORITY);
  }

  /**
   * Counts the datastore's replicas on `host` whose state passes the filter `matches`, and stops counting at
   * `most`.
   */
  private count(host: number, matches: (state: number) => boolean, most = Infinity): number {
    const { firstOn, nextOn, state, sets } = this.volumes.replicas;
    let count = 0;
    for (let replica = firstOn[host]; replica !== NONE && count < most; replica = nextOn[replica])
      if (sets.storeIndex[sets.setOf[replica]] === this.store && matches(state[replica])) count++;
    return count;
  }
}
