/**
 * Condenses a large sample by two-point Gaussian quadrature, so that the cost of evaluating its likelihood
 * does not depend on its size.
 */
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import type { LifetimeSample } from "./lifetimes.ts";

/**
 * Quadrature nodes: logarithms of times, each with a weight. A weight is the number of observations that the
 * node represents, and may be fractional.
 */
interface Nodes {
  readonly logTimes: Float64Array;
  readonly weights: Float64Array;
}

/**
 * The number of bins in a span of log time of length `DistributionFamily.logTimeScale`. The relative error of
 * a bin's terms in the log-likelihood is about (1 / BINS_PER_SCALE)^4 / 4320 = 6e-8, and most of that error
 * cancels in a likelihood ratio.
 */
const BINS_PER_SCALE = 8;

/**
 * The number of failures below which the bin width shrinks in proportion to that number. With few failures,
 * the confidence region includes distributions much narrower than the fitted one, and those need finer bins.
 */
const FEW_FAILURES = 20;

/** Returns a fast approximation of the log-likelihood of `data` that holds near `estimate`. */
export function approximateLogLikelihood(
  family: DistributionFamily,
  data: LifetimeSample,
  estimate: LogScaleParameters,
): (at: LogScaleParameters) => number {
  const width =
    (family.logTimeScale(estimate) / BINS_PER_SCALE) * Math.min(1, data.ended.length / FEW_FAILURES);
  const ended = condense(data.logEnded, width);
  const censored = condense(data.logCensored, width);
  return (at) =>
    weightedSum(family.logDensity(ended.logTimes, at), ended.weights) +
    weightedSum(family.logSurvival(censored.logTimes, at), censored.weights);
}

/**
 * Divides the ascending `values` into bins no wider than `width`. Each bin is replaced by one or two nodes
 * that preserve its count, mean, variance and skewness. A bin with at most two distinct values is represented
 * exactly.
 */
function condense(values: Float64Array, width: number): Nodes {
  const nodes: number[] = [];
  const weights: number[] = [];
  for (let start = 0, end = 0; start < values.length; start = end) {
    const first = values[start];
    let offsets = 0;
    for (end = start + 1; end < values.length && values[end] - first <= width; end++)
      offsets += values[end] - first;
    const count = end - start;
    if (offsets === 0) {
      nodes.push(first);
      weights.push(count);
      continue;
    }
    const mean = offsets / count;
    let squares = 0;
    let cubes = 0;
    for (let i = start; i < end; i++) {
      const deviation = values[i] - first - mean;
      squares += deviation * deviation;
      cubes += deviation * deviation * deviation;
    }
    const shift = cubes / (2 * squares);
    const radius = Math.sqrt(shift * shift + squares / count);
    const lowerWeight = (count * (radius + shift)) / (2 * radius);
    nodes.push(first + mean + shift - radius, first + mean + shift + radius);
    weights.push(lowerWeight, count - lowerWeight);
  }
  return { logTimes: Float64Array.from(nodes), weights: Float64Array.from(weights) };
}

function weightedSum(values: Float64Array, weights: Float64Array): number {
  let total = 0;
  for (let i = 0; i < values.length; i++) total += weights[i] * values[i];
  return total;
}
