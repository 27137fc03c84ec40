/**
 * Propagates the uncertainty of assumed values to the downtime, like the uncertainty analysis of a fault
 * tree. The downtime is a sum of products of those values, so it can be recomputed for other values without
 * simulating again.
 */
import { shuffledIndexes } from "../sensitivity/latin-hypercube.ts";
import { type CompetingDurations, meanOfShorterDuration } from "./race.ts";

/** A scenario setting whose value is an assumption, together with its plausible range. */
export interface AssumedSetting {
  /** The path of the setting in the scenario. */
  readonly name: string;
  /**
   * The numeric ID of the assumption behind this setting. Settings that share an assumption are fully
   * correlated.
   */
  readonly assumption: number;
  /** The true value is within this factor of the assumed one with 90% probability. */
  readonly errorFactor: number;
  /** True for a failure rate, and false for a duration or a probability. */
  readonly isRate: boolean;
  /** The assumed value, if it is a probability. The error factor then applies to its odds. */
  readonly chance?: number;
  /**
   * True if the scenario sets `siteFactors`, the site-wide multipliers that `calibrate` estimates. This
   * setting's value then gets no additional site-wide error.
   */
  readonly isCalibrated?: true;
}

/**
 * A linear dependence of a frequency or duration on assumed settings. Each entry gives the share of the
 * quantity that is proportional to one setting, and the remainder is constant.
 */
type Proportions = readonly { readonly setting: number; readonly share: number }[];

/** How a frequency or duration depends on assumed settings. */
export type SettingDependence = Proportions | CompetingDurations;

/**
 * Returns the factor by which a frequency or duration changes if each setting is multiplied by
 * `multiplierOf(setting)`.
 */
function scaleOf(dependence: SettingDependence, multiplierOf: (setting: number) => number): number {
  if ("rivals" in dependence)
    return meanOfShorterDuration(dependence, multiplierOf) / meanOfShorterDuration(dependence, () => 1);
  let scale = 1;
  for (const { setting, share } of dependence) scale += share * (multiplierOf(setting) - 1);
  return scale;
}

/**
 * Returns the share of a frequency or duration that is due to each setting. A setting's share is the fraction
 * that would vanish if the setting were zero.
 */
export function sharesDueToSettings(dependence: SettingDependence): Proportions {
  if (!("rivals" in dependence)) return dependence;
  return dependence.rivals
    .flat()
    .filter(({ setting }) => setting >= 0)
    .map(({ setting }) => ({
      setting,
      share: 1 - scaleOf(dependence, (each) => (each === setting ? 0 : 1)),
    }));
}

/**
 * One term of the sum that makes up a service's downtime. `factors` holds indexes into
 * `DowntimeFormula.dependences` and may repeat an index. When settings change, `downtime` is multiplied by
 * the relative change of each of those dependences.
 */
export interface DowntimeTerm {
  readonly downtime: number;
  readonly factors: readonly number[];
  /** The sampling variance of `downtime`, assuming that the term's outages arrive as a Poisson process. */
  readonly variance?: number;
}

/** The downtime of one service as a function of assumed settings. */
export interface DowntimeFormula {
  readonly settings: readonly AssumedSetting[];
  readonly dependences: readonly SettingDependence[];
  readonly terms: readonly DowntimeTerm[];
}

/** The effect of one assumption on the downtime. */
export interface AssumptionEffect {
  /**
   * The path of the setting on which the most downtime depends, among the settings that share this
   * assumption.
   */
  readonly name: string;
  /** The share of the downtime that would vanish if the assumed value were zero. */
  readonly share: number;
  /**
   * `low` and `high` are the factors by which the downtime changes if the assumed value is at the lower and
   * upper end of its plausible range.
   */
  readonly low: number;
  readonly high: number;
}

/**
 * Returns the sampled errors of an assumed `value` as multipliers, one for each joint sample (one draw of all
 * assumptions). For a probability, the multiplier applies to its odds.
 */
export type AssumptionErrorSampler = (value: AssumedSetting) => Float64Array;

/**
 * The number of values sampled for each assumption. The assumption's distribution is divided into this many
 * equally likely strata, and each value is the midpoint of one.
 */
export const STRATA_PER_ASSUMPTION = 200;
/**
 * The number of joint samples, each of which draws a value for every assumption. It is a multiple of the
 * number of strata, so that each stratum occurs equally often.
 */
const SAMPLES = 20 * STRATA_PER_ASSUMPTION;

/**
 * Returns one value per joint sample of the assumptions. Each value in `strata` occurs equally often, in a
 * random order that is drawn with `uniform`.
 */
export function stratifiedAssumptionSample(strata: Float64Array, uniform: () => number): Float64Array {
  return Float64Array.from(
    shuffledIndexes(SAMPLES, uniform),
    (sample) => strata[sample % STRATA_PER_ASSUMPTION],
  );
}

/** Returns the share of the downtime that would vanish if all assumed values were zero. */
export function downtimeShareOfAssumptions(response: DowntimeFormula): number {
  return Math.max(0, 1 - ratioAt(response, () => 0));
}

/**
 * Returns the effect of each assumption that affects the downtime, sorted by `high` - `low`, largest first.
 */
export function assumptionEffects(response: DowntimeFormula): AssumptionEffect[] {
  const { settings, dependences, terms } = response;
  const governed = new Map<number, number>();
  for (const { downtime, factors } of terms)
    for (const { setting, share } of factors.flatMap((factor) => sharesDueToSettings(dependences[factor])))
      governed.set(setting, (governed.get(setting) ?? 0) + share * downtime);
  const leading = new Map<number, AssumedSetting>();
  for (const [setting] of [...governed].sort(([a, first], [b, second]) => second - first || a - b))
    if (!leading.has(settings[setting].assumption))
      leading.set(settings[setting].assumption, settings[setting]);
  return [...leading.values()]
    .map(({ name, assumption, errorFactor }) => {
      const at = (error: number): number =>
        ratioAt(response, (value) => (value.assumption === assumption ? multiplier(value, error) : 1));
      return { name, share: Math.max(0, 1 - at(0)), low: at(1 / errorFactor), high: at(errorFactor) };
    })
    .sort((a, b) => b.high - b.low - (a.high - a.low));
}

/**
 * Returns the range in which the downtime lies with probability `confidence`. The bounds are multiples of the
 * downtime at the assumed values, and the range always includes 1.
 */
export function plausibleDowntimeRange(
  response: DowntimeFormula,
  errorsOf: AssumptionErrorSampler,
  confidence: number,
): { readonly low: number; readonly high: number } {
  const ratios = sampledToAssumedDowntimeRatios(response, errorsOf);
  // Take each bound as the mean of the two sorted samples on either side of its quantile. With a single
  // assumption, this approximation is exact to second order.
  const tail = Math.max(1, Math.round(((1 - confidence) / 2) * SAMPLES));
  const around = (rank: number): number => (ratios[rank - 1] + ratios[rank]) / 2;
  return { low: Math.min(1, around(tail)), high: Math.max(1, around(SAMPLES - tail)) };
}

/**
 * Returns one ratio for each joint sample of the errors in the assumed values: the downtime with those
 * errors, divided by the downtime without them. The ratios are sorted in ascending order.
 */
export function sampledToAssumedDowntimeRatios(
  response: DowntimeFormula,
  errorsOf: AssumptionErrorSampler,
): Float64Array {
  const total = totalTermDowntime(response.terms);
  const shares = response.terms.map((term) => ({ ...term, downtime: term.downtime / total }));
  return downtimeTermSampler(response, errorsOf)(shares).sort();
}

/** `rateFactorForDowntimeRatio` searches for a factor between 1 / `RATE_FACTOR_MAX` and `RATE_FACTOR_MAX`. */
const RATE_FACTOR_MAX = 1e6;

/**
 * Returns the factor on the assumed values that makes the downtime `ratio` times as large. The factor applies
 * to every assumed rate, and to the odds of every assumed probability. Returns undefined if the factor is
 * outside the range that `RATE_FACTOR_MAX` sets.
 */
export function rateFactorForDowntimeRatio(response: DowntimeFormula, ratio: number): number | undefined {
  const exceeds = (factor: number): boolean =>
    ratioAt(response, (value) =>
      value.isRate || value.chance !== undefined ? multiplier(value, factor) : 1,
    ) > ratio;
  let [low, high] = [1 / RATE_FACTOR_MAX, RATE_FACTOR_MAX];
  if (exceeds(low) || !exceeds(high)) return undefined;
  while (high > 1.001 * low) {
    const middle = Math.sqrt(low * high);
    [low, high] = exceeds(middle) ? [low, middle] : [middle, high];
  }
  return low;
}

/** Returns the sum of the downtime `terms` in each joint sample (one draw of all assumptions). */
export type DowntimeTermSampler = (terms: readonly DowntimeTerm[]) => Float64Array;

/**
 * Returns a function that evaluates a sum of downtime terms in every joint sample of the assumptions. The
 * samples of each `SettingDependence` are computed once and cached.
 */
export function downtimeTermSampler(
  { settings, dependences }: Omit<DowntimeFormula, "terms">,
  errorsOf: AssumptionErrorSampler,
): DowntimeTermSampler {
  const sampled = new Map<number, Float64Array>();
  const samplesOf = (factor: number): Float64Array => {
    let samples = sampled.get(factor);
    if (samples !== undefined) return samples;
    const dependence = dependences[factor];
    samples = new Float64Array(SAMPLES).fill(1);
    if ("rivals" in dependence) {
      const errors = new Map(
        sharesDueToSettings(dependence).map(({ setting }) => [setting, errorsOf(settings[setting])]),
      );
      for (let i = 0; i < SAMPLES; i++)
        samples[i] = scaleOf(dependence, (setting) => errors.get(setting)![i]);
    } else
      for (const { setting, share } of dependence) {
        const value = settings[setting];
        const errors = errorsOf(value);
        for (let i = 0; i < SAMPLES; i++) samples[i] += share * (multiplier(value, errors[i]) - 1);
      }
    sampled.set(factor, samples);
    return samples;
  };
  return (terms) => {
    const sums = new Float64Array(SAMPLES);
    const product = new Float64Array(SAMPLES);
    for (const { downtime, factors } of terms) {
      product.fill(downtime);
      for (const factor of factors) multiplyBy(product, samplesOf(factor));
      addTo(sums, product);
    }
    return sums;
  };
}

function multiplyBy(values: Float64Array, factors: Float64Array): void {
  for (let i = 0; i < values.length; i++) values[i] *= factors[i];
}

function addTo(sums: Float64Array, values: Float64Array): void {
  for (let i = 0; i < sums.length; i++) sums[i] += values[i];
}

/** Returns the factor by which the probability `share` changes if its odds are multiplied by `error`. */
export function probabilityFactorFromOdds(share: number, error: number): number {
  return error === 0 ? 0 : 1 / ((1 - share) / error + share);
}

function multiplier({ chance }: AssumedSetting, error: number): number {
  return chance === undefined ? error : probabilityFactorFromOdds(chance, error);
}

/**
 * Returns the factor by which the downtime changes if each assumed setting is multiplied by
 * `multiplierOf(setting)`.
 */
function ratioAt(
  { settings, dependences, terms }: DowntimeFormula,
  multiplierOf: (value: AssumedSetting) => number,
): number {
  let sum = 0;
  for (const { downtime, factors } of terms) {
    let product = downtime;
    for (const factor of factors)
      product *= scaleOf(dependences[factor], (setting) => multiplierOf(settings[setting]));
    sum += product;
  }
  return sum / totalTermDowntime(terms);
}

export function totalTermDowntime(terms: readonly DowntimeTerm[]): number {
  return terms.reduce((sum, { downtime }) => sum + downtime, 0);
}
