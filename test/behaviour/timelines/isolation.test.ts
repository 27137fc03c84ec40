/**
 * What hosts do that lose their management network. The clocks are those of the HA deep dive
 * (equelin/vsphere-ha-deepdive, restarting_virtual_machines.md) and of KB 322784:
 *
 *   secondary    T10 election, T25 elects itself and pings, T30 isolated, T60 response
 *   primary      T5 isolated, T35 response
 *   delay        30 s (das.config.fdm.isolationPolicyDelaySec)
 *   restarts     preparation after the response, here 10 s
 *
 * The response is put off while nobody could restart the instances, and applied when the host cannot tell because its
 * storage is gone as well (vSphere API, ClusterDasVmSettingsIsolationResponse; HA deep dive).
 */
import { describe, expect, it } from "vitest";
import { DAY, History } from "./history.ts";
import { crashing, failure, type Part, vms, vsphere } from "./story.ts";

const T = 10 * DAY;

function management(repair: string, lifetime = "10d"): Part {
  return { kind: "management", failures: { fault: failure(lifetime, repair) } };
}

function story(domains: Part, cluster: Part): History {
  return new History({ horizon: "11d", domains, clusters: { prod: cluster } }).run();
}

const POWER_OFF = { ha: { isolation: "power-off" } };
const SHUT_DOWN = { ha: { isolation: "shut-down" } };
/** The first host alone loses its network; the last is the primary. */
const SECONDARY = { a: { count: 1, needs: "mgmt" }, b: { count: 2 } };
const PRIMARY = { b: { count: 2 }, a: { count: 1, needs: "mgmt" } };
const ALL = { host: { count: 3, needs: "mgmt" } };

describe("a secondary is isolated", () => {
  it("powers off at T60, and its instances are restarted elsewhere", () => {
    const history = story(
      { mgmt: management("1h") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(history.since(T)).toEqual([
      "0 incident of mgmt",
      "60 vm-1 unavailable",
      "60 vm-1 lost",
      "70 a-01 declared dead",
      "70 vm-1 starts on b-01",
      "130 vm-1 runs",
      "130 vm-1 available",
    ]);
  });

  it("shuts down from T60 for as long as guests take", () => {
    const history = story(
      { mgmt: management("1h") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) }, recovery: SHUT_DOWN }),
    );
    expect(history.since(T, /lost|starts/)).toEqual(["105 vm-1 lost", "115 vm-1 starts on b-01"]);
  });

  it("leaves its instances on, available, where that is configured", () => {
    const history = story(
      { mgmt: management("1h") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) } }),
    );
    expect(history.since(T)).toEqual(["0 incident of mgmt"]);
  });

  it("does nothing when the network is back a second before the response", () => {
    const history = story(
      { mgmt: management("59s") },
      vsphere({ hosts: SECONDARY, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(history.since(T)).toEqual(["0 incident of mgmt"]);
  });

  it("goes on shutting down when the network comes back meanwhile, and may restart what it ran", () => {
    const oneOther = { a: { count: 1, needs: "mgmt" }, b: { count: 1 } };
    const history = story(
      { mgmt: management("80s") },
      vsphere({ hosts: oneOther, instances: { vm: vms(2) }, recovery: SHUT_DOWN }),
    );
    expect(history.since(T, /lost|starts/)).toEqual(["105 vm-1 lost", "115 vm-1 starts on a-01"]);
  });

  it("leaves on what nobody would restart: local disks, and restart disabled", () => {
    const instances = { vm: vms(2), local: vms(2, { storage: "local" }), off: vms(2, { recovery: "none" }) };
    const oneOther = { a: { count: 1, needs: "mgmt" }, b: { count: 1 } };
    const history = story(
      { mgmt: management("1h") },
      vsphere({ hosts: oneOther, instances, recovery: POWER_OFF }),
    );
    expect(history.since(T, /lost/)).toEqual(["60 vm-1 lost"]);
  });

  it("counts from the first of two reasons to be isolated, and until the last is gone", () => {
    const hosts = { a: { count: 1, needs: ["mgmt", "switch"] }, b: { count: 2 } };
    const domains = { mgmt: management("30s"), switch: { failures: { fault: failure("864020s", "1h") } } };
    const history = story(domains, vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }));
    expect(history.since(T, /vm-1 (lost|starts)/)).toEqual(["60 vm-1 lost", "70 vm-1 starts on b-01"]);
  });

  it("is declared dead by the usual clocks when it dies before its response", () => {
    const hosts = { a: crashing(1, "864040s", "1h", { needs: "mgmt" }), b: { count: 2 } };
    const history = story(
      { mgmt: management("2h") },
      vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(history.since(T, /lost|starts/)).toEqual(["40 vm-1 lost", "68 vm-1 starts on b-01"]);
  });

  it("is declared dead, though it is in touch again, if it died meanwhile and so lost what it ran", () => {
    const hosts = { a: crashing(1, "864001s", "5s", { needs: "mgmt" }), b: { count: 2 } };
    const policies = { recovery: { whenSilent: "fence", restartOnReturn: false } };
    const history = story(
      { mgmt: management("10s") },
      vsphere({ hosts, instances: { vm: vms(3) }, policies }),
    );
    expect(history.since(T, /lost|declared|starts/)).toEqual([
      "1 vm-1 lost",
      "28 a-01 declared dead",
      "28 vm-1 starts on a-01",
    ]);
  });

  it("starts nothing when it is repaired but still isolated", () => {
    const oneOther = { a: crashing(1, "864010s", "15s", { needs: "mgmt" }), b: { count: 1 } };
    const history = story(
      { mgmt: management("1h") },
      vsphere({
        hosts: oneOther,
        instances: { vm: vms(2), local: vms(2, { storage: "local" }) },
        recovery: POWER_OFF,
        policies: { recovery: { deadAfter: "2h" } },
      }),
    );
    expect(history.since(T, /starts/)).toEqual(["25 local-1 starts on a-01", "3600 vm-1 starts on a-01"]);
  });
});

describe("the primary is isolated", () => {
  it("powers off at T35; its successor restarts after preparation", () => {
    const history = story(
      { mgmt: management("1h") },
      vsphere({ hosts: PRIMARY, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(history.since(T, /lost|starts/)).toEqual(["35 vm-3 lost", "45 vm-3 starts on b-01"]);
  });

  it("delays the verdict on others like a dead primary does", () => {
    const hosts = { b: crashing(1, "864001s", "1h"), c: { count: 1 }, a: { count: 1, needs: "mgmt" } };
    const history = story({ mgmt: management("1h") }, vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(history.since(T, /declared/)).toEqual(["35 b-01 declared dead"]);
  });
});

describe("all hosts are isolated", () => {
  it("puts the response off, since nobody could restart anything", () => {
    const history = story(
      { mgmt: management("1h") },
      vsphere({ hosts: ALL, instances: { vm: vms(3) }, recovery: POWER_OFF }),
    );
    expect(history.since(T)).toEqual(["0 incident of mgmt"]);
  });

  it("applies it when one host is back and has taken over, to those that are still isolated", () => {
    const hosts = { a: { count: 1, needs: "late" }, b: { count: 2, needs: "mgmt" } };
    const domains = { mgmt: management("1h"), late: management("2h") };
    const history = story(domains, vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }));
    // Back at 3600, watching 35 s later; then preparation.
    expect(history.since(T, /lost|starts/)).toEqual(["3635 vm-1 lost", "3645 vm-1 starts on b-01"]);
    expect(history.happened.find(({ what }) => what === "vm-1 lost")?.incident).toBe(1);
  });

  it("applies it at once where the storage is gone as well", () => {
    const hosts = { host: { count: 3, needs: ["mgmt", "san"] } };
    const domains = {
      mgmt: management("1h"),
      san: { kind: "array", failures: { fault: failure("10d", "2h") } },
    };
    const history = story(domains, vsphere({ hosts, instances: { vm: vms(3) }, recovery: POWER_OFF }));
    expect(history.since(T, /lost/)).toEqual(["35 vm-3 lost", "60 vm-1 lost", "60 vm-2 lost"]);
    // The network is back after an hour, but nothing can be powered on before the storage is.
    const started = history.times(/starts/).filter((time) => time > T);
    expect(started.length).toBe(3);
    expect(Math.min(...started)).toBeGreaterThanOrEqual(T + 7200);
  });
});
