/** Tests the default warm-up, which ends at time 0. */

import { describe, expect, test } from "vitest";
import { selectForReplay, TEXT_INCIDENT_LIMITS } from "../../../src/analysis/replay/selection.ts";
import { initialBranchPlan } from "../../../src/engine/rare-events/branching/branch-plan.ts";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching/branching-simulation.ts";
import { simulateReplayOverview } from "../../../src/runner/replay/replay.ts";
import { samplePathOf } from "../../../src/runner/replay/sample-path.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { DAY, YEAR } from "../../../src/text/units.ts";
import { caveatsAndGaps } from "../../../src/warnings/caveats.ts";
import { estimateServices } from "../../support/estimate-services.ts";
import { rowsOf, SEED, simulate } from "../../support/simulate.ts";

function site(failures, more = "") {
  return `clusters: {prod: {platform: plain, hosts: {host: {count: 1, failures: {from: none, ${failures}}}}}}
services: {app: {needs: host}}
${more}`;
}

const modelOf = (text) => compile(parseScenario(text, "site.yaml"));
const codesOf = (text) =>
  caveatsAndGaps(parseScenario(text, "site.yaml"), modelOf(text)).map(({ code }) => code);
const CRASH = "crash: {mtbf: 30d, repair: 5m}";
const LONG_REPAIR = "board: {mtbf: 60d, repair: 60d}";

describe("the length of the warm-up", () => {
  // An exponential repair with the mean m lacks the share m exp(-w / m) / year after a warm-up of w.
  const exponential = 60 * Math.log(60 / 365 / 0.001);
  test.each([
    [CRASH, "", 0],
    [LONG_REPAIR, "", 60],
    ["board: {mtbf: 6y, mttr: 60d}", "", exponential],
    ["board: {mtbf: 6y, noticed: 30d, repair: 60d}", "", 90],
    ["board: {mtbf: 6y, tested: 240d, repair: 1m}", "", 240],
    [CRASH, "changes: {move: {to: app, every: 3y, takes: 40d}}", 40],
    [CRASH, "changes: {move: {to: app, every: 30d, first: 100d, takes: 20d}}", 0],
    [
      CRASH,
      "changes: {patch: {to: app, every: 1y, failures: {bad: {chance: 5%, dormant: 50d, repair: 1h}}}}",
      50,
    ],
    [CRASH, "people: {staff: {count: 1, response: 20d}}", 20],
    [CRASH, "script: [{at: 1h, fail: host, for: 300d}]", 0],
    // The 99.9th percentile of this lognormal repair is 5 min * 72^(3.09 / 1.645), or 10.7 days.
    ["link: {mtbf: 9y, repair: {median: 5m, p95: 6h}}", "", 11],
    // The long repairs have 12.6 % of the downtime, and lack (60 - w)^2 / (2 * 60 * 365) of it.
    ["link: {mtbf: 9y, repair: {99.99%: 1h, rest: 60d}}", "", 41.3],
    [LONG_REPAIR, "warmUp: 0s", 0],
    [LONG_REPAIR, "initialState: new", 0],
  ])("with %s and %j, it is about %d days", (failures, more, days) => {
    const { warmUp } = modelOf(site(failures, more)).start;
    expect(warmUp).toBeGreaterThanOrEqual(0.95 * days * DAY);
    expect(warmUp).toBeLessThanOrEqual(1.1 * days * DAY);
  });

  test("it is at most five years, and a longer need gets a warning", () => {
    const text = site("fire: {mtbf: 300y, repair: 8y}");
    expect(modelOf(text).start.warmUp).toBe(5 * YEAR);
    expect(codesOf(text)).toEqual(["short-warm-up"]);
    expect(codesOf(site("fire: {mtbf: 300y, repair: 4y}"))).toEqual([]);
  });
});

test("an outage in progress is cut at 0, and the tables have nothing else from the warm-up", () => {
  const { outages, incidents, activity, replications } = simulate(site(LONG_REPAIR), 40);
  const keysOf = (table) => Array.from(table.incident, (each, row) => `${table.replication[row]} ${each}`);
  const cut = outages.start_s.filter((start) => start === 0).length;
  expect(cut).toBeGreaterThan(10);
  expect(Math.min(...outages.start_s, ...incidents.start_s)).toBe(0);
  expect(keysOf(incidents)).toEqual(keysOf(outages));
  expect(incidents.recovery_s[0]).toBeCloseTo(outages.duration_s[0], 3);
  for (const counts of [activity.incidents, activity.host_failures])
    expect(counts.reduce((sum, count) => sum + count)).toBe(outages.start_s.length - cut);
  expect(new Set([...replications.observed_s, ...activity.simulated_s])).toEqual(new Set([YEAR]));
});

test("migrations and maintenance of the warm-up are neither stored nor counted", () => {
  const { migrations, activity } = simulate(
    `horizon: 10d
domains: {hall: {failures: {from: none, fire: {mtbf: 1000y, repair: 100d}}}}
clusters:
  prod: {platform: vsphere, management: none, storage: shared, rebalancing: none, hosts: {esx: {count: 3, failures: none}}, instances: {vm: {count: 2, failures: none}}}
changes: {patches: {to: prod, every: 10d, first: 5d}}`,
    1,
  );
  expect(activity.maintenance_hosts[0]).toBe(3);
  expect(activity.migrations[0]).toBe(migrations.start_s.length);
  expect(Math.min(...migrations.start_s)).toBeGreaterThanOrEqual(5 * DAY);
});

describe("designs with different warm-ups", () => {
  const hall = (repair) =>
    `domains: {hall: {failures: {from: none, fire: {mtbf: 1000y, repair: ${repair}}}}}`;
  const models = ["1h", "30d", "200d"].map((repair) => modelOf(site(CRASH, hall(repair))));

  test("have the same natural failures", () => {
    const [first, ...others] = models.map((model) => simulate(model, 3).outages.start_s);
    expect(first.length).toBeGreaterThan(20);
    expect(others).toEqual([first, first]);
  });

  test("have the same forced failures", () => {
    const [first, ...others] = models.map((model) => {
      const simulation = new BranchingSimulation(model);
      const times = [];
      simulation.onBranch = ([{ time, className }]) => /crash/.test(className) && times.push(time);
      simulation.run(SEED, 0);
      return times.slice(0, 20).map(Math.round);
    });
    expect(first).toHaveLength(20);
    expect(others).toEqual([first, first]);
  });
});

test.each(["loss: {mtbf: 30d, repair: never}", "loss: {afr: [99.99%, 99.99%, 1%], repair: 100d}"])(
  "%s does not act before time 0, and gets a warning",
  (failures) => {
    const text = site(failures, "domains: {hall: {failures: {from: none, fire: {mtbf: 1000y, repair: 1y}}}}");
    const { outages } = simulate(text, 20);
    expect(new Set(outages.replication).size).toBe(20);
    expect(Math.min(...outages.start_s)).toBeGreaterThan(0);
    expect(codesOf(text)).toEqual(["no-long-run"]);
  },
);

test("a replay explains an outage that a branch forced in the warm-up", () => {
  const model = modelOf(site("fire: {mtbf: 300y, repair: 120d}"));
  const simulation = new BranchingSimulation(model, { migrations: true });
  const plan = initialBranchPlan(simulation.classes, model);
  simulation.run(SEED, 0, plan);
  const { outages } = rowsOf(simulation);
  expect(outages.start_s[0]).toBe(0);
  const path = samplePathOf({ model, seed: SEED, plan }, 0, outages.branch[0]);
  const overview = simulateReplayOverview(model, path);
  const { events } = selectForReplay(model, path, overview, { all: false }, TEXT_INCIDENT_LIMITS);
  expect(overview.outages).toMatchObject([{ start: 0, duration: outages.duration_s[0] }]);
  expect(events[0].time).toBeCloseTo(outages.duration_s[0] - 120 * DAY, 3);
});

test("a replay explains a natural outage that began in the warm-up", () => {
  const model = modelOf(site(LONG_REPAIR));
  const { outages } = simulate(model, 10);
  const row = outages.start_s.indexOf(0);
  const path = { seed: SEED, replication: outages.replication[row] };
  const overview = simulateReplayOverview(model, path);
  const { events } = selectForReplay(model, path, overview, { all: false }, TEXT_INCIDENT_LIMITS);
  expect(events[0]).toMatchObject({ incident: outages.incident[row] });
  expect(events[0].time).toBeCloseTo(outages.duration_s[row] - 60 * DAY, 3);
});

describe("a repair queue", () => {
  const farm = (mtbf, mttr, team = "count: 1") => `people: {ops: {${team}}}
clusters: {farm: {platform: plain, hosts: {host: {count: 100, failures: {board: {mtbf: ${mtbf}, mttr: ${mttr}}}}}}}
services: {app: {needs: 50 of host, objective: 90%}}`;
  const warmUpOf = (...args) => modelOf(farm(...args)).start.warmUp;

  test("lengthens the warm-up only if its team is busy", () => {
    expect(warmUpOf("10y", "5d")).toBe(warmUpOf("100y", "5d"));
    expect(warmUpOf("2y", "5d")).toBeGreaterThan(20 * warmUpOf("100y", "5d"));
    expect(warmUpOf("2y", "5d", "count: 4")).toBe(warmUpOf("100y", "5d"));
  });

  test("settles more slowly if repairs begin only in working hours", () => {
    const office = "count: 1, response: 10m, hours: Mon..Fri 09:00..17:00";
    expect(warmUpOf("0.5y", "8h", office)).toBeGreaterThan(10 * warmUpOf("100y", "8h", office));
    expect(warmUpOf("0.5y", "8h", `${office}, onCall: 1h`)).toBeLessThan(10 * DAY);
  });

  test("that grows for decades gets a warning, and leaves the SLO undecided", () => {
    // The team repairs two hosts a year, so in the long run only 40 hosts are up.
    const text = farm("20y", "182d");
    expect(codesOf(text)).toContain("short-warm-up");
    const [app] = estimateServices(text, "plain", 100).services;
    expect(app.metrics.downtime_per_year.estimate).toBe(0);
    expect(app.thresholds[0].verdict).toBe("undecided");
  });
});

test("a guest that stops with its host begins at the age since that restart", () => {
  const text = (lifetime) => `
clusters: {c: {platform: plain, hosts: {host: {failures: none}}, instances: {vm: {failures: {leak: {${lifetime}, repair: 1h}}}}}}
changes: {restarts: {to: host, every: 90d}}
services: {s: {needs: vm}}`;
  const aging = modelOf(text("lifetime: 100d..200d"));
  const leak = aging.processes.find(({ renewed }) => renewed === "restart").cause;
  expect(aging.causes[leak]).toContain("leak");
  expect([...simulate(aging, 200).incidents.cause]).not.toContain(leak);
  expect(modelOf(text("mtbf: 150d")).start.warmUp).toBeLessThan(10 * DAY);
});
