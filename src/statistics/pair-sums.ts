/**
 * The delta-method interval for a share, computed from running sums over replications of a part x and its
 * whole y (0 <= x <= y). It is for cases with too many shares to keep every replication's values.
 */
import { unvaryingInterval } from "./availability.ts";
import { studentQuantile } from "./distributions.ts";
import { checkConfidence, clampInterval, type Interval } from "./interval.ts";

export interface PairSums {
  /** The number of replications in which the share's denominator, `whole`, is positive. */
  count: number;
  part: number;
  whole: number;
  partSquares: number;
  wholeSquares: number;
  products: number;
}

/**
 * The relative difference between a share's numerator and denominator below which they are treated as equal.
 */
const ROUNDING = 1e-9;

/**
 * Returns the confidence interval for the share `sums.part` / `sums.whole`, by the delta method for log(part
 * / (whole - part)) with Student's t. This is `shareInterval`, which cites the source, computed from running
 * sums.
 */
export function shareOfSums(sums: PairSums, confidence: number): Interval {
  checkConfidence(confidence);
  const { count, part, whole } = sums;
  const rest = whole - part;
  if (count === 0) {
    return {
      estimate: Number.NaN,
      lower: 0,
      upper: 1,
      confidence,
      observations: 0,
      method: "nothing to share",
    };
  }
  const isAll = rest <= ROUNDING * whole;
  if (part <= 0 || isAll || count < 2) {
    const bound = unvaryingInterval(isAll ? 1 : part / whole, count, confidence);
    return { ...clampInterval(bound, 0, 1), method: "all alike: bound for a share" };
  }
  const restSquares = sums.wholeSquares - 2 * sums.products + sums.partSquares;
  const partTimesRest = sums.products - sums.partSquares;
  // The sum over replications of (x / X - y / Y)^2, where x is the share's numerator, y is its denominator
  // minus x, and X and Y are their totals.
  const spread =
    sums.partSquares / (part * part) - (2 * partTimesRest) / (part * rest) + restSquares / (rest * rest);
  const error = Math.sqrt((Math.max(0, spread) * count) / (count - 1));
  const margin = studentQuantile((1 + confidence) / 2, count - 1) * error;
  const logit = Math.log(part / rest);
  return {
    estimate: part / whole,
    lower: 1 / (1 + Math.exp(margin - logit)),
    upper: 1 / (1 + Math.exp(-margin - logit)),
    confidence,
    observations: count,
    method: "ratio of totals, delta method on the logit",
  };
}
