/** Tests that the pilot and the plan of a sweep take less effort than those of a comparison. */
import { expect } from "vitest";
import { twoOfThree } from "../../../bench/answers/scale-scenarios.ts";
import { forcedFailureRate } from "../../../src/engine/rare-events/branch-plan.ts";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching-simulation.ts";
import { SUPPORTING } from "../../../src/engine/rare-events/relevance/levels.ts";
import { UNDISTURBED_STRATUM } from "../../../src/engine/rare-events/strata.ts";
import { chooseSampling } from "../../../src/runner/method.ts";
import { ciTest } from "../../support/cases.ts";
import { modelFor } from "../../support/simulate.ts";
import { LocalRunner } from "../../support/simulator.ts";

/** Frequent patching of another cluster makes the nominal path costly, and does not affect the service. */
const siteWith = (objective: string, patchInterval = "never") =>
  modelFor(
    `
horizon: 1y
clusters:
  site:
    platform: plain
    hosts: {host: {count: 30, failures: {crash: {mtbf: 10y, mttr: 48h}}}}
    instances: {vm: {count: 3, apart: host}}
  other: {platform: plain, hosts: {node: {count: 20, failures: {}}}}
changes: {patching: {to: other, every: ${patchInterval}}}
services: {api: {needs: 2 of vm, objective: ${objective}}}
`,
    {},
  );

/** Returns the setups of `models`, and the largest number of events in a task of their pilots. */
async function pilotsOf(models, isCoarse: boolean) {
  let mostEvents = 0;
  const runners = models.map((model) => {
    const simulation = new BranchingSimulation(model);
    const local = new LocalRunner(
      () => simulation,
      1,
      async () => {},
    );
    const run = async (task) => {
      const result = await local.run(task);
      if (task.plan.probe === undefined)
        mostEvents = Math.max(mostEvents, result.events / (task.to - task.from));
      return result;
    };
    return { workers: 1, run };
  });
  const setups = await chooseSampling(runners, models, { seed: "1", isCoarse });
  return { setups, mostEvents };
}

ciTest("a costly design does not keep the plan of the other negligible designs large", async () => {
  const [costly, cheap] = [siteWith("99%", "1d"), siteWith("99%")];
  const forcedRateOf = async (...models) => {
    const [{ isNegligible, runner }] = (await pilotsOf(models, true)).setups;
    expect(isNegligible).toBe(true);
    return forcedFailureRate(runner.plan, {
      level: SUPPORTING,
      stratum: UNDISTURBED_STRATUM,
      sourceClass: 0,
    });
  };
  // The mean cost of the four nominal paths is about a quarter of that of the costly one.
  expect(await forcedRateOf(costly, cheap, cheap, cheap)).toBeLessThan((await forcedRateOf(costly)) / 2);
});

ciTest("the extra pilot rounds of a sweep have fewer branches than those of a run", async () => {
  // Fifty services with unrelated names are tuned one by one, so the extra rounds reach the full budget.
  const text = twoOfThree(100, 50).replace(/api-(\d+)/g, (_, number) => "a".repeat(Number(number)));
  const model = modelFor(text, {});
  const [ofSweep, ofRun] = [await pilotsOf([model], true), await pilotsOf([model], false)];
  // The budget is 40 % of that of a run, and the actual number of events varies around it.
  expect(ofSweep.mostEvents).toBeLessThan(0.6 * ofRun.mostEvents);
});
