/**
 * Compares the downtime that a perfect component would save with simulating the same replications without its
 * failures.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Simulation } from "../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../src/metrics/accumulators/run-accumulator.ts";
import { componentImportanceRows } from "../../src/metrics/estimates/importance.ts";
import { compile, parseScenario } from "../../src/scenario/index.ts";

const FILE = "scenarios/opencenter-vsphere.yaml";
const REPLICATIONS = 60;
const YEAR = 8760 * 3600;

/**
 * Importance removes the incidents that a component starts, and keeps the rest of the sample path. The second
 * simulation does the same only if no stall restarts a guest on another host, and if the array does not fail
 * within an incident of the site.
 */
const SAME_PATH = {
  "domains.array.failures": { "no-start": "none" },
  ...Object.fromEntries(
    ["control-plane", "worker", "infrastructure", "vcenter"].map((group) => [
      `clusters.prod.instances.${group}.diskTimeout`,
      "never",
    ]),
  ),
};

/**
 * Simulates only the infrastructure failures. Response times are drawn call by call, so removing one call
 * would change the response to every later software failure.
 */
function simulated(overrides: Record<string, unknown> = {}): RunAccumulator {
  const model = compile(
    parseScenario(readFileSync(FILE, "utf8"), FILE, { only: "infrastructure", ...SAME_PATH, ...overrides }),
  );
  const record = new RunAccumulator(summarizeModel(model));
  const simulation = new Simulation(model);
  for (let replication = 0; replication < REPLICATIONS; replication++) {
    simulation.run("importance", replication);
    record.add(simulation.take());
  }
  return record;
}

function downtimePerYear(record: RunAccumulator, service: number): number {
  const shares = record.services[service].downtimeShares.values();
  return (shares.reduce((sum, share) => sum + share, 0) / shares.length) * YEAR;
}

test("the downtime saved by a perfect storage array equals, to a second a year, that of simulating without its failures", () => {
  const baseline = simulated();
  const without = simulated({ "domains.array.failures": "none" });
  for (const service of baseline.services.keys()) {
    const array = componentImportanceRows(service, baseline, 0.95).find(({ part }) => part === "array");
    const saved = array?.saved_s_per_year ?? 0;
    const difference = downtimePerYear(baseline, service) - downtimePerYear(without, service);
    expect(saved).toBeGreaterThan(60);
    expect(Math.abs(saved - difference)).toBeLessThan(1);
  }
});
