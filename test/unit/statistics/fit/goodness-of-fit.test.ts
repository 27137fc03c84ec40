import { describe, expect, test } from "vitest";
import {
  type Distribution,
  exponential,
  fixed,
  gamma,
  lognormal,
  weibull,
} from "../../../../src/kernel/distributions.ts";
import type { DistributionFamilyName, LogScaleParameters } from "../../../../src/statistics/fit/family.ts";
import { DISTRIBUTION_FAMILIES, maximumLikelihoodEstimate } from "../../../../src/statistics/fit/fit.ts";
import { type GoodnessOfFit, goodnessOfFit } from "../../../../src/statistics/fit/goodness-of-fit.ts";
import type { LifetimeSample } from "../../../../src/statistics/fit/lifetimes.ts";
import { cases, ciTest } from "../../../support/cases.ts";
import { Draws, lifetimesOf } from "./data.ts";

const SIMULATIONS = 99;

function fitted(name: DistributionFamilyName, { spread, location }: LogScaleParameters): Distribution {
  if (name === "exponential") return exponential(Math.exp(location));
  if (name === "weibull") return weibull(Math.exp(spread), Math.exp(location));
  if (name === "lognormal") return lognormal(Math.exp(location), Math.exp(spread));
  return gamma(Math.exp(spread), Math.exp(location));
}

function testFit(name: DistributionFamilyName, data: LifetimeSample, seed: string): GoodnessOfFit {
  const family = DISTRIBUTION_FAMILIES.find((candidate) => candidate.name === name);
  if (family === undefined) throw new Error(name);
  const point = maximumLikelihoodEstimate(family, data);
  if (point === undefined) throw new Error("no estimate");
  const distribution = fitted(name, point);
  const draws = new Draws();
  return goodnessOfFit(data, family, point, SIMULATIONS, (simulation) => {
    draws.seed(seed, simulation);
    return { lifetime: () => draws.lifetime(distribution), uniform: () => draws.uniform() };
  });
}

/**
 * Returns the p-values of `sets` data sets of size `n` that are drawn from `distribution` and tested against
 * the family `name`.
 */
function pValues(
  name: DistributionFamilyName,
  sets: number,
  n: number,
  distribution: Distribution,
  censoring?: Distribution,
): number[] {
  const draws = new Draws();
  return Array.from({ length: sets }, (_, set) => {
    draws.seed(`data of ${name}`, set);
    return testFit(name, draws.sample(n, distribution, censoring), `test ${name} ${set}`).p;
  });
}

describe("under the null hypothesis", () => {
  const sets = cases(30);
  const LEVELS = [0.05, 0.1, 0.25, 0.5, 0.75, 0.9];
  const shares = (values: number[]) =>
    LEVELS.map((level) => ({
      level,
      share: values.filter((p) => p <= level + 1e-9).length / sets,
      error: Math.sqrt((level * (1 - level)) / sets),
    }));

  test.each<[DistributionFamilyName, Distribution, Distribution?]>([
    ["weibull", weibull(1.5, 10), fixed(6)],
    ["exponential", exponential(10)],
    ["weibull", weibull(0.7, 10)],
    ["lognormal", lognormal(10, 1)],
    ["gamma", gamma(2, 5)],
  ])("the p-value for %s is uniform within 4 standard errors", (name, distribution, censoring) => {
    for (const { level, share, error } of shares(pValues(name, sets, 40, distribution, censoring))) {
      expect(Math.abs(share - level)).toBeLessThan(4 * error);
    }
  });

  // Under heavy censoring, p-values cluster slightly toward the middle: 3.3 to 3.7 % of 1,500 data sets had p
  // <= 5 % (docs/methods/statistics.md).
  test.each<[DistributionFamilyName, Distribution, Distribution]>([
    ["lognormal", lognormal(10, 1), exponential(15)],
    ["gamma", gamma(2, 5), exponential(12)],
    ["weibull", weibull(1.5, 10), exponential(5)],
  ])(
    "the p-value for %s is slightly conservative when half or more of the data are censored",
    (name, distribution, censoring) => {
      for (const { level, share, error } of shares(pValues(name, sets, 40, distribution, censoring))) {
        if (level < 0.5) expect(share).toBeLessThan(level + 4 * error);
        expect(Math.abs(share - level)).toBeLessThan(0.06 + 4 * error);
      }
    },
  );
});

describe("with samples of 100, the test rejects", () => {
  const share = (values: number[]) => values.filter((p) => p <= 0.05).length / values.length;

  ciTest("an exponential fit to Weibull lifetimes of shape 0.7 in over 90 % of data sets", () => {
    expect(share(pValues("exponential", 100, 100, weibull(0.7, 10)))).toBeGreaterThan(0.9);
  });

  ciTest(
    "a Weibull fit to lognormal repairs in over 60 % of data sets, or over 20 % if half are censored",
    () => {
      expect(share(pValues("weibull", 100, 100, lognormal(10, 1)))).toBeGreaterThan(0.6);
      const cut = share(pValues("weibull", 100, 100, lognormal(10, 1), exponential(15)));
      expect(cut).toBeGreaterThan(0.2);
    },
  );

  test("a gamma fit to a mixture of short and long repairs with the smallest possible p-value", () => {
    const draws = new Draws();
    draws.seed("mixture", 0);
    const ended = Array.from({ length: 100 }, (_, i) =>
      draws.lifetime(lognormal(i % 2 === 0 ? 1 : 100, 0.3)),
    );
    expect(testFit("gamma", lifetimesOf(ended), "mixture").p).toBe(1 / (SIMULATIONS + 1));
  });
});

test("the same seed gives the same p-value, and another seed a similar one", () => {
  const draws = new Draws();
  draws.seed("seeds", 0);
  const data = draws.sample(50, weibull(1, 10));
  const first = testFit("weibull", data, "a");
  expect(testFit("weibull", data, "a")).toEqual(first);
  const other = testFit("weibull", data, "b");
  expect(other.statistic).toBe(first.statistic);
  expect(other.p).not.toBe(first.p);
  // The standard error of the difference of two proportions, each from 99 simulations.
  const error = Math.sqrt((2 * first.p * (1 - first.p)) / SIMULATIONS);
  expect(Math.abs(other.p - first.p)).toBeLessThan(4 * error);
});
