/**
 * Reads and sets an interval's qualifiers, which are typed facts about how the interval was obtained. Code
 * must branch on the qualifiers, never on the text of `method`.
 */
import type { Interval, IntervalQualifier } from "./interval.ts";

/** Returns whether `interval` exists and has `qualifier`. */
export function hasQualifier(interval: Interval | undefined, qualifier: IntervalQualifier): boolean {
  return interval?.qualifiers?.includes(qualifier) ?? false;
}

/**
 * Returns a copy of `interval` with `qualifier` added. `clause` describes the qualifier in words and is
 * appended to `method`.
 */
export function withIntervalQualifier(
  interval: Interval,
  qualifier: IntervalQualifier,
  clause: string,
): Interval {
  return {
    ...interval,
    method: `${interval.method}; ${clause}`,
    // Sort the qualifiers, so that their order matches the order in an interval read back from a file.
    qualifiers: [...new Set([...(interval.qualifiers ?? []), qualifier])].sort(),
  };
}

/**
 * Returns a copy of `interval` with a new `method` and without its qualifiers, which applied only to the old
 * method.
 */
export function withIntervalMethod({ qualifiers: _, ...interval }: Interval, method: string): Interval {
  return { ...interval, method };
}

/** Returns `interval` as a value without sampling error. A censored value stays a lower bound. */
export function asExact(interval: Interval): Interval {
  const { estimate, confidence } = interval;
  if (!Number.isFinite(estimate) || Number.isNaN(confidence) || hasQualifier(interval, "censored"))
    return interval;
  const method = "exact, because nothing is random";
  return { ...interval, lower: estimate, upper: estimate, method, qualifiers: ["exact"] };
}

/** Returns whether all replications had the same value. */
export function isAgreed(interval: Interval | undefined): boolean {
  return hasQualifier(interval, "unvarying") || hasQualifier(interval, "exact");
}
