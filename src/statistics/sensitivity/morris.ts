/**
 * Morris screening (the elementary effects method), which finds the influential parameters among many with
 * few simulations. Each trajectory through a four-level grid changes every parameter once, one at a time. An
 * elementary effect is the change in output divided by the step, in output units per full range of the
 * parameter. Sources: M. D. Morris, Technometrics 33 (1991) 161-174; for mu*, F. Campolongo, J. Cariboni and
 * A. Saltelli, Environ. Model. Softw. 22 (2007) 1509-1518.
 */
import type { Interval } from "../interval.ts";
import { shuffledIndexes } from "./latin-hypercube.ts";
import {
  bootstrapSensitivityIntervals,
  overallMean,
  type ReplicationGroupMeans,
  unbiasedDifferenceProduct,
} from "./noisy-output.ts";

/**
 * The number of levels per parameter in the Morris grid (0, 1/3, 2/3 and 1). Each step moves by two levels,
 * which makes all levels equally likely.
 */
const LEVELS = 4;
const STEP = LEVELS / 2 / (LEVELS - 1);

/** Returns the number of points in a Morris trajectory: the start, plus one for each parameter. */
export function morrisPointsPerTrajectory(parameters: number): number {
  return parameters + 1;
}

/**
 * Returns the points of a Morris design in [0, 1]^parameters, one trajectory after another. `uniform` must
 * return numbers in [0, 1).
 */
export function morrisDesign(
  trajectories: number,
  parameters: number,
  uniform: () => number,
): Float64Array[] {
  return Array.from({ length: trajectories }, () => trajectory(parameters, uniform)).flat();
}

function trajectory(parameters: number, uniform: () => number): Float64Array[] {
  const start = Float64Array.from(
    { length: parameters },
    () => Math.floor(uniform() * LEVELS) / (LEVELS - 1),
  );
  const points = [start];
  for (const parameter of shuffledIndexes(parameters, uniform)) {
    const next = (points.at(-1) as Float64Array).slice();
    next[parameter] += next[parameter] < 0.5 ? STEP : -STEP;
    points.push(next);
  }
  return points;
}

export interface MorrisMeasures {
  /** The mean of the parameter's elementary effects. */
  readonly mu: Interval;
  /** The mean absolute elementary effect (mu*), which measures the parameter's overall influence. */
  readonly muStar: Interval;
  /** The standard deviation of the elementary effects, which indicates interactions or nonlinearity. */
  readonly sigma: Interval;
}

/**
 * Returns the Morris sensitivity measures of each parameter. An effect is the change in the output when only
 * that parameter moves by one step. The measures are the effects' mean (mu), mean absolute value (mu*) and
 * standard deviation (sigma). Simulation noise would inflate mu* and sigma, so both are corrected for it; see
 * `absoluteValue` and `unbiasedDifferenceProduct`.
 *
 * `design` must come from `morrisDesign` and have at least two trajectories. `outputs` holds the simulation
 * output at each of its points.
 */
export function morrisMeasures(
  design: readonly Float64Array[],
  outputs: readonly ReplicationGroupMeans[],
  counts: Float64Array,
  confidence: number,
  uniform: () => number,
): MorrisMeasures[] {
  const effects = elementaryEffects(design, outputs);
  const trajectories = effects[0].length;
  if (trajectories < 2) throw new RangeError("Morris screening needs two trajectories at least");
  return bootstrapSensitivityIntervals(
    trajectories,
    counts,
    (samples, groups) =>
      effects.map((parameterEffects) => [
        mu(parameterEffects, samples, groups),
        muStar(parameterEffects, samples, groups),
        sigma(parameterEffects, samples, groups),
      ]),
    [Number.NEGATIVE_INFINITY, 0, 0],
    confidence,
    uniform,
  ).map(([mu, muStar, sigma]) => ({ mu, muStar, sigma }));
}

/** Returns the elementary effects, indexed by parameter and then trajectory. */
function elementaryEffects(
  design: readonly Float64Array[],
  outputs: readonly ReplicationGroupMeans[],
): ReplicationGroupMeans[][] {
  const parameters = design[0].length;
  const effects: ReplicationGroupMeans[][] = Array.from({ length: parameters }, () => []);
  for (let row = 1; row < design.length; row++) {
    if (row % morrisPointsPerTrajectory(parameters) === 0) continue;
    const before = design[row - 1];
    const parameter = before.findIndex((value, i) => value !== design[row][i]);
    const step = design[row][parameter] - before[parameter];
    effects[parameter].push(outputs[row].map((value, group) => (value - outputs[row - 1][group]) / step));
  }
  return effects;
}

function mu(effects: readonly ReplicationGroupMeans[], samples: Float64Array, groups: Float64Array): number {
  return weightedMean(effects, samples, (effect) => overallMean(effect, groups));
}

function muStar(
  effects: readonly ReplicationGroupMeans[],
  samples: Float64Array,
  groups: Float64Array,
): number {
  return Math.max(
    0,
    weightedMean(effects, samples, (effect) => absoluteValue(effect, groups)),
  );
}

/**
 * Estimates the absolute value of the true effect from noisy measurements, one per group of replications. A
 * plain absolute value would turn pure noise into a positive result. Instead, each group's measurement is
 * multiplied by the sign of the other groups' sum, and the products are averaged. That sign is independent of
 * the group's own noise, so pure noise averages to 0.
 */
function absoluteValue(effect: ReplicationGroupMeans, groups: Float64Array): number {
  let total = 0;
  let sum = 0;
  for (let group = 0; group < groups.length; group++) {
    total += groups[group];
    sum += groups[group] * effect[group];
  }
  let absolute = 0;
  for (let group = 0; group < groups.length; group++) {
    const groupSum = groups[group] * effect[group];
    absolute += Math.sign(sum - groupSum) * groupSum;
  }
  return absolute / total;
}

function sigma(
  effects: readonly ReplicationGroupMeans[],
  samples: Float64Array,
  groups: Float64Array,
): number {
  const count = effects.length;
  const center = groups.map((_, group) => weightedMean(effects, samples, (effect) => effect[group]));
  const spread = weightedMean(effects, samples, (effect) =>
    unbiasedDifferenceProduct(effect, center, effect, center, groups),
  );
  return Math.sqrt(Math.max(0, (spread * count) / (count - 1)));
}

function weightedMean(
  effects: readonly ReplicationGroupMeans[],
  samples: Float64Array,
  value: (effect: ReplicationGroupMeans) => number,
): number {
  let sum = 0;
  let total = 0;
  for (const [i, effect] of effects.entries()) {
    if (samples[i] === 0) continue;
    sum += samples[i] * value(effect);
    total += samples[i];
  }
  return sum / total;
}
