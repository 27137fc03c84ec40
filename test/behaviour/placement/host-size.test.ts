/**
 * Tests that no VM runs on a smaller host. The right answers follow from Nova's recording wider-than-host.
 */
import { expect, test } from "vitest";
import { useImport } from "../../unit/import/imported.ts";
import { rvtools } from "../whatif/vsphere-export.ts";
import { DRAIN, FAIL, hostsAtEnd, replayOf, site, unplacedWarningOf } from "./support.ts";

const { imported } = useImport();

const wide = (b, more) => ({
  overcommit: { cpu: 4 },
  hosts: { a: {}, b: { cpu: 16, ...b } },
  instances: { wide: { cpu: 24, ...more }, web: {} },
});

test.each(["vsphere", "openstack", "proxmox", "nutanix"])("%s keeps a VM off a narrower host", (platform) => {
  const shared = { storage: "shared" };
  expect(hostsAtEnd(site(platform, { ...wide(), ...shared }, DRAIN))["wide-1"]).not.toBe("b");
  expect(hostsAtEnd(site(platform, { ...wide({ threadsPerCore: 2 }), ...shared }, DRAIN))["wide-1"]).toBe(
    "b",
  );
});

test("a VM without a wide host stays down, and a narrower VM with the same claim restarts", () => {
  const reserved = { cpu: 8 };
  const instances = { wide: { cpu: 24, reserved }, web: { cpu: 8, reserved } };
  for (const order of [instances, { web: instances.web, wide: instances.wide }]) {
    const scenario = site("vsphere", { ...wide(), instances: order }, FAIL);
    expect(hostsAtEnd(scenario)).toEqual({ "web-1": "b" });
    expect(replayOf(scenario)).toContain("have fewer CPU threads than the VM has vCPUs");
  }
});

test("the cores that the platform reserves count as threads", () => {
  expect(hostsAtEnd(site("openstack", wide({ cpu: 24, reserved: { cpu: 2 } }), FAIL))["wide-1"]).toBe("b");
});

test("KubeVirt runs a VM with more vCPUs than its node has threads", () => {
  expect(hostsAtEnd(site("kubevirt", wide(), FAIL))["wide-1"]).toBe("b");
});

test.each([
  ["openstack", undefined],
  ["vsphere", "b"],
])("with overcommitted memory, %s restarts a VM that exceeds the other host on %s", (platform, host) => {
  const cluster = { ...wide({ memory: "64GiB" }, { cpu: 2, memory: "80GiB" }), overcommit: { memory: 2 } };
  expect(hostsAtEnd(site(platform, { ...cluster, overload: "none" }, FAIL))["wide-1"]).toBe(host);
});

test("a scenario that confines a VM to narrow hosts opens, with a warning that names the rule", () => {
  expect(unplacedWarningOf(site("openstack", wide({}, { in: "b" }))).message).toContain(
    "have fewer CPU threads than the VM has vCPUs",
  );
});

test("an import says that it assumes no hyperthreading, if that excludes a host", async () => {
  const estateWith = (hyperthreading) =>
    imported(rvtools({ hosts: [{}, { "# Cores": 16, "HT Active": hyperthreading }], app: { CPUs: 24 } }));
  expect((await estateWith("")).at("gaps.unknown-threads")).toBeDefined();
  expect((await estateWith("True")).at("gaps.unknown-threads")).toBeUndefined();
});

test("an imported container can run on a node with fewer cores", async () => {
  const GIB = 2 ** 30;
  const { model } = await imported({
    "resources.json": [
      ...[32, 8, 8].map((maxcpu, i) => ({ type: "node", node: `pve${i}`, maxcpu, maxmem: 64 * GIB })),
      { type: "lxc", vmid: 100, node: "pve0", status: "running", maxcpu: 24, maxmem: GIB },
    ],
  });
  expect(model.groups[0].minimumHost.threads).toBe(8);
  expect(model.rules).toEqual([]);
});

test("the warning names the rule even if the wide host is merely full", () => {
  const cluster = { ...wide({ memory: "512GiB" }, { memory: "200GiB", on: "b" }), overcommit: { memory: 1 } };
  expect(unplacedWarningOf(site("vsphere", cluster)).message).toContain("fewer CPU threads");
});

test("a replay gives the size as the reason, although a host affinity also excludes the narrow hosts", () => {
  expect(replayOf(site("vsphere", wide({}, { in: "a" }), FAIL))).toContain("fewer CPU threads");
});
