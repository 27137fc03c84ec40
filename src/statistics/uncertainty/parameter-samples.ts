/**
 * The number of parameter samples (draws of all uncertain parameters) in a run. Replications cycle through
 * the samples two at a time, which splits each sample's replications into two halves. Variance between the
 * halves of a sample is sampling error (aleatory), and excess variance between samples is parameter
 * uncertainty (epistemic).
 */
export const PARAMETER_SAMPLES = 100;

/**
 * The total number of halves, two per parameter sample. This many replications cover each half exactly once.
 */
export const HALVES = 2 * PARAMETER_SAMPLES;

/** Returns the index of the parameter sample that `replication` uses. */
export function parameterSampleOf(replication: number): number {
  return Math.floor(replication / 2) % PARAMETER_SAMPLES;
}

/**
 * Returns the mean of `values` (one per replication) in each half of each parameter sample. Halves without
 * replications are omitted.
 */
export function byHalf(values: Float64Array): Float64Array {
  const sums = new Float64Array(HALVES);
  for (let i = 0; i < values.length; i++) sums[i % HALVES] += values[i];
  return meansOfHalves(sums, values.length);
}

/**
 * Returns the mean in each half of each parameter sample, given the halves' `sums` and the run's total number
 * of `replications`.
 */
export function meansOfHalves(sums: Float64Array, replications: number): Float64Array {
  return sums.subarray(0, replications).map((sum, half) => sum / Math.ceil((replications - half) / HALVES));
}

/**
 * Returns the row indices that belong to each half of each parameter sample. `from` holds each row's
 * replication.
 */
export function rowsByHalf(from: Float64Array, replications: number): number[][] {
  const rows = Array.from({ length: Math.min(HALVES, replications) }, (): number[] => []);
  for (let row = 0; row < from.length; row++) rows[from[row] % HALVES].push(row);
  return rows;
}
