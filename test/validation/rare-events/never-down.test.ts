/** Checks the bound of a service that a run never sees down. */
import { expect, test } from "vitest";
import { initialBranchPlan } from "../../../src/engine/rare-events/branching/branch-plan.ts";
import { forcibleFailureClasses } from "../../../src/engine/rare-events/branching/sources/source-classes.ts";
import { servicesCoveredByAccount } from "../../../src/engine/rare-events/evidence/account-coverage.ts";
import { summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { YEAR } from "../../../src/text/units.ts";
import { modelFor } from "../../support/simulate.ts";
import { runModel } from "./beyond-the-branch/run.ts";

const SAFE = `
clusters:
  prod:
    platform: vsphere
    management: none
    storage: shared
    hosts: {esx: {count: 8, cpu: 32, memory: 256GiB}}
    instances: {web: {count: 4, cpu: 4, memory: 16GiB, apart: host}}
services:
  web: {needs: 1 of web, objective: 99.99%}
`;

test("a default run shows that a very safe service meets its SLO, and bounds it at the floor", async () => {
  const { run, metric } = await runModel(SAFE, { replications: undefined });
  expect(run.objectives[0].verdict).toBe("met");
  expect(metric("downtime_per_year")).toMatchObject({ estimate: 0, upper: expect.closeTo(1, 6) });
});

test("a plain run keeps the rule of three", async () => {
  const { run, metric } = await runModel(SAFE, { method: "plain" });
  expect(run.objectives[0].verdict).toBe("undecided");
  expect(metric("downtime_per_year").upper / YEAR).toBeCloseTo(1 - 0.05 ** (1 / 30), 6);
});

test("an account above the floor is the bound", async () => {
  // Hosts with this lifetime are not forced. Each is down for 30 days in 100 years.
  const { metric } = await runModel(`
clusters:
  c:
    platform: plain
    hosts: {h: {count: 2, failures: {wear: {lifetime: 0d..200y, mttr: 30d, renewed: repair}}}}
  other: {platform: plain, hosts: {o: {failures: {crash: {mtbf: 10y, mttr: 1h}}}}}
services: {s: {needs: 1 of h}, t: {needs: o}}`);
  const exact = YEAR * (30 / 36_530) ** 2;
  expect(metric("downtime_per_year").estimate).toBe(0);
  expect(metric("downtime_per_year").upper).toBeGreaterThan(exact);
  expect(metric("downtime_per_year").upper).toBeLessThan(2 * exact);
});

test("an account covers a service only under importance sampling, whose pilot probes for lasting effects", () => {
  const model = modelFor(SAFE, {});
  const plan = initialBranchPlan(forcibleFailureClasses(model), model);
  expect(summarizeModel(model, plan).isCovered?.(0)).toBe(true);
  expect(summarizeModel(model).isCovered).toBeUndefined();
});

test("an account does not cover a service while an outage log is replayed", () => {
  const model = modelFor(SAFE, {});
  expect(servicesCoveredByAccount(model)).toEqual([0]);
  expect(servicesCoveredByAccount({ ...model, traces: [{ name: "outages.csv" }] })).toEqual([]);
});

const withHosts = (keys) => SAFE.replace("memory: 256GiB", `memory: 256GiB, ${keys}`);

test.each([
  ["a planned change", `${SAFE}changes: {patches: {to: prod, every: 30d}}`],
  ["a script", `${SAFE}script: [{at: 1h, fail: esx-01, for: 1h}]`],
  ["an uncertain parameter", withHosts("failures: {f: {mtbf: {unknown: 1y..10y}, mttr: 1h}}")],
  [
    "a single point of failure",
    `${withHosts("in: room")}domains: {room: {failures: {f: {mtbf: 1e6y, mttr: 1h}}}}`,
  ],
  ["repairs that can wait for a team", `${SAFE}people: {ops: {count: 1}}`],
  ["hosts that can be overloaded", SAFE.replace("count: 4, cpu: 4", "count: 4, cpu: 16")],
  ["faults of its own", SAFE.replace("objective: 99.99%", "failures: {bug: {mtbf: 1e6y, mttr: 1h}}")],
  ["data", SAFE.replace("objective: 99.99%", "backup: {every: 1d, restore: 4h}")],
])("an account does not cover a service with %s", (_, text) => {
  expect(servicesCoveredByAccount(modelFor(text, {}))).toEqual([]);
});
