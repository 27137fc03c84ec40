import { describe, expect, test } from "vitest";
import type { Interval } from "../../../src/statistics/interval.ts";
import { type PeriodDowntimeData, PeriodDowntimeEstimator } from "../../../src/statistics/periods.ts";
import { cases, ciTest } from "../../support/cases.ts";
import { exponential, uniforms } from "./random.ts";

const HIGHEST = 1000;

describe("with equal episodes at a rate of one in two periods", () => {
  const found: PeriodDowntimeData = {
    seen: new Float64Array(8),
    replications: 4,
    length: 2,
    // Each replication has one expected episode, sampled as four branches with a weight of one quarter each.
    episodes: {
      amounts: new Float64Array(16).fill(10),
      weights: new Float64Array(16).fill(0.25),
      replicationOf: Float64Array.from({ length: 16 }, (_, i) => i % 4),
    },
  };
  const periods = new PeriodDowntimeEstimator(found, HIGHEST);

  test("the shares and quantiles of periods follow the Poisson distribution", () => {
    const none = Math.exp(-0.5);
    expect(periods.upTo(0, 0.95).estimate).toBeCloseTo(none, 12);
    expect(periods.upTo(9.9, 0.95).estimate).toBeCloseTo(none, 12);
    expect(periods.upTo(10, 0.95).estimate).toBeCloseTo(1.5 * none, 12);
    expect(periods.quantile(0.5, 0.95).estimate).toBe(0);
    expect(periods.quantile(0.9, 0.95).estimate / 10).toBeCloseTo(1, 2);
    expect(periods.quantile(0.95, 0.95).estimate / 20).toBeCloseTo(1, 2);
  });

  test("the downtime of the nominal path is added to its period", () => {
    const planned = new PeriodDowntimeEstimator(
      { ...found, seen: Float64Array.from([5, 5, 5, 5, 5, 5, 5, 25]) },
      HIGHEST,
    );
    expect(planned.upTo(4, 0.95).estimate).toBe(0);
    expect(planned.upTo(5, 0.95).estimate).toBeCloseTo((7 / 8) * Math.exp(-0.5), 12);
    expect(planned.quantile(0.5, 0.95).estimate).toBeCloseTo(5, 1);
  });

  test("identical replications give an interval of zero width, and a single replication gives [0, 1]", () => {
    const { lower, upper } = periods.upTo(0, 0.95);
    expect(upper - lower).toBeLessThan(1e-12);
    const episodes = { ...found.episodes, replicationOf: new Float64Array(16) };
    const single = new PeriodDowntimeEstimator(
      { ...found, replications: 1, seen: new Float64Array(2), episodes },
      HIGHEST,
    );
    expect(single.upTo(0, 0.95)).toMatchObject({ lower: 0, upper: 1 });
  });
});

/**
 * Returns P(S <= `x`), where S is the sum of a Poisson number (mean `rate`) of exponential amounts with mean
 * 1.
 */
function exactCdf(rate: number, x: number): number {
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

/** Returns the x at which `exactCdf(rate, x)` equals `probability`, by bisection. */
function exactQuantile(rate: number, probability: number): number {
  let low = 0;
  let high = 100;
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2;
    if (exactCdf(rate, middle) < probability) low = middle;
    else high = middle;
  }
  return high;
}

/**
 * Draws replications of five periods. Each has a Poisson number of branches, 15 on average, whose episodes
 * are weighted to give `rate` episodes per period.
 */
function drawPeriods(uniform: () => number, rate: number, replications: number): PeriodDowntimeEstimator {
  const amounts: number[] = [];
  const from: number[] = [];
  for (let replication = 0; replication < replications; replication++) {
    for (let time = exponential(uniform, 1); time < 15; time += exponential(uniform, 1)) {
      amounts.push(exponential(uniform, 1));
      from.push(replication);
    }
  }
  const weights = new Float64Array(amounts.length).fill((5 * rate) / 15);
  const episodes = { amounts: Float64Array.from(amounts), weights, replicationOf: Float64Array.from(from) };
  return new PeriodDowntimeEstimator(
    { seen: new Float64Array(5 * replications), replications, length: 5, episodes },
    HIGHEST,
  );
}

describe.each([
  [0.01, 30],
  [0.8, 30],
  [0.8, 100],
])("with %d exponential episodes per period and %d replications", (rate, replications) => {
  const runs = cases(100);
  const uniform = uniforms(`periods ${rate} ${replications}`);
  const samples = Array.from({ length: runs }, () => drawPeriods(uniform, rate, replications));

  function check(intervals: readonly Interval[], truth: number): void {
    const covered = intervals.filter(({ lower, upper }) => lower <= truth && truth <= upper).length;
    expect(covered / runs).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / runs));
    expect(covered / runs).toBeLessThan(0.995);
    const mean = intervals.reduce((sum, { estimate }) => sum + estimate, 0) / runs;
    const spread = intervals.reduce((sum, { estimate }) => sum + (estimate - mean) ** 2, 0) / (runs - 1);
    // A nonlinear function of estimates is slightly biased, so allow a fraction of its standard error.
    expect(Math.abs(mean - truth)).toBeLessThan(0.3 * Math.sqrt(spread));
  }

  test.each([0, 1, 3])(
    "the share of periods with downtime up to %d has the stated coverage and little bias",
    (level) => {
      check(
        samples.map((sample) => sample.upTo(level, 0.95)),
        exactCdf(rate, level),
      );
    },
  );

  ciTest("an upper quantile has the stated coverage and little bias", () => {
    const probability = 1 - rate / 10;
    check(
      samples.map((sample) => sample.quantile(probability, 0.95)),
      exactQuantile(rate, probability),
    );
  });
});

test.each([40, 45, 50, 60])(
  "a p99 beyond outages of exactly %i min is the length of the rarer outages",
  (minutes) => {
    // Short outages occur 0.099 times per year and long ones 0.011 times. A long one is in 1.09 % of years.
    const amounts = Float64Array.of(60 * minutes, 60 * (minutes + 120));
    const episodes = {
      amounts,
      weights: Float64Array.of(0.198, 0.022),
      replicationOf: Float64Array.of(0, 1),
    };
    const years = new PeriodDowntimeEstimator(
      { seen: new Float64Array(2), replications: 2, length: 1, episodes },
      31_536_000,
    );
    expect(Math.abs(years.levelOf(0.99) / amounts[1] - 1)).toBeLessThan(0.03);
  },
);
