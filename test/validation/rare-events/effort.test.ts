import { expect, test } from "vitest";
import { bestBranchFraction } from "../../../src/engine/rare-events/branch-fraction.ts";
import { type PilotStatistics, emptyPilotStatistics } from "../../../src/engine/rare-events/pilot-statistics.ts";

/** Histories of 1,000 events whose downtimes vary by 5 times their squared mean. */
const round: readonly PilotStatistics[] = [0, 0, 0, 0, 5].map((downtime) => ({
  ...emptyPilotStatistics(1, 1),
  figures: Float64Array.of(downtime),
}));
const VARIANCE = 5;

test("branches that explain all the variety are worth their events", () => {
  expect(bestBranchFraction(round, [VARIANCE], [VARIANCE], 1000, 4000)).toBe(1);
});

test("where histories differ by themselves, as many are left as cost least", () => {
  // (1000 + 16000 part) (4.75 + 0.25 / part) is least at part = sqrt(1000 x 0.25 / 16000 / 4.75) = 0.057.
  expect(bestBranchFraction(round, [0.25], [0.25], 1000, 16_000)).toBe(1 / 16);
  // Fewer branches than in these histories: (1000 + 16000 part) (4.75 + 4 / part), sqrt(1000 x 4 / 16000 / 4.75) = 0.23.
  expect(bestBranchFraction(round, [0.25], [4], 1000, 16_000)).toBe(1 / 4);
});

test("what never failed has no say", () => {
  const silent = round.map((found) => ({ ...found, figures: Float64Array.of(0) }));
  expect(bestBranchFraction(silent, [0], [0], 1000, 4000)).toBe(1);
});
