/** The formulas of the VMware DRS model: how much load imbalance is tolerated, and how much a move gains. */

/**
 * DRS tolerates a certain difference between a host's load and the mean load. That difference shrinks by this
 * amount each time the DRS migration threshold rises by 1.
 */
const STEP = 0.1;
/**
 * The largest cluster size, in hosts, for which VMware published its formula. The formula dates from vSphere
 * 4. Beyond that size, the tolerated standard deviation is assumed to stay constant. It would otherwise fall
 * below the normal variation of demand, and DRS would migrate without end.
 */
export const DRS_FORMULA_MAX_HOSTS = 32;
/**
 * A tolerance for rounding errors, so that a load imbalance exactly at the limit of a DRS migration threshold
 * does not trigger a migration.
 */
const ROUNDING = 1e-9;

/**
 * Returns the standard deviation of host loads up to which DRS makes no moves. VMware's older formula (KB
 * 1007485, as quoted on vbrownbag.com, 2010/06) gives a move the priority
 * 6 - ceil(deviation / 0.1 * sqrt(hosts)),
 * which ranges from 1 (most urgent) to 5. DRS makes the move if that priority does not exceed `threshold`.
 * Threshold 3 therefore acts above a deviation of 0.2 / sqrt(hosts), and threshold 1 only repairs rule
 * violations.
 */
export function toleratedDeviation(threshold: number, hosts: number): number {
  return toleratedDistanceFromMean(threshold) / Math.sqrt(Math.min(hosts, DRS_FORMULA_MAX_HOSTS));
}

/**
 * Returns how far the load of a single host may be from the mean load before DRS acts. VMware's formula
 * implies this limit for any number of hosts. The limit therefore needs a separate check only in clusters
 * larger than `DRS_FORMULA_MAX_HOSTS`, where that formula is no longer used.
 */
export function toleratedDistanceFromMean(threshold: number): number {
  return threshold <= 1 ? Infinity : (5 - threshold + ROUNDING) * STEP;
}

/**
 * The tolerated differences in usage between two hosts, for DRS migration thresholds 1 to 5
 * (frankdenneman.nl, 2019/10/30).
 */
const PAIR_GAPS = [Infinity, 0.3, 0.2, 0.1, 0.05];

/** Returns the difference in CPU or memory usage between two hosts that DRS tolerates since vSphere 6.5. */
export function toleratedHostUsageDifference(threshold: number): number {
  return PAIR_GAPS[threshold - 1] + ROUNDING;
}

/**
 * Returns how much a migration lowers CPU contention, in cores. A host's load L is its total CPU demand
 * divided by its number of cores C. Waiting for CPU is assumed to grow with load, so the host's contention is
 * C * L^2 / 2. Moving an instance that uses d cores (`demand`) from a source s to a target t then gains:
 * d * (Ls - Lt) - (d^2 / 2) * (1/Cs + 1/Ct)
 */
export function contentionGainOfMove(
  demand: number,
  loadFrom: number,
  coresFrom: number,
  loadTo: number,
  coresTo: number,
): number {
  return demand * (loadFrom - loadTo) - ((demand * demand) / 2) * (1 / coresFrom + 1 / coresTo);
}
