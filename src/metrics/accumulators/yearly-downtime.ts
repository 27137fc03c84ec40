/**
 * Accumulates a service's downtime in each whole year (8,760 h) of the observed time. Years are counted from
 * the end of the warm-up, and a final partial year is ignored.
 */
import { YEAR } from "../../text/units.ts";
import { NumberList } from "./number-list.ts";

/**
 * The maximum number of years stored per service, at 8 bytes each. Later replications are dropped, since the
 * earlier ones are an equally valid sample.
 */
const YEARS_MAX = 1_000_000;

/** The fraction by which a year may fall short and still count as whole, to allow for rounding errors. */
const ROUNDING = 1e-9;

/** Returns the number of whole years in `seconds`. */
export function wholeYears(seconds: number): number {
  return Math.floor(seconds / YEAR + ROUNDING);
}

export class YearlyDowntimeAccumulator {
  /**
   * The number of whole years in the observed time of one replication, or 0 if that is shorter than a year.
   */
  readonly years: number;
  readonly #warmUp: number;
  readonly #yearsMax: number;
  readonly #downtimes = new NumberList();
  #replications = 0;
  #isKept = true;

  /** `warmUp_s` is the start of the observed time and `observed_s` is its length, both in seconds. */
  constructor(warmUp_s: number, observed_s: number, yearsMax = YEARS_MAX) {
    this.#warmUp = warmUp_s;
    this.#yearsMax = yearsMax;
    this.years = Math.min(wholeYears(observed_s), yearsMax);
  }

  /** The number of replications whose years are stored. */
  get replications(): number {
    return this.#replications;
  }

  /** Starts the next replication, with no downtime in any of its years. */
  addReplication(): void {
    this.#isKept &&= this.#downtimes.length + this.years <= this.#yearsMax;
    if (!this.#isKept) return;
    this.#replications++;
    this.#downtimes.padTo(this.#downtimes.length + this.years);
  }

  /**
   * Adds an outage to the latest replication. `start_s` is simulation time, no earlier than the end of the
   * warm-up.
   */
  addOutage(start_s: number, duration_s: number): void {
    if (!this.#isKept) return;
    const first = this.#downtimes.length - this.years;
    const start = start_s - this.#warmUp;
    const end = start + duration_s;
    for (let year = Math.floor(start / YEAR); year < this.years && year * YEAR < end; year++) {
      this.#downtimes.addTo(first + year, Math.min(end, (year + 1) * YEAR) - Math.max(start, year * YEAR));
    }
  }

  /**
   * Returns the downtime of each year in seconds, grouped by replication. The view is valid until the next
   * replication is added.
   */
  values(): Float64Array {
    return this.#downtimes.values();
  }
}
