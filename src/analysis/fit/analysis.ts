/**
 * Fits distribution families to observed durations by maximum likelihood, tests their goodness of fit, and
 * recommends one by AIC.
 */

import { StateArrays } from "../../kernel/arrays.ts";
import * as kernel from "../../kernel/distributions.ts";
import { RandomStreams } from "../../kernel/streams.ts";
import { UNCERTAIN_RANGE_COVERAGE } from "../../scenario/uncertainty/range.ts";
import type { DistributionFamilyName, LogScaleParameters } from "../../statistics/fit/family.ts";
import {
  type DistributionFit,
  fitFamilies,
  fittedMeanInterval,
  hasBoundedLikelihood,
} from "../../statistics/fit/fit.ts";
import {
  type BootstrapDraws,
  type GoodnessOfFit,
  goodnessOfFit,
} from "../../statistics/fit/goodness-of-fit.ts";
import {
  createLifetimeSample,
  type LifetimeSample,
  longestLifetime,
  totalObservedLifetime,
} from "../../statistics/fit/lifetimes.ts";
import type { Interval } from "../../statistics/interval.ts";
import { poissonRateInterval } from "../../statistics/rate.ts";
import { formatCount } from "../../text/format/format.ts";
import type { ObservedTimes } from "./observed.ts";

export interface FitAnalysisOptions {
  /** The confidence level of the intervals, strictly between 0 and 1. */
  readonly confidence: number;
  readonly seed: string;
  /** The number of bootstrap samples per distribution family, or undefined for the default. */
  readonly simulations: number | undefined;
}

export interface TestedFit extends DistributionFit {
  readonly goodness: GoodnessOfFit;
}

/**
 * The conclusion of fitting distributions to the data. If the verdict has a `take` field, that field holds
 * the recommended fit.
 */
export type FitVerdict =
  /** Every observation is censored. */
  | { readonly kind: "nothing-ended" }
  /** All complete observations have the same `value`, in seconds, and no censored one is longer. */
  | { readonly kind: "all-equal"; readonly value: number }
  /**
   * There are too few uncensored observations (fewer than `MIN_FAILURES_TO_COMPARE_FITS`) to compare
   * distribution families, so the exponential distribution is used.
   */
  | { readonly kind: "too-few"; readonly take: TestedFit }
  /**
   * The recommended fit, `take`, passes the goodness-of-fit test. The fits in `others`, from other
   * distribution families, are almost equally good.
   */
  | { readonly kind: "fits"; readonly take: TestedFit; readonly others: readonly TestedFit[] }
  /**
   * The mean of the best-fitting distribution, `best`, depends on durations far longer than any observed. The
   * recommendation, `take`, is therefore the exponential distribution, whose mean needs no such
   * extrapolation.
   */
  | { readonly kind: "beyond"; readonly take: TestedFit; readonly best: TestedFit }
  /**
   * The goodness-of-fit test rejects every distribution family. The recommended fit `take` is the one with
   * the lowest AIC.
   */
  | { readonly kind: "none-fits"; readonly take: TestedFit };

export interface FitAnalysis {
  readonly observed: ObservedTimes;
  /** The durations used for fitting, in seconds and all positive. It is undefined if all durations are 0. */
  readonly data: LifetimeSample | undefined;
  /** The fitted families in order of increasing AIC. */
  readonly fits: readonly TestedFit[];
  /** The distribution families, such as Weibull, whose parameters could not be estimated. */
  readonly failed: readonly DistributionFamilyName[];
  readonly verdict: FitVerdict;
  /**
   * A lower confidence bound on the exponential mean, in seconds. It is set only if all observations are
   * censored.
   */
  readonly meanBound: Interval | undefined;
  readonly notes: readonly string[];
}

/**
 * The minimum number of failures for comparing distribution families. With fewer, the outcome is mostly
 * chance. Even with 10, the goodness-of-fit test has little power (see docs/methods/statistics.md):
 * - It rejects an exponential fit to Weibull data of shape 0.7 in a third of samples.
 * - It rejects a Weibull fit to lognormal data in a tenth of samples.
 */
export const MIN_FAILURES_TO_COMPARE_FITS = 10;

/**
 * The significance level of the goodness-of-fit test. A family is rejected if its p-value is at most this.
 */
export const FIT_SIGNIFICANCE = 0.05;

/**
 * A distribution family fits about as well as another if its AIC exceeds the other's by at most this value.
 */
const AIC_CLOSE = 2;
/** A family whose AIC exceeds the lowest by more than this has essentially no support. */
const AIC_UNSUPPORTED = 10;

/**
 * `BEYOND_LONGEST` and `BEYOND_EXPONENTIAL` limit how far a fit may extrapolate. The exponential fit is
 * recommended instead if the upper confidence bound of the fitted mean exceeds both of these:
 * - `BEYOND_LONGEST` times the longest observation
 * - `BEYOND_EXPONENTIAL` times the observed time per failure
 */
const BEYOND_LONGEST = 10;
const BEYOND_EXPONENTIAL = 3;

/** If less than this fraction of the durations are distinct, rounding distorts the goodness-of-fit test. */
const FEW_DISTINCT = 0.5;

/** The default number of bootstrap samples, with which the smallest possible p-value is 0.001. */
const SIMULATIONS = 999;

/** Fits and tests every distribution family on the `observed` durations, and recommends one. */
export function fitAndRecommend(observed: ObservedTimes, options: FitAnalysisOptions): FitAnalysis {
  const { data, notes } = prepareData(observed);
  if (data === undefined) {
    const verdict: FitVerdict =
      observed.ended.length === 0 ? { kind: "nothing-ended" } : { kind: "all-equal", value: 0 };
    return { observed, data, fits: [], failed: [], verdict, meanBound: undefined, notes };
  }
  if (data.ended.length === 0) {
    const verdict: FitVerdict = { kind: "nothing-ended" };
    const bound = meanBound(data, options.confidence);
    return { observed, data, fits: [], failed: [], verdict, meanBound: bound, notes };
  }
  const { fits, failed } = fitFamilies(data, options.confidence);
  const simulations = options.simulations ?? SIMULATIONS;
  const tested = fits.map((fit): TestedFit => {
    const draws = drawsOf(observed.key, fit, options.seed);
    return { ...fit, goodness: goodnessOfFit(data, fit.family, fit.point, simulations, draws) };
  });
  return {
    observed,
    data,
    fits: tested,
    failed,
    verdict: chooseRecommendedFit(data, tested),
    meanBound: undefined,
    notes,
  };
}

/**
 * Prepares the observed durations for fitting. A duration of 0 has no probability density, and really means a
 * duration below the clock's resolution. It is therefore replaced by half the shortest positive duration.
 * Observations censored at 0 carry no information and are dropped.
 */
function prepareData({ ended, censored, words }: ObservedTimes): {
  data: LifetimeSample | undefined;
  notes: string[];
} {
  const cut = Float64Array.from(censored.filter((time) => time > 0));
  const shortest = shortestPositive(ended) ?? shortestPositive(censored);
  if (shortest === undefined) return { data: undefined, notes: [] };
  const data = createLifetimeSample(
    Float64Array.from(ended).map((time) => (time === 0 ? shortest / 2 : time)),
    cut,
  );
  const [, several] = words.ended;
  const notes: string[] = [];
  const zeros = ended.filter((time) => time === 0).length;
  if (zeros > 0) {
    const share = `${formatCount(zeros)} of ${formatCount(ended.length)} ${several}`;
    notes.push(
      `The duration is 0 for ${share}. Half the shortest positive duration is used instead, which affects the shape estimates.`,
    );
  }
  const distinct = data.ended.reduce(
    (count, time, i) => (i > 0 && time === data.ended[i - 1] ? count : count + 1),
    0,
  );
  if (
    ended.length >= MIN_FAILURES_TO_COMPARE_FITS &&
    distinct > 1 &&
    distinct < ended.length * FEW_DISTINCT
  ) {
    notes.push(
      `${formatCount(ended.length)} ${several} have only ${formatCount(distinct)} distinct durations. The goodness-of-fit test treats rounded times as exact, so its p-values are too small.`,
    );
  }
  return { data, notes };
}

function shortestPositive(times: readonly number[]): number | undefined {
  const shortest = times.reduce((least, time) => (time > 0 && time < least ? time : least), Infinity);
  return shortest === Infinity ? undefined : shortest;
}

/** Returns the one-sided confidence interval of the exponential mean when no failure was observed. */
function meanBound(data: LifetimeSample, confidence: number): Interval {
  const rate = poissonRateInterval(0, totalObservedLifetime(data), confidence);
  return { ...rate, estimate: Infinity, lower: 1 / rate.upper, upper: Infinity };
}

/**
 * Chooses the fit to recommend. `fits` must be sorted by increasing AIC, and `data` must contain a failure.
 */
export function chooseRecommendedFit(data: LifetimeSample, fits: readonly TestedFit[]): FitVerdict {
  if (!hasBoundedLikelihood(data) && data.ended.length > 1)
    return { kind: "all-equal", value: data.ended[0] };
  const exponential = fits.find(({ family }) => family.parameters === 1) as TestedFit;
  if (data.ended.length < MIN_FAILURES_TO_COMPARE_FITS) return { kind: "too-few", take: exponential };
  const isFitting = (fit: TestedFit) => !(fit.goodness.p <= FIT_SIGNIFICANCE);
  const [best] = fits;
  const take = fits.find((fit) => isFitting(fit) && fit.aic - best.aic <= AIC_UNSUPPORTED);
  if (dependsOnUnobservedTail(take ?? best, exponential, data))
    return { kind: "beyond", take: exponential, best: take ?? best };
  if (take === undefined) return { kind: "none-fits", take: best };
  const others = fits.filter((fit) => fit !== take && isFitting(fit) && fit.aic - take.aic <= AIC_CLOSE);
  return { kind: "fits", take, others };
}

/**
 * Returns whether the mean of `fit` depends on an unobserved tail. That is the case if the mean's upper
 * confidence bound is far above both the longest observation and the mean of the exponential fit.
 */
function dependsOnUnobservedTail(
  fit: DistributionFit,
  exponential: DistributionFit,
  data: LifetimeSample,
): boolean {
  const limit = Math.max(
    BEYOND_LONGEST * longestLifetime(data),
    BEYOND_EXPONENTIAL * exponential.mean.estimate,
  );
  if (fit.family.parameters === 1) return false;
  // Return true if the mean's upper confidence bound exceeds the limit or is NaN. The bound depends on the
  // confidence level, so compute it at a fixed level. Otherwise the user's choice of level could change which
  // distribution is recommended.
  return !(fittedMeanInterval(fit, data, UNCERTAIN_RANGE_COVERAGE).upper <= limit);
}

/** Converts fitted parameters to a distribution that the simulator can sample. */
export function distributionFromFitParameters(
  family: DistributionFamilyName,
  { spread, location }: LogScaleParameters,
): kernel.Distribution {
  switch (family) {
    case "exponential":
      return kernel.exponential(Math.exp(location));
    case "weibull":
      return kernel.weibull(Math.exp(spread), Math.exp(location));
    case "lognormal":
      return kernel.lognormal(Math.exp(location), Math.exp(spread));
    case "gamma":
      return kernel.gamma(Math.exp(spread), Math.exp(location));
  }
}

/**
 * Returns a function that provides the random draws for one bootstrap sample. Each fitted quantity (lifetime
 * or repair time) and distribution family has separate random streams, which are reseeded for every sample.
 */
function drawsOf(
  key: string,
  { family, point }: DistributionFit,
  seed: string,
): (simulation: number) => BootstrapDraws {
  const distribution = distributionFromFitParameters(family.name, point);
  const streams = new RandomStreams(new StateArrays(), [
    `fit|${key}|${family.name}|lifetime`,
    `fit|${key}|${family.name}|censoring`,
  ]);
  const draws: BootstrapDraws = {
    lifetime: () => kernel.sample(distribution, streams, 0),
    uniform: () => streams.uniform(1),
  };
  return (simulation) => {
    streams.reseed(seed, simulation);
    return draws;
  };
}
