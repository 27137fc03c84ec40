/**
 * Times that differ: `4h` always, `10m..15m` anything between, `{median: 1h, p95: 8h}` mostly short and at times long; for
 * textbooks and for what was fitted the families by their names; `{80%: 5m..15m, 20%: 12h}` one or the other.
 */
import {
  type Distribution,
  empirical,
  exponential,
  fixed,
  gamma,
  lognormalMeanQuantile,
  lognormalQuantile,
  mixture,
  piecewiseHazard,
  uniform,
  weibull,
  weibullMean,
} from "../../kernel/distributions.ts";
import { unitPattern } from "../../text/units.ts";
import { isMap, type RawMap } from "../paths.ts";
import { succeeds, Wrong } from "./given.ts";
import { areShares, orUnknown, parseInterval, parseQuantity, sharesOf } from "./quantities.ts";
import { type JsonSchema, keysOf, shortText, type Type, value } from "./type.ts";

const EXAMPLES = ["4h", "10m..15m", "never"];
const FORMS = "4h, 10m..15m, {median: 1h, p95: 8h}, never";
const WORDS = `a duration or distribution: ${FORMS}`;

/** Of a lognormal distribution. */
const QUANTILES = ["median", "mean", "p90", "p95"];

const positive = (written: unknown) => parseQuantity(written, "duration", { isPositive: true });

/** Parameters of each family: those people know, median and 95th percentile rather than mu and sigma. */
const FAMILIES: Readonly<Record<string, (parameters: unknown) => Distribution>> = {
  exponential: (mean) => exponential(positive(mean)),
  weibull: (given) => {
    const { shape, scale, mean } = shapeOf("weibull", given);
    return mean === undefined ? weibull(shape, positive(scale)) : weibullMean(shape, positive(mean));
  },
  gamma: (given) => {
    const { shape, scale, mean } = shapeOf("gamma", given);
    return gamma(shape, mean === undefined ? positive(scale) : positive(mean) / shape);
  },
  empirical: (values) => {
    if (Array.isArray(values) && values.length > 0)
      return empirical(values.map((one) => parseQuantity(one, "duration")));
    throw new Wrong("expected a list of observed durations: {empirical: [30m, 2h, 5h]}");
  },
  hazard: (steps) => hazardOf(steps),
};

/** A distribution of times, s. */
export const time: Type<Distribution> = value(WORDS, { $ref: "#/$defs/time" }, parseTime);

/** A time until a failure, for which a bare number is not suggested in seconds. */
export const lifetime: Type<Distribution> = value(WORDS, time.schema, (written) =>
  /^\d+([.:]\d+)?$/.test(String(written)) ? fixed(parseInterval(written)) : parseTime(written),
);

/** Reads a time as it is written. Throws Wrong with what would be right. */
function parseTime(written: unknown): Distribution {
  if (Array.isArray(written))
    throw new Wrong(
      "a list is not a distribution; specify the probability of each duration: {50%: 4m, rest: up to 5h}",
    );
  if (written === "never") return fixed(Number.POSITIVE_INFINITY);
  if (!isMap(written)) {
    const range = typeof written === "string" ? /^(.*?)(?:\.\.|up to)(.+)$/.exec(written) : null;
    return range === null
      ? fixed(parseQuantity(written, "duration"))
      : rangeOf(range[1].trim() || "0s", range[2].trim());
  }
  const keys = Object.keys(written);
  const named = keys.find((key) => Object.hasOwn(FAMILIES, String(written[key])));
  if (named !== undefined) {
    const { [named]: name, ...parameters } = written;
    const forms = [parameters, ...Object.values(parameters)].map((inner) => ({ [String(name)]: inner }));
    const valid = forms.find((form) => succeeds(() => parseTime(form)));
    if (valid !== undefined)
      throw new Wrong(`the distribution's name must be the key; write ${shortText(valid)}`);
    throw noTime(written);
  }
  if (areShares(keys)) return mixture(sharesOf(keys), Object.values(written).map(parseTime));
  if (QUANTILES.some((key) => Object.hasOwn(written, key))) return lognormalOf(withoutRepetition(written));
  const [family] = keys;
  if (keys.length === 1 && Object.hasOwn(FAMILIES, family)) return FAMILIES[family](written[family]);
  throw noTime(written);
}

function noTime(written: RawMap): Wrong {
  return new Wrong(
    `a map with the keys ${Object.keys(written).join(", ")} is not a duration or distribution; write ${FORMS}, or use one of ${Object.keys(FAMILIES).join(", ")}`,
  );
}

/** `10m..15m`, `up to 5h`; the unit may stand at the end only: `10..15m`. */
function rangeOf(from: string, to: string): Distribution {
  if (/^[\d.]+$/.test(to)) {
    const withUnit = `${to}${/[a-z]+$/.exec(from)?.[0] ?? "s"}`;
    // Any other problem of the range is reported first.
    rangeOf(from, withUnit);
    throw new Wrong(`${to} has no unit; did you mean ${from}..${withUnit}?`);
  }
  const unit = /^[\d.]+\s*(\D+)$/.exec(to)?.[1] ?? "";
  const least = parseQuantity(/^[\d.]+$/.test(from) ? `${from}${unit}` : from, "duration");
  const most = parseQuantity(to, "duration");
  if (least > most) throw new Wrong(`${from} is longer than ${to}; put the shorter duration first`);
  return uniform(least, most);
}

/** `fit --json` repeats the parameters under `lognormal` for scripts of 0.1.0. Its object is valid as it is printed. */
function withoutRepetition(written: RawMap): RawMap {
  const { lognormal, ...parameters } = written;
  return JSON.stringify(lognormal) === JSON.stringify(parameters) ? parameters : written;
}

function lognormalOf({ median, mean, p90, p95, ...others }: RawMap): Distribution {
  const quantile = p90 ?? p95;
  const wanted =
    "a lognormal distribution takes the median or the mean, and either p90 or p95; write {median: 1h, p95: 8h} or {mean: 24h, p95: 3d}";
  if (Object.keys(others).length > 0 || (median === undefined) === (mean === undefined))
    throw new Wrong(wanted);
  if (quantile === undefined || (p90 !== undefined && p95 !== undefined)) throw new Wrong(wanted);
  const p = p90 === undefined ? 0.95 : 0.9;
  try {
    return median === undefined
      ? lognormalMeanQuantile(positive(mean), p, positive(quantile))
      : lognormalQuantile(positive(median), p, positive(quantile));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new Wrong(
      median === undefined
        ? "no lognormal distribution has this mean and percentile; p90 can be at most 2.27 times the mean, and p95 at most 3.86 times"
        : "the percentile must not be below the median",
    );
  }
}

function shapeOf(family: string, given: unknown): { shape: number; scale: unknown; mean: unknown } {
  if (isMap(given)) {
    const { shape, scale, mean } = given;
    const isOne = (scale === undefined) !== (mean === undefined);
    if (typeof shape === "number" && shape >= 0.05 && shape <= 1000 && isOne) return { shape, scale, mean };
  }
  throw new Wrong(
    `expected a shape from 0.05 to 1000 and either a mean or a scale; write {${family}: {shape: 3, mean: 40d}} or {${family}: {shape: 3, scale: 45d}}`,
  );
}

/** `[{until: 90d, mtbf: 1y}, {mtbf: 10y}]`: the hazard by age, of which the last step goes on. */
function hazardOf(steps: unknown): Distribution {
  const all = Array.isArray(steps) && steps.every(isMap) ? steps : [];
  const ends = all.map(({ until }) => (until === undefined ? Number.POSITIVE_INFINITY : positive(until)));
  if (ends.some((end, i) => i > 0 && end <= ends[i - 1]) || ends.at(-1) !== Number.POSITIVE_INFINITY)
    throw new Wrong(
      'expected steps in order of age, the last without "until": {hazard: [{until: 90d, mtbf: 1y}, {mtbf: 10y}]}',
    );
  const hazards = all.map(({ mtbf }) => 1 / parseInterval(mtbf));
  return piecewiseHazard(ends, hazards);
}

const DURATION = unitPattern("duration");
const ONE = DURATION.slice(1, -1);

/** What an editor knows of times; the types refer to it by its name. */
export const TIME_SCHEMA: JsonSchema = {
  anyOf: [
    {
      ...orUnknown("string"),
      pattern: `^(${ONE}|(${ONE}|[0-9.]+)?\\s*(\\.\\.|up to)\\s*${ONE}|never)$`,
      examples: EXAMPLES,
    },
    keysOf(
      2,
      Object.fromEntries(QUANTILES.map((key) => [key, { ...orUnknown("string"), pattern: DURATION }])),
    ),
    keysOf(1, Object.fromEntries(Object.keys(FAMILIES).map((family) => [family, {}]))),
    {
      type: "object",
      patternProperties: { "%$|^rest$": { $ref: "#/$defs/time" } },
      additionalProperties: false,
      minProperties: 2,
    },
  ],
};
