/**
 * Timelines of Proxmox VE, checked against the timings in its sources:
 * - The watchdog resets a host that runs HA guests after 60 s without quorum (pve-docs/ha-manager.adoc).
 * - A host renews its lock every 10 s, the lock expires after 120 s (pve-cluster, pmxcfs/memdb.c
 *   CFS_LOCK_TIMEOUT), and the manager requests it every 10 s. That makes 110 to 130 s, which exceeds the
 *   fence_delay of 60 s (pve-ha-manager NodeStatus.pm).
 * - The manager and then the new host's agent each act every 10 s, which adds 0 to 20 s. QEMU starts in 2 to
 *   5 s (assumption).
 * - A new master gives unseen hosts another 60 s (NodeStatus.pm fence_delay), which adds 60 to 80 s.
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { crashing, failure, vms } from "../timelines/scenario-builders.ts";
import { expectMeanOutage } from "./mean-outage.ts";
import { expectTimeline, type PlatformSetup, runOn, T } from "./platform-timeline.ts";

/**
 * Runs a Proxmox cluster whose corosync quorum consists of the hosts in `voters`. The first host is the
 * leader.
 */
const run = ({ voters = ["prod"], ...overrides }: PlatformSetup & { readonly voters?: readonly string[] }) =>
  runOn("proxmox", {
    management: "quorate",
    services: { quorate: { quorum: { corosync: voters } } },
    policies: { recovery: { operator: "1h" } },
    ...overrides,
  });

/** The bounds, in seconds, from a host's death until its guests start elsewhere. */
const RECOVERED = [110, 130 + 20] as const;
const UP = [2 + 60, 5 + 60] as const;
const RUNS = [RECOVERED[0] + UP[0], RECOVERED[1] + UP[1]] as const;
/** The bounds, in seconds, from the return of the quorum until guests start. */
const BACK = [60, 80] as const;

describe("when a host dies", () => {
  const dying = (repair: string) => ({ z: { count: 2 }, a: crashing(1, "10d", repair) });
  const ONE_PER_HOST = { vm: vms(3) };

  it("the other hosts take its lock after two minutes and start its guests", () => {
    const timeline = run({ hosts: dying("1h"), instances: ONE_PER_HOST });
    expectTimeline(timeline, /vm-\d |declared|a-01 (down|back)|quorate/, [
      [0, 0, "a-01 down"],
      [0, 0, "vm-3 unavailable"],
      [0, 0, "vm-3 lost"],
      [...RECOVERED, "a-01 declared dead"],
      [...RECOVERED, "vm-3 starts on z-01"],
      [...RUNS, "vm-3 runs"],
      [...RUNS, "vm-3 available"],
      [3600, 3600, "a-01 back"],
    ]);
  });

  it("its guests start in place if it returns before its lock expires", () => {
    const timeline = run({ hosts: dying("90s"), instances: ONE_PER_HOST });
    expectTimeline(timeline, /vm-3 (starts|runs)|declared/, [
      [90, 90, "vm-3 starts on z-01".replace("z-01", "a-01")],
      [150, 150, "vm-3 runs"],
    ]);
  });

  it("a new master waits another 60 s before it requests the lock, if the host was the master", () => {
    const hosts = { a: crashing(1, "10d", "1h"), z: { count: 2 } };
    const timeline = run({ hosts });
    const [up] = timeline.times(/quorate up/);
    expect(up - T).toBeLessThan(3);
    expectTimeline(timeline, /vm-1 (starts|runs)/, [
      [BACK[0] + RECOVERED[0], 3 + BACK[1] + RECOVERED[1], "vm-1 starts on z-02"],
      [BACK[0] + RUNS[0], 3 + BACK[1] + RUNS[1], "vm-1 runs"],
    ]);
  });

  it("a guest whose anti-affinity excludes all other hosts waits for the host", () => {
    const timeline = run({
      hosts: dying("1h"),
      instances: { vm: vms(3, { apart: "host" }) },
    });
    expectTimeline(timeline, /vm-3 (stranded|starts|runs)/, [
      [...RECOVERED, "vm-3 stranded"],
      [3600, 3600, "vm-3 starts on a-01"],
      [3600 + UP[0], 3600 + UP[1], "vm-3 runs"],
    ]);
  });

  it("guests that the HA manager does not manage wait for the host and for an operator", () => {
    const timeline = run({ hosts: dying("1h"), instances: ONE_PER_HOST, recovery: "none" });
    expectTimeline(timeline, /vm-3 (starts|runs)|declared/, [
      [3600, 3600, "vm-3 starts on a-01"],
      [3600 + UP[0], 3600 + UP[1], "vm-3 runs"],
    ]);
  });
});

describe("when a running host is cut off", () => {
  const domains = { switch: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { z: { count: 2 }, a: { in: "switch" } };
  const instances = { vm: vms(3) };

  it("it resets itself after 60 s, before other hosts start its guests", () => {
    expectTimeline(run({ domains, hosts, instances }), /vm-3 |declared|a-01 (down|back)/, [
      [0, 0, "vm-3 unavailable"],
      [60, 60, "a-01 down"],
      [60, 60, "vm-3 lost"],
      [...RECOVERED, "a-01 declared dead"],
      [...RECOVERED, "vm-3 starts on z-01"],
      [...RUNS, "vm-3 runs"],
      [...RUNS, "vm-3 available"],
      [660, 660, "a-01 back"],
    ]);
  });

  it("nothing is restarted if it reconnects within a minute", () => {
    const short = { switch: { failures: { cut: failure("10d", "55s") } } };
    expectTimeline(run({ domains: short, hosts, instances }), /vm-3 |declared|a-01 (down|back)/, [
      [0, 0, "vm-3 unavailable"],
      [55, 55, "vm-3 available"],
    ]);
  });

  it("it is not reset if it runs no HA guest", () => {
    const timeline = run({ domains, hosts, instances, recovery: "none" });
    expectTimeline(timeline, /vm-3 |declared|a-01 (down|back)/, [
      [0, 0, "vm-3 unavailable"],
      [3600, 3600, "vm-3 available"],
    ]);
  });
});

describe("when a rack is lost", () => {
  const domains = { rack: { failures: { cut: failure("10d", "1h") } } };

  it("the majority outside the rack starts its guests", () => {
    const hosts = { z: { count: 3 }, a: { count: 2, in: "rack" } };
    const timeline = run({ domains, hosts, instances: { vm: vms(5) } });
    const starts = timeline.times(/starts on z/).map((time) => time - T);
    expect(starts).toHaveLength(2);
    for (const start of starts) {
      expect(start).toBeGreaterThanOrEqual(RECOVERED[0]);
      expect(start).toBeLessThanOrEqual(RECOVERED[1]);
    }
  });

  it("the remaining hosts reset themselves and wait for the majority if the quorum is lost too", () => {
    const hosts = { z: { count: 2 }, a: { count: 3, in: "rack" } };
    const timeline = run({ domains, hosts, instances: { vm: vms(5) } });
    // All five members are back after an hour without power and ten minutes of booting.
    const again = 3600 + 600;
    expectTimeline(timeline, /^z-\d+ (down|back)|quorate|vm-1 (lost|starts|runs)/, [
      [0, 0, "quorate down"],
      [60, 60, "z-01 down"],
      [60, 60, "vm-1 lost"],
      [60, 60, "z-02 down"],
      [660, 660, "z-01 back"],
      [660, 660, "z-02 back"],
      [again, again + 3, "quorate up"],
      [again + BACK[0], again + 3 + BACK[1], "vm-1 starts on z-01"],
      [again + BACK[0] + UP[0], again + 3 + BACK[1] + UP[1], "vm-1 runs"],
    ]);
  });

  it("guests keep running despite the lost quorum if the HA manager manages none of them", () => {
    const hosts = { z: { count: 2 }, a: { count: 3, in: "rack" } };
    const timeline = run({ domains, hosts, instances: { vm: vms(5) }, recovery: "none" });
    expect(timeline.since(T, /^z-\d+ down|^vm-[12] /)).toEqual([]);
  });
});

describe("when one of two hosts dies", () => {
  const hosts = { z: {}, a: crashing(1, "10d", "1h") };

  it("the other resets itself without a third vote", () => {
    const timeline = run({ hosts });
    expectTimeline(timeline, /^z-01|quorate|vm-1 (lost|starts)/, [
      [0, 0, "quorate down"],
      [60, 60, "z-01 down"],
      [60, 60, "vm-1 lost"],
      [660, 660, "z-01 back"],
      [3600, 3603, "quorate up"],
      [3600 + BACK[0], 3603 + BACK[1], "vm-1 starts on z-01"],
    ]);
  });

  it("the other takes over its guests with a QDevice", () => {
    const timeline = run({ hosts, voters: ["prod", "beside"] });
    expectTimeline(timeline, /^z-01|quorate|vm-\d (lost|starts)/, [
      [0, 0, "vm-2 lost"],
      [...RECOVERED, "vm-2 starts on z-01"],
    ]);
  });
});

describe("when the shared storage is lost", () => {
  const san = (repair: string) => ({
    array: { failures: { fault: failure("10d", repair) } },
  });

  it("guests hang and resume without a restart", () => {
    const timeline = run({ domains: san("1h"), storage: "array", hosts: { a: { count: 3 } } });
    expectTimeline(timeline, /vm-1|lost|starts|declared/, [
      [0, 0, "vm-1 unavailable"],
      [3600, 3600, "vm-1 available"],
    ]);
  });

  it("the guest of a dead host is retried three times at intervals of 10 s, and then left in the error state", () => {
    const timeline = run({
      domains: san("2h"),
      storage: "array",
      hosts: { z: { count: 2 }, a: crashing(1, `${T + 10}s`, "5h") },
      instances: { vm: vms(3) },
    });
    const tries = timeline.times(/vm-3 not powered on/);
    expect(tries[0] - T).toBeGreaterThanOrEqual(10 + RECOVERED[0]);
    expect(tries[0] - T).toBeLessThanOrEqual(10 + RECOVERED[1]);
    expect(tries.map((time) => Math.round(time - tries[0]))).toEqual([0, 10, 20, 30]);
    // The operator arrives after an hour and waits for the storage.
    expect(timeline.times(/vm-3 starts/)[0] - T).toBe(7200);
  });
});

describe("when a second host dies", () => {
  it("a guest that was starting on it is recovered again", () => {
    const groups = {
      m: {},
      a: crashing(1, "10d", "5h"),
      // Host x fails after the first recovery, but before the guest is up.
      x: crashing(1, `${T + 160}s`, "5h"),
      y: { count: 3 },
    };
    const instances = { first: vms(1), vm: vms(1, { start: "10m" }) };
    const timeline = run({ hosts: groups, instances });
    expectTimeline(timeline, /^vm-1 (lost|starts|runs)/, [
      [0, 0, "vm-1 lost"],
      [...RECOVERED, "vm-1 starts on x-01"],
      [160, 160, "vm-1 lost"],
      [160 + RECOVERED[0], 160 + RECOVERED[1], "vm-1 starts on y-01"],
      [760 + RECOVERED[0] + 2, 760 + RECOVERED[1] + 5, "vm-1 runs"],
    ]);
  });
});

describe("a guest's mean downtime after its host dies equals the sum of the timers' means", () => {
  ciTest("with the HA manager", () => {
    const expected = 120 + 10 + 3.5 + 60;
    expectMeanOutage({ platform: "proxmox", repair: "10m", expected });
  });
});
