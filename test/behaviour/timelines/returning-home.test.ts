/**
 * Instances that were restarted elsewhere migrate back when their host returns (Nutanix AHV: next.nutanix.com,
 * "Configuring HA in Acropolis"). A migration takes 10 s here: fixed overhead, memory that copies in no time.
 */
import { describe, expect, it } from "vitest";
import { DAY, type History } from "./history.ts";
import { tellingMigrations } from "./migrations-told.ts";
import { alike, crashing, type Part, vms, vsphere } from "./story.ts";

const T = 10 * DAY;
const PLACES = /starts on|runs|migrates| back|declared dead/;

function story(cluster: Part, more: Part = {}): History {
  return tellingMigrations({ horizon: "11d", clusters: { prod: cluster }, ...more });
}

const MIGRATION = { overhead: "10s", streamBandwidth: "unlimited" };
const hosts = alike({ network: "10000000Gbps" }, { a: crashing(1, "10d", "1h"), b: { count: 2 } });

function returning(more: Part = {}): Part {
  const { policies, ...rest } = more;
  return vsphere({
    hosts,
    instances: { vm: vms(3) },
    policies: { recovery: { returnsHome: true }, migration: MIGRATION, ...(policies as Part) },
    ...rest,
  });
}

describe("an instance restarted elsewhere", () => {
  it("migrates back when its host returns, as a part of the same incident", () => {
    const history = story(returning()).run();
    expect(history.since(T, PLACES)).toEqual([
      "28 a-01 declared dead",
      "28 vm-1 starts on b-01",
      "88 vm-1 runs",
      "3600 a-01 back",
      "3610 vm-1 migrates to a-01: return",
    ]);
    expect(history.hostOf("vm-1")).toBe("a-01");
    const incidents = history.happened.filter(({ what }) => /vm-1 lost|migrates/.test(what));
    expect(incidents.map(({ incident }) => incident)).toEqual([0, 0]);
  });

  it("stays where it is where the platform does not move it back", () => {
    const history = story(returning({ policies: { recovery: { returnsHome: false } } })).run();
    expect(history.since(T, /migrates/)).toEqual([]);
    expect(history.hostOf("vm-1")).toBe("b-01");
  });

  it("goes back when management is there again", () => {
    const manager = { host: crashing(1, "10d", "5h") };
    const clusters = {
      prod: { ...returning(), management: "vcenter" },
      mgmt: { platform: "plain", hosts: manager },
    };
    const services = { vcenter: { needs: "mgmt" } };
    const history = story({}, { clusters, services }).run();
    expect(history.since(T, /migrates|host-01 back|a-01 back/)).toEqual([
      "3600 a-01 back",
      "18000 host-01 back",
      "18010 vm-1 migrates to a-01: return",
    ]);
  });

  it("waits until there is room at home, and keeps its home through further restarts", () => {
    // b-01 dies an hour after a-01 came back: what runs there goes to a-01 or b-02 and returns to b-01 later.
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "244h", "1h"), c: { count: 1 } };
    const history = story(returning({ hosts: alike({ network: "10000000Gbps" }, hosts) })).run();
    const homes = history.hostsOf("vm");
    expect(homes).toEqual(["a-01", "b-01", "c-01"]);
    expect(history.since(T, /migrates/)).toEqual([
      "3610 vm-1 migrates to a-01: return",
      "18010 vm-2 migrates to b-01: return",
    ]);
  });

  it("lets those go first that wait to be restarted, and returns when they have gone", () => {
    // Each host has room for one. a dies: vm-1 goes to c. b dies: vm-2 waits, and takes a when it returns.
    const full = { cpu: 2, memory: "40GiB", reserved: { memory: "40GiB" }, start: "60s" };
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "240.5h", "3h"), c: { count: 1 } };
    const cluster = returning({
      hosts: alike({ network: "10000000Gbps" }, hosts),
      instances: { vm: { count: 2, ...full } },
    });
    expect(
      story(cluster)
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

  it("does not go where a must rule forbids it", () => {
    // The same, with room for all: but vm-2 may only be on a and b, and both not on one host.
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, "240.5h", "3h"), c: { count: 1 } };
    const cluster = returning({
      hosts: alike({ network: "10000000Gbps" }, hosts),
      instances: { vm: vms(2, { apart: "host" }) },
      rules: { there: { pin: "vm-2", to: ["a", "b"], must: true } },
    });
    expect(
      story(cluster)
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

describe("an instance moved on purpose", () => {
  it("is at home where it was moved to", () => {
    // Placed in turn, all that are busy begin on a-01: 6 of 16 cores there, nothing elsewhere.
    const idle = { demand: "0%" };
    const busy = { demand: "100%" };
    const hosts = { a: { count: 1 }, b: crashing(1, "10d", "1h"), c: { count: 1 } };
    const cluster = returning({
      hosts: alike({ network: "10000000Gbps" }, hosts),
      instances: {
        first: vms(1, busy),
        between: vms(2, idle),
        second: vms(1, busy),
        "between-2": vms(2, idle),
        third: vms(1, busy),
        "between-3": vms(2, idle),
      },
      rebalancing: { drs: { threshold: 4 } },
      policies: { rebalancing: { interval: "1m" } },
    });
    const history = story(cluster).run();
    const moved = history.since(0, /rebalancing/, 3600);
    expect(moved).toEqual([
      "70 third-1 migrates to b-01: rebalancing",
      "70 second-1 migrates to c-01: rebalancing",
    ]);
    expect(history.since(T, /third-1 (starts|migrates)|second-1 migrates/)).toEqual([
      "28 third-1 starts on a-01",
      "3610 third-1 migrates to b-01: return",
    ]);
  });

  it("is at home where a rule is kept", () => {
    const cluster = returning({
      hosts: alike({ network: "10000000Gbps" }, { a: { count: 1 }, b: { count: 1, joins: "10d" } }),
      instances: { vm: vms(2, { spread: "host" }) },
      rebalancing: { drs: { threshold: 1 } },
      policies: { rebalancing: { interval: "1m" } },
    });
    expect(
      story(cluster)
        .run()
        .since(T, /migrates/),
    ).toEqual(["70 vm-1 migrates to b-01: rule"]);
  });

  it("returns after maintenance, which is no purpose of its own", () => {
    const cluster = returning({
      hosts: alike({ network: "10000000Gbps" }, { a: { count: 1 }, b: { count: 1 } }),
      instances: { vm: vms(2) },
    });
    const changes = { patches: { to: "prod", every: "30d", first: "10d", takes: "1h" } };
    const history = story(cluster, { changes }).run();
    expect(history.since(T, /migrates|maintenance of| back/)).toEqual([
      "0 maintenance of a-01",
      "10 vm-1 migrates to b-01: maintenance",
      "3610 a-01 back",
      "3610 maintenance of b-01",
      // b-01 is emptied before vm-1 could leave it for home.
      "3620 vm-1 migrates to a-01: maintenance",
      "3620 vm-2 migrates to a-01: maintenance",
      "7220 b-01 back",
      "7230 vm-2 migrates to b-01: return",
    ]);
  });
});
