/**
 * Tests parameter uncertainty with known response functions that are observed with sampling error. Coverage
 * is how often an interval contains the true value under a new parameter sample.
 */
import { expect, test } from "vitest";
import { quantileLevelsOf } from "../../../../src/model/uncertainty/uncertain-parameters.ts";
import { unavailabilityInterval } from "../../../../src/statistics/availability.ts";
import { normalQuantile } from "../../../../src/statistics/distributions.ts";
import { parameterSampleIndexOf } from "../../../../src/statistics/uncertainty/parameter-samples.ts";
import { ParameterUncertaintyEstimator } from "../../../../src/statistics/uncertainty/parameter-uncertainty.ts";
import { nightlyTest } from "../../../support/cases.ts";
import { reportMeasurement } from "../../../support/measurements.ts";
import { mean } from "../../../support/simulate.ts";
import { uniforms } from "../random.ts";

type ResponseFunction = (scores: readonly number[]) => number;
type SamplingNoise = (truth: number, uniform: () => number) => number;

const RUNS = 200;
/** The factor that scales responses to typical unavailabilities. */
const SMALL = 1e-4;

const forced =
  (deviation: number): SamplingNoise =>
  (truth, uniform) =>
    truth * Math.exp(deviation * normalQuantile(uniform()) - deviation ** 2 / 2);
/** The noise of plain Monte Carlo, with an outage in about one replication in ten. */
const plain: SamplingNoise = (truth, uniform) =>
  uniform() < truth / SMALL / 10 ? -10 * SMALL * Math.log(uniform()) : 0;

function simulated(
  seed: string,
  inputs: number,
  response: ResponseFunction,
  noise: SamplingNoise,
  replications = 200,
) {
  const levels = Array.from({ length: inputs }, (_, input) => quantileLevelsOf(seed, `input ${input}`));
  const uniform = uniforms(seed);
  const values = Float64Array.from({ length: replications }, (_, replication) =>
    noise(
      SMALL *
        response(
          levels.map((inputLevels) => normalQuantile(inputLevels[parameterSampleIndexOf(replication)])),
        ),
      uniform,
    ),
  );
  const uncertainty = new ParameterUncertaintyEstimator(
    new Map(levels.map((inputLevels, input) => [`input ${input}`, inputLevels])),
  );
  return { uncertainty, values, pooled: unavailabilityInterval(values, 0.95) };
}

const singleRate: ResponseFunction = ([a]) => Math.exp(0.6 * a);
const sum: ResponseFunction = (scores) => mean(scores.map((z) => Math.exp(0.7 * z)));

nightlyTest.each<[string, number, ResponseFunction, SamplingNoise, number, number]>([
  ["one rate", 1, singleRate, forced(0.1), 200, 0.975],
  ["one rate, luck as large as a default run leaves", 1, singleRate, forced(0.35), 200, 0.975],
  ["doubt less than luck", 1, ([a]) => Math.exp(0.1 * a), forced(0.35), 200, 0.975],
  ["a sum of three", 3, sum, forced(0.2), 200, 0.975],
  ["a sum of twenty", 20, sum, forced(0.2), 200, 0.975],
  ["a product", 2, ([a, b]) => Math.exp(0.6 * a + 0.8 * b), forced(0.2), 200, 0.975],
  ["a cliff", 2, ([a, b]) => (a > 1 ? 10 : 1) * Math.exp(0.3 * b), forced(0.2), 200, 0.985],
  ["inputs that do not matter", 3, () => 1, forced(0.2), 200, 1],
  ["fifteen worlds", 3, sum, forced(0.2), 30, 0.985],
  ["plain histories, few", 1, singleRate, plain, 400, 1],
  ["plain histories, many", 1, singleRate, plain, 4000, 0.985],
])(
  "intervals cover the true value at the stated rate: %s",
  (name, inputs, response, noise, replications, maxCoverage) => {
    const uniform = uniforms(name);
    const truths = Array.from(
      { length: 4000 },
      () => SMALL * response(Array.from({ length: inputs }, () => normalQuantile(uniform()))),
    );
    const coverage = mean(
      Array.from({ length: RUNS }, (_, run) => {
        const { uncertainty, pooled, values } = simulated(
          `${name} ${run}`,
          inputs,
          response,
          noise,
          replications,
        );
        const { lower, upper } = uncertainty.mean(pooled, values);
        return truths.filter((truth) => lower <= truth && truth <= upper).length / truths.length;
      }),
    );
    reportMeasurement(`${(100 * coverage).toFixed(1)} % hold`);
    // The standard error of the coverage is half a percentage point.
    expect(coverage).toBeGreaterThan(0.93);
    expect(coverage).toBeLessThanOrEqual(maxCoverage);
  },
);

test("the sampling error is the variation within parameter samples: 1.97 x 20 % x exp(0.6^2 / 2) / sqrt(200) = 3.3 %", () => {
  const halfWidths = Array.from({ length: 40 }, (_, run) => {
    const { uncertainty, pooled, values } = simulated(`luck ${run}`, 1, singleRate, forced(0.2));
    const { estimate, lower, upper } = uncertainty.samplingError(pooled, values);
    return (upper - lower) / 2 / estimate;
  });
  expect(mean(halfWidths) / 0.0335).toBeCloseTo(1, 1);
});

test("the dominant input of a product has its share of the variance, and fixing it leaves the other's uncertainty", () => {
  const topInputs = Array.from({ length: 40 }, (_, run) => {
    const { uncertainty, pooled, values } = simulated(
      `worth ${run}`,
      2,
      ([a, b]) => Math.exp(0.3 * a + 0.9 * b),
      forced(0.1),
    );
    return uncertainty.contributions(pooled, values)[0];
  });
  expect(new Set(topInputs.map(({ input }) => input))).toEqual(new Set(["input 1"]));
  expect(mean(topInputs.map(({ share }) => share))).toBeCloseTo(0.9, 1);
  expect(mean(topInputs.map(({ given }) => Math.log(given.upper / SMALL)))).toBeCloseTo(1.96 * 0.3, 1);
});

test("sampling error does not blur the probability that the true value is below a level", () => {
  const chances = Array.from({ length: 40 }, (_, run) => {
    const { uncertainty, values } = simulated(`below ${run}`, 1, ([a]) => Math.exp(0.2 * a), forced(0.3));
    return uncertainty.chanceBelow(SMALL * Math.exp(0.2 * normalQuantile(0.9)), values);
  });
  // The observed means of the parameter samples are below the level only 82 % of the time.
  expect(Math.abs(mean(chances) - 0.9)).toBeLessThan(0.02);
});

test("three parameter samples are too few to give bounds", () => {
  const { uncertainty, pooled, values } = simulated("few", 1, singleRate, forced(0.1), 6);
  expect(uncertainty.mean(pooled, values, 1)).toMatchObject({ lower: 0, upper: 1 });
});

test("noise gives no parameter a share, and a clear effect has one", () => {
  const sharesOf = (seed, response, noise) => {
    const { uncertainty, values, pooled } = simulated(seed, 4, response, noise);
    return uncertainty.contributions(pooled, values).filter(({ share }) => share > 0);
  };
  const seeds = Array.from({ length: 300 }, (_, seed) => `share ${seed}`);
  expect(seeds.filter((seed) => sharesOf(seed, () => 1, plain).length > 0).length).toBeLessThanOrEqual(2);
  for (const seed of seeds.slice(0, 20))
    expect(sharesOf(seed, ([first]) => Math.exp(first / 2), forced(0.3))[0].input).toBe("input 0");
});
