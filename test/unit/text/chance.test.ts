/** Tests the formatting of very small chances. */
import { expect, test } from "vitest";
import { formatRareChance, formatRareChanceDifference } from "../../../src/text/format/chance.ts";

test.each([
  [0.024, 0.021, 0.027, "2.4 %", "2.1 … 2.7"],
  [1.2e-9, 1e-9, 1.5e-9, "1.2e-7 %", "1.0e-7 … 1.5e-7"],
  [0, 0, 0.01, "none seen", "below 1 %"],
  [1, 0.86, 1, "> 99 %", "above 86 %"],
])("the chance %d is a percentage like any other", (estimate, lower, upper, text, interval) => {
  expect(formatRareChance({ estimate, lower, upper })).toEqual({ estimate: text, interval });
});

test("a tiny change of a chance is in percentage points", () => {
  expect(formatRareChanceDifference({ estimate: -2e-6, lower: -5e-6, upper: 1e-6 })).toEqual({
    estimate: "−2.0e-4 points",
    interval: "−5.0e-4 … +1.0e-4",
  });
});
