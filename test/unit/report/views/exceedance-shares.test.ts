import { describe, expect, test } from "vitest";
import { survivalShareAt } from "../../../../src/report/views/run/durations.ts";
import { shareOfValuesAbove } from "../../../../src/report/views/run/years.ts";

describe("the shares in report tables", () => {
  test("count only the years whose downtime is strictly above a limit", () => {
    const years = Float64Array.of(0, 0, 60, 3600);
    expect([0, 59, 60, 3600, 1e9].map((limit) => shareOfValuesAbove(years, limit))).toEqual([
      0.5, 0.5, 0.25, 0, 0,
    ]);
  });

  test("count the outages that last longer than x, before, at and after each step of the curve", () => {
    const curve = [
      { x: 10, share: 0.5 },
      { x: 20, share: 0 },
    ];
    expect([5, 10, 15, 20, 25].map((x) => survivalShareAt(curve, x))).toEqual([1, 0.5, 0.5, 0, 0]);
  });
});
