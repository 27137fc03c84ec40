/** An array or a witness with `backedBy` is down while the hosts, VMs or pods that provide it are. */
import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { ciTest } from "../../support/cases.ts";
import { Drill, fail, HOUR } from "../../support/drill.ts";
import { estimateServices } from "../../support/estimate-services.ts";

const withFiler = (backedBy = "filer", storage = "local") => `
horizon: 1d
domains: {tank: {kind: array, backedBy: ${backedBy}}}
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    hosts: {esx: {count: 4, cpu: 32, memory: 256GiB, start: 0s}}
    instances:
      filer: {storage: ${storage}, start: 1m, in: {esx-1: 1}}
      erp: {storage: tank, in: {esx-4: 1}}
services: {app: {needs: erp}}`;

describe("an array", () => {
  test("stalls its clients until its server runs again, and blames the server's host", () => {
    const outages = new Drill(withFiler(), [fail("esx-1", HOUR, 4 * HOUR)]).outages("app");
    expect(outages).toMatchObject([{ start: HOUR, causes: ["esx-01"] }]);
    expect(outages[0].duration).toBeGreaterThanOrEqual(4 * HOUR + 60);
  });

  test("returns when HA restarts its server elsewhere", () => {
    const [duration] = new Drill(withFiler("filer", "shared"), [fail("esx-1", HOUR, 4 * HOUR)]).durations(
      "app",
    );
    expect(duration).toBeGreaterThan(60);
    expect(duration).toBeLessThan(2 * HOUR);
  });

  test("with a spare server is down only while both are, and blames both", () => {
    const script = [fail("esx-1", HOUR, 2 * HOUR), fail("esx-2", 3 * HOUR - 20, HOUR)];
    const outages = new Drill(withFiler("1 of esx-1 + esx-2"), script).outages("app");
    expect(outages).toMatchObject([{ start: 3 * HOUR - 20, duration: 20 }]);
    expect(outages[0].causes.toSorted()).toEqual(["esx-01", "esx-02"]);
  });

  test("cannot hold the disks of its own server", () => {
    expect(() => compile(parseScenario(withFiler("filer", "tank"), "site.yaml"))).toThrow(
      'a server of "tank" keeps its own disks there',
    );
  });
});

test("a location with hosts cannot be backed", () => {
  const site = withFiler()
    .replace("domains: {", "domains: {rack: {backedBy: filer}, ")
    .replace("start: 0s", "in: rack");
  expect(() => compile(parseScenario(site, "site.yaml"))).toThrow(
    "applies only to an array, or to a witness",
  );
});

test.each(["local", "{vsan: {copies: 2, witness: witness}}"])(
  "a witness appliance on %s storage loses its vote with its host",
  (storage) => {
    const site = `
horizon: 1d
domains: {witness: {kind: rack, backedBy: appliance}}
clusters:
  prod:
    platform: vsphere
    management: none
    storage: {vsan: {copies: 2, witness: witness}}
    hosts: {esx: {count: 2, cpu: 32, memory: 256GiB}}
    instances:
      appliance: {storage: ${storage}, in: {esx-1: 1}}
      erp: {in: {esx-2: 1}}
services: {app: {needs: erp}}`;
    const [outage] = new Drill(site, [fail("esx-1", HOUR, 6 * HOUR)]).outages("app");
    expect(outage).toMatchObject({ start: HOUR, causes: ["esx-01"] });
    expect(outage.duration).toBeGreaterThanOrEqual(6 * HOUR);
  },
);

ciTest.each(["plain", "forced"])(
  "the downtime of a client in another cluster is exact with %s runs",
  (method) => {
    const site = `
domains: {tank: {kind: array, backedBy: 1 of nas}}
clusters:
  storage: {platform: plain, hosts: {nas: {count: 2, failures: {from: none, crash: {mtbf: 990h, mttr: 10h}}}}}
  prod:
    platform: plain
    hosts: {host: {failures: none}}
    instances: {erp: {storage: tank, diskTimeout: never, failures: none}}
services: {app: {needs: erp}}`;
    // Each server is down for 1 % of the time, independently of the other.
    const exact = 0.01 ** 2 * 365.25 * 24 * HOUR;
    const [{ metrics }] = estimateServices(site, method, method === "plain" ? 6000 : 400).services;
    expect(metrics.downtime_per_year.estimate / exact).toBeGreaterThan(0.85);
    expect(metrics.downtime_per_year.estimate / exact).toBeLessThan(1.15);
  },
);

describe("undescribed storage", () => {
  const zones = (storage, keys = "") => `
horizon: 1d
domains: {zone: 2, array: {in: zone-2}}
clusters:
  apps:
    platform: kubernetes
    hosts: {node: {count: 2, per: zone${keys}}}
    instances: {wiki: {storage: ${storage}, in: {node-4: 1}}}
services: {app: {needs: 1 of wiki}}`;
  const downtimeOf = (site) => new Drill(site, [fail("zone-1", HOUR, 6 * HOUR)]).durations("app");

  test("is lost with the first location, unlike shared storage", () => {
    expect(downtimeOf(zones("undescribed"))[0]).toBeGreaterThanOrEqual(6 * HOUR);
    expect(downtimeOf(zones("shared"))).toEqual([]);
  });

  test("is on the array that the hosts need", () => {
    expect(downtimeOf(zones("undescribed", ", needs: array"))).toEqual([]);
  });

  test("of nodes in VMs is lost with the first location of their hypervisors", () => {
    const site = `
horizon: 1d
domains: {zone: 2}
clusters:
  prod:
    platform: vsphere
    management: none
    storage: shared
    hosts: {esx: {count: 2, per: zone}}
    instances: {vm: {count: 2, in: {esx-3: 1, esx-4: 1}}}
  apps: {platform: kubernetes, hosts: {node: {instances: prod/vm}}, instances: {wiki: {storage: undescribed}}}
services: {app: {needs: 1 of wiki}}`;
    expect(downtimeOf(site)[0]).toBeGreaterThanOrEqual(6 * HOUR);
    expect(downtimeOf(site.replace("undescribed", "shared"))).toEqual([]);
  });
});

test("Longhorn's share manager starts on its stated node", () => {
  const site = `
horizon: 1d
clusters:
  apps:
    platform: kubernetes
    hosts: {node: 5}
    instances:
      wiki: {storage: longhorn, accessMode: ReadWriteMany, shareManager: node-2, in: {node-5: 1}}
services: {app: {needs: 1 of wiki}}`;
  const longest = [1, 2, 3, 4].map((n) =>
    Math.max(0, ...new Drill(site, [fail(`node-${n}`, HOUR, HOUR)]).durations("app")),
  );
  expect(longest.map((seconds) => seconds > 40)).toEqual([false, true, false, false]);
});
