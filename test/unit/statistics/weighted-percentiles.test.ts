/** Tests the choice of the points of a weighted survival curve. */
import { expect, test } from "vitest";
import { weightedPercentiles } from "../../../src/statistics/weighted-quantile.ts";

test("the percentiles include each heavy value, and skip the light ones between them", () => {
  const values = Float64Array.of(60, 15, 3, 20, 900);
  const weights = Float64Array.of(39.5, 60, 0.25, 0.125, 0.125);
  expect(weightedPercentiles(values, weights)).toEqual([15, 60, 900]);
});
