/** How evacuations by Nova and Masakari fail. The sources are in src/catalog/platforms/openstack.ts. */
import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { DAY, Drill, fail, HOUR, MINUTE } from "../../support/drill.ts";
import { modelFor } from "../../support/simulate.ts";

const ALL = "failures: none, apart: host, in: {h-01: 1, h-02: 1, h-03: 1}";

/** Returns a cloud of five equal hosts, with `keys` for the cluster and a service for each group. */
const cloud = (instances, keys = "recovery: masakari", hosts = "h: {count: 5, cpu: 32, memory: 128GiB}") => `
horizon: 3d
people: {ops: {response: 5h}}
clusters:
  cloud: {platform: openstack, overload: none, ${keys}, hosts: {ctl: {count: 3, cpu: 1, memory: 1GiB}, ${hosts}}, instances: {${instances}}}
services: {${[...instances.matchAll(/(\w+): {count/g)].map(([, name]) => `${name}-up: {needs: all of ${name}}`)}}`;

const together = (hosts) => `{at: 1h, fail: [${hosts}], for: 2d}`;
const hoursDown = (drill, service) => drill.durations(service).map((seconds) => Math.floor(seconds / HOUR));

describe("evacuations of one anti-affinity group", () => {
  test("both fail if their hosts fail together, and wait for responders", () => {
    const drill = new Drill(cloud(`db: {count: 3, ${ALL}}`), [together("h-01, h-02")]).at(2 * HOUR);
    expect(["db-1", "db-2"].map((db) => drill.hostOf(db))).toEqual(["nowhere", "nowhere"]);
    const [{ phases }] = drill.outages("db-up");
    expect(phases.operator).toBe(5 * HOUR);
    expect(hoursDown(drill, "db-up")).toEqual([5]);
  });

  test.each([
    ["is soft", "spread: host, in: {h-01: 1, h-02: 1, h-03: 1}", [together("h-01, h-02")]],
    ["loses its hosts an hour apart", ALL, [fail("h-01", HOUR, DAY), fail("h-02", 2 * HOUR, DAY)]],
  ])("succeed if the group %s", (_, keys, script) => {
    const durations = new Drill(cloud(`db: {count: 3, ${keys}}`), script).durations("db-up");
    expect(Math.max(...durations)).toBeLessThan(10 * MINUTE);
  });

  test("by responders succeed in their second attempt", () => {
    const drill = new Drill(cloud(`db: {count: 3, ${ALL}}`, "recovery: people"), [together("h-01, h-02")]);
    expect(hoursDown(drill, "db-up")).toEqual([5]);
  });

  // An evacuation takes 10 to 60 s, so the first still runs after `gap` seconds with the chance (60 - gap) /
  // 50.
  test.each([
    [5, 512, 1],
    [20, 512, 0.8],
    [50, 512, 0.2],
    [61, 512, 0],
    [20, 128, 0],
  ])("that begin %d s apart, beside a host with %d GiB, collide with the chance %d", (gap, gib, chance) => {
    const hosts = `h: {count: 4, cpu: 32, memory: 128GiB}, big: {cpu: 32, memory: ${gib}GiB}`;
    const script = `[{at: 1h, fail: h-01}, {at: ${HOUR + gap}s, fail: h-02}]`;
    const model = modelFor(
      `${cloud(`db: {count: 3, ${ALL}}`, undefined, hosts)}\nonly: script\nscript: ${script}`,
      {
        policies: { recovery: { deadAfter: "30s", fencing: "30s" } },
      },
    );
    const simulation = new Simulation(model);
    const REPLICATIONS = 1000;
    let collisions = 0;
    for (let replication = 0; replication < REPLICATIONS; replication++) {
      simulation.begin("race", replication);
      simulation.advance(2 * HOUR);
      const [first, second] = simulation.context.state.available;
      expect(first).toBe(1);
      collisions += 1 - second;
    }
    const error = Math.sqrt((chance * (1 - chance)) / REPLICATIONS);
    expect(Math.abs(collisions / REPLICATIONS - chance)).toBeLessThanOrEqual(4 * error);
  });

  test("delay one of two simultaneous drains until its retry", () => {
    const drill = new Drill(cloud(`db: {count: 3, ${ALL}}`), ["{at: 1h, maintain: [h-01, h-02], for: 1d}"]);
    const hostsAt = (time) => ["db-1", "db-2"].map((db) => drill.at(time).hostOf(db));
    expect(hostsAt(HOUR + 4 * MINUTE)).toEqual(["h-04", "h-02"]);
    expect(hostsAt(HOUR + 8 * MINUTE)).toEqual(["h-04", "h-05"]);
  });
});

test("a host that returns during its evacuation keeps the remaining servers, until responders start them", () => {
  const scenario = cloud(
    "web: {count: 30, cpu: 1, memory: 1GiB, in: {h-01: 30}}",
    "recovery: {masakari: {atOnce: 1}}",
  );
  // The evacuation begins within 308 s, and takes at least 10 s for each server.
  const drill = new Drill(scenario, [fail("h-01", HOUR, 400)]);
  const hostsAt = (time) => Array.from({ length: 30 }, (_, i) => drill.at(time).hostOf(`web-${i + 1}`));
  const off = hostsAt(2 * HOUR).filter((host) => host === "nowhere").length;
  expect(off).toBeGreaterThan(0);
  expect(off).toBeLessThan(30);
  expect(hostsAt(7 * HOUR).filter((host) => host === "h-01")).toHaveLength(off);
});

describe("a reserved host", () => {
  const GROUPS =
    "a: {count: 2, in: {h-01: 2}}, b: {count: 1, in: {h-02: 1}}, c: {count: 2, in: {h-03: 1, h-04: 1}}";
  const drill = (script, groups = GROUPS, recovery = "masakari") =>
    new Drill(cloud(groups, `recovery: ${recovery}, spare: {dedicated: 1}`), script);

  test("takes all servers of the first failed host, and is then used up", () => {
    const run = drill([fail("h-01", HOUR, 2 * DAY), fail("h-02", 3 * HOUR, DAY)]).at(2 * HOUR);
    expect([run.hostOf("a-1"), run.hostOf("a-2")]).toEqual(["h-05", "h-05"]);
    expect(hoursDown(run, "b-up")).toEqual([5]);
  });

  test("serves only one of two hosts that fail together", () => {
    const run = drill([together("h-01, h-02")]);
    expect([...hoursDown(run, "a-up"), ...hoursDown(run, "b-up")].sort()).toEqual([0, 5]);
  });

  test("is replaced by the repaired host", () => {
    const run = drill([fail("h-01", HOUR, HOUR), fail("h-02", DAY, DAY)]);
    expect(run.at(DAY + 10 * MINUTE).hostOf("b-1")).toBe("h-01");
  });

  test("leaves to responders what it cannot take, although other hosts have room", () => {
    const scenario = cloud(
      "a: {count: 2, memory: 40GiB, in: {h-01: 2}}, b: {count: 1, in: {h-02: 1}}",
      "recovery: masakari, spare: {dedicated: 1}",
      "h: {count: 2, cpu: 32, memory: 128GiB}, small: {cpu: 32, memory: 64GiB}",
    );
    expect(hoursDown(new Drill(scenario, [fail("h-01", HOUR, DAY)]), "a-up")).toEqual([5]);
  });
});

test.each([
  ["masakari", "nowhere"],
  ["people", "h-02"],
])("with %s, a server whose room a stopped one can take runs on %s", (recovery, host) => {
  const scenario = cloud(
    "app: {count: 1, memory: 48GiB, in: {h-01: 1}}, base: {count: 1, memory: 56GiB, in: {h-02: 1}}",
    `recovery: ${recovery}, stopped: {h-01: {cpu: 4, memory: 48GiB}}`,
    "h: {count: 2, cpu: 32, memory: 128GiB}",
  );
  expect(new Drill(scenario, [fail("h-01", HOUR, DAY)]).at(12 * HOUR).hostOf("app-1")).toBe(host);
});
