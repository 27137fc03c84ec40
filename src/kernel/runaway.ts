/**
 * Detects runaway replications, in which simulated time stops advancing or there are too many events to
 * finish.
 */
import { InputError } from "../input-error.ts";

/**
 * The base number of events between two checks that simulated time is still advancing. The full interval is
 * BETWEEN_CHECKS + PER_TIMER * timers. It grows with the model, so that it exceeds the largest burst of
 * simultaneous events.
 */
const BETWEEN_CHECKS = 1_000_000;
const PER_TIMER = 10;
/**
 * The maximum number of progress checks in one replication. A check occurs every million or so events, so
 * this limits a replication to about 40 million events, or more in a large model.
 */
const CHECKS_MAX = 40;
/**
 * The simulated time, in seconds, by which the clock must advance between two periodic checks for a runaway
 * simulation.
 */
const MIN_ADVANCE = 60;

/** The error for a scenario that needs too many events to simulate. It indicates bad input, not a bug. */
export class RunawaySimulationError extends InputError {
  override readonly name = "Runaway";
}

/**
 * Returns the number of events between two checks for a runaway replication, in a model with this many
 * timers.
 */
export function eventsBetweenRunawayChecks(timers: number): number {
  return BETWEEN_CHECKS + PER_TIMER * timers;
}

/** The progress of the event loop at a periodic check. Times are in simulated seconds. */
interface Pace {
  readonly events: number;
  readonly checks: number;
  /** The simulated seconds since the event loop last checked that time is still advancing. */
  readonly sinceLastCheck: number;
  /** The simulated time since the event loop started. */
  readonly passed: number;
  /** The total simulated time that the event loop has to cover. */
  readonly length: number;
}

/**
 * Throws `RunawaySimulationError` if simulated time has stalled, or if the replication is on course to exceed
 * its event budget.
 */
export function checkEventBudget({ events, checks, sinceLastCheck, passed, length }: Pace): void {
  // The events before the first progress check do not count against the replication's event limit, because
  // one early burst of events may be legitimate.
  if (sinceLastCheck >= MIN_ADVANCE && (checks - 1) / CHECKS_MAX <= passed / length) return;
  const count = `${Math.floor(events / 1e6)} million events`;
  throw new RunawaySimulationError(
    sinceLastCheck < MIN_ADVANCE
      ? `simulated time stopped advancing after ${count} in one replication; check the scenario for a duration that is 0s or has the wrong unit`
      : `a replication has too many events: ${count} in the first ${Number(((100 * passed) / length).toPrecision(2))} % of its simulated time; check the units of the durations in the scenario, or shorten the horizon`,
  );
}
