/**
 * Corrects the Poisson model of episodes for slow repairs. An episode blocks the next one while it lasts, so
 * episodes are spread more evenly over the periods than independent ones. The correction is of first order
 * in the share of the time that is blocked.
 */
import type { Episodes } from "./periods.ts";

/**
 * Blocking is ignored if both the mean episode and all episodes together block less than this share of a
 * period.
 */
const NEGLIGIBLE = 0.002;

/**
 * The largest blocked share that is corrected in full. Beyond it, the correction would give negative
 * probabilities.
 */
const SHARE_MAX = 0.1;

/**
 * The relative error of the correction per unit of blocked share, which comes from the omitted higher-order
 * terms.
 */
const ERROR_PER_SHARE = 3;

/**
 * Adds to each of `episodes` its dead time, during which no other episode can start, unless that is
 * negligible. The dead time is the entry in `lengths` plus `tail`. These times and the observed time
 * `periods` are in units of one period, such as a year.
 */
export function withDeadTime(
  episodes: Episodes,
  lengths: Float64Array,
  tail: number,
  periods: number,
): Episodes {
  const { weights } = episodes;
  // `halfChance` is half the probability, 2 t - t^2, that two random times in a period are less than t apart.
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
export function blockedShare({ weights, blocking }: Episodes, periods: number): number {
  return blocking === undefined ? 0 : weightedSum(weights, blocking.lengths) / periods;
}

function weightedSum(weights: Float64Array, values: Float64Array): number {
  return weights.reduce((sum, weight, i) => sum + weight * values[i], 0);
}
