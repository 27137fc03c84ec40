/**
 * Computes the Bayesian posterior of the site factors (multipliers on failure rates and repair times) from an
 * outage log, on a grid. See docs/methods/assumptions.md.
 */

import { SITE_WIDE_ERROR_FACTORS } from "../../catalog/plausible-ranges.ts";
import type { SiteFactors } from "../../model/uncertainty/site-factors.ts";
import { normalQuantile } from "../../statistics/distributions.ts";
import { exp, log } from "../../statistics/numerics/elementary.ts";
import {
  type ExpectedOutageLogStatistics,
  meanDurationDeviation,
  type OutageLogEvidence,
  outageLogStatisticsPredictor,
  type ScalingCorrection,
} from "./expectation.ts";
import type { ScalableOutage } from "./outage-sample.ts";

/** The 90 % range of a lognormal factor. */
export type FactorRange = readonly [lower: number, upper: number];

const Z_90 = normalQuantile(0.95);

/**
 * The settings of the integration grid. It has `cells` cells per axis, and initially spans `sigmas` standard
 * deviations on each side of the prior's median. Each of the `passes` passes narrows it to the cells whose
 * log density is at most `depth` below the highest.
 */
const GRID = { cells: 60, passes: 3, sigmas: 5, depth: 12 };

/** Returns the quantile at `level` of the lognormal factor that has the given 90 % range. */
export function factorQuantile([lower, upper]: FactorRange, level: number): number {
  return Math.sqrt(lower * upper) * exp((log(upper / lower) / 2 / Z_90) * normalQuantile(level));
}

export function siteFactorQuantiles({ rates, times }: SiteFactors<FactorRange>, level: number): SiteFactors {
  return { rates: factorQuantile(rates, level), times: factorQuantile(times, level) };
}

/**
 * Returns the 90 % ranges of the two `SiteFactors`, which scale the site's failure rates and the times that
 * people take to notice, respond and repair. The ranges are based on the log's `evidence` and a `sample` of
 * simulated outages.
 */
export function posteriorSiteFactorRanges(
  sample: readonly ScalableOutage[],
  evidence: OutageLogEvidence,
  correction?: ScalingCorrection,
): SiteFactors<FactorRange> {
  const sigmas = [SITE_WIDE_ERROR_FACTORS.rates, SITE_WIDE_ERROR_FACTORS.times].map(
    (factor) => log(factor) / Z_90,
  );
  let bounds = sigmas.map((sigma) => [-GRID.sigmas * sigma, GRID.sigmas * sigma]);
  for (let pass = 1; ; pass++) {
    const edge = (axis: number, cell: number): number =>
      bounds[axis][0] + ((bounds[axis][1] - bounds[axis][0]) * cell) / GRID.cells;
    const [xs, ys] = [0, 1].map((axis) =>
      Array.from({ length: GRID.cells }, (_, cell) => edge(axis, cell + 0.5)),
    );
    const densities = ys.map((y) => {
      const expected = outageLogStatisticsPredictor(sample, evidence, exp(y), correction);
      return xs.map(
        (x) =>
          logLikelihood(evidence, expected(exp(x))) - (square(x / sigmas[0]) + square(y / sigmas[1])) / 2,
      );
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
 * Returns the log likelihood of the observed outage count and mean duration, which together determine the
 * total downtime.
 */
function logLikelihood(evidence: OutageLogEvidence, expected: ExpectedOutageLogStatistics): number {
  const [{ exposure, outages, timed }, { frequency }] = [evidence, expected];
  if (frequency === 0) return outages === 0 ? 0 : -Infinity;
  const ofCount = outages * log(frequency) - frequency * exposure;
  if (timed === 0) return ofCount;
  const { error, variance } = meanDurationDeviation(evidence, expected);
  return ofCount - (square(error) / variance + log(variance)) / 2;
}

/** Returns the position, in fractional cells, at which the cumulative mass reaches the share `level`. */
function positionAt(masses: readonly number[], level: number): number {
  let [cell, rest] = [0, level * masses.reduce((sum, mass) => sum + mass, 0)];
  while (rest > masses[cell]) rest -= masses[cell++];
  return cell + rest / masses[cell];
}

function square(x: number): number {
  return x * x;
}
