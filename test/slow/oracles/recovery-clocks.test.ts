/** Checks the oracle for the distribution of a sum of timers against closed forms. */
import { describe, expect, test } from "vitest";
import {
  cdf,
  certain,
  expectation,
  kolmogorovSmirnov,
  kolmogorovTail,
  later,
  lognormal,
  mean,
  meanUpTo,
  range,
  sum,
  uniform,
} from "../../validation/oracles/recovery-clocks.ts";

describe("with uniform times", () => {
  test("the sum of two of equal width has a triangular distribution", () => {
    const distribution = sum(uniform(10, 30), uniform(0, 20), certain(5));
    for (const [t, below] of [
      [15, 0],
      [25, 1 / 8],
      [35, 1 / 2],
      [45, 7 / 8],
      [55, 1],
    ]) {
      expect(cdf(distribution, t)).toBeCloseTo(below, 3);
    }
    expect(mean(distribution)).toBeCloseTo(35, 9);
    // Each uniform time has a variance of 20^2 / 12, to which the grid adds at most 0.5^2 / 6.
    const variance = expectation(distribution, (t) => (t - 35) * (t - 35));
    expect(variance - (2 * 400) / 12).toBeGreaterThanOrEqual(0);
    expect(variance - (2 * 400) / 12).toBeLessThan(2 * (0.25 / 6) + 1e-9);
    expect(range(distribution)).toEqual([15, 55]);
  });

  test("the maximum of two has the product of their distribution functions", () => {
    const distribution = later(uniform(0, 40), uniform(20, 60));
    expect(cdf(distribution, 30)).toBeCloseTo((30 / 40) * (10 / 40), 2);
    expect(cdf(distribution, 50)).toBeCloseTo(30 / 40, 2);
    // The mean of the maximum is E[second] + E[max(0, first - second)], and the last term is 20^3 / (6 x
    // 40^2).
    expect(mean(distribution)).toBeCloseTo(40 + 8000 / 9600, 1);
  });
});

describe("with a lognormal time", () => {
  const sigma = Math.log(8) / 1.6448536269514722;
  const distribution = lognormal(3600, 8 * 3600);

  test("the median, 95th percentile and moments match their closed forms", () => {
    expect(cdf(distribution, 3600)).toBeCloseTo(0.5, 2);
    expect(cdf(distribution, 8 * 3600)).toBeCloseTo(0.95, 2);
    expect(mean(distribution) / (3600 * Math.exp((sigma * sigma) / 2))).toBeCloseTo(1, 6);
    expect(expectation(distribution, Math.log)).toBeCloseTo(Math.log(3600), 6);
  });

  test("the truncated mean is the limit for a small limit and the mean for a large one, and means add up", () => {
    const total = sum(distribution, uniform(100, 200));
    expect(meanUpTo(total, 50)).toBeCloseTo(50, 9);
    expect(meanUpTo(uniform(100, 200), 1000)).toBeCloseTo(150, 3);
    expect(mean(total) - mean(distribution)).toBeCloseTo(150, 6);
  });

  test("a sum with a second lognormal time is rejected", () => {
    expect(() => sum(distribution, distribution)).toThrow("two lognormal");
  });
});

test("the Kolmogorov-Smirnov statistic is half a step for a regular sample, and has the usual critical values", () => {
  const regular = Array.from({ length: 100 }, (_, i) => i + 0.5);
  expect(kolmogorovSmirnov(regular, uniform(0, 100))).toBeCloseTo(0.05, 2);
  expect(kolmogorovTail(1.3581)).toBeCloseTo(0.05, 4);
  expect(kolmogorovTail(1.6276)).toBeCloseTo(0.01, 4);
});
