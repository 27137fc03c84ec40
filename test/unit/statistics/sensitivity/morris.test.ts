import { describe, expect, test } from "vitest";
import { morrisDesign, morrisMeasures } from "../../../../src/statistics/sensitivity/morris.ts";
import { ciTest } from "../../../support/cases.ts";
import { uniforms } from "../random.ts";
import { counts, exactOutputs, linear, type Model, noisyOutputs } from "./functions.ts";

function measuresOf(
  model: Model,
  parameters: number,
  trajectories: number,
  seed: string,
  independent = 0,
  common = 0,
) {
  const design = morrisDesign(trajectories, parameters, uniforms(seed));
  const outputs =
    independent + common === 0
      ? exactOutputs(model, design)
      : noisyOutputs(model, design, { own: independent, common }, `noise ${seed}`);
  return morrisMeasures(design, outputs, counts, 0.95, uniforms(`bootstrap ${seed}`));
}

test("a trajectory changes each parameter once, by two thirds, between the four levels", () => {
  const design = morrisDesign(40, 5, uniforms("design"));
  const levels = new Map<string, number>();
  for (let first = 0; first < design.length; first += 6) {
    const changed = [];
    for (let row = first; row < first + 6; row++) {
      for (const value of design[row]) {
        expect([0, 1, 2, 3]).toContain(Math.round(3 * value * 1e9) / 1e9);
        levels.set(value.toFixed(3), (levels.get(value.toFixed(3)) ?? 0) + 1);
      }
      if (row === first) continue;
      const differing = [...design[row].keys()].filter((i) => design[row][i] !== design[row - 1][i]);
      expect(differing.length).toBe(1);
      expect(Math.abs(design[row][differing[0]] - design[row - 1][differing[0]])).toBeCloseTo(2 / 3, 12);
      changed.push(differing[0]);
    }
    expect(changed.sort()).toEqual([0, 1, 2, 3, 4]);
  }
  // There are 1,200 values, so 300 are expected at each level.
  for (const count of levels.values()) expect(Math.abs(count - 300)).toBeLessThan(4 * Math.sqrt(300));
});

describe("Morris measures", () => {
  test("equal the slopes of a linear model, with zero spread", () => {
    const slopes = [3, -2, 0.5, 0];
    for (const [i, { mu, muStar, sigma }] of measuresOf(linear(slopes), 4, 6, "linear").entries()) {
      expect(mu.estimate).toBeCloseTo(slopes[i], 9);
      expect(muStar.estimate).toBeCloseTo(Math.abs(slopes[i]), 9);
      expect(muStar.upper - muStar.lower).toBeLessThan(1e-6);
      expect(sigma.estimate).toBeLessThan(1e-6);
    }
  });

  test("of x in the product x y have the mean 1/2 and variance 5/36 of the four levels of y", () => {
    const [{ mu, muStar, sigma }] = measuresOf(([x, y]) => x * y, 2, 200, "product");
    const error = Math.sqrt(5 / 36 / 200);
    expect(Math.abs(mu.estimate - 0.5) / error).toBeLessThan(4);
    expect(Math.abs(muStar.estimate - 0.5) / error).toBeLessThan(4);
    // The standard error of a standard deviation s is s (kurtosis - 1)^(1/2) / (2 n^(1/2)). Here the kurtosis
    // is 1.64.
    const spread = Math.sqrt(5 / 36);
    const errorOfSpread = (spread * Math.sqrt(0.64)) / (2 * Math.sqrt(200));
    expect(Math.abs(sigma.estimate - spread) / errorOfSpread).toBeLessThan(4);
  });

  test("cancel effects of opposite sign in mu, but not in mu*", () => {
    const [, { mu, muStar }] = measuresOf(([x, y]) => (2 * x - 1) * y, 2, 200, "sign");
    // 2 x - 1 is -1, -1/3, 1/3 or 1 with equal probability, so its mean is 0 and its mean absolute value 2/3.
    expect(Math.abs(mu.estimate)).toBeLessThan(4 * Math.sqrt(5 / 9 / 200));
    expect(Math.abs(muStar.estimate - 2 / 3)).toBeLessThan(4 * Math.sqrt((5 / 9 - 4 / 9) / 200));
  });
});

test("noise adds little to mu* of an inert parameter, or to sigma of a linear one", () => {
  // The noise is 3 / sqrt(30) = 0.55 for a mean and 1.16 for an elementary effect. Uncorrected, its mean
  // absolute value would be 0.93.
  const runs = Array.from({ length: 20 }, (_, i) => measuresOf(linear([4, 0]), 2, 10, `noisy ${i}`, 3, 3));
  const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
  expect(Math.abs(mean(runs.map(([{ muStar }]) => muStar.estimate)) - 4)).toBeLessThan(0.35);
  expect(mean(runs.map(([, { muStar }]) => muStar.estimate))).toBeLessThan(0.35);
  expect(mean(runs.map(([{ sigma }]) => sigma.estimate))).toBeLessThan(0.7);
});

ciTest("95 % intervals of mu cover the true value 4.5 in at least 90 of 100 noisy screenings", () => {
  let covered = 0;
  for (let i = 0; i < 100; i++) {
    const [{ mu }] = measuresOf(([x, y]) => 4 * x + x * y, 2, 8, `coverage ${i}`, 1, 1);
    if (mu.lower <= 4.5 && mu.upper >= 4.5) covered++;
  }
  expect(covered).toBeGreaterThanOrEqual(90);
});

test("rejects a single trajectory", () => {
  expect(() => measuresOf(linear([1]), 1, 1, "one")).toThrow(RangeError);
});
