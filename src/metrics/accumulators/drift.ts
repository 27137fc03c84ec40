/**
 * Tests whether a service's downtime rises between the halves of the observed time, by a paired t test over
 * the replications. An outage belongs to the half in which it begins.
 */
import type { DriftScope } from "../../model/start/drift-scope.ts";
import { studentQuantile } from "../../statistics/distributions.ts";
import { addToMoments, emptyMoments, variance } from "../../statistics/moments.ts";

/** The chance that a model without drift seems to have some, in any of its services. */
const FALSE_ALARM_CHANCE = 0.002;
/** The default warm-up is not exact, so a rise must also exceed this share of the downtime. */
const RISE_MIN = 0.02;
const REPLICATIONS_MIN = 10;

export interface Drift {
  /** The shares of time for which the compared outages keep the service down in each half. */
  readonly before: number;
  readonly after: number;
  /** The rise of that share per second. */
  readonly slope: number;
  /** The root cause whose downtime rises most. */
  readonly cause: number;
}

export class DriftAccumulator {
  readonly #scope: DriftScope;
  readonly #start: number;
  readonly #rises = emptyMoments();
  readonly #riseByCause = new Map<number, number>();
  readonly #totals = [0, 0];
  /** The rise in the latest replication, which `#rises` does not have yet. */
  #latest: number | undefined;

  /** `start` is the time at which the observation begins, in seconds. */
  constructor(scope: DriftScope, start: number) {
    this.#scope = scope;
    this.#start = start;
  }

  addReplication(): void {
    if (this.#latest !== undefined) addToMoments(this.#rises, this.#latest);
    this.#latest = 0;
  }

  /** Adds an outage that begins at `start`, and has the weighted length `seconds`. */
  addOutage(start: number, seconds: number, cause: number): void {
    const { half, omittedCauses, omittedPeriods } = this.#scope;
    const elapsed = start - this.#start;
    const index = Math.floor(elapsed / half);
    // An outage at the very start was cut there, and began earlier.
    if (elapsed <= 0 || index > 1 || omittedCauses.has(cause)) return;
    const time = elapsed - index * half;
    if (omittedPeriods.some(([from, to]) => from <= time && time <= to)) return;
    const rise = index === 0 ? -seconds : seconds;
    this.#totals[index] += seconds;
    this.#latest = (this.#latest ?? 0) + rise;
    this.#riseByCause.set(cause, (this.#riseByCause.get(cause) ?? 0) + rise);
  }

  /** Returns the drift, or undefined if it is not significant. */
  get drift(): Drift | undefined {
    const { half, keptShare, services } = this.#scope;
    const rises = { ...this.#rises };
    addToMoments(rises, this.#latest ?? 0);
    const [first, second] = this.#totals;
    if (rises.count < REPLICATIONS_MIN || second - first <= RISE_MIN * first) return undefined;
    const critical = studentQuantile(1 - FALSE_ALARM_CHANCE / services.length, rises.count - 1);
    if (rises.mean <= critical * Math.sqrt(variance(rises) / rises.count)) return undefined;
    const [before, after] = this.#totals.map((total) => total / (rises.count * half * keptShare));
    const [cause] = [...this.#riseByCause].reduce((most, each) => (each[1] > most[1] ? each : most));
    return { before, after, slope: (after - before) / half, cause };
  }
}
