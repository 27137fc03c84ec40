/**
 * Where inputs are not known, a run plays a hundred worlds, each with values of its own for them. Replications take turns, two in each
 * world: what differs between the two halves of a world is luck, what differs more between worlds is doubt.
 */
export const WORLDS = 100;

/** So many replications play each half of each world once. */
export const HALVES = 2 * WORLDS;

export function worldOf(replication: number): number {
  return Math.floor(replication / 2) % WORLDS;
}

/** Of values by replication the means by half, as far as halves were played. */
export function byHalf(values: Float64Array): Float64Array {
  const sums = new Float64Array(HALVES);
  for (let i = 0; i < values.length; i++) sums[i % HALVES] += values[i];
  return meansOfHalves(sums, values.length);
}

/** The same from their sums in so many replications. */
export function meansOfHalves(sums: Float64Array, replications: number): Float64Array {
  return sums.subarray(0, replications).map((sum, half) => sum / Math.ceil((replications - half) / HALVES));
}

/** Of rows, given by the replication that each is from: the numbers of those in each half. */
export function rowsByHalf(from: Float64Array, replications: number): number[][] {
  const rows = Array.from({ length: Math.min(HALVES, replications) }, (): number[] => []);
  for (let row = 0; row < from.length; row++) rows[from[row] % HALVES].push(row);
  return rows;
}
