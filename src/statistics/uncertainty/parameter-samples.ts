/**
 * The number of parameter samples (draws of all uncertain parameters) in a run. Replications 0 and 1 use the
 * first sample, 2 and 3 the second, and so on cyclically. A sample's even and odd replications form its two
 * halves. Variance between those halves is sampling error (aleatory), and any further variance between
 * samples is parameter uncertainty (epistemic).
 */
export const PARAMETER_SAMPLE_COUNT = 100;

/**
 * The number of subsets into which a run's replications are divided: two ("halves") for each draw of the
 * uncertain parameters. Any `PARAMETER_SAMPLE_HALF_COUNT` consecutive replications include exactly one from
 * each subset.
 */
export const PARAMETER_SAMPLE_HALF_COUNT = 2 * PARAMETER_SAMPLE_COUNT;

/**
 * Returns the index of the parameter sample (the draw of all uncertain parameters) that `replication` uses.
 */
export function parameterSampleIndexOf(replication: number): number {
  return Math.floor(replication / 2) % PARAMETER_SAMPLE_COUNT;
}

/**
 * Splits the replications that share a parameter sample (one draw of all uncertain parameters) into two
 * halves, and returns the mean of `values` in each half. `values` has one entry per replication. Empty halves
 * are omitted.
 */
export function meansByParameterSampleHalf(values: Float64Array): Float64Array {
  const sums = new Float64Array(PARAMETER_SAMPLE_HALF_COUNT);
  for (let i = 0; i < values.length; i++) sums[i % PARAMETER_SAMPLE_HALF_COUNT] += values[i];
  return sampleHalfMeansFromSums(sums, values.length);
}

/**
 * Converts `sums`, one per subset of replications, to means. Each draw of the uncertain parameters has two
 * subsets ("halves"): its even and its odd replications. `replications` is the run's total count.
 */
export function sampleHalfMeansFromSums(sums: Float64Array, replications: number): Float64Array {
  return sums
    .subarray(0, replications)
    .map((sum, half) => sum / Math.ceil((replications - half) / PARAMETER_SAMPLE_HALF_COUNT));
}

/**
 * Returns the indexes of the table rows that belong to each half of each parameter sample. A sample's two
 * halves are its even and its odd replications. `from` holds each row's replication number.
 */
export function rowsByParameterSampleHalf(from: Float64Array, replications: number): number[][] {
  const rows = Array.from(
    { length: Math.min(PARAMETER_SAMPLE_HALF_COUNT, replications) },
    (): number[] => [],
  );
  for (let row = 0; row < from.length; row++) rows[from[row] % PARAMETER_SAMPLE_HALF_COUNT].push(row);
  return rows;
}
