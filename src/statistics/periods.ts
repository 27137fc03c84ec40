/**
 * How single periods fare, such as years, when none was simulated as a whole: to what was seen in each come episodes, of which
 * is known how many of each sort are to be expected. These come independently of each other, as a Poisson process, so that
 * what they add to a period is a compound Poisson sum.
 *
 * Intervals: one more episode of size y in a period changes the share P(S <= x) by P(S + y <= x) - P(S <= x). The sum of that over
 * the episodes of a history, each as often as it counts, is what the history adds to the estimate; histories are independent.
 */

import { unvaryingInterval } from "./availability.ts";
import { CELLS, convolved, onGrid, sumsUpTo } from "./compound-poisson.ts";
import { studentQuantile } from "./distributions.ts";
import { checkConfidence, type Interval } from "./interval.ts";
import { momentsOf, variance } from "./moments.ts";
import { logistic } from "./share.ts";

export interface Found {
  /** How much was seen in each period, history by history: as many of each. */
  readonly seen: Float64Array;
  readonly histories: number;
  /** Length of a history in periods, what is left after the last whole one included. */
  readonly length: number;
  /** What comes beside it: sizes, how often in a history each is to be expected, and the history it was found in. */
  readonly episodes: Episodes;
}

export interface Episodes {
  readonly amounts: Float64Array;
  readonly weights: Float64Array;
  readonly histories: Float64Array;
}

/** By cell of a grid up to a level, shares of periods up to there: of all they have, and of what comes beside what was seen. */
interface Shares {
  readonly all: Float64Array;
  readonly beside: Float64Array;
}

/** Each grid that levels are looked for on is so many times finer than the one before. */
const FINER = 4;

const ROUNDING = 1e-12;

const METHOD = "put together from episodes as they come at random, delta method on the logit";

export class Periods {
  readonly #found: Found;
  readonly #highest: number;
  readonly #shares = new Map<number, Shares>();

  /** No period has more than `highest`. */
  constructor(found: Found, highest: number) {
    this.#found = found;
    this.#highest = highest;
  }

  /** Share of periods with so much or less. */
  upTo(level: number, confidence: number): Interval {
    const share = this.shareAt(level);
    // All or none, but for rounding: so it was in the ordinary histories too.
    const unseen = unvaryingInterval(0, this.#found.histories, confidence).upper;
    if (share > 1 - ROUNDING) return this.#interval(1, 1 - unseen, 1, confidence);
    if (share < ROUNDING) return this.#interval(0, 0, unseen, confidence);
    const reach = this.#reachAt(level, confidence);
    return this.#interval(share, moved(share, -reach), moved(share, reach), confidence);
  }

  /**
   * What a share `probability` of the periods does not exceed. Interval: the levels at which the interval of the share up to there
   * ends at `probability` (R. S. Woodruff, J. Am. Stat. Assoc. 47 (1952) 635-646).
   */
  quantile(probability: number, confidence: number): Interval {
    const estimate = this.levelOf(probability);
    /** The reach is that at the level itself, which is found in two steps. */
    const boundOf = (side: 1 | -1) => {
      const near = this.levelOf(moved(probability, side * this.#reachAt(estimate, confidence)));
      return this.levelOf(moved(probability, side * this.#reachAt(near, confidence)));
    };
    return this.#interval(estimate, boundOf(-1), boundOf(1), confidence);
  }

  /** The lowest level up to which there is such a share of the periods. */
  levelOf(share: number): number {
    if (share <= this.shareAt(0)) return 0;
    for (let upTo = this.#highest; ; upTo /= FINER) {
      const { all } = this.#sharesUpTo(upTo);
      const cell = all.findIndex((value) => value >= share);
      if (cell < 0) return upTo;
      if (cell <= CELLS / FINER) continue;
      const over = (share - all[cell - 1]) / (all[cell] - all[cell - 1]);
      return ((cell - 1 + over) / CELLS) * upTo;
    }
  }

  #interval(estimate: number, lower: number, upper: number, confidence: number): Interval {
    checkConfidence(confidence);
    return { estimate, lower, upper, confidence, observations: this.#found.histories, method: METHOD };
  }

  /** The estimate of `upTo`, read off the grids of `levelOf`: for looking at many levels. */
  shareNear(level: number): number {
    if (level === 0) return this.shareAt(0);
    let upTo = this.#highest;
    while (upTo / FINER >= level) upTo /= FINER;
    return at(this.#sharesUpTo(upTo).all, level / upTo);
  }

  /** The estimate of `upTo`. */
  shareAt(level: number): number {
    return this.#sharesUpTo(level).all[CELLS];
  }

  #sharesUpTo(level: number): Shares {
    let shares = this.#shares.get(level);
    if (shares === undefined) {
      const { seen, histories, length, episodes } = this.#found;
      const { amounts, weights: counts } = episodes;
      const beside = sumsUpTo({ amounts, counts, periods: histories * length }, level);
      const ordinary = onGrid(seen, new Float64Array(seen.length).fill(1 / seen.length), level);
      shares = { all: cumulated(convolved(ordinary, beside)), beside: cumulated(beside) };
      this.#shares.set(level, shares);
    }
    return shares;
  }

  /** How far the interval reaches to either side of the logit of the share of periods up to a level. */
  #reachAt(level: number, confidence: number): number {
    const { seen, histories, length, episodes } = this.#found;
    const { all, beside } = this.#sharesUpTo(level);
    const share = all[CELLS];
    if (histories < 2 || share <= 0 || share >= 1) return Number.POSITIVE_INFINITY;
    const shareUpTo = (shares: Float64Array, rest: number) =>
      rest < 0 ? 0 : at(shares, rest / (level || 1));
    const parts = new Float64Array(histories);
    const size = seen.length / histories;
    seen.forEach((amount, period) => {
      parts[Math.floor(period / size)] += shareUpTo(beside, level - amount) / size;
    });
    episodes.amounts.forEach((amount, i) => {
      const change = shareUpTo(all, level - amount) - share;
      parts[episodes.histories[i]] += (episodes.weights[i] / length) * change;
    });
    const error = Math.sqrt(variance(momentsOf(parts)) / histories);
    return (studentQuantile((1 + confidence) / 2, histories - 1) * error) / (share * (1 - share));
  }
}

/** A share whose logit is moved by so much. */
function moved(share: number, by: number): number {
  if (by === Number.NEGATIVE_INFINITY) return 0;
  if (by === Number.POSITIVE_INFINITY) return 1;
  return logistic(Math.log(share / (1 - share)) + by);
}

function cumulated(cells: Float64Array): Float64Array {
  let sum = 0;
  return cells.map((value) => {
    sum += value;
    return sum;
  });
}

/** Between the cells of a grid; `place` is 0 at its beginning and 1 at its end. */
function at(cells: Float64Array, place: number): number {
  const cell = Math.min(Math.floor(place * CELLS), CELLS - 1);
  const over = place * CELLS - cell;
  return cells[cell] + over * (cells[cell + 1] - cells[cell]);
}
