/**
 * A disk of a node's VM stays attached while the VM's hypervisor is down. src/catalog/operations.ts has the
 * source for each platform.
 */
import { expect, test } from "vitest";
import { Drill, HOUR, MINUTE } from "../../support/drill.ts";

const LOSS = "{at: 1h, fail: h-01, for: 6h}";
const TAINT = "{at: 70m, outOfService: node-01, for: 6h}";

/** Returns the outages of a database on the first node. `spare` is the memory that the other hosts have free. */
function outagesOf({ platform = "openstack", recovery = "none", db = "", pods = "", spare = 200 }, script) {
  const text = `
horizon: 1d
clusters:
  cloud:
    platform: ${platform}
    management: none
    recovery: ${recovery}
    storage: shared
    spare: 0
    overcommit: {memory: 1}
    hosts: {h: {count: 3, memory: ${100 + spare}GiB, reserved: {memory: 0B}}}
    instances: {worker: {count: 3, memory: 99GiB, in: {h-01: 1, h-02: 1, h-03: 1}}}
  k8s:
    platform: kubernetes
    management: none
    hosts: {node: {instances: cloud/worker}}
    instances: {db: {kind: StatefulSet, storage: shared, in: {node-01: 1}, ${db}}}
    ${pods}
services: {db: {needs: k8s/db}}`;
  return new Drill(text, script).outages("db");
}

function expectHeld(site, script = [LOSS, TAINT]) {
  const [{ duration, causes }, ...others] = outagesOf(site, script);
  expect(duration).toBeGreaterThan(6 * HOUR);
  expect(duration).toBeLessThan(6.5 * HOUR);
  expect([causes, others]).toEqual([["h-01"], []]);
}

function expectFreed(site, script = [LOSS, TAINT]) {
  const [{ duration }] = outagesOf(site, script);
  expect(duration).toBeLessThan(30 * MINUTE);
}

test.each(["openstack", "vsphere", "proxmox", "kubevirt", "harvester", "nutanix"])(
  "on %s, the out-of-service taint does not free the volume before the host returns",
  (platform) => expectHeld({ platform }),
);

test("deleting the Node and the forced detach do not free it", () => {
  expectHeld({}, [LOSS, "{at: 70m, delete: node-01}"]);
});

test("a host that is cut off holds it too", () => {
  expectHeld({}, ["{at: 1h, fail: h-01, effect: cut-off, for: 6h}", TAINT]);
});

test("a VM that fails on a healthy host frees it", () => {
  expectFreed({}, ["{at: 1h, fail: worker-1, for: 6h}", TAINT]);
});

test("a volume that the guest attaches itself does not wait", () => {
  expectFreed({ db: "needsToAttach: none" });
});

test("an evacuation frees it, but not one that finds no room", () => {
  expectFreed({ recovery: "masakari" });
  expectHeld({ recovery: "masakari", spare: 0 });
});

test("on KubeVirt, fencing frees it even if the VM finds no room", () => {
  expectFreed({ platform: "kubevirt", recovery: "fence-agent", spare: 0 });
});

test("deleting the server frees it, even if its replacement finds no room", () => {
  expectFreed({ pods: "recovery: health-check", spare: 0 }, [LOSS]);
});
