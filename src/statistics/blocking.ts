/**
 * Corrects for episodes not arriving as a Poisson process, which matters if repairs are slow. An episode
 * prevents (blocks) the next one while it lasts. Episodes are therefore spread over periods, such as years,
 * more evenly than independent arrivals would be. The correction is of first order in the share of time that
 * is blocked.
 */
import type { ImportanceSampledEpisodes } from "./periods.ts";

/**
 * The threshold, as a share of one period, below which blocking is ignored. Both the mean time blocked per
 * episode and the total time blocked per period must be below it.
 */
const NEGLIGIBLE = 0.002;

/**
 * The largest share of time that the correction treats as blocked. A larger share would give negative
 * probabilities, so it is scaled down to this value.
 */
const SHARE_MAX = 0.1;

/**
 * The relative error of the correction is estimated as this factor times the blocked share of the time. The
 * error comes from the omitted higher-order terms.
 */
const ERROR_PER_SHARE = 3;

/**
 * Returns `episodes` with the correction for blocking, or unchanged if blocking is negligible. Episode i
 * prevents other episodes from starting for the time `lengths[i]` + `tail`. `periods` is the total observed
 * time. All times are measured in periods, such as years.
 */
export function withBlockingCorrection(
  episodes: ImportanceSampledEpisodes,
  lengths: Float64Array,
  tail: number,
  periods: number,
): ImportanceSampledEpisodes {
  const { weights } = episodes;
  // With time t measured as a fraction of a period, two random times in the period are less than t apart with
  // probability 2 t - t^2. `halfChance` returns half of that probability.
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
