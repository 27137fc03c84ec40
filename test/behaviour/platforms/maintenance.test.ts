/**
 * Tests what each platform waits for between two hosts of a maintenance rollout. The cluster has six hosts,
 * volumes tolerate the loss of two, and a host's replicas take two hours to resynchronize after it returns.
 * Sources:
 * - harvester package/upgrade/upgrade_node.sh (wait_longhorn_engines: every attached volume is healthy).
 * - rook design/ceph/ceph-managed-disruptionbudgets.md (no other failure domain is drained while placement
 *   groups are not clean).
 * - Red Hat OpenStack Platform 16.1, "Rebooting a Ceph Storage cluster" (all placement groups are
 *   active+clean before the next host).
 * - vSAN 6.5 GUID-73493C3C (ensure accessibility).
 */
import { describe, expect, it } from "vitest";
import { crashing, type Fragment, vms } from "../timelines/scenario-builders.ts";
import { DAY, type TestTimeline } from "../timelines/test-timeline.ts";
import { PATCHES, runOn, T } from "./platform-timeline.ts";

const HOUR = 3600;

function patched(
  platform: string,
  storage: Fragment,
  hosts: Fragment = { a: { count: 6 } },
  more: Fragment = {},
): TestTimeline {
  return runOn(platform, {
    hosts,
    instances: { vm: vms(6, { disk: "10GB" }) },
    storage,
    spare: 0,
    management: "management",
    services: { management: { needs: "beside" } },
    changes: { patches: PATCHES },
    policies: { store: { resync: "2h", rebuildAfter: "never" } },
    ...more,
  });
}

/** Returns the seconds between each host's return and the start of maintenance on the next host. */
function waits(timeline: TestTimeline): number[] {
  const begun = timeline.times(/^maintenance/);
  const back = timeline.times(/ back$/);
  return begun.slice(1).map((time, i) => time - back[i]);
}

describe("the next host waits until all replicas are current", () => {
  it.each([
    ["harvester", { longhorn: { copies: 3 } }],
    ["kubevirt", { ceph: { copies: 5 } }],
    ["kubermatic", { ceph: { copies: 5 } }],
    ["openshift", { ceph: { copies: 5 } }],
    ["bare-metal", { ceph: { copies: 5 } }],
    ["openstack", { ceph: { copies: 5 } }],
    ["nutanix", { aos: { copies: 3 } }],
  ])("on %s", (platform, storage) => {
    const delays = waits(patched(platform, storage));
    expect(delays).toHaveLength(5);
    for (const wait of delays) expect(wait).toBeCloseTo(2 * HOUR, 3);
  });
});

describe("the next host follows immediately if volumes stay available without it", () => {
  it.each([
    ["vsphere", { vsan: { copies: 3 } }],
    ["proxmox", { ceph: { copies: 5 } }],
  ])("on %s", (platform, storage) => {
    expect(waits(patched(platform, storage))[0]).toBe(0);
  });
});

describe("Ceph on Kubernetes with three racks of two hosts", () => {
  it("drains a rack's second host immediately, and the next rack only once all replicas are current", () => {
    const timeline = patched(
      "kubevirt",
      { ceph: { apart: "rack" } },
      { a: { count: 6, in: { "rack-1": 2, "rack-2": 2, "rack-3": 2 } } },
      { domains: { rack: { count: 3 } } },
    );
    const [second, third, fourth, fifth, sixth] = waits(timeline);
    expect([second, fourth, sixth]).toEqual([0, 0, 0]);
    for (const wait of [third, fifth]) expect(wait).toBeCloseTo(2 * HOUR, 3);
  });
});

describe("patches that take up to 25 min", () => {
  const rebuilds = (platform: string, storage: string) =>
    patched(platform, { [storage]: {} }, undefined, { policies: {} }).times(/rebuilt/).length;

  it("cause no rebuilds in Ceph, which is configured to wait for the host", () => {
    expect(["kubevirt", "openstack", "proxmox"].map((platform) => rebuilds(platform, "ceph"))).toEqual([
      0, 0, 0,
    ]);
  });

  it("make Longhorn rebuild the host's replicas after 10 min", () => {
    expect(rebuilds("harvester", "longhorn")).toBeGreaterThan(0);
  });
});

describe("Harvester on three servers", () => {
  it("does not start a rollout while a replica on a previously crashed server is still stale", () => {
    // Host b returns just when the rollout is due.
    const timeline = patched(
      "harvester",
      { longhorn: { copies: 3 } },
      { a: { count: 2 }, b: crashing(1, `${T - HOUR}s`, "1h") },
    );
    expect(timeline.times(/^maintenance/)[0]).toBeCloseTo(T + 2 * HOUR, 3);
  });
});

describe("a host that cannot be drained", () => {
  /** Instance groups in which `fixed` can run only on the first host. */
  const stuck = { vm: vms(2), fixed: vms(1, { in: "a" }) };
  const begun = (platform: string) =>
    patched(platform, {}, { a: {}, b: { count: 3 } }, { storage: "shared", instances: stuck, policies: {} })
      .since(T, /^maintenance/, T + DAY)
      .map((line) => line.replace(/^\S+ /, ""));

  it("ends the rollout on vSphere, so the other hosts are not patched", () => {
    expect(begun("vsphere")).toEqual(["maintenance of a-01"]);
  });

  it("is skipped on Proxmox, where the rollout continues", () => {
    expect(begun("proxmox")).toHaveLength(4);
  });
});
