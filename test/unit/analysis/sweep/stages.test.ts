import { expect, test } from "vitest";
import { reportedServicesOfDesign, summarizeSweepDesign } from "../../../../src/analysis/sweep/candidates.ts";
import { DesignAccumulator } from "../../../../src/analysis/sweep/point-record.ts";
import { twoStageReplicationTotal } from "../../../../src/analysis/sweep/stages.ts";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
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
    const record = new DesignAccumulator(
      reportedServicesOfDesign(summarizeSweepDesign(model), ["web"]),
      summarizeModel(model),
    );
    for (let size = FIRST; ; ) {
      const from = record.replications;
      for (let replication = from; replication < size; replication++) simulation.run(`${seed}`, replication);
      record.add({ batches: simulation.take(), events: 0, from, to: size });
      const result = record.result(0.95);
      size = twoStageReplicationTotal(record, result, FIRST, 0.95);
      if (size === record.replications) return { size, verdict: result.services[0].thresholds[0].verdict };
    }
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
  const decided = { services: [{ thresholds: [{ verdict: "met" }] }] };
  const record = { replications: FIRST, hasOpenVerdict: (confidence) => confidence > 0.99 };
  expect(twoStageReplicationTotal(record, decided, FIRST, 0.95)).toBe(4 * FIRST);
});

nightlyTest('a design at its budget is called "met" in at most 2.75 % of sweeps', () => {
  const runs = 1000;
  const met = sweepsOf("99%", runs).filter(({ verdict }) => verdict === "met").length;
  reportMeasurement(`${met} of ${runs} sweeps call a design at its budget "met"`);
  expect(met).toBeLessThan(0.0275 * runs + 3 * Math.sqrt(0.0275 * runs));
});
