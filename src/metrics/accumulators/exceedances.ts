/** Accumulates how often an outage or a loss of data is longer than a limit, per replication. */

import { NONE } from "../../kernel/none.ts";
import type { RecoveryObjective } from "../../model/services.ts";
import { YEAR } from "../../text/units.ts";
import { NumberList } from "./number-list.ts";
import { wholeYears } from "./yearly-downtime.ts";

/**
 * The relative tolerance for comparing a duration with a limit. A duration is a difference of two times, so
 * it has rounding error.
 */
export const DURATION_RELATIVE_TOLERANCE = 1e-7;

export class ExceedanceAccumulator {
  /**
   * The number of whole periods in a replication. A period is one year. A replication that is scripted or
   * shorter than a year is a single period.
   */
  readonly periods: number;
  /**
   * The number of periods over which the breach probability is reported. It is 1, unless a replication
   * shorter than a year is extrapolated to a year. In that case, it is a year divided by the observed time.
   */
  readonly repeats: number;
  /** The number of periods with an exceedance on the nominal path, per replication. */
  readonly nominal = new NumberList();
  /**
   * For each replication, the yearly rate of exceedances in branches. Each branch counts at most once, with
   * its importance-sampling weight.
   */
  readonly branched = new NumberList();
  /**
   * Returns the share of time in which an episode with an exceedance is in progress. No other such episode
   * can start during that time.
   */
  blockedShare = (): number => 0;
  readonly #limit: number;
  readonly #warmUp: number;
  readonly #observed: number;
  readonly #period: number;
  /** Whether the breaches of an RTO are extrapolated to a year from a shorter time. */
  readonly #isCutShort: boolean;
  /** The latest period of the current replication in which the nominal path had an exceedance. */
  #lastPeriod = NONE;
  /** The branches of the current replication that have had an exceedance. */
  readonly #branches = new Set<number>();

  /**
   * `limit`, `warmUp` and `horizon` are in seconds. If `isScripted` is set, the breach probability is per
   * replication instead of per year.
   */
  constructor(
    { kind, limit, isScripted }: Omit<RecoveryObjective, "years">,
    warmUp: number,
    horizon: number,
  ) {
    this.#limit = limit * (1 + DURATION_RELATIVE_TOLERANCE);
    this.#warmUp = warmUp;
    const years = isScripted ? 0 : wholeYears(horizon - warmUp);
    // For an RTO in an unscripted run shorter than a year, subtract `limit` from the observed time. An outage
    // that begins within `limit` of the horizon cannot exceed the limit.
    this.#isCutShort = kind === "rto" && years === 0 && !isScripted;
    this.#observed = horizon - warmUp - (this.#isCutShort ? limit : 0);
    this.periods = Math.max(1, years);
    this.#period = years > 0 ? YEAR : Infinity;
    this.repeats = years > 0 || isScripted ? 1 : YEAR / this.#observed;
  }

  addReplication(): void {
    this.nominal.push(0);
    this.branched.push(0);
    this.#lastPeriod = NONE;
    this.#branches.clear();
  }

  isExceededBy(seconds: number): boolean {
    return seconds > this.#limit;
  }

  /**
   * Adds an outage or a data loss of `seconds` to the latest replication. Within the nominal path and within
   * each branch, calls must be in order of `time`.
   */
  add(time: number, seconds: number, weight: number, branch: number): void {
    if (!this.isExceededBy(seconds)) return;
    // A branch's outage that began in the warm-up is not part of the rate that is extrapolated. On the
    // nominal path it counts, because that outage may have a date, or may never end.
    if (this.#isCutShort && branch !== NONE && time <= this.#warmUp) return;
    if (branch === NONE) {
      const period = Math.floor((time - this.#warmUp) / this.#period);
      if (period !== this.#lastPeriod && period < this.periods) this.nominal.addToLast(1);
      this.#lastPeriod = period;
    } else if (!this.#branches.has(branch)) {
      this.#branches.add(branch);
      this.branched.addToLast((weight * YEAR) / this.#observed);
    }
  }
}
