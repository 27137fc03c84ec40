/** Measures the coverage of default runs whose downtime comes from a rare, lasting placement. */
import { expect, test } from "vitest";
import { DEFAULT_PRECISION_GOAL } from "../../src/runner/precision.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { runModel } from "../validation/rare-events/beyond-the-branch/run.ts";
import {
  GATHERING_DOWNTIME,
  gathering,
  SWAP_DOWNTIME,
  swap,
} from "../validation/rare-events/lasting-placements.ts";

test.each([
  ["VMs that swap rooms", swap(), SWAP_DOWNTIME],
  ["VMs that gather in one rack", gathering(), GATHERING_DOWNTIME],
])(
  "nine of ten intervals cover the downtime of %s",
  async (name, text, exact) => {
    let covered = 0;
    for (let seed = 1; seed <= 10; seed++) {
      const { metric } = await runModel(text, {
        seed: `${seed}`,
        replications: DEFAULT_PRECISION_GOAL,
        workers: 2,
      });
      const { lower, upper } = metric("downtime_per_year");
      if (lower <= exact && exact <= upper) covered++;
    }
    reportMeasurement(`${name}: ${covered} of 10 intervals cover ${exact.toPrecision(2)} s`);
    expect(covered).toBeGreaterThanOrEqual(9);
  },
  900_000,
);
