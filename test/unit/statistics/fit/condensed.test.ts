import { expect, test } from "vitest";
import { exponential, gamma, lognormal, weibull } from "../../../../src/kernel/distributions.ts";
import { approximateLogLikelihood } from "../../../../src/statistics/fit/condensed.ts";
import type { DistributionFamily, LogScaleParameters } from "../../../../src/statistics/fit/family.ts";
import {
  DISTRIBUTION_FAMILIES,
  fitFamilies,
  maximumLikelihoodEstimate,
} from "../../../../src/statistics/fit/fit.ts";
import { sum } from "../../../../src/statistics/sum.ts";
import { Draws, lifetimesOf } from "./data.ts";

function drawn(...parameters: Parameters<Draws["sample"]>) {
  const draws = new Draws();
  draws.seed("condensed", 0);
  return draws.sample(...parameters);
}

test.each([
  ["heavy-tailed", drawn(3000, lognormal(10, 3), exponential(50))],
  ["narrow", drawn(3000, weibull(40, 10), exponential(50))],
  ["mostly censored", drawn(3000, gamma(2, 300), exponential(10))],
  ["rounded", lifetimesOf(drawn(3000, exponential(4)).ended.map(Math.ceil), [3, 3, 3, 40])],
])("the condensed likelihood ratio of %s lifetimes matches the sum over all of them", (_, data) => {
  for (const family of DISTRIBUTION_FAMILIES) {
    const point = maximumLikelihoodEstimate(family, data) as LogScaleParameters;
    const exact = (at: LogScaleParameters) =>
      sum(family.logDensity(data.logEnded, at)) + sum(family.logSurvival(data.logCensored, at));
    const condensed = approximateLogLikelihood(family, data, point);
    const step = 2 / Math.sqrt(data.ended.length);
    const at = { spread: point.spread + step, location: point.location + step * family.logTimeScale(point) };
    expect((condensed(point) - condensed(at)) / (exact(point) - exact(at))).toBeCloseTo(1, 5);
  }
});

test("a hundred times as many lifetimes need less than twice as many evaluations of the density", () => {
  const evaluations = (n: number) => {
    let count = 0;
    const counting: DistributionFamily = {
      ...DISTRIBUTION_FAMILIES[0],
      logDensity: (logTimes) => {
        count += logTimes.length;
        return logTimes;
      },
    };
    const point = { spread: 0, location: 0 };
    approximateLogLikelihood(counting, drawn(n, exponential(1)), point)(point);
    return count;
  };
  expect(evaluations(100_000)).toBeLessThan(2 * evaluations(1000));
});

test("the interval of a lognormal median from 5,000 lifetimes matches its closed form", () => {
  const data = drawn(5000, lognormal(10, 1.5));
  const n = data.ended.length;
  const mean = sum(data.logEnded) / n;
  const variance = sum(data.logEnded.map((time) => (time - mean) ** 2)) / n;
  // The deviance at a distance d from the mean log time is n log(1 + d^2 / variance).
  const distance = Math.sqrt(variance * Math.expm1(3.841458821 / n));
  const fit = fitFamilies(data, 0.95).fits.find(({ family }) => family.name === "lognormal");
  expect(Math.log(fit?.location.lower ?? 0)).toBeCloseTo(mean - distance, 6);
  expect(Math.log(fit?.location.upper ?? 0)).toBeCloseTo(mean + distance, 6);
});
