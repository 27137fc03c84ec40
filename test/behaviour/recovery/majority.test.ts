/**
 * Tests recovery after a quorum loses most of its members. If they return soon, the group recovers by itself.
 * Otherwise operators rebuild it from the survivors.
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { durations, simulate } from "../../support/simulate.ts";
import { HOUR, MINUTE } from "./site.ts";

const DAY = 24 * HOUR;

/**
 * Runs `script` on a quorum of three hosts in separate rooms, and returns the outage durations in seconds.
 */
function quorumOutages(script: string, { kind = "etcd", policies = {}, histories = 60 } = {}): number[] {
  const text = `
horizon: 60d
only: script
people: {admins: {response: 0s}}
domains: {room: {count: 3, failures: none}, switch: {count: 3, in: room, start: 0s, failures: none}}
clusters: {prod: {platform: plain, hosts: {host: {count: 3, in: room, needs: switch}}}}
services: {api: {quorum: {${kind}: prod}}}
script: [${script}]`;
  return durations(simulate(text, histories, { checked: true, policies: { quorum: policies } }));
}

const median = (values: readonly number[]) => [...values].sort((a, b) => a - b)[values.length >> 1];

describe("when two of three rooms are down for ten days", () => {
  const gone = "{at: 10d, fail: [room-1, room-2], for: 10d}";

  it("operators rebuild the group on the survivor within a day", () => {
    const outages = quorumOutages(gone);
    expect(outages).toHaveLength(60);
    expect(Math.min(...outages)).toBeGreaterThan(HOUR);
    expect(Math.max(...outages)).toBeLessThan(DAY);
    // The decision takes 1 to 4 h, and the rebuild a median of 1 h.
    expect(median(outages)).toBeGreaterThan(2.5 * HOUR);
    expect(median(outages)).toBeLessThan(4.5 * HOUR);
  });

  it("operators wait before they rebuild if the disks survive, but not if the disks are destroyed", () => {
    const policies = { patience: "2h", restore: "1h", settle: "0s" };
    expect(quorumOutages(gone, { policies, histories: 1 })[0]).toBeCloseTo(3 * HOUR, -1);
    const destroyed = "{at: 10d, fail: [host-01, host-02], for: 10d, effect: destroyed}";
    expect(quorumOutages(destroyed, { policies, histories: 1 })[0]).toBeCloseTo(HOUR, -1);
  });

  it("the survivor is a single point of failure until the other members have rejoined", () => {
    const policies = { patience: "2h", restore: "1h", settle: "0s", replacement: "4h" };
    const outageMinutes = (at: string) =>
      quorumOutages(`${gone}, {at: ${at}, fail: room-3, for: 10m}`, { policies, histories: 1 }).map(
        (duration) => Math.round(duration / MINUTE),
      );
    expect(outageMinutes("15d")).toEqual([180, 10]);
    expect(outageMinutes("483h")).toEqual([180, 10]);
    // At 20 d 5 h the others have rejoined, so the failure costs only a follower or one election.
    expect(outageMinutes("485h")[1] ?? 0).toBe(0);
  });
});

describe("when the other members return to a rebuilt group too briefly to rejoin", () => {
  it("the survivor keeps serving alone, also after a reboot", () => {
    const policies = { patience: "2h", restore: "1h", settle: "0s", replacement: "4h" };
    const script =
      "{at: 10d, fail: [room-1, room-2], for: 10d}, {at: 481h, fail: [room-1, room-2], for: 10d}, {at: 25d, fail: room-3, for: 10m}";
    const outages = quorumOutages(script, { policies, histories: 1 });
    expect(outages.map((duration) => Math.round(duration / MINUTE))).toEqual([180, 10]);
  });
});

describe("operators do not rebuild a group", () => {
  const policies = { patience: "2h", restore: "10h", settle: "0s" };

  it("whose majority returns before their decision or during the rebuild", () => {
    expect(median(quorumOutages("{at: 10d, fail: [room-1, room-2], for: 1h}", { policies }))).toBeCloseTo(
      HOUR,
      -1,
    );
    expect(median(quorumOutages("{at: 10d, fail: [room-1, room-2], for: 5h}", { policies }))).toBeCloseTo(
      5 * HOUR,
      -1,
    );
  });

  it("whose members are running and only unreachable", () => {
    const outages = quorumOutages("{at: 10d, fail: [switch-1, switch-2], for: 10d}", {
      policies,
      histories: 5,
    });
    expect(median(outages)).toBeCloseTo(10 * DAY, -1);
  });
});

describe("when all members lose power at once", () => {
  it("the group is not rebuilt without a survivor, and resumes with its old membership", () => {
    const policies = { patience: "1h", restore: "1h", settle: "0s", replacement: "4h" };
    const script = "{at: 10d, fail: [room-1, room-2, room-3], for: 10h}, {at: 11d, fail: room-3, for: 1h}";
    const [blackout, ...later] = quorumOutages(script, { policies, histories: 1 });
    expect(blackout / HOUR).toBeCloseTo(10, 2);
    // In the later failure two of three members remain, which may have to elect a leader.
    expect(Math.max(0, ...later)).toBeLessThan(MINUTE);
    // If only one member returns, operators start waiting for the others at that moment.
    const oneReturns =
      "{at: 10d, fail: [room-1, room-2, room-3], for: 10h}, {at: 10d, fail: [host-02, host-03], for: 10d}";
    expect(quorumOutages(oneReturns, { policies, histories: 1 })[0] / HOUR).toBeCloseTo(12, 2);
  });

  it("etcd recovers with the second member to return, and Galera with the last", () => {
    const policies = { settle: "0s" };
    const script =
      "{at: 10d, fail: room-1, for: 10m}, {at: 10d, fail: room-2, for: 20m}, {at: 10d, fail: room-3, for: 30m}";
    expect(median(quorumOutages(script, { policies }))).toBeCloseTo(20 * MINUTE, -1);
    expect(median(quorumOutages(script, { kind: "galera", policies }))).toBeCloseTo(30 * MINUTE, -1.5);
    // In a later failure one member keeps running and knows that it is current, so a second member suffices.
    const later = "{at: 20d, fail: room-1, for: 10m}, {at: 20d, fail: room-2, for: 20m}";
    const [, again] = quorumOutages(`${script}, ${later}`, { kind: "galera", policies, histories: 1 });
    expect(again).toBeCloseTo(10 * MINUTE, -1.5);
  });

  it("operators restart Galera without a member that stays down", () => {
    const script = "{at: 10d, fail: [room-1, room-2], for: 10m}, {at: 10d, fail: room-3, for: 10d}";
    const outages = quorumOutages(script, { kind: "galera" });
    expect(median(outages)).toBeGreaterThan(HOUR);
    expect(median(outages)).toBeLessThan(5 * HOUR);
  });

  it("Galera distributions without automatic bootstrap need one, which starts as soon as all members are back", () => {
    const long = quorumOutages("{at: 10d, fail: [room-1, room-2, room-3], for: 10h}", {
      kind: "galera-kolla",
    });
    expect(Math.min(...long)).toBeGreaterThan(10 * HOUR + 10 * MINUTE);
    expect(Math.max(...long)).toBeLessThan(11 * HOUR + MINUTE);
    const short = quorumOutages("{at: 10d, fail: [room-1, room-2, room-3], for: 10m}", {
      kind: "galera-bitnami",
    });
    expect(Math.min(...short)).toBeGreaterThan(20 * MINUTE);
    expect(Math.max(...short)).toBeLessThan(71 * MINUTE);
  });
});

/** The failed room holds most hosts, quorum members and controllers. The shared storage is unaffected. */
describe("when the site with the majority is down for ten days", () => {
  const runSiteLoss = (
    platform: string,
    cluster = "",
    hosts = "host: {count: 7, in: {room-1: 5, room-2: 2}}",
  ) =>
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

  ciTest("vSphere HA needs no majority and restarts everything in the other room", () => {
    expect(Math.max(...durations(runSiteLoss("vsphere")))).toBeLessThan(3 * MINUTE);
  });

  it.each([
    // The platform's own quorum is rebuilt first, after a decision of 1 to 4 h. The platform's usual recovery
    // follows.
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
  ])(
    "%s %s restarts everything in the other room after operators have rebuilt its control plane",
    (platform, cluster, hosts) => {
      const outages = durations(runSiteLoss(platform, cluster, hosts));
      expect(outages).toHaveLength(40);
      expect(Math.min(...outages)).toBeGreaterThan(HOUR);
      expect(median(outages)).toBeGreaterThan(2 * HOUR);
      expect(median(outages)).toBeLessThan(9 * HOUR);
      expect(Math.max(...outages)).toBeLessThan(5 * DAY);
    },
  );

  ciTest("Nutanix leaves restarts to operators while most hosts are down", () => {
    const outages = durations(runSiteLoss("nutanix"));
    expect(median(outages)).toBeGreaterThan(30 * MINUTE);
    expect(median(outages)).toBeLessThan(3 * HOUR);
  });
});
