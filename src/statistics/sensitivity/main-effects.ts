/**
 * First-order analysis of variance (ANOVA) on a full factorial grid. A parameter's main effect is the share
 * of the variance between grid points that it explains alone, with all its values equally likely. The
 * remainder is due to interactions.
 */

import type { Interval } from "../interval.ts";
import { sumBy } from "../sum.ts";
import {
  bootstrapSensitivityIntervals,
  type ReplicationGroupMeans,
  shareIfAboveNoise,
  unbiasedDifferenceProduct,
} from "./noisy-output.ts";

/**
 * Returns each sweep parameter's share of the variance between grid points, or NaN unless they clearly
 * differ. `levels[point][parameter]` is the index of the parameter's value at that point, and every
 * combination must occur once. The intervals cover only simulation noise, because the grid points are fixed
 * rather than random.
 */
export function mainEffectVarianceShares(
  levels: readonly (readonly number[])[],
  outputs: readonly ReplicationGroupMeans[],
  counts: Float64Array,
  confidence: number,
  uniform: () => number,
): Interval[] {
  const center = meanOf(outputs);
  const parameters = levels[0].map((_, parameter) => meansByLevel(levels, outputs, parameter));
  const shares = (_: Float64Array, groups: Float64Array) => {
    const spread = (means: readonly ReplicationGroupMeans[]) =>
      sumBy(means, (output) => unbiasedDifferenceProduct(output, center, output, center, groups)) /
      means.length;
    const totalVariance = spread(outputs);
    return parameters.map((means) => [totalVariance > 0 ? spread(means) / totalVariance : Number.NaN]);
  };
  return bootstrapSensitivityIntervals(
    1,
    counts,
    shares,
    [Number.NEGATIVE_INFINITY],
    confidence,
    uniform,
  ).map(([interval]) => ({
    ...shareIfAboveNoise(interval),
    observations: outputs.length,
    method: "bootstrap of replications with Student t",
  }));
}

function meansByLevel(
  levels: readonly (readonly number[])[],
  outputs: readonly ReplicationGroupMeans[],
  parameter: number,
): ReplicationGroupMeans[] {
  const count = Math.max(...levels.map((point) => point[parameter])) + 1;
  return Array.from({ length: count }, (_, level) =>
    meanOf(outputs.filter((_, point) => levels[point][parameter] === level)),
  );
}

function meanOf(outputs: readonly ReplicationGroupMeans[]): ReplicationGroupMeans {
  return outputs[0].map((_, group) => sumBy(outputs, (output) => output[group]) / outputs.length);
}
