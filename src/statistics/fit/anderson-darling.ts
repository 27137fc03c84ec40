/**
 * The Anderson-Darling and Kolmogorov-Smirnov goodness-of-fit statistics, extended to right-censored data.
 */
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import { type LifetimeSample, lifetimeCount } from "./lifetimes.ts";

/** Measures of the distance between the observed and the fitted survival curve. */
export interface FitDiscrepancy {
  /** The Anderson-Darling statistic A^2. */
  readonly statistic: number;
  /** The Kolmogorov-Smirnov statistic D: the largest difference between the two curves, from 0 to 1. */
  readonly distance: number;
}

/** The margin that keeps probabilities away from 0 and 1, where logarithms would be infinite. */
const EDGE = 1e-15;

/**
 * Measures how far a fitted distribution is from the observed lifetimes. Returns the Kolmogorov-Smirnov
 * statistic and the Anderson-Darling statistic A^2.
 *
 * A^2 compares the observed (Kaplan-Meier) survival curve KM with the fitted curve S = 1 - F. For n
 * lifetimes, up to the longest one:
 * A^2 = integral of (KM - S)^2 / V dF
 * V(t) = (S^2 / n) * integral up to t of dF / (S^2 G)
 * V is the variance of KM (N. Breslow, J. Crowley, Ann. Stat. 2 (1974) 437-453). G(t) is the reverse
 * Kaplan-Meier estimate of the share not censored before t.
 *
 * Without censoring, V is F (1 - F) / n, which gives the classic A^2 (T. W. Anderson, D. A. Darling, J. Am.
 * Stat. Assoc. 49 (1954) 765-769). With censoring at a single time, A^2 is the statistic of A. N. Pettitt and
 * M. A. Stephens (Biometrika 63 (1976) 291-298). With censoring at many times, dividing by F (1 - F) / n
 * instead of V would let the last few failures dominate.
 */
export function measureFitDiscrepancy(
  data: LifetimeSample,
  family: DistributionFamily,
  point: LogScaleParameters,
): FitDiscrepancy {
  const { ended, censored } = data;
  const fittedEnded = family.logSurvival(data.logEnded, point);
  const fittedCensored = family.logSurvival(data.logCensored, point);
  const n = lifetimeCount(data);
  let total = 0;
  let distance = 0;
  let survival = 1;
  let uncensored = 1;
  // Integrate over s = 1 / S, where S = 1 - F is the fitted survival function. s runs from 1 to infinity, and
  // ds = dF / S^2.
  let s = 1;
  let variance = 0;
  let failed = 0;
  let censoredCount = 0;
  while (failed < ended.length || censoredCount < censored.length) {
    // Process a failure before a censoring at the same time, because the censored observation was still at
    // risk then.
    const isFailure = censoredCount === censored.length || ended[failed] <= censored[censoredCount];
    const next = 1 / survivalOf(isFailure ? fittedEnded[failed] : fittedCensored[censoredCount]);
    total += uncensored * segmentIntegral(survival, s - variance * uncensored, s, next);
    variance += (next - s) / uncensored;
    s = next;
    distance = Math.max(distance, Math.abs(survival - 1 / s));
    const risk = n - failed - censoredCount;
    if (isFailure) {
      survival = risk === 1 ? 0 : (survival * (risk - 1)) / risk;
      failed++;
    } else {
      uncensored = (uncensored * (risk - 1)) / risk;
      censoredCount++;
    }
    distance = Math.max(distance, Math.abs(survival - 1 / s));
  }
  if (survival === 0) total += uncensored * andersonDarlingTail(s - variance * uncensored, s);
  return { statistic: n * total, distance };
}

function survivalOf(logSurvival: number): number {
  return Math.min(Math.max(Math.exp(logSurvival), EDGE), 1 - EDGE);
}

/**
 * Returns the integral of (survival - 1 / s)^2 / (s - origin) ds from `from` to `to`, where 1 <= origin <=
 * from <= to.
 */
function segmentIntegral(survival: number, origin: number, from: number, to: number): number {
  const gap = 1 / origin - survival;
  const near = from > origin && gap !== 0 ? gap * gap * Math.log((to - origin) / (from - origin)) : 0;
  return near + ((2 * survival - 1 / origin) / origin) * Math.log(to / from) + (1 / to - 1 / from) / origin;
}

/**
 * Returns the integral of 1 / (s^2 (s - origin)) ds from `from` to infinity. It is the part of the
 * Anderson-Darling statistic in which the empirical survival function is 0.
 */
export function andersonDarlingTail(origin: number, from: number): number {
  return -(Math.log1p(-origin / from) / origin + 1 / from) / origin;
}
