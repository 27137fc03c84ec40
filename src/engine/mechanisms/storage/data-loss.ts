/**
 * Decides whether a data set has lost data. A striped datastore loses data only if one of its placement
 * groups has too many replicas on the affected hosts. The number of such groups is taken to be Poisson
 * distributed.
 */

import { exponential, sample } from "../../../kernel/distributions.ts";
import { type ReplicatedDatastore, replicaCounts } from "../../../model/datastores.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { MechanismContext } from "../context.ts";
import { REPLICA_ABSENT, REPLICA_EMPTY, REPLICA_STALE, type StorageReplicaTracker } from "./replicas.ts";

export class VolumeLossSampler {
  private readonly context: MechanismContext;
  private readonly replicas: StorageReplicaTracker;
  private readonly streams: readonly (number | undefined)[];

  constructor(context: MechanismContext, replicas: StorageReplicaTracker) {
    const { store, name, isStriped } = replicas.sets;
    this.context = context;
    this.replicas = replicas;
    this.streams = store.map(({ placementGroupsPerHost }, set) =>
      placementGroupsPerHost && isStriped[set]
        ? context.engine.stream(`${name[set]}|placement groups`)
        : undefined,
    );
  }

  /** Call this after each change of `set`. It draws only for the groups that the change has put at risk. */
  isLost(set: number): boolean {
    const { sets, survivedLosses, degraded, state, hostOf } = this.replicas;
    const survived = survivedLosses[set];
    const stream = this.streams[set];
    survivedLosses[set] = 0;
    if (!this.replicas.mayBeLost(set)) return false;
    if (stream === undefined) return true;
    const hostsWith = (...states: number[]): number[] =>
      degraded
        .between(sets.firstReplica[set], sets.firstReplica[set + 1])
        .flatMap((replica) => (states.includes(state[replica]) ? hostOf[replica] : []));
    const lost = hostsWith(REPLICA_EMPTY, REPLICA_STALE);
    const expected = expectedGroupsOn(
      sets.store[set],
      lost,
      sets.fatalLosses[set],
      hostsWith(REPLICA_ABSENT),
    );
    if (
      expected > survived &&
      sample(exponential(1), this.context.engine.streams, stream) < expected - survived
    )
      return true;
    survivedLosses[set] = expected;
    return false;
  }
}

/**
 * Returns an upper estimate of the placement groups that have `shared` replicas on the hosts `lost`. It sums,
 * over each subset of that size, the chance that a group uses all its hosts. The hosts `out` hold no data.
 */
export function expectedGroupsOn(
  store: ReplicatedDatastore,
  lost: readonly number[],
  shared: number,
  out: readonly number[] = [],
): number {
  const { placeOfHost, places, copiesPerPlace = 1, innerPlaceOfHost, placementGroupsPerHost = 0 } = store;
  const { copies } = replicaCounts(store);
  const hostsIn = new Int32Array(places);
  for (const place of placeOfHost) if (place >= 0) hostsIn[place]++;
  for (const host of out) hostsIn[placeOfHost[host]]--;
  const hosts = hostsIn.reduce((sum, count) => sum + count);
  // Element n is the sum over the subsets of n hosts, in the places that the loop has visited.
  const sums = new Float64Array(shared + 1).fill(1, 0, 1);
  for (const [place, { length }] of groupByKey(lost, (host) => placeOfHost[host])) {
    const size = hostsIn[place];
    const chance = Math.max(copies / hosts, (copiesPerPlace > 1 ? copiesPerPlace : copies / places) / size);
    const before = sums.slice();
    let independent = 1;
    for (let taken = 1; taken <= Math.min(length, copiesPerPlace); taken++) {
      independent *= (chance * (length - taken + 1)) / taken;
      const weight = independent * (innerPlaceOfHost ? 1 : withoutReplacement(taken, copiesPerPlace, size));
      for (let n = taken; n <= shared; n++) sums[n] += weight * before[n - taken];
    }
  }
  // Unequal places count as fewer places of the largest size, which raises the estimate.
  const equalPlaces = hosts / hostsIn.reduce((most, count) => Math.max(most, count));
  const correction = copiesPerPlace > 1 ? 1 : withoutReplacement(shared, copies, equalPlaces);
  return ((placementGroupsPerHost * (hosts + out.length)) / copies) * sums[shared] * correction;
}

/** Returns the chance that `draws` of `size` items include `given` ones, relative to independent choices. */
function withoutReplacement(given: number, draws: number, size: number): number {
  let ratio = 1;
  for (let i = 1; i < given; i++) ratio *= (1 - i / draws) / (1 - i / Math.max(draws, size));
  return ratio;
}
