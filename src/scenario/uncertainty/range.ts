/**
 * Turns a 90% range such as `5y..20y` into the distribution of an uncertain parameter. A failure rate gets a
 * gamma distribution, like the posterior after counting failures. For a probability, the odds are lognormal.
 * Any other value is itself lognormal.
 */

import { chiSquareQuantile, normalQuantile } from "../../statistics/distributions.ts";
import { exp, expm1, log, log1p } from "../../statistics/numerics/elementary.ts";
import { parseNumberWithUnit, type UnitDimension } from "../../text/units.ts";
import type { KeyPath } from "../paths.ts";
import { InvalidValueError } from "../schema/config-node.ts";

/** The probability that an uncertain parameter lies within its stated range. */
export const UNCERTAIN_RANGE_COVERAGE = 0.9;
const TAIL = (1 - UNCERTAIN_RANGE_COVERAGE) / 2;

/** The distribution of an uncertain parameter. */
export interface UncertainRange {
  /** The unit as written after the number, or an empty string if there is none. */
  readonly unit: string;
  /**
   * The quantile function. It returns the value, in `unit`, below which the parameter lies with probability
   * `level`.
   */
  readonly at: (level: number) => number;
}

/**
 * The maximum ratio between the bounds of a range. With a wider range, a single parameter sample would
 * dominate the results.
 */
export const UNCERTAIN_RANGE_RATIO_MAX = 1000;

const DIMENSIONS: readonly UnitDimension[] = [
  "duration",
  "percentage",
  "eventRate",
  "bandwidth",
  "timePerSize",
];
const RANGE = /^\s*(\d.*?)\s*\.\.\s*(\d+(?:\.\d+)?(?:e[+-]?\d+)?)(.*?)\s*$/;

/**
 * Parses `written`, the range of an uncertain parameter, such as `5y..20y`. The scenario key at `path`
 * determines which distribution is fitted to the range. Throws an InvalidValueError with a suggestion if the
 * range is invalid.
 */
export function parseUncertainRange(written: unknown, path: KeyPath): UncertainRange {
  const [, from, number, rest] = RANGE.exec(String(written)) ?? [];
  if (from === undefined)
    throw new InvalidValueError(
      "expected the range that contains the true value with 90 % probability: {unknown: 5y..20y}",
    );
  const { least, most, unit, dimension } = endsOf(from, number, rest, path);
  if (!(least < most))
    throw new InvalidValueError(`${from} is not less than ${number}${rest}; put the lower bound first`);
  if (most > UNCERTAIN_RANGE_RATIO_MAX * least)
    throw new InvalidValueError(
      `the bounds can differ by a factor of at most ${UNCERTAIN_RANGE_RATIO_MAX}; narrow the range, for example to ${digits(most / UNCERTAIN_RANGE_RATIO_MAX)}${unit}..${digits(most)}${unit}`,
    );
  if (dimension === "percentage" && most >= 100)
    throw new InvalidValueError(
      "the upper bound must be below 100%, because the true value exceeds it with 5 % probability",
    );
  const at = fitterFor(dimension, path)(least, most);
  return { unit, at: (level) => digits(at(level)) };
}

/**
 * Returns the quantile function of an assumed value's multiplicative error. The error lies between 1 /
 * `errorFactor` and `errorFactor` with 90% probability.
 */
export function errorQuantileFunction(errorFactor: number, isRate: boolean): (level: number) => number {
  return (isRate ? gamma : lognormal)(1 / errorFactor, errorFactor);
}

/** Returns both bounds of a range in a common unit. The lower bound may omit its unit. */
function endsOf(from: string, number: string, rest: string, path: KeyPath) {
  const isPlain = rest === "" && ["fit", "shape"].includes(String(path.at(-1)));
  if (isPlain || /^\s*x\b/.test(rest))
    return { least: Number(from.replace(/\s*x$/, "")), most: Number(number), unit: rest };
  const dimension = DIMENSIONS.find(
    (candidate) => "value" in parseNumberWithUnit(`${number}${rest}`, candidate),
  );
  if (dimension === undefined)
    throw new InvalidValueError(
      "an uncertain parameter must be a rate, duration or probability with a unit; vary counts, sizes and prices with quorate sweep",
    );
  const inSI = (text: string) => {
    const parsed = parseNumberWithUnit(text, dimension);
    if ("problem" in parsed) throw new InvalidValueError(parsed.problem);
    return parsed.value;
  };
  // Convert both bounds to the unit of the upper bound. If that bound has several units, use the first, such
  // as hours for `1h30m`. Convert probabilities such as `1 in 20` to percent.
  const unit = dimension === "percentage" ? "%" : rest.replace(/\s*\d.*/, "");
  const unitInSI = inSI(`1${unit}`);
  const least = inSI(Number.isNaN(Number(from)) ? from : `${from}${unit}`) / unitInSI;
  return { least, most: inSI(`${number}${rest}`) / unitInSI, unit, dimension };
}

type QuantileFitter = (least: number, most: number) => (level: number) => number;

function fitterFor(dimension: UnitDimension | undefined, path: KeyPath): QuantileFitter {
  const key = path.findLast((step) => typeof step === "string");
  if (key === "afr")
    return transformed(
      gamma,
      (percent) => -log1p(-percent / 100),
      (rate) => -100 * expm1(-rate),
    );
  if (dimension === "percentage")
    return transformed(
      lognormal,
      (percent) => percent / (100 - percent),
      (odds) => (100 * odds) / (1 + odds),
    );
  if (dimension === "eventRate" || key === "fit") return gamma;
  const isMeanTime = key === "mtbf" || (key === "exponential" && path.includes("lifetime"));
  return isMeanTime ? inverseGamma : lognormal;
}

/**
 * Adapts `fitter`, which fits a distribution to a range, to work on another scale, such as odds instead of
 * probabilities. The increasing function `forward` converts to that scale, and `back` is its inverse.
 */
function transformed(
  fitter: QuantileFitter,
  forward: (value: number) => number,
  back: (value: number) => number,
): QuantileFitter {
  return (least, most) => {
    const at = fitter(forward(least), forward(most));
    return (level) => back(at(level));
  };
}

const lognormal: QuantileFitter = (least, most) => (level) =>
  Math.sqrt(least * most) * exp((log(least / most) / 2 / normalQuantile(TAIL)) * normalQuantile(level));

/**
 * Fits a gamma distribution to a 90% range. Its shape is found by bisection, since a larger shape gives a
 * narrower range.
 */
const gamma: QuantileFitter = (least, most) => {
  let [low, high] = [0.5, 1e12];
  while (high / low > 1 + 1e-7) {
    const freedom = Math.sqrt(low * high);
    if (chiSquareQuantile(1 - TAIL, freedom) / chiSquareQuantile(TAIL, freedom) > most / least) low = freedom;
    else high = freedom;
  }
  return (level) => (least * chiSquareQuantile(level, low)) / chiSquareQuantile(TAIL, low);
};

const inverseGamma: QuantileFitter = (least, most) => {
  const rate = gamma(1 / most, 1 / least);
  return (level) => 1 / rate(1 - level);
};

function digits(value: number): number {
  return Number(value.toPrecision(6));
}
