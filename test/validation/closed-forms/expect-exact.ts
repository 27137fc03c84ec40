/**
 * Asserts that an estimate is within 4 standard errors of its exact value. The standard error must also be
 * small enough for the comparison to mean something: by default under 5 %, so that a bias of a fifth is
 * noticed, or of 6 % with ten times as many replications (QUORATE_TENFOLD=1). One comparison in 16,000 would
 * fail by chance, but the seeds are fixed.
 */

import { expect } from "vitest";
import type { Interval } from "../../../src/statistics/interval.ts";
import { recordZScore } from "../../support/measurements.ts";
import { mean, standardError } from "../../support/simulate.ts";

const Z_MAX = 4;

/**
 * Asserts that the mean of independent observations matches `exact`. `precision` is the largest standard
 * error allowed, relative to `exact`.
 */
export function expectMean(observations: readonly number[], exact: number, precision = 0.05): void {
  check(observations, 0, exact, precision);
}

/**
 * Asserts that the ratio of the means of `numerators` and `denominators` matches `exact`. The values must
 * come in independent pairs, one per replication.
 */
export function expectRatio(
  numerators: readonly number[],
  denominators: readonly number[],
  exact: number,
  precision = 0.05,
): void {
  const residuals = numerators.map((numerator, i) => numerator - exact * denominators[i]);
  check(residuals, exact * mean(denominators), 0, precision);
}

/**
 * Asserts that the mean of `observations` matches `expected`. `precision` is relative to `scale`, or to
 * `expected` if `scale` is 0.
 */
function check(observations: readonly number[], scale: number, expected: number, precision: number): void {
  const error = standardError(observations);
  const z = (mean(observations) - expected) / error;
  recordZScore(z);
  expect(Math.abs(z), `${z.toFixed(2)} standard errors off`).toBeLessThan(Z_MAX);
  expect(error / (scale === 0 ? expected : scale), "relative standard error").toBeLessThan(precision);
}

/** Expects `exact` within twice the interval's margins, and the interval within `precision` of `exact`. */
export function expectInterval(interval: Interval | undefined, exact: number, precision = 0.25): void {
  const { estimate = Number.NaN, lower = 0, upper = 0 } = interval ?? {};
  expect(exact).toBeGreaterThanOrEqual(2 * lower - estimate - 0.002 * exact);
  expect(exact).toBeLessThanOrEqual(2 * upper - estimate + 0.002 * exact);
  expect((upper - lower) / 2).toBeLessThan(precision * exact);
}
