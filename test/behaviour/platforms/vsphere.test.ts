/**
 * Timelines of vSphere with the platform's real timers. The tests in test/behaviour/timelines check exact
 * times, priorities and limits. Sources (see docs/reference/platforms.md):
 * - HA deep dive, restarting_virtual_machines.md: a secondary host is declared dead after 18 s with heartbeat
 *   datastores and after 15 s without (vSAN). Restarts begin 35 s after the loss of the primary, and an
 *   isolated host responds after 60 s.
 * - yellow-bricks.com/category/bcdr: preparing restarts takes 10 to 15 s.
 * - vSphere 6.0 availability guide, page 50: paths time out after 140 s, and VMs are terminated 180 s later.
 * - vSAN 7.0 GUID-CC944D93: I/O pauses for 5 to 7 s, and absent components are rebuilt after 60 min.
 * - VMware performance blog: vCenter HA fails over in 2 to 4 min (November 2016), and HA restarts vCenter in
 *   7 min 40 s (March 2015).
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { crashing, type Fragment, failure, vms } from "../timelines/scenario-builders.ts";
import { expectMeanOutage } from "./mean-outage.ts";
import { expectTimeline, type PlatformSetup, runOn, T } from "./platform-timeline.ts";

/**
 * Runs a vSphere cluster, whose highest-numbered host is the primary. By default, `vcenter` runs on a machine
 * outside the cluster.
 */
const run = ({
  vcenter = { needs: "beside" },
  ...overrides
}: PlatformSetup & { readonly vcenter?: Fragment }) =>
  runOn("vsphere", {
    management: "vcenter",
    services: { vcenter },
    spare: 0,
    rebalancing: "none",
    ...overrides,
  });

const RESTARTED = [18 + 10, 18 + 15] as const;
/** The bounds, in seconds, of the power-on task (2 to 5 s, an assumption) plus the guest's start. */
const UP = [2 + 60, 5 + 60] as const;
const RUNS = [RESTARTED[0] + UP[0], RESTARTED[1] + UP[1]] as const;
const DYING = { a: crashing(1, "10d", "1h"), b: { count: 2 } };

describe("when a host dies", () => {
  it("HA restarts its VM after about half a minute", () => {
    expectTimeline(run({ hosts: DYING }), /vm-1 |declared|a-01 (down|back)/, [
      [0, 0, "a-01 down"],
      [0, 0, "vm-1 unavailable"],
      [0, 0, "vm-1 lost"],
      [...RESTARTED, "a-01 declared dead"],
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [...RUNS, "vm-1 available"],
      [3600, 3600, "a-01 back"],
    ]);
  });

  it("HA restarts its VM even while vCenter is down", () => {
    const timeline = run({
      hosts: DYING,
      beside: { machine: { failures: { outage: failure("863940s", "2h") } } },
    });
    expectTimeline(timeline, /vm-1 (starts|runs)|vcenter/, [
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [7140, 7140, "vcenter up"],
    ]);
  });

  it("HA restarts a vCenter that ran on it, which is usable 7 min 40 s later", () => {
    const timeline = run({
      hosts: { b: {}, a: crashing(1, "10d", "1h"), z: {} },
      instances: {
        vm: vms(1),
        vc: vms(1, { priority: "highest", start: "460s" }),
      },
      vcenter: { needs: "vc" },
    });
    expectTimeline(timeline, /^vcenter|vc-1 starts/, [
      [0, 0, "vcenter down"],
      [...RESTARTED, "vc-1 starts on z-01"],
      [RESTARTED[0] + 460, RESTARTED[1] + 460, "vcenter up"],
    ]);
  });

  it("the passive node of vCenter HA takes over in 2 to 4 min if the active node ran on it", () => {
    const timeline = run({
      hosts: DYING,
      instances: { vc: vms(3, { start: "460s", apart: "host" }) },
      vcenter: { quorum: { vcha: "vc" } },
    });
    expectTimeline(timeline, /^vcenter/, [
      [0, 0, "vcenter down"],
      [121, 242, "vcenter up"],
    ]);
  });
});

describe("an isolated host", () => {
  const domains = { management: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { a: { in: "management" }, b: { count: 2 } };

  it("leaves its VMs running by default", () => {
    expect(run({ domains, hosts }).since(T, /vm-1|declared/)).toEqual([]);
  });

  it("powers its VMs off after 60 s if so configured, and other hosts restart them", () => {
    const timeline = run({ domains, hosts, recovery: { ha: { isolation: "power-off" } } });
    expectTimeline(timeline, /vm-1 (lost|starts|runs)/, [
      [60, 60, "vm-1 lost"],
      [70, 75, "vm-1 starts on b-02"],
      [130, 135, "vm-1 runs"],
    ]);
  });
});

describe("when a rack with the primary host is lost", () => {
  it("the new primary starts restarting VMs after 35 s", () => {
    const domains = { rack: { failures: { fire: failure("10d", "1h") } } };
    const hosts = { b: { count: 4 }, z: { count: 2, in: "rack" } };
    const timeline = run({ domains, hosts, instances: { vm: vms(6) } });
    const starts = timeline.times(/starts on b/).map((time) => time - T);
    expect(starts).toEqual([35, 35]);
  });
});

describe("when a host loses its storage", () => {
  const diskTimeout = "never";
  const domains = { array: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { a: { needs: "array" }, b: { count: 2 } };

  it("its VM hangs until the storage returns, because component protection is off by default", () => {
    expectTimeline(run({ domains, hosts, diskTimeout }), /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [3600, 3600, "vm-1 available"],
    ]);
  });

  it("component protection restarts its VM elsewhere after 140 s plus 180 s", () => {
    const timeline = run({ domains, hosts, diskTimeout, recovery: { ha: { storageLoss: "restart" } } });
    expectTimeline(timeline, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [320, 320, "vm-1 lost"],
      [320, 320, "vm-1 starts on b-02"],
      [320 + UP[0], 320 + UP[1], "vm-1 runs"],
      [320 + UP[0], 320 + UP[1], "vm-1 available"],
    ]);
  });

  it("component protection does nothing if the storage returns within 320 s", () => {
    const short = { array: { failures: { cut: failure("10d", "300s") } } };
    const timeline = run({
      domains: short,
      hosts,
      diskTimeout,
      recovery: { ha: { storageLoss: "restart" } },
    });
    expectTimeline(timeline, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [300, 300, "vm-1 available"],
    ]);
  });

  it("component protection leaves VMs with other storage running", () => {
    const instances = { vm: vms(3), local: vms(1, { storage: "local" }) };
    const timeline = run({
      domains,
      hosts,
      diskTimeout,
      instances,
      recovery: { ha: { storageLoss: "restart" } },
    });
    expect(timeline.since(T, /^(vm|local)-. lost/)).toEqual(["320 vm-1 lost"]);
  });

  it("its VM waits if all other hosts have lost the storage too", () => {
    const timeline = run({
      domains,
      hosts: { a: { count: 3, needs: "array" } },
      diskTimeout,
      recovery: { ha: { storageLoss: "restart" } },
    });
    expectTimeline(timeline, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [3600, 3600, "vm-1 available"],
    ]);
  });

  it("component protection also restarts a VM whose guest gave up after 180 s", () => {
    const recovery = { ha: { storageLoss: "restart" } };
    const timeline = run({ domains, hosts, diskTimeout: "180s", recovery });
    expectTimeline(timeline, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [180, 180, "vm-1 lost"],
      [320, 320, "vm-1 starts on b-02"],
      [320 + UP[0], 320 + UP[1], "vm-1 runs"],
      [320 + UP[0], 320 + UP[1], "vm-1 available"],
    ]);
  });
});

describe("vSAN", () => {
  const storage = "vsan";

  it("has no heartbeat datastores, so a host is declared dead after 15 s instead of 18 s", () => {
    const policies = { recovery: { preparation: "10s" } };
    const starts = (more: Fragment) => run({ hosts: DYING, policies, ...more }).since(T, /vm-1 starts/);
    expect(starts({ storage })).toEqual(["25 vm-1 starts on b-02"]);
    expect(starts({})).toEqual(["28 vm-1 starts on b-02"]);
  });

  it("pauses I/O for 5 to 7 s when a host with a replica of the disk is lost", () => {
    const timeline = run({ hosts: DYING, storage });
    // With two replicas and a witness on three hosts, every disk depends on every host.
    expectTimeline(timeline, /^vm-2/, [
      [0, 0, "vm-2 unavailable"],
      [5, 7, "vm-2 available"],
    ]);
  });

  it("stops a disk that has lost two of its three votes, and resumes it when one returns", () => {
    const timeline = run({
      hosts: { a: crashing(1, "10d", "30m"), b: crashing(1, `${T + 600}s`, "2h"), c: {} },
      instances: { vm: vms(3) },
      storage,
      diskTimeout: "never",
      policies: { store: { resync: "1m" } },
    });
    const unavailable = timeline.since(T + 500, /^vm-3/, T + 7000);
    expect(unavailable[0]).toBe("100 vm-3 unavailable");
    // a-01 returns after 30 min and has resynchronized a minute later.
    expect(unavailable[1]).toMatch(/ vm-3 available$/);
    const at = Number(unavailable[1].split(" ")[0]) + 500;
    expect(at).toBeGreaterThanOrEqual(1800);
    expect(at).toBeLessThanOrEqual(1860);
  });

  describe("rebuilds missing replicas after 60 min", () => {
    /**
     * Returns how many of twelve disks on five hosts stay unavailable if a second host fails `second` seconds
     * after the first.
     */
    const hanging = (second: number) => {
      const groups = {
        a: crashing(1, "10d", "1d"),
        b: crashing(1, `${T + second}s`, "1d"),
        c: { count: 3 },
      };
      const timeline = run({
        hosts: groups,
        instances: { vm: vms(12, { in: "c", disk: "10GB", cpu: 1, memory: "2GiB" }) },
        storage,
      });
      const count = (matching: RegExp) => timeline.since(T + second, matching, T + second + 60).length;
      return count(/^vm-\d+ unavailable/) - count(/^vm-\d+ available/);
    };

    it("so a second host failure before then stops the disks that depend on both hosts", () => {
      expect(hanging(30 * 60)).toBeGreaterThan(0);
    });

    it("so all disks survive a second host failure after the rebuild", () => {
      expect(hanging(2 * 3600)).toBe(0);
    });
  });
});

describe("local storage", () => {
  const local = vms(3, { storage: "local" });

  it("makes a VM wait for its dead host instead of restarting elsewhere, as documented", () => {
    const timeline = run({ hosts: DYING, instances: { vm: local } });
    expectTimeline(timeline, /vm-1 (starts|runs)/, [
      [3600, 3600, "vm-1 starts on a-01"],
      [3660, 3660, "vm-1 runs"],
    ]);
  });

  it("prevents migration, so maintenance skips the host unless it may power VMs off", () => {
    const runRollout = (blocked?: string) =>
      run({
        hosts: { a: { count: 3 } },
        instances: { vm: local },
        changes: { patches: { to: "prod", every: "30d", first: "10d", takes: "20m", blocked } },
      });
    const timeline = runRollout();
    expect(timeline.since(T, /vm-/)).toEqual([]);
    expect(timeline.tables().activity.migrations).toBe(0);
    expect(runRollout("power-off").times(/vm-\d unavailable/)).toHaveLength(3);
  });
});

describe("Proactive HA", () => {
  const warning = { share: "100%", ahead: "2h", severity: "severe" };
  const hosts = { a: { failures: { psu: failure("10d", "1h", { warning }) } }, b: { count: 2 } };

  it("is off by default, so an announced failure still takes the VM down", () => {
    expect(run({ hosts }).since(T, /vm-1 lost/)).toEqual(["0 vm-1 lost"]);
  });

  for (const mode of ["quarantine", "mixed", "maintenance"]) {
    it(`moves the VM away before the failure in mode ${mode}`, () => {
      const timeline = run({ hosts, proactive: mode });
      expect(timeline.since(T - 7200, /vm-1/)).toEqual([]);
      expect(timeline.hostOf("vm-1")).not.toBe("a-01");
    });
  }

  it("does nothing while vCenter is down", () => {
    const timeline = run({
      hosts,
      proactive: "maintenance",
      beside: { machine: { failures: { outage: failure(`${T - 8000}s`, "4h") } } },
    });
    expect(timeline.since(T, /vm-1 lost/)).toEqual(["0 vm-1 lost"]);
  });
});

describe("when a second host dies", () => {
  it("a VM that was starting on it is restarted again", () => {
    const groups = { a: crashing(1, "10d", "5h"), b: crashing(1, `${T + 40}s`, "5h"), c: { count: 2 } };
    const timeline = run({ hosts: groups, instances: { vm: vms(1, { start: "10m" }) } });
    expectTimeline(
      timeline,
      /^vm-1 (lost|starts|runs)/,
      [
        [0, 0, "vm-1 lost"],
        [...RESTARTED, "vm-1 starts on b-01"],
        [40, 40, "vm-1 lost"],
        [40 + RESTARTED[0], 40 + RESTARTED[1], "vm-1 starts on c-01"],
        [642 + RESTARTED[0], 645 + RESTARTED[1], "vm-1 runs"],
      ],
      3600,
    );
  });
});

describe("a VM's mean downtime after its host dies equals the sum of the timers' means", () => {
  ciTest("if the primary never fails", () => {
    expectMeanOutage({ platform: "vsphere", repair: "10m", expected: 18 + 12.5 + 3.5 + 60 });
  });
});
