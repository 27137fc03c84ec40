import { describe, expect, test } from "vitest";
import type { Interval } from "../../../src/statistics/interval.ts";
import { type PeriodData, Periods } from "../../../src/statistics/periods.ts";
import { cases } from "../../support/cases.ts";
import { exponential, uniforms } from "./random.ts";

const HIGHEST = 1000;

describe("episodes all alike, one in two periods", () => {
  const found: PeriodData = {
    seen: new Float64Array(8),
    histories: 4,
    length: 2,
    // One in a history, as branches would find it: four in each, which count a quarter.
    episodes: {
      amounts: new Float64Array(16).fill(10),
      weights: new Float64Array(16).fill(0.25),
      histories: Float64Array.from({ length: 16 }, (_, i) => i % 4),
    },
  };
  const periods = new Periods(found, HIGHEST);

  test("periods without one, with one at most, and the worst ones are those of Poisson's law", () => {
    const none = Math.exp(-0.5);
    expect(periods.upTo(0, 0.95).estimate).toBeCloseTo(none, 12);
    expect(periods.upTo(9.9, 0.95).estimate).toBeCloseTo(none, 12);
    expect(periods.upTo(10, 0.95).estimate).toBeCloseTo(1.5 * none, 12);
    expect(periods.quantile(0.5, 0.95).estimate).toBe(0);
    expect(periods.quantile(0.9, 0.95).estimate / 10).toBeCloseTo(1, 2);
    expect(periods.quantile(0.95, 0.95).estimate / 20).toBeCloseTo(1, 2);
  });

  test("what was seen in a period is there as it was", () => {
    const planned = new Periods({ ...found, seen: Float64Array.from([5, 5, 5, 5, 5, 5, 5, 25]) }, HIGHEST);
    expect(planned.upTo(4, 0.95).estimate).toBe(0);
    expect(planned.upTo(5, 0.95).estimate).toBeCloseTo((7 / 8) * Math.exp(-0.5), 12);
    expect(planned.quantile(0.5, 0.95).estimate).toBeCloseTo(5, 1);
  });

  test("histories that all found the same leave no doubt; a single one leaves all", () => {
    const { lower, upper } = periods.upTo(0, 0.95);
    expect(upper - lower).toBeLessThan(1e-12);
    const episodes = { ...found.episodes, histories: new Float64Array(16) };
    const one = new Periods({ ...found, histories: 1, seen: new Float64Array(2), episodes }, HIGHEST);
    expect(one.upTo(0, 0.95)).toMatchObject({ lower: 0, upper: 1 });
  });
});

/** P(S <= x) of a Poisson number of exponential amounts of mean 1. */
function exact(rate: number, x: number): number {
  let sum = Math.exp(-rate);
  let number = sum;
  for (let n = 1; n < 60; n++) {
    number *= rate / n;
    let term = Math.exp(-x);
    let fewer = term;
    for (let k = 1; k < n; k++) {
      term *= x / k;
      fewer += term;
    }
    sum += number * (1 - fewer);
  }
  return sum;
}

/** The x with P(S <= x) = probability. */
function exactQuantile(rate: number, probability: number): number {
  let low = 0;
  let high = 100;
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2;
    if (exact(rate, middle) < probability) low = middle;
    else high = middle;
  }
  return high;
}

/** Histories of five periods; in each a Poisson number of branches, 15 on average, whose episodes count as often as they come. */
function drawn(uniform: () => number, rate: number, histories: number): Periods {
  const amounts: number[] = [];
  const from: number[] = [];
  for (let history = 0; history < histories; history++) {
    for (let time = exponential(uniform, 1); time < 15; time += exponential(uniform, 1)) {
      amounts.push(exponential(uniform, 1));
      from.push(history);
    }
  }
  const weights = new Float64Array(amounts.length).fill((5 * rate) / 15);
  const episodes = { amounts: Float64Array.from(amounts), weights, histories: Float64Array.from(from) };
  return new Periods({ seen: new Float64Array(5 * histories), histories, length: 5, episodes }, HIGHEST);
}

describe.each([
  [0.01, 30],
  [0.8, 30],
  [0.8, 100],
])("%d exponential episodes in a period, from %d histories", (rate, histories) => {
  const runs = cases(100);
  const uniform = uniforms(`periods ${rate} ${histories}`);
  const samples = Array.from({ length: runs }, () => drawn(uniform, rate, histories));

  function check(intervals: readonly Interval[], truth: number): void {
    const covered = intervals.filter(({ lower, upper }) => lower <= truth && truth <= upper).length;
    expect(covered / runs).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / runs));
    expect(covered / runs).toBeLessThan(0.995);
    const mean = intervals.reduce((sum, { estimate }) => sum + estimate, 0) / runs;
    const spread = intervals.reduce((sum, { estimate }) => sum + (estimate - mean) ** 2, 0) / (runs - 1);
    // A function of estimates is not quite unbiased: by a part of its standard error.
    expect(Math.abs(mean - truth)).toBeLessThan(0.3 * Math.sqrt(spread));
  }

  test.each([0, 1, 3])("share of periods up to %d", (level) => {
    check(
      samples.map((sample) => sample.upTo(level, 0.95)),
      exact(rate, level),
    );
  });

  test("the level that few exceed", () => {
    const probability = 1 - rate / 10;
    check(
      samples.map((sample) => sample.quantile(probability, 0.95)),
      exactQuantile(rate, probability),
    );
  });
});
