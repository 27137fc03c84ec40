/** Large Ceph clusters in three rooms, whose downtime is known exactly, with and without room to rebuild. */
import { fixed } from "../../../src/kernel/distributions.ts";

const YEAR = 8760 * 3600;
const REBUILD_DELAY = 600;
const REPAIR = 24 * 3600;

/**
 * The VM runs on a host that never fails. Its disk is so small that a rebuild takes no time, and with
 * `hasRoom` false, the disks of the storage hosts are full. Its size counts as assumed, so that it stalls
 * whenever any data is blocked. `mtbf` is in years.
 */
export function cephCluster({ hosts, hasRoom, mtbf = 20 }) {
  const text = `
gaps: {missing-disk-sizes: accepted}
domains: {room: {count: 3, failures: none}}
clusters:
  c:
    platform: openstack
    management: none
    spare: 0
    diskTimeout: never
    storage: {ceph: {apart: room, monitors: none, pause: 0s, rebuildDelay: ${REBUILD_DELAY}s, crushLocations: false}}
    hosts:
      osd:
        count: ${hosts}
        in: room
        start: 0s
        disk: ${hasRoom ? "1TB" : "1MB"}
        failures: {from: none, board: {mtbf: ${mtbf}y, repair: {exponential: ${REPAIR}s}}}
      compute: {disk: 0B, failures: none}
    instances: {vm: {in: compute, disk: ${hasRoom ? 1 : hosts / 3}MB, failures: none}}
services: {s: {needs: vm, objective: 99.99%}}`;
  // A host lacks its data until its repair or, with room, until the delay has passed.
  const lacking = hasRoom ? REPAIR * (1 - Math.exp(-REBUILD_DELAY / REPAIR)) : REPAIR;
  const ofRoom = 1 - (1 - lacking / (mtbf * YEAR + REPAIR)) ** (hosts / 3);
  // A loss in the third room leaves nothing to copy from, until one of the last two hosts returns. The first
  // has missed writes. Further failures during that wait are neglected.
  const thirdLosses = (hosts / mtbf) * ofRoom ** 2;
  const withoutSource = hasRoom ? (thirdLosses * REPAIR) / 2 : 0;
  return { text, exact: YEAR * (3 * ofRoom ** 2 - 2 * ofRoom ** 3) + withoutSource };
}

/** Lets a host that returns catch up at once, as the exact value assumes. */
export const withInstantCatchUp = (model) => ({
  ...model,
  stores: model.stores.map((store) => ({
    ...store,
    resync: fixed(0),
    peering: fixed(0),
    backfillAfter: Infinity,
  })),
});
