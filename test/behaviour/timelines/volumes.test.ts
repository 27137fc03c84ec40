/**
 * What happens to volumes, event by event. Clocks are those of the products, each given here as one fixed value: vSAN
 * pauses I/O 5 to 7 s, awaits a silent host 60 min and rebuilds at once what a disk error destroyed (VMware vSAN 7.0
 * documentation, GUID-CC944D93 and GUID-9A2DCE0B); Longhorn takes 8 s to give a replica up and awaits it 600 s
 * (longhorn-manager types/setting.go); Ceph waits 20 s and 600 s (osd_heartbeat_grace, mon_osd_down_out_interval).
 */
import { describe, expect, it } from "vitest";
import { History } from "./history.ts";
import { crashing, failure, type Part, vms, vsphere } from "./story.ts";

/** The first failure of host a, s. */
const T = 100_000;

/** Volumes of 100 GB at 200 MB/s: a rebuild that has its hosts to itself takes 500 s. */
const VSAN = {
  replicas: 2,
  witnesses: 1,
  need: 2,
  pause: "6s",
  rebuildAfter: "60m",
  rebuildAfterDiskLoss: "0s",
  rebuildBandwidth: "200MB/s",
  rebuildsPerHost: 50,
  resync: "1m",
  restore: "4h",
};

const LONGHORN = { ...VSAN, replicas: 3, witnesses: 0, need: 1, pause: "8s", rebuildAfter: "600s" };

const CEPH = { ...LONGHORN, layout: "spread", need: 2, pause: "20s", rebuildAfterDiskLoss: "600s" };

/** A host that fails `after` s after T, for `repair` s. */
function fails(after: number, repair: number, more: Part = {}): Part {
  return crashing(1, `${T + after}s`, `${repair}s`, more);
}

/** Its disks go too. */
function burns(after: number, repair: number): Part {
  return { count: 1, failures: { fire: failure(`${T + after}s`, `${repair}s`, { effect: "destroyed" }) } };
}

const STAYS_UP = { count: 1 };

/**
 * Instances that run on the last host, which does not fail. Volumes go where the fewest bytes are: with vSAN the first has
 * its replicas on a and b, its witness on c; the second, on four hosts, its replicas on c and z, its witness on a.
 */
function story(store: Part, hosts: Part, instances = 1): History {
  return new History({
    horizon: "2d",
    clusters: {
      prod: vsphere({
        hosts: { ...hosts, z: STAYS_UP },
        instances: { vm: vms(instances, { in: "z" }) },
        storage: { vsan: { witness: 0 } },
        policies: { store },
      }),
    },
  }).run();
}

/** What instances and the store see, from T on. */
function seen(history: History): string[] {
  return history.since(T, /^vm|^volume|rebuilt/);
}

describe("a witness at a site without hosts", () => {
  const site = (after: number, repair: number) => ({
    horizon: "2d",
    domains: { "small-site": { failures: { outage: failure(`${T}s`, "1h") } } },
    clusters: {
      prod: vsphere({
        hosts: { a: STAYS_UP, b: STAYS_UP, c: fails(after, repair) },
        instances: { vm: vms(1, { in: "a" }) },
        storage: { vsan: { witness: "small-site" } },
        policies: { store: VSAN },
      }),
    },
  });

  it("is missed by nobody while both copies are there", () => {
    // They are on a and b: c, which fails meanwhile, has none, though it is a third host.
    expect(seen(new History(site(60, 600)).run())).toEqual([]);
  });

  it("leaves no copy to spare while the site is away", () => {
    const hosts = { a: STAYS_UP, b: fails(60, 600) };
    const told = { ...site(0, 0), clusters: { prod: { ...site(0, 0).clusters.prod, hosts } } };
    expect(seen(new History(told).run())).toEqual([
      "60 volume of vm-1 down",
      "60 vm-1 unavailable",
      "660 vm-1 available",
    ]);
  });
});

describe("a host is being emptied for work", () => {
  it("and stays in service when it has the last copy by then", () => {
    const history = new History({
      horizon: "2d",
      clusters: {
        prod: vsphere({
          hosts: { a: STAYS_UP, b: fails(300, 3600), c: STAYS_UP },
          instances: { vm: vms(1) },
          storage: { vsan: { witness: 0 } },
          policies: { store: VSAN, migration: { overhead: "10m" } },
        }),
      },
      changes: { patches: { to: "prod", first: `${T}s`, every: "100d", takes: "1h" } },
    }).run();
    expect(history.since(T, /maintenance of a|^volume/)).toEqual(["0 maintenance of a-01"]);
  });
});

describe("a mirrored volume with a witness (vSAN)", () => {
  it("pauses, waits an hour, and is rebuilt on another host; a witness takes no time, and stops nothing", () => {
    const history = story(VSAN, { a: fails(0, 7200), b: STAYS_UP, c: STAYS_UP }, 2);
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "3600 vsan rebuilt",
      "4100 vsan rebuilt",
    ]);
  });

  it("is brought up to date when the host is back just before", () => {
    // The copy on a counts again 60 s after its return, not before: then b can be spared.
    const early = story(VSAN, { a: fails(0, 3599), b: fails(3599 + 59, 600), c: STAYS_UP });
    expect(seen(early)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "3658 volume of vm-1 down",
      "3658 vm-1 unavailable",
      "4258 vm-1 available",
    ]);
    const late = story(VSAN, { a: fails(0, 3599), b: fails(3599 + 61, 600), c: STAYS_UP });
    expect(seen(late)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "3660 vm-1 unavailable",
      "3666 vm-1 available",
    ]);
  });

  it("gives the rebuild up when the host is back during it", () => {
    const history = story(VSAN, { a: fails(0, 3700), b: fails(3700 + 61, 600), c: STAYS_UP });
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "3761 vm-1 unavailable",
      "3767 vm-1 available",
    ]);
  });

  it("does without the host when it is back after it", () => {
    // Its third piece is on z by then, and what is on a no longer counts.
    const history = story(VSAN, { a: fails(0, 4101), b: fails(5000, 600), c: STAYS_UP });
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "4100 vsan rebuilt",
      "5000 vm-1 unavailable",
      "5006 vm-1 available",
    ]);
  });

  it("is down when its other copy fails during the rebuild, which goes on when that is back", () => {
    const history = story(VSAN, { a: fails(0, 86_400), b: fails(3700, 600), c: STAYS_UP });
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "3700 volume of vm-1 down",
      "3700 vm-1 unavailable",
      "4300 vm-1 available",
      "4700 vsan rebuilt",
    ]);
    // Though it goes on because b is back, it belongs to the failure of a.
    const incidents = history.happened.filter(({ what }) => /^incident|rebuilt/.test(what));
    expect(incidents.map(({ incident, what }) => `${incident} ${what}`)).toEqual([
      expect.stringMatching("incident of a-01"),
      expect.stringMatching("incident of b-01"),
      "0 vsan rebuilt",
    ]);
  });

  it("starts over elsewhere when the host it is rebuilt on fails", () => {
    // Pieces on a, b and c; rebuilt on d (the first of two empty hosts) for 100 s, then on z.
    const history = story(VSAN, { a: fails(0, 86_400), b: STAYS_UP, c: STAYS_UP, d: fails(3700, 600) });
    expect(seen(history)).toEqual(["0 vm-1 unavailable", "6 vm-1 available", "4200 vsan rebuilt"]);
  });

  it("is rebuilt at once when the disks are destroyed", () => {
    const history = story(VSAN, { a: burns(0, 7200), b: STAYS_UP, c: STAYS_UP });
    expect(seen(history)).toEqual(["0 vm-1 unavailable", "6 vm-1 available", "500 vsan rebuilt"]);
  });

  it("has nowhere to be rebuilt on three hosts, until the one that failed is back with new disks", () => {
    const history = story(VSAN, { a: burns(0, 7200), b: STAYS_UP });
    expect(seen(history)).toEqual(["0 vm-1 unavailable", "6 vm-1 available", "7700 vsan rebuilt"]);
  });

  it("is lost when the disks of both copies are destroyed, and restored from backup", () => {
    const history = story(VSAN, { a: burns(0, 7200), b: burns(499, 20_000), c: STAYS_UP });
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "6 vm-1 available",
      "499 volume of vm-1 down",
      "499 vm-1 unavailable",
      "499 volume of vm-1 lost",
      // On a, which is back, and on z in place of b.
      "14899 vm-1 available",
    ]);
  });
});

describe("a volume of three copies, one of which is enough (Longhorn)", () => {
  it("runs on with its last copy, and is rebuilt after 600 s", () => {
    const history = story(LONGHORN, { a: fails(0, 7200), b: fails(100, 7200), c: STAYS_UP });
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "8 vm-1 available",
      "100 vm-1 unavailable",
      "108 vm-1 available",
      // On z; the copy of b has no place until a is back at 7,200 s.
      "1100 vsan rebuilt",
    ]);
  });

  it("waits for its last copy, since what has been written is on no other", () => {
    const history = story(LONGHORN, { a: fails(0, 500), b: fails(100, 350), c: fails(200, 600) });
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "8 vm-1 available",
      "100 vm-1 unavailable",
      "108 vm-1 available",
      "200 volume of vm-1 down",
      "200 vm-1 unavailable",
      "800 vm-1 available",
    ]);
  });

  it("needs no particular copy when all go at once: nothing was written meanwhile", () => {
    const history = story(LONGHORN, { a: fails(0, 500), b: fails(0, 300), c: fails(5, 400) });
    expect(seen(history)).toEqual(["0 vm-1 unavailable", "5 volume of vm-1 down", "300 vm-1 available"]);
  });

  it("has two copies on two hosts", () => {
    const history = story(LONGHORN, { a: fails(0, 7200) });
    expect(history.simulation.context.model.stores[0]).toMatchObject({ places: 2 });
    expect(seen(history)).toEqual(["0 vm-1 unavailable", "8 vm-1 available"]);
  });
});

describe("an instance whose host dies", () => {
  it("is not started elsewhere before its volume serves", () => {
    // On a like its first copy; b with the second fails before a is declared dead.
    const history = new History({
      horizon: "2d",
      clusters: {
        prod: vsphere({
          hosts: { a: fails(0, 86_400), b: fails(10, 590), c: STAYS_UP, d: STAYS_UP },
          instances: { vm: vms(1) },
          storage: "vsan",
          rules: { near: { pin: "vm", to: "a" } },
          policies: { store: VSAN, recovery: { deadAfter: "20s" } },
        }),
      },
    }).run();
    expect(history.since(T, /^vm|^volume|rebuilt/, T + 10_000)).toEqual([
      "0 vm-1 unavailable",
      "0 vm-1 lost",
      "10 volume of vm-1 down",
      "30 vm-1 stranded",
      expect.stringMatching(/^600 vm-1 starts on/),
      "660 vm-1 runs",
      "660 vm-1 available",
      "4100 vsan rebuilt",
    ]);
  });
});

describe("volumes spread over all hosts (Ceph)", () => {
  it("hang together for the grace, and are rebuilt on all hosts that are left", () => {
    // 2 volumes x 3 copies x 100 GB on 4 hosts: 150 GB to rebuild, by 3 hosts at 200 MB/s: 250 s.
    const history = story(CEPH, { a: fails(0, 7200), b: fails(851, 600), c: STAYS_UP }, 2);
    expect(seen(history)).toEqual([
      "0 vm-1 unavailable",
      "0 vm-2 unavailable",
      "20 vm-1 available",
      "20 vm-2 available",
      "850 vsan rebuilt",
      "851 vm-1 unavailable",
      "851 vm-2 unavailable",
      "871 vm-1 available",
      "871 vm-2 available",
    ]);
  });

  it("stop when a second host fails before they are, below min_size", () => {
    const history = story(CEPH, { a: fails(0, 7200), b: fails(849, 600), c: STAYS_UP, d: STAYS_UP }, 2);
    // 600 GB on 5 hosts: 120 GB by 4 hosts at 200 MB/s take 150 s, so that all is well again at 750 s.
    expect(seen(history)).toContain("750 vsan rebuilt");
    const earlier = story(CEPH, { a: fails(0, 7200), b: fails(700, 1000), c: STAYS_UP, d: STAYS_UP }, 2);
    expect(seen(earlier).slice(4)).toEqual([
      "700 volume of vm-1 down",
      "700 volume of vm-2 down",
      "700 vm-1 unavailable",
      "700 vm-2 unavailable",
      // 40 GB were left at 700 s; three hosts copy them in 67 s, and then only one host is missing.
      "766.667 vsan rebuilt",
      "766.667 vm-1 available",
      "766.667 vm-2 available",
      // The second host, 600 s after it failed: 600 GB on 4 hosts, 150 GB by 3.
      "1550 vsan rebuilt",
    ]);
  });

  it("cannot be rebuilt on as many hosts as there are copies", () => {
    const history = story(CEPH, { a: fails(0, 7200), b: STAYS_UP }, 1);
    expect(seen(history)).toEqual(["0 vm-1 unavailable", "20 vm-1 available"]);
  });
});

describe("maintenance of hosts with volumes", () => {
  /** Each host is emptied and taken out for an hour; each volume has its three pieces on three of four hosts. */
  function round(maintenance: string, atOnce = 1, store: Part = VSAN): History {
    return new History({
      horizon: "1d",
      clusters: {
        prod: vsphere({
          hosts: { host: { count: 4, network: "25Gbps" } },
          instances: { vm: vms(4) },
          storage: "vsan",
          policies: { store: { ...store, maintenance } },
        }),
      },
      changes: { patches: { to: "prod", first: "1h", every: "30d", takes: "1h", atOnce } },
    }).run();
  }

  const volumesDown = (history: History) => history.times(/^volume/).length;
  /** How long hosts began after the one before, s. */
  const gaps = (history: History) => {
    const times = history.times(/^maintenance/);
    return times.slice(1).map((time, i) => time - times[i]);
  };

  it("waits until the pieces of the host before are up to date", () => {
    const history = round("while-available");
    expect(volumesDown(history)).toBe(0);
    expect(gaps(history)).toHaveLength(3);
    for (const gap of gaps(history)) {
      expect(gap).toBeGreaterThan(3660);
      expect(gap).toBeLessThan(3700);
    }
  });

  it("takes one host at a time even if it could take two, since each has pieces of a volume of another", () => {
    const history = round("while-available", 2);
    expect(volumesDown(history)).toBe(0);
    expect(Math.min(...gaps(history))).toBeGreaterThan(3600);
  });

  it("takes volumes down where it does not care", () => {
    expect(volumesDown(round("anytime"))).toBeGreaterThan(0);
  });

  it("waits for no copies of another cluster", () => {
    const store = { ...LONGHORN, rebuildAfter: "never", maintenance: "when-whole" };
    const cluster = (hosts: Part) =>
      vsphere({ hosts, instances: { vm: vms(1) }, storage: "vsan", policies: { store } });
    const history = new History({
      horizon: "1d",
      clusters: {
        prod: cluster({ host: { count: 3 } }),
        other: cluster({ a: fails(60 - T, 80_000), b: { count: 2 } }),
      },
      changes: { patches: { to: "prod", first: "1h", every: "30d" } },
    }).run();
    expect(history.times(/^maintenance/)).toHaveLength(3);
  });

  it("waits for all copies, or goes on while one is left", () => {
    // One of three copies is enough; those of a host are current again two hours after it is back.
    const store = { ...LONGHORN, rebuildAfter: "never", resync: "2h" };
    const times = (maintenance: string) => {
      const history = round(maintenance, 1, store);
      return { begun: history.times(/^maintenance/), back: history.times(/^host.* back/) };
    };
    const healthy = times("when-whole");
    expect(healthy.begun.slice(1)).toEqual(healthy.back.slice(0, 3).map((back) => back + 7200));
    const { begun, back } = times("while-available");
    expect(begun[1]).toBe(back[0]);
    // A volume on the first three hosts has its last current copy on the third now, until the first has caught up.
    expect(begun[2]).toBe(back[0] + 7200);
  });
});

describe("an external array", () => {
  it("takes all its volumes down, and nothing else", () => {
    const history = new History({
      horizon: "2d",
      domains: { array: { failures: { outage: failure(`${T}s`, "10m") } } },
      clusters: {
        prod: vsphere({
          hosts: { host: { count: 2 } },
          instances: { vm: vms(1, { storage: "array" }), other: vms(1) },
        }),
      },
    }).run();
    expect(history.since(T, /^vm|^other|^volume/, T + 1000)).toEqual([
      "0 volume of vm-1 down",
      "0 vm-1 unavailable",
      "600 vm-1 available",
    ]);
  });
});

describe("the storage software of a cluster", () => {
  it("takes down what has its volumes on the hosts, whatever else there is", () => {
    const history = new History({
      horizon: "2d",
      domains: {
        software: { kind: "array", failures: { outage: failure(`${T}s`, "10m") } },
        array: {},
      },
      clusters: {
        prod: vsphere({
          hosts: { host: { count: 3, needs: "software" } },
          instances: {
            vm: vms(1),
            outside: vms(1, { storage: "array" }),
            local: vms(1, { storage: "local" }),
          },
          storage: "vsan",
          policies: { store: LONGHORN },
        }),
      },
    }).run();
    expect(history.since(T, /^vm|^outside|^local|^volume/, T + 1000)).toEqual([
      "0 vm-1 unavailable",
      "600 vm-1 available",
    ]);
  });
});

it("a replicated store with two copies bears the loss of one host of three, and with four copies of one, too", () => {
  const volumes = (copies: number, hosts: Part) => {
    const history = new History({
      horizon: "2d",
      clusters: {
        prod: vsphere({
          hosts: { ...hosts, z: { count: 3 } },
          instances: { vm: vms(1, { in: "z" }) },
          storage: { replicated: { copies } },
        }),
      },
    }).run();
    return history.since(T, /volume/);
  };
  expect(volumes(2, { a: fails(0, 3600) })).toEqual([]);
  expect(volumes(2, { a: fails(0, 3600), b: fails(60, 3600) })).not.toEqual([]);
  expect(volumes(4, { a: fails(0, 3600) })).toEqual([]);
});
