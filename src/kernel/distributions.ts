/**
 * Probability distributions of durations, sampled mostly by inverse transform. They are plain objects of a
 * single shape, so they can be sent to worker threads and one `sample` function serves every kind. Values are
 * at least 0, in any consistent unit, and Infinity means "never".
 *
 * Every kind except gamma, mixture and fixed turns one uniform number into one sample by inverting its
 * distribution function, always in the same direction: a larger number gives a shorter exponential, Weibull
 * or piecewise duration, and a longer duration of the other kinds. Two variants of a scenario that give a
 * component different parameters therefore still share common random numbers.
 */

import { exp, expm1, log } from "../statistics/numerics/elementary.ts";
import { gammaFunction, normalQuantile } from "../statistics/numerics/special-functions.ts";
import { sum } from "../statistics/sum.ts";
import type { RandomStreams } from "./streams.ts";

// The values of `Distribution.kind`, exported for code that reads a distribution's raw parameters.
export const FIXED = 0;
export const EXPONENTIAL = 1;
export const WEIBULL = 2;
export const LOGNORMAL = 3;
export const GAMMA = 4;
export const UNIFORM = 5;
export const EMPIRICAL = 6;
export const PIECEWISE_HAZARD = 7;
export const MIXTURE = 8;

/**
 * A distribution of durations. Create it only with the factory functions of this module, because the meaning
 * of `a`, `b`, `table` and `parts` depends on `kind`.
 */
export interface Distribution {
  readonly kind: number;
  readonly a: number;
  readonly b: number;
  readonly table: Float64Array;
  readonly parts: readonly Distribution[];
}

const NO_TABLE = new Float64Array(0);
const NO_PARTS: readonly Distribution[] = [];

/** Returns a distribution that always yields `value` (at least 0). `fixed(Infinity)` means "never". */
export function fixed(value: number): Distribution {
  return make(FIXED, atLeastZero("value", value), 0);
}

/**
 * Returns the distribution with constant hazard 1 / `mean`. A mean of 0 means "immediately", and Infinity
 * means "never".
 */
export function exponential(mean: number): Distribution {
  return make(EXPONENTIAL, atLeastZero("mean", mean), 0);
}

/**
 * Returns the Weibull distribution with P(X > x) = exp(-(x / scale)^shape). `shape` must be positive: below 1
 * it models infant mortality, and above 1 wear-out.
 */
export function weibull(shape: number, scale: number): Distribution {
  return make(WEIBULL, atLeastZero("scale", scale), 1 / aboveZero("shape", shape));
}

/**
 * Returns the Weibull distribution with the given `mean`, using scale = mean / gamma(1 + 1 / shape). `shape`
 * must be at least 0.01.
 */
export function weibullWithMean(shape: number, mean: number): Distribution {
  if (!(shape >= 0.01)) throw new RangeError(`shape must be at least 0.01, got ${shape}`);
  return weibull(shape, atLeastZero("mean", mean) / gammaFunction(1 + 1 / shape));
}

/**
 * Returns the distribution of exp(Y), where Y is normal with mean log(`median`) and standard deviation
 * `sigma`.
 */
export function lognormal(median: number, sigma: number): Distribution {
  return make(LOGNORMAL, atLeastZero("median", median), finiteAtLeastZero("sigma", sigma));
}

/** Returns the lognormal distribution with the given `mean`, using median = mean * exp(-sigma^2 / 2). */
export function lognormalWithMean(mean: number, sigma: number): Distribution {
  finiteAtLeastZero("sigma", sigma);
  return lognormal(atLeastZero("mean", mean) * exp((-sigma * sigma) / 2), sigma);
}

/**
 * Returns the lognormal distribution with the given `median` and P(X <= `quantile`) = `p`, for example p =
 * 0.95 for the 95th percentile. Throws a RangeError if no sigma fits, because `quantile` lies on the wrong
 * side of the median for `p`.
 */
export function lognormalWithQuantile(median: number, p: number, quantile: number): Distribution {
  const ratio = logRatio("median", median, p, quantile);
  const sigma = p === 0.5 ? Number.NaN : ratio / normalQuantile(p);
  if (!(sigma >= 0)) {
    throw new RangeError(`no lognormal distribution has median ${median} and ${p}-quantile ${quantile}`);
  }
  return lognormal(median, sigma);
}

/**
 * Returns the lognormal distribution with the given `mean` and P(X <= `quantile`) = `p`, for example p = 0.9
 * for the 90th percentile. Sigma is the smallest non-negative solution of log(quantile / mean) = z sigma -
 * sigma^2 / 2, where z is the standard normal p-quantile. Throws a RangeError if there is no solution: for p
 * = 0.9, the quantile cannot exceed 2.27 times the mean.
 */
export function lognormalWithMeanAndQuantile(mean: number, p: number, quantile: number): Distribution {
  const ratio = logRatio("mean", mean, p, quantile);
  const z = normalQuantile(p);
  const root = Math.sqrt(z * z - 2 * ratio);
  const sigma = z >= root ? z - root : z + root;
  if (!(sigma >= 0)) {
    throw new RangeError(`no lognormal distribution has mean ${mean} and ${p}-quantile ${quantile}`);
  }
  return lognormalWithMean(mean, sigma);
}

/**
 * Returns the gamma distribution with mean `shape` * `scale`. It generalizes the sum of `shape` exponential
 * stages of mean `scale` to any positive shape.
 */
export function gamma(shape: number, scale: number): Distribution {
  return make(GAMMA, aboveZero("shape", shape), atLeastZero("scale", scale));
}

/** Returns the uniform distribution from `min` to `max`, which must be finite with 0 <= min <= max. */
export function uniform(min: number, max: number): Distribution {
  finiteAtLeastZero("min", min);
  if (!(finiteAtLeastZero("max", max) >= min)) throw new RangeError(`max ${max} is below min ${min}`);
  return make(UNIFORM, min, max - min);
}

/** Returns the distribution that picks one of the observed `values`, each with equal probability. */
export function empirical(values: readonly number[]): Distribution {
  if (values.length === 0) throw new RangeError("an empirical distribution needs at least one value");
  for (const value of values) atLeastZero("value", value);
  return make(EMPIRICAL, 0, 0, Float64Array.from(values).sort());
}

/**
 * Returns the distribution with a piecewise-constant hazard, where `rates[i]` applies from the previous end
 * until `ends[i]`. The last rate applies forever, so `rates` has one more entry than `ends`, unless the last
 * end is Infinity. Ends must be positive and ascending. A bathtub curve has two ends and three rates. If the
 * last rate is 0, the event may never happen.
 */
export function piecewiseHazard(ends: readonly number[], rates: readonly number[]): Distribution {
  const inner = ends.at(-1) === Infinity ? ends.slice(0, -1) : ends;
  if (rates.length !== inner.length + 1) {
    throw new RangeError(`${ends.length} ends need ${inner.length + 1} rates, got ${rates.length}`);
  }
  const table = new Float64Array(2 * rates.length);
  let start = 0;
  for (let i = 0; i < rates.length; i++) {
    const end = i < inner.length ? inner[i] : Infinity;
    if (!(end > start)) throw new RangeError(`ends must ascend from above 0, got ${end} after ${start}`);
    table[2 * i] = end;
    table[2 * i + 1] = finiteAtLeastZero("rate", rates[i]);
    start = end;
  }
  return make(PIECEWISE_HAZARD, 0, 0, table);
}

/**
 * Returns the mixture that samples the distribution `parts[i]` with probability proportional to `weights[i]`.
 * Distributions with weight 0 are dropped.
 */
export function mixture(weights: readonly number[], parts: readonly Distribution[]): Distribution {
  if (weights.length !== parts.length) {
    throw new RangeError(`${parts.length} parts need as many weights, got ${weights.length}`);
  }
  for (const weight of weights) finiteAtLeastZero("weight", weight);
  const used = weights.filter((weight) => weight > 0);
  const total = aboveZero("sum of weights", sum(used));
  let below = 0;
  const cumulative = Float64Array.from(used, (weight) => {
    below += weight;
    return below / total;
  });
  cumulative[used.length - 1] = 1;
  return make(
    MIXTURE,
    0,
    0,
    cumulative,
    parts.filter((_, i) => weights[i] > 0),
  );
}

/** Returns the expected value of `d`, or Infinity if it has no finite mean. */
export function mean(d: Distribution): number {
  switch (d.kind) {
    case FIXED:
    case EXPONENTIAL:
      return d.a;
    case WEIBULL:
      return d.a * gammaFunction(1 + d.b);
    case LOGNORMAL:
      return d.a * exp((d.b * d.b) / 2);
    case GAMMA:
      return d.a * d.b;
    case UNIFORM:
      return d.a + d.b / 2;
    case EMPIRICAL:
      return sum(d.table) / d.table.length;
    case PIECEWISE_HAZARD:
      return meanPiecewiseHazard(d.table);
    default:
      return sum(d.parts.map((part, i) => (d.table[i] - (i === 0 ? 0 : d.table[i - 1])) * mean(part)));
  }
}

/** Returns whether `d` has a constant hazard, which makes it memoryless. */
export function isExponential(d: Distribution): boolean {
  return d.kind === EXPONENTIAL;
}

/** Draws one value of `d` from the random stream with index `stream`, without allocating. */
export function sample(d: Distribution, streams: RandomStreams, stream: number): number {
  switch (d.kind) {
    case FIXED:
      return d.a;
    // This repeats the exponential case of `inverseTransformValue`, which is too long for the JIT compiler to
    // inline.
    case EXPONENTIAL:
      return -log(streams.uniform(stream)) * d.a;
    case GAMMA:
      return d.b * sampleGamma(d.a, streams, stream);
    case MIXTURE:
      return sample(d.parts[partAt(d.table, streams.uniform(stream))], streams, stream);
    default:
      return inverseTransformValue(d, streams.uniform(stream));
  }
}

/**
 * Maps a uniform number `u` (0 < u < 1) to a value of `d` by inverse transform. Returns NaN for a gamma
 * distribution, which needs several uniform numbers.
 */
export function inverseTransformValue(d: Distribution, u: number): number {
  switch (d.kind) {
    case FIXED:
      return d.a;
    case EXPONENTIAL:
      return -log(u) * d.a;
    case WEIBULL:
      // Computes x^(1 / shape) as exp(log(x) / shape), because the last bit of a power depends on the Node
      // version.
      return d.a * exp(log(-log(u)) * d.b);
    case LOGNORMAL:
      return d.a * exp(d.b * normalQuantile(u));
    case GAMMA:
      return Number.NaN;
    case UNIFORM:
      return d.a + d.b * u;
    case EMPIRICAL:
      return d.table[Math.floor(u * d.table.length)];
    case PIECEWISE_HAZARD:
      return timeOfHazard(d.table, -log(u), 0);
    default: {
      const part = partAt(d.table, u);
      const from = part === 0 ? 0 : d.table[part - 1];
      return inverseTransformValue(d.parts[part], (u - from) / (d.table[part] - from));
    }
  }
}

/**
 * Draws the remaining lifetime of a component that has reached `age`, where `d` is a piecewise hazard. The
 * result does not depend on earlier failures, and equals `sample` at age 0. It consumes one uniform number.
 */
export function sampleRemainingLifetime(
  d: Distribution,
  age: number,
  streams: RandomStreams,
  stream: number,
): number {
  return timeOfHazard(d.table, -log(streams.uniform(stream)), age);
}

/**
 * Returns the integral of the piecewise hazard `d` between the ages `from` and `to`. This is the expected
 * number of failures if repairs take no time.
 */
export function cumulativeHazard(d: Distribution, from: number, to: number): number {
  let total = 0;
  let start = 0;
  for (let i = 0; i < d.table.length; i += 2) {
    const length = Math.min(to, d.table[i]) - Math.max(from, start);
    if (length > 0) total += length * d.table[i + 1];
    start = d.table[i];
  }
  return total;
}

/**
 * Draws a gamma variate of scale 1 by the rejection method of Marsaglia and Tsang (2000), "A simple method
 * for generating gamma variables", ACM TOMS 26, which needs about 1.05 attempts. For a shape below 1 it uses
 * their boost, gamma(shape + 1) * U^(1 / shape).
 */
function sampleGamma(shape: number, streams: RandomStreams, stream: number): number {
  if (shape < 1) {
    const power = exp(log(streams.uniform(stream)) / shape);
    return power * sampleGamma(shape + 1, streams, stream);
  }
  const d = shape - 1 / 3;
  const c = 1 / Math.sqrt(9 * d);
  for (;;) {
    const x = normalQuantile(streams.uniform(stream));
    const w = 1 + c * x;
    if (w <= 0) continue;
    const v = w * w * w;
    if (log(streams.uniform(stream)) < 0.5 * x * x + d * (1 - v + log(v))) return d * v;
  }
}

/**
 * Returns the time that must pass after `age` for the cumulative hazard to grow by `hazard`, which must be
 * positive. `table` describes a piecewise-constant hazard rate as one (end, rate) pair per interval.
 */
function timeOfHazard(table: Float64Array, hazard: number, age: number): number {
  let start = age;
  let left = hazard;
  for (let i = 0; i < table.length; i += 2) {
    if (table[i] <= start) continue;
    const rate = table[i + 1];
    const inInterval = rate === 0 ? 0 : (table[i] - start) * rate;
    if (left <= inInterval) return start - age + left / rate;
    left -= inInterval;
    start = table[i];
  }
  return Infinity;
}

/** Returns the mean of a piecewise hazard by integrating its survival function over each interval. */
function meanPiecewiseHazard(table: Float64Array): number {
  let start = 0;
  let survival = 1;
  let total = 0;
  for (let i = 0; i < table.length; i += 2) {
    const length = table[i] - start;
    const rate = table[i + 1];
    if (rate === 0) {
      total += survival * length;
    } else {
      const failed = -expm1(-length * rate);
      total += (survival * failed) / rate;
      survival *= 1 - failed;
    }
    if (survival === 0) break;
    start = table[i];
  }
  return total;
}

function partAt(cumulative: Float64Array, u: number): number {
  let part = 0;
  while (u >= cumulative[part]) part++;
  return part;
}

function make(
  kind: number,
  a: number,
  b: number,
  table: Float64Array = NO_TABLE,
  parts: readonly Distribution[] = NO_PARTS,
): Distribution {
  return { kind, a, b, table, parts };
}

function logRatio(name: string, location: number, p: number, quantile: number): number {
  if (!(p > 0 && p < 1)) throw new RangeError(`p must be between 0 and 1, got ${p}`);
  if (!(location > 0 && location < Infinity))
    throw new RangeError(`${name} must be above 0, got ${location}`);
  if (!(quantile > 0 && quantile < Infinity))
    throw new RangeError(`quantile must be above 0, got ${quantile}`);
  return log(quantile / location);
}

function atLeastZero(name: string, value: number): number {
  if (!(value >= 0)) throw new RangeError(`${name} must be at least 0, got ${value}`);
  return value;
}

function finiteAtLeastZero(name: string, value: number): number {
  if (!(value >= 0 && value < Infinity)) {
    throw new RangeError(`${name} must be a finite number of at least 0, got ${value}`);
  }
  return value;
}

function aboveZero(name: string, value: number): number {
  if (!(value > 0 && value < Infinity)) {
    throw new RangeError(`${name} must be a finite number above 0, got ${value}`);
  }
  return value;
}

/** Returns whether `d` is `fixed(Infinity)`, the distribution of an event that never happens. */
export function isNever(d: Distribution): boolean {
  return d.kind === FIXED && d.a === Infinity;
}

/** Returns the distribution of `factor` times a value of `d`. */
export function scaledDistribution(d: Distribution, factor: number): Distribution {
  switch (d.kind) {
    case GAMMA:
      return make(GAMMA, d.a, d.b * factor);
    case UNIFORM:
      return make(UNIFORM, d.a * factor, d.b * factor);
    case EMPIRICAL:
      return make(
        EMPIRICAL,
        0,
        0,
        d.table.map((value) => value * factor),
      );
    case PIECEWISE_HAZARD:
      return make(
        PIECEWISE_HAZARD,
        0,
        0,
        d.table.map((value, i) => (i % 2 === 0 ? value * factor : value / factor)),
      );
    case MIXTURE:
      return make(
        MIXTURE,
        0,
        0,
        d.table,
        d.parts.map((part) => scaledDistribution(part, factor)),
      );
    default:
      return make(d.kind, d.a * factor, d.b);
  }
}
