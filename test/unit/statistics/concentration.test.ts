import { expect, test } from "vitest";
import { fewestReplicationsCoveringShare, kishEffectiveSize } from "../../../src/statistics/concentration.ts";

test("replicationsHolding returns the fewest replications that account for a share of the total", () => {
  const values = Float64Array.from([0, 5, 1, 0, 3, 1]);
  expect(fewestReplicationsCoveringShare(values, 0.5)).toBe(1);
  expect(fewestReplicationsCoveringShare(values, 0.51)).toBe(2);
  expect(fewestReplicationsCoveringShare(values, 1)).toBe(4);
  expect(fewestReplicationsCoveringShare(new Float64Array(9), 0.5)).toBe(0);
  expect(() => fewestReplicationsCoveringShare(values, 50)).toThrow(RangeError);
});

test("effectiveNumber is n for n equal values, and 1 if a single value is the whole sum", () => {
  expect(kishEffectiveSize(new Float64Array(40).fill(3))).toBeCloseTo(40, 12);
  expect(kishEffectiveSize(Float64Array.from([5, 0, 0]))).toBe(1);
  expect(kishEffectiveSize(Float64Array.from([2, 1, 1]))).toBeCloseTo(16 / 6, 12);
});
