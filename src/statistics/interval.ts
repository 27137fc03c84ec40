/**
 * An estimate with its confidence interval.
 *
 * The interval is two-sided unless `method` says "one-sided", which is the case if no event was observed and
 * only a bound can be estimated. A bound that the data cannot determine is infinite, or the limit of the
 * possible range if there is one.
 */
export interface Interval {
  readonly estimate: number;
  readonly lower: number;
  readonly upper: number;
  /** The confidence level, such as 0.95 for 95 %. */
  readonly confidence: number;
  /** The number of independent observations, such as replications, behind the estimate. */
  readonly observations: number;
  /** The statistical method, such as "skewness-adjusted t (Hall 1992)". */
  readonly method: string;
  /**
   * Machine-readable caveats about the interval, in alphabetical order. `method` states the same caveats in
   * words, but code should test this list.
   */
  readonly qualifiers?: readonly IntervalQualifier[];
  /**
   * For an estimate of the longest outage, the mean number of years between outages of that length. It is
   * Infinity if that exceeds a million years.
   */
  readonly returnPeriod?: number;
}

/**
 * A caveat about an interval:
 * - `approximate`: the estimate is synthesized from episodes, and the interval is widened to cover the one
 *   from years without importance sampling.
 * - `censored`: the value is a lower bound, because the horizon cut it off.
 * - `exact`: nothing in the scenario is random, so both bounds equal the estimate.
 * - `lasting effect`: the interval is widened for a failure whose effect the run has hardly sampled.
 * - `later years`: most of the upper margin is for what outlasts the warm-up.
 * - `pooled`: the estimate is the mean of identical services.
 * - `rule of three`: few or no events were seen, so the upper bound is the one for zero events.
 * - `unforced years`: only the years without importance sampling were counted.
 * - `unseen failures`: the interval is widened for failures that the run never drew.
 * - `unvarying`: all observations had the same value, which was not 0.
 */
export type IntervalQualifier =
  | "approximate"
  | "censored"
  | "exact"
  | "lasting effect"
  | "later years"
  | "pooled"
  | "rule of three"
  | "unforced years"
  | "unseen failures"
  | "unvarying";

/** Throws a RangeError unless `confidence` lies strictly between 0 and 1 (0.95, not 95). */
export function checkConfidence(confidence: number): void {
  if (!(confidence > 0 && confidence < 1)) {
    throw new RangeError(`confidence must lie strictly between 0 and 1, got ${confidence}`);
  }
}

/** Throws a RangeError if `values` is empty. `what` names the estimate in the error message. */
export function checkNotEmpty(values: ArrayLike<number>, what: string): void {
  if (values.length === 0) throw new RangeError(`${what} needs at least one observation`);
}

/**
 * Returns `interval` with its bounds clamped to [`lowest`, `highest`], the possible range of the quantity.
 */
export function clampInterval(interval: Interval, lowest: number, highest: number): Interval {
  const clamp = (bound: number) => Math.min(Math.max(bound, lowest), highest);
  return { ...interval, lower: clamp(interval.lower), upper: clamp(interval.upper) };
}

/**
 * Returns `interval` with its estimate and bounds multiplied by the positive `factor`, as for a change of
 * unit.
 */
export function scaleInterval(interval: Interval, factor: number): Interval {
  if (!(factor > 0 && factor < Infinity)) throw new RangeError(`factor must be positive, got ${factor}`);
  return {
    ...interval,
    estimate: interval.estimate * factor,
    lower: interval.lower * factor,
    upper: interval.upper * factor,
  };
}
