import { describe, expect, it } from "vitest";
import { contentionGainOfMove } from "../../../../../src/engine/mechanisms/rebalancing/drs-formulas.ts";

describe("the gain of a move", () => {
  it("equals the decrease in the sum of demand^2 / (2 cores)", () => {
    const total = (a: number, b: number) => (a * a) / (2 * 16) + (b * b) / (2 * 8);
    expect(contentionGainOfMove(3, 12 / 16, 16, 1 / 8, 8)).toBeCloseTo(total(12, 1) - total(9, 4), 12);
  });

  it("is 0 if the move only swaps the loads of two equal hosts", () => {
    expect(contentionGainOfMove(2, 4 / 8, 8, 2 / 8, 8)).toBe(0);
  });
});
