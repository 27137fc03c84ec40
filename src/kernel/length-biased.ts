/**
 * Draws from exact length-biased distributions, whose density is x f(x) / mean. The lifetime that is in
 * progress at a random moment has that distribution, and its age is uniform within it (renewal theory).
 */
import { exp, expm1, log } from "../statistics/numerics/elementary.ts";
import { sum } from "../statistics/sum.ts";
import {
  type Distribution,
  EMPIRICAL,
  EXPONENTIAL,
  FIXED,
  GAMMA,
  gamma,
  LOGNORMAL,
  mean,
  PIECEWISE_HAZARD,
  sample,
  sampleRemainingLifetime,
  UNIFORM,
  WEIBULL,
} from "./distributions.ts";
import type { RandomStreams } from "./streams.ts";

/** Draws one length-biased value of `d`, whose mean must be finite. */
export function sampleLengthBiased(d: Distribution, streams: RandomStreams, stream: number): number {
  const { kind, a, b, table, parts } = d;
  switch (kind) {
    case FIXED:
      return a;
    case EXPONENTIAL:
      return sample(gamma(2, a), streams, stream);
    case WEIBULL:
      return a * exp(b * log(sample(gamma(1 + b, 1), streams, stream)));
    case LOGNORMAL:
      return exp(b * b) * sample(d, streams, stream);
    case GAMMA:
      return sample(gamma(a + 1, b), streams, stream);
    case UNIFORM:
      return Math.sqrt(a * a + streams.uniform(stream) * b * (2 * a + b));
    case EMPIRICAL:
      return table[pickByWeight([...table], streams.uniform(stream))];
    case PIECEWISE_HAZARD: {
      const age = sampleEquilibriumAge(table, streams, stream);
      return age + sampleRemainingLifetime(d, age, streams, stream);
    }
    default: {
      const weights = parts.map((part, i) => (table[i] - (table[i - 1] ?? 0)) * mean(part));
      return sampleLengthBiased(parts[pickByWeight(weights, streams.uniform(stream))], streams, stream);
    }
  }
}

/** Returns an index with a chance in proportion to its weight. `uniform` is a random number in (0, 1). */
export function pickByWeight(weights: readonly number[], uniform: number): number {
  let left = uniform * sum(weights);
  let index = 0;
  while (index < weights.length - 1 && left >= weights[index]) left -= weights[index++];
  return index;
}

/** Draws an age whose density is in proportion to the survival function of a piecewise hazard. */
function sampleEquilibriumAge(table: Float64Array, streams: RandomStreams, stream: number): number {
  const areas: number[] = [];
  for (let i = 0, survival = 1; i < table.length; i += 2) {
    const [length, rate] = [table[i] - (table[i - 2] ?? 0), table[i + 1]];
    areas.push(survival * (rate === 0 ? length : -expm1(-rate * length) / rate));
    survival *= exp(-rate * length);
  }
  const i = 2 * pickByWeight(areas, streams.uniform(stream));
  const from = table[i - 2] ?? 0;
  const [length, rate, uniform] = [table[i] - from, table[i + 1], streams.uniform(stream)];
  return from + (rate === 0 ? uniform * length : -log(1 + uniform * expm1(-rate * length)) / rate);
}
