/**
 * Tests second by second what vSphere HA does when hosts die. The timers are those of the HA deep dive
 * (equelin/vsphere-ha-deepdive, restarting_virtual_machines.md):
 * - A secondary host is declared dead after 18 s with heartbeat datastores, and after 15 s without.
 * - Preparing restarts takes 10 to 15 s (yellow-bricks.com/category/bcdr), fixed here at 10 s.
 * - When the primary dies, the election runs from 10 to 25 s, and restarts begin at 35 s.
 * - Guests start in 60 s, as set by the scenario.
 */
import { describe, expect, it } from "vitest";
import { crashing, type Fragment, failure, vms, vsphere, withDefaults } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;
const RESTARTS = /declared dead|starts on|runs/;

function run(cluster: Fragment, domains: Fragment = {}): TestTimeline {
  return new TestTimeline({ horizon: "11d", domains, clusters: { prod: cluster } }).run();
}

describe("a secondary host that dies", () => {
  const hosts = { a: crashing(1, "10d", "1h"), b: { count: 2 } };

  it("is declared dead after 18 s plus preparation, and its VM is available once it has started elsewhere", () => {
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T)).toEqual([
      "0 incident of a-01",
      "0 a-01 down",
      "0 vm-1 unavailable",
      "0 vm-1 lost",
      "28 a-01 declared dead",
      "28 vm-1 starts on b-01",
      "88 vm-1 runs",
      "88 vm-1 available",
      "3600 a-01 back",
    ]);
    expect(timeline.happened.filter(({ time }) => time > 0).every(({ incident }) => incident === 0)).toBe(
      true,
    );
  });

  it("is declared dead after 15 s plus preparation without heartbeat datastores", () => {
    const recovery = { deadAfter: "15s" };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) }, policies: { recovery } }));
    expect(timeline.since(T, RESTARTS)).toEqual([
      "25 a-01 declared dead",
      "25 vm-1 starts on b-01",
      "85 vm-1 runs",
    ]);
  });

  it("has its instances restarted one by one in priority order if the target has one start slot", () => {
    const priorities = ["low", "highest", "lowest", "medium", "high"] as const;
    const instances = Object.fromEntries(priorities.map((priority) => [priority, vms(2, { priority })]));
    const oneOther = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const recovery = { concurrencyPerHost: 1, handling: "60s" };
    const timeline = run(vsphere({ hosts: oneOther, instances, policies: { recovery } }));
    expect(timeline.since(T, /starts on/)).toEqual([
      "28 highest-1 starts on b-01",
      "88 high-1 starts on b-01",
      "148 medium-1 starts on b-01",
      "208 low-1 starts on b-01",
      "268 lowest-1 starts on b-01",
    ]);
  });

  it("has all its instances started at once, highest priority first, if the target has 32 start slots", () => {
    const instances = { low: vms(2, { priority: "low" }), high: vms(2, { priority: "high" }) };
    const oneOther = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const timeline = run(vsphere({ hosts: oneOther, instances }));
    expect(timeline.since(T, /starts on/)).toEqual(["28 high-1 starts on b-01", "28 low-1 starts on b-01"]);
  });

  it("restarts its instances itself if it returns before it is declared dead", () => {
    const quick = { a: crashing(1, "10d", "15s"), b: { count: 2 } };
    const timeline = run(vsphere({ hosts: quick, instances: { vm: vms(3) } }));
    expect(timeline.since(T, /back|declared|starts|runs/)).toEqual([
      "15 a-01 back",
      "15 vm-1 starts on a-01",
      "28 a-01 declared dead",
      "75 vm-1 runs",
    ]);
  });

  it("has its instances restarted only once it is declared dead, if returning hosts start nothing", () => {
    const quick = { a: crashing(1, "10d", "15s"), b: { count: 2 } };
    const recovery = { restartOnReturn: false };
    const timeline = run(vsphere({ hosts: quick, instances: { vm: vms(3) }, policies: { recovery } }));
    expect(timeline.since(T, /back|declared|starts|runs/)).toEqual([
      "15 a-01 back",
      "28 a-01 declared dead",
      "28 vm-1 starts on a-01",
      "88 vm-1 runs",
    ]);
  });

  it("keeps instances with local disks or without recovery down until it returns", () => {
    const instances = { vm: vms(2), off: vms(2, { recovery: "none" }), local: vms(2, { storage: "local" }) };
    const oneOther = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const timeline = run(vsphere({ hosts: oneOther, instances }));
    expect(timeline.since(T, /-1 (lost|starts|runs)/)).toEqual([
      "0 local-1 lost",
      "0 off-1 lost",
      "0 vm-1 lost",
      "28 vm-1 starts on b-01",
      "88 vm-1 runs",
      "3600 local-1 starts on a-01",
      "3600 off-1 starts on a-01",
      "3660 local-1 runs",
      "3660 off-1 runs",
    ]);
  });
});

describe("a primary host that dies", () => {
  it("has its instances restarted after the 35 s of the election instead of the 18 s of detection", () => {
    const hosts = { b: { count: 2 }, a: crashing(1, "10d", "1h") };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T, RESTARTS)).toEqual([
      "35 a-01 declared dead",
      "35 vm-3 starts on b-01",
      "95 vm-3 runs",
    ]);
  });

  it("makes a secondary that dies one second later wait for the election", () => {
    const hosts = { b: crashing(1, "864001s", "1h"), c: { count: 1 }, a: crashing(1, "10d", "1h") };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }));
    // The secondary's timers would expire at 1 + 18 + 10 = 29 s, but there is no primary until 35 s.
    expect(timeline.since(T, RESTARTS)).toEqual([
      "35 a-01 declared dead",
      "35 b-01 declared dead",
      "35 vm-3 starts on c-01",
      "35 vm-1 starts on c-01",
      "95 vm-3 runs",
      "95 vm-1 runs",
    ]);
  });

  it("does not delay the detection of a host whose timers expire after the election", () => {
    const hosts = { b: crashing(1, "864010s", "1h"), c: { count: 1 }, a: crashing(1, "10d", "1h") };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T, /declared/)).toEqual(["35 a-01 declared dead", "38 b-01 declared dead"]);
  });

  it("is succeeded by the next host, whose death then costs another election", () => {
    const hosts = { c: { count: 1 }, b: crashing(1, "864100s", "1h"), a: crashing(1, "10d", "1h") };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T, /declared/)).toEqual(["35 a-01 declared dead", "135 b-01 declared dead"]);
  });

  it("is a secondary after it returns", () => {
    const hosts = {
      b: { count: 2 },
      a: { count: 1, failures: { one: failure("10d", "1h"), two: failure("10.1d", "1h") } },
    };
    const timeline = run(
      vsphere({ hosts, instances: { vm: vms(3) }, policies: { recovery: { restartOnReturn: false } } }),
    );
    expect(timeline.since(T, /a-01 declared/)).toEqual(["35 a-01 declared dead", "8668 a-01 declared dead"]);
  });
});

describe("with overlapping host failures, HA", () => {
  it("restarts an instance again when its target dies while it starts", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "864040s", "1h"), c: { count: 1 } };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T, /vm-1 (lost|starts|runs)/)).toEqual([
      "0 vm-1 lost",
      "28 vm-1 starts on b-01",
      "40 vm-1 lost",
      "68 vm-1 starts on c-01",
      "128 vm-1 runs",
    ]);
    const { incidents, activity } = timeline.tables();
    expect(
      incidents.map(({ part, instances_lost, instances_restarted, recovery_s }) => [
        part,
        instances_lost,
        instances_restarted,
        recovery_s,
      ]),
    ).toEqual([
      // From 40 s on, its instance belongs to the second incident. The host returns after an hour.
      ["a-01", 1, 0, 3600],
      ["b-01", 2, 2, 3600],
    ]);
    expect(activity.restarts).toBe(2);
  });

  it("frees the start slot of an instance that is lost while starting, and waits for a new primary", () => {
    // Host b has one start slot and dies while it is powering on vm-3 from host a. It returns soon and must
    // be able to use the slot again.
    const hosts = { a: crashing(1, "10d", "2h"), b: crashing(1, "864040s", "100s") };
    const recovery = { concurrencyPerHost: 1, handling: "60s", restartOnReturn: false };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) }, policies: { recovery } }));
    expect(timeline.since(T, /starts/)).toEqual([
      "28 vm-3 starts on b-01",
      // Host b was the last one, so there is no primary until it has returned and read the protected list:
      // 140 s + 35 s.
      "175 vm-1 starts on b-01",
      "235 vm-3 starts on b-01",
      "295 vm-2 starts on b-01",
    ]);
  });

  it("declares both hosts dead if a second one dies during the recovery of the first", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "864020s", "1h"), c: { count: 2 } };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(4) } }));
    expect(timeline.since(T, RESTARTS)).toEqual([
      "28 a-01 declared dead",
      "28 vm-1 starts on c-01",
      "48 b-01 declared dead",
      "48 vm-2 starts on c-02",
      "88 vm-1 runs",
      "108 vm-2 runs",
    ]);
  });
});

describe("when all hosts have two power feeds", () => {
  const domains = {
    north: { kind: "feed", failures: { loss: failure("10d", "1h") } },
    south: { kind: "feed", failures: { loss: failure("864600s", "2h") } },
  };
  const hosts = withDefaults(
    { needs: "1 of north + south" },
    {
      slow: { count: 1, start: "15m" },
      quick: { count: 1, start: "5m" },
      slower: { count: 1, start: "20m" },
    },
  );

  it("they go down only when the second feed fails, and return with the first feed that is repaired", () => {
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) } }), domains);
    expect(timeline.since(T, /incident|down|back/)).toEqual([
      "0 incident of north",
      "600 incident of south",
      "600 slow-01 down",
      "600 quick-01 down",
      "600 slower-01 down",
      "3900 quick-01 back",
      "4500 slow-01 back",
      "4800 slower-01 back",
    ]);
    expect(timeline.since(T, /starts|runs/)).toEqual([
      // The first host to return becomes primary, reads the protected list, and restarts all VMs 35 s later.
      "3935 vm-2 starts on quick-01",
      "3935 vm-1 starts on quick-01",
      "3935 vm-3 starts on quick-01",
      "3995 vm-2 runs",
      "3995 vm-1 runs",
      "3995 vm-3 runs",
    ]);
  });

  it("after both fail, VMs that do not fit on the first host to return wait for the next", () => {
    const big = vms(3, { reserved: { memory: "8GiB" }, memory: "40GiB" });
    const instances = { vm: { ...big, reserved: { memory: "40GiB" } } };
    const timeline = run(vsphere({ hosts, instances }), domains);
    expect(timeline.since(T, /starts|runs|stranded/)).toEqual([
      "3935 vm-2 starts on quick-01",
      "3935 vm-1 stranded",
      "3935 vm-3 stranded",
      "3995 vm-2 runs",
      "4500 vm-1 starts on slow-01",
      "4500 vm-3 stranded",
      "4560 vm-1 runs",
      "4800 vm-3 starts on slower-01",
      "4860 vm-3 runs",
    ]);
    const { incidents, activity } = timeline.tables();
    expect(
      incidents.map(({ part, hosts_lost, instances_lost, instances_restarted, instances_stranded }) => [
        part,
        hosts_lost,
        instances_lost,
        instances_restarted,
        instances_stranded,
      ]),
    ).toEqual([
      ["north", 0, 0, 0, 0],
      ["south", 3, 3, 3, 2],
    ]);
    expect(activity.stranded_instance_s).toBe(4500 - 3935 + 4800 - 3935);
  });

  it("after both fail, hosts without autostart start nothing until there is a primary", () => {
    const recovery = { restartOnReturn: false };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(3) }, policies: { recovery } }), domains);
    expect(timeline.since(T, /starts/)).toEqual([
      "3935 vm-1 starts on quick-01",
      "3935 vm-2 starts on quick-01",
      "3935 vm-3 starts on quick-01",
    ]);
  });
});
