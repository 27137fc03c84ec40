/** Runs go on until they know what they were asked to. */
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { precisionReached } from "../../../src/runner/precision.ts";
import { runPlanned } from "../../../src/runner/run.ts";
import { runScenario } from "../../../src/runner/scenario.ts";
import type { PlannedRun } from "../../../src/runner/active-run.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { LocalRunner } from "../../support/simulator.ts";

/** One host that is down so often in a year, planned for ±10 % by a pilot that took 30 replications to be enough. */
function planned(outages: number, maximum: number): PlannedRun {
  const host = `{failures: {crash: {mtbf: ${8760 / outages}h, mttr: 1h}}}`;
  const resolved = parseScenario(
    `clusters: {one: {platform: plain, hosts: {host: ${host}}}}\nservices: {up: {needs: host}}`,
    "one.yaml",
  );
  const model = compile(resolved);
  const simulation = new Simulation(model);
  const services = [{ service: "up", precision: 0.1, replications: 30 }];
  return {
    scenario: runScenario(resolved, model),
    model,
    sampling: {
      runner: new LocalRunner(
        () => simulation,
        1,
        async () => {},
      ),
    },
    plan: { goal: { precision: 0.1, maximum }, replications: 30, pilotReplications: 12, services },
    pilot: 0,
    options: { seed: "1", confidence: 0.95, workers: 1, migrations: false, version: "0.0.0" },
  };
}

test("a run that falls short goes on, and so do those it is compared with", async () => {
  const [easy, hard] = await runPlanned([planned(100, 5000), planned(2, 5000)]);
  // A Poisson number of exponential times varies by 2 / 2 of its squared mean: (1.96 / 0.1)^2 = 384 are needed.
  expect(hard.accumulator.replications).toBeGreaterThan(384 / 1.5);
  expect(hard.accumulator.replications).toBeLessThan(384 * 2);
  expect(precisionReached(hard.result.services[0])).toBeLessThanOrEqual(0.1);
  expect(easy.result.run.replications).toEqual(hard.result.run.replications);
});

test("one that does not ends as planned", async () => {
  const [{ accumulator }] = await runPlanned([planned(100, 5000)]);
  expect(accumulator.replications).toBe(30);
});

test("none goes beyond the most that are allowed, and says that they were too few", async () => {
  const [{ result }] = await runPlanned([planned(2, 100)]);
  expect(result.run).toMatchObject({
    replications: { asked: 100, finished: 100 },
    method: { unreachable: ["up"] },
  });
  expect(result.run.warnings[0]).toContain("more than the maximum of 100 replications");
});
