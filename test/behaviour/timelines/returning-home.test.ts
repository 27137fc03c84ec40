/**
 * Tests that instances restarted elsewhere migrate back when their home host returns (Nutanix AHV:
 * next.nutanix.com, "Configuring HA in Acropolis"). A migration takes 10 s of fixed overhead, because memory
 * is copied in negligible time.
 */
import { describe, expect, it } from "vitest";
import { timelineWithMigrations } from "./migration-timeline.ts";
import { crashing, type Fragment, vms, vsphere, withDefaults } from "./scenario-builders.ts";
import { DAY, type TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;
const PLACES = /starts on|runs|migrates| back|declared dead/;

function createTimeline(cluster: Fragment, more: Fragment = {}): TestTimeline {
  return timelineWithMigrations({ horizon: "11d", clusters: { prod: cluster }, ...more });
}

const MIGRATION = { overhead: "10s", streamBandwidth: "unlimited" };
const hosts = withDefaults({ network: "10000000Gbps" }, { a: crashing(1, "10d", "1h"), b: { count: 2 } });

function returning(more: Fragment = {}): Fragment {
  const { policies, ...rest } = more;
  return vsphere({
    hosts,
    instances: { vm: vms(3) },
    policies: { recovery: { returnsHome: true }, migration: MIGRATION, ...(policies as Fragment) },
    ...rest,
  });
}

describe("an instance restarted elsewhere", () => {
  it("migrates back when its host returns, within the same incident", () => {
    const timeline = createTimeline(returning()).run();
    expect(timeline.since(T, PLACES)).toEqual([
      "28 a-01 declared dead",
      "28 vm-1 starts on b-01",
      "88 vm-1 runs",
      "3600 a-01 back",
      "3610 vm-1 migrates to a-01: return",
    ]);
    expect(timeline.hostOf("vm-1")).toBe("a-01");
    const incidents = timeline.happened.filter(({ what }) => /vm-1 lost|migrates/.test(what));
    expect(incidents.map(({ incident }) => incident)).toEqual([0, 0]);
  });

  it("stays on its new host if the platform does not move instances back", () => {
    const timeline = createTimeline(returning({ policies: { recovery: { returnsHome: false } } })).run();
    expect(timeline.since(T, /migrates/)).toEqual([]);
    expect(timeline.hostOf("vm-1")).toBe("b-01");
  });

  it("migrates back only once management is up again", () => {
    const manager = { host: crashing(1, "10d", "5h") };
    const clusters = {
      prod: { ...returning(), management: "vcenter" },
      mgmt: { platform: "plain", hosts: manager },
    };
    const services = { vcenter: { needs: "mgmt" } };
    const timeline = createTimeline({}, { clusters, services }).run();
    expect(timeline.since(T, /migrates|host-01 back|a-01 back/)).toEqual([
      "3600 a-01 back",
      "18000 host-01 back",
      "18010 vm-1 migrates to a-01: return",
    ]);
  });

  it("returns to its own home host when two hosts fail in turn", () => {
    // b-01 dies after a-01 has returned. Its instance restarts on another host and later returns to b-01.
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "244h", "1h"), c: { count: 1 } };
    const timeline = createTimeline(
      returning({ hosts: withDefaults({ network: "10000000Gbps" }, hosts) }),
    ).run();
    const homes = timeline.hostsOf("vm");
    expect(homes).toEqual(["a-01", "b-01", "c-01"]);
    expect(timeline.since(T, /migrates/)).toEqual([
      "3610 vm-1 migrates to a-01: return",
      "18010 vm-2 migrates to b-01: return",
    ]);
  });

  it("lets waiting restarts use its home host first, and returns once they have left", () => {
    // Each host fits one VM. When a dies, vm-1 goes to c. When b dies, vm-2 waits and takes a once that
    // returns.
    const full = { cpu: 2, memory: "40GiB", reserved: { memory: "40GiB" }, start: "60s" };
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "240.5h", "3h"), c: { count: 1 } };
    const cluster = returning({
      hosts: withDefaults({ network: "10000000Gbps" }, hosts),
      instances: { vm: { count: 2, ...full } },
    });
    expect(
      createTimeline(cluster)
        .run()
        .since(T, /starts on|migrates| back/),
    ).toEqual([
      "28 vm-1 starts on c-01",
      "3600 a-01 back",
      "3600 vm-2 starts on a-01",
      "12600 b-01 back",
      "12610 vm-2 migrates to b-01: return",
      "12620 vm-1 migrates to a-01: return",
    ]);
  });

  it("does not return while a hard rule forbids it", () => {
    // Every host now has enough capacity, but vm-2 may run only on a or b, and the two VMs may not share a
    // host.
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "240.5h", "3h"), c: { count: 1 } };
    const cluster = returning({
      hosts: withDefaults({ network: "10000000Gbps" }, hosts),
      instances: { vm: vms(2, { apart: "host" }) },
      rules: { there: { pin: "vm-2", to: ["a", "b"], must: true } },
    });
    expect(
      createTimeline(cluster)
        .run()
        .since(T, /starts on|migrates| back/),
    ).toEqual([
      "28 vm-1 starts on c-01",
      "3600 a-01 back",
      "3600 vm-2 starts on a-01",
      "12600 b-01 back",
      "12610 vm-2 migrates to b-01: return",
      "12620 vm-1 migrates to a-01: return",
    ]);
  });
});

describe("an instance that the platform migrates", () => {
  it("has the target as its new home after rebalancing", () => {
    // Placement goes round-robin, so all busy VMs start on a-01 and use 6 of its 16 cores. The other hosts
    // are idle.
    const idle = { demand: "0%" };
    const busy = { demand: "100%" };
    const hosts = { a: { count: 1 }, b: crashing(1, "10d", "1h"), c: { count: 1 } };
    const cluster = returning({
      hosts: withDefaults({ network: "10000000Gbps" }, hosts),
      instances: {
        first: vms(1, busy),
        between: vms(2, idle),
        second: vms(1, busy),
        "between-2": vms(2, idle),
        third: vms(1, busy),
        "between-3": vms(2, idle),
      },
      rebalancing: { drs: { threshold: 4 } },
      policies: { rebalancing: { interval: "7d" } },
    });
    const timeline = createTimeline(cluster).run();
    const moved = timeline.since(0, /rebalancing/, T);
    // One move lowers the load from 38 % to 25 %, which is below the limit of 30 %.
    expect(moved).toEqual(["604810 third-1 migrates to b-01: rebalancing"]);
    expect(timeline.since(T, /third-1 (starts|migrates)/)).toEqual([
      "28 third-1 starts on a-01",
      "3610 third-1 migrates to b-01: return",
    ]);
  });

  it("has the target as its new home after a move that repairs a rule", () => {
    const cluster = returning({
      hosts: withDefaults({ network: "10000000Gbps" }, { a: { count: 1 }, b: { count: 1, joins: "10d" } }),
      instances: { vm: vms(2, { spread: "host" }) },
      rebalancing: { drs: { threshold: 1 } },
      policies: { rebalancing: { interval: "1m" } },
    });
    expect(
      createTimeline(cluster)
        .run()
        .since(T, /migrates/),
    ).toEqual(["70 vm-1 migrates to b-01: rule"]);
  });

  it("keeps its home after a drain, and returns there after the maintenance", () => {
    const cluster = returning({
      hosts: withDefaults({ network: "10000000Gbps" }, { a: { count: 1 }, b: { count: 1 } }),
      instances: { vm: vms(2) },
    });
    const changes = { patches: { to: "prod", every: "30d", first: "10d", takes: "1h" } };
    const timeline = createTimeline(cluster, { changes }).run();
    expect(timeline.since(T, /migrates|maintenance of| back/)).toEqual([
      "0 maintenance of a-01",
      "10 vm-1 migrates to b-01: maintenance",
      "3610 a-01 back",
      "3610 maintenance of b-01",
      // b-01 is drained before vm-1 could start its migration home.
      "3620 vm-1 migrates to a-01: maintenance",
      "3620 vm-2 migrates to a-01: maintenance",
      "7220 b-01 back",
      "7230 vm-2 migrates to b-01: return",
    ]);
  });
});
