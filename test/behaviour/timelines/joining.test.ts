/** Tests hosts that join a running cluster. */
import { describe, expect, it } from "vitest";
import { fixed } from "../../../src/kernel/distributions.ts";
import { addCommonCause, crashing, type Fragment, failure, vms, vsphere } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;
const LATE = { count: 1, joins: "10d" };

function run(cluster: Fragment, more: Fragment = {}): TestTimeline {
  return new TestTimeline({ horizon: "20d", clusters: { prod: cluster }, ...more }).run();
}

describe("a host that joins later", () => {
  it("joins without counting as a failure or opening an incident", () => {
    const hosts = { a: { count: 1 }, b: LATE };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(2) } }), {
      services: { one: { needs: "1 of prod" } },
    });
    expect(timeline.since(0, /incident|b-01/)).toEqual([`${T} b-01 back`]);
    const { activity, incidents, outages } = timeline.tables();
    expect(activity.host_failures).toBe(0);
    expect(incidents).toEqual([]);
    expect(outages).toEqual([]);
  });

  it("starts the instances that were waiting for capacity", () => {
    const size = { memory: "40GiB", reserved: { memory: "40GiB" } };
    const hosts = { a: { count: 1 }, b: LATE };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(2, size) } }));
    expect(timeline.since(T, /vm-2/)).toEqual(["0 vm-2 starts on b-01", "60 vm-2 runs", "60 vm-2 available"]);
  });

  it("takes part in failover, and its lifetimes start when it joins", () => {
    const hosts = {
      a: crashing(1, `${T + 3600}s`, "1h"),
      b: { ...LATE, failures: { crash: failure("1d", "1h") } },
    };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(1) } }), { horizon: "12d" });
    expect(timeline.since(0, /incident of b-01/)).toEqual([`${T + DAY} incident of b-01`]);
    expect(timeline.since(T, /down|starts/)).toEqual([
      "3600 a-01 down",
      // Both times, the host that dies is the primary.
      `${3600 + 35} vm-1 starts on b-01`,
      `${DAY} b-01 down`,
      `${DAY + 35} vm-1 starts on a-01`,
    ]);
  });

  it("ages only from the time it joins", () => {
    // Almost no host fails in its first year, and only one in a thousand survives its second.
    const wear = { wear: { afr: ["0.001%", "99.9%"], repair: "1h" } };
    const hosts = { a: { count: 1 }, b: { count: 1, joins: "1y", failures: wear } };
    const [first] = run(vsphere({ hosts }), { horizon: "3y" }).times(/incident of b-01/);
    expect(first).toBeGreaterThan(2 * 365 * DAY);
  });

  it("is not hit by a common cause before it joins", () => {
    // If the earlier common cause had hit b-01, the host would be down when it joins.
    const crash = { crash: failure("1000d", "5d") };
    const hosts = { a: { count: 1, failures: crash }, b: { ...LATE, failures: crash } };
    const timeline = run(vsphere({ hosts }), {
      engine: addCommonCause({ name: "bug", interval: fixed(6 * DAY), hits: /crash/ }),
    });
    expect(timeline.since(0, / (down|back)/)).toEqual([
      `${6 * DAY} a-01 down`,
      `${10 * DAY} b-01 back`,
      `${11 * DAY} a-01 back`,
      `${12 * DAY} a-01 down`,
      `${12 * DAY} b-01 down`,
      `${17 * DAY} a-01 back`,
      `${17 * DAY} b-01 back`,
      `${18 * DAY} a-01 down`,
      `${18 * DAY} b-01 down`,
    ]);
  });

  it("comes up only once its feed is back, if that is down when it joins", () => {
    const feed = { kind: "feed", failures: { outage: failure("9d", "2d") } };
    const hosts = { a: { count: 1 }, b: { ...LATE, needs: "feed" } };
    const timeline = run(vsphere({ hosts }), { domains: { feed }, horizon: "12d" });
    // The host boots for 10 minutes after power returns.
    expect(timeline.since(0, /b-01/)[0]).toBe(`${11 * DAY + 600} b-01 back`);
    expect(timeline.tables().incidents).toMatchObject([{ part: "feed", hosts_lost: 0, recovery_s: 0 }]);
  });

  it("does not count toward the minimum share of healthy hosts before it joins", () => {
    const hosts = { a: { count: 2 }, c: crashing(1, "5d", "1d"), b: { count: 2, joins: "10d" } };
    const timeline = run(
      vsphere({ hosts, instances: { vm: vms(3) }, policies: { recovery: { minHealthy: "60%" } } }),
    );
    // Two of three hosts are healthy, which suffices. Two of five would not.
    expect(timeline.times(/c-01 declared dead/)[0]).toBe(5 * DAY + 35);
  });

  it("is not chosen as the dedicated failover host", () => {
    const hosts = { a: { count: 2 }, b: LATE };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(2) }, spare: { dedicated: 1 } }));
    expect(timeline.hostsOf("vm")).toEqual(["a-01", "a-01"]);
  });

  it("does not block rollouts, and is patched in the first one after it joins", () => {
    const changes = { patches: { to: "prod", every: "8d", first: "1d", takes: "1h" } };
    const hosts = { a: { count: 2 }, b: LATE };
    const timeline = run(vsphere({ hosts, instances: { vm: vms(2) } }), { changes });
    expect(timeline.since(0, /maintenance/)).toEqual([
      `${DAY} maintenance of a-01`,
      expect.stringMatching("maintenance of a-02"),
      `${9 * DAY} maintenance of a-01`,
      expect.stringMatching("maintenance of a-02"),
      `${17 * DAY} maintenance of a-01`,
      expect.stringMatching("maintenance of a-02"),
      expect.stringMatching("maintenance of b-01"),
    ]);
  });

  it("lets the platform repair a rule that could not be met before", () => {
    const domains = { zone: { count: 3 } };
    const hosts = {
      a: { count: 2, in: "zone-1" },
      b: { count: 2, in: "zone-2" },
      c: { count: 2, in: "zone-3", joins: "10d" },
    };
    const cluster = vsphere({
      hosts,
      instances: { etcd: vms(3, { spread: "zone" }) },
      rebalancing: "drs",
      policies: { rebalancing: { interval: "5m" } },
    });
    const timeline = new TestTimeline({ horizon: "11d", domains, clusters: { prod: cluster } }).runUntil(
      T - 1,
    );
    const zones = () =>
      timeline
        .hostsOf("etcd")
        .map((host) => host[0])
        .sort()
        .join("");
    expect(zones()).toBe("aab");
    timeline.simulation.advance(T + 3600);
    expect(zones()).toBe("abc");
  });

  it("receives the third replica of each volume, which is built when it joins", () => {
    const domains = { room: { count: 3 } };
    const hosts = {
      a: { count: 1, in: "room-1" },
      b: { count: 1, in: "room-2" },
      c: { count: 1, in: "room-3", joins: "10d" },
    };
    const cluster = vsphere({
      hosts,
      instances: { vm: vms(2, { disk: "360GB" }) },
      storage: { replicated: { copies: 3, apart: "room", awaits: "1h" } },
      policies: { store: { rebuildBandwidth: "100MB/s" } },
    });
    const timeline = new TestTimeline({ horizon: "11d", domains, clusters: { prod: cluster } }).run();
    expect(timeline.since(0, /volume|rebuilt/)).toEqual([
      `${T + 3600} replicated rebuilt`,
      `${T + 7200} replicated rebuilt`,
    ]);
  });

  it("holds no replicas if enough other hosts exist", () => {
    const hosts = { c: LATE, a: { count: 3 } };
    const cluster = vsphere({
      hosts,
      instances: { vm: vms(1, { disk: "1GB" }) },
      storage: { replicated: { copies: 2, awaits: "1h" } },
      policies: { store: { need: 1 } },
    });
    expect(run(cluster).since(0, /volume|rebuilt/)).toEqual([]);
  });

  it("counts as missing from a striped datastore only after it has joined", () => {
    const hosts = {
      a: { count: 3 },
      b: { ...LATE, failures: { crash: failure("2d", "2h") } },
      c: { count: 1, failures: { crash: failure("6d", "1h") } },
    };
    const cluster = vsphere({
      hosts,
      instances: { vm: vms(1, { disk: "360GB" }) },
      storage: { replicated: { copies: 3, awaits: "1d" } },
      policies: { store: { layout: "spread", resync: "1m" } },
    });
    const timeline = new TestTimeline({ horizon: "13d", clusters: { prod: cluster } }).run();
    // c-01 crashes at 6 d, which the datastore tolerates, and again at 12 d 1 h, while b-01 is also down.
    expect(timeline.since(0, /volume|[bc]-01 down/)).toEqual([
      `${6 * DAY} c-01 down`,
      `${12 * DAY} b-01 down`,
      `${12 * DAY + 3600} c-01 down`,
      `${12 * DAY + 3600} volume of vm-1 down`,
    ]);
  });
});

describe("the compiler", () => {
  const errorOf = (cluster: Fragment, more: Fragment = {}): string => {
    try {
      run(cluster, more);
    } catch (error) {
      return String(error);
    }
    return "";
  };
  const hosts = { a: { count: 2 }, b: { count: 2, joins: "10d" } };

  it("rejects a cluster whose hosts all join later", () => {
    expect(errorOf(vsphere({ hosts: { host: { count: 2, joins: "1d" } } }))).toContain(
      "all hosts join later; at least one must be present from the start",
    );
  });

  it("rejects a quorum member that joins later", () => {
    expect(errorOf(vsphere({ hosts }), { services: { api: { quorum: { etcd: "prod" } } } })).toContain(
      "host prod/b-01 joins later, but members of the quorum etcd must be present from the start",
    );
  });

  it("rejects a service that needs hosts before they join", () => {
    expect(errorOf(vsphere({ hosts }), { services: { api: { needs: "prod" } } })).toContain(
      "only 2 of these hosts are present at the start; require at most 2",
    );
  });

  it("rejects spare capacity that depends on hosts that join later", () => {
    expect(errorOf(vsphere({ hosts, spare: 2 }))).toContain(
      "the cluster starts with 2 of its hosts, so it cannot tolerate the loss of 2",
    );
  });

  it("rejects a datastore that needs hosts before they join", () => {
    const withStore = (platform: string, storage: Fragment) =>
      errorOf(vsphere({ platform, hosts, instances: { vm: vms(1) }, storage }));
    expect(withStore("vsphere", { vsan: { copies: 3 } })).toContain(
      "3 replicas or witnesses must be reachable, but the number of failure domains at the start is only 2",
    );
    expect(withStore("proxmox", { ceph: { copies: 3 } })).toContain(
      "needs 3 failure domains for its replicas from the start, but has only 2",
    );
  });
});
