import { expect, test } from "vitest";
import { compoundPoissonMasses } from "../../../src/statistics/compound-poisson.ts";

const total = (cells: Float64Array) => cells.reduce((sum, cell) => sum + cell, 0);

/** Returns P(N <= `limit`) for a Poisson variable N with mean `rate`. */
function poissonCdf(rate: number, limit: number): number {
  let term = Math.exp(-rate);
  let sum = term;
  for (let n = 1; n <= limit; n++) {
    term *= rate / n;
    sum += term;
  }
  return sum;
}

test("sums of equal amounts follow the Poisson distribution", () => {
  const expected = { amounts: Float64Array.from([3]), counts: Float64Array.from([5]), periods: 2 };
  for (const limit of [0, 1, 2, 5]) {
    expect(total(compoundPoissonMasses(expected, 3 * limit))).toBeCloseTo(poissonCdf(2.5, limit), 12);
  }
  // A limit between two multiples of the amount gives the probability of the lower multiple, even if the
  // upper one is closer.
  expect(total(compoundPoissonMasses(expected, 5))).toBeCloseTo(poissonCdf(2.5, 1), 12);
});

test("sums of exponential amounts follow a Poisson mixture of Erlang distributions", () => {
  const rate = 1.7;
  const size = 20_000;
  const amounts = Float64Array.from({ length: size }, (_, i) => -Math.log(1 - (i + 0.5) / size));
  const expected = { amounts, counts: new Float64Array(size).fill(rate), periods: size };
  for (const x of [0.1, 1, 4]) {
    // The sum of n amounts is at most x exactly when a Poisson process of rate 1 has at least n points by
    // time x.
    let exact = Math.exp(-rate);
    let poisson = exact;
    for (let n = 1; n < 60; n++) {
      poisson *= rate / n;
      exact += poisson * (1 - poissonCdf(x, n - 1));
    }
    expect(total(compoundPoissonMasses(expected, x))).toBeCloseTo(exact, 3);
  }
});

test("handles a rate so high that the probability of no amounts underflows", () => {
  const expected = { amounts: Float64Array.from([1]), counts: Float64Array.from([2000]), periods: 1 };
  // A Poisson distribution with mean 2,000 is nearly normal, with a standard deviation of 45. The grid
  // spacing is 4.
  expect(Math.abs(total(compoundPoissonMasses(expected, 2000)) - 0.5)).toBeLessThan(0.02);
  expect(Math.abs(total(compoundPoissonMasses(expected, 2045)) - 0.841)).toBeLessThan(0.02);
  expect(total(compoundPoissonMasses(expected, 2000 + 10 * Math.sqrt(2000)))).toBeCloseTo(1, 6);
});

test("a negative count cancels part of an earlier count of the same amount", () => {
  const withNegative = {
    amounts: Float64Array.from([1, 1, 4]),
    counts: Float64Array.from([0.5, -0.2, 0.2]),
    periods: 1,
  };
  const net = { amounts: Float64Array.from([1, 4]), counts: Float64Array.from([0.3, 0.2]), periods: 1 };
  expect(total(compoundPoissonMasses(withNegative, 4.5))).toBeCloseTo(
    total(compoundPoissonMasses(net, 4.5)),
    12,
  );
});
