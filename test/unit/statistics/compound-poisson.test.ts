import { expect, test } from "vitest";
import { compoundPoissonMasses } from "../../../src/statistics/compound-poisson.ts";

const total = (cells: Float64Array) => cells.reduce((sum, cell) => sum + cell, 0);

/** P(N <= most), N Poisson. */
function poissonCdf(rate: number, most: number): number {
  let term = Math.exp(-rate);
  let sum = term;
  for (let n = 1; n <= most; n++) {
    term *= rate / n;
    sum += term;
  }
  return sum;
}

test("amounts all alike: so many of them as Poisson's law says", () => {
  const expected = { amounts: Float64Array.from([3]), counts: Float64Array.from([5]), periods: 2 };
  for (const most of [0, 1, 2, 5]) {
    expect(total(compoundPoissonMasses(expected, 3 * most))).toBeCloseTo(poissonCdf(2.5, most), 12);
  }
  // More than half an amount beyond a whole number of them adds nothing.
  expect(total(compoundPoissonMasses(expected, 5))).toBeCloseTo(poissonCdf(2.5, 1), 12);
});

test("exponential amounts: the sum over numbers n of Poisson's times Erlang's law", () => {
  const rate = 1.7;
  const many = 20_000;
  const amounts = Float64Array.from({ length: many }, (_, i) => -Math.log(1 - (i + 0.5) / many));
  const expected = { amounts, counts: new Float64Array(many).fill(rate), periods: many };
  for (const x of [0.1, 1, 4]) {
    // Of n amounts the sum is at most x when a Poisson process of rate 1 has n points or more by then.
    let exact = Math.exp(-rate);
    let poisson = exact;
    for (let n = 1; n < 60; n++) {
      poisson *= rate / n;
      exact += poisson * (1 - poissonCdf(x, n - 1));
    }
    expect(total(compoundPoissonMasses(expected, x))).toBeCloseTo(exact, 3);
  }
});

test("so many amounts that none at all is out of the range of numbers", () => {
  const expected = { amounts: Float64Array.from([1]), counts: Float64Array.from([2000]), periods: 1 };
  // Poisson of mean 2,000 is nearly normal, with a standard deviation of 45; a cell of the grid is 4.
  expect(Math.abs(total(compoundPoissonMasses(expected, 2000)) - 0.5)).toBeLessThan(0.02);
  expect(Math.abs(total(compoundPoissonMasses(expected, 2045)) - 0.841)).toBeLessThan(0.02);
  expect(total(compoundPoissonMasses(expected, 2000 + 10 * Math.sqrt(2000)))).toBeCloseTo(1, 6);
});

test("amounts below zero in number take back what was counted before", () => {
  const given = {
    amounts: Float64Array.from([1, 1, 4]),
    counts: Float64Array.from([0.5, -0.2, 0.2]),
    periods: 1,
  };
  const meant = { amounts: Float64Array.from([1, 4]), counts: Float64Array.from([0.3, 0.2]), periods: 1 };
  expect(total(compoundPoissonMasses(given, 4.5))).toBeCloseTo(total(compoundPoissonMasses(meant, 4.5)), 12);
});
