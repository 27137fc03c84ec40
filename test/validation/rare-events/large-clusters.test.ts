/** Checks small redundant groups among hundreds of hosts against exact values. */
import { describe, expect, test } from "vitest";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching/branching-simulation.ts";
import { cellsPerLevel } from "../../../src/engine/rare-events/branching/cells.ts";
import { CRITICAL } from "../../../src/engine/rare-events/branching/relevance/levels.ts";
import { accountsOf } from "../../../src/engine/rare-events/evidence/account.ts";
import { failureSequencesOf } from "../../../src/engine/rare-events/evidence/failure-sequences.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { unavailabilitiesOfRun } from "../../../src/metrics/definitions/service/unavailability.ts";
import { smallSampleWarnings } from "../../../src/metrics/estimates/warnings.ts";
import { DEFAULT_PRECISION_GOAL, replicationsForEstimate } from "../../../src/runner/precision.ts";
import { runSizingEstimates } from "../../../src/runner/slo-intervals.ts";
import { YEAR } from "../../../src/text/units.ts";
import { runPilotInProcess } from "../../support/pilot.ts";
import { modelFor, rowsOf } from "../../support/simulate.ts";
import { expectInterval } from "../closed-forms/expect-exact.ts";
import { choose } from "../oracles/k-of-n.ts";
import { runModel } from "./beyond-the-branch/run.ts";
import { groupAmongHosts } from "./large-clusters.ts";

test.each([
  { need: 2, members: 3, hosts: 600, failing: "host", hasGlitches: true },
  { need: 1, members: 2, hosts: 180, failing: "switch", hasGlitches: false },
  { need: 3, members: 5, hosts: 180, failing: "rack", hasGlitches: true },
])("a default run is right for $need of $members among $hosts hosts if each $failing fails", async (site) => {
  const { text, exact } = groupAmongHosts(site);
  const { run, metric } = await runModel(text, { replications: undefined });
  expectInterval(metric("downtime_per_year"), exact);
  expect(run.replications.finished).toBeLessThan(200);
  expect(run.diagnostics.map(({ code }) => code)).not.toContain("unsampled-redundancy-loss");
});

test.each([
  [1, 2, "host"],
  [2, 3, "rack"],
  [3, 5, "switch"],
  [18, 20, "host"],
])("the bound for %i of %i with failures of a %s is the leading binomial term", (need, members, failing) => {
  const model = modelFor(groupAmongHosts({ need, members, hosts: 100, failing }).text, {});
  const length = members - need + 1;
  const [sequence, ...others] = failureSequencesOf(model);
  expect([sequence.steps.length, others]).toEqual([length, []]);
  expect(sequence.downtime / YEAR / (36 / 17_520) ** length).toBeCloseTo(choose(members, length), 6);
});

test("the bound for a group of groups is the product of their unavailabilities", () => {
  const hosts = "{count: 3, failures: {crash: {mtbf: 1000h, mttr: 1h}}}";
  const text = `
clusters: {site: {platform: plain, hosts: {a: ${hosts}, b: ${hosts}}}}
services: {east: {needs: 2 of a}, west: {needs: 2 of b}, either: {needs: 1 of east + west}}`;
  const { steps, downtime } = failureSequencesOf(modelFor(text, {})).find(({ group }) => group === "either");
  expect(steps).toHaveLength(4);
  expect(downtime / YEAR / 3e-6 ** 2).toBeCloseTo(1, 6);
});

describe("two of three among 60 hosts, beside frequent glitches", () => {
  const { text, exact } = groupAmongHosts({ need: 2, members: 3, hosts: 60, hasGlitches: true });
  const model = modelFor(text, {});
  const { plan } = runPilotInProcess(model, "1");
  const firstCritical = CRITICAL * cellsPerLevel({ classes: plan.classes.length });

  /** Simulates 30 replications with a plan that never forces the second failure, and hardly the first. */
  function blindRun(site = model) {
    const blind = {
      ...plan,
      frequencies: plan.frequencies.map((each) => each / 1000).fill(0, firstCritical),
    };
    const simulation = new BranchingSimulation(site);
    const run = new RunAccumulator(summarizeModel(site, blind));
    for (let replication = 0; replication < 30; replication++) simulation.run("1", replication, blind);
    run.add(simulation.take());
    return run;
  }

  test("a run that has seen only glitches is widened, continues, and names the overlap", () => {
    const run = blindRun();
    const [{ estimate, upper }] = unavailabilitiesOfRun(run, 0.95);
    expect(YEAR * estimate).toBeLessThan(1);
    expect(YEAR * upper).toBeGreaterThan(exact);
    expect(YEAR * upper).toBeLessThan(1.05 * exact);
    const [sizing] = runSizingEstimates(run, DEFAULT_PRECISION_GOAL, 0.95);
    expect(replicationsForEstimate(30, sizing, 0.05)).toBeGreaterThan(1000);
    // Ten overlaps take 10 / (1.5 a year * 1 a year * 36 h) = 1,622 years.
    expect(smallSampleWarnings(run)).toMatchObject([
      { code: "unsampled-redundancy-loss", figures: { group: "api", length: 2, needed: 1700 } },
    ]);
  });

  test("a run with uncertain parameters continues too", () => {
    const uncertainty = { isNone: false, samplingError: (interval) => interval };
    const goal = { precision: 0.05, maximum: 20_000 };
    const [sizing] = runSizingEstimates({ ...blindRun(model), uncertainty }, goal, 0.95);
    expect(replicationsForEstimate(30, sizing, 0.05)).toBeGreaterThan(1000);
  });

  test("the bound suffices if it is negligible for the SLO", () => {
    const run = blindRun(modelFor(text.replace("99.999%", "99%"), {}));
    expect(runSizingEstimates(run, DEFAULT_PRECISION_GOAL, 0.95)[0].exemption).toBe("negligible");
    expect(smallSampleWarnings(run)).toEqual([]);
  });

  test.each([
    ["may", "99.997%", true],
    ["may not", "99.9999%", undefined],
  ])("a costly run %s leave the bound to the account under an SLO of %s", (_, objective, expected) => {
    const run = blindRun(modelFor(text.replace("99.999%", objective), {}));
    expect(runSizingEstimates(run, DEFAULT_PRECISION_GOAL, 0.95)[0].isOnlyBounded).toBe(expected);
  });

  test("a plan samples the overlap as often as predicted", () => {
    const sparse = {
      ...plan,
      frequencies: plan.frequencies.map((each, cell) => each / (cell < firstCritical ? 10 : 100)),
    };
    const [[{ plannedSamples }]] = accountsOf(model, sparse);
    const simulation = new BranchingSimulation(model, { migrations: true });
    for (let replication = 0; replication < 20; replication++) simulation.run("1", replication, sparse);
    const long = rowsOf(simulation).outages.duration_s.filter((seconds) => seconds > 10);
    expect(long.length / (20 * plannedSamples)).toBeGreaterThan(0.7);
    expect(long.length / (20 * plannedSamples)).toBeLessThan(1.5);
  });
});
