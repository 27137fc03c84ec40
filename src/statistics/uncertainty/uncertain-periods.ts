/**
 * Estimates the distribution of a single year's downtime when parameters are uncertain. A failure rate that
 * is drawn high stays high all year, so bad years are more frequent than at the mean rate. The distribution
 * is therefore computed separately for each parameter sample, and the results are averaged. Each sample's
 * replications are split into two halves to correct bias by Quenouille's jackknife.
 */
import { unavailabilityInterval } from "../availability.ts";
import { countsAtMostByGroup } from "../clustered.ts";
import type { Interval } from "../interval.ts";
import { momentsOf } from "../moments.ts";
import { complementInterval } from "../nines.ts";
import { type PeriodDowntimeData, PeriodDowntimeEstimator } from "../periods.ts";
import { meansByParameterSampleHalf, rowsByParameterSampleHalf } from "./parameter-samples.ts";
import type { ParameterUncertaintyEstimator } from "./parameter-uncertainty.ts";

/**
 * The lower end of the search for a downtime quantile, as a fraction of the largest possible downtime in a
 * period.
 */
const SEARCH_FLOOR = 1e-10;
/** The quantile search stops when its upper and lower ends are within this ratio. */
const SEARCH_RATIO = 1.001;

/**
 * Estimates the distribution of the downtime in one period, such as a year, for a model with uncertain
 * parameters. It estimates the distribution for each sampled set of parameter values, and averages the
 * results.
 */
export class UncertainPeriodDowntimeEstimator {
  readonly #data: PeriodDowntimeData;
  readonly #highest: number;
  readonly #uncertainty: ParameterUncertaintyEstimator;
  /**
   * Estimators of the distribution of downtime per period, such as a year. Each draw of the uncertain
   * parameters has two, one for each half of its replications. `#jackknifed` needs the halves to correct
   * bias.
   *
   * The estimators combine the simulated periods with rare outages found by importance sampling. Without such
   * outages there is nothing to combine, so the list is empty. `#above` then just counts the simulated
   * periods whose downtime exceeds a given level.
   */
  readonly #halves: readonly PeriodDowntimeEstimator[];
  readonly #samples: readonly PeriodDowntimeEstimator[];
  /**
   * Caches, for each downtime level, the mean share of periods that exceed it. Different quantile searches
   * try many of the same levels.
   */
  readonly #means = new Map<number, number>();

  constructor(data: PeriodDowntimeData, highest: number, uncertainty: ParameterUncertaintyEstimator) {
    this.#data = data;
    this.#highest = highest;
    this.#uncertainty = uncertainty;
    const periodsOf = (halves: number) =>
      data.episodes.amounts.length === 0
        ? []
        : splitByHalves(data, halves).map((subset) => new PeriodDowntimeEstimator(subset, highest));
    this.#halves = periodsOf(1);
    this.#samples = periodsOf(2);
  }

  upTo(level: number, confidence: number): Interval {
    return complementInterval(this.#interval(this.#above(level, "shareAt"), confidence));
  }

  quantile(probability: number, confidence: number): Interval {
    const intervalAt = (level: number) => this.#interval(this.#above(level), confidence);
    const bound = (end: "lower" | "upper") =>
      this.#lowestLevel((level) => intervalAt(level)[end] <= 1 - probability);
    const estimate = this.levelOf(probability);
    return { ...intervalAt(estimate), estimate, lower: bound("lower"), upper: bound("upper") };
  }

  /**
   * Returns the downtime that a fraction `share` of the periods do not exceed. The result is accurate to
   * within the factor `ratio`.
   */
  levelOf(share: number, ratio = SEARCH_RATIO): number {
    return this.#lowestLevel((level) => this.#meanAbove(level) <= 1 - share, ratio);
  }

  #meanAbove(level: number): number {
    const mean = this.#means.get(level) ?? momentsOf(this.#above(level)).mean;
    this.#means.set(level, mean);
    return mean;
  }

  /**
   * Returns estimates of the share of periods (such as years) with more than `level` seconds of downtime. The
   * array has two entries per draw of the uncertain parameters, one for each half of the draw's replications.
   * `method` names the `PeriodDowntimeEstimator` method to use: `shareAt` is more accurate, and `shareNear`
   * is faster for many levels.
   */
  #above(level: number, method: "shareAt" | "shareNear" = "shareNear"): Float64Array {
    const { seen, replications } = this.#data;
    const size = seen.length / replications;
    const shares =
      this.#halves.length === 0
        ? meansByParameterSampleHalf(
            Float64Array.from(countsAtMostByGroup(seen, size, level), (count) => count / size),
          )
        : this.#jackknifed((periods) => periods[method](level));
    return shares.map((share) => Math.min(1, Math.max(0, 1 - share)));
  }

  /**
   * Returns bias-corrected values of `shareOf`, which estimates a fraction of periods such as years. The
   * array has two entries per parameter sample, one for each half of the sample's replications.
   *
   * Sampling error in an outage rate inflates the estimated fraction of years with high downtime. That bias
   * doubles with half as many replications, so Quenouille's jackknife cancels it:
   * entry = 2 * (estimate from the whole sample) - (estimate from the other half)
   */
  #jackknifed(shareOf: (periods: PeriodDowntimeEstimator) => number): Float64Array {
    const samples = this.#samples.map(shareOf);
    return Float64Array.from(this.#halves, shareOf).map(
      (share, half, shares) => 2 * samples[half >> 1] - (shares[half ^ 1] ?? share),
    );
  }

  #interval(shares: Float64Array, confidence: number): Interval {
    const interval = this.#uncertainty.mean(unavailabilityInterval(shares, confidence), shares, 1);
    return { ...interval, observations: this.#data.replications };
  }

  #lowestLevel(isEnough: (level: number) => boolean, ratio = SEARCH_RATIO): number {
    if (isEnough(0)) return 0;
    let [below, above] = [SEARCH_FLOOR * this.#highest, this.#highest];
    while (above > ratio * below) {
      const level = Math.sqrt(below * above);
      if (isEnough(level)) above = level;
      else below = level;
    }
    return above;
  }
}

/**
 * Splits a run's downtime results into smaller data sets. Each parameter sample's replications form two
 * halves, and `halves` is the number of halves in one data set. A value of 2 gives one data set per sample,
 * and a value of 1 gives two data sets per sample.
 *
 * Use these data sets only for point estimates. Their outages keep the replication numbers of the whole run,
 * but confidence intervals need numbers that start at 0 in each data set.
 */
function splitByHalves(
  { seen, replications, length, episodes }: PeriodDowntimeData,
  halves: number,
): PeriodDowntimeData[] {
  const size = seen.length / replications;
  const periods = rowsByParameterSampleHalf(
    seen.map((_, period) => Math.floor(period / size)),
    replications,
  );
  const episodeRows = rowsByParameterSampleHalf(episodes.replicationOf, replications);
  return Array.from({ length: Math.ceil(periods.length / halves) }, (_, subset) => {
    const picked = (values: Float64Array, rows = episodeRows) =>
      Float64Array.from(rows.slice(subset * halves, (subset + 1) * halves).flat(), (row) => values[row]);
    const subsetSeen = picked(seen, periods);
    return {
      seen: subsetSeen,
      replications: subsetSeen.length / size,
      length,
      episodes: {
        amounts: picked(episodes.amounts),
        weights: picked(episodes.weights),
        replicationOf: picked(episodes.replicationOf),
        blocking: episodes.blocking && { lengths: picked(episodes.blocking.lengths), doubt: 0 },
      },
    };
  });
}
