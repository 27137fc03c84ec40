/**
 * The rebalancers of the platforms. The sources are the descheduler's chart 0.36 and its LowNodeUtilization
 * plugin, KubeVirt's pod-eviction-admitter.go, cluster-kube-descheduler-operator 4.21, pve-ha-manager 5.2.8,
 * Watcher 17, and VMware's paper "Load Balancing Performance of DRS in vSphere 7.0".
 */
import { describe, expect, it } from "vitest";
import { runScripted } from "./scripted-run.ts";

/** Returns a scenario with `count` hosts that each offer 20 cores and 100 GiB to instances. */
const site = (platform: string, count: number, instances: object, cluster = {}, rest = {}) => ({
  horizon: "1h",
  only: "script",
  clusters: {
    prod: {
      platform,
      management: "none",
      rebalancing: "descheduler",
      hosts: { node: { count, cpu: 20, memory: "100GiB", reserved: { cpu: 0, memory: "0B" } } },
      instances,
      ...cluster,
    },
  },
  services: { app: { needs: "vm" } },
  ...rest,
});
/** Returns the key `in` that puts `counts` instances on the first hosts. */
const on = (...counts) => ({
  count: counts.reduce((a, b) => a + b),
  in: Object.fromEntries(counts.flatMap((count, i) => (count > 0 ? [[`node-0${i + 1}`, count]] : []))),
});
const hostsOf = (count, size) => ({ node: { count, reserved: { cpu: 0, memory: "0B" }, ...size } });
const migrationsIn = (...scenario) => runScripted(site(...scenario)).all("migration");
const targets = (moves) => moves.map(({ host }) => host);
const times = (events: { time: number }[]) => events.map(({ time }) => time);

describe("the descheduler", () => {
  // The first host is 72 % full, so three VMs must leave to bring it to 50 % or less.
  const crowded = (more = {}) => ({
    vm: { count: 8, cpu: 1, memory: "9GiB", in: { "node-01": 8 }, ...more },
  });

  it("restarts the VMs that it evicts, after 2 min", () => {
    const result = runScripted(site("kubevirt", 2, crowded()));
    expect(times(result.all("lost"))).toEqual([120, 120, 120]);
    expect(result.all("start").map(({ host }) => host)).toEqual(["node-02", "node-02", "node-02"]);
    expect(result.all("migration")).toEqual([]);
  });

  it.each([
    [{ eviction: "migrate" }, {}, 3, 0],
    [{ eviction: "migrate-if-possible" }, {}, 3, 0],
    [{ eviction: "migrate-if-possible", migration: "none" }, {}, 0, 3],
    [{ eviction: "migrate", migration: "none" }, {}, 0, 0],
    [{}, { migration: "none" }, 0, 3],
    [{ storage: "local" }, {}, 0, 0],
  ])(
    "given VMs with %j in a cluster with %j, migrates %i and restarts %i",
    (vm, cluster, migrated, restarted) => {
      const result = runScripted(site("kubevirt", 2, crowded(vm), cluster));
      expect([result.all("migration").length, result.all("lost").length]).toEqual([migrated, restarted]);
    },
  );

  it("counts pods, of which a node holds 110", () => {
    const vm = { count: 58, cpu: 0.1, memory: "100MiB", in: { "node-01": 58 } };
    expect(runScripted(site("kubevirt", 2, { vm })).all("lost")).toHaveLength(58 - 55);
  });

  it("restores a required spread, but a preferred one only on request", () => {
    const evicted = (strict: boolean, topologySpread: boolean) => {
      const vm = { count: 4, cpu: 1, memory: "1GiB", spread: { over: "host", skew: 1, strict } };
      const hosts = { old: { count: 1 }, added: { count: 1, joins: "10m" } };
      const cluster = { hosts, rebalancing: { descheduler: { topologySpread } } };
      return runScripted(site("kubevirt", 2, { vm }, cluster)).all("lost").length;
    };
    expect([evicted(true, false), evicted(false, false), evicted(false, true)]).toEqual([2, 0, 2]);
  });

  describe("given an instance that overloads every node (descheduler issue 1695)", () => {
    const vm = { cpu: 1, memory: "60GiB", start: "20s" };

    it("evicts it in every run", () => {
      const lost = runScripted(site("kubevirt", 2, { vm }, {}, { horizon: "9m" })).all("lost");
      expect(times(lost)).toEqual([120, 240, 360, 480]);
    });

    it("stops after a day of repeats, when operators exempt the instance (assumption)", () => {
      const result = runScripted(site("kubevirt", 2, { vm }, {}, { horizon: "30d" }));
      expect(result.all("lost")).toHaveLength(1 + 86_400 / 120);
      expect(result.running).toHaveProperty("vm-1");
    });

    it("does not evict it while no node is underutilized", () => {
      const other = { cpu: 1, memory: "45GiB" };
      expect(runScripted(site("kubevirt", 2, { vm, other })).all("lost")).toEqual([]);
    });
  });
});

describe("OpenShift's profile", () => {
  /** Runs ten hosts that have four VMs each, except the first. One VM loads its host by 5 %. */
  const withFirst = (count: number) => {
    const others = Array.from({ length: 9 }, (_, i) => [`node-${String(i + 2).padStart(2, "0")}`, 4]);
    const places = Object.fromEntries([["node-01", count], ...others]);
    const vm = { count: count + 36, cpu: 2, memory: "2GiB", demand: "50%", in: places };
    return runScripted(site("openshift", 10, { vm })).all("migration");
  };

  it("relieves one node that is over 10 points above the mean, though the standard deviation is 6 %", () => {
    // The loads are 40 % and 20 %, with a mean of 22 %. Two VMs must leave to reach 32 % or less.
    expect(times(withFirst(8))).toEqual([30, 30]);
  });

  it("leaves a node that is 9 points above the mean", () => {
    expect(withFirst(6)).toEqual([]);
  });

  // The loads are 47 %, 35 % and 5 %. The third host has the most allocated.
  const uneven = {
    vm: { cpu: 2, memory: "4GiB", demand: "100%", ...on(8) },
    warm: { cpu: 6, memory: "4GiB", demand: "100%", ...on(0, 2) },
    idle: { cpu: 4, memory: "8GiB", demand: "5%", ...on(0, 0, 10) },
  };
  const large = { hosts: hostsOf(3, { cpu: 34, memory: "256GiB" }) };

  it("prefers a host below the mean to an emptier one above it", () => {
    expect(targets(migrationsIn("openshift", 3, uneven, large, { horizon: "3h" }))).toEqual([
      "node-03",
      "node-03",
    ]);
  });

  it("prefers a host between the thresholds to an overutilized one", () => {
    // The loads are 60 %, 50 %, 40 % and 0 %, and the VMs may not use the last host.
    const allowed = { cpu: 2, memory: "1GiB", demand: "100%" };
    const instances = {
      vm: { ...allowed, ...on(6) },
      second: { ...allowed, ...on(0, 5), migration: "none" },
      third: { cpu: 16, memory: "50GiB", demand: "50%", ...on(0, 0, 1), migration: "none" },
      full: { cpu: 1, memory: "99GiB", demand: "0%", ...on(0, 0, 0, 1) },
    };
    expect(targets(migrationsIn("openshift", 4, instances, {}, { horizon: "31s" }))).toEqual([
      "node-03",
      "node-03",
    ]);
  });

  it("evicts two VMs from each host and five in all, although one would relieve a host", () => {
    const vm = { cpu: 1, memory: "1GiB", demand: "100%", ...on(7, 7, 7, 3, 3, 3, 3, 3) };
    const moves = migrationsIn("openshift", 8, { vm }, {}, { horizon: "31s" });
    const sources = moves.map(({ instance }) => Math.ceil(Number(instance.slice(3)) / 7));
    expect([...Map.groupBy(sources, Number).values()].map(({ length }) => length)).toEqual([2, 2, 1]);
  });

  it("divides by logical CPUs", () => {
    // One host has 30 % of its cores in use, which is 15 points above the mean, or 7.5 with two threads.
    const vm = { cpu: 1, memory: "1GiB", demand: "100%", ...on(6) };
    const movesWith = (threadsPerCore) =>
      migrationsIn("openshift", 2, { vm }, { hosts: hostsOf(2, { cpu: 20, threadsPerCore }) }).length;
    expect([movesWith(1), movesWith(2)]).toEqual([2, 0]);
  });

  it("counts memory under the profile that combines it with CPU", () => {
    // The first host is 8 points above the mean, so the scores are 24 and 0, and the limit is 22.
    const movesWith = (count, devActualUtilizationProfile) => {
      const vm = { cpu: 1, memory: "4GiB", demand: "1%", ...on(count) };
      const rebalancing = { descheduler: { devActualUtilizationProfile } };
      return migrationsIn("openshift", 2, { vm }, { rebalancing }).length;
    };
    const combined = "PrometheusCPUMemoryCombinedProfile";
    expect([movesWith(4, combined), movesWith(3, combined), movesWith(4, undefined)]).toEqual([2, 0, 0]);
  });

  describe("given a VM that overloads every node", () => {
    const vm = { cpu: 10, memory: "1GiB", demand: "100%" };
    const pausesOf = (moves) =>
      moves.slice(1).map(({ time }, i) => 15 * Math.floor((time - moves[i].time) / 900));

    it("doubles its cooldown from 15 min to 6 h, and never exempts it", () => {
      const pauses = pausesOf(migrationsIn("openshift", 2, { vm }, {}, { horizon: "10d" }));
      expect(pauses.slice(0, 5)).toEqual([15, 30, 60, 120, 240]);
      // The first five pauses take 7.75 h, and 38 further ones fit into the rest of the ten days.
      expect(pauses.slice(5)).toEqual(new Array(38).fill(360));
    });

    it("forgets its migrations when it restarts", () => {
      const script = ["node-01", "node-02"].map((fail) => ({ at: "5h", fail, for: "1m" }));
      const moves = migrationsIn("openshift", 2, { vm }, {}, { horizon: "2d", script });
      expect(pausesOf(moves.filter(({ time }) => time > 5 * 3600)).slice(0, 2)).toEqual([15, 30]);
    });

    it("spares it after a migration for maintenance", () => {
      const script = [{ at: "1s", maintain: "node-01", for: "1m" }];
      const moves = migrationsIn("openshift", 2, { vm: { ...vm, ...on(1) } }, {}, { script });
      expect(pausesOf(moves).slice(0, 2)).toEqual([15, 30]);
    });
  });
});

describe("Proxmox VE", () => {
  const moves = (small: string) => {
    const guest = (memory: string) => ({ cpu: 1, memory, demand: "1%", in: { "node-01": 1 } });
    const instances = { vm: { ...guest("60GiB"), migration: "none" }, small: guest(small) };
    return runScripted(site("proxmox", 2, instances, { rebalancing: "ha-auto-rebalance" })).all("migration");
  };

  it("makes a move only if it lowers the imbalance by 10 %", () => {
    // Moving x GiB lowers the imbalance from 1 to about (60 - x) / (60 + x), which is 0.94 or 0.88.
    expect([moves("2GiB").length, moves("4GiB").length]).toEqual([0, 1]);
  });

  const balancing = (crs, more = {}) => ({
    rebalancing: "ha-auto-rebalance",
    ...(crs && { recovery: { "ha-manager": { crs } } }),
    ...more,
  });

  it.each([
    // With k of n hosts empty, the imbalance is sqrt(k / (n - k) / (n - 1)), which is 22, 25 and 33 %.
    [[4, 4, 4, 4, 4, 4, 0, 0], false],
    [[4, 4, 4, 4, 0], false],
    [[4, 4, 4, 0], true],
  ])("with %j guests on its hosts, acts: %s", (counts, acts) => {
    const vm = { cpu: 4, memory: "12GiB", demand: "50%", ...on(...counts) };
    expect(migrationsIn("proxmox", counts.length, { vm }, balancing("static")).length > 0).toBe(acts);
  });

  it.each([
    ["basic", false, false],
    ["static", false, true],
    ["dynamic", true, false],
    [undefined, true, false],
  ])("under the scheduler %s, evens out usage: %s, and allocation: %s", (crs, usage, allocation) => {
    const guest = (cpu, demand, ...counts) => ({ cpu, memory: "1GiB", demand, ...on(...counts) });
    const acts = (instances) => migrationsIn("proxmox", 3, instances, balancing(crs)).length > 0;
    expect(acts({ vm: guest(4, "100%", 4), idle: guest(4, "2%", 0, 4, 4) })).toBe(usage);
    expect(acts({ vm: guest(10, "10%", 4), small: guest(1, "100%", 0, 4, 4) })).toBe(allocation);
  });

  it("moves each affinity group as a whole", () => {
    const pair = (together) => ({ cpu: 2, memory: "8GiB", demand: "50%", together, ...on(2) });
    const { running } = runScripted(
      site("proxmox", 3, { vm: pair("a"), b: pair("b"), c: pair("c") }, balancing()),
    );
    const hosts = ["vm", "b", "c"].map((name) => running[`${name}-1`]);
    expect(["vm", "b", "c"].map((name) => running[`${name}-2`])).toEqual(hosts);
    expect(new Set(hosts).size).toBe(3);
  });

  it.each([{ migration: "none" }, { recovery: "none" }])(
    "leaves a group of which one guest has %j",
    (keys) => {
      const guest = { cpu: 2, memory: "8GiB", demand: "50%", together: "a", ...on(1) };
      const instances = {
        vm: guest,
        b: { ...guest, ...keys },
        c: { ...guest, together: undefined, ...keys },
      };
      expect(migrationsIn("proxmox", 2, instances, balancing())).toEqual([]);
    },
  );
});

describe("Watcher", () => {
  it.each([
    [1, 3],
    [2, 0],
  ])("with %i threads per core, moves %i of the VMs that use 12 of 32 cores", (threadsPerCore, count) => {
    const vm = { cpu: 2, memory: "4GiB", demand: "100%", ...on(6) };
    const cluster = {
      rebalancing: { watcher: { strategy: "workload_balance" } },
      hosts: hostsOf(3, { cpu: 32, threadsPerCore }),
    };
    expect(migrationsIn("openstack", 3, { vm }, cluster, { horizon: "5h" })).toHaveLength(count);
  });

  it("meets its goal with one plan, whose migrations run two at a time", () => {
    // After k moves from each host, the deviation is 0.9 (60 - 2 k) / 128, which is below 10 % from k = 23.
    const vm = { cpu: 1, memory: "4GiB", demand: "90%", ...on(60, 60, 60, 60) };
    const cluster = { rebalancing: "watcher", hosts: hostsOf(8, { cpu: 64, memory: "512GiB" }) };
    const starts = times(migrationsIn("openstack", 8, { vm }, cluster, { horizon: "12h" }));
    expect(starts).toHaveLength(92);
    expect(starts.at(-1)).toBeLessThan(7200);
    // A migration takes at least 10 s.
    expect(Math.min(...starts.slice(2).map((time, i) => time - starts[i]))).toBeGreaterThanOrEqual(10);
    expect(starts[1]).toBe(starts[0]);
  });
});

describe("DRS", () => {
  /** Returns the loads in percent after an hour, for VMs that each load a host by 2.5 %. */
  function loadsAfter(...percents) {
    const vm = { cpu: 1, memory: "4GiB", demand: "100%", ...on(...percents.map((load) => load / 2.5)) };
    const cluster = { rebalancing: "drs", hosts: hostsOf(percents.length, { cpu: 40, memory: "512GiB" }) };
    const hosts = Object.values(runScripted(site("vsphere", 0, { vm }, cluster)).running);
    return percents.map((_, i) => 2.5 * hosts.filter((host) => host === `node-0${i + 1}`).length);
  }

  it("evens out a host above 50 %, and leaves one below", () => {
    expect(loadsAfter(72.5, 47.5)).toEqual([60, 60]);
    expect(loadsAfter(37.5, 0)).toEqual([37.5, 0]);
  });

  it.each([
    { before: [60, 60, 60, 75], measured: [63, 63, 63, 68] },
    { before: [60, 60, 40, 40], measured: [47, 48, 53, 53] },
  ])("ends within 5 points of the loads that VMware measured for $before", ({ before, measured }) => {
    const loads = loadsAfter(...before).toSorted((a, b) => a - b);
    for (const [i, load] of loads.entries()) expect(Math.abs(load - measured[i])).toBeLessThan(5);
  });
});

describe("a tie between target hosts", () => {
  it.each([
    ["vsphere", "drs"],
    ["openstack", "watcher"],
    ["nutanix", "ads"],
    ["proxmox", "ha-auto-rebalance"],
    ["openshift", "descheduler"],
  ])("goes to either host on %s with %s", (platform, rebalancing) => {
    const vm = { count: 5, cpu: 4, memory: "4GiB", demand: "95%", in: { "node-01": 5 } };
    const scenario = site(platform, 3, { vm }, { rebalancing }, { horizon: "61m" });
    // All of 12 fair draws agree with a probability of 1 in 2,048.
    const chosen = Array.from(
      { length: 12 },
      (_, i) => runScripted(scenario, i, "random").all("migration")[0].host,
    );
    expect(new Set(chosen)).toEqual(new Set(["node-02", "node-03"]));
  });
});
