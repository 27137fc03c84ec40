/**
 * Single years where inputs are not known. A world with a high rate has it all year, so bad years are more frequent than with the mean
 * rate: years are put together in each half of each world, and then mixed.
 */
import { availabilityInterval } from "../availability.ts";
import { countsUpTo } from "../clustered.ts";
import type { Interval } from "../interval.ts";
import { momentsOf } from "../moments.ts";
import { complementInterval } from "../nines.ts";
import { type Found, Periods } from "../periods.ts";
import type { Doubt } from "./doubt.ts";
import { byHalf, rowsByHalf } from "./worlds.ts";

/** Levels are looked for from this part of the highest on, and to a thousandth. */
const LOWEST = 1e-10;
const NEAR = 1.001;

/** As `Periods`. */
export class DoubtedPeriods {
  readonly #found: Found;
  readonly #highest: number;
  readonly #doubt: Doubt;
  /** None where all was seen, and is counted. */
  readonly #halves: readonly Periods[];
  readonly #worlds: readonly Periods[];

  constructor(found: Found, highest: number, doubt: Doubt) {
    this.#found = found;
    this.#highest = highest;
    this.#doubt = doubt;
    const periodsOf = (halves: number) =>
      found.episodes.amounts.length === 0
        ? []
        : divided(found, halves).map((part) => new Periods(part, highest));
    this.#halves = periodsOf(1);
    this.#worlds = periodsOf(2);
  }

  upTo(level: number, confidence: number): Interval {
    return complementInterval(this.#interval(this.#above(level, "shareAt"), confidence));
  }

  quantile(probability: number, confidence: number): Interval {
    const intervalAt = (level: number) => this.#interval(this.#above(level), confidence);
    const bound = (end: "lower" | "upper") =>
      this.#lowest((level) => intervalAt(level)[end] <= 1 - probability);
    const estimate = this.levelOf(probability);
    return { ...intervalAt(estimate), estimate, lower: bound("lower"), upper: bound("upper") };
  }

  levelOf(share: number): number {
    return this.#lowest((level) => momentsOf(this.#above(level)).mean <= 1 - share);
  }

  /** By half: the share of its periods with more than a level. */
  #above(level: number, how: "shareAt" | "shareNear" = "shareNear"): Float64Array {
    const { seen, histories } = this.#found;
    const size = seen.length / histories;
    const shares =
      this.#halves.length === 0
        ? byHalf(Float64Array.from(countsUpTo(seen, size, level), (count) => count / size))
        : this.#withoutLuck((periods) => periods[how](level));
    return shares.map((share) => Math.min(1, Math.max(0, 1 - share)));
  }

  /** Luck in a rate makes bad years too, twice as many in a half as in a world: so they can be taken off (Quenouille's jackknife). */
  #withoutLuck(shareOf: (periods: Periods) => number): Float64Array {
    const worlds = this.#worlds.map(shareOf);
    return Float64Array.from(this.#halves, shareOf).map(
      (own, half, all) => 2 * worlds[half >> 1] - (all[half ^ 1] ?? own),
    );
  }

  #interval(shares: Float64Array, confidence: number): Interval {
    const interval = this.#doubt.mean(availabilityInterval(shares, confidence), shares, 1);
    return { ...interval, observations: this.#found.histories };
  }

  #lowest(isEnough: (level: number) => boolean): number {
    if (isEnough(0)) return 0;
    let [below, above] = [LOWEST * this.#highest, this.#highest];
    while (above > NEAR * below) {
      const level = Math.sqrt(below * above);
      if (isEnough(level)) above = level;
      else below = level;
    }
    return above;
  }
}

/** Into parts of so many halves. Their episodes keep the numbers of their histories, so that parts give estimates, not intervals. */
function divided({ seen, histories, length, episodes }: Found, halves: number): Found[] {
  const size = seen.length / histories;
  const periods = rowsByHalf(
    seen.map((_, period) => Math.floor(period / size)),
    histories,
  );
  const found = rowsByHalf(episodes.histories, histories);
  return Array.from({ length: Math.ceil(periods.length / halves) }, (_, part) => {
    const picked = (all: Float64Array, rows = found) =>
      Float64Array.from(rows.slice(part * halves, (part + 1) * halves).flat(), (row) => all[row]);
    const own = picked(seen, periods);
    return {
      seen: own,
      histories: own.length / size,
      length,
      episodes: {
        amounts: picked(episodes.amounts),
        weights: picked(episodes.weights),
        histories: picked(episodes.histories),
      },
    };
  });
}
