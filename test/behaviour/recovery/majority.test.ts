/** Most voters are gone. They come back by themselves if they come soon; otherwise people rebuild the group on what is left. */
import { describe, expect, it } from "vitest";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE } from "./site.ts";

const DAY = 24 * HOUR;

/** Three voters, each in a room. */
function voters(script: string, { kind = "etcd", policies = {}, histories = 60 } = {}): number[] {
  const text = `
horizon: 60d
only: script
domains: {room: {count: 3, failures: none}, switch: {count: 3, in: room, start: 0s, failures: none}}
clusters: {prod: {platform: plain, hosts: {host: {count: 3, in: room, needs: switch}}}}
services: {api: {quorum: {${kind}: prod}}}
script: [${script}]`;
  return durations(simulate(text, histories, { checked: true, policies: { quorum: policies } }));
}

const median = (all: readonly number[]) => [...all].sort((a, b) => a - b)[all.length >> 1];

describe("two of three rooms are gone for ten days", () => {
  const gone = "{at: 10d, fail: [room-1, room-2], for: 10d}";

  it("and the group is back within a day: decided upon and rebuilt on the survivor", () => {
    const all = voters(gone);
    expect(all).toHaveLength(60);
    expect(Math.min(...all)).toBeGreaterThan(HOUR);
    expect(Math.max(...all)).toBeLessThan(DAY);
    // Deciding takes 1 to 4 h, rebuilding a median of one.
    expect(median(all)).toBeGreaterThan(2.5 * HOUR);
    expect(median(all)).toBeLessThan(4.5 * HOUR);
  });

  it("whether their disks survive or not: then nobody waits", () => {
    const policies = { patience: "2h", restore: "1h", settle: "0s" };
    expect(voters(gone, { policies, histories: 1 })[0]).toBeCloseTo(3 * HOUR, -1);
    const destroyed = "{at: 10d, fail: [host-01, host-02], for: 10d, effect: destroyed}";
    expect(voters(destroyed, { policies, histories: 1 })[0]).toBeCloseTo(HOUR, -1);
  });

  it("and the survivor then is all there is, until the others have joined anew", () => {
    const policies = { patience: "2h", restore: "1h", settle: "0s", replacement: "4h" };
    const lone = (at: string) =>
      voters(`${gone}, {at: ${at}, fail: room-3, for: 10m}`, { policies, histories: 1 }).map((one) =>
        Math.round(one / MINUTE),
      );
    expect(lone("15d")).toEqual([180, 10]);
    expect(lone("483h")).toEqual([180, 10]);
    // Twenty days and five hours: one follower less, or one election.
    expect(lone("485h")[1] ?? 0).toBe(0);
  });
});

describe("the group was rebuilt on one, and the others are back for less time than they take to join", () => {
  it("so it goes on alone, and after a reboot again", () => {
    const policies = { patience: "2h", restore: "1h", settle: "0s", replacement: "4h" };
    const script =
      "{at: 10d, fail: [room-1, room-2], for: 10d}, {at: 481h, fail: [room-1, room-2], for: 10d}, {at: 25d, fail: room-3, for: 10m}";
    const all = voters(script, { policies, histories: 1 });
    expect(all.map((one) => Math.round(one / MINUTE))).toEqual([180, 10]);
  });
});

describe("people do not rebuild", () => {
  const policies = { patience: "2h", restore: "10h", settle: "0s" };

  it("what is back before they have given it up, or while they are at it", () => {
    expect(median(voters("{at: 10d, fail: [room-1, room-2], for: 1h}", { policies }))).toBeCloseTo(HOUR, -1);
    expect(median(voters("{at: 10d, fail: [room-1, room-2], for: 5h}", { policies }))).toBeCloseTo(
      5 * HOUR,
      -1,
    );
  });

  it("what runs and is only out of reach", () => {
    const all = voters("{at: 10d, fail: [switch-1, switch-2], for: 10d}", { policies, histories: 5 });
    expect(median(all)).toBeCloseTo(10 * DAY, -1);
  });
});

describe("all voters lose power at once", () => {
  it("nobody rebuilds a group of which nothing is left: it begins again as it was", () => {
    const policies = { patience: "1h", restore: "1h", settle: "0s", replacement: "4h" };
    const script = "{at: 10d, fail: [room-1, room-2, room-3], for: 10h}, {at: 11d, fail: room-3, for: 1h}";
    const [dark, ...later] = voters(script, { policies, histories: 1 });
    expect(dark / HOUR).toBeCloseTo(10, 2);
    // Two of three are left, which may have to elect a leader.
    expect(Math.max(0, ...later)).toBeLessThan(MINUTE);
    // If only one returns, its people wait for the others from then on.
    const one =
      "{at: 10d, fail: [room-1, room-2, room-3], for: 10h}, {at: 10d, fail: [host-02, host-03], for: 10d}";
    expect(voters(one, { policies, histories: 1 })[0] / HOUR).toBeCloseTo(12, 2);
  });

  it("etcd is back with the second, Galera with the last", () => {
    const policies = { settle: "0s" };
    const script =
      "{at: 10d, fail: room-1, for: 10m}, {at: 10d, fail: room-2, for: 20m}, {at: 10d, fail: room-3, for: 30m}";
    expect(median(voters(script, { policies }))).toBeCloseTo(20 * MINUTE, -1);
    expect(median(voters(script, { kind: "galera", policies }))).toBeCloseTo(30 * MINUTE, -1.5);
    // Later one goes on, which knows that it was the last: the second is enough.
    const later = "{at: 20d, fail: room-1, for: 10m}, {at: 20d, fail: room-2, for: 20m}";
    const [, again] = voters(`${script}, ${later}`, { kind: "galera", policies, histories: 1 });
    expect(again).toBeCloseTo(10 * MINUTE, -1.5);
  });

  it("Galera does not wait for one that stays away: people begin without it", () => {
    const script = "{at: 10d, fail: [room-1, room-2], for: 10m}, {at: 10d, fail: room-3, for: 10d}";
    const all = voters(script, { kind: "galera" });
    expect(median(all)).toBeGreaterThan(HOUR);
    expect(median(all)).toBeLessThan(5 * HOUR);
  });

  it("packaged so that it never does, Galera waits for people, who have long been there after ten hours", () => {
    const long = voters("{at: 10d, fail: [room-1, room-2, room-3], for: 10h}", { kind: "galera-kolla" });
    expect(Math.min(...long)).toBeGreaterThan(10 * HOUR + 10 * MINUTE);
    expect(Math.max(...long)).toBeLessThan(11 * HOUR + MINUTE);
    const short = voters("{at: 10d, fail: [room-1, room-2, room-3], for: 10m}", { kind: "galera-bitnami" });
    expect(Math.min(...short)).toBeGreaterThan(HOUR);
    expect(Math.max(...short)).toBeLessThan(5 * HOUR + MINUTE);
  });
});

/** A room with most hosts, most voters and most controllers is away for ten days; disks are in the other. */
describe("a site with the majority is away for ten days", () => {
  const away = (platform: string, cluster = "", hosts = "host: {count: 7, in: {room-1: 5, room-2: 2}}") =>
    simulate(
      `
horizon: 60d
only: script
domains: {room: {count: 2, failures: none}}
clusters:
  prod:
    platform: ${platform}
    storage: shared
    ${cluster}
    hosts: {${hosts}}
    instances: {voter: {count: 3, cpu: 4, memory: 16GB, start: 60s, failures: none, spread: host}}
services: {api: {quorum: {etcd: voter}}}
script: [{at: 10d, fail: room-1, for: 10d}]`,
      40,
      { checked: true },
    );
  const CONTROLLERS =
    "controller: {count: 3, in: {room-1: 2, room-2: 1}}, host: {count: 5, in: {room-1: 3, room-2: 2}}";

  it("vSphere HA needs no majority: it starts all in the other room", () => {
    expect(Math.max(...durations(away("vsphere")))).toBeLessThan(3 * MINUTE);
  });

  it.each([
    // Its platform's own voters are rebuilt first, after 1 to 4 h and what that takes; then what each platform does.
    ["openstack", "", CONTROLLERS],
    ["openstack", "recovery: people", CONTROLLERS],
    ["openstack", "recovery: masakari", CONTROLLERS],
    ["kubevirt", "", CONTROLLERS],
    ["kubevirt", "recovery: people", CONTROLLERS],
    ["kubevirt", "recovery: self-remediation", CONTROLLERS],
    ["openshift", "", CONTROLLERS],
    ["kubermatic", "", CONTROLLERS],
    ["harvester", "", CONTROLLERS],
    ["bare-metal", "", CONTROLLERS],
    ["proxmox", "", undefined],
  ])("%s %s: people rebuild the platform, and then all starts there", (platform, cluster, hosts) => {
    const all = durations(away(platform, cluster, hosts));
    expect(all).toHaveLength(40);
    expect(Math.min(...all)).toBeGreaterThan(HOUR);
    expect(median(all)).toBeGreaterThan(2 * HOUR);
    expect(median(all)).toBeLessThan(9 * HOUR);
    expect(Math.max(...all)).toBeLessThan(5 * DAY);
  });

  it("Nutanix gives nothing up while most hosts are away, but people do", () => {
    const all = durations(away("nutanix"));
    expect(median(all)).toBeGreaterThan(30 * MINUTE);
    expect(median(all)).toBeLessThan(3 * HOUR);
  });
});
