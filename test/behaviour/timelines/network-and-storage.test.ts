/** Tests how a failed switch, a network partition and stalled storage affect hosts and their instances. */
import { describe, expect, it } from "vitest";
import { crashing, type Fragment, failure, vms, vsphere, withDefaults } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;

function run(domains: Fragment, cluster: Fragment, more: Fragment = {}): TestTimeline {
  return new TestTimeline({ horizon: "11d", domains, clusters: { prod: cluster }, ...more }).run();
}

function domain(kind: string, repair: string, more: Fragment = {}): Fragment {
  return { kind, failures: { fault: failure("10d", repair, more) } };
}

const TWO_RACKS = { a: { count: 2, needs: "tor" }, b: { count: 2 } };
const API = { services: { api: { needs: "vm" } } };

describe("a failed top-of-rack switch", () => {
  it("leaves the rack's VMs running but unreachable, and they are available as soon as it returns", () => {
    const timeline = run(
      { tor: domain("switch", "1h") },
      vsphere({ hosts: TWO_RACKS, instances: { vm: vms(4) } }),
      API,
    );
    expect(timeline.since(T)).toEqual([
      "0 incident of tor",
      "0 vm-1 unavailable",
      "0 api down",
      "0 vm-2 unavailable",
      "3600 vm-1 available",
      "3600 vm-2 available",
      "3600 api up",
    ]);
    const { incidents, outages } = timeline.tables();
    expect(incidents[0]).toMatchObject({
      hosts_lost: 2,
      instances_lost: 0,
      services_lost: 1,
      recovery_s: 3600,
    });
    expect(outages).toMatchObject([{ start_s: T, duration_s: 3600, part: "tor", censored: 0 }]);
  });

  it("makes its hosts power their VMs off if so configured, and other hosts restart the VMs", () => {
    const recovery = { ha: { isolation: "power-off" } };
    const timeline = run(
      { tor: domain("switch", "1h") },
      vsphere({ hosts: TWO_RACKS, instances: { vm: vms(4) }, recovery }),
    );
    expect(timeline.since(T, /lost|starts|runs/)).toEqual([
      "60 vm-1 lost",
      "60 vm-2 lost",
      "70 vm-1 starts on b-01",
      "70 vm-2 starts on b-02",
      "130 vm-1 runs",
      "130 vm-2 runs",
    ]);
  });

  it("counts a host as lost only once if the host and the switch lose power together", () => {
    const domains = { feed: domain("feed", "1h"), tor: { kind: "switch", needs: "feed" } };
    const hosts = { a: { count: 2, needs: ["tor", "feed"] }, b: { count: 2 } };
    const timeline = run(domains, vsphere({ hosts, instances: { vm: vms(4) } }));
    // Both hosts return after 1 h without power and 10 min of booting.
    expect(timeline.tables().incidents[0]).toMatchObject({
      hosts_lost: 2,
      instances_lost: 2,
      recovery_s: 4200,
    });
  });

  it("does not count a host that is already down as lost", () => {
    const hosts = { a: crashing(1, `${T - 600}s`, "2h", { needs: "tor" }), b: { count: 2 } };
    const timeline = run({ tor: domain("switch", "1h") }, vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(
      timeline.tables().incidents.map(({ part, hosts_lost, recovery_s }) => [part, hosts_lost, recovery_s]),
    ).toEqual([
      ["a-01", 1, 7200],
      ["tor", 0, 0],
    ]);
  });
});

describe("a partition", () => {
  const partition = domain("network", "1h", { effect: "partitioned" });

  it("makes its instances unavailable without restarting them, and they are available as soon as it heals", () => {
    const recovery = { ha: { isolation: "power-off" } };
    const timeline = run(
      { tor: partition },
      vsphere({ hosts: TWO_RACKS, instances: { vm: vms(4) }, recovery }),
      API,
    );
    expect(timeline.since(T)).toEqual([
      "0 incident of tor",
      "0 vm-1 unavailable",
      "0 api down",
      "0 vm-2 unavailable",
      "3600 vm-1 available",
      "3600 vm-2 available",
      "3600 api up",
    ]);
  });

  it("causes an election if it contains the primary host", () => {
    const hosts = { b: crashing(1, "864001s", "1h"), c: { count: 1 }, a: { count: 1, needs: "tor" } };
    const timeline = run({ tor: partition }, vsphere({ hosts, instances: { vm: vms(3) } }));
    expect(timeline.since(T, /declared/)).toEqual(["35 b-01 declared dead"]);
  });

  it("receives no restarts on the hosts that it has cut off", () => {
    const hosts = { b: crashing(1, "864100s", "1h"), a: { count: 2, needs: "tor" }, c: { count: 1 } };
    const timeline = run({ tor: partition }, vsphere({ hosts, instances: { vm: vms(4) } }));
    expect(timeline.since(T, /starts/)).toEqual(["128 vm-1 starts on c-01"]);
  });
});

describe("stalled storage", () => {
  const san = { san: domain("array", "1h") };
  const hosts = { host: { count: 3, needs: "san" } };

  it("hangs instances until it returns, while instances with local disks keep running", () => {
    const instances = { vm: vms(3), local: vms(1, { storage: "local" }) };
    const timeline = run(san, vsphere({ hosts, instances }));
    expect(timeline.since(T)).toEqual([
      "0 incident of san",
      "0 vm-1 unavailable",
      "0 vm-2 unavailable",
      "0 vm-3 unavailable",
      "3600 vm-1 available",
      "3600 vm-2 available",
      "3600 vm-3 available",
    ]);
  });

  /** The policies of a platform that retries power-ons on a schedule instead of waiting for storage. */
  const policies = { recovery: { attempts: ["2m", "6m", "14m", "30m"] } };
  const crashes = withDefaults({ needs: "san" }, { a: crashing(1, "864100s", "5h"), b: { count: 2 } });

  it("makes power-ons fail at 0, 2, 6, 14 and 30 min, after which an operator arrives and waits for the storage", () => {
    const timeline = run(
      { san: domain("array", "3h") },
      vsphere({ hosts: crashes, instances: { vm: vms(3) }, policies }),
    );
    const first = 128;
    expect(timeline.since(T + first, /vm-1/)).toEqual([
      ...[0, 120, 360, 840, 1800].map((at) => `${at} vm-1 not powered on`),
      `${1800 + 3600} vm-1 stranded`,
      `${10800 - first} vm-1 starts on b-01`,
      `${10860 - first} vm-1 runs`,
      `${10860 - first} vm-1 available`,
    ]);
    expect(timeline.tables().activity.restarts_failed).toBe(5);
  });

  it("also makes power-ons fail if the only host that does not depend on it is down", () => {
    const hosts = { a: crashing(1, "864100s", "5h"), b: { count: 1, needs: "san" } };
    const timeline = run(san, vsphere({ hosts, instances: { vm: vms(2) }, policies }));
    expect(timeline.since(T + 100, /vm-1 not/)).toHaveLength(5);
  });

  it("makes vSphere HA wait instead of failing power-ons", () => {
    const timeline = run(
      { san: domain("array", "3h") },
      vsphere({ hosts: crashes, instances: { vm: vms(3) } }),
    );
    expect(timeline.since(T, /vm-1 (not|starts)/)).toEqual(["10800 vm-1 starts on b-01"]);
  });

  it("lets the next attempt succeed if it returns in time", () => {
    const timeline = run(
      { san: domain("array", "10m") },
      vsphere({ hosts: crashes, instances: { vm: vms(3) }, policies }),
    );
    // The storage returns 600 s after T, which is 472 s after the first attempt. The next attempt is at 14
    // min.
    expect(timeline.since(T + 128, /vm-1/)).toEqual([
      "0 vm-1 not powered on",
      "120 vm-1 not powered on",
      "360 vm-1 not powered on",
      "840 vm-1 starts on b-01",
      "900 vm-1 runs",
      "900 vm-1 available",
    ]);
  });

  it("gets a full set of power-on attempts again after the next host failure", () => {
    // The second stall starts at 20 d 10 min. Host b-01, which runs vm-1 by then, crashes 100 s later.
    const second = `${2 * T + 700}s`;
    const hosts = withDefaults(
      { needs: "san" },
      { a: crashing(1, "864100s", "1h"), b: crashing(1, second, "1h"), c: { count: 1 } },
    );
    const timeline = new TestTimeline({
      horizon: "21d",
      domains: { san: domain("array", "10m") },
      clusters: { prod: vsphere({ hosts, instances: { vm: vms(3) }, policies }) },
    }).run();
    for (const crash of [T + 100, 2 * T + 700]) {
      expect(timeline.since(crash + 28, /vm-1 (not|starts)/, crash + 1000)).toEqual([
        "0 vm-1 not powered on",
        "120 vm-1 not powered on",
        "360 vm-1 not powered on",
        expect.stringMatching("840 vm-1 starts"),
      ]);
    }
  });

  it("lets a returning host start only the instances that have local disks", () => {
    const quick = withDefaults({ needs: "san" }, { a: crashing(1, "864100s", "10s"), b: { count: 2 } });
    const recovery = { deadAfter: "1d" };
    const instances = { vm: vms(3), local: vms(1, { storage: "local" }) };
    const timeline = run(san, vsphere({ hosts: quick, instances, policies: { recovery } }));
    expect(timeline.since(T, /starts/)).toEqual(["110 local-1 starts on a-01", "3600 vm-1 starts on a-01"]);
  });

  it("strands an instance if the hosts that still have storage have no free capacity", () => {
    const hosts = { a: crashing(1, "864100s", "1h"), b: { count: 1 }, c: { count: 1, needs: "san" } };
    const instances = { vm: vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } }) };
    const timeline = run(san, vsphere({ hosts, instances }));
    expect(timeline.since(T, /vm-1 (starts|stranded|not)/)).toEqual([
      "128 vm-1 stranded",
      "3600 vm-1 stranded",
      "3700 vm-1 starts on a-01",
    ]);
  });
});
