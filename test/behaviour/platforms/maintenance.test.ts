/**
 * What each platform waits for between two hosts of a round of maintenance. Six hosts; volumes that could do without two of
 * them; what a host held is current again two hours after it is back. Sources: harvester package/upgrade/upgrade_node.sh
 * (wait_longhorn_engines: every attached volume healthy), rook design/ceph/ceph-managed-disruptionbudgets.md (no other
 * failure domain is drained while placement groups are not clean), Red Hat OpenStack Platform 16.1, "Rebooting a Ceph
 * Storage cluster" (all placement groups active+clean before the next), vSAN 6.5 GUID-73493C3C (ensure accessibility).
 */
import { describe, expect, it } from "vitest";
import { DAY, type History } from "../timelines/history.ts";
import { crashing, type Part, vms } from "../timelines/story.ts";
import { PATCHES, T, tellOn } from "./platform-story.ts";

const HOUR = 3600;

function patched(
  platform: string,
  storage: Part,
  hosts: Part = { a: { count: 6 } },
  more: Part = {},
): History {
  return tellOn(platform, {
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

/** From the return of each host but the last to the beginning with the next, s. */
function waits(history: History): number[] {
  const begun = history.times(/^maintenance/);
  const back = history.times(/ back$/);
  return begun.slice(1).map((time, i) => time - back[i]);
}

describe("the next host waits until all copies are current", () => {
  it.each([
    ["harvester", { longhorn: { copies: 3 } }],
    ["kubevirt", { ceph: { copies: 5 } }],
    ["kubermatic", { ceph: { copies: 5 } }],
    ["openshift", { ceph: { copies: 5 } }],
    ["bare-metal", { ceph: { copies: 5 } }],
    ["openstack", { ceph: { copies: 5 } }],
    ["nutanix", { aos: { copies: 3 } }],
  ])("%s", (platform, storage) => {
    const all = waits(patched(platform, storage));
    expect(all).toHaveLength(5);
    for (const wait of all) expect(wait).toBeCloseTo(2 * HOUR, 3);
  });
});

describe("the next host follows at once, as volumes are available without it", () => {
  it.each([
    ["vsphere", { vsan: { copies: 3 } }],
    ["proxmox", { ceph: { copies: 5 } }],
  ])("%s", (platform, storage) => {
    expect(waits(patched(platform, storage))[0]).toBe(0);
  });
});

describe("Ceph on Kubernetes in two hosts of each of three racks", () => {
  it("lets the second of a rack be drained at once, and no other rack before all is clean", () => {
    const history = patched(
      "kubevirt",
      { ceph: { apart: "rack" } },
      { a: { count: 6, in: { "rack-1": 2, "rack-2": 2, "rack-3": 2 } } },
      { domains: { rack: { count: 3 } } },
    );
    const [second, third, fourth, fifth, sixth] = waits(history);
    expect([second, fourth, sixth]).toEqual([0, 0, 0]);
    for (const wait of [third, fifth]) expect(wait).toBeCloseTo(2 * HOUR, 3);
  });
});

describe("patches that take up to 25 min", () => {
  const rebuilds = (platform: string, storage: string) =>
    patched(platform, { [storage]: {} }, undefined, { policies: {} }).times(/rebuilt/).length;

  it("set nothing off in Ceph, which is told to wait for the host", () => {
    expect(["kubevirt", "openstack", "proxmox"].map((platform) => rebuilds(platform, "ceph"))).toEqual([
      0, 0, 0,
    ]);
  });

  it("make Longhorn rebuild what a host held after 10 min", () => {
    expect(rebuilds("harvester", "longhorn")).toBeGreaterThan(0);
  });
});

describe("Harvester on three servers", () => {
  it("does not begin while a volume lacks the copy on a server that crashed before", () => {
    // It is back when the round is due.
    const history = patched(
      "harvester",
      { longhorn: { copies: 3 } },
      { a: { count: 2 }, b: crashing(1, `${T - HOUR}s`, "1h") },
    );
    expect(history.times(/^maintenance/)[0]).toBeCloseTo(T + 2 * HOUR, 3);
  });
});

describe("a host of a vSphere round that cannot be emptied", () => {
  /** Nothing but the first host takes this one. */
  const stuck = { vm: vms(2), fixed: vms(1, { in: "a" }) };
  const begun = (platform: string) =>
    patched(platform, {}, { a: {}, b: { count: 3 } }, { storage: "shared", instances: stuck, policies: {} })
      .since(T, /^maintenance/, T + DAY)
      .map((line) => line.replace(/^\S+ /, ""));

  it("ends the round: the others stay as they are until the next one", () => {
    expect(begun("vsphere")).toEqual(["maintenance of a-01"]);
  });

  it("is left out elsewhere, and the round goes on", () => {
    expect(begun("proxmox")).toHaveLength(4);
  });
});
