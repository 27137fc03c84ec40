/** Closed forms for the balance of a cluster, in code that is small enough to check by hand. */

/** Returns the population standard deviation of the host loads. A load is demand divided by capacity. */
export function imbalance(loads: readonly number[]): number {
  const mean = loads.reduce((sum, x) => sum + x, 0) / loads.length;
  return Math.sqrt(loads.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / loads.length);
}

/** The load in percent above which DRS acts, by threshold (frankdenneman.nl, 2020/05/08). */
export const DRS_LIMITS = { 1: Infinity, 2: 70, 3: 50, 4: 30, 5: 30 };

/**
 * Returns the moves of DRS for `count` identical instances that start on the first of `hosts` equal hosts, and
 * are cheap to move. Each adds `percent` to the load of its host. The first host sheds instances until it is
 * at the limit, or has no more than its even share.
 */
export function drsMovesFromOneHost(count, hosts, percent, threshold) {
  const kept = Math.max(Math.floor(DRS_LIMITS[threshold] / percent), Math.ceil(count / hosts));
  return Math.max(0, count - kept);
}
