/** A cut link stops only the VMs that something fences, and a slow link stalls the writes that cross it. */

import { expect, test } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { Drill, fail, HOUR } from "../../support/drill.ts";

test.each([
  ["openstack", "people"],
  ["openstack", "none"],
  ["vsphere", "none"],
  ["proxmox", "none"],
])("a cut of 5 min costs 5 min on %s with recovery: %s", (platform, recovery) => {
  const scenario = `
horizon: 3d
domains: {room: 2, link: {between: room}}
clusters:
  cloud:
    platform: ${platform}
    recovery: ${recovery}
    management: none
    hosts: {node: {count: 3, in: {room-1: 2, room-2: 1}}}
    instances: {vm: {in: {node-03: 1}}}
services: {shop: {needs: vm}}`;
  expect(new Drill(scenario, [fail("link", HOUR, 300)]).durations("shop")).toEqual([300]);
});

test("VMs survive a short cut if too few hosts are left for Masakari to fence any", () => {
  const drill = metro([fail("link", HOUR, 300)], {
    platform: "openstack\n    recovery: masakari",
    storage: "shared",
  });
  expect([...drill.durations("near"), ...drill.durations("far")]).toEqual([300]);
});

const VSAN = "{vsan: {apart: site, witness: witness-site}}";
const slow = (what, percent) => fail(what, HOUR, HOUR, `{slow: {network: ${percent}%}}`);
const share = (drill, service = "far") =>
  drill.durations(service).reduce((sum, each) => sum + each, 0) / HOUR;

function metro(script, { platform = "vsphere", storage = VSAN, link = "" } = {}) {
  return new Drill(
    `
horizon: 1d
domains:
  site: 2
  witness-site: {}
  array: {count: 2, in: site}
  link: {between: site, ${link}}
  witness-link: {between: [site, witness-site]}
clusters:
  metro:
    platform: ${platform}
    management: none
    diskTimeout: never
    storage: ${storage}
    hosts: {esx: {count: 4, in: site}}
    instances: {a: {in: site-1}, b: {in: site-2}}
services: {near: {needs: a}, far: {needs: b}}`,
    script,
  );
}

// Writes need 5 % of the link, so they stall for 1 - speed / 5 % of the time.
ciTest.each([
  ["vsphere", VSAN],
  ["openstack", "{ceph: {apart: site, witness: witness-site}}"],
  ["vsphere", "{mirrored: {arrays: array, witness: witness-site}}"],
])("a slow link stalls %s with %s in proportion to its shortfall", (platform, storage) => {
  for (const [percent, expected] of [
    [1, 0.8],
    [4, 0.2],
    [10, 0],
  ]) {
    const drill = metro([slow("link", percent)], { platform, storage });
    expect(share(drill)).toBeCloseTo(expected, 2);
    expect(share(drill, "near")).toBeCloseTo(expected, 2);
    for (const { causes } of drill.outages("far")) expect(causes).toEqual(["link"]);
  }
});

test("a single array stalls only for the VMs across the link", () => {
  const drill = metro([slow("link", 1)], { storage: "array-1" });
  expect(share(drill)).toBeCloseTo(0.8, 2);
  expect(share(drill, "near")).toBe(0);
});

ciTest("a link whose own failures slow it does not partition the sites", () => {
  const drill = metro([fail("link", HOUR, HOUR)], {
    link: "failures: {cut: {mtbf: 1y, repair: 1h, effect: {slow: {network: 2%}}}}",
  });
  expect(share(drill)).toBeCloseTo(0.6, 2);
});

test("no write waits for a link to the witness, or for one of two parallel links", () => {
  expect(share(metro([slow("witness-link", 1)]))).toBe(0);
  expect(share(metro([slow("link-1", 1)], { link: "count: 2" }))).toBe(0);
});

test("the stalls end when the other site is lost", () => {
  expect(share(metro([slow("link", 1), fail("site-2", 1.5 * HOUR, HOUR)]), "near")).toBeCloseTo(0.4, 2);
});
