/** A history that would not end: one in which no time passes, or in which more happens than can be kept. */

/** Events between two looks at the clock, besides so many for each timer: all that a large site does at once is less. */
const BETWEEN_LOOKS = 1_000_000;
const PER_TIMER = 10;
/** A whole history has at most so many times the events between two looks. */
const LOOKS_MAX = 40;
/** Between two looks at least so much time passes, s. */
const LEAST_TIME = 60;

/** What a scenario asks for is too much; no defect of ours. */
export class Runaway extends Error {
  override readonly name = "Runaway";
}

export function eventsBetweenLooks(timers: number): number {
  return BETWEEN_LOOKS + PER_TIMER * timers;
}

/** Times in s. */
interface Pace {
  readonly events: number;
  readonly looks: number;
  /** Since the last look, since the first event, and in all. */
  readonly lately: number;
  readonly passed: number;
  readonly length: number;
}

/** Throws Runaway when the time stands still, or a history goes on at a pace with which it has too many events. */
export function checkPace({ events, looks, lately, passed, length }: Pace): void {
  // The first look is free: it may have been a bad day.
  if (lately >= LEAST_TIME && (looks - 1) / LOOKS_MAX <= passed / length) return;
  const count = `${Math.floor(events / 1e6)} million events`;
  throw new Runaway(
    lately < LEAST_TIME
      ? `simulated time stopped advancing after ${count} in one replication; check the scenario for a duration that is 0s or has the wrong unit`
      : `a replication has too many events: ${count} in the first ${Number(((100 * passed) / length).toPrecision(2))} % of its simulated time; check the units of the durations in the scenario, or shorten the horizon`,
  );
}
