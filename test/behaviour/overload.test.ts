/** Checks what instances and services get on overloaded hosts, against calculations by hand. */
import { describe, expect, test } from "vitest";
import { REBALANCING_MIGRATION } from "../../src/engine/mechanisms/migration/outcomes.ts";
import { Simulation } from "../../src/engine/simulation.ts";
import { TIMELINE_EVENTS } from "../../src/engine/timeline/table.ts";
import { causeNames } from "../../src/model/parts.ts";
import { TIMELINE_TABLE } from "../../src/tables/tables.ts";
import { durations, modelFor, simulate, totals } from "../support/simulate.ts";

const HOUR = 3600;
const DAY = 24 * HOUR;

/** Returns the hours for which each service of `text` is degraded and down, by name. */
function hoursOf(text: string): Record<string, { degraded: number; down: number }> {
  const simulated = simulate(text, 1, { checked: true });
  const hours = (column: "degraded_s" | "downtime_s", service: number) =>
    totals(simulated, column, service)[0] / HOUR;
  return Object.fromEntries(
    modelFor(text, {}).services.map(({ name }, i) => [
      name,
      { degraded: hours("degraded_s", i), down: hours("downtime_s", i) },
    ]),
  );
}

/** Returns the hours of degraded time of the first service, by "cause, resource". */
function causesOf(text: string): Record<string, number> {
  const { degraded } = simulate(text, 1);
  const names = causeNames(modelFor(text, {}));
  return Object.fromEntries(
    [...degraded.degraded_s].flatMap((seconds, row) =>
      degraded.service[row] === 0
        ? [[`${names[degraded.cause[row]]}, ${["cpu", "memory"][degraded.resource[row]]}`, seconds / HOUR]]
        : [],
    ),
  );
}

/** Returns the state of each single instance of `instances`, all on one host for a day. */
function statesOn(host: string, instances: Record<string, string>, keys = "", platform = "vsphere") {
  const names = Object.keys(instances);
  const hours = hoursOf(`
horizon: 1d
only: script
script: [{at: 1h, fail: spare-1, for: 1m}]
clusters:
  other: {platform: plain, hosts: {spare: 1}}
  prod:
    platform: ${platform}
    management: none
    spare: 0
    ${keys}
    hosts: {host: {count: 1, reserved: {cpu: 0, memory: 0B}, ${host}}}
    instances: {${names.map((name) => `${name}: {${instances[name]}}`).join(", ")}}
services: {${names.map((name) => `s${name}: {needs: ${name}}`).join(", ")}}
`);
  return names.map((name) => {
    const { degraded, down } = hours[`s${name}`];
    return { "0 0": "fine", "24 0": "degraded", "0 24": "down" }[`${degraded} ${down}`];
  });
}

describe("CPU on an overloaded host", () => {
  const BUSY = "cpu: 8, memory: 1GiB, demand: 100%";
  const POOLS = "pools: {high: {shares: high}, low: {shares: low}}";

  test("is divided by shares", () => {
    // 14 cores at 4 : 2 : 1 give 8, 4 and 2 of the 8 that each demands, so they lack 0, 50 and 75 %.
    const instances = { a: `${BUSY}, pool: high`, b: BUSY, c: `${BUSY}, pool: low` };
    expect(statesOn("cpu: 14", instances, POOLS)).toEqual(["fine", "degraded", "down"]);
  });

  test("honors a reservation before shares", () => {
    // The reservation takes 7.5 cores, and the other 6.5 give 4.33 and 2.17, so they lack 46, 73 and 6 %.
    const instances = { a: `${BUSY}, pool: high`, b: BUSY, c: `${BUSY}, pool: low, reserved: {cpu: 7.5}` };
    expect(statesOn("cpu: 14", instances, POOLS)).toEqual(["degraded", "down", "fine"]);
  });

  test("honors the reservation of a resource pool", () => {
    const instances = { a: `${BUSY}, pool: kept`, b: BUSY };
    expect(statesOn("cpu: 10", instances, "pools: {kept: {reserved: {cpu: 8}}}")).toEqual(["fine", "down"]);
  });

  test("does not treat an overcommit limit as a reservation", () => {
    // Placement counts 4 cores for each, but shares of 4 : 1 give the second only 2.
    const instances = { a: `${BUSY}, pool: high`, b: `${BUSY}, pool: low` };
    const keys = `${POOLS}\n    overcommit: {cpu: 2}`;
    expect(statesOn("cpu: 10", instances, keys)).toEqual(["fine", "down"]);
  });

  test.each([
    ["", "degraded"],
    ["overload: {degraded: 25%}", "fine"],
    ["overload: {degraded: 24%}", "degraded"],
    ["overload: {down: 24%}", "down"],
    ["overload: none", "fine"],
  ])("that lacks a quarter of the demand, with '%s', leaves instances %s", (keys, state) => {
    expect(statesOn("cpu: 12", { a: BUSY, b: BUSY }, keys)).toEqual([state, state]);
  });

  test("has no effect on the plain platform, unless the cluster sets limits", () => {
    expect(statesOn("cpu: 12", { a: BUSY, b: BUSY }, "", "plain")).toEqual(["fine", "fine"]);
    const limited = statesOn("cpu: 12", { a: BUSY, b: BUSY }, "overload: {degraded: 5%}", "plain");
    expect(limited).toEqual(["degraded", "degraded"]);
  });
});

describe("memory on an overloaded host", () => {
  const HOST = "cpu: 64, memory: 100GiB";
  const pair = (settings: string) => ({ a: settings, b: settings });

  test("is reclaimed without harm while it is idle", () => {
    expect(statesOn(HOST, pair("memory: 80GiB"))).toEqual(["fine", "fine"]);
  });

  test("is swapped once the active memory does not fit", () => {
    // Each gets 50 GiB, and needs 72 GiB at 90 %.
    expect(statesOn(HOST, pair("memory: 80GiB, activeMemory: 90%"))).toEqual(["degraded", "degraded"]);
  });

  test("is swapped beyond the balloon's limit on vSphere, even if it is idle", () => {
    // Each gets 25 GiB. It uses 10 GiB, but the balloon leaves it 35 GiB.
    const four = { ...pair("memory: 100GiB"), c: "memory: 100GiB", d: "memory: 100GiB" };
    expect(statesOn(HOST, four, "activeMemory: 10%")).toEqual(Array(4).fill("degraded"));
    const unlimited = "activeMemory: 10%\n    overload: {balloon: 100%}";
    expect(statesOn(HOST, four, unlimited)).toEqual(Array(4).fill("fine"));
  });

  test("stays with an instance that has reserved it, even if it is idle", () => {
    // The second is left with 20 GiB of the 48 GiB that it needs.
    const instances = {
      a: "memory: 80GiB, activeMemory: 10%, reserved: {memory: 80GiB}",
      b: "memory: 80GiB",
    };
    expect(statesOn(HOST, instances)).toEqual(["fine", "down"]);
  });

  test("is refused on a platform that does not overcommit, so that the first instance keeps all of it", () => {
    const text = (platform: string) => `
horizon: 10h
only: script
script: [{at: 1h, fail: host-2, for: 20h}]
clusters:
  prod:
    platform: ${platform}
    management: none
    spare: 0
    recovery: {people: {takes: 10m}}
    activeMemory: 100%
    hosts: {host: {count: 2, cpu: 64, memory: 100GiB}}
    instances: {a: {memory: 70GiB, in: {host-1: 1}}, b: {memory: 70GiB, in: {host-2: 1}}}
services: {first: {needs: a}, second: {needs: b}}`;
    expect(hoursOf(text("openstack"))).toEqual({
      first: { degraded: 0, down: 0 },
      second: { degraded: 0, down: 9 },
    });
    const { first, second } = hoursOf(text("vsphere"));
    expect(second.down).toBeLessThan(0.5);
    expect(first.degraded).toBeCloseTo(9 - second.down, 9);
  });
});

/**
 * Two hosts of 16 cores, each with two instances of 8 vCPUs. The second host is down from hour 2 to hour 6.
 */
function hostLoss(demand: string, keys: string, services = "app: {needs: 4 of vm}", more = "") {
  return `
horizon: 1d
only: script
script: [{at: 2h, fail: host-2, for: 4h}]
clusters:
  prod:
    platform: vsphere
    management: none
    spare: 0
    demand: ${demand}
    ${keys}
    hosts: {host: {count: 2, cpu: 16, memory: 512GiB, reserved: {cpu: 0, memory: 0B}}}
    instances: {vm: {count: 4, cpu: 8, memory: 4GiB, start: 60s}}
${more}
services: {${services}}`;
}

const NO_DRS = "rebalancing: none\n    ";

describe("after the loss of a host", () => {
  test("a service is degraded from the restart until DRS has moved instances back", () => {
    const { degraded, down } = hoursOf(hostLoss("75%", "")).app;
    expect(down).toBeLessThan(0.05);
    expect(degraded + down).toBeGreaterThan(4);
    expect(degraded + down).toBeLessThan(4.1);
  });

  test("without DRS, it is degraded until operators have moved them, or for good", () => {
    // Operators come 5 h after the first overload, which is an hour after the host is back.
    const helped = hoursOf(hostLoss("75%", `${NO_DRS}overload: {response: 5h}`)).app;
    expect(helped.degraded).toBeCloseTo(5, 1);
    const left = hoursOf(hostLoss("75%", `${NO_DRS}overload: {response: never}`)).app;
    expect(left.degraded + left.down).toBeCloseTo(22, 9);
  });

  test("operators who came too early return once the host is back", () => {
    // The host returns at hour 6, and operators respond 1.5 h later.
    const { degraded, down } = hoursOf(hostLoss("75%", `${NO_DRS}overload: {response: 90m}`)).app;
    expect(degraded + down).toBeCloseTo(5.5, 1);
  });

  test("operators restart instances elsewhere, one at a time, if they cannot migrate", () => {
    const text = hostLoss("75%", `${NO_DRS}migration: none\n    overload: {response: 5h}`);
    expect(durations(simulate(text, 1, { checked: true })).slice(1)).toEqual(
      [60, 60].map((s) => expect.closeTo(s, 6)),
    );
    expect(hoursOf(text).app.degraded).toBeCloseTo(5.15, 1);
  });

  test("the failure is blamed for the whole overload, even after the host is back", () => {
    const text = hostLoss("75%", `${NO_DRS}overload: {response: never}`);
    expect(causesOf(text)).toEqual({ "script host-2, cpu": hoursOf(text).app.degraded });
  });

  test("starvation prolongs the outage without a break, and counts as a wait for capacity", () => {
    const text = hostLoss("100%", "overload: {down: 30%}", "app: {needs: 3 of vm}");
    const { outages } = simulate(text, 1, { checked: true });
    expect([...outages.start_s]).toEqual([2 * HOUR]);
    expect(outages.duration_s[0] / HOUR).toBeCloseTo(4.05, 1);
    expect(outages.capacity_s[0] / outages.duration_s[0]).toBeGreaterThan(0.98);
    expect(causeNames(modelFor(text, {}))[outages.cause[0]]).toBe("script host-2");
  });

  test("pods are degraded with the VMs that are their nodes, and so are the services that need them", () => {
    const pods = `
  apps:
    platform: kubernetes
    hosts: {node: {instances: prod/vm}}
    instances: {web: {count: 4, cpu: 1, memory: 1GiB}}`;
    const services =
      "vms: {needs: 1 of vm}, front: {needs: 1 of web}, shop: {needs: front}, db: {quorum: {etcd: vm}}";
    const hours = hoursOf(hostLoss("75%", "", services, pods));
    expect(hours.vms.degraded).toBeGreaterThan(3.9);
    for (const name of ["front", "shop", "db"])
      expect(hours[name].degraded).toBeCloseTo(hours.vms.degraded, 1);
  });

  test("a node whose VM restarts on an overloaded host, but is not starved, is never cut off", () => {
    const nodes = "  apps: {platform: kubernetes, hosts: {node: {instances: prod/vm}}}";
    const model = modelFor(hostLoss("75%", "", undefined, nodes), {});
    const simulation = new Simulation(model, { timeline: true });
    simulation.run("timeline", 0);
    const { columns } = simulation.takeTimeline();
    const codes = columns[TIMELINE_TABLE.columns.findIndex(({ name }) => name === "event")];
    const events = Array.from(codes, (code) => TIMELINE_EVENTS[code]);
    expect(events).not.toContain("effect began");
    expect(events.filter((event) => /^service (short|no longer)/.test(event))).toEqual([
      "service short of cpu",
      "service no longer degraded",
    ]);
  });

  test("a management plane on the cluster itself is only degraded, so that DRS can still act", () => {
    const text = hostLoss("100%", "overload: {down: 30%}", "app: {needs: vm-2}, plane: {needs: vm-1}");
    const { app, plane } = hoursOf(text.replace("management: none", "management: plane"));
    expect(app.down).toBeCloseTo(4.05, 0);
    expect(plane.degraded).toBeCloseTo(4.05, 0);
    expect(plane.down).toBeLessThan(0.1);
  });
});

describe("a slowed host", () => {
  const text = (services: string, extra = "") => `
horizon: 1d
${extra}
only: script
script: [{at: 2h, fail: host-1, for: 3h, effect: {slow: {cpu: 40%}}}]
clusters:
  prod:
    platform: vsphere
    management: none
    spare: 0
    rebalancing: none
    overload: {response: never}
    hosts: {host: {count: 3, cpu: 8, reserved: {cpu: 0}}}
    instances: {vm: {count: 3, cpu: 8, demand: 50%, apart: host}}
services: {${services}}`;

  test("degrades a service only if the service cannot do without the instances on it", () => {
    expect(hoursOf(text("all: {needs: 3 of vm}, most: {needs: 2 of vm}, db: {quorum: {etcd: vm}}"))).toEqual({
      all: { degraded: 3, down: 0 },
      most: { degraded: 0, down: 0 },
      db: { degraded: 0, down: 0 },
    });
  });

  test("degrades a redundant service while another of its instances is down", () => {
    const both = text("most: {needs: 2 of vm}, db: {quorum: {etcd: vm}}").replace(
      "script: [",
      "script: [{at: 3h, fail: vm-2, for: 1h}, ",
    );
    const { most, db } = hoursOf(both);
    expect(most).toEqual({ degraded: 1, down: 0 });
    expect(db.degraded + db.down).toBeCloseTo(1, 9);
  });

  test("counts no degraded time in the warm-up", () => {
    expect(hoursOf(text("all: {needs: 3 of vm}", "warmUp: 4h")).all.degraded).toBe(1);
  });
});

test("a cluster that is too small is degraded in the hours around its daily peak, by peak load", () => {
  const text = `
horizon: 10d
clusters:
  prod:
    platform: plain
    overload: {degraded: 10%}
    hosts: {host: {cpu: 9, memory: 8GiB}}
    instances: {vm: {count: 2, cpu: 8, demand: 25%..75%}}
services: {app: {needs: vm}}`;
  const model = modelFor(text, {});
  const groups = model.groups.map((group) => ({ ...group, demand: { ...group.demand, noise: 0 } }));
  const { degraded } = simulate({ ...model, groups }, 1);
  // The demand of 8 + 4 cos(t) cores exceeds 9 / 0.9 within 4 h of the peak, which leaves 7 whole hours.
  expect([...degraded.degraded_s]).toEqual([(10 * DAY * 7) / 24]);
  expect(causeNames(model)[degraded.cause[0]]).toBe("peak load");
});

test("operators leave a cluster that is overloaded at every peak to its load balancer", () => {
  const text = `
horizon: 5d
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 4, cpu: 16, failures: none}}
    instances: {large: {count: 6, cpu: 16}, small: {count: 15, cpu: 4}}
services: {app: {needs: large}}`;
  const { migrations, replications } = simulate(text, 1);
  expect(replications.degraded_s[0]).toBeGreaterThan(HOUR);
  expect(new Set(migrations.reason)).toEqual(new Set([REBALANCING_MIGRATION]));
});

test("limits in the wrong order are refused", () => {
  expect(() => modelFor(hostLoss("75%", "overload: {degraded: 60%}"), {})).toThrow(
    /"degraded" \(60%\) exceeds "down" \(50%\)/,
  );
});
