/** What DRS makes of uneven loads: how urgent moves are, and what one is good for. */

/** Deviation of one step of the threshold, with one host. */
const STEP = 0.1;
/** So that a deviation at the edge of a step is not taken for the next one. */
const ROUNDING = 1e-9;

/**
 * The standard deviation of loads up to which no moves are made. Their priority, 1 (most urgent) to 5, is 6 - ceil(deviation / 0.1 *
 * sqrt(hosts)), VMware's old measure (KB 1007485, retold at vbrownbag.com, 2010/06), and has to be at most the threshold: at 3 that
 * takes a deviation above 0.2 / sqrt(hosts). At 1 only rules are looked after.
 */
export function toleratedDeviation(threshold: number, hosts: number): number {
  return threshold <= 1 ? Infinity : ((5 - threshold + ROUNDING) * STEP) / Math.sqrt(hosts);
}

/**
 * What a move is good for: by how much it lowers contention, in cores. Waiting for CPU is taken to grow with the load
 * of a host, so a host's total is demand^2 / (2 cores); moving d cores from load Ls to load Lt lowers the sum by
 * d (Ls - Lt) - d^2 / 2 (1/Cs + 1/Ct).
 */
export function gainOf(
  demand: number,
  loadFrom: number,
  coresFrom: number,
  loadTo: number,
  coresTo: number,
): number {
  return demand * (loadFrom - loadTo) - ((demand * demand) / 2) * (1 / coresFrom + 1 / coresTo);
}
