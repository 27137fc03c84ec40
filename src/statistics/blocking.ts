/**
 * Corrects the assumption that episodes arrive as a Poisson process, which fails if repairs are slow. An
 * episode prevents (blocks) the next one while it lasts, so episodes are spread more evenly over periods,
 * such as years, than independent arrivals. The correction is of first order in the blocked share of the
 * time.
 */
import type { ImportanceSampledEpisodes } from "./periods.ts";

/**
 * Blocking is ignored if the mean time blocked per episode and the total time blocked per period are both
 * below this share of a period.
 */
const NEGLIGIBLE = 0.002;

/**
 * The largest blocked share of the time that the correction uses. A larger share is scaled down to this
 * value, because it would give negative probabilities.
 */
const SHARE_MAX = 0.1;

/**
 * The relative error of the correction is estimated as this factor times the blocked share of the time. The
 * error comes from the omitted higher-order terms.
 */
const ERROR_PER_SHARE = 3;

/**
 * Returns `episodes` with the correction for their dead time, during which no other episode can start, or
 * unchanged if that time is negligible. Episode i has the dead time `lengths[i]` + `tail`. These times and
 * the total observed time, `periods`, are measured in periods, such as years.
 */
export function withDeadTimeCorrection(
  episodes: ImportanceSampledEpisodes,
  lengths: Float64Array,
  tail: number,
  periods: number,
): ImportanceSampledEpisodes {
  const { weights } = episodes;
  // Two random times in a period are less than t apart with probability 2 t - t^2. `halfChance` returns half
  // of that probability.
  const halfChance = (time: number): number => time * (1 - time / 2);
  const blocked = lengths.map((length) => halfChance(Math.min(1, length + tail)));
  const count = weights.reduce((sum, weight) => sum + weight, 0);
  const share = weightedSum(weights, blocked) / periods;
  const mean = (share * periods) / count;
  if (!(share > 0 && Math.max(share, mean) >= NEGLIGIBLE)) return episodes;
  const doubt = Math.min(1, tail / mean / 2 + ERROR_PER_SHARE * share);
  const scale = Math.min(1, SHARE_MAX / share);
  return { ...episodes, blocking: { lengths: blocked.map((length) => scale * length), doubt } };
}

/**
 * Returns the share of the observed time in which `episodes` block new episodes. It is 0 if blocking is
 * negligible, and at most `SHARE_MAX`.
 */
export function shareOfTimeBlockedByEpisodes(
  { weights, blocking }: ImportanceSampledEpisodes,
  periods: number,
): number {
  return blocking === undefined ? 0 : weightedSum(weights, blocking.lengths) / periods;
}

function weightedSum(weights: Float64Array, values: Float64Array): number {
  return weights.reduce((sum, weight, i) => sum + weight * values[i], 0);
}
