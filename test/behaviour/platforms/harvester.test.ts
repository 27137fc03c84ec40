/**
 * Timelines of SUSE Harvester 1.10, checked against the timings in its sources:
 * - A node becomes NotReady 40 to 55 s after it dies (grace period of 50 s; kubernetes issues 121793,
 *   127352).
 * - Its VMs are asked to migrate 15 s later, and it is marked out of service after another 180 s (harvester
 *   node_down_controller.go, vm-force-reset-policy).
 * - Its pods are deleted within 20 s (kubernetes, pkg/controller/podgc).
 * - A new VM runs 10 to 20 s later (harvester issue 4049), and its guest starts in 60 s in these tests.
 * - Longhorn times out a replica after 8 s and waits 600 s for a lost replica (longhorn-manager
 *   types/setting.go).
 */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { crashing, type Fragment, failure, vms, withDefaults } from "../timelines/scenario-builders.ts";
import { expectTimeline, PATCHES, type PlatformSetup, runOn, T } from "./platform-timeline.ts";

/**
 * The bounds, in seconds after a host dies, of the out-of-service mark (`RESET`), the restart on another host
 * (`RESTART`) and the guest being up (`RUNS`).
 */
const RESET = [40 + 15 + 180, 55 + 15 + 180] as const;
const RESTART = [RESET[0], RESET[1] + 20] as const;
const RUNS = [RESTART[0] + 10 + 60, RESTART[1] + 20 + 60] as const;

const SMALL = { disk: "10GB" };

type Setup = Partial<PlatformSetup> & { readonly etcd?: string | readonly string[] };

/**
 * Runs a Harvester cluster whose hosts all run VMs and hold replicas. By default, etcd runs on groups b, c
 * and d.
 */
const run = (hosts: Fragment, { etcd = ["b", "c", "d"], services = {}, ...overrides }: Setup = {}) =>
  runOn("harvester", {
    instances: { vm: vms(2, SMALL) },
    management: "management",
    services: { management: { quorum: { etcd } }, ...services },
    ...overrides,
    hosts: withDefaults({ memory: "64GB" }, hosts),
  });

/** Returns four host groups. The parameter `a` defines the first, which runs vm-1. */
const nodes = (a: Fragment, more: Fragment = {}) => ({
  a,
  b: {},
  c: {},
  d: {},
  ...more,
});
const VM = /vm-1 (lost|starts|runs)|declared/;

describe("when a host dies", () => {
  it("its VM runs on another host after about 5.5 min", () => {
    expectTimeline(run(nodes(crashing(1, "10d", "2h"))), VM, [
      [0, 0, "vm-1 lost"],
      [...RESTART, "a-01 declared dead"],
      [...RESTART, "vm-1 starts on c-01"],
      [...RUNS, "vm-1 runs"],
    ]);
  });

  it("its VM stays down until the host returns if the force-reset policy is off", () => {
    expectTimeline(run(nodes(crashing(1, "10d", "2h")), { recovery: "none" }), VM, [
      [0, 0, "vm-1 lost"],
      [7200, 7200, "vm-1 starts on a-01"],
      [7260, 7260, "vm-1 runs"],
    ]);
  });

  it("all timers run again if the new host also dies while the VM is starting", () => {
    const first = { ...crashing(1, "10d", "2h"), cpu: 64, memory: "256GB" };
    const second = { ...crashing(1, "864280s", "2h"), cpu: 32, memory: "128GB" };
    const timeline = run(nodes(first, { e: second, f: {} }), {
      instances: { vm: vms(1, { ...SMALL, start: "10m", in: ["a", "e", "f"] }) },
    });
    expectTimeline(timeline, VM, [
      [0, 0, "vm-1 lost"],
      [...RESTART, "a-01 declared dead"],
      [...RESTART, "vm-1 starts on e-01"],
      [280, 280, "vm-1 lost"],
      [280 + RESTART[0], 280 + RESTART[1], "e-01 declared dead"],
      [280 + RESTART[0], 280 + RESTART[1], "vm-1 starts on f-01"],
      [280 + RUNS[0] + 540, 280 + RUNS[1] + 540, "vm-1 runs"],
    ]);
  });
});

describe("when a running host is cut off", () => {
  const domains = { switch: { failures: { cut: failure("10d", "1h") } } };

  it("the host is declared dead, and its VM is killed and started elsewhere", () => {
    const timeline = run(nodes({ in: "switch" }), { domains });
    expectTimeline(timeline, /vm-1 (lost|starts|runs)|declared|a-01 (down|back)/, [
      [...RESET, "a-01 down"],
      [...RESET, "vm-1 lost"],
      [...RESTART, "a-01 declared dead"],
      [...RESTART, "vm-1 starts on c-01"],
      [...RUNS, "vm-1 runs"],
      [RESET[0] + 600, RESET[1] + 600, "a-01 back"],
    ]);
  });

  it("nothing is restarted if the host reconnects within 235 s", () => {
    const blip = { switch: { failures: { cut: failure("10d", "230s") } } };
    const timeline = run(nodes({ in: "switch" }), { domains: blip });
    expect(timeline.since(T, /vm-1 (lost|starts)|declared/)).toEqual([]);
  });
});

describe("when a host dies while the control plane has no majority", () => {
  /**
   * The host groups. Two of the three etcd nodes, which run no VMs, fail ten seconds before host `a` and stay
   * down for 30 min.
   */
  const groups = {
    a: crashing(1, "10d", "2h"),
    b: { in: "room", start: "0s" },
    c: { in: "room", start: "0s" },
    d: {},
    e: {},
  };
  const timeline = run(groups, {
    instances: { vm: vms(1, { in: ["a", "e"] }) },
    storage: { longhorn: { copies: 5 } },
    domains: { room: { failures: { outage: failure("863990s", "30m") } } },
  });

  it("nothing is restarted until the control plane is back and its timers have run again", () => {
    expectTimeline(timeline, /management|vm-1 (lost|starts|runs)/, [
      [0, 0, "vm-1 lost"],
      [1790, 1793, "management up"],
      [1792 + RESTART[0], 1810 + RESTART[1], "vm-1 starts on e-01"],
      [1792 + RUNS[0], 1810 + RUNS[1], "vm-1 runs"],
    ]);
  });
});

it("a VM restarts elsewhere on its third replica when a rack with the other two is lost", () => {
  const domains = { rack: { failures: { outage: failure("10d", "3h") } } };
  const groups = nodes({ count: 2, in: "rack" });
  expectTimeline(
    run(groups, { instances: { vm: vms(1, SMALL) }, domains }),
    /vm-1 (lost|starts|runs)|a-01 declared/,
    [
      [0, 0, "vm-1 lost"],
      [...RESTART, "a-01 declared dead"],
      [...RESTART, "vm-1 starts on b-01"],
      [...RUNS, "vm-1 runs"],
    ],
  );
});

describe("a VM that loses replicas on other hosts", () => {
  /** The VM runs on d; its replicas are on the first three hosts. */
  const there = { vm: vms(1, { ...SMALL, in: "d" }) };
  // Rebuilding 10 GB takes 33 s at the 300 MB/s that one host gives.
  const runWithReplicas = (groups: Fragment, storage: unknown = "longhorn") =>
    run(
      { ...nodes({}), e: {}, ...groups },
      { instances: there, storage, etcd: "e", policies: { recovery: { operator: "30m" } } },
    );
  /**
   * The bounds, in seconds, from the return of a long-stalled volume until its VM has been reset manually and
   * is up.
   */
  const RESET_BY_HAND = [30 + 60, 90 + 60] as const;
  const AVAILABLE = /vm-1 (un)?available/;

  it("hangs for 8 s after losing one replica, until Longhorn times the replica out", () => {
    expectTimeline(runWithReplicas({ a: crashing(1, "10d", "2h") }), AVAILABLE, [
      [0, 0, "vm-1 unavailable"],
      [8, 8, "vm-1 available"],
    ]);
  });

  it("continues on a rebuilt replica if the other two are lost after the rebuild", () => {
    const late = crashing(1, "864650s", "1h");
    expectTimeline(runWithReplicas({ a: crashing(1, "10d", "2h"), b: late, c: late }), AVAILABLE, [
      [0, 0, "vm-1 unavailable"],
      [8, 8, "vm-1 available"],
      [650, 650, "vm-1 unavailable"],
      [658, 658, "vm-1 available"],
    ]);
  });

  it("hangs until a current replica returns and then needs a reset, if the other two are lost before the rebuild", () => {
    const early = crashing(1, "864590s", "1h");
    expectTimeline(runWithReplicas({ a: crashing(1, "10d", "2h"), b: early, c: early }), AVAILABLE, [
      [0, 0, "vm-1 unavailable"],
      [8, 8, "vm-1 available"],
      [590, 590, "vm-1 unavailable"],
      [4190 + RESET_BY_HAND[0], 4190 + RESET_BY_HAND[1], "vm-1 available"],
    ]);
  });

  it("is restored from backup if the disks of all replicas are destroyed", () => {
    const burning = { failures: { fire: failure("10d", "2h", { effect: "destroyed" }) } };
    const timeline = runWithReplicas({ a: burning, b: burning, c: burning }, { longhorn: { rebuild: "4h" } });
    expectTimeline(timeline, AVAILABLE, [
      [0, 0, "vm-1 unavailable"],
      [14400 + RESET_BY_HAND[0], 14400 + RESET_BY_HAND[1], "vm-1 available"],
    ]);
  });

  it("keeps its last replica during maintenance, unless the policy ignores volumes", () => {
    const timesTaken = (isForced = false) =>
      run(
        { ...nodes({}), a: crashing(1, "5d", "10d"), b: crashing(1, "5d", "10d") },
        {
          instances: there,
          storage: { longhorn: { awaits: "never" } },
          // The dead hosts are back by the sixteenth day.
          changes: { patches: PATCHES },
          policies: {
            maintenance: { retries: 0, pauseWhenDegraded: false },
            store: { maintenance: isForced ? "anytime" : "while-available" },
          },
          horizon: "14d",
          etcd: "d",
          services: { last: { needs: "c" } },
        },
      ).times(/last down/).length;
    expect(timesTaken()).toBe(0);
    expect(timesTaken(true)).toBe(1);
  });
});

describe("the reference clusters", () => {
  const model = (name: string) =>
    compile(parseScenario(readFileSync(`scenarios/${name}.yaml`, "utf8"), `${name}.yaml`));
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

  it("have 168 GB for VMs on three 64 GB servers, of which the three guest clusters use 68 GB", () => {
    const { hosts, groups, instances } = model("harvester-three-nodes");
    expect(sum(hosts.map(({ memory }) => memory))).toBe(168e9);
    expect(sum(instances.map(({ group }) => groups[group].memory))).toBe(68e9);
  });

  it("have 112 GB for VMs on two servers", () => {
    expect(sum(model("harvester-two-nodes").hosts.map(({ memory }) => memory))).toBe(112e9);
  });
});

describe("a two-server cluster, which is a documented misconfiguration,", () => {
  const runTwoServers = (a: Fragment, b: Fragment) =>
    run({ a, b }, { storage: { longhorn: { copies: 2 } }, etcd: "a" });

  it("restarts the VM on the other server if the server without etcd dies", () => {
    expectTimeline(runTwoServers({}, crashing(1, "10d", "2h")), /vm-2 (lost|starts|runs)/, [
      [0, 0, "vm-2 lost"],
      [...RESTART, "vm-2 starts on a-01"],
      [...RUNS, "vm-2 runs"],
    ]);
  });

  it("restarts nothing while the server with etcd is down", () => {
    expectTimeline(runTwoServers(crashing(1, "10d", "2h"), {}), /management|vm-\d (lost|starts|runs)/, [
      [0, 0, "management down"],
      [0, 0, "vm-1 lost"],
      [7200, 7203, "management up"],
      [7202, 7220, "vm-1 starts on a-01"],
      [7262, 7300, "vm-1 runs"],
    ]);
  });
});
