/**
 * The delta-method confidence interval for a ratio sum(x) / sum(y) over replications, where 0 <= x <= y, such
 * as the fraction of downtime that one component caused. It needs only running sums, so it suits cases with
 * too many ratios to store every replication's values.
 */
import { intervalForIdenticalValues } from "./availability.ts";
import { studentQuantile } from "./distributions.ts";
import { checkConfidence, clampInterval, type Interval } from "./interval.ts";

/**
 * Running sums over replications for estimating the ratio `part` / `whole`: the sums of the parts, the
 * wholes, their squares and their products.
 */
export interface PartAndWholeSums {
  /**
   * The number of replications that contribute to the ratio, that is, those whose denominator is positive.
   */
  count: number;
  part: number;
  whole: number;
  partSquares: number;
  wholeSquares: number;
  products: number;
}

/**
 * The rounding tolerance for a share of 100 %. If the numerator is within this relative distance of the
 * denominator, the two count as equal.
 */
const ROUNDING = 1e-9;

/**
 * Returns the confidence interval for the ratio `sums.part` / `sums.whole`, by the delta method for log(part
 * / (whole - part)) with Student's t. It uses the same method as `shareOfWholeInterval` (see there for the
 * source), but works from running sums.
 */
export function shareIntervalFromSums(sums: PartAndWholeSums, confidence: number): Interval {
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
    const bound = intervalForIdenticalValues(isAll ? 1 : part / whole, count, confidence);
    return { ...clampInterval(bound, 0, 1), method: "all alike: bound for a share" };
  }
  const restSquares = sums.wholeSquares - 2 * sums.products + sums.partSquares;
  const partTimesRest = sums.products - sums.partSquares;
  // `spread` gives the standard error of the share's logit, log(`part` / `rest`), by the delta method. With x
  // and y as one replication's contributions to `part` and `rest`:
  // spread = sum over replications of (x / part - y / rest)^2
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
