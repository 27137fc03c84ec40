/**
 * Decides which volumes of a Ceph datastore stall while lost hosts block some of its placement groups. A
 * volume stalls if one of its objects is in a blocked group. One of unknown size always does.
 */

import { mix } from "../../../kernel/mix.ts";
import { replicaCounts } from "../../../model/datastores.ts";
import { exp, log } from "../../../statistics/numerics/elementary.ts";
import type { MechanismContext } from "../context.ts";
import { expectedGroupsOn } from "./data-loss.ts";
import { AVAILABLE_BY_REPLICA_COUNT, REPLICA_ABSENT, type StorageReplicaTracker } from "./replicas.ts";

/** The size of the objects of an RBD image (rbd_default_order 22), in bytes. */
const OBJECT_BYTES = 2 ** 22;
const WORDS = 2 ** 32;
/** A volume is never spared if it expects this many blocked groups, because e^-23 is below 1 / `WORDS`. */
const CERTAIN_GROUPS = 23;

export class PartialStalls {
  /** Set by a test of the worst case, in which every volume stalls. */
  sparesNone = false;
  private readonly context: MechanismContext;
  private readonly replicas: StorageReplicaTracker;
  /** For each instance, the share of the placement groups that hold its objects, or Infinity if unknown. */
  private readonly spread: Float64Array;
  /** The stream of each data set that has a volume of known size. */
  private readonly streams: readonly (number | undefined)[];
  /** For each data set, the result of `blockedGroups`, or Infinity if no volume is spared. */
  private readonly blocked: Float64Array;
  /** For each data set, the random word that chooses the volumes of its current stall. */
  private readonly salt: Int32Array;
  /**
   * For each data set, 1 from the start of a partial stall until its end has been reported to all volumes.
   */
  private readonly isMixed: Uint8Array;
  /** For each data set, the least `spread` of its volumes. */
  private readonly leastSpread: Float64Array;

  constructor(context: MechanismContext, replicas: StorageReplicaTracker) {
    const { model, state, engine } = context;
    const { store, name, isStriped, instances, count } = replicas.sets;
    this.context = context;
    this.replicas = replicas;
    this.spread = new Float64Array(model.instances.length).fill(Infinity);
    this.leastSpread = new Float64Array(count).fill(Infinity);
    this.streams = store.map((datastore, set) => {
      const { placementGroupsPerHost, arbitration } = datastore;
      if (!placementGroupsPerHost || !isStriped[set] || arbitration?.needsBothSides) return undefined;
      const groups = this.groupsOf(set);
      const sized = instances.items
        .subarray(instances.start[set], instances.start[set + 1])
        .filter((instance) => state.groupOf(instance).isDiskKnown);
      for (const instance of sized) {
        this.spread[instance] = 1 - exp(-Math.max(1, state.groupOf(instance).disk / OBJECT_BYTES) / groups);
        this.leastSpread[set] = Math.min(this.leastSpread[set], this.spread[instance]);
      }
      return sized.length > 0 ? engine.stream(`${name[set]}|stalled volumes`) : undefined;
    });
    const length = this.streams.some((stream) => stream !== undefined) ? count : 0;
    this.blocked = engine.arrays.float64(length).fill(Infinity);
    this.salt = engine.arrays.int32(length);
    this.isMixed = engine.arrays.uint8(length);
  }

  /** Returns whether the volumes of `set` may differ in their reported state. */
  mayDiffer(set: number): boolean {
    return this.streams[set] !== undefined && this.isMixed[set] === 1;
  }

  /** Call this once every volume of `set` has its current state. */
  reported(set: number): void {
    if (this.mayDiffer(set) && !this.isPartial(set)) this.isMixed[set] = 0;
  }

  /** Returns whether some volumes of `set` may be serving although it is down. */
  isPartial(set: number): boolean {
    return this.streams[set] !== undefined && this.blocked[set] < Infinity;
  }

  /** Call this after each change of `set`. `lacksReplicas` says that nothing but lost hosts keeps it down. */
  update(set: number, lacksReplicas: boolean): void {
    const stream = this.streams[set];
    if (stream === undefined) return;
    const { rule, sets } = this.replicas;
    const maySpare =
      lacksReplicas && !this.sparesNone && rule[sets.storeIndex[set]] === AVAILABLE_BY_REPLICA_COUNT;
    const blocked = maySpare ? this.blockedGroups(set) : Infinity;
    if (blocked * this.leastSpread[set] >= CERTAIN_GROUPS) {
      this.blocked[set] = Infinity;
      return;
    }
    if (!this.isPartial(set)) this.salt[set] = WORDS * this.context.engine.streams.uniform(stream);
    this.blocked[set] = blocked;
    this.isMixed[set] = 1;
  }

  /** Each further lost host only adds volumes to a stall, and each returning host only removes some. */
  spares(set: number, instance: number): boolean {
    if (!this.isPartial(set) || this.spread[instance] === Infinity) return false;
    const luck = (mix(mix(instance) + this.salt[set]) >>> 0) / WORDS;
    return luck < exp(-this.blocked[set] * this.spread[instance]);
  }

  private groupsOf(set: number): number {
    const { store, firstReplica } = this.replicas.sets;
    const hosts = firstReplica[set + 1] - firstReplica[set];
    return ((store[set].placementGroupsPerHost ?? 0) * hosts) / replicaCounts(store[set]).copies;
  }

  /**
   * Returns minus the logarithm of the chance that every group can be read and written. While few groups are
   * blocked, this is their expected number.
   */
  private blockedGroups(set: number): number {
    const { replicas } = this;
    const { store, firstReplica, tolerance, fatalLosses } = replicas.sets;
    const degraded = replicas.degraded.between(firstReplica[set], firstReplica[set + 1]);
    const hostsOf = (isIncluded: (replica: number) => boolean): number[] =>
      degraded.filter(isIncluded).map((replica) => replicas.hostOf[replica]);
    const out = hostsOf((replica) => replicas.state[replica] === REPLICA_ABSENT);
    const groupsWith = (lost: number, isLost: (replica: number) => boolean): number => {
      const hosts = hostsOf((replica) => replicas.state[replica] !== REPLICA_ABSENT && isLost(replica));
      return expectedGroupsOn(store[set], hosts, lost, out);
    };
    const expected = Math.max(
      groupsWith(tolerance[set] + 1, replicas.takesNoWrites),
      groupsWith(fatalLosses[set], replicas.isMissing),
    );
    const groups = this.groupsOf(set);
    return expected < groups ? -groups * log(1 - expected / groups) : Infinity;
  }
}
