/**
 * Timelines of OpenStack, checked against the timings in its sources:
 * - Nova notices a dead compute host after 50 to 60 s (nova/conf/service.py: service_down_time 60 s,
 *   report_interval 10 s) but takes no action (nova/doc/source/admin/evacuate.rst). The host's instances stay
 *   off when it returns (nova/conf/compute.py: resume_guests_state_on_host_boot false).
 * - Pacemaker fences a host within 60 s (stonith-timeout), and Masakari polls for fenced hosts every 60 s
 *   (masakarimonitors/conf/host.py: monitoring_interval).
 * - Masakari then sleeps for 180 s (masakari/conf/engine.py: wait_period_after_service_update) and evacuates
 *   three instances at a time (host_failure_recovery_threads), each in 10 to 60 s (assumption; it gives up
 *   after 90 s).
 * - Compute hosts are seen again 10 to 40 s after the control plane returns (oslo.messaging reconnects in 1
 *   to 30 s, and the next report follows after 10 s).
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { crashing, type Fragment, failure, vms } from "../timelines/scenario-builders.ts";
import { expectMeanOutage } from "./mean-outage.ts";
import { expectTimeline, type PlatformSetup, runOn, T } from "./platform-timeline.ts";

const OPERATOR = { recovery: { operator: "1h" } };
const ENABLING = { recovery: { ...OPERATOR.recovery, enabling: "240s" } };

interface Setup extends PlatformSetup {
  /**
   * The failure modes of the control plane. `db`, `mq` and `api` each apply to two of the three machines of
   * that tier, and `one` applies to the third machine of every tier.
   */
  readonly control?: {
    readonly db?: Fragment;
    readonly mq?: Fragment;
    readonly api?: Fragment;
    readonly one?: Fragment;
  };
}

/**
 * Runs compute hosts with a control plane that has three machines each for the database, the message queue
 * and the APIs.
 */
const run = ({ control = {}, ...overrides }: Setup) =>
  runOn("openstack", {
    beside: Object.fromEntries(
      (["db", "mq", "api"] as const).flatMap((tier) => [
        [tier, { count: 2, failures: control[tier] }],
        [`${tier}-third`, { failures: control.one }],
      ]),
    ),
    services: {
      api: { needs: "1 of beside/api" },
      keystone: { quorum: { galera: ["db", "db-third"] }, needs: "api" },
      nova: { quorum: { rabbitmq: ["mq", "mq-third"] }, needs: "keystone" },
      "management-plane": { needs: ["keystone", "nova"] },
    },
    management: "management-plane",
    policies: OPERATOR,
    ...overrides,
  });

const MASAKARI = "masakari";
/**
 * The bounds, in seconds, from a host's death to the first evacuation: polling, fencing and Masakari's sleep.
 */
const EVACUATED = [5 + 5 + 180, 68 + 60 + 180] as const;
/** The bounds, in seconds, from a host's death until the monitor stops retrying its notification. */
const MISSED = [5 + 5 + 120, 68 + 60 + 120] as const;
/** The bounds, in seconds, from an evacuation or manual start until the guest is up. */
const UP = [10 + 60, 60 + 60] as const;
const RUNS = [EVACUATED[0] + UP[0], EVACUATED[1] + UP[1]] as const;

const DYING = { a: crashing(1, "10d", "2h"), b: { count: 2 } };
const RECOVERY = /vm-1 |declared|a-01 (down|back)/;

describe("when a host dies", () => {
  it("its instance stays off without evacuation until the host returns and a waiting operator starts it", () => {
    expectTimeline(run({ hosts: DYING, recovery: "none" }), RECOVERY, [
      [0, 0, "a-01 down"],
      [0, 0, "vm-1 unavailable"],
      [0, 0, "vm-1 lost"],
      [7200, 7200, "a-01 back"],
      // The instance starts in place, without an evacuation.
      [7200, 7200, "vm-1 starts on a-01"],
      [7200 + UP[0], 7200 + UP[1], "vm-1 runs"],
      [7200 + UP[0], 7200 + UP[1], "vm-1 available"],
    ]);
  });

  it("an operator evacuates its instance an hour after Nova notices", () => {
    expectTimeline(run({ hosts: DYING, recovery: "people" }), /vm-1 (starts|runs)|declared|back/, [
      [50, 60, "a-01 declared dead"],
      [3650, 3660, "vm-1 starts on b-02"],
      [3650 + UP[0], 3660 + UP[1], "vm-1 runs"],
      [7200, 7200, "a-01 back"],
    ]);
  });

  it("Masakari evacuates its instance after about 4 min", () => {
    expectTimeline(run({ hosts: DYING, recovery: MASAKARI }), /vm-1 (starts|runs)|declared|back/, [
      [...EVACUATED, "a-01 declared dead"],
      [...EVACUATED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [7200, 7200, "a-01 back"],
    ]);
  });

  it("its instance is left to operators if the host returns before Masakari notices", () => {
    const hosts = { a: crashing(1, "10d", "4s"), b: { count: 2 } };
    expectTimeline(run({ hosts, recovery: MASAKARI }), /vm-1 (starts|runs)|declared|a-01 (down|back)/, [
      [0, 0, "a-01 down"],
      [4, 4, "a-01 back"],
      [3600, 3600, "vm-1 starts on a-01"],
      [3600 + UP[0], 3600 + UP[1], "vm-1 runs"],
    ]);
  });

  it("Masakari evacuates three instances at a time", () => {
    const timeline = run({
      hosts: DYING,
      recovery: MASAKARI,
      policies: { recovery: { handling: "20s" } },
      instances: { vm: vms(24, { cpu: 1, memory: "2GiB" }) },
    });
    const [first, ...others] = timeline.times(/starts on b/);
    expect(others.map((time) => Math.round(time - first))).toEqual([0, 0, 20, 20, 20, 40, 40]);
  });

  it("Masakari's reserved host, which was kept empty, takes the instance that fits nowhere else", () => {
    const groups = { a: crashing(1, "10d", "5h"), b: { count: 2 }, spare: {} };
    const timeline = run({
      hosts: groups,
      recovery: MASAKARI,
      instances: { vm: vms(3, { memory: "60GiB" }) },
      spare: { dedicated: 1 },
    });
    expect(timeline.since(0, /vm-\d (starts|stranded)/, 1)).toEqual([]);
    expectTimeline(timeline, /vm-1 (stranded|starts)/, [[...EVACUATED, "vm-1 starts on spare-01"]]);
  });

  it("an instance whose anti-affinity excludes all other hosts goes to ERROR and waits for an operator", () => {
    const timeline = run({
      hosts: DYING,
      instances: { vm: vms(3, { apart: "host" }) },
      recovery: MASAKARI,
      policies: ENABLING,
    });
    const [noValidHost] = timeline.times(/vm-1 not powered on/);
    expect(noValidHost - T).toBeGreaterThanOrEqual(EVACUATED[0]);
    expect(noValidHost - T).toBeLessThanOrEqual(EVACUATED[1]);
    // The operator arrives after an hour and waits for the host, which then has to be enabled.
    expect(timeline.times(/vm-1 starts/)[0] - T).toBe(7200 + 240);
  });

  it("an instance that finds no capacity fails once, and an operator starts it when capacity returns", () => {
    const hosts = { a: crashing(1, "10d", "5h"), b: { count: 2 } };
    const timeline = run({
      hosts,
      instances: { vm: vms(3, { memory: "60GiB" }) },
      recovery: MASAKARI,
      policies: ENABLING,
    });
    expect(timeline.times(/vm-\d not powered on/)).toHaveLength(1);
    expect(timeline.times(/vm-\d starts/)[0] - T).toBe(5 * 3600 + 240);
  });
});

describe("when a running host is cut off", () => {
  const domains = { switch: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { a: { in: "switch" }, b: { count: 2 } };

  for (const recovery of ["none", "people"]) {
    it(`it is not fenced with recovery ${recovery}, and its instance keeps running and becomes reachable again`, () => {
      const timeline = run({ domains, hosts, recovery });
      expectTimeline(timeline, RECOVERY, [
        [0, 0, "vm-1 unavailable"],
        [3600, 3600, "vm-1 available"],
      ]);
    });
  }

  it("Pacemaker fences it before Masakari evacuates its instance", () => {
    const timeline = run({ domains, hosts, recovery: MASAKARI });
    expectTimeline(timeline, RECOVERY, [
      [0, 0, "vm-1 unavailable"],
      [10, 128, "a-01 down"],
      [10, 128, "vm-1 lost"],
      [...EVACUATED, "a-01 declared dead"],
      [...EVACUATED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [...RUNS, "vm-1 available"],
      [610, 728, "a-01 back"],
    ]);
    const [down] = timeline.times(/a-01 down/);
    const [declared] = timeline.times(/declared/);
    expect(declared - down).toBeCloseTo(180, 6);
  });
});

describe("when a rack is lost", () => {
  const rack = (count: number) => ({
    rack: { count },
    feed: { failures: { cut: failure("10d", "1h") } },
  });
  const inFailingRack = { in: ["rack-1", "feed"] };

  it("its instances are evacuated to the other rack if the IPMI check is disabled", () => {
    const hosts = { a: { count: 2, ...inFailingRack }, b: { count: 4, in: "rack-2" } };
    const recovery = { masakari: { disable_ipmi_check: true } };
    const timeline = run({ domains: rack(2), hosts, instances: { vm: vms(6) }, recovery });
    // Nothing is fenced, so only polling and Masakari's sleep remain.
    for (const [i, start] of timeline.times(/starts on b/).entries()) {
      expect(start - T, `start ${i}`).toBeGreaterThanOrEqual(5 + 180);
      expect(start - T, `start ${i}`).toBeLessThanOrEqual(68 + 180);
    }
    expect(timeline.times(/starts on b/)).toHaveLength(2);
  });

  it("no host is declared dead while most hosts are down, because the monitors have no quorum", () => {
    const hosts = { a: { count: 3, ...inFailingRack }, b: { count: 2, in: "rack-2" } };
    const timeline = run({ domains: rack(2), hosts, instances: { vm: vms(5) }, recovery: MASAKARI });
    expect(timeline.since(T, /declared/, T + 4200)).toEqual([]);
    // An operator is alerted when the monitors notice the hosts, after 5 to 68 s, and arrives an hour later.
    expect(timeline.times(/starts/)[0] - T).toBeGreaterThanOrEqual(3600 + 5);
  });
});

describe("when a host dies while the control plane is down", () => {
  it("Masakari misses the host, and an operator evacuates it", () => {
    const timeline = run({
      hosts: { a: crashing(1, "10d", "5h"), b: { count: 2 } },
      recovery: MASAKARI,
      control: { api: { outage: failure("863940s", "1h") } },
    });
    // The control plane fails a minute before the host. The operator is called when the monitor gives up.
    expectTimeline(timeline, /management-plane|declared|vm-1 (starts|runs)/, [
      [3540, 3540, "management-plane up"],
      [3600 + MISSED[0], 3600 + MISSED[1], "vm-1 starts on b-02"],
      [3600 + MISSED[0] + UP[0], 3600 + MISSED[1] + UP[1], "vm-1 runs"],
    ]);
  });
});

describe("when the shared storage is lost", () => {
  it("instances hang and resume without a restart", () => {
    const domains = { array: { failures: { fault: failure("10d", "1h") } } };
    const hosts = { a: { count: 3 } };
    const timeline = run({ domains, hosts, storage: "array", recovery: MASAKARI });
    expectTimeline(timeline, /vm-1|lost|starts|declared/, [
      [0, 0, "vm-1 unavailable"],
      [3600, 3600, "vm-1 available"],
    ]);
  });
});

describe("when a second host dies", () => {
  it("Masakari tries again to evacuate an instance that was starting on it", () => {
    const hosts = {
      a: crashing(1, "10d", "5h", { memory: "128GiB" }),
      // Host b fails after the latest possible evacuation.
      b: crashing(1, `${T + 320}s`, "5h"),
      c: { count: 3 },
    };
    const timeline = run({
      hosts,
      instances: { vm: vms(1, { start: "10m" }), other: vms(3, { memory: "60GiB", in: "c" }) },
      recovery: MASAKARI,
    });
    expectTimeline(
      timeline,
      /^vm-1 (lost|starts|runs|stranded|not powered on)/,
      [
        [0, 0, "vm-1 lost"],
        [...EVACUATED, "vm-1 starts on b-01"],
        [320, 320, "vm-1 lost"],
        [320 + EVACUATED[0], 320 + EVACUATED[1], "vm-1 stranded"],
        [320 + EVACUATED[0], 320 + EVACUATED[1], "vm-1 not powered on"],
      ],
      1000,
    );
  });
});

describe("a control-plane outage stops", () => {
  const HOUR = 3600;
  // A maintenance rollout is due five minutes into the outage, and a host fails ten minutes into it.
  const runControlOutage = (control: Setup["control"]) =>
    run({
      hosts: { a: crashing(1, `${T + 600}s`, "5h"), b: { count: 5 } },
      control,
      recovery: MASAKARI,
      changes: { patches: { to: "prod", every: "30d", first: `${T + 300}s`, takes: "10m" } },
      policies: { ...OPERATOR, maintenance: { pauseWhenDegraded: false } },
      instances: { vm: vms(6) },
    });
  const outage = { outage: failure("10d", "1h") };
  const SERVICES = /^(keystone|nova|management-plane) down/;

  const cases: [string, Setup["control"], string[]][] = [
    [
      "Galera: every API, as Keystone has no database",
      { db: outage },
      ["keystone", "nova", "management-plane"],
    ],
    ["RabbitMQ: Nova, while Keystone answers", { mq: outage }, ["nova", "management-plane"]],
    [
      "the API machines: Keystone and all behind it",
      { api: outage },
      ["keystone", "nova", "management-plane"],
    ],
  ];
  for (const [name, control, stopped] of cases) {
    it(name, () => {
      const timeline = runControlOutage(control);
      const down = timeline
        .since(T, / down$/, T + 1)
        .filter((line) => SERVICES.test(line.replace(/^\S+ /, "")));
      expect(down.map((line) => line.replace(/^0 (.*) down$/, "$1")).sort()).toEqual([...stopped].sort());
      // All instances keep running, except the one on the dead host.
      const lost = timeline.since(T, /^vm.* (lost|unavailable)/, T + HOUR);
      expect([...new Set(lost.map((line) => line.split(" ")[1]))]).toEqual(["vm-1"]);
      // Nothing is evacuated, migrated or drained before the control plane is back.
      expect(timeline.since(T, /starts on|maintenance of|declared/, T + HOUR)).toEqual([]);
      const [evacuation] = timeline.times(/vm-1 starts on/);
      // Masakari misses the host, which dies after 600 s, and the operator takes an hour.
      expect(evacuation - T).toBeGreaterThanOrEqual(600 + MISSED[0] + HOUR);
      expect(evacuation - T).toBeLessThanOrEqual(600 + MISSED[1] + HOUR);
      const [maintenance] = timeline.times(/maintenance of/);
      expect(maintenance - T).toBeGreaterThanOrEqual(HOUR);
    });
  }

  it("the API only until Galera excludes its member, if one machine of each tier is down", () => {
    const timeline = run({
      hosts: { a: crashing(1, `${T + 600}s`, "5h"), b: { count: 3 } },
      control: { one: outage },
      recovery: MASAKARI,
    });
    const events = timeline.since(T, /majority|^nova|^keystone/, T + HOUR);
    expect(events.map((event) => event.replace(/\.\d+/, ""))).toEqual([
      "0 keystone down",
      "0 nova down",
      "5 keystone up",
      "5 nova up",
    ]);
    expect(timeline.times(/vm-1 starts on/)[0] - T).toBeLessThanOrEqual(600 + EVACUATED[1]);
  });
});

describe("placement", () => {
  /** Returns how many instances of `flavor` fit on the only host that they may use. */
  const fitting = (flavor: Fragment, host: Fragment = {}) =>
    run({
      hosts: { a: { ...host }, b: { count: 3 } },
      instances: { vm: { ...flavor, in: "a" } },
    })
      .hostsOf("vm")
      .filter((host) => host !== "nowhere").length;

  it("allows at most 1.5 vCPUs per core", () => {
    expect(fitting(vms(13, { cpu: 2, memory: "1GiB" }))).toBe(12);
  });

  it("allows at most the host's memory minus 512 MiB", () => {
    expect(fitting(vms(9, { cpu: 1, memory: "8GiB" }))).toBe(7);
  });

  it("neither overcommits dedicated CPUs nor lets them span NUMA nodes", () => {
    expect(fitting(vms(5, { cpu: 6, memory: "8GiB", pinned: true }), { numa: 2 })).toBe(2);
  });

  it("takes huge pages only from the host's reserved pool", () => {
    expect(fitting(vms(5, { cpu: 2, memory: "8GiB", hugePages: true }), { hugePages: "16GiB" })).toBe(2);
  });
});

describe("an instance's mean downtime after its host dies equals the sum of the timers' means", () => {
  ciTest("with Masakari", () => {
    const expected = (5 + 68) / 2 + (5 + 60) / 2 + 180 + (10 + 60) / 2 + 60;
    expectMeanOutage({ platform: "openstack", recovery: MASAKARI, repair: "10m", expected });
  });

  ciTest("with evacuation by an operator", () => {
    const expected = 55 + 30 * 60 + 35 + 60;
    expectMeanOutage({
      platform: "openstack",
      recovery: "people",
      operator: "10m..50m",
      repair: "2h",
      expected,
    });
  });

  ciTest("without evacuation", () => {
    // An operator who arrives within 50 min is already waiting when the host returns, and checks it for 2
    // to 8 min.
    const expected = 2 * 3600 + 35 + 300 + 60;
    expectMeanOutage({
      platform: "openstack",
      recovery: "none",
      operator: "10m..50m",
      repair: "2h",
      expected,
    });
  });
});
