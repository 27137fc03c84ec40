/**
 * Timelines of the ways in which fencing and remediation fail. The sources are masakari-monitors
 * (handle_host.py, conf/host.py), Masakari (host_failure.py, ha/api.py), and the medik8s projects
 * fence-agents-remediation, self-node-remediation (apicheck/check.go, reboot/calculator.go) and
 * node-healthcheck-operator (nodehealthcheck_controller.go).
 */
import { describe, expect, it } from "vitest";
import { peerCheckBatchCount } from "../../../src/engine/mechanisms/recovery/peer-check.ts";
import { type Fragment, vms } from "../timelines/scenario-builders.ts";
import { TestTimeline } from "../timelines/test-timeline.ts";

/** The time of the first failure, in seconds. */
const T = 7200;
const HOUR = 3600;
/** The time from the failure until responders are called, if the verdict fails at fencing, in seconds. */
const FENCED = 60 + 30;
/** The time from the failure until the automatic restart: detection, fencing and preparation, in seconds. */
const AUTOMATIC = FENCED + 180;

const SERVER = { cpu: 16, memory: "64GiB", start: "10m" };

interface Setup {
  readonly platform?: string;
  readonly recovery?: unknown;
  /** The host group `a`, whose first host runs the VM. */
  readonly a?: Fragment;
  /** The number of other workers. */
  readonly others?: number;
  readonly cluster?: Fragment;
  readonly timers?: Fragment;
  readonly more?: Fragment;
}

/** Runs a script on a cluster with fixed timers, three dedicated controllers and one VM on `a-01`. */
function run(script: readonly Fragment[], setup: Setup = {}): TestTimeline {
  const { platform = "openstack", recovery = "masakari", a, others = 3, cluster, timers, more } = setup;
  const fixed = { deadAfter: "60s", fencing: "30s", preparation: "180s", handling: "0s", operator: "1h" };
  return new TestTimeline({
    only: "script",
    horizon: "1d",
    clusters: {
      prod: {
        platform,
        recovery,
        hosts: {
          controllers: { count: 3, ...SERVER },
          a: { count: 1, ...SERVER, ...a },
          b: { count: others, ...SERVER },
        },
        instances: { vm: vms(1, { in: { "a-01": 1 } }) },
        policies: { recovery: { ...fixed, enabling: "5m", ...timers } },
        ...cluster,
      },
    },
    script,
    ...more,
  }).run();
}

const fail = (what: unknown, length: string, after = 0, effect?: string): Fragment => ({
  at: `${T + after}s`,
  fail: what,
  for: length,
  effect,
});
/** Returns the times of the matching events, in seconds after the first failure. */
const times = (timeline: TestTimeline, matching: RegExp): number[] =>
  timeline.since(T, matching).map((line) => Number.parseFloat(line));
const verdicts = (timeline: TestTimeline): number[] => times(timeline, /a-01 declared dead/);
const starts = (timeline: TestTimeline): number[] => times(timeline, /vm-1 starts/);

/** Asserts that no verdict falls, and that responders who were called at `called` start the VM. */
function expectLeftToResponders(timeline: TestTimeline, called: number): void {
  expect(verdicts(timeline)).toEqual([]);
  expect(starts(timeline)[0]).toBeGreaterThanOrEqual(called + HOUR);
  // The margin allows for the responders' own work on the VM.
  expect(starts(timeline)[0]).toBeLessThan(called + HOUR + 1200);
}

describe.each([
  ["openstack", "masakari"],
  ["kubevirt", "fence-agent"],
])("fencing through the BMC on %s with %s", (platform, recovery) => {
  const on = (script: readonly Fragment[], domains: Fragment, a: Fragment) =>
    run(script, { platform, recovery, a, more: { domains } });

  it.each([
    ["rack", { rack: {} }, { in: "rack" }],
    ["room", { room: {}, rack: { in: "room" } }, { in: "rack" }],
    ["feed", { feed: { count: 2 } }, { needs: "1 of feed" }],
  ])("fails when the %s is lost", (lost, domains, a) => {
    expectLeftToResponders(on([fail(lost, "9h")], domains, a), FENCED);
  });

  it("fails once the battery is exhausted", () => {
    const domains = { feed: {}, ups: { lasts: "5m" } };
    expectLeftToResponders(on([fail("feed", "9h")], domains, { needs: "1 of feed + ups" }), 300 + FENCED);
  });

  it.each([
    ["a crash", "prod/a-01"],
    ["a lost switch", "switch"],
    ["overheating", "cooling"],
  ])("succeeds after %s", (_, lost) => {
    const timeline = on([fail(lost, "9h")], { switch: {}, cooling: {} }, { needs: ["switch", "cooling"] });
    expect(verdicts(timeline)).toEqual([AUTOMATIC]);
  });

  it("succeeds if power returns before fencing, or is lost only afterward", () => {
    const inRack = (script: readonly Fragment[]) => verdicts(on(script, { rack: {} }, { in: "rack" }));
    expect(inRack([fail("rack", "40s")])).toEqual([AUTOMATIC]);
    expect(inRack([fail("prod/a-01", "9h"), fail("rack", "9h", FENCED + 1)])).toEqual([AUTOMATIC]);
  });

  it("is not repeated when power returns to a host that stays down", () => {
    const script = [fail("prod/a-01", "9h"), fail("rack", "5m")];
    expectLeftToResponders(on(script, { rack: {} }, { in: "rack" }), FENCED);
  });

  it.each([
    ["fails for a nested host above a rack without power", "rack", []],
    ["succeeds for a nested host above a crashed server", "outer/dark-01", [AUTOMATIC]],
  ])("%s", (_, lost, expected) => {
    const outer = {
      platform: "plain",
      hosts: { dark: { ...SERVER, in: "rack" }, lit: SERVER },
      instances: {
        first: vms(1, { in: "dark", cpu: 4, memory: "24GiB" }),
        rest: vms(2, { in: "lit", cpu: 4, memory: "24GiB" }),
      },
    };
    const prod = {
      platform,
      recovery,
      management: "none",
      hosts: { a: { instances: "outer/first" }, b: { instances: "outer/rest" } },
      instances: { vm: vms(1, { in: { "a-01": 1 } }) },
      policies: { recovery: { deadAfter: "60s", fencing: "30s", preparation: "180s" } },
    };
    const more = { domains: { rack: {} }, clusters: { outer, prod } };
    expect(verdicts(run([fail(lost, "9h")], { more }))).toEqual(expected);
  });
});

describe("Masakari", () => {
  const CONTROL = ["prod/controllers-01", "prod/controllers-02"];
  const UNFENCED = { masakari: { disable_ipmi_check: true } };

  it("evacuates a rack without power if the IPMI check is disabled, however many hosts it held", () => {
    const setup = { recovery: UNFENCED, a: { count: 6, in: "rack" }, more: { domains: { rack: {} } } };
    expect(verdicts(run([fail("rack", "9h")], setup))).toEqual([AUTOMATIC]);
  });

  it("evacuates a host that is cut off without resetting it if the IPMI check is disabled", () => {
    const timeline = run([fail("prod/a-01", "1h", 0, "cut-off")], { recovery: UNFENCED });
    expect(times(timeline, /a-01 down/)).toEqual([]);
    expect(starts(timeline)).toEqual([AUTOMATIC]);
  });

  it("misses a host if the control plane is down for the 120 s after the host was noticed", () => {
    expectLeftToResponders(run([fail(CONTROL, "6m"), fail("prod/a-01", "9h", 10)]), 10 + FENCED + 120);
  });

  it("evacuates 180 s after a control plane that returns within the retries", () => {
    const timeline = run([fail(CONTROL, "2m"), fail("prod/a-01", "9h", 10)]);
    const back = Math.max(...times(timeline, /management\S* up/));
    expect(back).toBeGreaterThan(10 + FENCED);
    expect(verdicts(timeline)).toEqual([expect.closeTo(back + 180, 2)]);
  });

  // In host_failure.py, the retry finds the server in ERROR, and stops it after the evacuation.
  it("leaves a failed evacuation to responders, even if the storage is back for the retry", () => {
    const timeline = run([fail("prod/a-01", "9h"), fail("array", "1m", AUTOMATIC - 10)], {
      cluster: { storage: "array" },
      more: { domains: { array: { start: "0s" } } },
    });
    expect(starts(timeline)).toEqual([AUTOMATIC + HOUR]);
  });

  // In nova/compute/manager.py, max_concurrent_builds limits new builds but not evacuations.
  it("evacuates more than ten instances to one host at the same time", () => {
    const vm = vms(12, { cpu: 1, memory: "2GiB", in: { "a-01": 3, "a-02": 3, "a-03": 3, "a-04": 3 } });
    const timeline = run([fail("prod/a", "9h")], {
      recovery: UNFENCED,
      a: { count: 4 },
      others: 1,
      cluster: { instances: { vm } },
      timers: { handling: "20s" },
    });
    expect(times(timeline, /starts on b-01/)).toEqual(Array(12).fill(AUTOMATIC));
  });

  /** Returns when the VM moves back to `a-01`, which returns after 15 min, if `b-01` fails at `second`. */
  const returnAfter = (second: number): string =>
    run([fail("prod/a-01", "15m"), fail("prod/b-01", "9h", second)], { others: 1 }).since(
      T,
      /starts on a/,
    )[0];

  it("leaves an evacuated host disabled until responders have enabled it", () => {
    expect(Number.parseFloat(returnAfter(1200))).toBeGreaterThanOrEqual(900 + HOUR + 300);
    expect(Number.parseFloat(returnAfter(1200))).toBeLessThan(3 * HOUR);
    expect(returnAfter(2 * HOUR)).toBe(`${2 * HOUR + AUTOMATIC} vm-1 starts on a-01`);
  });
});

describe("self node remediation", () => {
  const SELF = { platform: "kubevirt", recovery: "self-remediation" };
  const reboots = (timeline: TestTimeline): number[] => times(timeline, /^[ab]-\d+ down/);

  it.each(["cut-off", "isolated", "partitioned"])("reboots a lone %s node after 60 to 120 s", (effect) => {
    const [reboot, ...more] = reboots(run([fail("prod/a-01", "130s", 0, effect)], SELF));
    expect(reboot).toBeGreaterThanOrEqual(60);
    expect(reboot).toBeLessThanOrEqual(120);
    expect(more).toEqual([]);
  });

  it("reboots every node once when the whole cluster loses its network", () => {
    expect(reboots(run([fail("prod", "2h", 0, "cut-off")], SELF))).toHaveLength(4);
  });

  it.each([
    ["a network outage of 50 s", fail("prod", "50s", 0, "cut-off")],
    ["the loss of the control plane", fail("prod/controllers", "2h")],
    ["a partition in which peers answer", fail("prod/b", "2h", 0, "partitioned")],
    ["a short failure of the kubelet", fail("prod/a-01", "3m", 0, "unmanaged")],
  ])("reboots nothing during %s", (_, fault) => {
    expect(reboots(run([fault], { ...SELF, timers: { deadAfter: "350s" } }))).toEqual([]);
  });

  it("reboots the last worker when its peers and the control plane are gone", () => {
    const timeline = run([fail(["prod/controllers", "prod/b"], "2h")], SELF);
    expect(times(timeline, /a-01 down/)).toHaveLength(1);
  });

  it.each([
    [4, 180],
    [20, 234],
    [50, 306],
  ])("with %i workers, assumes a reboot after %i s", (workers, expected) => {
    const timeline = run([fail("prod/a-01", "9h")], {
      ...SELF,
      others: workers - 1,
      timers: { fencing: "180s" },
    });
    expect(verdicts(timeline)).toEqual([60 + expected + 180]);
  });

  it("asks three peers first, and then a tenth of the rest at a time", () => {
    expect([0, 3, 4, 33, 103].map(peerCheckBatchCount)).toEqual([0, 1, 2, 11, 11]);
  });
});

describe("the node health check", () => {
  const AGENT = { platform: "kubevirt", recovery: "fence-agent" };
  const TWO = ["prod/a-01", "prod/b-01"];

  it("counts only workers, and rounds 51 % of them up", () => {
    expectLeftToResponders(run([fail(TWO, "9h")], AGENT), 60);
    expect(verdicts(run([fail(TWO, "9h")], { ...AGENT, others: 4 }))).toEqual([AUTOMATIC]);
  });

  it("starts fencing when enough workers are back", () => {
    const timeline = run([fail("prod/a-01", "9h"), fail("prod/b-01", "10m")], AGENT);
    expect(verdicts(timeline)).toEqual([600 + 30 + 180]);
  });

  it("remediates one control-plane node at a time", () => {
    const cluster = {
      hosts: { controllers: { count: 5, ...SERVER } },
      instances: { vm: vms(1) },
    };
    const script = [fail("prod/controllers-01", "20m"), fail("prod/controllers-02", "9h", 10)];
    expect(run(script, { ...AGENT, platform: "harvester", cluster }).since(T, /declared/)).toEqual([
      `${AUTOMATIC} controllers-01 declared dead`,
      `${1200 + 30 + 180} controllers-02 declared dead`,
    ]);
  });

  it("pauses during an upgrade on OpenShift only", () => {
    const more = { changes: { upgrade: { to: "prod", every: "30d", first: `${T - 60}s` } } };
    const during = (platform: string) =>
      run([fail("prod/a-01", "9h")], { ...AGENT, platform, more: { ...more, only: undefined } });
    expectLeftToResponders(during("openshift"), 60);
    expect(verdicts(during("kubevirt"))).toEqual([AUTOMATIC]);
  });
});

/**
 * The controller manager gives up its leadership after leader-elect-renew-deadline, which is 10 s upstream
 * and 12 s on OpenShift (cluster-kube-controller-manager-operator, defaultconfig.yaml).
 */
describe("a control-plane outage that begins 20 s after a host has died", () => {
  it.each([
    ["openshift", 11, "does not delay", AUTOMATIC],
    ["openshift", 13, "restarts", 20 + 13 + 5 + AUTOMATIC],
    ["kubevirt", 11, "restarts", 20 + 11 + 5 + AUTOMATIC],
  ])("on %s, and lasts %i s, %s the detection", (platform, seconds, _, expected) => {
    const timeline = run([fail("prod/a-01", "9h"), fail("endpoint", `${seconds}s`, 20)], {
      platform,
      recovery: "fence-agent",
      cluster: { management: "api" },
      timers: { managementBackAfter: "5s" },
      more: {
        domains: { endpoint: { kind: "load-balancer", start: "0s" } },
        services: { api: { needs: "endpoint" } },
      },
    });
    expect(verdicts(timeline)).toEqual([expected]);
  });
});

describe("the vSphere HA primary", () => {
  it("is each host equally often, whatever its position in the list", () => {
    const cluster = { platform: "vsphere", management: "none", hosts: { a: { count: 4, ...SERVER } } };
    const scenario = {
      only: "script",
      horizon: "1d",
      clusters: { prod: { ...cluster, instances: { vm: vms(4) } } },
    };
    const { simulation } = new TestTimeline(scenario, "random");
    const wins = [0, 0, 0, 0];
    for (let replication = 0; replication < 400; replication++) {
      simulation.begin("primary", replication);
      wins[simulation.mechanisms.detection.primaryOf(0)]++;
    }
    // Each count is binomial with a mean of 100 and a standard deviation of 8.7.
    for (const count of wins) expect(Math.abs(count - 100)).toBeLessThan(35);
  });
});
