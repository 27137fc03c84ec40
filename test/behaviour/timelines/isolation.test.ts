/**
 * Tests the isolation response of hosts that lose their management network. The timers are those of the HA
 * deep dive (equelin/vsphere-ha-deepdive, restarting_virtual_machines.md) and of KB 322784:
 * - A secondary starts an election at 10 s, elects itself and pings at 25 s, is isolated at 30 s, and
 *   responds at 60 s.
 * - The primary is isolated at 5 s and responds at 35 s.
 * - The delay before the response is 30 s (das.config.fdm.isolationPolicyDelaySec).
 * - Restarts follow the response after the preparation time, here 10 s.
 *
 * The response is deferred while no host could restart the instances. It is applied anyway if the host cannot
 * find that out because it has also lost its storage (vSphere API, ClusterDasVmSettingsIsolationResponse; HA
 * deep dive).
 */
import { describe, expect, it } from "vitest";
import { crashing, type Fragment, failure, vms, vsphere } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;

function management(repair: string, lifetime = "10d"): Fragment {
  return { kind: "management", failures: { fault: failure(lifetime, repair) } };
}

function run(domains: Fragment, cluster: Fragment): TestTimeline {
  return new TestTimeline({ horizon: "11d", domains, clusters: { prod: cluster } }).run();
}

const POWER_OFF = { ha: { isolation: "power-off" } };
const SHUT_DOWN = { ha: { isolation: "shut-down" } };
/** Hosts of which only the first, a secondary, loses its management network. The last host is the primary. */
const SECONDARY = { a: { count: 1, needs: "mgmt" }, b: { count: 2 } };
const PRIMARY = { b: { count: 2 }, a: { count: 1, needs: "mgmt" } };
const ALL = { host: { count: 3, needs: "mgmt" } };

describe("an isolated secondary host", () => {
  it("powers its instances off after 60 s, and they are restarted elsewhere", () => {
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(timeline.since(T)).toEqual([
      "0 incident of mgmt",
      "60 vm-1 unavailable",
      "60 vm-1 lost",
      "70 a-01 declared dead",
      "70 vm-1 starts on b-01",
      "130 vm-1 runs",
      "130 vm-1 available",
    ]);
  });

  it("starts a graceful shutdown after 60 s, which lasts as long as the guests need", () => {
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) }, recovery: SHUT_DOWN }),
    );
    expect(timeline.since(T, /lost|starts/)).toEqual(["105 vm-1 lost", "115 vm-1 starts on b-01"]);
  });

  it("leaves its instances running and available by default", () => {
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) } }),
    );
    expect(timeline.since(T)).toEqual(["0 incident of mgmt"]);
  });

  it("does nothing if the network returns a second before the response", () => {
    const timeline = run(
      { mgmt: management("59s") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(timeline.since(T)).toEqual(["0 incident of mgmt"]);
  });

  it("completes a shutdown if the network returns meanwhile, and may then receive the restart itself", () => {
    const oneOther = { a: { count: 1, needs: "mgmt" }, b: { count: 1 } };
    const timeline = run(
      { mgmt: management("80s") },
      vsphere({ hosts: oneOther, instances: { vm: vms(2) }, recovery: SHUT_DOWN }),
    );
    expect(timeline.since(T, /lost|starts/)).toEqual(["105 vm-1 lost", "115 vm-1 starts on a-01"]);
  });

  it("does not stop instances that could not restart, because of local disks or disabled recovery", () => {
    const instances = { vm: vms(2), local: vms(2, { storage: "local" }), off: vms(2, { recovery: "none" }) };
    const oneOther = { a: { count: 1, needs: "mgmt" }, b: { count: 1 } };
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({ hosts: oneOther, instances, recovery: POWER_OFF }),
    );
    expect(timeline.since(T, /lost/)).toEqual(["60 vm-1 lost"]);
  });

  it("with two overlapping causes counts from the first, and stays isolated until the last has ended", () => {
    const hosts = { a: { count: 1, needs: ["mgmt", "switch"] }, b: { count: 2 } };
    const domains = { mgmt: management("30s"), switch: { failures: { fault: failure("864020s", "1h") } } };
    const timeline = run(domains, vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }));
    expect(timeline.since(T, /vm-1 (lost|starts)/)).toEqual(["60 vm-1 lost", "70 vm-1 starts on b-01"]);
  });

  it("is declared dead by the usual timers if it dies before its response", () => {
    const hosts = { a: crashing(1, "864040s", "1h", { needs: "mgmt" }), b: { count: 2 } };
    const timeline = run(
      { mgmt: management("2h") },
      vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(timeline.since(T, /lost|starts/)).toEqual(["40 vm-1 lost", "68 vm-1 starts on b-01"]);
  });

  it("is declared dead despite reconnecting, if it crashed meanwhile and lost its instances", () => {
    const hosts = { a: crashing(1, "864001s", "5s", { needs: "mgmt" }), b: { count: 2 } };
    const policies = { recovery: { whenSilent: "fence", restartOnReturn: false } };
    const timeline = run(
      { mgmt: management("10s") },
      vsphere({ hosts, instances: { vm: vms(3) }, policies }),
    );
    expect(timeline.since(T, /lost|declared|starts/)).toEqual([
      "1 vm-1 lost",
      "28 a-01 declared dead",
      "28 vm-1 starts on a-01",
    ]);
  });

  it("starts only instances with local disks if it is repaired while still isolated", () => {
    const oneOther = { a: crashing(1, "864010s", "15s", { needs: "mgmt" }), b: { count: 1 } };
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({
        hosts: oneOther,
        instances: { vm: vms(2), local: vms(2, { storage: "local" }) },
        recovery: POWER_OFF,
        policies: { recovery: { deadAfter: "2h" } },
      }),
    );
    expect(timeline.since(T, /starts/)).toEqual(["25 local-1 starts on a-01", "3600 vm-1 starts on a-01"]);
  });
});

describe("an isolated primary host", () => {
  it("powers its instances off after 35 s, and its successor restarts them after preparation", () => {
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({ hosts: PRIMARY, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(timeline.since(T, /lost|starts/)).toEqual(["35 vm-3 lost", "45 vm-3 starts on b-01"]);
  });

  it("delays the detection of other hosts, as a dead primary does", () => {
    const hosts = { b: crashing(1, "864001s", "1h"), c: { count: 1 }, a: { count: 1, needs: "mgmt" } };
    const timeline = run({ mgmt: management("1h") }, vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T, /declared/)).toEqual(["35 b-01 declared dead"]);
  });
});

describe("when all hosts are isolated", () => {
  it("the response is deferred, because no host could restart anything", () => {
    const timeline = run(
      { mgmt: management("1h") },
      vsphere({ hosts: ALL, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(timeline.since(T)).toEqual(["0 incident of mgmt"]);
  });

  it("hosts that are still isolated respond once another host has reconnected and become primary", () => {
    const hosts = { a: { count: 1, needs: "late" }, b: { count: 2, needs: "mgmt" } };
    const domains = { mgmt: management("1h"), late: management("2h") };
    const timeline = run(domains, vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }));
    // The hosts reconnect at 3600 s, one is primary 35 s later, and preparation follows.
    expect(timeline.since(T, /lost|starts/)).toEqual(["3635 vm-1 lost", "3645 vm-1 starts on b-01"]);
    expect(timeline.happened.find(({ what }) => what === "vm-1 lost")?.incident).toBe(1);
  });

  it("the response is not deferred if the storage is lost too", () => {
    const hosts = { host: { count: 3, needs: ["mgmt", "san"] } };
    const domains = {
      mgmt: management("1h"),
      san: { kind: "array", failures: { fault: failure("10d", "2h") } },
    };
    const timeline = run(domains, vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }));
    expect(timeline.since(T, /lost/)).toEqual(["35 vm-3 lost", "60 vm-1 lost", "60 vm-2 lost"]);
    // The network returns after an hour, but nothing can be powered on until the storage returns.
    const started = timeline.times(/starts/).filter((time) => time > T);
    expect(started.length).toBe(3);
    expect(Math.min(...started)).toBeGreaterThanOrEqual(T + 7200);
  });
});
