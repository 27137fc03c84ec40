/**
 * vSphere, story by story, with the platform's own clocks; second by second, and for every priority and limit, in
 * test/behaviour/timelines. Sources (see docs/reference/platforms.md):
 * - HA deep dive, restarting_virtual_machines.md: a secondary is dead at T18 with heartbeat datastores and at T15 without
 *   (vSAN), restarts of a lost primary begin at T35, an isolated host responds at T60;
 * - yellow-bricks.com/category/bcdr: 10 to 15 s of preparation;
 * - vSphere 6.0 availability page 50: paths down for 140 s, VMs terminated 180 s later;
 * - vSAN 7.0 GUID-CC944D93: I/O pauses 5 to 7 s, absent parts are rebuilt after 60 min;
 * - VMware performance blog, November 2016: vCenter HA fails over within 2 to 4 min; March 2015: HA restarts it in 7 min 40 s.
 */
import { describe, expect, it } from "vitest";
import { crashing, failure, type Part, vms } from "../timelines/story.ts";
import { expectMeanOutage } from "./mean-outage.ts";
import { expectStory, type Story, T, tellOn } from "./platform-story.ts";

/** The host with the highest number is the primary. `vcenter` is a machine beside the cluster unless given. */
const tell = ({ vcenter = { needs: "beside" }, ...story }: Story & { readonly vcenter?: Part }) =>
  tellOn("vsphere", {
    management: "vcenter",
    services: { vcenter },
    spare: 0,
    rebalancing: "none",
    ...story,
  });

const RESTARTED = [18 + 10, 18 + 15] as const;
/** The power-on task of 2 to 5 s, assumption, and the guest. */
const UP = [2 + 60, 5 + 60] as const;
const RUNS = [RESTARTED[0] + UP[0], RESTARTED[1] + UP[1]] as const;
const DYING = { a: crashing(1, "10d", "1h"), b: { count: 2 } };

describe("a host dies", () => {
  it("and HA restarts its VM within half a minute or so", () => {
    expectStory(tell({ hosts: DYING }), /vm-1 |declared|a-01 (down|back)/, [
      [0, 0, "a-01 down"],
      [0, 0, "vm-1 unavailable"],
      [0, 0, "vm-1 lost"],
      [...RESTARTED, "a-01 declared dead"],
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [...RUNS, "vm-1 available"],
      [3600, 3600, "a-01 back"],
    ]);
  });

  it("while vCenter is down: HA does not need it", () => {
    const history = tell({
      hosts: DYING,
      beside: { machine: { failures: { outage: failure("863940s", "2h") } } },
    });
    expectStory(history, /vm-1 (starts|runs)|vcenter/, [
      [...RESTARTED, "vm-1 starts on b-02"],
      [...RUNS, "vm-1 runs"],
      [7140, 7140, "vcenter up"],
    ]);
  });

  it("and took vCenter along: HA restarts it too, and it is usable 7 min 40 s later", () => {
    const history = tell({
      hosts: { b: {}, a: crashing(1, "10d", "1h"), z: {} },
      instances: {
        vm: vms(1),
        vc: vms(1, { priority: "highest", start: "460s" }),
      },
      vcenter: { needs: "vc" },
    });
    expectStory(history, /^vcenter|vc-1 starts/, [
      [0, 0, "vcenter down"],
      [...RESTARTED, "vc-1 starts on z-01"],
      [RESTARTED[0] + 460, RESTARTED[1] + 460, "vcenter up"],
    ]);
  });

  it("and took the active node of vCenter HA along: the passive one takes over in 2 to 4 min", () => {
    const history = tell({
      hosts: DYING,
      instances: { vc: vms(3, { start: "460s", apart: "host" }) },
      vcenter: { quorum: { vcha: "vc" } },
    });
    expectStory(history, /^vcenter/, [
      [0, 0, "vcenter down"],
      [121, 242, "vcenter up"],
    ]);
  });
});

describe("a host is isolated", () => {
  const domains = { management: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { a: { in: "management" }, b: { count: 2 } };

  it("and leaves its VMs on, which is the default", () => {
    expect(tell({ domains, hosts }).since(T, /vm-1|declared/)).toEqual([]);
  });

  it("and powers them off at T60 where that is configured, for the others to restart them", () => {
    const history = tell({ domains, hosts, recovery: { ha: { isolation: "power-off" } } });
    expectStory(history, /vm-1 (lost|starts|runs)/, [
      [60, 60, "vm-1 lost"],
      [70, 75, "vm-1 starts on b-02"],
      [130, 135, "vm-1 runs"],
    ]);
  });
});

describe("a rack is lost", () => {
  it("with the primary in it: the next one begins to restart at T35", () => {
    const domains = { rack: { failures: { fire: failure("10d", "1h") } } };
    const hosts = { b: { count: 4 }, z: { count: 2, in: "rack" } };
    const history = tell({ domains, hosts, instances: { vm: vms(6) } });
    const starts = history.times(/starts on b/).map((time) => time - T);
    expect(starts).toEqual([35, 35]);
  });
});

describe("the storage of a host is lost, and its VM bears that", () => {
  const diskTimeout = "never";
  const domains = { array: { failures: { cut: failure("10d", "1h") } } };
  const hosts = { a: { needs: "array" }, b: { count: 2 } };

  it("and its VM hangs until it is back: component protection is off by default", () => {
    expectStory(tell({ domains, hosts, diskTimeout }), /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [3600, 3600, "vm-1 available"],
    ]);
  });

  it("and component protection restarts it elsewhere after 140 and 180 s", () => {
    const history = tell({ domains, hosts, diskTimeout, recovery: { ha: { storageLoss: "restart" } } });
    expectStory(history, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [320, 320, "vm-1 lost"],
      [320, 320, "vm-1 starts on b-02"],
      [320 + UP[0], 320 + UP[1], "vm-1 runs"],
      [320 + UP[0], 320 + UP[1], "vm-1 available"],
    ]);
  });

  it("for less than that: component protection does nothing", () => {
    const short = { array: { failures: { cut: failure("10d", "300s") } } };
    const history = tell({
      domains: short,
      hosts,
      diskTimeout,
      recovery: { ha: { storageLoss: "restart" } },
    });
    expectStory(history, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [300, 300, "vm-1 available"],
    ]);
  });

  it("and what has its disks elsewhere is left alone by component protection", () => {
    const instances = { vm: vms(3), local: vms(1, { storage: "local" }) };
    const history = tell({
      domains,
      hosts,
      diskTimeout,
      instances,
      recovery: { ha: { storageLoss: "restart" } },
    });
    expect(history.since(T, /^(vm|local)-. lost/)).toEqual(["320 vm-1 lost"]);
  });

  it("of all hosts: there is nowhere to restart it, so it waits", () => {
    const history = tell({
      domains,
      hosts: { a: { count: 3, needs: "array" } },
      diskTimeout,
      recovery: { ha: { storageLoss: "restart" } },
    });
    expectStory(history, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [3600, 3600, "vm-1 available"],
    ]);
  });

  it("or gives up after 180 s: component protection restarts it elsewhere all the same", () => {
    const history = tell({ domains, hosts, recovery: { ha: { storageLoss: "restart" } } });
    expectStory(history, /vm-1/, [
      [0, 0, "vm-1 unavailable"],
      [180, 180, "vm-1 lost"],
      [320, 320, "vm-1 starts on b-02"],
      [320 + UP[0], 320 + UP[1], "vm-1 runs"],
      [320 + UP[0], 320 + UP[1], "vm-1 available"],
    ]);
  });
});

describe("vSAN", () => {
  const storage = "vsan";

  it("has no heartbeat datastores: a dead host is given up at T15", () => {
    const policies = { recovery: { preparation: "10s" } };
    const starts = (more: Part) => tell({ hosts: DYING, policies, ...more }).since(T, /vm-1 starts/);
    expect(starts({ storage })).toEqual(["25 vm-1 starts on b-02"]);
    expect(starts({})).toEqual(["28 vm-1 starts on b-02"]);
  });

  it("pauses for 5 to 7 s when a host with a part of the disk is lost", () => {
    const history = tell({ hosts: DYING, storage });
    // Two copies and a witness on three hosts: every disk has a part on each.
    expectStory(history, /^vm-2/, [
      [0, 0, "vm-2 unavailable"],
      [5, 7, "vm-2 available"],
    ]);
  });

  it("stops a disk that has lost two of its three parts, and goes on when one of them is back", () => {
    const history = tell({
      hosts: { a: crashing(1, "10d", "30m"), b: crashing(1, `${T + 600}s`, "2h"), c: {} },
      instances: { vm: vms(3) },
      storage,
      diskTimeout: "never",
      policies: { store: { resync: "1m" } },
    });
    const unavailable = history.since(T + 500, /^vm-3/, T + 7000);
    expect(unavailable[0]).toBe("100 vm-3 unavailable");
    // a-01 is back at 30 min and up to date a minute later.
    expect(unavailable[1]).toMatch(/ vm-3 available$/);
    const at = Number(unavailable[1].split(" ")[0]) + 500;
    expect(at).toBeGreaterThanOrEqual(1800);
    expect(at).toBeLessThanOrEqual(1860);
  });

  describe("rebuilds what is missing after 60 min", () => {
    /** Of twelve disks on five hosts, how many hang for good after a second host is lost so long after the first. */
    const hanging = (second: number) => {
      const groups = {
        a: crashing(1, "10d", "1d"),
        b: crashing(1, `${T + second}s`, "1d"),
        c: { count: 3 },
      };
      const history = tell({
        hosts: groups,
        instances: { vm: vms(12, { in: "c", disk: "10GB", cpu: 1, memory: "2GiB" }) },
        storage,
      });
      const count = (matching: RegExp) => history.since(T + second, matching, T + second + 60).length;
      return count(/^vm-\d+ unavailable/) - count(/^vm-\d+ available/);
    };

    it("so that a second host lost before that stops the disks that had parts on both", () => {
      expect(hanging(30 * 60)).toBeGreaterThan(0);
    });

    it("so that a second host lost after that is survived", () => {
      expect(hanging(2 * 3600)).toBe(0);
    });
  });
});

describe("local storage", () => {
  const local = vms(3, { storage: "local" });

  it("is the documented mistake: no restart elsewhere, its VM waits for the host", () => {
    const history = tell({ hosts: DYING, instances: { vm: local } });
    expectStory(history, /vm-1 (starts|runs)/, [
      [3600, 3600, "vm-1 starts on a-01"],
      [3660, 3660, "vm-1 runs"],
    ]);
  });

  it("and no migration: a host cannot be emptied for maintenance, which waits, three times 5 min, and leaves it out", () => {
    const emptied = (blocked?: string) =>
      tell({
        hosts: { a: { count: 3 } },
        instances: { vm: local },
        changes: { patches: { to: "prod", every: "30d", first: "10d", takes: "20m", blocked } },
      });
    const history = emptied();
    expect(history.since(T, /vm-/)).toEqual([]);
    expect(history.tables().activity.migrations).toBe(0);
    expect(emptied("power-off").times(/vm-\d unavailable/)).toHaveLength(3);
  });
});

describe("Proactive HA", () => {
  const warning = { share: "100%", ahead: "2h", severity: "severe" };
  const hosts = { a: { failures: { psu: failure("10d", "1h", { warning }) } }, b: { count: 2 } };

  it("is off by default: the announced failure takes the VM along", () => {
    expect(tell({ hosts }).since(T, /vm-1 lost/)).toEqual(["0 vm-1 lost"]);
  });

  for (const mode of ["quarantine", "mixed", "maintenance"]) {
    it(`in mode ${mode} moves the VM away beforehand`, () => {
      const history = tell({ hosts, proactive: mode });
      expect(history.since(T - 7200, /vm-1/)).toEqual([]);
      expect(history.hostOf("vm-1")).not.toBe("a-01");
    });
  }

  it("needs vCenter, as DRS does", () => {
    const history = tell({
      hosts,
      proactive: "maintenance",
      beside: { machine: { failures: { outage: failure(`${T - 8000}s`, "4h") } } },
    });
    expect(history.since(T, /vm-1 lost/)).toEqual(["0 vm-1 lost"]);
  });
});

describe("a second failure", () => {
  it("of the host that took the VM over, while it starts: it is restarted once more", () => {
    const groups = { a: crashing(1, "10d", "5h"), b: crashing(1, `${T + 40}s`, "5h"), c: { count: 2 } };
    const history = tell({ hosts: groups, instances: { vm: vms(1, { start: "10m" }) } });
    expectStory(
      history,
      /^vm-1 (lost|starts|runs)/,
      [
        [0, 0, "vm-1 lost"],
        [...RESTARTED, "vm-1 starts on b-01"],
        [40, 40, "vm-1 lost"],
        [40 + RESTARTED[0], 40 + RESTARTED[1], "vm-1 starts on c-01"],
        [642 + RESTARTED[0], 645 + RESTARTED[1], "vm-1 runs"],
      ],
      3600,
    );
  });
});

describe("the mean time a VM is down when its host dies is the sum of the clocks", () => {
  it("with a primary that stays", () => {
    expectMeanOutage({ platform: "vsphere", repair: "10m", expected: 18 + 12.5 + 3.5 + 60 });
  });
});
