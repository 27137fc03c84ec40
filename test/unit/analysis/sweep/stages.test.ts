import { expect, test } from "vitest";
import { reportedServicesOfDesign, summarizeDesign } from "../../../../src/analysis/study/design-summary.ts";
import { DesignAccumulator } from "../../../../src/analysis/sweep/simulation/design-accumulator.ts";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { Evaluation } from "../../../../src/runner/evaluation/evaluation.ts";
import { studyRunSize } from "../../../../src/runner/sizing/initial-size.ts";
import { nightlyTest } from "../../../support/cases.ts";
import { reportMeasurement } from "../../../support/measurements.ts";
import { modelFor } from "../../../support/simulate.ts";

const FIRST = 30;

/** Returns the verdicts and sizes of `runs` sweeps of a host that is down 1 % of the time. */
function sweepsOf(objective: string, runs: number) {
  const model = modelFor(
    `
horizon: 1.1y
warmUp: 0.1y
clusters: {site: {platform: plain, hosts: {host: {failures: {failure: {mtbf: 990h, mttr: 10h}}}}}}
services: {web: {needs: host, objective: ${objective}}}
`,
    {},
  );
  const simulation = new Simulation(model);
  return Array.from({ length: runs }, (_, seed) => {
    const record = new DesignAccumulator({
      watched: reportedServicesOfDesign(summarizeDesign(model), ["web"]),
      model: summarizeModel(model),
    });
    const sampling = { runner: {} };
    const runSize = studyRunSize(sampling, model, FIRST, { decidesVerdicts: true });
    const evaluation = new Evaluation(sampling, record, `${seed}`, runSize);
    const verdicts = [];
    while (record.replications < evaluation.runSize.replications) {
      for (let i = record.replications; i < evaluation.runSize.replications; i++)
        simulation.run(`${seed}`, i);
      record.add(simulation.take());
      verdicts.push(record.result(0.95).services[0].thresholds[0].verdict);
      evaluation.resize(0.95);
    }
    return { size: record.replications, first: verdicts[0], verdict: verdicts.at(-1) };
  });
}

test.each([
  ["98%", FIRST],
  ["99%", 4 * FIRST],
  ["99.5%", FIRST],
  ["{availability: 99%, years: 57%}", 4 * FIRST],
  ["{availability: 90%, years: 20%}", FIRST],
])("with the SLO %s, the design gets %d replications", (objective, size) => {
  expect(sweepsOf(objective, 3).map((each) => each.size)).toEqual([size, size, size]);
});

test("a verdict that is only just decided gets the second stage too", () => {
  // The budget is about two and a half standard errors above the true unavailability.
  const sizes = sweepsOf("98.78%", 30).flatMap(({ first, size }) => (first === "met" ? size : []));
  expect(new Set(sizes)).toEqual(new Set([FIRST, 4 * FIRST]));
});

nightlyTest('a design at its budget is called "met" in at most 2.75 % of sweeps', () => {
  const runs = 1000;
  const met = sweepsOf("99%", runs).filter(({ verdict }) => verdict === "met").length;
  reportMeasurement(`${met} of ${runs} sweeps call a design at its budget "met"`);
  expect(met).toBeLessThan(0.0275 * runs + 3 * Math.sqrt(0.0275 * runs));
});
