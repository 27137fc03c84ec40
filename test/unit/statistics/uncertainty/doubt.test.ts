/** Figures of known shape, seen through luck: how often an interval holds the figure of one more world. */
import { expect, test } from "vitest";
import { quantileLevelsOf } from "../../../../src/model/uncertain-parameters.ts";
import { availabilityInterval } from "../../../../src/statistics/availability.ts";
import { normalQuantile } from "../../../../src/statistics/distributions.ts";
import { ParameterUncertainty } from "../../../../src/statistics/uncertainty/parameter-uncertainty.ts";
import { parameterSampleOf } from "../../../../src/statistics/uncertainty/parameter-samples.ts";
import { found } from "../../../support/found.ts";
import { mean } from "../../../support/simulate.ts";
import { uniforms } from "../random.ts";

type Figure = (scores: readonly number[]) => number;
type Luck = (truth: number, uniform: () => number) => number;

const RUNS = 200;
/** Figures are shares of the time. */
const SMALL = 1e-4;

const forced =
  (deviation: number): Luck =>
  (truth, uniform) =>
    truth * Math.exp(deviation * normalQuantile(uniform()) - deviation ** 2 / 2);
/** An outage in one history of ten. */
const plain: Luck = (truth, uniform) =>
  uniform() < truth / SMALL / 10 ? -10 * SMALL * Math.log(uniform()) : 0;

function played(seed: string, inputs: number, figure: Figure, luck: Luck, replications = 200) {
  const levels = Array.from({ length: inputs }, (_, input) => quantileLevelsOf(seed, `input ${input}`));
  const uniform = uniforms(seed);
  const values = Float64Array.from({ length: replications }, (_, replication) =>
    luck(SMALL * figure(levels.map((own) => normalQuantile(own[parameterSampleOf(replication)]))), uniform),
  );
  const uncertainty = new ParameterUncertainty(new Map(levels.map((own, input) => [`input ${input}`, own])));
  return { uncertainty, values, pooled: availabilityInterval(values, 0.95) };
}

const one: Figure = ([a]) => Math.exp(0.6 * a);
const sum: Figure = (all) => mean(all.map((z) => Math.exp(0.7 * z)));

test.each<[string, number, Figure, Luck, number, number]>([
  ["one rate", 1, one, forced(0.1), 200, 0.975],
  ["one rate, luck as large as a default run leaves", 1, one, forced(0.35), 200, 0.975],
  ["doubt less than luck", 1, ([a]) => Math.exp(0.1 * a), forced(0.35), 200, 0.975],
  ["a sum of three", 3, sum, forced(0.2), 200, 0.975],
  ["a sum of twenty", 20, sum, forced(0.2), 200, 0.975],
  ["a product", 2, ([a, b]) => Math.exp(0.6 * a + 0.8 * b), forced(0.2), 200, 0.975],
  ["a cliff", 2, ([a, b]) => (a > 1 ? 10 : 1) * Math.exp(0.3 * b), forced(0.2), 200, 0.985],
  ["inputs that do not matter", 3, () => 1, forced(0.2), 200, 1],
  ["fifteen worlds", 3, sum, forced(0.2), 30, 0.985],
  ["plain histories, few", 1, one, plain, 400, 1],
  ["plain histories, many", 1, one, plain, 4000, 0.985],
])("%s: intervals hold the truth", (name, inputs, figure, luck, replications, most) => {
  const uniform = uniforms(name);
  const truths = Array.from(
    { length: 4000 },
    () => SMALL * figure(Array.from({ length: inputs }, () => normalQuantile(uniform()))),
  );
  const held = mean(
    Array.from({ length: RUNS }, (_, run) => {
      const { uncertainty, pooled, values } = played(`${name} ${run}`, inputs, figure, luck, replications);
      const { lower, upper } = uncertainty.mean(pooled, values);
      return truths.filter((truth) => lower <= truth && truth <= upper).length / truths.length;
    }),
  );
  found(`${(100 * held).toFixed(1)} % hold`);
  // Its standard error is half a point.
  expect(held).toBeGreaterThan(0.93);
  expect(held).toBeLessThanOrEqual(most);
});

test("luck is what differs within worlds: 1.97 x 20 % x exp(0.6^2 / 2) / sqrt(200) = 3.3 %", () => {
  const reaches = Array.from({ length: 40 }, (_, run) => {
    const { uncertainty, pooled, values } = played(`luck ${run}`, 1, one, forced(0.2));
    const { estimate, lower, upper } = uncertainty.samplingError(pooled, values);
    return (upper - lower) / 2 / estimate;
  });
  expect(mean(reaches) / 0.0335).toBeCloseTo(1, 1);
});

test("of a product each input has the share of its variance, and leaves that of the other", () => {
  const all = Array.from({ length: 40 }, (_, run) => {
    const { uncertainty, pooled, values } = played(
      `worth ${run}`,
      2,
      ([a, b]) => Math.exp(0.3 * a + 0.9 * b),
      forced(0.1),
    );
    return uncertainty.contributions(pooled, values)[0];
  });
  expect(new Set(all.map(({ input }) => input))).toEqual(new Set(["input 1"]));
  expect(mean(all.map(({ share }) => share))).toBeCloseTo(0.9, 1);
  expect(mean(all.map(({ given }) => Math.log(given.upper / SMALL)))).toBeCloseTo(1.96 * 0.3, 1);
});

test("how often a figure is below a level is not blurred by luck", () => {
  const chances = Array.from({ length: 40 }, (_, run) => {
    const { uncertainty, values } = played(`below ${run}`, 1, ([a]) => Math.exp(0.2 * a), forced(0.3));
    return uncertainty.chanceBelow(SMALL * Math.exp(0.2 * normalQuantile(0.9)), values);
  });
  // The means of worlds are below it in 82 %.
  expect(Math.abs(mean(chances) - 0.9)).toBeLessThan(0.02);
});

test("three worlds bound nothing", () => {
  const { uncertainty, pooled, values } = played("few", 1, one, forced(0.1), 6);
  expect(uncertainty.mean(pooled, values, 1)).toMatchObject({ lower: 0, upper: 1 });
});
