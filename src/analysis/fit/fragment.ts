/** Fitted distributions in the words of a scenario. */

import { RATIO_MAX, WITHIN_RANGE } from "../../scenario/uncertainty/range.ts";
import { normalQuantile } from "../../statistics/distributions.ts";
import { type Fit, fitFamily } from "../../statistics/fit/fit.ts";
import { totalTime } from "../../statistics/fit/lifetimes.ts";
import { poissonRateInterval } from "../../statistics/rate.ts";
import { YEAR } from "../../text/units.ts";
import type { Analysis } from "./analysis.ts";

/** Digits of a parameter: enough that rounding is nothing beside the interval of any log of failures. */
const DIGITS = 4;
/** Two quantiles of a narrow lognormal differ in later digits only. */
const DIGITS_NARROW = 8;
const NARROW = 0.2;

/** Units in which a duration is written, from so many seconds on. */
const UNITS: readonly (readonly [from: number, unit: string, seconds: number])[] = [
  [1096 * 86_400, "y", 365 * 86_400],
  [2 * 86_400, "d", 86_400],
  [3600, "h", 3600],
  [60, "min", 60],
  [1, "s", 1],
  [1e-3, "ms", 1e-3],
  [0, "us", 1e-6],
];

/** `{weibull: {shape: 0.7412, mean: 213.4d}}`, `{median: 2h, p95: 9h}` */
export type ScenarioDistribution = {
  readonly [key: string]: string | { readonly [parameter: string]: number | string };
};

/** Shapes that a scenario accepts. */
const SHAPE_MIN = 0.05;
const SHAPE_MAX = 1000;
/** Longer durations than the universe has lasted mean that the data say nothing about the mean. */
const DURATION_MAX = 5e17;

/** A family with its parameters as a scenario takes them; undefined when they are beyond what it accepts. */
export function scenarioDistribution(
  { family, point, mean: { estimate } }: Fit,
  text = durationText,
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

/** The distribution to take, as one value of YAML; undefined when there is none that a scenario accepts. */
export function fragmentValue({ verdict, observed }: Analysis): string | undefined {
  if (verdict.kind === "nothing-ended") return undefined;
  if (verdict.kind === "all-equal") {
    // A scenario in which something fails without end at one instant makes no sense.
    return verdict.value === 0 && observed.key === "lifetime"
      ? undefined
      : durationText(verdict.value, DIGITS);
  }
  const distribution = scenarioDistribution(verdict.take);
  return distribution && flow(distribution);
}

/**
 * The same with what the log leaves open of its mean, as a range that holds nine times in ten; its shape is taken as known. Undefined
 * where the log leaves more open than a range can say.
 */
export function fragmentRange({ verdict, data }: Analysis): string | undefined {
  if (!("take" in verdict) || data === undefined) return undefined;
  const {
    lower = 0,
    upper = Infinity,
    estimate = 1,
  } = fitFamily(verdict.take.family, data, WITHIN_RANGE)?.mean ?? {};
  if (!(upper / lower < RATIO_MAX)) return undefined;
  const distribution = scenarioDistribution(verdict.take, (seconds, digits) => {
    const [from, to] = [lower, upper].map((end) => durationText((seconds * end) / estimate, digits));
    return from === to ? from : `{unknown: ${from}..${to}}`;
  });
  return distribution && flow(distribution);
}

/** Lines of YAML to paste into a failure process: `lifetime: {...}` and `repair: {...}`. */
export function fragmentLines(analyses: readonly Analysis[]): string[] {
  return analyses.flatMap((analysis) => {
    const { key } = analysis.observed;
    const value = fragmentRange(analysis) ?? fragmentValue(analysis);
    if (analysis.verdict.kind === "nothing-ended")
      return [`# ${key}: no complete observations, so no distribution was fitted`];
    if (value === undefined)
      return [`# ${key}: the fitted parameters are outside the range that scenarios accept`];
    const share = key === "lifetime" ? yearlyShare(analysis) : undefined;
    // A log has the times from repair to failure, whatever was restarted between them.
    const renewed = key === "lifetime" ? ["renewed: repair"] : [];
    const lines = share === undefined ? [`${key}: ${value}`, ...renewed] : [`afr: ${share}`];
    if (analysis.verdict.kind === "none-fits")
      return ["# Poor fit: this is only the distribution with the lowest AIC.", ...lines];
    if (analysis.verdict.kind === "too-few")
      return ["# Too few observations to compare distributions; a constant rate is assumed.", ...lines];
    if (analysis.verdict.kind === "beyond")
      return ["# The log is too short to estimate the tail; a constant rate is assumed.", ...lines];
    return lines;
  });
}

/** Nobody has seen anything last so long, s. */
export const LIFETIME_MAX = 200 * YEAR;

/** Of many parts of which few failed the data tell what share fails in a year, not how long one lasts; undefined of others. */
function yearlyShare({ verdict, data }: Analysis): string | undefined {
  if (!("take" in verdict) || data === undefined) return undefined;
  if (!((fitFamily(verdict.take.family, data, WITHIN_RANGE)?.mean.upper ?? 0) > LIFETIME_MAX))
    return undefined;
  const { lower, upper } = poissonRateInterval(data.ended.length, totalTime(data) / YEAR, WITHIN_RANGE);
  const [least, most] = [lower, upper].map((rate) => Number((-100 * Math.expm1(-rate)).toPrecision(3)));
  return `{unknown: ${least}%..${most}%}`;
}

/** `213.4d`: a number and a unit that a scenario reads, to so many digits. */
export function durationText(seconds: number, digits: number): string {
  if (seconds === 0) return "0s";
  const [, unit, size] = UNITS.find(([from]) => seconds >= from) as (typeof UNITS)[number];
  return `${Number((seconds / size).toPrecision(digits))}${unit}`;
}

function flow(distribution: ScenarioDistribution): string {
  const parts = Object.entries(distribution).map(([key, value]) => {
    if (typeof value === "string") return `${key}: ${value}`;
    const inner = Object.entries(value).map(([name, parameter]) => `${name}: ${parameter}`);
    return `${key}: {${inner.join(", ")}}`;
  });
  return `{${parts.join(", ")}}`;
}
