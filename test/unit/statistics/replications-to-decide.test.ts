import { describe, expect, test } from "vitest";
import { unavailabilityInterval } from "../../../src/statistics/availability.ts";
import { normalCdf, studentQuantile } from "../../../src/statistics/distributions.ts";
import { replicationsToDecide } from "../../../src/statistics/replications-to-decide.ts";
import { exponential, uniforms } from "./random.ts";

/** Returns whether the confidence interval of the mean excludes `limit`. */
function decides(values: Float64Array, limit: number): boolean {
  const { lower, upper } = unavailabilityInterval(values, 0.95);
  return upper <= limit || lower > limit;
}

describe("replicationsToDecide", () => {
  test("suggests a size that decides four in five of 400 undecided runs with random true means", () => {
    const uniform = uniforms("decide");
    const limit = 0.01;
    const present = 60;
    let undecided = 0;
    let decided = 0;
    while (undecided < 400) {
      // Exponential values have a standard deviation equal to their mean, so the standard error is about
      // 0.0013.
      const mean = limit + 0.016 * (uniform() - 0.5);
      const draw = () => Math.min(1, exponential(uniform, mean));
      const values = Float64Array.from({ length: present }, draw);
      if (decides(values, limit)) continue;
      undecided++;
      const needed = replicationsToDecide(values, limit, 0.95);
      const extended = Float64Array.from({ length: needed }, (_, i) => values[i] ?? draw());
      if (decides(extended, limit)) decided++;
    }
    expect(Math.abs(decided / undecided - 0.8)).toBeLessThan(4 * Math.sqrt((0.8 * 0.2) / undecided));
  });

  test("suggests about sixty times the current size when the estimate equals the limit", () => {
    const values = Float64Array.from({ length: 1000 }, (_, i) => (i % 2 === 0 ? 0.4 : 0.6));
    const needed = replicationsToDecide(values, 0.5, 0.95);
    // The probability that |Z| sqrt(1 - 1000/n) exceeds t sqrt(1000/n). The test is two-sided because the
    // estimate may err in either direction.
    const chance = (n: number) =>
      2 * normalCdf(-studentQuantile(0.975, n - 1) * Math.sqrt(1000 / n / (1 - 1000 / n)));
    expect(chance(needed)).toBeGreaterThanOrEqual(0.8);
    expect(chance(needed - 1)).toBeLessThan(0.8);
    expect(needed / 1000).toBeCloseTo(60.9, 0);
  });

  test("suggests more replications when the estimate is closer to the limit, or the target probability is higher", () => {
    const values = Float64Array.from({ length: 100 }, (_, i) => (i % 10) / 100);
    const neededFor = (limit: number, chance?: number) => replicationsToDecide(values, limit, 0.95, chance);
    // The mean is 0.045, with a standard error of 0.0029.
    expect(neededFor(0.046)).toBeGreaterThan(neededFor(0.048));
    expect(neededFor(0.048)).toBeGreaterThan(neededFor(0.05));
    expect(neededFor(0.048, 0.9)).toBeGreaterThan(neededFor(0.048));
    expect(neededFor(0.042) / neededFor(0.048)).toBeCloseTo(1, 1);
  });

  test("suggests just enough to bring the upper bound down to the limit when there is no downtime", () => {
    const needed = replicationsToDecide(new Float64Array(50), 1e-4, 0.95);
    expect(needed).toBe(29_956);
    expect(decides(new Float64Array(needed), 1e-4)).toBe(true);
    expect(decides(new Float64Array(needed - 1), 1e-4)).toBe(false);
  });

  test.each([0.2, 0.31])(
    "suggests just enough to exclude the limit %d when all values are equal",
    (limit) => {
      const needed = replicationsToDecide(new Float64Array(5).fill(0.3), limit, 0.95);
      expect(decides(new Float64Array(needed).fill(0.3), limit)).toBe(true);
      expect(decides(new Float64Array(needed - 1).fill(0.3), limit)).toBe(false);
    },
  );

  test("returns Infinity if all values equal the limit and NaN for a single value, and rejects an empty sample", () => {
    expect(replicationsToDecide(new Float64Array(5).fill(0.3), 0.3, 0.95)).toBe(Infinity);
    expect(replicationsToDecide(new Float64Array(5), 0, 0.95)).toBe(Infinity);
    expect(replicationsToDecide(Float64Array.from([0.3]), 0.4, 0.95)).toBeNaN();
    expect(() => replicationsToDecide(new Float64Array(0), 0.4, 0.95)).toThrow(RangeError);
  });
});
