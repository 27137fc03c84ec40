/**
 * Compares estimates from replications with rare-event branches with plain Monte Carlo and with exact values.
 */
import { expect, test } from "vitest";
import { Simulation } from "../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../src/metrics/estimates/estimate.ts";
import type { ServiceResult } from "../../src/metrics/estimates/result.ts";
import { compile, parseScenario } from "../../src/scenario/index.ts";
import type { Interval } from "../../src/statistics/interval.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { runPilotInProcess } from "../support/pilot.ts";
import { tailUnavailability } from "../validation/oracles/k-of-n.ts";

const model = compile(
  parseScenario(
    `
horizon: 3y
warmUp: 30d
clusters: {one: {platform: plain, hosts: {host: {count: 3, failures: {crash: {mtbf: 2000h, mttr: 24h}}}}}}
services: {line: {needs: 2 of host, objective: 99.9%}}
`,
    "two-of-three.yaml",
  ),
);

type Simulator = Pick<Simulation, "take"> & { run(seed: string, replication: number): unknown };

function resultOf(simulation: Simulator, first: number, count: number): ServiceResult {
  const record = new RunAccumulator(summarizeModel(model));
  for (let replication = first; replication < first + count; replication++) {
    simulation.run("branches", replication);
    record.add(simulation.take());
  }
  return estimateRun(record, 0.95).services[0];
}

function branching(): Simulator {
  const { simulation, plan } = runPilotInProcess(model, "branches", { hostOrder: "random" });
  return { run: (seed, number) => simulation.run(seed, number, plan), take: () => simulation.take() };
}

const errorOf = ({ lower, upper }: Interval) => (upper - lower) / 4;

test("every service metric with branches matches 6,000 plain replications within their standard errors", () => {
  const plain = resultOf(new Simulation(model), 0, 6000);
  const branched = resultOf(branching(), 0, 100);
  const distances: string[] = [];
  for (const [name, value] of Object.entries(plain.metrics)) {
    const other = branched.metrics[name as keyof typeof plain.metrics];
    if (value === undefined || other === undefined || !(errorOf(value) > 0 && errorOf(value) < Infinity))
      continue;
    const distance = (other.estimate - value.estimate) / Math.hypot(errorOf(value), errorOf(other));
    distances.push(`${name} ${distance.toFixed(1)}`);
    expect(Math.abs(distance), name).toBeLessThan(4);
  }
  expect(distances.length).toBeGreaterThan(12);
  reportMeasurement(`standard errors off plain histories: ${distances.join(", ")}`);
  const importance = ({ importance: rows }: ServiceResult) => rows.map((row) => row.birnbaum);
  const mean = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length;
  // A host's Birnbaum importance is the probability that exactly one of the other two is down, about 23 h in
  // 1,000.
  for (const result of [plain, branched]) expect(mean(importance(result)) / 0.0236).toBeCloseTo(1, 1);
});

test("95 % intervals from 20 replications with branches cover the exact availability in about 95 % of 80 runs", () => {
  const runs = 80;
  const simulation = branching();
  const exact = 1 - tailUnavailability(3, 2, 24 / 2024);
  let covered = 0;
  for (let run = 0; run < runs; run++) {
    const { lower, upper } = resultOf(simulation, 20 * run, 20).metrics.availability;
    if (lower <= exact && exact <= upper) covered++;
  }
  reportMeasurement(
    `${((100 * covered) / runs).toFixed(1)} % of ${runs} intervals hold the exact availability`,
  );
  expect(covered / runs).toBeGreaterThan(0.95 - 3.3 * Math.sqrt((0.95 * 0.05) / runs));
});
