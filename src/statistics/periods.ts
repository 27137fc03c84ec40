/**
 * Estimates the distribution of downtime in a single period, such as a year. A period's downtime has two
 * parts:
 * - Downtime on the nominal path, which covers whole periods.
 * - Episodes: rare outages that importance sampling finds in branches.
 * A branch does not cover a whole period. The episodes are therefore assumed to arrive as a Poisson process,
 * with a correction for blocking (see blocking.ts). They are added to the first part as a compound Poisson
 * sum.
 *
 * Confidence intervals use the delta method. If S is a period's downtime, one more episode of size y changes
 * P(S <= x) by P(S + y <= x) - P(S <= x). The weighted sum of these changes is the influence of a
 * replication's episodes on the estimate. The standard error comes from the variance of the influence across
 * replications.
 */

import { intervalForIdenticalValues } from "./availability.ts";
import {
  COMPOUND_POISSON_GRID_CELLS,
  compoundPoissonMasses,
  convolve,
  discretize,
} from "./compound-poisson.ts";
import { studentQuantile } from "./distributions.ts";
import { checkConfidence, type Interval } from "./interval.ts";
import { momentsOf, variance } from "./moments.ts";
import { logistic } from "./share.ts";

/**
 * The simulation results needed to estimate the distribution of downtime per period. A period is a fixed
 * length of time, such as a year.
 */
export interface PeriodDowntimeData {
  /**
   * The downtime in each simulated period (such as a year), excluding the outages that importance sampling
   * produces by injecting failures. Values are grouped by replication, and all replications have the same
   * number of periods.
   */
  readonly seen: Float64Array;
  /** The number of replications. */
  readonly replications: number;
  /** The length of one replication in periods, including any fractional period at its end. */
  readonly length: number;
  /**
   * The episodes that importance sampling found in branches, each with its weight. Their downtime adds to
   * `seen`, the downtime on the nominal paths.
   */
  readonly episodes: ImportanceSampledEpisodes;
}

/**
 * The outages that importance sampling found by injecting failures into copies of the simulation. The arrays
 * have one entry per outage:
 * - `amounts`: the downtime that it caused.
 * - `weights`: its importance-sampling weight. For example, 0.01 counts as one hundredth of an outage in its
 *   replication.
 * - `replicationOf`: the index of the replication that found it.
 */
export interface ImportanceSampledEpisodes {
  readonly amounts: Float64Array;
  readonly weights: Float64Array;
  readonly replicationOf: Float64Array;
  /**
   * The correction for blocking, in which one episode prevents others from starting while it lasts (see
   * blocking.ts). It is present only if the effect is noticeable. `lengths` holds the time that each episode
   * blocks, in periods, and `doubt` is the relative uncertainty of the correction.
   */
  readonly blocking?: { readonly lengths: Float64Array; readonly doubt: number };
}

/**
 * Two cumulative distribution functions of the downtime in one period, such as a year. `episodes` counts only
 * the downtime caused by failures that importance sampling injected. `total` also counts the downtime that
 * occurred without injected failures. Both are tabulated on the same grid, starting at 0.
 */
interface PeriodCdfs {
  readonly total: Float64Array;
  readonly episodes: Float64Array;
  /**
   * A sorted copy of `total`, for finding quantiles. `total` itself is not always monotonic, because moment
   * matching makes it overshoot next to a frequent outage duration.
   */
  sorted?: Float64Array;
}

/**
 * The search for a downtime quantile evaluates the distribution on successively finer grids. Each grid is
 * finer than the previous one by this factor.
 */
const REFINEMENT = 4;

const ROUNDING = 1e-12;

/**
 * The threshold for detecting a step in the cumulative distribution function F. F has a step where its second
 * difference exceeds this share of min(F, 1 - F).
 */
const STEP_SHARE = 0.02;
const STEP_MIN = 1e-6;
/**
 * The grid is accurate only at more than this relative distance from a step in the cumulative distribution
 * function. The distance corresponds to five grid cells.
 */
const STEP_REACH = 5 / COMPOUND_POISSON_GRID_CELLS;

const METHOD = "put together from episodes as they come at random, delta method on the logit";

/**
 * Estimates the distribution of downtime per period, such as a year, from ordinary and importance-sampled
 * outages. It provides cumulative probabilities and quantiles with confidence intervals.
 */
export class PeriodDowntimeEstimator {
  readonly #data: PeriodDowntimeData;
  readonly #highest: number;
  readonly #shares = new Map<number, PeriodCdfs>();
  /**
   * A second estimator whose blocking correction is scaled by 1 - `doubt`, where `doubt` is the correction's
   * relative uncertainty. The difference between the two estimators widens the confidence intervals.
   */
  readonly #doubted: PeriodDowntimeEstimator | undefined;

  /**
   * Creates an estimator of the distribution of downtime per period, such as per year. `highest` is the
   * largest possible downtime in one period.
   */
  constructor(data: PeriodDowntimeData, highest: number) {
    this.#data = data;
    this.#highest = highest;
    const { lengths, doubt = 0 } = data.episodes.blocking ?? {};
    const blocking = lengths && { lengths: lengths.map((length) => (1 - doubt) * length), doubt: 0 };
    if (doubt > 0)
      this.#doubted = new PeriodDowntimeEstimator(
        { ...data, episodes: { ...data.episodes, blocking } },
        highest,
      );
  }

  /**
   * Returns the share of periods (such as years) whose downtime is at most `level`, with its confidence
   * interval.
   */
  upTo(level: number, confidence: number): Interval {
    const smooth = this.#smoothUpTo(level, confidence);
    if (!this.#hasStepAt(level)) return smooth;
    // The distribution has a step near `level`, and the grid is too coarse to tell whether the step is above
    // or below `level`. The interval therefore covers both cases.
    const [below, above] = [1 - STEP_REACH, 1 + STEP_REACH].map((factor) =>
      this.#smoothUpTo(factor * level, confidence),
    );
    const estimate = Math.min(above.estimate, Math.max(below.estimate, smooth.estimate));
    const bounds = [below.lower, below.upper, above.lower, above.upper];
    return this.#interval(estimate, Math.min(...bounds), Math.max(...bounds), confidence);
  }

  /**
   * Returns whether the cumulative distribution function has a step close to `level`. A step occurs where
   * many periods have the same total downtime, such as three repairs of a fixed length.
   */
  #hasStepAt(level: number): boolean {
    if (level === 0 || this.#data.episodes.amounts.length === 0) return false;
    const { total } = this.#cdfsUpTo(level);
    const limit = Math.max(
      STEP_MIN,
      STEP_SHARE * Math.min(total[COMPOUND_POISSON_GRID_CELLS], 1 - total[COMPOUND_POISSON_GRID_CELLS]),
    );
    return [COMPOUND_POISSON_GRID_CELLS - 2, COMPOUND_POISSON_GRID_CELLS - 1].some(
      (cell) => Math.abs(total[cell + 1] - 2 * total[cell] + total[cell - 1]) > limit,
    );
  }

  #smoothUpTo(level: number, confidence: number): Interval {
    const share = this.shareAt(level);
    // If all periods or none have a downtime of at most `level`, there is no variance to build an interval
    // from. The rule of three (about 3 / replications at 95 % confidence) then gives the interval's width.
    const unseen = intervalForIdenticalValues(0, this.#data.replications, confidence).upper;
    if (share > 1 - ROUNDING) {
      // A period without an outage has less downtime than any positive `level`. The share of such periods,
      // which importance sampling estimates, can therefore raise the lower confidence bound.
      const withoutOutage = level > 0 ? this.#smoothUpTo(0, confidence).lower : 0;
      return this.#interval(1, Math.max(1 - unseen, withoutOutage), 1, confidence);
    }
    if (share < ROUNDING) return this.#interval(0, 0, unseen, confidence);
    const margin = this.#logitMarginAt(level, confidence);
    return this.#interval(share, shiftLogit(share, -margin), shiftLogit(share, margin), confidence);
  }

  /**
   * Returns the `probability` quantile of the downtime per period (such as a year), with Woodruff's
   * confidence interval. A downtime d is inside the interval if the confidence interval of P(downtime <= d)
   * contains `probability` (R. S. Woodruff, J. Am. Stat. Assoc. 47 (1952) 635-646).
   */
  quantile(probability: number, confidence: number): Interval {
    const estimate = this.levelOf(probability);
    /**
     * Returns the quantile's lower (`side` = -1) or upper (`side` = 1) confidence bound. The margin of error
     * depends on the bound being computed, so the bound is found by two steps of fixed-point iteration.
     */
    const boundOf = (side: 1 | -1) => {
      const near = this.levelOf(shiftLogit(probability, side * this.#logitMarginAt(estimate, confidence)));
      return this.levelOf(shiftLogit(probability, side * this.#logitMarginAt(near, confidence)));
    };
    return this.#interval(estimate, boundOf(-1), boundOf(1), confidence);
  }

  /**
   * Returns a quantile of the downtime per period (such as a year): the smallest d for which at least `share`
   * of the periods have a downtime of d or less. The requested relative precision, `_ratio`, is ignored
   * because the grid is always fine enough.
   */
  levelOf(share: number, _ratio?: number): number {
    if (share <= this.shareAt(0)) return 0;
    for (let upTo = this.#highest; ; upTo /= REFINEMENT) {
      const cdfs = this.#cdfsUpTo(upTo);
      cdfs.sorted ??= cdfs.total.toSorted();
      const total = cdfs.sorted;
      const cell = total.findIndex((value) => value >= share);
      if (cell < 0) return upTo;
      if (cell <= COMPOUND_POISSON_GRID_CELLS / REFINEMENT) continue;
      const over = (share - total[cell - 1]) / (total[cell] - total[cell - 1]);
      return ((cell - 1 + over) / COMPOUND_POISSON_GRID_CELLS) * upTo;
    }
  }

  #interval(estimate: number, lower: number, upper: number, confidence: number): Interval {
    checkConfidence(confidence);
    return { estimate, lower, upper, confidence, observations: this.#data.replications, method: METHOD };
  }

  /**
   * Returns the approximate share of periods whose downtime is at most `level`. It interpolates cached grids,
   * which is faster than `shareAt` when many levels are needed.
   */
  shareNear(level: number): number {
    if (level === 0) return this.shareAt(0);
    let upTo = this.#highest;
    while (upTo / REFINEMENT >= level) upTo /= REFINEMENT;
    return interpolate(this.#cdfsUpTo(upTo).total, level / upTo);
  }

  /**
   * Returns the estimated share of periods (such as years) whose downtime is at most the threshold `level`.
   */
  shareAt(level: number): number {
    return this.#cdfsUpTo(level).total[COMPOUND_POISSON_GRID_CELLS];
  }

  #cdfsUpTo(level: number): PeriodCdfs {
    let shares = this.#shares.get(level);
    if (shares === undefined) {
      const { seen, replications, length, episodes } = this.#data;
      const { amounts, weights: counts, blocking } = episodes;
      const expected = { amounts, counts, periods: replications * length, blocked: blocking?.lengths };
      const episodeMasses = compoundPoissonMasses(expected, level);
      const nominal = discretize(seen, new Float64Array(seen.length).fill(1 / seen.length), level);
      shares = { total: cumulated(convolve(nominal, episodeMasses)), episodes: cumulated(episodeMasses) };
      this.#shares.set(level, shares);
    }
    return shares;
  }

  /**
   * Returns the half-width, on the logit scale, of the confidence interval for the probability that the
   * downtime in one period, such as a year, is at most the threshold `level`.
   */
  #logitMarginAt(level: number, confidence: number): number {
    const { seen, replications, length, episodes } = this.#data;
    const { total, episodes: episodeCdf } = this.#cdfsUpTo(level);
    const share = total[COMPOUND_POISSON_GRID_CELLS];
    if (replications < 2 || share <= 0 || share >= 1) return Number.POSITIVE_INFINITY;
    const shareUpTo = (shares: Float64Array, rest: number) =>
      rest < 0 ? 0 : interpolate(shares, rest / (level || 1));
    const influences = new Float64Array(replications);
    const size = seen.length / replications;
    seen.forEach((amount, period) => {
      influences[Math.floor(period / size)] += shareUpTo(episodeCdf, level - amount) / size;
    });
    const { amounts, weights, replicationOf } = episodes;
    for (let i = 0; i < amounts.length; i++) {
      const change = shareUpTo(total, level - amounts[i]) - share;
      influences[replicationOf[i]] += (weights[i] / length) * change;
    }
    const error = Math.sqrt(variance(momentsOf(influences)) / replications);
    const bias = Math.abs((this.#doubted?.shareAt(level) ?? share) - share);
    return (studentQuantile((1 + confidence) / 2, replications - 1) * error + bias) / (share * (1 - share));
  }
}

/** Adds `shift` to the logit of `share`, and converts the result back to a proportion. */
function shiftLogit(share: number, shift: number): number {
  if (shift === Number.NEGATIVE_INFINITY) return 0;
  if (shift === Number.POSITIVE_INFINITY) return 1;
  return logistic(Math.log(share / (1 - share)) + shift);
}

function cumulated(cells: Float64Array): Float64Array {
  const sums = cells.slice();
  for (let cell = 1; cell < sums.length; cell++) sums[cell] += sums[cell - 1];
  return sums;
}

/** Interpolates linearly between grid values. `position` runs from 0 at the grid's start to 1 at its end. */
function interpolate(cells: Float64Array, position: number): number {
  const cell = Math.min(Math.floor(position * COMPOUND_POISSON_GRID_CELLS), COMPOUND_POISSON_GRID_CELLS - 1);
  const over = position * COMPOUND_POISSON_GRID_CELLS - cell;
  return cells[cell] + over * (cells[cell + 1] - cells[cell]);
}
