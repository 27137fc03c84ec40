/**
 * Estimates the distribution of a single year's downtime under parameter uncertainty, with Quenouille's
 * jackknife. A failure rate that is drawn high stays high all year, so bad years are more frequent than at
 * the mean rate. The distribution is therefore computed separately for each half of each parameter sample's
 * replications, and the results are averaged.
 */
import { availabilityInterval } from "../availability.ts";
import { countsUpTo } from "../clustered.ts";
import type { Interval } from "../interval.ts";
import { momentsOf } from "../moments.ts";
import { complementInterval } from "../nines.ts";
import { type PeriodData, Periods } from "../periods.ts";
import { byHalf, rowsByHalf } from "./parameter-samples.ts";
import type { ParameterUncertainty } from "./parameter-uncertainty.ts";

/**
 * The lower end of the search for a downtime quantile, as a fraction of the largest possible downtime in a
 * period.
 */
const SEARCH_FLOOR = 1e-10;
/** The quantile search stops when its upper and lower ends are within this ratio. */
const SEARCH_RATIO = 1.001;

/**
 * Estimates the distribution of a single period's downtime like `Periods`, but averaged over the draws of the
 * uncertain parameters.
 */
export class UncertainPeriods {
  readonly #data: PeriodData;
  readonly #highest: number;
  readonly #uncertainty: ParameterUncertainty;
  /**
   * One estimator for each half of each parameter sample's replications. The list is empty if importance
   * sampling found no additional downtime, in which case the simulated periods are simply counted.
   */
  readonly #halves: readonly Periods[];
  readonly #samples: readonly Periods[];

  constructor(data: PeriodData, highest: number, uncertainty: ParameterUncertainty) {
    this.#data = data;
    this.#highest = highest;
    this.#uncertainty = uncertainty;
    const periodsOf = (halves: number) =>
      data.episodes.amounts.length === 0
        ? []
        : splitByHalves(data, halves).map((subset) => new Periods(subset, highest));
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

  levelOf(share: number): number {
    return this.#lowestLevel((level) => momentsOf(this.#above(level)).mean <= 1 - share);
  }

  /**
   * Returns the share of periods whose downtime exceeds `level`, for each half of each parameter sample's
   * replications.
   */
  #above(level: number, method: "shareAt" | "shareNear" = "shareNear"): Float64Array {
    const { seen, replications } = this.#data;
    const size = seen.length / replications;
    const shares =
      this.#halves.length === 0
        ? byHalf(Float64Array.from(countsUpTo(seen, size, level), (count) => count / size))
        : this.#jackknifed((periods) => periods[method](level));
    return shares.map((share) => Math.min(1, Math.max(0, 1 - share)));
  }

  /**
   * Evaluates `shareOf` on each half of each parameter sample's replications, with Quenouille's jackknife
   * bias correction. Sampling error in an outage rate inflates the share of bad years. That bias is twice as
   * large in a half as in all of the sample's replications, so it can be subtracted.
   */
  #jackknifed(shareOf: (periods: Periods) => number): Float64Array {
    const samples = this.#samples.map(shareOf);
    return Float64Array.from(this.#halves, shareOf).map(
      (share, half, shares) => 2 * samples[half >> 1] - (shares[half ^ 1] ?? share),
    );
  }

  #interval(shares: Float64Array, confidence: number): Interval {
    const interval = this.#uncertainty.mean(availabilityInterval(shares, confidence), shares, 1);
    return { ...interval, observations: this.#data.replications };
  }

  #lowestLevel(isEnough: (level: number) => boolean): number {
    if (isEnough(0)) return 0;
    let [below, above] = [SEARCH_FLOOR * this.#highest, this.#highest];
    while (above > SEARCH_RATIO * below) {
      const level = Math.sqrt(below * above);
      if (isEnough(level)) above = level;
      else below = level;
    }
    return above;
  }
}

/**
 * Splits the data by parameter sample if `halves` is 2, or into two subsets per parameter sample if it is 1.
 * The entries of `episodes` keep their original replication numbers, so a subset supports point estimates but
 * not intervals.
 */
function splitByHalves({ seen, replications, length, episodes }: PeriodData, halves: number): PeriodData[] {
  const size = seen.length / replications;
  const periods = rowsByHalf(
    seen.map((_, period) => Math.floor(period / size)),
    replications,
  );
  const episodeRows = rowsByHalf(episodes.replicationOf, replications);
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
      },
    };
  });
}
