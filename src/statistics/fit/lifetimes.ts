/** A sample of observed lifetimes or repair times, some of which may be right-censored. */
import { sum } from "../sum.ts";
export interface LifetimeSample {
  /** The uncensored durations, positive and in ascending order. Any consistent unit may be used. */
  readonly ended: Float64Array;
  /**
   * The censored durations, which are lower bounds on the true ones. They are positive and in ascending
   * order.
   */
  readonly censored: Float64Array;
  /** The natural logarithms of `ended`. */
  readonly logEnded: Float64Array;
  /** The natural logarithms of `censored`. */
  readonly logCensored: Float64Array;
}

/**
 * Creates a sample of lifetimes, taking ownership of both arrays and sorting them in place. Throws a
 * RangeError unless every value is finite and positive. A fitted density at 0 is 0 or infinite, so the caller
 * must decide what a recorded 0 means.
 */
export function createLifetimeSample(ended: Float64Array, censored: Float64Array): LifetimeSample {
  for (const times of [ended, censored]) {
    times.sort();
    const first = times[0];
    const last = times[times.length - 1];
    if (times.length > 0 && !(first > 0 && last < Infinity)) {
      throw new RangeError(`a lifetime must be a finite number above 0, got ${first > 0 ? last : first}`);
    }
  }
  return { ended, censored, logEnded: ended.map(Math.log), logCensored: censored.map(Math.log) };
}

/** Returns the number of lifetimes, including censored ones. */
export function lifetimeCount({ ended, censored }: LifetimeSample): number {
  return ended.length + censored.length;
}

/** Returns the longest observed time, whether censored or not. */
export function longestLifetime({ ended, censored }: LifetimeSample): number {
  return Math.max(ended.at(-1) ?? 0, censored.at(-1) ?? 0);
}

/** Returns the total time under observation, including censored lifetimes. */
export function totalObservedLifetime({ ended, censored }: LifetimeSample): number {
  return sum(ended) + sum(censored);
}
