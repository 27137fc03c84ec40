/**
 * Tests stunned instances and stalled quorum members. The sources are etcd's server/etcdserver/raft.go, in
 * which a blocked fsync also blocks heartbeats, and the Raft paper's election timeouts between T and 2T.
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { durations, type Simulated, simulate, totals, zScore } from "../../support/simulate.ts";
import { type Fragment, modelOf } from "./scenario-builders.ts";
import { TestTimeline } from "./test-timeline.ts";

const QUORUM = 0;
const GUEST = 1;

/** Returns a scenario with three etcd VMs on separate hosts, of which db-1 is the first leader. */
function vms(script: readonly Fragment[], settings: Fragment = {}, db: Fragment = {}): Fragment {
  const instances = { db: { count: 3, apart: "host", ...db } };
  return {
    horizon: "1h",
    clusters: { esx: { platform: "plain", storage: "shared", hosts: { host: { count: 3 } }, instances } },
    services: { store: { quorum: { etcd: "db" }, ...settings }, guest: { needs: "db-1" } },
    ...(script.length > 0 && { script: script.map((line) => ({ at: "10m", ...line })) }),
  };
}

/** Returns a scenario whose etcd members are three hosts, of which node-01 is the first leader. */
function hosts(script: readonly Fragment[], settings: Fragment = {}): Fragment {
  return {
    horizon: "1h",
    clusters: { site: { platform: "plain", hosts: { node: { count: 3 } } } },
    services: { store: { quorum: { etcd: "node" }, ...settings } },
    script: script.map((line) => ({ at: "10m", ...line })),
  };
}

const run = (scenario: Fragment, replications = 10, hostOrder: "listed" | "random" = "listed"): Simulated =>
  simulate(modelOf(scenario), replications, { hostOrder });
const elections = ({ activity }: Simulated): number[] => [...activity.elections];
const distinct = (values: readonly number[]): number[] => [
  ...new Set(values.map((x) => Number(x.toFixed(6)))),
];
const stall = (pause: string): Fragment => ({ effect: { slow: { pause } }, for: pause });

describe.each([
  ["a failure of its VM", (length: string) => vms([{ fail: "db-1", for: length }])],
  ["a stun", (length: string) => vms([{ fail: "db-1", effect: "hanging", for: length }])],
  ["a disk stall of its VM", (length: string) => vms([{ fail: "db-1", ...stall(length) }])],
  [
    "a storage stall of its VM's host",
    (length: string) => vms([{ fail: "host-01", effect: "hanging", for: length }]),
  ],
  ["a cut-off", (length: string) => hosts([{ fail: "node-01", effect: "cut-off", for: length }])],
  ["a partition", (length: string) => hosts([{ fail: "node-01", effect: "partitioned", for: length }])],
  [
    "a storage stall of its host",
    (length: string) => hosts([{ fail: "node-01", effect: "hanging", for: length }]),
  ],
  ["a disk stall of its host", (length: string) => hosts([{ fail: "node-01", ...stall(length) }])],
  ["a cut-off of all members", (length: string) => hosts([{ fail: "node", effect: "cut-off", for: length }])],
])("a leader that is silenced by %s", (_, scenario) => {
  it("stays in office for 0.3 s, and is deposed within 5 s", () => {
    expect(distinct(elections(run(scenario("0.3s"))))).toEqual([0]);
    expect(distinct(elections(run(scenario("5s"))))).toEqual([1]);
  });
});

describe("the probability that a pause L deposes the leader", () => {
  // With T = 4 s, a follower's timer has T + U T - A left, where the heartbeat age A is uniform in 0..0.8 s.
  // Neither of two followers times out with probability (2 - (L + A) / T)^2, which is integrated over A.
  const exact = (pause: number) => 1 - ((2 - pause / 4) ** 3 - (2 - (pause + 0.8) / 4) ** 3) / (3 * 0.2);

  ciTest("matches the closed form between T and 2T, also for pauses that are not downtime", () => {
    for (const scale of [1, 0.1])
      for (const pause of [4.2, 5, 6.5]) {
        const timers = { "election-timeout": `${4 * scale}s`, "heartbeat-interval": `${0.8 * scale}s` };
        const result = run(
          vms([{ fail: "db-1", effect: "hanging", for: `${pause * scale}s` }], timers),
          1500,
        );
        expect(Math.abs(zScore(elections(result), exact(pause)))).toBeLessThan(4);
      }
  });
});

describe("a stun", () => {
  const stun = (length: string, settings?: Fragment) =>
    run(vms([{ fail: "db-1", effect: "hanging", for: length }], settings));

  it("counts as downtime in full if it is longer than 1 s, and otherwise not at all", () => {
    expect(durations(stun("1s"), GUEST)).toEqual([]);
    expect(distinct(durations(stun("1.5s"), GUEST))).toEqual([1.5]);
  });

  it("stops writes until the leader resumes, if the election timeout is longer", () => {
    const result = stun("5s", { "election-timeout": "6s" });
    expect(distinct(totals(result, "downtime_s", QUORUM))).toEqual([5]);
    expect(distinct(elections(result))).toEqual([0]);
  });

  it("recurs as a failure mode, without a restart and without waiting for the team", () => {
    const failures = { snapshot: { lifetime: "25m", effect: "hanging", repair: "4s" } };
    const people = { ops: { response: "20m" } };
    const { outages, activity } = new TestTimeline({ ...vms([], {}, { failures }), people }).run().tables();
    const ofGuest = outages.filter(({ service }) => service === GUEST);
    expect(ofGuest.map(({ start_s, duration_s, cause }) => [start_s, duration_s, cause])).toEqual([
      [1500, 4, "db snapshot"],
      [3004, 4, "db snapshot"],
    ]);
    expect(activity.restarts).toBe(0);
  });

  it("pauses everything that is nested in the instance", () => {
    const timeline = new TestTimeline({
      horizon: "1h",
      clusters: {
        esx: { platform: "plain", hosts: { host: { count: 1 } }, instances: { vm: { count: 1 } } },
        k8s: {
          platform: "plain",
          hosts: { node: { instances: "esx/vm" } },
          instances: { pod: { count: 1 } },
        },
      },
      services: { app: { needs: "pod" } },
      script: [{ at: "10m", fail: "esx/vm", effect: "hanging", for: "7s" }],
    }).run();
    expect(timeline.since(600, /app|lost/)).toEqual(["0 app down", "7 app up"]);
  });
});

describe("a follower whose disk stalls", () => {
  it("causes no election while the others form a majority", () => {
    expect(distinct(elections(run(hosts([{ fail: "node-02", ...stall("30s") }]))))).toEqual([0]);
  });

  it("stops writes while another member is down, which is attributed to storage", () => {
    const script = [
      { at: "5m", fail: "node-03", for: "30m" },
      { fail: "node-02", ...stall("3s") },
    ];
    const result = run(hosts(script, { "election-timeout": "5s" }));
    expect(distinct(totals(result, "downtime_s"))).toEqual([3]);
    expect(distinct([...result.outages.storage_s])).toEqual([3]);
  });

  ciTest("blocks a third of the clients of a stacked etcd, until they fail over after 15 s", () => {
    const result = run(hosts([{ fail: "node-02", ...stall("2m") }], { stacked: true }), 200);
    expect(distinct(durations(result))).toEqual([15]);
    expect(Math.abs(zScore(totals(result, "outages"), 1 / 3))).toBeLessThan(4);
  });

  ciTest("can become the leader again", () => {
    // After node-01 is deposed, both others stall in turn. With probability 1/2, node-01 succeeds its
    // successor. Otherwise the successor's successor leads, and if that is node-03, node-01 has another
    // chance of 1/2.
    const script = ["node-01", "node-02", "node-03", "node-01"].map((fail, i) => ({
      at: `${10 + i}m`,
      fail,
      ...stall("5s"),
    }));
    const { outages, count } = run(hosts(script), 200);
    const isLastElection = (row: number) => outages.start_s[row] === 13 * 60 && outages.election_s[row] > 0;
    const isHit = (replication: number) =>
      outages.replication.some((each, row) => each === replication && isLastElection(row));
    const hits = Array.from({ length: count }, (_, replication) => Number(isHit(replication)));
    expect(Math.abs(zScore(hits, 0.5 * 0.75 + 0.5 * 0.5))).toBeLessThan(4);
  });
});

ciTest.each(["node-01", "node-03"])("%s is the first leader in a third of the replications", (fail) => {
  const result = run(hosts([{ fail, ...stall("5s") }]), 200, "random");
  expect(Math.abs(zScore(elections(result), 1 / 3))).toBeLessThan(4);
});

describe("the network gap after a migration", () => {
  /**
   * Drains the leader's host. Memory takes 8 s to copy, and what is dirtied meanwhile takes a pause of 0.4 s.
   */
  const migrate = (networkGap: string): Simulated => {
    const db = { count: 3, apart: "host", memory: "8GB", dirtyRate: "50MB/s" };
    const host = { count: 4, memory: "64GB", network: "8Gbps" };
    const model = modelOf({
      ...vms([{ maintain: "host-01" }]),
      clusters: {
        esx: { platform: "plain", storage: "shared", networkGap, hosts: { host }, instances: { db } },
      },
      policies: { migration: { enabled: true, downtimeTarget: "500ms" } },
    });
    return simulate(model, 10);
  };

  it("is harmless if it lasts less than 1 s together with the pause", () => {
    const result = migrate("400ms");
    expect(result.migrations.downtime_s).toHaveLength(10);
    expect(result.outages.duration_s).toHaveLength(0);
  });

  it("otherwise forms one outage with the pause, and deposes the leader once", () => {
    const result = migrate("3s");
    expect(distinct(durations(result, GUEST))).toEqual([3.4]);
    const ofGuest = [...result.outages.migration_s].filter((_, row) => result.outages.service[row] === GUEST);
    expect(distinct(ofGuest)).toEqual([3.4]);
    expect(distinct(elections(result))).toEqual([1]);
  });
});

describe("the settings of a quorum", () => {
  const quorumOf = (platform: string, more: Fragment = {}, cluster: Fragment = {}) =>
    modelOf({ clusters: { k8s: { platform, hosts: { node: { count: 5 } }, ...cluster } }, ...more })
      .quorums[0];

  it("default to RKE2's on Harvester and for quorums named after it", () => {
    const rke2 = { electionTimeout: 5, heartbeat: 0.5 };
    const services = { app: { needs: "node" } };
    expect(quorumOf("harvester", { services })).toMatchObject({ ...rke2, isStacked: true });
    expect(quorumOf("kubevirt", { services })).toMatchObject({ electionTimeout: 1, heartbeat: 0.1 });
    expect(quorumOf("plain", { services: { api: { quorum: { "rke2-etcd": "node" } } } })).toMatchObject(rke2);
  });

  it("can be set on a built-in management plane", () => {
    const services = { "management-plane": { "election-timeout": "2500ms", stacked: false } };
    const quorum = quorumOf("harvester", { services });
    expect([quorum.electionTimeout, quorum.heartbeat, quorum.isStacked]).toEqual([2.5, 0.5, undefined]);
  });

  it("make only the etcd of a Kubernetes management plane stacked", () => {
    const services = { api: { quorum: { etcd: "node" } } };
    expect(quorumOf("bare-metal", { services }, { management: "api" }).isStacked).toBe(true);
    expect(quorumOf("bare-metal", { services }, { management: "none" }).isStacked).toBeUndefined();
  });
});

it.each([
  [vms([], { "election-timeout": "400ms" }), "at least 5 intervals"],
  [vms([], { "heartbeat-interval": "250ms" }), "at least 5 intervals"],
  [vms([], { "election-timeout": "1m" }), "at most 50s"],
  [vms([], { "election-timeout": 2500 }), "write 2500ms"],
  [vms([], { quorum: { galera: "db" }, "heartbeat-interval": "5s" }), "longer than the interval"],
  [vms([], { quorum: { etcd: "db", "election-timeout": "5s" } }), "is a key of the service"],
  [{ ...vms([]), services: { app: { needs: "db", stacked: true } } }, "only to a service with"],
  [vms([{ fail: "db-1", effect: "hanging" }]), "a stun requires its length"],
  [vms([{ fail: "db-1", effect: "isolated", for: "1s" }]), "does not apply to instances"],
  [vms([], {}, { failures: { snapshot: { mtbf: "1d", effect: "hanging" } } }), "a stun requires its length"],
  [vms([{ fail: "host-01", effect: "melted" }]), "unmanaged, defragmenting, {slow:"],
  [vms([{ fail: "host-01", effect: "stall" }]), 'did you mean "hanging"'],
])("invalid input %# is refused", (scenario, message) => {
  expect(() => modelOf(scenario)).toThrow(message);
});
