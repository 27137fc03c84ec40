/** Tests the matching of services, and the gate's rate of false alarms. */
import { expect, test } from "vitest";
import { compareDesigns } from "../../../src/analysis/compare/comparison.ts";
import {
  describeDowntimeRegressions,
  withSimultaneousIntervals,
} from "../../../src/analysis/compare/expected-changes.ts";
import { matchServices } from "../../../src/analysis/gate/matching.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { nightlyTest } from "../../support/cases.ts";
import { reportMeasurement } from "../../support/measurements.ts";

function version(services, hosts = "a: 2, b: 3", cluster = "c") {
  const text = `clusters: {${cluster}: {platform: plain, hosts: {${hosts}}}}\nservices: {${services}}`;
  const resolved = parseScenario(text, `${cluster}.yaml`);
  return { resolved, model: compile(resolved) };
}

test.each([
  ["x: {needs: a}, y: {needs: b}", ["q: {needs: 1 of b}, p: {needs: 1 of a}"], { p: "x", q: "y" }],
  ["x: {needs: a}, y: {needs: x}", ["p: {needs: a}, q: {needs: p}"], { p: "x", q: "y" }],
  ["x: {needs: a}, y: {needs: x}", ["p: {needs: b}, y: {needs: p}"], { p: "x" }],
  ["x: {needs: a}, y: {needs: b}", ["p: {needs: d}, q: {needs: e}", "d: 2, e: 3", "new"], { p: "x", q: "y" }],
  [
    "x: {count: 2, needs: a}",
    ["p: {count: 2, needs: a}"],
    expect.objectContaining({ "p-1": "x-1", "p-2": "x-2" }),
  ],
  ["x: {needs: a}, y: {needs: a}", ["p: {needs: a}"], {}],
  ["x: {needs: a}, y: {needs: a}", ["p: {needs: b}, y: {needs: a}"], {}],
])("%s and %j have the former names %j", (before, after, names) => {
  expect(Object.fromEntries(matchServices(version(before), version(...after), []).formerNames)).toEqual(
    names,
  );
});

test("a misspelled --renamed gets the nearest name", () => {
  const versions = ["shop", "store"].map((name) => version(`${name}: {needs: a}`));
  expect(() => matchServices(...versions, [["shop", "stor"]])).toThrow('did you mean "store"');
});

nightlyTest("renaming the cluster of thirty services fails for at most 5 % of seeds", () => {
  const ids = [...Array(30).keys()];
  const services = ids.map((i) => `s${i}x: {needs: h${i}x}`).join();
  const hosts = ids.map((i) => `h${i}x: {failures: {f: {mtbf: 90d, mttr: 8h}}}`).join();
  const models = ["prod", "production"].map((name) => version(services, hosts, name).model);
  const simulations = models.map((model) => new Simulation(model));
  const failed = { separate: 0, joint: 0 };
  for (let seed = 0; seed < 100; seed++) {
    const runs = simulations.map((simulation, i) => {
      const run = new RunAccumulator(summarizeModel(models[i]));
      for (let replication = 0; replication < 30; replication++) simulation.run(String(seed), replication);
      run.add(simulation.take());
      return run;
    });
    const differences = compareDesigns(runs, 0.95);
    failed.separate += Math.sign(describeDowntimeRegressions(differences, 0).length);
    failed.joint += Math.sign(
      describeDowntimeRegressions(withSimultaneousIntervals(differences, models), 0).length,
    );
  }
  reportMeasurement(`False alarms in 100 seeds: ${JSON.stringify(failed)}`);
  expect(failed.separate).toBeGreaterThan(5);
  expect(failed.joint).toBeLessThanOrEqual(5);
});
