/** Confidence intervals for unavailability, by Hall's skewness-adjusted t or the rule of three. */
import { checkConfidence, checkNotEmpty, clampInterval, type Interval } from "./interval.ts";
import { hallMeanInterval } from "./mean-interval.ts";
import { momentsOf } from "./moments.ts";

/**
 * Returns the mean unavailability and its confidence interval, from the fraction of time that each
 * replication was down. Fractions that are weighted sums over importance-sampling branches may exceed 1.
 *
 * Downtime per replication is heavily skewed, so this uses Hall's skewness-adjusted t. When one replication
 * in ten has any downtime, 95 % intervals from 50 to 200 replications cover 94 to 97 %, compared with 82 to
 * 91 % for plain t intervals (measured with exponential repair times). If all fractions are equal, there is
 * no variance and `intervalForIdenticalValues` gives the bounds. Throws a RangeError for an empty array, a
 * negative value or an invalid confidence.
 */
export function unavailabilityInterval(downtimeFractions: Float64Array, confidence: number): Interval {
  checkConfidence(confidence);
  checkNotEmpty(downtimeFractions, "availability");
  for (const fraction of downtimeFractions) {
    if (!(fraction >= 0)) throw new RangeError(`a downtime fraction must not be negative, got ${fraction}`);
  }
  const first = downtimeFractions[0] as number;
  if (downtimeFractions.every((fraction) => fraction === first)) {
    return intervalForIdenticalValues(Math.min(first, 1), downtimeFractions.length, confidence);
  }
  const interval = clampInterval(hallMeanInterval(momentsOf(downtimeFractions), confidence), 0, 1);
  return { ...interval, estimate: Math.min(interval.estimate, 1) };
}

/**
 * Returns a confidence interval for the mean of a variable in [0, 1] whose n `observations` all equal
 * `value`.
 *
 * Suppose that m trials all give the same known value. The probability of a different value is then at most b
 * = 1 - (1 - confidence)^(1/m). At 95 % confidence, b is about 3/m (the rule of three). A different value
 * could be anywhere from 0 to 1, so the interval is [value (1 - b), value (1 - b) + b].
 *
 * If `value` is 0, then m = n. Otherwise m = n - 1, because the first observation only establishes which
 * value repeats.
 */
export function intervalForIdenticalValues(
  value: number,
  observations: number,
  confidence: number,
): Interval {
  const trials = value === 0 ? observations : observations - 1;
  const other = trials === 0 ? 1 : -Math.expm1(Math.log1p(-confidence) / trials);
  return {
    estimate: value,
    lower: value * (1 - other),
    upper: value * (1 - other) + other,
    confidence,
    observations,
    method:
      value === 0
        ? "no downtime seen: one-sided bound 1 - alpha^(1/n)"
        : "all observations equal: bound for a share in [0, 1]",
    ...(value !== 0 && { qualifiers: ["unvarying"] }),
  };
}
