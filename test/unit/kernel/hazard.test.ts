import { describe, expect, test } from "vitest";
import {
  type Distribution,
  exponential,
  fixed,
  gamma,
  inverseTransformValue,
  lognormal,
  mixture,
  piecewiseHazard,
  uniform,
  weibull,
} from "../../../src/kernel/distributions.ts";
import { hasForcibleHazard, hazard } from "../../../src/kernel/hazard.ts";

/** Returns the integral of the hazard of `d` up to `age`, by Simpson's rule over the logarithm of the age. */
function integratedHazard(d: Distribution, age: number): number {
  const steps = 4000;
  const from = Math.log(age) - 60;
  const width = 60 / steps;
  let total = 0;
  for (let i = 0; i <= steps; i++) {
    const x = Math.exp(from + i * width);
    const weight = i === 0 || i === steps ? 1 : i % 2 === 1 ? 4 : 2;
    total += weight * hazard(d, x) * x;
  }
  return (total * width) / 3;
}

describe("hazard", () => {
  // A large uniform draw u gives a short lifetime for the exponential and Weibull distributions, but a long
  // one for the lognormal.
  const kinds: [string, Distribution, (u: number) => number][] = [
    ["exponential", exponential(3), (u) => -Math.log(u)],
    ["Weibull, shape 0.7", weibull(0.7, 5), (u) => -Math.log(u)],
    ["Weibull, shape 3", weibull(3, 5), (u) => -Math.log(u)],
    ["lognormal", lognormal(2, 1.3), (u) => -Math.log(1 - u)],
  ];
  test.each(kinds)(
    "of %s integrates to minus the logarithm of the survival probability",
    (_, d, expected) => {
      for (const u of [0.001, 0.2, 0.5, 0.8, 0.999])
        expect(integratedHazard(d, inverseTransformValue(d, u))).toBeCloseTo(expected(u), 5);
    },
  );

  test("of a gamma distribution with two stages of mean 3 is t / (3 (3 + t))", () => {
    for (const t of [0.1, 3, 50]) expect(hazard(gamma(2, 3), t)).toBeCloseTo(t / (3 * (3 + t)), 10);
  });

  test("of a piecewise distribution is the rate of the interval that contains the age", () => {
    const bathtub = piecewiseHazard([1, 10], [5, 0.1, 2]);
    expect([0.5, 1, 9.9, 10, 1e9].map((age) => hazard(bathtub, age))).toEqual([5, 0.1, 0.1, 2, 2]);
  });

  test("of a mixture shifts toward the long-lived component as the short-lived one dies out", () => {
    const d = mixture([1, 1], [exponential(1), exponential(100)]);
    expect(hazard(d, 1e-9)).toBeCloseTo((1 + 0.01) / 2, 6);
    const early = Math.exp(-5);
    const late = Math.exp(-0.05);
    expect(hazard(d, 5)).toBeCloseTo((early + 0.01 * late) / (early + late), 10);
  });

  test("is not offered for fixed, uniform or infinite lifetimes, nor for a Weibull shape of 0.5", () => {
    expect(
      [fixed(5), fixed(Infinity), uniform(1, 2), weibull(0.5, 1), exponential(Infinity)].some(
        hasForcibleHazard,
      ),
    ).toBe(false);
  });
});
