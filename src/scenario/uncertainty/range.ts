/**
 * What `5y..20y` says of a number that is not known: nine times in ten it is between. A rate of failures is gamma distributed, as it is
 * after counting some; the odds of a probability, and all else, lognormally.
 */

import { chiSquareQuantile, normalQuantile } from "../../statistics/distributions.ts";
import { exp, expm1, log, log1p } from "../../statistics/numerics/elementary.ts";
import { type Dimension, parseUnit } from "../../text/units.ts";
import type { Path } from "../paths.ts";
import { Wrong } from "../schema/given.ts";

/** The chance that it is in its range. */
export const WITHIN_RANGE = 0.9;
const BELOW = (1 - WITHIN_RANGE) / 2;

export interface Range {
  /** As it is written after the number; empty if there is none. */
  readonly unit: string;
  /** The number, in that unit, that it is below with this chance. */
  readonly at: (level: number) => number;
}

/** Of ends further apart nothing is known, and a world would decide all. */
export const RATIO_MAX = 1000;

const DIMENSIONS: readonly Dimension[] = ["duration", "percentage", "eventRate", "bandwidth", "timePerSize"];
const RANGE = /^\s*(\d.*?)\s*\.\.\s*(\d+(?:\.\d+)?(?:e[+-]?\d+)?)(.*?)\s*$/;

/** Reads the range written at a path. Throws Wrong with what would be right. */
export function rangeOf(written: unknown, path: Path): Range {
  const [, from, number, rest] = RANGE.exec(String(written)) ?? [];
  if (from === undefined)
    throw new Wrong(
      "expected the range that contains the true value with 90 % probability: {unknown: 5y..20y}",
    );
  const { least, most, unit, dimension } = endsOf(from, number, rest, path);
  if (!(least < most))
    throw new Wrong(`${from} is not less than ${number}${rest}; put the lower bound first`);
  if (most > RATIO_MAX * least)
    throw new Wrong(
      `the bounds can differ by a factor of at most ${RATIO_MAX}; narrow the range, for example to ${digits(most / RATIO_MAX)}${unit}..${digits(most)}${unit}`,
    );
  if (dimension === "percentage" && most >= 100)
    throw new Wrong(
      "the upper bound must be below 100%, because the true value exceeds it with 5 % probability",
    );
  const at = lawOf(dimension, path)(least, most);
  return { unit, at: (level) => digits(at(level)) };
}

/** In one unit, which may stand at the end only. */
function endsOf(from: string, number: string, rest: string, path: Path) {
  const isPlain = rest === "" && ["fit", "shape"].includes(String(path.at(-1)));
  if (isPlain || /^\s*x\b/.test(rest))
    return { least: Number(from.replace(/\s*x$/, "")), most: Number(number), unit: rest };
  const dimension = DIMENSIONS.find((one) => "value" in parseUnit(`${number}${rest}`, one));
  if (dimension === undefined)
    throw new Wrong(
      "an uncertain parameter must be a rate, duration or probability with a unit; vary counts, sizes and prices with quorate sweep",
    );
  const inSI = (text: string) => {
    const parsed = parseUnit(text, dimension);
    if ("problem" in parsed) throw new Wrong(parsed.problem);
    return parsed.value;
  };
  // Of `1h30m` the hours, of `1 in 20` percent.
  const unit = dimension === "percentage" ? "%" : rest.replace(/\s*\d.*/, "");
  const one = inSI(`1${unit}`);
  const least = inSI(Number.isNaN(Number(from)) ? from : `${from}${unit}`) / one;
  return { least, most: inSI(`${number}${rest}`) / one, unit, dimension };
}

type Law = (least: number, most: number) => (level: number) => number;

function lawOf(dimension: Dimension | undefined, path: Path): Law {
  const key = path.findLast((one) => typeof one === "string");
  if (key === "afr")
    return of(
      gamma,
      (percent) => -log1p(-percent / 100),
      (rate) => -100 * expm1(-rate),
    );
  if (dimension === "percentage")
    return of(
      lognormal,
      (percent) => percent / (100 - percent),
      (odds) => (100 * odds) / (1 + odds),
    );
  if (dimension === "eventRate" || key === "fit") return gamma;
  const isMeanTime = key === "mtbf" || (key === "exponential" && path.includes("lifetime"));
  return isMeanTime ? inverseGamma : lognormal;
}

/** The law of something that grows with the number. */
function of(law: Law, there: (value: number) => number, back: (value: number) => number): Law {
  return (least, most) => {
    const at = law(there(least), there(most));
    return (level) => back(at(level));
  };
}

const lognormal: Law = (least, most) => (level) =>
  Math.sqrt(least * most) * exp((log(least / most) / 2 / normalQuantile(BELOW)) * normalQuantile(level));

/** Its shape is found by bisection: the larger, the narrower. */
const gamma: Law = (least, most) => {
  let [few, many] = [0.5, 1e12];
  while (many / few > 1 + 1e-7) {
    const freedom = Math.sqrt(few * many);
    if (chiSquareQuantile(1 - BELOW, freedom) / chiSquareQuantile(BELOW, freedom) > most / least)
      few = freedom;
    else many = freedom;
  }
  return (level) => (least * chiSquareQuantile(level, few)) / chiSquareQuantile(BELOW, few);
};

const inverseGamma: Law = (least, most) => {
  const rate = gamma(1 / most, 1 / least);
  return (level) => 1 / rate(1 - level);
};

function digits(value: number): number {
  return Number(value.toPrecision(6));
}
