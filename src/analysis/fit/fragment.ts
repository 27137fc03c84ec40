/** Formats fitted distributions as YAML fragments for a scenario. */

import { UNCERTAIN_RANGE_COVERAGE, UNCERTAIN_RANGE_RATIO_MAX } from "../../scenario/uncertainty/range.ts";
import { normalQuantile } from "../../statistics/distributions.ts";
import { type DistributionFit, fittedMeanInterval } from "../../statistics/fit/fit.ts";
import { totalObservedLifetime } from "../../statistics/fit/lifetimes.ts";
import { poissonRateInterval } from "../../statistics/rate.ts";
import { YEAR } from "../../text/units.ts";
import type { FitAnalysis } from "./analysis.ts";

/**
 * The significant digits of a parameter, enough to make rounding negligible next to any confidence interval.
 */
const DIGITS = 4;
/**
 * The number of significant digits for a lognormal distribution with a small sigma. It needs more digits,
 * because its median and 95th percentile are nearly equal.
 */
const DIGITS_NARROW = 8;
/** The sigma below which a lognormal distribution counts as narrow. */
const NARROW = 0.2;

/** The units for formatting durations. Each is used for durations of at least `from` seconds. */
const UNITS: readonly (readonly [from: number, unit: string, seconds: number])[] = [
  [1096 * 86_400, "y", 365 * 86_400],
  [2 * 86_400, "d", 86_400],
  [3600, "h", 3600],
  [60, "min", 60],
  [1, "s", 1],
  [1e-3, "ms", 1e-3],
  [0, "us", 1e-6],
];

/**
 * A distribution in scenario syntax, such as `{weibull: {shape: 0.7412, mean: 213.4d}}` or `{median: 2h, p95:
 * 9h}`.
 */
export type ScenarioDistribution = {
  readonly [key: string]: string | { readonly [parameter: string]: number | string };
};

/** The smallest shape parameter that a scenario accepts. */
const SHAPE_MIN = 0.05;
const SHAPE_MAX = 1000;
/**
 * The upper limit on a fitted mean, in seconds, which is about the age of the universe. A larger value shows
 * that the data do not determine the mean.
 */
const DURATION_MAX = 5e17;

/** Converts a fit to scenario syntax. Returns undefined if its parameters are outside the accepted range. */
export function scenarioDistribution(
  { family, point, mean: { estimate } }: DistributionFit,
  text = scenarioDurationText,
): ScenarioDistribution | undefined {
  const spread = Math.exp(point.spread);
  const hasShape = family.name === "weibull" || family.name === "gamma";
  if (!(estimate < DURATION_MAX) || (hasShape && !(spread >= SHAPE_MIN && spread <= SHAPE_MAX)))
    return undefined;
  const mean = text(estimate, DIGITS);
  switch (family.name) {
    case "exponential":
      return { exponential: mean };
    case "weibull":
    case "gamma":
      return { [family.name]: { shape: Number(spread.toPrecision(DIGITS)), mean } };
    case "lognormal": {
      const digits = spread < NARROW ? DIGITS_NARROW : DIGITS;
      const median = Math.exp(point.location);
      const p95 = Math.exp(point.location + normalQuantile(0.95) * spread);
      return { median: text(median, digits), p95: text(p95, digits) };
    }
  }
}

/**
 * Returns the recommended distribution as a YAML value, or undefined if there is none that a scenario
 * accepts.
 */
export function recommendedDistributionYaml({ verdict, observed }: FitAnalysis): string | undefined {
  if (verdict.kind === "nothing-ended") return undefined;
  if (verdict.kind === "all-equal") {
    // A lifetime of 0 would make the component fail endlessly at a single instant.
    return verdict.value === 0 && observed.key === "lifetime"
      ? undefined
      : scenarioDurationText(verdict.value, DIGITS);
  }
  const distribution = scenarioDistribution(verdict.take);
  return distribution && flowYaml(distribution);
}

/**
 * Returns the recommended distribution as a YAML value whose mean is uncertain: the 90 % confidence interval
 * is written as a range under the scenario key `unknown`. The shape is treated as known. Returns undefined if
 * the interval is wider than a scenario allows.
 */
function fragmentRange({ verdict, data }: FitAnalysis): string | undefined {
  if (!("take" in verdict) || data === undefined) return undefined;
  const { lower, upper, estimate } = fittedMeanInterval(verdict.take, data, UNCERTAIN_RANGE_COVERAGE);
  if (!(upper / lower < UNCERTAIN_RANGE_RATIO_MAX)) return undefined;
  const distribution = scenarioDistribution(verdict.take, (seconds, digits) => {
    const [from, to] = [lower, upper].map((end) => scenarioDurationText((seconds * end) / estimate, digits));
    return from === to ? from : `{unknown: ${from}..${to}}`;
  });
  return distribution && flowYaml(distribution);
}

/** Returns lines of YAML to paste into a failure mode, such as `lifetime: {...}` and `repair: {...}`. */
export function failureModeYamlLines(analyses: readonly FitAnalysis[]): string[] {
  return analyses.flatMap((analysis) => {
    const { key } = analysis.observed;
    const value = fragmentRange(analysis) ?? recommendedDistributionYaml(analysis);
    if (analysis.verdict.kind === "nothing-ended")
      return [`# ${key}: no complete observations, so no distribution was fitted`];
    if (value === undefined)
      return [`# ${key}: the fitted parameters are outside the range that scenarios accept`];
    const afr = key === "lifetime" ? annualizedFailureRate(analysis) : undefined;
    // A log measures each lifetime from a repair to the next failure, and ignores restarts. To match this,
    // the scenario must reset the component's age only on repair.
    const renewed = key === "lifetime" ? ["renewed: repair"] : [];
    const lines = afr === undefined ? [`${key}: ${value}`, ...renewed] : [`afr: ${afr}`];
    if (analysis.verdict.kind === "none-fits")
      return ["# Poor fit: this is only the distribution with the lowest AIC.", ...lines];
    if (analysis.verdict.kind === "too-few")
      return ["# Too few observations to compare distributions; a constant rate is assumed.", ...lines];
    if (analysis.verdict.kind === "beyond")
      return ["# The log is too short to estimate the tail; a constant rate is assumed.", ...lines];
    return lines;
  });
}

/**
 * The longest plausible mean lifetime, in seconds. A longer estimate extrapolates far beyond the data, so the
 * recommendation is then an annualized failure rate rather than a lifetime distribution.
 */
export const PLAUSIBLE_LIFETIME_MAX = 200 * YEAR;

/**
 * Returns the annualized failure rate as an uncertain range (scenario key `unknown`) if the mean lifetime may
 * exceed `PLAUSIBLE_LIFETIME_MAX`, and undefined otherwise. When few of many components fail, the data
 * determine the failure rate but not the lifetime.
 */
function annualizedFailureRate({ verdict, data }: FitAnalysis): string | undefined {
  if (!("take" in verdict) || data === undefined) return undefined;
  if (!(fittedMeanInterval(verdict.take, data, UNCERTAIN_RANGE_COVERAGE).upper > PLAUSIBLE_LIFETIME_MAX))
    return undefined;
  const { lower, upper } = poissonRateInterval(
    data.ended.length,
    totalObservedLifetime(data) / YEAR,
    UNCERTAIN_RANGE_COVERAGE,
  );
  const [least, most] = [lower, upper].map((rate) => Number((-100 * Math.expm1(-rate)).toPrecision(3)));
  return `{unknown: ${least}%..${most}%}`;
}

/** Formats a duration in scenario syntax, such as `213.4d`, with `digits` significant digits. */
export function scenarioDurationText(seconds: number, digits: number): string {
  if (seconds === 0) return "0s";
  const [, unit, size] = UNITS.find(([from]) => seconds >= from) as (typeof UNITS)[number];
  return `${Number((seconds / size).toPrecision(digits))}${unit}`;
}

function flowYaml(distribution: ScenarioDistribution): string {
  const parts = Object.entries(distribution).map(([key, value]) => {
    if (typeof value === "string") return `${key}: ${value}`;
    const inner = Object.entries(value).map(([name, parameter]) => `${name}: ${parameter}`);
    return `${key}: {${inner.join(", ")}}`;
  });
  return `{${parts.join(", ")}}`;
}
