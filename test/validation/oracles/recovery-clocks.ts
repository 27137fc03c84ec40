/**
 * Computes the distribution of a recovery time that is a sum of independent delays, one of which may be an
 * operator's lognormal response time. Bounded delays are convolved on a grid, with each cell's probability
 * spread evenly over the cell. The lognormal delay is integrated over the normal density by the trapezoidal
 * rule.
 */

/**
 * The width of a grid cell, in seconds. Rounding a uniform time to cells adds at most STEP^2 / 6 to its
 * variance.
 */
const STEP = 0.5;

/** The 95 % quantile of the standard normal distribution. */
const Z95 = 1.6448536269514722;

/**
 * The distribution of a bounded time. `mass[i]` is the probability of the cell centered at (`first` + i)
 * STEP.
 */
interface Bounded {
  readonly first: number;
  readonly mass: Float64Array;
}

/**
 * A discretized lognormal distribution: times in seconds, evenly spaced on a log scale, and their
 * probabilities.
 */
interface Lognormal {
  readonly values: Float64Array;
  readonly weights: Float64Array;
}

/** The distribution of a bounded time plus an optional lognormal time. */
export interface Time {
  readonly bounded: Bounded;
  readonly operator?: Lognormal;
}

/** Returns the uniform distribution from `min` to `max` seconds. */
export function uniform(min: number, max: number): Time {
  if (min === max) return certain(min);
  const first = Math.round(min / STEP);
  const mass = new Float64Array(Math.round(max / STEP) - first + 1).map((_, i) => {
    const center = (first + i) * STEP;
    const overlap = Math.min(max, center + STEP / 2) - Math.max(min, center - STEP / 2);
    return Math.max(0, overlap) / (max - min);
  });
  return { bounded: { first, mass } };
}

/**
 * Returns the distribution of a constant time of `value` seconds, which must be a multiple of the cell width.
 */
export function certain(value: number): Time {
  return { bounded: { first: Math.round(value / STEP), mass: Float64Array.of(1) } };
}

/**
 * Returns the lognormal distribution with the given median and 95 % quantile in seconds, truncated at 7
 * standard deviations of its logarithm on both sides.
 */
export function lognormal(median: number, p95: number): Time {
  const sigma = Math.log(p95 / median) / Z95;
  const width = 0.01;
  const normal = Float64Array.from({ length: 1401 }, (_, i) => (i - 700) * width);
  const values = normal.map((z) => median * Math.exp(sigma * z));
  const weights = normal.map((z) => (Math.exp((-z * z) / 2) * width) / Math.sqrt(2 * Math.PI));
  return { ...certain(0), operator: { values, weights } };
}

/** Returns the distribution of the sum of independent times, of which at most one may be lognormal. */
export function sum(...times: readonly Time[]): Time {
  const heavy = times.filter(({ operator }) => operator !== undefined);
  if (heavy.length > 1) throw new Error("the sum of two lognormal times is not supported");
  return { bounded: times.map(({ bounded }) => bounded).reduce(convolve), operator: heavy[0]?.operator };
}

/** Returns the distribution of the maximum of two independent bounded times. */
export function later(a: Time, b: Time): Time {
  const last = Math.max(lastCell(a.bounded), lastCell(b.bounded));
  const first = Math.max(a.bounded.first, b.bounded.first);
  let below = 0;
  const mass = new Float64Array(last - first + 1).map((_, i) => {
    const upTo = cellsUpTo(a.bounded, first + i) * cellsUpTo(b.bounded, first + i);
    const cellMass = upTo - below;
    below = upTo;
    return cellMass;
  });
  return { bounded: { first, mass } };
}

/** Returns the smallest and largest value of a bounded time, in seconds. */
export function range({ bounded }: Time): [number, number] {
  return [bounded.first * STEP, lastCell(bounded) * STEP];
}

/** Returns the probability that the time is at most `t`. */
export function cdf({ bounded, operator }: Time, t: number): number {
  if (operator === undefined) return boundedCdf(cumulated(bounded), bounded.first, t);
  return overLognormal(operator, (reaction) => boundedCdf(cumulated(bounded), bounded.first, t - reaction));
}

/** Returns the expected value of `g` applied to the time. */
export function expectation({ bounded, operator }: Time, g: (time: number) => number): number {
  const overCells = (reaction: number) =>
    bounded.mass.reduce((total, mass, i) => total + mass * g(reaction + (bounded.first + i) * STEP), 0);
  return operator === undefined ? overCells(0) : overLognormal(operator, overCells);
}

export function mean(time: Time): number {
  return expectation(time, (t) => t);
}

/** Returns E[min(time, limit)], by integrating the survival function with the trapezoidal rule. */
export function meanUpTo(time: Time, limit: number, steps = 2000): number {
  const width = limit / steps;
  let total = (1 - cdf(time, 0) + (1 - cdf(time, limit))) / 2;
  for (let i = 1; i < steps; i++) total += 1 - cdf(time, i * width);
  return total * width;
}

/**
 * Returns the Kolmogorov-Smirnov statistic: the largest distance between the empirical CDF of `sample` and
 * the CDF of `time`, multiplied by the square root of the sample size.
 */
export function kolmogorovSmirnov(sample: readonly number[], time: Time): number {
  const sorted = [...sample].sort((a, b) => a - b);
  const n = sorted.length;
  let largest = 0;
  sorted.forEach((value, i) => {
    const expected = cdf(time, value);
    largest = Math.max(largest, expected - i / n, (i + 1) / n - expected);
  });
  return largest * Math.sqrt(n);
}

/**
 * Returns the asymptotic probability that the Kolmogorov-Smirnov statistic exceeds `x`, 2 sum (-1)^(j-1)
 * exp(-2 j^2 x^2) (Kolmogorov 1933). It is slightly too large for finite samples and for distributions with
 * atoms.
 */
export function kolmogorovTail(x: number): number {
  let total = 0;
  for (let j = 1; j <= 100; j++) total += (j % 2 === 1 ? 2 : -2) * Math.exp(-2 * j * j * x * x);
  return Math.min(1, total);
}

function convolve(a: Bounded, b: Bounded): Bounded {
  const mass = new Float64Array(a.mass.length + b.mass.length - 1);
  a.mass.forEach((left, i) => {
    b.mass.forEach((right, j) => {
      mass[i + j] += left * right;
    });
  });
  return { first: a.first + b.first, mass };
}

function lastCell({ first, mass }: Bounded): number {
  return first + mass.length - 1;
}

function cellsUpTo(distribution: Bounded, cell: number): number {
  if (cell < distribution.first) return 0;
  return cumulated(distribution)[Math.min(cell, lastCell(distribution)) - distribution.first];
}

const cumulativeSums = new WeakMap<Bounded, Float64Array>();

function cumulated(distribution: Bounded): Float64Array {
  let sums = cumulativeSums.get(distribution);
  if (sums === undefined) {
    let total = 0;
    sums = distribution.mass.map((mass) => {
      total += mass;
      return total;
    });
    cumulativeSums.set(distribution, sums);
  }
  return sums;
}

function boundedCdf(sums: Float64Array, first: number, t: number): number {
  const position = t / STEP - first + 0.5;
  if (position <= 0) return 0;
  if (position >= sums.length) return 1;
  const cell = Math.floor(position);
  const below = cell === 0 ? 0 : sums[cell - 1];
  return below + (position - cell) * (sums[cell] - below);
}

/** Returns E[g(X)] for a lognormal X. */
function overLognormal({ values, weights }: Lognormal, g: (value: number) => number): number {
  let total = 0;
  for (let i = 0; i < values.length; i++) total += weights[i] * g(values[i]);
  return total;
}
