/**
 * Two-stage sample size determination: a pilot run decides how many replications reach a relative precision.
 */
import { studentQuantile } from "./distributions.ts";
import { checkConfidence } from "./interval.ts";
import { hallLimits } from "./mean-interval.ts";
import { type Moments, momentsOf, skewness, variance } from "./moments.ts";
import { countNonZero } from "./pilot.ts";

export interface ReplicationsNeededOptions {
  /** The probability, in (0, 1), with which the run should reach the precision. The default is 0.9. */
  readonly assurance?: number;
  /** The minimum number of replications to run, at least 2. The default is 30. */
  readonly minimum?: number;
  /** The maximum number of replications to run. The default is 1,000,000. */
  readonly maximum?: number;
}

export interface ReplicationsNeeded {
  /** The number of replications to run, in addition to the discarded pilot. */
  readonly replications: number;
  /**
   * True if the number of replications was capped, because the requested precision needs more than the
   * `maximum` option allows or because the pilot run observed only zeros.
   */
  readonly capped: boolean;
  /**
   * The pilot's squared coefficient of variation, (standard deviation / mean)^2, or NaN if all its values are
   * 0.
   */
  readonly squaredCv: number;
  /**
   * An upper prediction limit for the squared coefficient of variation that the planned run will observe. The
   * `assurance` option is the probability that the run stays within this limit.
   */
  readonly squaredCvUpper: number;
}

/**
 * Returns the number of replications needed to estimate the mean of a non-negative quantity to a relative
 * precision. The half-width of `hallMeanInterval`, divided by the estimate, should be at most
 * `relativePrecision` (0.1 for +-10 %).
 *
 * This is a two-stage rule that discards its pilot. The pilot determines N, and exactly N new replications
 * with independent random numbers give the estimate and interval. N does not depend on their outcome, so:
 * - Bias and coverage are guaranteed to be the same as with an N fixed in advance. For the same reason,
 *   extending the pilot after inspecting it does no harm.
 * - Reaching the precision with probability `assurance` is a target, not a guarantee. At 0.9, with a pilot
 *   that satisfies `pilotIsEnough` for the planned N, it was reached in 90 to 94 % of runs with exponential
 *   repair times. With lognormal ones, whose tails a pilot seldom sees, it was about 75 % at sigma 1 and 50 %
 *   at sigma 1.5. A run that falls short has a wider but still valid interval.
 *
 * N comes from an upper prediction limit on the squared coefficient of variation c. The estimate of log c has
 * standard deviation sd(psi) / sqrt(n), where psi_i = (x_i - m)^2 / s^2 - 1 - 2 (x_i - m) / m is the
 * influence of one observation. The run's own c varies likewise, which gives the factor sqrt(1/n + 1/N). The
 * limit is the upper end of the two-sided `assurance` interval, which partly compensates for the skewness of
 * psi. It uses Student's t with degrees of freedom from the non-zero replications, because zeros carry no
 * information about magnitudes.
 */
export function replicationsNeeded(
  pilot: Float64Array,
  relativePrecision: number,
  confidence: number,
  options: ReplicationsNeededOptions = {},
): ReplicationsNeeded {
  const { assurance = 0.9, minimum = 30, maximum = 1_000_000 } = options;
  checkArguments(pilot, relativePrecision, confidence, { assurance, minimum, maximum });
  const moments = momentsOf(pilot);
  if (!(moments.mean > 0)) {
    return { replications: maximum, capped: true, squaredCv: Number.NaN, squaredCvUpper: Number.NaN };
  }
  const squaredCv = variance(moments) / (moments.mean * moments.mean);
  const margin = influenceMargin(pilot, moments, assurance);
  const skew = skewness(moments);

  const squaredCvUpper = (n: number) => squaredCv * Math.exp(margin * Math.sqrt(1 / pilot.length + 1 / n));
  const isPrecise = (n: number) => {
    const limits = hallLimits(n, skew, confidence);
    return Math.sqrt(squaredCvUpper(n) / n) * ((limits.above - limits.below) / 2) <= relativePrecision;
  };
  const replications = smallestThat(isPrecise, minimum, maximum);
  return {
    replications,
    capped: !isPrecise(replications),
    squaredCv,
    squaredCvUpper: squaredCvUpper(replications),
  };
}

/**
 * Returns the smallest integer in [`low`, `high`] that satisfies `condition`, or `high` if none does. It uses
 * binary search, so `condition` must stay true once it is true.
 */
export function smallestThat(condition: (n: number) => boolean, low: number, high: number): number {
  let first = low;
  let last = high;
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    if (condition(middle)) last = middle;
    else first = middle + 1;
  }
  return first;
}

/**
 * Returns sqrt(n) times the margin by which the true log(variance / mean^2) may exceed its estimate from the
 * n `values`. See `replicationsNeeded` for the derivation.
 */
function influenceMargin(values: Float64Array, moments: Moments, assurance: number): number {
  const spread = variance(moments);
  if (spread === 0) return 0;
  const influence = values.map((value) => {
    const delta = value - moments.mean;
    return (delta * delta) / spread - 1 - (2 * delta) / moments.mean;
  });
  const degreesOfFreedom = Math.max(1, countNonZero(values) - 1);
  return studentQuantile((1 + assurance) / 2, degreesOfFreedom) * Math.sqrt(variance(momentsOf(influence)));
}

function checkArguments(
  pilot: Float64Array,
  relativePrecision: number,
  confidence: number,
  options: Required<ReplicationsNeededOptions>,
): void {
  checkConfidence(confidence);
  if (pilot.length < 2) throw new RangeError("a pilot needs at least two replications");
  if (pilot.some((value) => !(value >= 0))) throw new RangeError("the pilot's values must not be negative");
  if (!(relativePrecision > 0)) {
    throw new RangeError(`relative precision must be positive, got ${relativePrecision}`);
  }
  const { assurance, minimum, maximum } = options;
  if (!(assurance > 0 && assurance < 1)) {
    throw new RangeError(`assurance must lie between 0 and 1, got ${assurance}`);
  }
  if (!(Number.isInteger(minimum) && Number.isInteger(maximum) && 2 <= minimum && minimum <= maximum)) {
    throw new RangeError(`need whole numbers 2 <= minimum <= maximum, got ${minimum} and ${maximum}`);
  }
}
