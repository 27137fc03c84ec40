/**
 * Sobol sensitivity indices, with the Saltelli and Jansen estimators. For independent uniform parameters, the
 * first-order index S1 is the share of output variance that a parameter explains alone, and the total index
 * ST includes all its interactions. The design follows A. Saltelli et al., Comput. Phys. Commun. 181 (2010)
 * 259-270: two sample matrices A and B and, for each parameter, A with that column taken from B.
 */
import type { Interval } from "../interval.ts";
import { latinHypercube } from "./latin-hypercube.ts";
import {
  bootstrapSensitivityIntervals,
  type ReplicationGroupMeans,
  shareIfAboveNoise,
  unbiasedDifferenceProduct,
} from "./noisy-output.ts";

/**
 * Returns the number of designs per base sample of a Saltelli design: one from each of the two sample
 * matrices, plus one for each parameter.
 */
export function sobolPointsPerSample(parameters: number): number {
  return parameters + 2;
}

/**
 * Returns the points of a Saltelli design in [0, 1)^parameters. Each base sample contributes its row of
 * matrix A, its row of matrix B, and the row of A with each column in turn taken from B. A and B together
 * form a Latin hypercube. `uniform` must return numbers in [0, 1).
 */
export function sobolDesign(samples: number, parameters: number, uniform: () => number): Float64Array[] {
  return latinHypercube(samples, 2 * parameters, uniform).flatMap((both) => {
    const a = both.slice(0, parameters);
    const b = both.slice(parameters);
    const mixed = Array.from(b, (value, parameter) => a.with(parameter, value));
    return [a, b, ...mixed];
  });
}

/**
 * One parameter's Sobol indices: the share of output variance that it explains alone (`first`), and the share
 * including all its interactions (`total`).
 */
export interface SobolIndices {
  readonly first: Interval;
  readonly total: Interval;
}

/**
 * Returns each parameter's Sobol indices from the `outputs` at the points of `sobolDesign`. The first-order
 * index S1 uses Saltelli's 2010 estimator, and the total index ST uses Jansen's.
 *
 * Squaring a noisy output difference would inflate the variances behind the indices. Instead, the difference
 * is measured in two independent groups of replications, and the two measurements are multiplied.
 *
 * Estimates can fall outside [0, 1] by chance, and are NaN unless the output clearly varies. The intervals
 * cover both the random choice of points and simulation noise.
 */
export function sobolIndices(
  parameters: number,
  outputs: readonly ReplicationGroupMeans[],
  counts: Float64Array,
  confidence: number,
  uniform: () => number,
): SobolIndices[] {
  const rows = sobolPointsPerSample(parameters);
  const samples = outputs.length / rows;
  if (!(Number.isInteger(samples) && samples >= 2))
    throw new RangeError("Sobol indices need two base samples at least");
  return bootstrapSensitivityIntervals(
    samples,
    counts,
    (drawn, groups) => indices(parameters, outputs, drawn, groups),
    [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY],
    confidence,
    uniform,
  ).map(([first, total]) => ({ first: shareIfAboveNoise(first), total: shareIfAboveNoise(total) }));
}

function indices(
  parameters: number,
  outputs: readonly ReplicationGroupMeans[],
  samples: Float64Array,
  groups: Float64Array,
): number[][] {
  const rows = sobolPointsPerSample(parameters);
  const center = meanOfBoth(rows, outputs, samples, groups);
  let variance = 0;
  const first = new Float64Array(parameters);
  const total = new Float64Array(parameters);
  for (const [sample, weight] of samples.entries()) {
    if (weight === 0) continue;
    const a = outputs[sample * rows];
    const b = outputs[sample * rows + 1];
    const spread =
      unbiasedDifferenceProduct(a, center, a, center, groups) +
      unbiasedDifferenceProduct(b, center, b, center, groups);
    variance += (weight * spread) / 2;
    for (let parameter = 0; parameter < parameters; parameter++) {
      const mixed = outputs[sample * rows + 2 + parameter];
      first[parameter] += weight * unbiasedDifferenceProduct(b, center, mixed, a, groups);
      total[parameter] += (weight * unbiasedDifferenceProduct(mixed, a, mixed, a, groups)) / 2;
    }
  }
  const divided = (part: number) => (variance > 0 ? part / variance : Number.NaN);
  return Array.from(first, (part, parameter) => [divided(part), divided(total[parameter])]);
}

/**
 * Averages the outputs over all points of the Saltelli sample matrices A and B. Every point's replications
 * are divided into the same independent groups to estimate simulation noise (see `ReplicationGroupMeans`).
 * The result has one average per group.
 */
function meanOfBoth(
  rows: number,
  outputs: readonly ReplicationGroupMeans[],
  samples: Float64Array,
  groups: Float64Array,
): Float64Array {
  const sums = new Float64Array(groups.length);
  let total = 0;
  for (const [sample, weight] of samples.entries()) {
    if (weight === 0) continue;
    const a = outputs[sample * rows];
    const b = outputs[sample * rows + 1];
    for (let group = 0; group < sums.length; group++) sums[group] += weight * (a[group] + b[group]);
    total += 2 * weight;
  }
  return sums.map((sum) => sum / total);
}
