/** Measures how often the interval of a default year covers the long run, for every kind in the schema. */
import { expect, test } from "vitest";
import { DEFAULT_PRECISION_GOAL } from "../../src/runner/precision.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { LONG_RUN_KINDS } from "../validation/long-run/kinds.ts";
import { runModel } from "../validation/rare-events/beyond-the-branch/run.ts";

/** The default goal with a fortieth of its limit on effort. */
const SHORT_GOAL = { ...DEFAULT_PRECISION_GOAL, events: DEFAULT_PRECISION_GOAL.events / 40 };

/** Runs each kind with both methods and `seeds` seeds, and returns the misses and the false alarms. */
async function measure(names, seeds) {
  const found = { runs: 0, missed: [], drifting: [] };
  for (const name of names) {
    const { text, exact } = LONG_RUN_KINDS[name];
    for (const method of Array.from({ length: seeds }, () => ["forced", "plain"]).flat()) {
      const { metric, run } = await runModel(text, {
        seed: `${found.runs++}`,
        method,
        replications: SHORT_GOAL,
      });
      const { lower, upper } = metric("downtime_per_year");
      const description = JSON.stringify({ name, method, exact, lower, upper });
      if (exact < lower || upper < exact) found.missed.push(description);
      if (run.diagnostics.some(({ code }) => code === "drift")) found.drifting.push(description);
      expect.soft(run.objectives[0].verdict, description).not.toBe("met");
    }
  }
  return found;
}

test("at least 90 % of the intervals cover the long run, and at most 4 of 200 runs report drift", async () => {
  const { runs, missed, drifting } = await measure(Object.keys(LONG_RUN_KINDS), 4);
  reportMeasurement(
    `${runs - missed.length} of ${runs} intervals cover. The others are:\n${missed.join("\n")}`,
  );
  reportMeasurement(`${drifting.length} runs report drift:\n${drifting.join("\n")}`);
  expect(missed.length).toBeLessThanOrEqual(0.1 * runs);
  expect(drifting.length).toBeLessThanOrEqual(0.02 * runs);
});

test("a schedule, wear, a proof test and a long outage get no wrong verdict", { tags: ["ci"] }, async () => {
  const names = ["change every 3y", "Weibull wear", "test every 240d", "rare, long outage"];
  const { missed } = await measure(names, 1);
  // With a coverage of 95 %, three of eight intervals miss once in 170 times.
  expect(missed.length, missed.join("\n")).toBeLessThan(3);
});
