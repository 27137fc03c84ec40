/** The formulas of the DRS model: above which load DRS acts, and how much a move gains and must gain. */

/** A tolerance for rounding errors, so that a load exactly at its limit does not trigger a migration. */
const ROUNDING = 1e-9;

/**
 * The host load above which DRS looks for a better host, for the migration thresholds 1 to 5
 * (frankdenneman.nl, 2020/05/08). Threshold 1 makes only mandatory moves.
 */
const LOAD_LIMITS = [Infinity, 0.7, 0.5, 0.3, 0.3];

/**
 * The multiple of its cost that a move must gain, for the same thresholds. VMware says only that higher
 * thresholds require less. The values are assumed to follow the periods over which DRS averages demand, which
 * are 40, 40, 40, 20 and 10 min.
 */
const COST_FACTORS = [1, 1, 1, 1 / 2, 1 / 4];

/**
 * The difference in usage that a move off an overloaded host needs (assumption). About so much remains
 * between the hosts in VMware's paper "Load Balancing Performance of DRS in vSphere 7.0", figures 6 to 9.
 */
export const LEAST_USAGE_GAP = 0.05 + ROUNDING;

export function loadLimitOf(threshold: number): number {
  return LOAD_LIMITS[threshold - 1] + ROUNDING;
}

export function costFactorOf(threshold: number): number {
  return COST_FACTORS[threshold - 1];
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
