/** The restart queue: order, room, rules, and what is never restarted. Attempts without storage are in test/behaviour/timelines. */
import { describe, expect, it } from "vitest";
import { DAY, History } from "../../../../behaviour/timelines/history.ts";
import { alike, crashing, failure, type Part, vms, vsphere } from "../../../../behaviour/timelines/story.ts";

const T = 10 * DAY;
const STARTS = /starts|stranded/;
/** Fills a host of 64 GiB by itself. */
const FULL = { memory: "64GiB", reserved: { memory: "64GiB" } };
const HALF = { memory: "32GiB", reserved: { memory: "32GiB" } };

function story(cluster: Part, more: Part = {}): History {
  return new History({ horizon: "11d", clusters: { prod: cluster }, ...more }).run();
}

describe("room", () => {
  it("is found on the host itself when nobody else has any, and it returns", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    for (const restartOnReturn of [true, false]) {
      const history = story(
        vsphere({ hosts, instances: { vm: vms(2, FULL) }, policies: { recovery: { restartOnReturn } } }),
      );
      expect(history.since(T, STARTS)).toEqual(["28 vm-1 stranded", "3600 vm-1 starts on a-01"]);
      const { activity, incidents } = history.tables();
      expect(activity.stranded_instance_s).toBe(3600 - 28);
      expect(incidents).toMatchObject([{ instances_lost: 1, instances_stranded: 1, instances_restarted: 1 }]);
      expect(incidents[0].instance_lost_s).toBe(3660);
    }
  });

  it("on a host that returned is not taken by what it lost before and somebody else restarts", () => {
    // a loses half its room to vm-1, which b takes over; big-1 is stranded until a is back, and then fits there.
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 }, c: crashing(1, "864060s", "1d") };
    const instances = { vm: vms(2, HALF), big: vms(1, FULL) };
    const history = story(vsphere({ hosts, instances, policies: { recovery: { restartOnReturn: false } } }));
    expect(history.since(T, STARTS)).toEqual([
      "28 vm-1 starts on b-01",
      "95 big-1 stranded",
      "3600 big-1 starts on a-01",
    ]);
  });

  it("is given to the higher priority first, and to a smaller one when only that fits", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const instances = {
      keep: vms(1, { ...HALF, priority: "highest" }),
      spread: vms(1, { ...HALF, priority: "highest", in: "b" }),
      low: vms(1, { memory: "16GiB", reserved: { memory: "16GiB" }, priority: "low" }),
    };
    const rules = { a: { pin: ["keep", "low"], to: "a" } };
    const history = story(vsphere({ hosts, instances, rules }));
    expect(history.since(T, STARTS)).toEqual([
      "28 keep-1 starts on b-01",
      "28 low-1 stranded",
      "3600 low-1 starts on a-01",
    ]);
  });

  it("lets a lower priority go first when the higher fits nowhere", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const instances = {
      big: vms(1, { ...HALF, priority: "highest" }),
      filler: vms(1, { memory: "48GiB", reserved: { memory: "48GiB" } }),
      small: vms(1, { memory: "16GiB", reserved: { memory: "16GiB" }, priority: "lowest" }),
    };
    const history = story(vsphere({ hosts, instances }));
    expect(history.hostsOf("").length).toBe(3);
    expect(history.since(T, STARTS)).toEqual([
      "28 big-1 stranded",
      "28 small-1 starts on b-01",
      "3600 big-1 starts on a-01",
    ]);
  });

  it("is given to whoever comes later, too, while the first of the queue goes on waiting", () => {
    const small = { memory: "8GiB", reserved: { memory: "8GiB" } };
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "864300s", "2h"), c: { count: 1 } };
    const instances = {
      one: vms(1, small),
      big: vms(1, { memory: "50GiB", reserved: { memory: "50GiB" } }),
      two: vms(1, { memory: "16GiB", reserved: { memory: "16GiB" } }),
      filler: vms(1, { ...HALF, in: "c" }),
    };
    const rules = { a: { pin: ["one", "big"], to: "a" }, b: { pin: "two", to: "b" } };
    const history = story(vsphere({ hosts, instances, rules }));
    expect(history.since(T, STARTS)).toEqual([
      "28 big-1 stranded",
      "28 one-1 starts on b-01",
      "328 big-1 stranded",
      "328 one-1 starts on c-01",
      "328 two-1 starts on c-01",
      "3600 big-1 starts on a-01",
    ]);
  });

  it("for what waits since the beginning is subject to admission control", () => {
    // late needs a host for itself while one failure is tolerated; it gets in when off is gone for good.
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 }, c: { count: 1 } };
    const instances = { off: vms(1, { ...FULL, recovery: "none" }), vm: vms(1, FULL), late: vms(1, FULL) };
    const policies = { recovery: { operator: "never" } };
    const history = story(vsphere({ hosts, instances, spare: 1, policies }));
    expect(history.since(0, /late-1 (stranded|starts)/, 1)).toEqual(["0 late-1 stranded"]);
    // With a away two hosts are left, of which one is to be spared; when it is back all three count.
    expect(history.since(T, /late-1 starts/)).toEqual(["3600 late-1 starts on c-01"]);
    expect(history.since(T, /off-1 starts/)).toEqual([]);
  });

  it("is not waited for when starts are limited: the next host with a free slot is taken", () => {
    const hosts = {
      a: crashing(1, "10d", "1h"),
      b: { count: 1, cpu: 64, memory: "256GiB" },
      c: { count: 1 },
    };
    const instances = { vm: vms(2, { start: "60s" }), other: vms(2) };
    const rules = { on: { pin: ["vm", "other"], to: "a" } };
    const history = story(
      vsphere({
        hosts,
        instances,
        rules,
        policies: { recovery: { concurrencyPerHost: 1, handling: "60s" } },
      }),
    );
    // All four begin on a. b has by far the most room, but takes one at a time.
    expect(history.since(T, STARTS)).toEqual([
      "28 other-2 starts on b-01",
      "28 other-1 starts on c-01",
      "88 vm-2 starts on b-01",
      "88 vm-1 starts on c-01",
    ]);
  });
});

describe("rules at a restart", () => {
  const etcd = { etcd: vms(3, { apart: "host" }) };
  const softly = { etcd: vms(3, { spread: "host" }) };
  /** a dies; b and c stay, so that three members have two hosts. */
  const three = { a: crashing(1, "10d", "1h"), b: { count: 2 } };

  /** A fourth host without a member, but with the least room. */
  const spare = { ...three, c: { count: 1, memory: "32GiB" } };
  const filler = vms(1, { memory: "16GiB", in: "c" });

  it("V1: anti-affinity is bent by default, and two members share a host", () => {
    const history = story(vsphere({ hosts: three, instances: etcd }));
    expect(history.since(T, STARTS)).toEqual(["28 etcd-1 starts on b-01"]);
  });

  it("V1: it is not even preferred: the emptiest host is taken although another is free of members", () => {
    for (const members of [etcd, softly]) {
      const history = story(vsphere({ hosts: spare, instances: { ...members, filler } }));
      expect(history.since(T, STARTS)).toEqual(["28 etcd-1 starts on b-01"]);
    }
  });

  it("V2: enforced, the instance stays off until a host without a member is there", () => {
    const recovery = { ha: { keepApart: true } };
    const history = story(vsphere({ hosts: three, instances: etcd, recovery }));
    expect(history.since(T, STARTS)).toEqual(["28 etcd-1 stranded", "3600 etcd-1 starts on a-01"]);
  });

  it("a should rule is kept while some host allows it and given up otherwise, where rules are respected", () => {
    const recovery = { ha: { keepApart: true } };
    const kept = story(vsphere({ hosts: spare, instances: { ...softly, filler }, recovery }));
    expect(kept.since(T, STARTS)).toEqual(["28 etcd-1 starts on c-01"]);
    const broken = story(vsphere({ hosts: three, instances: softly, recovery }));
    expect(broken.since(T, STARTS)).toEqual(["28 etcd-1 starts on b-01"]);
  });

  it("a must pin never bends, a should pin does", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 2 } };
    const must = story(vsphere({ hosts, instances: { etcd: vms(1, { in: "a" }) } }));
    expect(must.since(T, STARTS)).toEqual(["28 etcd-1 stranded", "3600 etcd-1 starts on a-01"]);
    const should = story(
      vsphere({ hosts, instances: { etcd: vms(1) }, rules: { licence: { pin: "etcd", to: "a" } } }),
    );
    expect(should.since(T, STARTS)).toEqual(["28 etcd-1 starts on b-01"]);
  });

  it("an older CPU does not do, unless EVC makes all hosts alike", () => {
    const hosts = { a: crashing(1, "10d", "1h", { generation: 2 }), b: { count: 1, generation: 1 } };
    const instances = { vm: vms(1, { generation: 2 }) };
    const history = story(vsphere({ hosts, instances }));
    expect(history.since(T, STARTS)).toEqual(["28 vm-1 stranded", "3600 vm-1 starts on a-01"]);
    const evc = story(vsphere({ hosts, evc: true, instances: { vm: vms(1) } }));
    expect(evc.since(T, STARTS)).toEqual(["28 vm-1 starts on b-01"]);
  });

  it("members spread over racks go to the rack that has none", () => {
    const domains = { rack: { count: 3 } };
    const hosts = {
      a: crashing(1, "10d", "1h", { in: "rack-1" }),
      b: { count: 1, in: "rack-1", memory: "16GiB" },
      c: { count: 2, in: "rack-2" },
      d: { count: 2, in: "rack-3" },
    };
    const instances = { etcd: vms(3, { apart: "rack" }) };
    const recovery = { ha: { keepApart: true } };
    const history = story(vsphere({ hosts, instances, recovery }), { domains });
    expect(history.since(T, STARTS)).toEqual(["28 etcd-1 starts on b-01"]);
  });
});

describe("what is not restarted, or not yet", () => {
  it("without recovery: an operator starts it when its host is back", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 1 } };
    const history = story(vsphere({ hosts, instances: { vm: vms(2, { recovery: "none" }) } }));
    expect(history.since(T, /vm-1/)).toEqual([
      "0 vm-1 unavailable",
      "0 vm-1 lost",
      "3600 vm-1 starts on a-01",
      "3660 vm-1 runs",
      "3660 vm-1 available",
    ]);
  });

  it("restarts that need the management plane wait for it", () => {
    const hosts = { a: crashing(1, "10d", "1h"), b: { count: 2 } };
    const history = new History({
      horizon: "11d",
      clusters: {
        prod: vsphere({
          hosts,
          management: "vcenter",
          instances: { vm: vms(3) },
          policies: { recovery: { needsManagement: true } },
        }),
        mgmt: { platform: "plain", hosts: { m: crashing(1, "10d", "30m") } },
      },
      services: { vcenter: { needs: "mgmt" } },
    }).run();
    expect(history.since(T, STARTS)).toEqual(["1800 vm-1 starts on b-01"]);
  });

  it("an operator who never comes leaves an instance down after the last attempt", () => {
    const hosts = alike({ needs: "san" }, { a: crashing(1, "864010s", "1d"), b: { count: 1 } });
    const domains = { san: { kind: "array", failures: { fault: failure("10d", "2h") } } };
    const recovery = { attempts: ["1m"], operator: "never" };
    const history = story(vsphere({ hosts, instances: { vm: vms(2) }, policies: { recovery } }), { domains });
    expect(history.since(T, /vm-1 (not|starts)/)).toEqual([
      "38 vm-1 not powered on",
      "98 vm-1 not powered on",
    ]);
  });
});
