import { describe, expect, test } from "vitest";
import { distributionFromFitParameters } from "../../../../src/analysis/fit/analysis.ts";
import {
  type Distribution,
  exponential,
  fixed,
  gamma,
  lognormal,
  weibull,
} from "../../../../src/kernel/distributions.ts";
import type {
  DistributionFamily,
  DistributionFamilyName,
  LogScaleParameters,
} from "../../../../src/statistics/fit/family.ts";
import { DISTRIBUTION_FAMILIES, maximumLikelihoodEstimate } from "../../../../src/statistics/fit/fit.ts";
import { goodnessOfFit, ungroupedBootstrap } from "../../../../src/statistics/fit/goodness-of-fit.ts";
import { GroupedBootstrap } from "../../../../src/statistics/fit/grouped-bootstrap.ts";
import type { LifetimeSample } from "../../../../src/statistics/fit/lifetimes.ts";
import { ciTest, nightlyTest } from "../../../support/cases.ts";
import { Draws, lifetimesOf } from "./data.ts";

function drawn(set: number, ...parameters: Parameters<Draws["sample"]>): LifetimeSample {
  const draws = new Draws();
  draws.seed("grouped data", set);
  return draws.sample(...parameters);
}

/** Fits the family `name` to `data`, and returns the fit with the random draws for its bootstrap. */
function fitted(name: DistributionFamilyName, data: LifetimeSample, seed = "bootstrap") {
  const family = DISTRIBUTION_FAMILIES.find((candidate) => candidate.name === name) as DistributionFamily;
  const point = maximumLikelihoodEstimate(family, data) as LogScaleParameters;
  const distribution = distributionFromFitParameters(name, point);
  const draws = new Draws();
  const drawsOf = (simulation: number) => {
    draws.seed(seed, simulation);
    return { lifetime: () => draws.lifetime(distribution), uniform: () => draws.uniform() };
  };
  return { family, point, drawsOf };
}

function groupedStatistics(name: DistributionFamilyName, data: LifetimeSample, samples: number): number[] {
  const { family, point, drawsOf } = fitted(name, data);
  const bootstrap = new GroupedBootstrap(data, family, point);
  const draws = drawsOf(0);
  return Array.from({ length: samples }, () => bootstrap.statistic(draws) ?? Number.NaN);
}

function pValue(
  name: DistributionFamilyName,
  data: LifetimeSample,
  simulations: number,
  seed: string,
): number {
  const { family, point, drawsOf } = fitted(name, data, seed);
  return goodnessOfFit(data, family, point, simulations, drawsOf).p;
}

function shareOf(values: readonly number[], condition: (value: number) => boolean): number {
  return values.filter(condition).length / values.length;
}

function expectShare(share: number, expected: number, samples: number): void {
  expect(Math.abs(share - expected)).toBeLessThan(4 * Math.sqrt((expected * (1 - expected)) / samples));
}

// These are the asymptotic upper 5 % points of A² with estimated parameters, from D'Agostino and Stephens,
// "Goodness-of-Fit Techniques" (1986), chapter 4.
test.each<[DistributionFamilyName, number, Distribution]>([
  ["exponential", 1.321, exponential(10)],
  ["weibull", 0.757, weibull(0.7, 10)],
  ["lognormal", 0.752, lognormal(10, 1)],
])("5 in 100 uncensored %s samples exceed the published critical value %d", (name, critical, truth) => {
  const statistics = groupedStatistics(name, drawn(0, 5000, truth), 4000);
  expectShare(
    shareOf(statistics, (value) => value > critical),
    0.05,
    4000,
  );
});

ciTest.each<[string, DistributionFamilyName, LifetimeSample]>([
  ["random censoring", "gamma", drawn(1, 250, gamma(0.5, 10), exponential(10))],
  ["censoring at one time", "lognormal", drawn(2, 250, lognormal(10, 1), fixed(4))],
  ["few failures", "weibull", drawn(3, 250, weibull(1.2, 10), exponential(1.5))],
  [
    "censoring long before any failure",
    "weibull",
    lifetimesOf(drawn(4, 30, weibull(8, 100)).ended, drawn(5, 220, exponential(1)).ended),
  ],
])("grouping preserves the distribution of the statistic with %s", (_, name, data) => {
  const samples = 1000;
  const { family, point, drawsOf } = fitted(name, data);
  const statisticOf = ungroupedBootstrap(data, family, point, drawsOf);
  const ungrouped = Float64Array.from({ length: samples }, (_, i) => statisticOf(i) ?? Number.NaN).sort();
  const grouped = groupedStatistics(name, data, 4 * samples);
  for (const level of [0.05, 0.25, 0.5]) {
    const critical = ungrouped[(1 - level) * samples];
    expectShare(
      shareOf(grouped, (value) => value > critical),
      level,
      0.8 * samples,
    );
  }
});

describe("with 500 lifetimes, the test", () => {
  const pValues = (
    name: DistributionFamilyName,
    sets: number,
    truth: Distribution,
    censoring?: Distribution,
  ) =>
    Array.from({ length: sets }, (_, set) => pValue(name, drawn(set, 500, truth, censoring), 19, `${set}`));

  nightlyTest.each<[DistributionFamilyName, Distribution, Distribution?]>([
    ["exponential", exponential(10), fixed(1)],
    ["weibull", weibull(0.7, 10), exponential(10)],
    ["lognormal", lognormal(10, 1), exponential(15)],
    ["gamma", gamma(2, 5)],
  ])("rejects a true %s distribution at the nominal rate", (name, truth, censoring) => {
    const values = pValues(name, 400, truth, censoring);
    for (const level of [0.05, 0.25, 0.5])
      expectShare(
        shareOf(values, (p) => p <= level),
        level,
        400,
      );
  });

  test.each<[DistributionFamilyName, Distribution, Distribution?]>([
    ["exponential", weibull(0.8, 10)],
    ["weibull", lognormal(10, 1), exponential(30)],
    ["lognormal", gamma(2, 5)],
  ])("rejects a wrong %s distribution in over 85 of 100 data sets", (name, truth, censoring) => {
    expect(shareOf(pValues(name, 100, truth, censoring), (p) => p <= 0.05)).toBeGreaterThan(0.85);
  });
});

test("a sample of 50,000 lifetimes needs fewer than 200 random numbers", () => {
  const data = drawn(0, 50_000, exponential(10), exponential(10));
  const { family, point, drawsOf } = fitted("exponential", data);
  const draws = drawsOf(0);
  let count = 0;
  const uniform = () => {
    count++;
    return draws.uniform();
  };
  goodnessOfFit(data, family, point, 10, () => ({ lifetime: uniform, uniform }));
  expect(count / 10).toBeLessThan(200);
});

test("the p-value depends on the seed, but not on the run or the unit of time", () => {
  const data = drawn(0, 1000, weibull(1.3, 10), exponential(20));
  const inSeconds = lifetimesOf(
    data.ended.map((time) => time * 3600),
    data.censored.map((time) => time * 3600),
  );
  const p = pValue("weibull", data, 499, "a");
  expect(pValue("weibull", data, 499, "a")).toBe(p);
  expect(pValue("weibull", inSeconds, 499, "a")).toBe(p);
  expect(pValue("weibull", data, 499, "b")).not.toBe(p);
});
