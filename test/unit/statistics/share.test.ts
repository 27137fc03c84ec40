import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { shareOfWholeInterval } from "../../../src/statistics/share.ts";

describe("shareOfWholeInterval", () => {
  test("covers the true share about 95 % of the time", () => {
    // The part has mean 0.5 x 2 and the rest 0.25 x 4, so the true share is 1/2. Both are exponential when
    // they occur.
    const random = seedrandom.tychei("share");
    const happens = (probability: number, mean: number) =>
      random.double() < probability ? -Math.log(random.double()) * mean : 0;
    const runs = 600;
    let covered = 0;
    for (let run = 0; run < runs; run++) {
      const parts = Float64Array.from({ length: 100 }, () => happens(0.5, 2));
      const wholes = parts.map((part) => part + happens(0.25, 4));
      const { lower, upper } = shareOfWholeInterval(parts, wholes, 0.95);
      if (lower <= 0.5 && 0.5 <= upper) covered++;
    }
    const deviation = 4 * Math.sqrt(0.95 * 0.05 * runs);
    expect(Math.abs(covered - 0.95 * runs)).toBeLessThan(deviation);
  });

  test("matches a worked example with two replications", () => {
    // X = 4 and Y = 4. The linearized terms are 2 (1/4 - 3/4) = -1 and 2 (3/4 - 1/4) = 1, so the variance is
    // 2 and the standard error 1. t(0.975, 1) = 12.706.
    const interval = shareOfWholeInterval(Float64Array.of(1, 3), Float64Array.of(4, 4), 0.95);
    expect(interval.estimate).toBe(0.5);
    expect(interval.upper).toBeCloseTo(1 / (1 + Math.exp(-12.7062)), 9);
  });

  test("gives a one-sided bound when the share is 0 or 1", () => {
    const wholes = Float64Array.of(1, 2, 3, 4);
    expect(shareOfWholeInterval(wholes, wholes, 0.95)).toMatchObject({ estimate: 1, upper: 1 });
    expect(shareOfWholeInterval(wholes, wholes, 0.95).lower).toBeLessThan(0.5);
    expect(shareOfWholeInterval(new Float64Array(4), wholes, 0.95)).toMatchObject({ estimate: 0, lower: 0 });
    expect(shareOfWholeInterval(new Float64Array(4), new Float64Array(4), 0.95)).toMatchObject({
      lower: 0,
      upper: 1,
    });
  });
});
