/**
 * Tests that all manual work of an incident waits for the same responders, and how they learn of it. The
 * expected times follow from the rules in docs/methods/failures.md. Every replication starts on a Monday.
 */

import { describe, expect, it } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { startingNew } from "../../../src/model/start/start.ts";
import { durations, modelFor, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE } from "./site.ts";

const OFFICE = "response: 15m, hours: Mon..Fri 08:00..16:00";

describe("the rebuild of a quorum", () => {
  const run = (people: string, script: string, kind = "etcd", quorums = 1) =>
    simulate(
      `
horizon: 20d
only: script
people: {ops: {${people}}}
clusters: {db: {platform: plain, hosts: {node: 3}}}
services: {api: {count: ${quorums}, quorum: {${kind}: db}, rebuild: 1h}}
script: [${script}]`,
      1,
      { checked: true, policies: { quorum: { patience: "2h", settle: "0s" } } },
    );
  const hours = (seconds: number) => Math.round(seconds / MINUTE) / 60;
  const lostAt = (at: string, more = "") => `{at: ${at}, fail: [node-01, node-02], for: 10d${more}}`;

  it.each([
    ["within working hours", OFFICE, lostAt("9h"), 3, 0],
    ["on Saturday", OFFICE, lostAt("5d"), 57.25, 54.25],
    ["on Saturday with a responder on call", `${OFFICE}, onCall: 30m`, lostAt("5d"), 3, 0],
    ["an hour before the shift ends", OFFICE, lostAt("15h"), 18, 15],
    ["with its disks on Saturday", OFFICE, lostAt("5d", ", effect: destroyed"), 57.25, 56.25],
    ["without monitoring", "response: 15m, alarms: none, reported: 5h", lostAt("9h"), 6.25, 3.25],
  ])("whose majority is lost %s waits for responders", (_, people, script, total, waited) => {
    const { outages } = run(people, script);
    expect(hours(outages.operator_s[0])).toBe(waited);
    expect(hours(durations({ outages })[0])).toBe(total);
  });

  it("needs no patience for a bootstrap once all members are back", () => {
    const { outages } = run("response: 45m", "{at: 9h, fail: db, for: 15m}", "galera-kolla");
    expect(hours(durations({ outages })[0])).toBe(1.75);
    expect(hours(outages.operator_s[0])).toBe(0.5);
    expect(outages.election_s[0]).toBeLessThan(MINUTE);
  });

  it("attributes the wait for the last member of a cold Galera cluster to that member", () => {
    const script = "{at: 9h, fail: [node-01, node-02], for: 15m}, {at: 9h, fail: node-03, for: 1h}";
    expect(hours(run("response: 5m", script, "galera").outages.repair_s[0])).toBe(1);
  });

  it.each([
    [1, [3, 4, 5]],
    [2, [3, 3, 4]],
  ])("occupies one of %i responders", (count, expected) => {
    const result = run(`count: ${count}, response: 5m`, lostAt("9h"), "etcd", 3);
    expect([0, 1, 2].map((service) => hours(durations(result, service)[0])).sort()).toEqual(expected);
  });
});

describe("two clusters that lose power together", () => {
  const gaps = (people: string, script: string, recovery = "people") => {
    const cluster = (name: string) =>
      `${name}: {platform: openstack, management: none, storage: local, recovery: ${recovery}, reset: 0s,
      hosts: {${name}-host: {count: 1, start: 0s, failures: none}},
      instances: {${name}-vm: {start: 0s, failures: none}}}`;
    const text = `
horizon: 60d
only: script
${people}
clusters: {${["a", "b", "c"].map(cluster).join(", ")}}
services: {first: {needs: a-vm}, second: {needs: b-vm}}
script: [${script}]`;
    const result = simulate(text, 20, { policies: { recovery: { hostCheck: "0s" } } });
    const second = durations(result, 1);
    return durations(result, 0).map((duration, i) => Math.abs(duration - second[i]));
  };
  const cut = "{at: 1d, fail: [a, b], for: 10s}";

  it.each(["", "people: {ops: {count: 2}}", "people: {ops: {response: 1h..9h}}"])(
    "get one response with %j",
    (people) => expect(Math.max(...gaps(people, cut))).toBe(0),
  );

  it("get one response if another incident comes between their calls", () => {
    // The second cluster calls only when its host returns from a further failure, after the third has called.
    const script = `${cut}, {at: 86405s, fail: b, for: 10m}, {at: 86460s, fail: c, for: 10s}`;
    expect(Math.max(...gaps("people: {ops: {response: 1h..9h}}", script, "none"))).toBe(0);
  });

  it("keep separate responders if each has a measured time", () => {
    expect(Math.max(...gaps("", cut, "{people: {takes: 1h..9h}}"))).toBeGreaterThan(HOUR);
  });
});

describe("an outage that monitoring misses", () => {
  const text = (team: string, script: string, failures = "none") => `
horizon: 14d
people: {ops: {response: 10m, ${team}}}
clusters:
  app: {platform: openstack, management: none, storage: local, recovery: none,
    hosts: {box: {count: 1, start: 0s, failures: ${failures}}}, instances: {vm: {start: 0s, failures: none}}}
  watch: {platform: plain, hosts: {probe: 1}}
services: {shop: {needs: vm}, monitor: {needs: watch}}
script: [${script}]`;
  const hours = (...args: Parameters<typeof text>) =>
    durations(
      simulate(text(...args), 1, { change: startingNew, policies: { recovery: { hostCheck: "0s" } } }),
    )[0] / HOUR;
  const saturday = (blind: string) => `{at: 5d, fail: app, for: 1m}, {at: 5d, fail: watch, for: ${blind}}`;
  const users = "alarms: monitor, reported: {after: 20m, hours: Mon..Fri 09:00..17:00}";

  it("is reported after the time in `reported`", () => {
    expect(hours("alarms: monitor, reported: 170m", saturday("5d"))).toBeCloseTo(3, 6);
  });

  it("is reported only in the hours in which there are users", () => {
    expect(hours(users, saturday("5d"))).toBeCloseTo(48 + 9.5, 6);
  });

  it("raises an alert as soon as monitoring returns", () => {
    expect(hours(users, saturday("110m"))).toBeCloseTo(2, 6);
  });

  it("has its repair moved forward when monitoring returns", () => {
    const failures = "{from: none, board: {lifetime: 121h, repair: 50m}}";
    expect(hours(users, "{at: 5d, fail: watch, for: 3h}", failures)).toBeCloseTo(3, 6);
  });

  it("cannot have a report time without a statement about monitoring", () => {
    expect(() => modelFor(text("reported: 1h", saturday("1h")), {})).toThrow(/alarms: none/);
  });
});

describe("a control-plane node on bare metal", () => {
  const operatorCalls = (recovery: string, script: string) => {
    const text = `
horizon: 3d
only: script
people: {ops: {response: 2h}}
clusters:
  metal: {platform: bare-metal, recovery: ${recovery}, management: api, spare: {dedicated: 1},
    hosts: {box: {count: 4, failures: none}}, instances: {control: {count: 3, cpu: 32, memory: 256GiB}}}
services: {api: {quorum: {etcd: control}}}
script: [${script}]`;
    const simulation = new Simulation(modelFor(text, {}), { hostOrder: "listed" });
    const { events } = simulation.context;
    const { operatorCalled } = events;
    let calls = 0;
    events.operatorCalled = (instance) => {
      calls++;
      operatorCalled(instance);
    };
    simulation.run("test", 0);
    return calls;
  };

  it.each([
    ["is replaced by the health check", "{at: 1d, fail: box-01, for: 1d}"],
    ["returns with its host after a short power cut", "{at: 1d, fail: metal, for: 5m}"],
  ])("is not reported as needing an operator if it %s", (_, script) => {
    expect(operatorCalls("health-check", script)).toBe(0);
  });

  it("is reported as needing an operator if responders replace it", () => {
    expect(operatorCalls("people", "{at: 1d, fail: box-01, for: 1d}")).toBe(1);
  });
});
