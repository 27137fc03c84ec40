import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { siteCapacity, unequalCapacityWarnings } from "../../../src/warnings/unequal-capacity.ts";

function site(platform, count, more = "", vms = "3") {
  const text = `clusters:
  prod: {platform: ${platform}, hosts: {host: {count: ${count}, cpu: 32, memory: 512GiB${more}}}, instances: {vm: ${vms}}}`;
  return siteCapacity(compile(parseScenario(text, "site.yaml")));
}

const LARGE = "{count: 3, memory: 400GiB}";
const figuresOf = (...designs) => unequalCapacityWarnings(designs).map((warning) => warning?.figures);

test("OpenStack's three controllers leave 15 of 18 hosts", () => {
  expect(figuresOf(site("vsphere", 18), site("openstack", 18))).toEqual([
    undefined,
    {
      reason: "control plane",
      resource: "CPU",
      shortfall: expect.closeTo(3 / 18),
      hosts: 18,
      usable_hosts: 15,
    },
  ]);
});

test("a reserve on each host counts from 5 %", () => {
  const reserving = (memory) => site("vsphere", 4, `, reserved: {memory: ${memory}GiB}`, LARGE);
  expect(figuresOf(reserving(64), reserving(16), site("vsphere", 4))).toMatchObject([
    { reason: "overhead", resource: "memory", shortfall: 1 / 8 },
    undefined,
    undefined,
  ]);
});

test.each([
  ["little", "3", undefined],
  ["over half the memory", LARGE, "overhead"],
  ["more vCPUs than cores", "{count: 15, cpu: 8}", "overhead"],
])("a reserve gets the right warning if the VMs need %s", (_, vms, reason) => {
  const reserving = site("vsphere", 4, ", reserved: {cpu: 4}", vms);
  expect(figuresOf(reserving, site("vsphere", 4, "", vms))[0]?.reason).toBe(reason);
});

test("added controllers are not blamed for a reserve", () => {
  const crowded = "{count: 30, memory: 200GiB}";
  const designs = [site("vsphere", 18, "", crowded), site("openstack", 21, ", reserved: {cpu: 3}", crowded)];
  expect(figuresOf(...designs)[1]).toMatchObject({ reason: "overhead", shortfall: expect.closeTo(3 / 32) });
});

test.each([
  ["fewer hosts", site("vsphere", 12), site("vsphere", 18)],
  ["three more hosts for the controllers", site("vsphere", 18), site("openstack", 21)],
  ["the same controllers", site("openstack", 18), site("openstack", 24)],
  ["a stored run without its capacity", undefined, site("openstack", 18)],
])("designs with %s get no warning", (_, a, b) => {
  expect(figuresOf(a, b)).toEqual([undefined, undefined]);
});

test("one more host does not make up for three controllers", () => {
  expect(figuresOf(site("vsphere", 18), site("openstack", 19))[1].shortfall).toBeCloseTo(2 / 18);
});
