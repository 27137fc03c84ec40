/** The conditions under which Ceph does not rebuild a lost host: full disks, and the loss of a location. */
import { NONE } from "../../../kernel/none.ts";
import { replicaCounts } from "../../../model/datastores.ts";
import type { Model } from "../../../model/model.ts";
import type { StorageReplicaTracker } from "./replicas.ts";

/** The tolerance for rounding errors in a sum of copies. */
const ROUNDING = 1e-9;

/** Returns whether the disks of the reachable hosts can take all copies of the striped data set `set`. */
export function fitsOnReachableHosts(
  { hosts }: Model,
  { sets, hostOf, isReachable }: StorageReplicaTracker,
  set: number,
): boolean {
  const { rebuildFillMax = 0, places, copiesPerPlace = 1 } = sets.store[set];
  if (rebuildFillMax === 0 || sets.bytes[set] === 0) return true;
  const { copies } = replicaCounts(sets.store[set]);
  const space = new Float64Array(places);
  for (let replica = sets.firstReplica[set]; replica < sets.firstReplica[set + 1]; replica++)
    if (isReachable[hostOf[replica]] === 1)
      space[sets.slotOf[replica]] += rebuildFillMax * (hosts[hostOf[replica]].disk ?? Infinity);
  const bytesPerCopy = sets.bytes[set] / copies;
  const fitting = space.reduce((sum, bytes) => sum + Math.min(copiesPerPlace, bytes / bytesPerCopy), 0);
  return fitting >= copies - ROUNDING;
}

/** Returns the replicas of a data set in the location of `replica`, if the datastore waits for locations. */
export function replicasInLocationOf({ sets, hostOf }: StorageReplicaTracker, replica: number): number[] {
  const set = sets.setOf[replica];
  const { locationOfHost } = sets.store[set];
  const location = locationOfHost?.[hostOf[replica]] ?? NONE;
  const found: number[] = [];
  if (location === NONE) return found;
  for (let other = sets.firstReplica[set]; other < sets.firstReplica[set + 1]; other++)
    if (locationOfHost?.[hostOf[other]] === location) found.push(other);
  return found;
}
