/** Paired comparison of two variants under common random numbers, with a Bonferroni correction. */
import { normalQuantile } from "./distributions.ts";
import { checkConfidence, checkNotEmpty, type Interval } from "./interval.ts";
import { type Moments, momentsOf, variance } from "./moments.ts";
import { countNonZero } from "./pilot.ts";
import { smallestThat } from "./replications-needed.ts";
import { signedMeanInterval, signedMeanMargins, signedMomentsOf } from "./signed-mean-interval.ts";

/**
 * The outcome for the second variant relative to the first, where lower values are better. `alike` means that
 * they were identical in every replication.
 */
export type Verdict = "better" | "worse" | "undecided" | "alike";

export interface PairedDifference {
  /**
   * The mean of the second variant minus the first, in the unit of the values. The interval is unbounded if
   * no replication differs.
   */
  readonly difference: Interval;
  /** The number of replications in which the two variants differ. */
  readonly differing: number;
  /** The correlation between the two variants over replications, or NaN if one of them is constant. */
  readonly correlation: number;
  /**
   * The share of variance that pairing saved compared with independent runs. It is negative if pairing did
   * harm, and NaN if neither variant varies.
   */
  readonly varianceSaved: number;
  readonly verdict: Verdict;
  /**
   * The total number of replications that would decide the comparison with 90 % probability if the true
   * difference equals the estimated one. This is only an order of magnitude, because the estimate is seldom
   * accurate to within a factor of two. It is undefined if the comparison is already decided or no prediction
   * is possible.
   */
  readonly replicationsNeeded: number | undefined;
}

/**
 * The probability with which the suggested number of replications decides a comparison, if the difference is
 * as estimated.
 */
const assurance = 0.9;

/** The largest number of replications that is ever suggested for deciding a comparison. */
const replicationsMax = 1e9;

/**
 * Compares two variants that ran with common random numbers, using the differences between their paired
 * replications. See `signedMeanInterval` for the interval and its measured coverage.
 *
 * A Bonferroni correction makes `comparisons` such intervals hold jointly with `confidence`, and the returned
 * interval reports that joint level. A winner is named if the interval excludes 0 and enough replications
 * differ that they could not all favor one side by chance (6 at 95 %).
 *
 * Equal variants with independent outages get a winner in at most 5 % of runs, within measurement error
 * (normal, exponential, and lognormal with sigma 1 and 1.5; 30 to 2,000 replications; 500 to 1,500 runs). If
 * a few long outages offset many short ones, that rate is about 10 % while one to three long outages are
 * expected, and 5 % from ten on, because the data cannot reveal an outage that has not occurred yet.
 *
 * If no replication differs, the verdict is `alike`, which shows only that the share of differing
 * replications is probably below `shareUnseen`. Throws a RangeError for empty arrays, unequal lengths, a
 * non-finite value, or an invalid `confidence` or `comparisons`.
 */
export function pairedDifference(
  first: Float64Array,
  second: Float64Array,
  confidence: number,
  comparisons = 1,
): PairedDifference {
  checkPairs(first, second);
  const adjustedConfidence = bonferroniConfidence(confidence, comparisons);
  const differences = first.map((value, i) => (second[i] as number) - value);
  const differing = countNonZero(differences);
  const interval = differenceInterval(differences, differing, adjustedConfidence);
  const verdict = verdictOn(interval, differing);
  const together = comparisons === 1 ? "" : `, ${comparisons} intervals that hold together (Bonferroni)`;
  return {
    difference: { ...interval, confidence, method: `paired differences, ${interval.method}${together}` },
    differing,
    ...pairingEffect(momentsOf(first), momentsOf(second), momentsOf(differences)),
    verdict,
    replicationsNeeded:
      verdict === "undecided" ? replicationsToSettle(differences, differing, adjustedConfidence) : undefined,
  };
}

/**
 * Returns the Bonferroni-adjusted confidence level at which `intervals` intervals hold jointly with
 * `confidence`.
 */
export function bonferroniConfidence(confidence: number, intervals: number): number {
  checkConfidence(confidence);
  if (!(Number.isInteger(intervals) && intervals >= 1)) {
    throw new RangeError(`intervals must be a whole number >= 1, got ${intervals}`);
  }
  return 1 - (1 - confidence) / intervals;
}

/**
 * Returns the upper confidence bound on the probability of an event that occurred in none of n
 * `replications`: 1 - (1 - confidence)^(1/n). This is about 3/n at 95 % (the rule of three).
 */
export function shareUnseen(replications: number, confidence: number): number {
  checkConfidence(confidence);
  return -Math.expm1(Math.log1p(-confidence) / replications);
}

function differenceInterval(differences: Float64Array, differing: number, confidence: number): Interval {
  const observations = differences.length;
  const first = differences[0] as number;
  if (differing === 0) {
    const bounds = { estimate: 0, lower: -Infinity, upper: Infinity };
    return { ...bounds, confidence, observations, method: "none differs: no bound" };
  }
  if (observations > 1 && differences.every((difference) => difference === first)) {
    return equalDifferences(first, observations, confidence);
  }
  const interval = signedMeanInterval(differences, confidence);
  if (differing >= differingMin(confidence)) return interval;
  return {
    ...interval,
    lower: Math.min(0, interval.lower),
    upper: Math.max(0, interval.upper),
    method: `${interval.method}, takes in 0 as only ${differing} differ`,
  };
}

/**
 * Returns the fewest differing replications that can establish a winner (a sign test). If neither variant is
 * better, k differences all have the same sign with probability 2^(1 - k), which must not exceed 1 -
 * `confidence`.
 */
function differingMin(confidence: number): number {
  return Math.ceil(1 - Math.log2(1 - confidence));
}

/**
 * Returns the confidence interval for the mean of n paired differences that all equal the same non-zero
 * `value`. Seeing the first difference repeated n - 1 times gives an upper bound on the probability of a
 * different one. Any such unseen difference is assumed to lie within 2 |value| of `value`. The interval
 * therefore excludes 0 once n reaches `differingMin`.
 */
function equalDifferences(value: number, observations: number, confidence: number): Interval {
  const margin = 2 * Math.abs(value) * shareUnseen(observations - 1, confidence);
  return {
    estimate: value,
    lower: value - margin,
    upper: value + margin,
    confidence,
    observations,
    method: "all equal: bound for others of the same size",
  };
}

function verdictOn(interval: Interval, differing: number): Verdict {
  if (differing === 0) return "alike";
  if (interval.upper < 0) return "better";
  if (interval.lower > 0) return "worse";
  return "undecided";
}

/**
 * Predicts how many replications a comparison needs: the smallest number for which the confidence interval of
 * the mean difference would exclude 0 with probability `assurance`, if future differences resemble the
 * observed ones. Enough replications must have a non-zero difference, and the absolute mean must exceed the
 * interval's margin by z standard errors, where z is the normal quantile of `assurance`. Returns undefined if
 * no prediction is possible.
 *
 * The prediction was tested on inconclusive pilot runs of 50 to 400 replications, so the figures include the
 * pilots' sampling error. The predicted number was enough in 92 % of comparisons with normal differences, 97
 * % with a few exponential outages in one variant, and 72 % with outages in both variants in a ratio of three
 * to one. With lognormal outages in both variants, whose tails a pilot misses, it was enough in 60 % (sigma
 * 1) and 49 % (sigma 1.5).
 */
function replicationsToSettle(
  differences: Float64Array,
  differing: number,
  confidence: number,
): number | undefined {
  const moments = signedMomentsOf(differences);
  const { count, mean } = moments.all;
  if (count < 2 || mean === 0) return undefined;
  const z = normalQuantile(assurance);
  const least = differingMin(confidence);
  const settles = (n: number) => {
    const expected = (differing / count) * n;
    const { down, up } = signedMeanMargins(moments, n, confidence);
    const standardError = Math.sqrt(variance(moments.all) / n);
    return (
      expected - z * Math.sqrt(expected * (1 - differing / count)) >= least &&
      Math.abs(mean) >= (mean > 0 ? down : up) + z * standardError
    );
  };
  let enough = 4 * count;
  while (enough < replicationsMax && !settles(enough)) enough *= 4;
  if (enough >= replicationsMax) return undefined;
  return smallestThat(settles, Math.max(count + 1, enough / 4), enough);
}

/**
 * Returns the correlation of two paired samples and the share of variance that pairing saves. Both follow
 * from Var(b - a) = Var(a) + Var(b) - 2 Cov(a, b).
 */
function pairingEffect(a: Moments, b: Moments, difference: Moments) {
  const unpaired = a.m2 + b.m2;
  const product = Math.sqrt(a.m2) * Math.sqrt(b.m2);
  const correlation = product > 0 ? (unpaired - difference.m2) / (2 * product) : Number.NaN;
  return {
    correlation: Math.min(1, Math.max(-1, correlation)),
    varianceSaved: 1 - difference.m2 / unpaired,
  };
}

function checkPairs(first: Float64Array, second: Float64Array): void {
  checkNotEmpty(first, "a paired difference");
  if (first.length !== second.length) {
    throw new RangeError(`pairs need arrays of equal length, got ${first.length} and ${second.length}`);
  }
  for (const values of [first, second]) {
    const bad = values.find((value) => !Number.isFinite(value));
    if (bad !== undefined) throw new RangeError(`a paired difference needs finite values, got ${bad}`);
  }
}
