/**
 * The number of parameter samples (draws of all uncertain parameters) in a run. Each sample is used by two
 * consecutive replications in turn, which splits its replications into two halves: the even and the odd ones.
 * Variance between the halves of a sample is sampling error (aleatory), and excess variance between samples
 * is parameter uncertainty (epistemic).
 */
export const PARAMETER_SAMPLES = 100;

/**
 * The total number of replication subsets ("halves"): the replications of each parameter sample are split in
 * two. This many consecutive replications put exactly one in each half.
 */
export const HALVES = 2 * PARAMETER_SAMPLES;

/**
 * Returns the index of the parameter sample (the draw of all uncertain parameters) that `replication` uses.
 */
export function parameterSampleOf(replication: number): number {
  return Math.floor(replication / 2) % PARAMETER_SAMPLES;
}

/**
 * Splits the replications of each parameter sample into two halves, and returns the mean of `values` (one per
 * replication) in every half. Halves without replications are omitted.
 */
export function byHalf(values: Float64Array): Float64Array {
  const sums = new Float64Array(HALVES);
  for (let i = 0; i < values.length; i++) sums[i % HALVES] += values[i];
  return meansOfHalves(sums, values.length);
}

/**
 * Returns the mean over each half of each parameter sample's replications, given the `sums` over those halves
 * and the run's total number of `replications`.
 */
export function meansOfHalves(sums: Float64Array, replications: number): Float64Array {
  return sums.subarray(0, replications).map((sum, half) => sum / Math.ceil((replications - half) / HALVES));
}

/**
 * Splits the replications of each parameter sample into two halves, and returns the indices of the rows in
 * every half. `from` holds each row's replication number.
 */
export function rowsByHalf(from: Float64Array, replications: number): number[][] {
  const rows = Array.from({ length: Math.min(HALVES, replications) }, (): number[] => []);
  for (let row = 0; row < from.length; row++) rows[from[row] % HALVES].push(row);
  return rows;
}
