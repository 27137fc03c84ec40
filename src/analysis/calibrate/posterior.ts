/** Updates the site factors with a log, by Bayes' rule on a grid. See docs/methods/assumptions.md. */

import { SITE_FACTORS } from "../../catalog/plausible-ranges.ts";
import type { SiteFactors } from "../../model/site-factors.ts";
import { normalQuantile } from "../../statistics/distributions.ts";
import { exp, log } from "../../statistics/numerics/elementary.ts";
import { durationAt, frequencyFactor, type ScalableOutage } from "./outage-sample.ts";

/** The 90 % range of a lognormal factor. */
export type FactorRange = readonly [lower: number, upper: number];

export const SITE_PRIOR: SiteFactors<FactorRange> = {
  rates: [1 / SITE_FACTORS.rates, SITE_FACTORS.rates],
  times: [1 / SITE_FACTORS.times, SITE_FACTORS.times],
};

/** All that the update needs from a log. */
export interface LogEvidence {
  /** The observed uptime, and the shortest outage that counts, in seconds. */
  readonly exposure: number;
  readonly shortest: number;
  /** The seconds between the probes of a monitoring system, which miss or lengthen shorter outages. */
  readonly step?: number;
  readonly outages: number;
  /** The number of known durations, and the mean and variance of their logarithms. */
  readonly timed: number;
  readonly logMean: number;
  readonly logVariance: number;
}

const Z_90 = normalQuantile(0.95);

/** Each pass narrows the grid to the cells within `depth` of the highest log density. */
const GRID = { cells: 60, passes: 3, sigmas: 5, depth: 12 };
/** The least variance of a log duration, for scenarios with fixed repair times. */
const VARIANCE_MIN = 0.05;

export function factorAt([lower, upper]: FactorRange, level: number): number {
  return Math.sqrt(lower * upper) * exp((log(upper / lower) / 2 / Z_90) * normalQuantile(level));
}

export function posteriorFactors(
  sample: readonly ScalableOutage[],
  evidence: LogEvidence,
): SiteFactors<FactorRange> {
  const sigmas = [SITE_FACTORS.rates, SITE_FACTORS.times].map((factor) => log(factor) / Z_90);
  let bounds = sigmas.map((sigma) => [-GRID.sigmas * sigma, GRID.sigmas * sigma]);
  for (let pass = 1; ; pass++) {
    const edge = (axis: number, cell: number): number =>
      bounds[axis][0] + ((bounds[axis][1] - bounds[axis][0]) * cell) / GRID.cells;
    const [xs, ys] = [0, 1].map((axis) =>
      Array.from({ length: GRID.cells }, (_, cell) => edge(axis, cell + 0.5)),
    );
    const densities = ys.map((y) => {
      const likelihood = logLikelihood(sample, evidence, exp(y));
      return xs.map((x) => likelihood(exp(x)) - (square(x / sigmas[0]) + square(y / sigmas[1])) / 2);
    });
    const highest = Math.max(...densities.flat());
    const massOf = (values: number[]): number => values.reduce((sum, value) => sum + exp(value - highest), 0);
    const marginals = [xs.map((_, i) => massOf(densities.map((row) => row[i]))), densities.map(massOf)];
    if (pass === GRID.passes) {
      const [rates, times] = marginals.map(
        (masses, axis): FactorRange => [
          exp(edge(axis, positionAt(masses, 0.05))),
          exp(edge(axis, positionAt(masses, 0.95))),
        ],
      );
      return { rates, times };
    }
    const matters = (mass: number): boolean => mass > exp(-GRID.depth);
    bounds = marginals.map((masses, axis) => [
      edge(axis, masses.findIndex(matters) - 1),
      edge(axis, masses.findLastIndex(matters) + 2),
    ]);
  }
}

/**
 * Returns the log likelihood of the factor for rates: Poisson for the count, normal for the mean log
 * duration.
 */
function logLikelihood(
  sample: readonly ScalableOutage[],
  evidence: LogEvidence,
  times: number,
): (rates: number) => number {
  const byOrder: number[][] = [];
  for (const outage of sample) {
    const duration = Math.max(durationAt(outage, times), evidence.step ?? 0, Number.EPSILON);
    const seen = (outage.frequency * durationAt(outage, times)) / duration;
    if (duration < evidence.shortest) continue;
    byOrder[outage.order] ??= [0, 0, 0];
    const [sums, x] = [byOrder[outage.order], log(Math.max(1, duration))];
    sums[0] += seen;
    sums[1] += seen * x;
    sums[2] += seen * x * x;
  }
  const { exposure, outages, timed, logMean, logVariance } = evidence;
  return (rates) => {
    const [frequency, first, second] = [0, 1, 2].map((power) =>
      byOrder.reduce((sum, sums, order) => sum + sums[power] * frequencyFactor(order, { rates, times }), 0),
    );
    if (frequency === 0) return outages === 0 ? 0 : -Infinity;
    const ofCount = outages * log(frequency) - frequency * exposure;
    if (timed === 0) return ofCount;
    const variance = Math.max(second / frequency - square(first / frequency), logVariance, VARIANCE_MIN);
    return ofCount - ((timed * square(logMean - first / frequency)) / variance + log(variance)) / 2;
  };
}

/** Returns the number of cells, with a fraction, that hold the share `level` of the mass. */
function positionAt(masses: readonly number[], level: number): number {
  let [cell, rest] = [0, level * masses.reduce((sum, mass) => sum + mass, 0)];
  while (rest > masses[cell]) rest -= masses[cell++];
  return cell + rest / masses[cell];
}

function square(x: number): number {
  return x * x;
}
