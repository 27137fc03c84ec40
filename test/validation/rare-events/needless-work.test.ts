/** Tests that a run does no work that cannot change its result. The guards count work, and not time. */
import { describe, expect, test, vi } from "vitest";
import { RecoveryPhaseResolver } from "../../../src/engine/attribution/phase-resolver.ts";
import { initialBranchPlan, scaleBranchPlan } from "../../../src/engine/rare-events/branching/branch-plan.ts";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching/branching-simulation.ts";
import { DEFAULT_PRECISION_GOAL } from "../../../src/runner/precision.ts";
import { modelFor, simulate, totals } from "../../support/simulate.ts";
import { runModel } from "./beyond-the-branch/run.ts";

const BY_DEFAULT = { replications: DEFAULT_PRECISION_GOAL };

const drill = ({ cluster = "", services = "app: {needs: 3 of lab, objective: 99%}" } = {}) => `
only: script
horizon: 2d
clusters: {lab: {platform: plain, hosts: {box: 3}, ${cluster}}}
script: [{at: 1h, fail: box-01, for: 30m}]
services: {${services}}`;

describe.each([
  ["calls", (below) => `calls: {a${below}: required, b${below}: required}`],
  ["needs", (below) => `needs: [a${below}, b${below}]`],
  ["alternatives", (below) => `needs: 1 of a${below} + b${below}`],
])("tiers that share their %s", (_, dependency) => {
  /** Returns the services whose phase one outage resolves. */
  function resolvedFor(tiers) {
    const upper = Array.from({ length: tiers - 1 }, (_, i) =>
      [`a${i + 1}`, `b${i + 1}`].map((name) => `${name}: {${dependency(i)}}`),
    );
    const services = ["a0: {needs: 3 of lab}", "b0: {needs: 3 of lab}", ...upper.flat()].join(", ");
    const spy = vi.spyOn(RecoveryPhaseResolver.prototype, "phaseOf");
    const result = simulate(drill({ services }), 1);
    const { length } = spy.mock.calls;
    spy.mockRestore();
    expect(totals(result, "downtime_s", 2 * tiers - 1)).toEqual([1800]);
    return length;
  }

  test("are attributed in a time that grows with the dependencies of each service", () => {
    // Ten times the tiers have ten times the services, each with ten times the dependencies.
    expect(resolvedFor(100)).toBeLessThan(150 * resolvedFor(10));
  });
});

test("a drill in which nothing is random has one replication, and exact verdicts", async () => {
  const services = "app: {needs: 3 of lab, objective: 99%}, rest: {needs: 1 of lab, objective: {rto: 1h}}";
  const { run, services: results, metric } = await runModel(drill({ services }), BY_DEFAULT);
  expect(run.replications.finished).toBe(1);
  expect(results.map(({ thresholds }) => thresholds[0].verdict)).toEqual(["missed", "met"]);
  const { estimate, lower, upper } = metric("availability");
  expect([lower, upper]).toEqual([estimate, estimate]);
  expect(estimate).toBeCloseTo(1 - 0.5 / 48, 12);
});

test.each([
  [
    "a random duration",
    drill()
      .replace("box: 3", "box: {count: 3, failures: {crash: {mtbf: 1y, repair: 20m..40m}}}")
      .replace("for: 30m", "mode: crash"),
  ],
  ["a random placement", drill({ cluster: "instances: {vm: {start: 1m}}", services: "app: {needs: vm}" })],
  ["a random first leader", drill({ services: "app: {quorum: {etcd: lab}}" })],
])("a drill with %s keeps its replications", async (_, text) => {
  const { run, metric } = await runModel(text, BY_DEFAULT);
  expect(run.replications.finished).toBe(200);
  expect(metric("availability").method).not.toContain("exact, because");
});

const threeHosts = (repair) => `
clusters: {lab: {platform: plain, hosts: {box: {count: 3, failures: {crash: {mtbf: 1y, repair: ${repair}}}}}}}
services: {app: {needs: 1 of lab}}`;

test("an uncertain model without an SLO has the smallest plan, of 2,000 events", async () => {
  const { run } = await runModel(threeHosts("{unknown: 2h..24h}"), BY_DEFAULT);
  expect(run.replications.finished).toBe(200);
  expect(run.timing.events / 200).toBeLessThan(2000);
}, 60_000);

test("the timers of branching do not count as nominal events", () => {
  const model = modelFor(threeHosts("7h"), {});
  const simulation = new BranchingSimulation(model);
  const nominalEventsAt = (scale) => {
    simulation.run("1", 0, scaleBranchPlan(initialBranchPlan(simulation.classes, model), scale));
    return simulation.takePilotStatistics().nominalEvents;
  };
  expect(nominalEventsAt(100)).toBe(nominalEventsAt(1));
});
