/** Tests Ceph's buckets, monitors on VMs and in stretch mode, and two Ceph clusters on the same hosts. */
import { describe, expect, test } from "vitest";
import { Drill, fail, HOUR } from "../../support/drill.ts";
import { runModel } from "../../validation/rare-events/beyond-the-branch/run.ts";

const site = (ceph, { instances = "", domains = "", place = "", services = "" } = {}) => `
horizon: 1d
domains: {${domains}}
clusters:
  pve:
    platform: proxmox
    management: none
    spare: 0
    storage: {ceph: {rebuildDelay: never, ${ceph}}}
    hosts: {h: {count: 6, ${place}}, compute: {count: 1, ${place && "in: site-1"}}}
    instances: {app: {in: compute}, ${instances}}
services: {app: {needs: app}, ${services}}`;

const survives = (text, lost, service = "app") =>
  new Drill(text, [fail(lost, HOUR, 9 * HOUR)]).at(5 * HOUR).isUp(service);

describe("buckets", () => {
  const BUCKETS = "buckets: {a: [h-1, h-2], b: [h-3, h-4], c: [h-5, h-6]}";

  test.each([
    [`${BUCKETS}, monitors: [h-1, h-3, h-5]`, "h-1, h-2", true],
    [BUCKETS, "h-1, h-3", false],
    ["hosts: h", "h-1, h-2", false],
  ])("with %s, a pool survives %s: %s", (ceph, lost, isUp) => {
    expect(survives(site(ceph), lost)).toBe(isUp);
  });

  test("do not keep a real rack from holding all copies", () => {
    const text = site(BUCKETS, { domains: "site: 2", place: "in: site-2" });
    expect([survives(text, "h-1"), survives(text, "site-2")]).toEqual([true, false]);
  });

  test.each([
    ["buckets: {a: h-1, b: [h-1, h-2], c: h-3}", "h-01 is in two buckets"],
    [`${BUCKETS}, hosts: h`, 'remove "apart", "hosts" and "witness"'],
    ["copies: 3, buckets: {a: h-1, b: h-2}", "each bucket needs 2 hosts"],
  ])("%s is refused", (ceph, message) => {
    expect(() => new Drill(site(ceph), [])).toThrow(message);
  });
});

describe("the drain of a second monitor's host", () => {
  const isUpAfterDrains = (platform, monitors, drained) => {
    const text = site(`hosts: compute, copies: 1, monitors: [${monitors}]`).replace("proxmox", platform);
    const script = drained.map((host, i) => `{at: ${1 + i}h, maintain: ${host}, for: 12h}`);
    const drill = new Drill(text, script).at(6 * HOUR);
    const { state } = drill.simulation.context;
    return [drill.isUp("app"), drained.filter((_, host) => !state.isServing(host)).length];
  };

  test.each([
    ["kubevirt", "h-1, h-2, h-3", true, 1],
    ["kubevirt", "h-1, h-2, h-3, h-4, h-5", true, 2],
    ["kubevirt", "h-1, h-2", false, 3],
    ["kubevirt", "h-1, h-5, h-6", true, 3],
    ["proxmox", "h-1, h-2, h-3", false, 3],
  ])("on %s with the monitors %s leaves Ceph up: %s, and takes %i hosts", (platform, monitors, ...result) => {
    expect(isUpAfterDrains(platform, monitors, ["h-1", "h-2", "h-3"])).toEqual(result);
  });
});

describe("monitors on VMs", () => {
  const text = site("hosts: [h-1, h-2, h-3], monitors: mon", {
    instances: "mon: {count: 3, storage: local, in: {h-4: 2, h-5: 1}}",
  });

  test.each([
    ["h-4", false],
    ["h-5", true],
    ["mon-1, mon-3", false],
    ["mon-1", true],
  ])("survive %s: %s", (lost, isUp) => expect(survives(text, lost)).toBe(isUp));

  test("are found by importance sampling", async () => {
    const text = `
clusters:
  c:
    platform: proxmox
    management: none
    rebalancing: none
    storage: {ceph: {hosts: store, monitors: mon}}
    hosts: {store: {count: 3, failures: none}, m: {count: 3, failures: none}}
    instances:
      app: {in: store, failures: none, diskTimeout: never}
      mon: {count: 3, storage: local, in: m, failures: {from: none, bug: {mtbf: 99990h, mttr: 10h}}}
services: {app: {needs: app}}`;
    // Two of three are down for 3q² of the time.
    const exact = 365 * 24 * HOUR * 3e-8;
    let covered = 0;
    for (const seed of ["1", "2", "3"]) {
      const { lower, upper } = (await runModel(text, { seed })).metric("downtime_per_year");
      expect([lower > 0.9 * exact, upper < 1.1 * exact]).toEqual([true, true]);
      if (lower < exact && exact < upper) covered++;
    }
    expect(covered).toBeGreaterThanOrEqual(2);
  });
});

test.each([
  ["h-1, h-4, third", false],
  ["h-1, third", true],
  ["h-1, h-4", true],
  ["site-2", true],
  ["site-2, h-1", false],
])("in stretch mode, named monitors survive %s: %s", (lost, isUp) => {
  const text = site("apart: site, hosts: h, witness: third, monitors: [h-1, h-2, h-4, h-5, third]", {
    domains: "site: 2, third: {kind: site}",
    place: "in: {site-1: 3, site-2: 3}",
  });
  expect(survives(text, lost)).toBe(isUp);
});

test("two Ceph clusters on the same hosts stop separately", () => {
  const text = site("hosts: [h-1, h-2, h-3]", {
    instances: "files: {in: compute, storage: {ceph: {cluster: second, hosts: [h-4, h-5, h-6]}}}",
    services: "files: {needs: files}",
  });
  const outcome = (lost) => ["app", "files"].map((service) => survives(text, lost, service));
  expect([outcome("h-1, h-2"), outcome("h-4, h-5")]).toEqual([
    [false, true],
    [true, false],
  ]);
});
