/**
 * Checks that a run widens its intervals and warns if it is too short for a lasting effect, and only then.
 */

import { expect, test } from "vitest";
import { nightlyTest } from "../../../support/cases.ts";
import { modelText, runModel } from "./run.ts";

const warningOf = ({ diagnostics }, measure = "downtime") =>
  diagnostics.find(({ code, figures }) => code === "lasting-effect" && figures.measure === measure);

function expectToCover({ lower, upper }, exact: number): void {
  expect(lower).toBeLessThan(exact);
  expect(upper).toBeGreaterThan(exact);
}

/** Returns the outages and the downtime of role-on-flaky, from the share of the year on each host. */
function flaky(years: number) {
  const moved = 1 - years * (1 - Math.exp(-1 / years));
  return {
    text: modelText("role-on-flaky-25y").replace("25y", `${years}y`),
    outages: (1 - moved) / years + moved * 36.5,
    downtime: ((1 - moved) * 300) / years + moved * 36.5 * 60,
  };
}

test("30 replications that miss a failover cover its effect, and leave the SLO undecided", async () => {
  const { text, outages, downtime } = flaky(25);
  // The budget of 32 s lies between the 12 s that the branches count and the exact 55 s.
  const { run, metric } = await runModel(text.replace("99.99%, window: 30d", "99.9999%"));
  expect(metric("downtime_per_year").estimate).toBeLessThan(downtime / 4);
  expectToCover(metric("downtime_per_year"), downtime);
  expectToCover(metric("outages_per_year"), outages);
  expect(run.objectives[0].verdict).toBe("undecided");
  // Ten failures take 250 years.
  expect(warningOf(run).message).toMatch(/--replications 2[5-9]0 /);
});

test("an effect is found although the failure also occurs in the baselines of the probes", async () => {
  const { needed } = warningOf((await runModel(flaky(5).text)).run).figures;
  expectToCover({ lower: needed / 1.3, upper: needed + 1 }, 50);
});

nightlyTest("a run with a loose precision still has the replications that the effect needs", async () => {
  const { text, downtime } = flaky(25);
  const { run, metric } = await runModel(text, { replications: { precision: 10, maximum: 1000 } });
  expect(run.replications.finished).toBeGreaterThanOrEqual(250);
  expect(warningOf(run)).toBeUndefined();
  expectToCover(metric("downtime_per_year"), downtime);
});

test("crowding that only two overlapping failures cause widens the degraded time", async () => {
  const { run, metric } = await runModel(modelText("crowded-after-two"));
  // One of three hosts fails, and then one of two within the five days. Half a year remains on average.
  const exact = 0.3 * 0.2 * (5 / 365) * (31_536_000 / 2);
  expectToCover(metric("degraded_per_year"), exact);
  expect(metric("degraded_per_year").upper).toBeLessThan(3 * exact);
  expect(run.objectives[0].verdict).toBe("undecided");
  expect(warningOf(run, "degraded").message).toContain("--method plain");
});

test("a second failure that occurs by chance in a branch is not counted twice", async () => {
  // The pilot of this seed has such a failure. Ten double failures take 10 / (0.3 * 0.2 * 5 / 365) years.
  const { run } = await runModel(modelText("crowded-after-two"), { seed: "4", replications: 40 });
  expect(Math.abs(warningOf(run, "degraded").figures.needed / 12_167 - 1)).toBeLessThan(0.25);
});

test.each([
  ["operators relieve the host", modelText("crowded-after-two").replace("response: never", "response: 2h")],
  ["DRS relieves it", modelText("crowded-after-two").replace("    rebalancing: none\n", "")],
  ["the failure is followed to the horizon", modelText("crowded-host")],
])("crowding gets no warning if %s", async (_, text) => {
  const { run, metric } = await runModel(text, { replications: 5 });
  expect(metric("degraded_per_year").estimate).toBeGreaterThan(0);
  expect(run.diagnostics.filter(({ figures }) => figures.measure === "degraded")).toEqual([]);
});
