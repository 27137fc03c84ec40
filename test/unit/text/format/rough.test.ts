import { expect, test } from "vitest";
import { formatShareOfTotal } from "../../../../src/text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatChanceOrBound,
  formatRoughChance,
  formatRoughEstimate,
  formatRoughInterval,
  joinEstimateAndInterval,
} from "../../../../src/text/format/rough.ts";

const HOUR = 3600;

test.each([
  [4.043, 3.89, 4.21, "4.0 h (3.9 … 4.2)"],
  [4.6, 3.4, 5.8, "4.6 h (3.4 … 5.8)"],
  [4.6, 1.9, 12.3, "5 h (2 … 12)"],
  [46.3, 45.9, 46.7, "46 h (46 … 47)"],
  [46.2, 46.04, 46.37, "46.2 h (46.0 … 46.4)"],
  [46.3, 12.2, 71.4, "46 h (12 … 71)"],
  [4.6, 0.5, 12.3, "5 h (0.5 … 12)"],
  [4.6, 0.05, 12.3, "5 h (3 min … 12 h)"],
  [4.6, 0, 12.3, "5 h (0 … 12)"],
  [4.60001, 4.6, 4.60002, "4.60 h"],
  [4.6, 1, Infinity, "4.6 h"],
  [14, 13, 70, "14 h (13 … 70)"],
  [-14, -70, -13, "−14 h (−70 … −13)"],
])(
  "%d h between %d and %d is printed with the digits that the interval supports",
  (mean, low, high, text) => {
    const duration = { estimate: mean * HOUR, lower: low * HOUR, upper: high * HOUR };
    expect(joinEstimateAndInterval(formatRoughInterval(duration, DURATION_UNIT_SCALE))).toBe(text);
  },
);

test.each([
  [0.643, 0.02, "64 %"],
  [0.643, 0.7, "60 %"],
  [0.087, 0.08, "9 %"],
  [0.0034, 0, "0.3 %"],
  [0.97, 0.7, "99 %"],
])("a probability of %d with an interval of width %d is printed as %s", (chance, width, text) => {
  expect(formatRoughChance(chance, width)).toBe(text);
});

test("a distant upper bound has its own unit, and does not round off the estimate", () => {
  expect(formatRoughInterval({ estimate: 21, lower: 19, upper: 950 }, DURATION_UNIT_SCALE)).toEqual({
    estimate: "21 s",
    interval: "19 s … 16 min",
  });
});

test("a distant bound does not round off an estimate that is printed alone", () => {
  expect(
    formatRoughEstimate({ estimate: 14 * HOUR, lower: 13 * HOUR, upper: 200 * HOUR }, DURATION_UNIT_SCALE),
  ).toBe("14 h");
});

test("a chance that was seen in all of 20 years prints as its lower bound", () => {
  expect(formatChanceOrBound({ estimate: 1, lower: 0.025 ** (1 / 20), upper: 1 })).toBe("> 83 %");
});

test("a share of downtime that is nearly all of it prints as 100 %", () => {
  expect(formatShareOfTotal({ estimate: 0.999993, lower: 0.99999, upper: 0.999995 }).estimate).toBe("100 %");
});
