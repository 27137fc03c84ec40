/**
 * Fits distributions to right-censored lifetimes by maximum likelihood, and ranks them by Akaike's
 * information criterion (AIC).
 */
import { checkConfidence, type Interval } from "../interval.ts";
import { sum } from "../sum.ts";
import { approximateLogLikelihood } from "./condensed.ts";
import { exponential } from "./exponential.ts";
import type { DistributionFamily, DistributionFamilyName, LogScaleParameters } from "./family.ts";
import { gamma } from "./gamma.ts";
import { type LifetimeSample, longestLifetime } from "./lifetimes.ts";
import { lognormal } from "./lognormal.ts";
import {
  type LogScaleConfidenceLimits,
  likelihoodRatioConfidenceLimits,
  profileConfidenceLimits,
} from "./profile.ts";
import { weibull } from "./weibull.ts";

export const DISTRIBUTION_FAMILIES: readonly DistributionFamily[] = [exponential, weibull, lognormal, gamma];

/**
 * One distribution family fitted to a sample of lifetimes, with confidence intervals for its parameters and
 * its mean.
 */
export interface DistributionFit {
  readonly family: DistributionFamily;
  readonly point: LogScaleParameters;
  /** The shape parameter, or sigma for a lognormal distribution. It is undefined for the exponential. */
  readonly spread: Interval | undefined;
  /**
   * The scale parameter in the unit of the lifetimes: the median for a lognormal, and the mean for an
   * exponential.
   */
  readonly location: Interval;
  /** The mean of the fitted distribution, in the unit of the lifetimes. */
  readonly mean: Interval;
  /** The maximized log-likelihood. Its value depends on the unit of time in which the lifetimes are given. */
  readonly logLikelihood: number;
  /**
   * Akaike's information criterion, 2 (parameters - log-likelihood). Source: H. Akaike, IEEE Trans. Automat.
   * Contr. 19 (1974) 716-723.
   */
  readonly aic: number;
  /**
   * The Akaike weight: exp(-(aic - lowest aic) / 2), normalized over all fits. Source: K. P. Burnham, D. R.
   * Anderson (2002), section 2.9.
   */
  readonly weight: number;
}

export interface RankedFits {
  /** The successful fits, in ascending order of AIC. */
  readonly fits: readonly DistributionFit[];
  /** The distribution families that have no maximum likelihood estimate for the data. */
  readonly failed: readonly DistributionFamilyName[];
}

const METHOD = "profile likelihood";

/** The relative difference below which two lifetimes are treated as equal. */
const EQUAL = 1e-6;

/**
 * Fits every distribution family that has an estimate for `data`. There are no fits if all lifetimes are
 * censored.
 */
export function fitFamilies(data: LifetimeSample, confidence: number): RankedFits {
  checkConfidence(confidence);
  const unweighted = DISTRIBUTION_FAMILIES.flatMap((family) => fitFamily(family, data, confidence) ?? []);
  const least = Math.min(...unweighted.map(({ aic }) => aic));
  const likelihood = ({ aic }: { aic: number }) => Math.exp((least - aic) / 2);
  const total = unweighted.reduce((sum, fit) => sum + likelihood(fit), 0);
  const fits = unweighted
    .map((fit): DistributionFit => ({ ...fit, weight: likelihood(fit) / total }))
    .sort((a, b) => a.aic - b.aic);
  const failed = DISTRIBUTION_FAMILIES.filter((family) => !fits.some((fit) => fit.family === family));
  return { fits, failed: failed.map(({ name }) => name) };
}

/**
 * Returns whether the likelihood of the two-parameter families has a maximum. It has none if all uncensored
 * lifetimes are equal and no censored one is longer, because narrowing the distribution then raises the
 * likelihood without limit.
 */
export function hasBoundedLikelihood(data: LifetimeSample): boolean {
  const { ended } = data;
  return ended.length > 0 && ended[0] < longestLifetime(data) * (1 - EQUAL);
}

/**
 * Returns the maximum likelihood estimate of the family's parameters, or undefined if no such estimate exists
 * for `data`.
 */
export function maximumLikelihoodEstimate(
  family: DistributionFamily,
  data: LifetimeSample,
  start?: LogScaleParameters,
): LogScaleParameters | undefined {
  if (data.ended.length === 0 || (family.parameters === 2 && !hasBoundedLikelihood(data))) return undefined;
  return family.maximize(data, start);
}

/**
 * Fits one distribution family, such as Weibull, to `data` and computes profile likelihood intervals. Returns
 * undefined if no maximum of the likelihood is found.
 */
export function fitFamily(
  family: DistributionFamily,
  data: LifetimeSample,
  confidence: number,
): Omit<DistributionFit, "weight"> | undefined {
  const point = maximumLikelihoodEstimate(family, data);
  if (point === undefined) return undefined;
  const logLikelihood =
    sum(family.logDensity(data.logEnded, point)) + sum(family.logSurvival(data.logCensored, point));
  if (!Number.isFinite(logLikelihood)) return undefined;
  const intervals = intervalsAround(family, data, point, confidence);
  const mean = intervals.mean();
  return {
    family,
    point,
    spread: family.parameters === 1 ? undefined : intervals.spread(),
    location: family.parameters === 1 ? mean : intervals.location(),
    mean,
    logLikelihood,
    aic: 2 * (family.parameters - logLikelihood),
  };
}

/**
 * Recomputes the confidence interval of a fit's mean at the given `confidence` level. `data` must be the
 * sample that was fitted.
 */
export function fittedMeanInterval(
  { family, point }: DistributionFit,
  data: LifetimeSample,
  confidence: number,
): Interval {
  return intervalsAround(family, data, point, confidence).mean();
}

/** Returns functions that compute the interval of each parameter, given the maximum likelihood `point`. */
function intervalsAround(
  family: DistributionFamily,
  data: LifetimeSample,
  point: LogScaleParameters,
  confidence: number,
): Record<"spread" | "location" | "mean", () => Interval> {
  const { spread, location } = point;
  const likelihoodAt = approximateLogLikelihood(family, data, point);
  const step = 1 / Math.sqrt(data.ended.length);
  const interval = (
    value: number,
    other: number,
    at: (value: number, other: number) => LogScaleParameters,
  ): Interval => {
    const limits: LogScaleConfidenceLimits =
      family.parameters === 1
        ? likelihoodRatioConfidenceLimits(
            (coordinate) => likelihoodAt(at(coordinate, other)),
            value,
            step,
            confidence,
          )
        : profileConfidenceLimits(
            (coordinate, rest) => likelihoodAt(at(coordinate, rest)),
            { value, other, logLikelihood: likelihoodAt(point) },
            step,
            confidence,
          );
    return {
      estimate: Math.exp(value),
      lower: Math.exp(limits.lower),
      upper: Math.exp(limits.upper),
      confidence,
      observations: data.ended.length,
      method: METHOD,
    };
  };
  return {
    spread: () => interval(spread, location, (value, other) => ({ spread: value, location: other })),
    location: () => interval(location, spread, (value, other) => ({ spread: other, location: value })),
    // To get an interval for the mean, treat log(mean) as a parameter in place of `location`. The mean is
    // proportional to the scale exp(location), so location = log(mean) - log(mean at location 0).
    mean: () =>
      interval(family.logMean(point), spread, (value, other) => ({
        spread: other,
        location: value - family.logMean({ spread: other, location: 0 }),
      })),
  };
}
