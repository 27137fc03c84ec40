/**
 * Timelines of Nutanix AHV, checked against the timings in its sources:
 * - A host is declared dead when its libvirtd has not answered for 40 to 60 s (magander.se, VMHA part II,
 *   2017). Its VMs are placed and opened within 5 to 15 s (assumption).
 * - A lost leader is replaced first, which makes 60 to 80 s in total (assumption).
 * - Restarted VMs migrate back when their host returns (next.nutanix.com 37424).
 * - I/O pauses for 1 to 10 s when a host is lost (assumption). Replicas are rebuilt after 60 s (nutanix.com,
 *   disk self-healing, 2014).
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { crashing, failure, vms, withDefaults } from "../timelines/scenario-builders.ts";
import { expectMeanOutage } from "./mean-outage.ts";
import { expectTimeline, type PlatformSetup, runOn, T } from "./platform-timeline.ts";

/**
 * Runs a Nutanix cluster, whose highest-numbered host is the leader. Storage never fails unless a test
 * overrides it.
 */
const run = ({ hosts, ...overrides }: PlatformSetup) =>
  runOn("nutanix", {
    hosts: withDefaults({ cpu: 24, memory: "96GiB" }, hosts),
    management: "prism",
    services: { prism: { needs: "beside" } },
    rebalancing: "none",
    storage: "shared",
    ...overrides,
  });

const RESTARTED = [40 + 5, 60 + 15] as const;
/** The bounds, in seconds, of the power-on task (2 to 5 s, an assumption) plus the guest's start. */
const UP = [2 + 60, 5 + 60] as const;
const RUNS = [RESTARTED[0] + UP[0], RESTARTED[1] + UP[1]] as const;
const RECOVERY = /vm-1 |declared|a-01 (down|back)/;
const DYING = { a: crashing(1, "10d", "1h"), b: { count: 2 } };

describe("when a host dies", () => {
  it("its VM runs elsewhere within about two minutes, and migrates back when the host returns", () => {
    const timeline = run({ hosts: DYING });
    expectTimeline(timeline, RECOVERY, [
      [0, 0, "a-01 down"],
      [0, 0, "vm-1 unavailable"],
      [0, 0, "vm-1 lost"],
      [...RESTARTED, "a-01 declared dead"],
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [...RUNS, "vm-1 available"],
      [3600, 3600, "a-01 back"],
    ]);
    expect(timeline.hostOf("vm-1")).toBe("a-01");
    expect(timeline.tables().activity.migrations).toBe(1);
  });

  it("a new leader is elected before any restart if the host was the leader", () => {
    const hosts = { b: { count: 2 }, z: crashing(1, "10d", "1h") };
    expectTimeline(run({ hosts, instances: { vm: vms(3) } }), /vm-3 (starts|runs)/, [
      [65, 95, "vm-3 starts on b-01"],
      [65 + UP[0], 95 + UP[1], "vm-3 runs"],
    ]);
  });

  it("its VM restarts even while Prism is down", () => {
    const timeline = run({
      hosts: DYING,
      beside: { machine: { failures: { outage: failure("863940s", "2h") } } },
    });
    expectTimeline(timeline, /vm-1 (starts|runs)|prism/, [
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [7140, 7140, "prism up"],
    ]);
  });

  it("its VM waits for the host if best-effort mode has left no capacity", () => {
    const timeline = run({ hosts: DYING, instances: { vm: vms(3, { memory: "60GiB" }) } });
    expectTimeline(timeline, /vm-1 (stranded|starts|runs|not)/, [
      [...RESTARTED, "vm-1 stranded"],
      [3600, 3600, "vm-1 starts on a-01"],
      [3600 + UP[0], 3600 + UP[1], "vm-1 runs"],
    ]);
  });

  it("its VM restarts in capacity that guaranteed mode reserved by refusing another VM", () => {
    const big = vms(3, { memory: "60GiB", reserved: { memory: "60GiB" } });
    const timeline = run({ hosts: DYING, instances: { vm: big }, spare: { slots: 1 } });
    expect(timeline.since(0, /stranded/, 1)).toEqual(["0 vm-3 stranded"]);
    expectTimeline(timeline, /vm-1 (stranded|starts|runs)/, [
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
    ]);
  });
});

describe("when a running host is cut off", () => {
  it("its VMs are powered off before they start elsewhere", () => {
    const domains = { switch: { failures: { cut: failure("10d", "1h") } } };
    const hosts = { a: { in: "switch" }, b: { count: 2 } };
    const timeline = run({ domains, hosts });
    expectTimeline(timeline, RECOVERY, [
      [0, 0, "vm-1 unavailable"],
      [40, 60, "a-01 down"],
      [40, 60, "vm-1 lost"],
      [...RESTARTED, "a-01 declared dead"],
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [...RUNS, "vm-1 available"],
      [640, 660, "a-01 back"],
    ]);
    expect(timeline.times(/declared/)[0]).toBeGreaterThan(timeline.times(/a-01 down/)[0]);
  });
});

describe("when a rack is lost", () => {
  const domains = {
    rack: { count: 3 },
    feed: { failures: { cut: failure("10d", "1h") } },
  };
  const hosts = {
    a: { count: 2, in: ["rack-1", "feed"] },
    b: { count: 2, in: "rack-2" },
    c: { count: 2, in: "rack-3" },
  };
  const runRackLoss = (apart: string) =>
    run({ domains, hosts, instances: { vm: vms(6) }, storage: { aos: { apart } } });
  const back = 3600 + 600;

  it("every VM is unavailable until the rack returns if it held both replicas of some data", () => {
    const timeline = runRackLoss("host");
    const unavailable = timeline.since(T, /^vm-\d unavailable/, T + 1);
    expect(unavailable).toHaveLength(6);
    // VMs in the other racks keep running without their disks. No VM is available before the hosts return.
    expect(timeline.since(T, / available/, T + back)).toEqual([]);
    expect(timeline.since(T, /vm-[3-6] available/, T + back + 1800)).toHaveLength(4);
  });

  it("its VMs restart and all others only pause if replicas are in different racks", () => {
    const timeline = runRackLoss("rack");
    expectTimeline(timeline, /vm-3 /, [
      [0, 0, "vm-3 unavailable"],
      [1, 10, "vm-3 available"],
    ]);
    const starts = timeline.since(T, /starts/, T + back);
    expect(starts).toHaveLength(2);
  });
});

it("the default datastore has two replicas, which survive the loss of one host but not of two", () => {
  const hosts = (second: string) => ({
    a: crashing(1, "10d", "2h"),
    b: crashing(1, second, "2h"),
    c: { count: 2 },
  });
  const downtime = (second: string) => {
    const timeline = run({
      hosts: hosts(second),
      instances: { vm: vms(1, { in: "c" }) },
      storage: undefined,
    });
    return timeline.since(T, /^vm-1 available/).map((line) => Number(line.split(" ")[0]));
  };
  // I/O pauses for 1 to 10 s (assumption).
  expect(downtime("100d")[0]).toBeLessThanOrEqual(10);
  expect(downtime("10d")[0]).toBeGreaterThanOrEqual(7200);
});

describe("when the disks of two hosts are destroyed", () => {
  const losing = (when: string) => failure(when, "1d", { effect: "destroyed" });
  const runDiskLosses = (second: number) =>
    run({
      hosts: {
        a: { failures: { fire: losing("10d") } },
        b: { failures: { fire: losing(`${T + second}s`) } },
        c: { count: 3 },
      },
      instances: { vm: vms(2, { in: "c" }) },
      storage: { aos: { rebuild: "4h" } },
      policies: { store: { pause: "10s", rebuildBandwidth: "100MB/s" } },
    });

  it("VMs only pause if the second loss comes after the rebuild", () => {
    const timeline = runDiskLosses(6 * 3600);
    expect(timeline.since(T, /^vm-1/)).toEqual([
      "0 vm-1 unavailable",
      "10 vm-1 available",
      `${6 * 3600} vm-1 unavailable`,
      `${6 * 3600 + 10} vm-1 available`,
    ]);
  });

  it("data is lost and restored from backup if the second loss comes before the rebuild ends", () => {
    const timeline = runDiskLosses(60);
    const [, second] = timeline.times(/^vm-1 available/).slice(-2);
    expect(second - T).toBeGreaterThanOrEqual(4 * 3600 + 60);
  });
});

describe("when a second host dies", () => {
  it("a VM that was starting on it is restarted again", () => {
    const groups = { a: crashing(1, "10d", "5h"), b: crashing(1, `${T + 80}s`, "5h"), c: { count: 2 } };
    const timeline = run({ hosts: groups, instances: { vm: vms(1, { start: "10m" }) } });
    expectTimeline(
      timeline,
      /^vm-1 (lost|starts|runs)/,
      [
        [0, 0, "vm-1 lost"],
        [...RESTARTED, "vm-1 starts on b-01"],
        [80, 80, "vm-1 lost"],
        [80 + RESTARTED[0], 80 + RESTARTED[1], "vm-1 starts on c-01"],
        [680 + RESTARTED[0], 680 + RESTARTED[1], "vm-1 runs"],
      ],
      3600,
    );
  });
});

describe("a VM's mean downtime after its host dies equals the sum of the timers' means", () => {
  ciTest("if the leader never fails", () => {
    expectMeanOutage({ platform: "nutanix", repair: "10m", expected: 50 + 10 + 3.5 + 60 });
  });
});
