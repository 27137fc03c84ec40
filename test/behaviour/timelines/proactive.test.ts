/**
 * Tests Proactive HA. A failure is announced two hours ahead, and the cluster reacts five minutes later. The
 * modes are those of vSphere (ClusterInfraUpdateHaConfigInfo; vSphere Availability guide, "Proactive HA
 * failures"). A migration takes 10 s of fixed overhead, because memory is copied in negligible time.
 */
import { describe, expect, it } from "vitest";
import { fixed } from "../../../src/kernel/distributions.ts";
import { timelineWithMigrations } from "./migration-timeline.ts";
import {
  addCommonCause,
  crashing,
  type Fragment,
  failure,
  vms,
  vsphere,
  withDefaults,
} from "./scenario-builders.ts";
import { DAY, type TestTimeline } from "./test-timeline.ts";

/** The times, in seconds, at which host a-01 fails (`T`) and at which that failure is announced (`W`). */
const T = 10 * DAY;
const W = T - 2 * 3600;
const FAST = { network: "1000000Gbps" };
const ANNOUNCED = { share: "100%", ahead: "2h" };
const SEVERE = { warning: ANNOUNCED };
const MODERATE = { warning: { ...ANNOUNCED, severity: "moderate" } };

/** Returns two healthy hosts and one that fails at `T` for an hour, with the warning given in `more`. */
function dying(more: Fragment = SEVERE, common: Fragment = FAST): Fragment {
  return withDefaults(common, {
    a: { count: 1, failures: { crash: failure("10d", "1h", more) } },
    b: { count: 2 },
  });
}

function cluster(mode: string, { policies, ...more }: Fragment = {}): Fragment {
  return vsphere({
    hosts: dying(),
    instances: { vm: vms(3) },
    proactive: mode,
    policies: { migration: { overhead: "10s" }, proactive: { delay: "5m" }, ...(policies as Fragment) },
    ...more,
  });
}

function run(prod: Fragment, more: Fragment = {}): TestTimeline {
  return timelineWithMigrations({ horizon: "11d", clusters: { prod }, ...more }).run();
}

const MOVES = /incident|migrates|lost|starts| down| back/;

describe("maintenance mode", () => {
  it("drains the host before it fails, so no instance is lost", () => {
    const timeline = run(cluster("maintenance"));
    expect(timeline.since(W, MOVES)).toEqual([
      "300 incident of a-01",
      "310 vm-1 migrates to b-01: warning",
      "7200 incident of a-01",
      "7200 a-01 down",
      "10800 a-01 back",
    ]);
    // The reaction is a separate incident, which owns the migrations.
    const incidents = timeline.happened.filter(({ what }) => /migrates|down/.test(what));
    expect(incidents.map(({ incident }) => incident)).toEqual([0, 1]);
    expect(timeline.tables().incidents.map(({ cause, hosts_lost }) => [cause, hosts_lost])).toEqual([
      ["warning", 0],
      ["host crash", 1],
    ]);
  });

  it("places nothing on the host until it has failed and returned, and then uses it normally", () => {
    // b-01 dies while a-01 is degraded, and c-01 dies after a-01 has returned.
    const hosts = {
      a: { count: 1, failures: { crash: failure("10d", "1h", SEVERE) } },
      b: crashing(1, "239h", "10h"),
      c: crashing(1, "242h", "1h"),
    };
    const timeline = run(cluster("maintenance", { hosts: withDefaults(FAST, hosts) }));
    expect(timeline.since(W, /migrates|starts|a-01 back/)).toEqual([
      "310 vm-1 migrates to b-01: warning",
      // b-01 dies an hour after the warning. Both VMs go to c-01, although a-01 is empty.
      "3628 vm-1 starts on c-01",
      "3628 vm-2 starts on c-01",
      "10800 a-01 back",
      // c-01 was the primary, so the restarts take 35 s.
      "14435 vm-2 starts on a-01",
      "14435 vm-1 starts on a-01",
      "14435 vm-3 starts on a-01",
    ]);
  });

  it("leaves an instance that fits nowhere else, and moves it as soon as there is capacity", () => {
    const full = { cpu: 2, memory: "40GiB", reserved: { memory: "40GiB" }, start: "60s" };
    // Two instances fill two hosts. The third host returns an hour after the warning.
    const hosts = {
      a: { count: 1, failures: { crash: failure("10d", "1h", SEVERE) } },
      b: { count: 1 },
      c: crashing(1, "230h", "9h"),
    };
    const timeline = run(
      cluster("maintenance", {
        hosts: withDefaults(FAST, hosts),
        instances: { vm: { count: 2, ...full } },
      }),
    );
    expect(timeline.since(W, /migrates|lost|c-01 back/)).toEqual([
      "3600 c-01 back",
      "3610 vm-1 migrates to c-01: warning",
    ]);
  });

  it("loses instances that cannot migrate", () => {
    const timeline = run(cluster("maintenance", { instances: { local: vms(3, { storage: "local" }) } }));
    expect(timeline.since(W, /migrates|lost/)).toEqual(["7200 local-1 lost"]);
  });

  it("chooses another target if the first one fails during the migration", () => {
    const hosts = {
      a: { count: 1, failures: { crash: failure("10d", "1h", SEVERE) } },
      b: crashing(1, `${W + 400}s`, "20m"),
      c: { count: 1 },
    };
    const timeline = run(
      cluster("maintenance", {
        hosts: withDefaults(FAST, hosts),
        policies: { migration: { overhead: "10m" } },
      }),
    );
    expect(timeline.since(W, /migrates/)).toEqual([
      "400 vm-1 migrates to b-01: warning (target lost)",
      "1000 vm-1 migrates to c-01: warning",
    ]);
  });

  it("retries a migration that does not converge after the retry interval", () => {
    // The guest dirties 100 GB/s while 1.25 GB/s are sent. After 10 s of overhead, its 8 GiB take 6.872 s,
    // and resending the dirty fifth takes 1.374 s.
    const timeline = run(
      cluster("maintenance", {
        hosts: dying(SEVERE, { network: "10Gbps" }),
        instances: { vm: vms(3, { dirtyRate: "100GB/s" }) },
        policies: {
          migration: { overhead: "10s", whenNotConverging: "abort" },
          maintenance: { retryAfter: "30m" },
        },
      }),
    );
    const tries = timeline.times(/migrates to b-01: warning \(not converging\)/);
    expect(tries.map((time) => Math.round(time - W))).toEqual([318, 2136, 3955, 5773]);
    expect(timeline.since(W, /lost/)).toEqual(["7200 vm-1 lost"]);
  });

  it("waits for the management service", () => {
    const manager = { host: crashing(1, "235h", "270m") };
    const clusters = {
      prod: { ...cluster("maintenance"), management: "vcenter" },
      mgmt: { platform: "plain", hosts: manager },
    };
    const timeline = timelineWithMigrations({
      horizon: "11d",
      clusters,
      services: { vcenter: { needs: "mgmt" } },
    }).run();
    expect(timeline.since(W, /incident|migrates|lost|host-01 back/, T)).toEqual([
      "5400 host-01 back",
      "5400 incident of a-01",
      "5410 vm-1 migrates to b-01: warning",
    ]);
  });

  it("has no effect if the failure comes before the reaction", () => {
    const timeline = run(cluster("maintenance", { policies: { proactive: { delay: "3h" } } }));
    expect(timeline.since(W, /incident|migrates|lost|starts/)).toEqual([
      "7200 incident of a-01",
      "7200 vm-1 lost",
      "7228 vm-1 starts on b-01",
    ]);
  });
});

describe("planned maintenance", () => {
  it("that overlaps a warning leaves the host empty after the work, until the host has failed", () => {
    const timeline = run(cluster("maintenance", { instances: { vm: vms(3), more: vms(3) } }), {
      changes: { patches: { to: "prod", every: "30d", first: `${W}s`, takes: "20m" } },
    });
    expect(timeline.since(W, /of a-01|a-01 (down|back)/)).toEqual([
      "0 incident of a-01",
      "0 maintenance of a-01",
      "300 incident of a-01",
      "1210 a-01 back",
      "7200 incident of a-01",
      "7200 a-01 down",
      "10800 a-01 back",
    ]);
    // The rollout waited for a-01, and nothing migrated there before its failure.
    expect(timeline.since(W, /migrates to a-01/)[0]).toMatch(/^10810 /);
    const { state } = timeline.simulation.context;
    expect([...state.draining, state.quarantined.count, ...state.announced]).toEqual(Array(7).fill(0));
  });

  it("skips a host that is being drained because of a warning", () => {
    const timeline = run(
      cluster("maintenance", { policies: { maintenance: { pauseWhenDegraded: false } } }),
      {
        changes: { patches: { to: "prod", every: "30d", first: `${W + 600}s`, takes: "20m" } },
      },
    );
    expect(timeline.since(W, /maintenance of/)).toEqual([
      "600 maintenance of b-01",
      "1810 maintenance of b-02",
    ]);
  });
});

describe("quarantine mode", () => {
  it("moves only the instances that can go elsewhere without violating a rule", () => {
    const rules = { near: { pin: "vm-1", to: "a" } };
    const free = run(cluster("quarantine"));
    expect(free.since(W, /migrates|lost/)).toEqual(["310 vm-1 migrates to b-01: warning"]);
    const kept = run(cluster("quarantine", { rules }));
    expect(kept.since(W, /migrates|lost/)).toEqual(["7200 vm-1 lost"]);
    const drained = run(cluster("maintenance", { rules }));
    expect(drained.since(W, /migrates|lost/)).toEqual(["310 vm-1 migrates to b-01: warning"]);
  });

  it("uses the host for restarts only if no other host has capacity", () => {
    const full = { cpu: 2, memory: "40GiB", reserved: { memory: "40GiB" }, start: "60s" };
    const restartsIn = (mode: string, count: number) => {
      const hosts = withDefaults(FAST, {
        a: { count: 1, failures: { crash: failure("10d", "1h", SEVERE) } },
        b: crashing(1, "239h", "5h"),
        c: { count: 1 },
      });
      const prod = cluster(mode, { hosts, instances: { vm: { count, ...full } } });
      return run(prod).since(W, /-[23] (stranded|starts)/);
    };
    // There are two instances, and c-01 is free. vm-1 moves there, so vm-2 finds only a-01 when b-01 dies.
    expect(restartsIn("quarantine", 2)).toEqual([
      "3628 vm-2 starts on a-01",
      "7228 vm-2 stranded",
      "10800 vm-2 starts on a-01",
    ]);
    expect(restartsIn("maintenance", 2)[0]).toBe("3628 vm-2 stranded");
  });

  it("is what mixed mode applies to moderate warnings, whereas severe warnings get maintenance mode", () => {
    const rules = { near: { pin: "vm-1", to: "a" } };
    const lost = (warning: Fragment) =>
      run(cluster("mixed", { rules, hosts: dying(warning) })).since(W, /migrates|lost/);
    expect(lost(SEVERE)).toEqual(["310 vm-1 migrates to b-01: warning"]);
    expect(lost(MODERATE)).toEqual(["7200 vm-1 lost"]);
  });

  it("becomes maintenance mode when a severe warning follows a moderate one", () => {
    const rules = { near: { pin: "vm-1", to: "a" } };
    const failures = {
      fan: failure("10d", "1h", { warning: { share: "100%", ahead: "5h", severity: "moderate" } }),
      board: failure("10d", "1h", SEVERE),
    };
    const hosts = { a: { count: 1, failures }, b: { count: 2 } };
    const timeline = run(cluster("mixed", { rules, hosts: withDefaults(FAST, hosts) }));
    expect(timeline.since(W - 3 * 3600, /incident|migrates|lost/, T - W + T)).toEqual([
      "300 incident of a-01",
      `${3 * 3600 + 300} incident of a-01`,
      `${3 * 3600 + 310} vm-1 migrates to b-01: warning`,
      `${5 * 3600} incident of a-01`,
      `${5 * 3600} incident of a-01`,
    ]);
    const { state } = timeline.simulation.context;
    expect([...state.draining, state.quarantined.count, ...state.announced]).toEqual(Array(7).fill(0));
  });
});

describe("two warnings within the reaction delay", () => {
  it("cause one reaction, with the higher severity", () => {
    const rules = { near: { pin: "vm-1", to: "a" } };
    const late = { warning: { share: "100%", ahead: "118m", severity: "moderate" } };
    const failures = { board: failure("10d", "1h", SEVERE), fan: failure("10d", "1h", late) };
    const hosts = { a: { count: 1, failures }, b: { count: 2 } };
    const timeline = run(cluster("mixed", { rules, hosts: withDefaults(FAST, hosts) }));
    expect(timeline.since(W, /incident|migrates|lost/, T)).toEqual([
      "300 incident of a-01",
      "310 vm-1 migrates to b-01: warning",
    ]);
  });
});

describe("warnings", () => {
  it("are ignored if the mode is none", () => {
    expect(run(cluster("none")).since(W, /incident|migrates|lost/)).toEqual([
      "7200 incident of a-01",
      "7200 vm-1 lost",
    ]);
  });

  it("are issued at the start of a lifetime that is shorter than the notice", () => {
    const crash = failure("1h", "2h", { warning: { share: "100%", ahead: "5h" } });
    const hosts = { a: { count: 1, failures: { crash } }, b: { count: 2 } };
    const timeline = timelineWithMigrations({
      horizon: "8h",
      clusters: { prod: cluster("maintenance", { hosts: withDefaults(FAST, hosts) }) },
    }).run();
    expect(timeline.since(0, /incident|migrates|a-01 (down|back)/)).toEqual([
      "300 incident of a-01",
      "310 vm-1 migrates to b-01: warning",
      "3600 incident of a-01",
      "3600 a-01 down",
      "10800 a-01 back",
      "11100 incident of a-01",
      "14400 incident of a-01",
      "14400 a-01 down",
      "21600 a-01 back",
      "21900 incident of a-01",
      "25200 incident of a-01",
      "25200 a-01 down",
    ]);
  });

  it("are canceled or fulfilled by a common cause that strikes before the announced failure", () => {
    const struck = (hours: number) =>
      run(cluster("maintenance"), {
        engine: addCommonCause({ name: "surge", interval: fixed(hours * 3600), hits: /crash/ }),
      }).since(W - 2 * 3600, /incident of|migrates|lost|a-01 back/, T + 5 * 3600);
    // The common cause strikes an hour before the warning is due. The next lifetime starts when the repair
    // ends.
    expect(struck(237)).toEqual(["3600 incident of surge", "3600 vm-1 lost", "7200 a-01 back"]);
    // The common cause strikes between the warning and the failure, which fulfills and ends the warning.
    expect(struck(239)).toEqual([
      "7500 incident of a-01",
      "7510 vm-1 migrates to b-01: warning",
      "10800 incident of surge",
      "14400 a-01 back",
    ]);
  });
});

describe("a severe warning", () => {
  it("ends with its failure, so mixed mode only quarantines the host at the next, moderate warning", () => {
    const failures = { crash: failure("10d", "1h", SEVERE), fan: failure("15d", "1h", MODERATE) };
    const hosts = withDefaults(FAST, { a: { count: 1, failures }, b: { count: 2 } });
    const timeline = timelineWithMigrations({
      horizon: "20d",
      clusters: { prod: cluster("mixed", { hosts }) },
    });
    const modesAt = (time: number) => {
      const { quarantined, draining } = timeline.runUntil(time).simulation.context.state;
      return [Number(quarantined.has(0)), draining[0]];
    };
    expect(modesAt(W + 400)).toEqual([0, 1]);
    expect(modesAt(W + 5 * DAY + 400)).toEqual([1, 0]);
  });
});
