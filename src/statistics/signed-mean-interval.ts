/**
 * A confidence interval for the mean of signed, heavy-tailed values, by the method of variance estimates
 * recovery (MOVER) applied to two Hall intervals.
 */
import { studentQuantile } from "./distributions.ts";
import { checkConfidence, checkNotEmpty, type Interval } from "./interval.ts";
import { hallMeanInterval, hallTStatisticBounds } from "./mean-interval.ts";
import { type Moments, momentsOf, skewness, variance } from "./moments.ts";

/**
 * The moments of signed values x (`all`), of their positive parts max(0, x) (`above`), and of their negative
 * parts max(0, -x) (`below`).
 */
export interface MomentsBySign {
  readonly all: Moments;
  readonly above: Moments;
  readonly below: Moments;
}

export function momentsBySign(values: Float64Array): MomentsBySign {
  return {
    all: momentsOf(values),
    above: momentsOf(values.map((value) => Math.max(0, value))),
    below: momentsOf(values.map((value) => Math.max(0, -value))),
  };
}

/**
 * Returns a confidence interval for the mean of independent values that are mostly zero, with a few large
 * positive and negative ones. An example is the difference in downtime between two variants that behave
 * identically in most replications.
 *
 * Hall's interval corrects for the sample skewness. Here one extreme value determines that skewness, so
 * Hall's interval misses the true mean twice as often as it should. The positive and negative parts therefore
 * get separate Hall intervals. These are combined, using the correlation of the parts, by the method of
 * variance estimates recovery (G. Y. Zou, A. Donner, Stat. Med. 27 (2008) 1693-1702). If all values have the
 * same sign, each bound is the wider of Hall's and Student's.
 *
 * Measured coverage of the nominal 95 % interval (30 to 2,000 values, 400 to 1,500 runs each, standard error
 * 0.6 to 1.1 %):
 * - Normal values: 94 to 97 %.
 * - Exponential outages, equal in both variants: at least 95 % (Hall's alone: 87 to 95 %).
 * - Exponential outages, with three times the downtime in one variant: 94 to 99 % with six or more non-zero
 *   values, and 90 % with two (Hall's alone: 81 to 96 %).
 * - Exponential outages in one variant only: at least 94 % with four or more non-zero values, and 92 % with
 *   fewer.
 * - Lognormal outages with sigma 1, or with sigma 1.5 in both variants: about the same as exponential ones.
 * - Lognormal outages with sigma 1.5 in one variant only: 82 to 86 % with fewer than ten non-zero values, and
 *   92 to 96 % with more.
 *
 * The interval is never narrower than Student's. It is as wide as Hall's with many non-zero values, and up to
 * twice as wide with few.
 */
export function signedMeanInterval(values: Float64Array, confidence: number): Interval {
  checkConfidence(confidence);
  checkNotEmpty(values, "a mean");
  const moments = momentsBySign(values);
  if (values.length === 1) return hallMeanInterval(moments.all, confidence);
  const { mean } = moments.all;
  const margins = signedMeanMargins(moments, values.length, confidence);
  return {
    estimate: mean,
    lower: mean - margins.down,
    upper: mean + margins.up,
    confidence,
    observations: values.length,
    method: "skewness-adjusted t by sign (Hall 1992, Zou and Donner 2008)",
  };
}

/**
 * Returns how far the interval of `signedMeanInterval` would extend below and above the mean, for `count`
 * values with the given `moments`.
 */
export function signedMeanMargins(
  moments: MomentsBySign,
  count: number,
  confidence: number,
): { down: number; up: number } {
  const { all, above, below } = moments;
  const gain = hallMargins(above, count, confidence);
  const loss = hallMargins(below, count, confidence);
  // The positive part (`above`) and the negative part (`below`) of a value are never both non-zero, so their
  // sample covariance is -above.mean * below.mean * n / (n - 1).
  const product = (above.mean * below.mean * all.count) / (all.count - 1);
  const spread = Math.sqrt(variance(above) * variance(below));
  const correlation = spread > 0 ? -product / spread : 0;
  const student = studentQuantile((1 + confidence) / 2, count - 1) * Math.sqrt(variance(all) / count);
  return {
    down: Math.max(student, combineMargins(gain.down, loss.up, correlation)),
    up: Math.max(student, combineMargins(gain.up, loss.down, correlation)),
  };
}

function hallMargins(moments: Moments, count: number, confidence: number): { down: number; up: number } {
  const standardError = Math.sqrt(variance(moments) / count);
  const limits = hallTStatisticBounds(count, skewness(moments), confidence);
  return { down: standardError * limits.above, up: -standardError * limits.below };
}

/**
 * Returns the confidence margin of a difference of two estimates, from their one-sided margins `a` and `b`
 * and their `correlation` (the method of variance estimates recovery).
 */
function combineMargins(a: number, b: number, correlation: number): number {
  return Math.sqrt(a * a + b * b - 2 * correlation * a * b);
}
