/** Tests the rows of quorum_events.arrow, and what migrations.arrow says about elections. */
import { expect, test } from "vitest";
import { Simulation } from "../../src/engine/simulation.ts";
import { TIMELINE_EVENTS } from "../../src/engine/timeline/table.ts";
import { nameDictionariesOf } from "../../src/metrics/accumulators/row-validation.ts";
import { LIVE_MIGRATIONS_TABLE, QUORUM_EVENTS_TABLE, TIMELINE_TABLE } from "../../src/tables/tables.ts";
import { modelFor, rowsOf, simulate } from "../support/simulate.ts";

/** cp-1 on esx-01 is the leader. */
const site = (script, cluster = "") => `
horizon: 1d
only: script
clusters:
  prod: {platform: vsphere, management: none, hosts: {esx: 4}, instances: {cp: {count: 3, apart: host}}, ${cluster}}
services: {api: {quorum: {etcd: cp}}}
script: [${script}]`;

function tablesOf(text) {
  const model = modelFor(text, {});
  const { quorumEvents, migrations, activity } = simulate(model, 1);
  const names = nameDictionariesOf(model);
  const named = ({ columns }, values) =>
    Array.from(values.replication, (_, row) =>
      Object.fromEntries(
        columns.map(({ name, dictionary }) => [
          name,
          dictionary ? names[dictionary][values[name][row]] : values[name][row],
        ]),
      ),
    );
  return {
    events: named(QUORUM_EVENTS_TABLE, quorumEvents),
    migrations: named(LIVE_MIGRATIONS_TABLE, migrations),
    activity,
  };
}

test("the loss of the leader's host is an election, and that of a follower is none", () => {
  const { events } = tablesOf(site("{at: 1h, fail: esx-01, for: 1h}"));
  const where = { member: "prod/cp-1", host: "prod/esx-01", instance: undefined };
  expect(events).toMatchObject([
    { kind: "election", start_s: 3600, trigger: "host failure", weight: 1, ...where },
  ]);
  expect(tablesOf(site("{at: 1h, fail: esx-02, for: 1h}")).events).toEqual([]);
});

test("a loss names the member that ended the majority, and its election follows it", () => {
  const { events } = tablesOf(site("{at: 1h, fail: cp-2, for: 5h}, {at: 2h, fail: cp-3, for: 10m}"));
  const cause = { trigger: "instance failure", member: "prod/cp-3", host: "prod/esx-03", incident: 1 };
  expect(events).toMatchObject([
    { kind: "majority loss", start_s: 7200, censored: 0, ...cause },
    { kind: "election", start_s: 7200 + events[0].duration_s, ...cause },
  ]);
  expect(events[0].duration_s).toBeGreaterThanOrEqual(600);
});

test("a loss at the horizon is censored", () => {
  const { events } = tablesOf(site("{at: 23h, fail: [cp-2, cp-3], for: 5h}"));
  expect(events).toMatchObject([{ kind: "majority loss", duration_s: 3600, censored: 1 }]);
});

test.each([
  ["the leader", "esx-01", 5, 1],
  ["the leader", "esx-01", 0, 0],
  ["a follower", "esx-02", 5, 0],
])("migrating %s from %s with a gap of %i s causes %i elections", (_, host, gap, elections) => {
  const { events, migrations, activity } = tablesOf(
    site(`{at: 1h, maintain: ${host}, for: 23h}`, `networkGap: ${gap}s`),
  );
  const [{ downtime_s, incident, instance }] = migrations;
  expect(migrations).toMatchObject([{ interruption_s: downtime_s + gap, elections }]);
  expect([activity.stun_s[0], activity.interruption_s[0]]).toEqual([downtime_s, downtime_s + gap]);
  const election = { kind: "election", trigger: "migration", host: `prod/${host}`, incident, instance };
  expect(events).toMatchObject(new Array(elections).fill(election));
});

test("a pause that is too brief to be downtime can depose a leader", () => {
  const text = site("{at: 1h, maintain: esx-01, for: 23h}", "networkGap: 0.5s");
  const { events, migrations } = tablesOf(
    text.replace("etcd: cp}", "etcd: cp}, election-timeout: 0.2s, heartbeat-interval: 20ms"),
  );
  expect(migrations).toMatchObject([{ elections: 1 }]);
  expect(events).toMatchObject([
    { trigger: "migration", host: "prod/esx-01", instance: migrations[0].instance },
  ]);
});

test("the rows agree with the timeline", () => {
  const model = modelFor(
    `
domains: {rack: {count: 2, failures: {outage: {mtbf: 60d, repair: 2h}}}}
clusters:
  prod:
    platform: vsphere
    networkGap: 3s
    hosts: {esx: {count: 4, in: rack, failures: {crash: {mtbf: 40d, repair: 4h}}}}
    instances: {cp: {count: 3, apart: host}}
changes: {patching: {to: prod, every: 20d}}
services: {api: {quorum: {etcd: cp}}}`,
    {},
  );
  const simulation = new Simulation(model, { timeline: true, migrations: true });
  simulation.run("timeline", 0);
  const { columns } = simulation.takeTimeline();
  const [event, time] = ["event", "time_s"].map(
    (name) => columns[TIMELINE_TABLE.columns.findIndex((column) => column.name === name)],
  );
  const timesOf = (name) => [...time].filter((at, row) => at >= 0 && TIMELINE_EVENTS[event[row]] === name);
  const { quorumEvents, migrations } = rowsOf(simulation);
  const { kind, start_s, duration_s, instance } = quorumEvents;
  const [losses, elections] = [0, 1].map((each) => [...kind.keys()].filter((row) => kind[row] === each));
  expect(losses.map((row) => start_s[row])).toEqual(timesOf("majority lost"));
  expect(elections.map((row) => start_s[row] + duration_s[row])).toEqual(
    timesOf("leader elected").map((at) => expect.closeTo(at)),
  );
  const byMigration = elections.filter((row) => instance[row] >= 0).length;
  expect(migrations.elections.reduce((sum, count) => sum + count)).toBe(byMigration);
  expect(Math.min(losses.length, byMigration, elections.length - byMigration)).toBeGreaterThan(2);
});

test("a migration in the warm-up does not claim to have deposed nobody", () => {
  const { events, migrations } = tablesOf(
    `warmUp: 2h${site("{at: 1h, maintain: esx-01, for: 23h}", "networkGap: 5s")}`,
  );
  expect([events, migrations[0].elections]).toEqual([[], Number.NaN]);
});
