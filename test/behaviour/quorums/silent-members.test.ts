/** Tests the share of requests that a paused, stalled or defragmenting quorum member fails. */
import { describe, expect, test } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { durations, type Simulated, simulate, totals, zScore } from "../../support/simulate.ts";
import { type Fragment, modelOf } from "../timelines/scenario-builders.ts";
import { TestTimeline } from "../timelines/test-timeline.ts";

/** Returns `count` etcd VMs, each on the host with its number. db-1 is the leader. */
function vms(script: readonly Fragment[], service: Fragment = {}, count = 3): Fragment {
  const instances = { db: { count, apart: "host" } };
  return {
    horizon: "1h",
    clusters: { esx: { platform: "plain", storage: "shared", hosts: { host: { count } }, instances } },
    services: { store: { quorum: { etcd: "db" }, ...service } },
    script: script.map((line) => ({ at: "10m", ...line })),
  };
}

/** Returns the same scenario with the nodes that run in the VMs as the members. */
function nested(scenario: Fragment): Fragment {
  const k8s = { platform: "plain", hosts: { node: { instances: "esx/db" } } };
  const services = { store: { quorum: { etcd: "node" } } };
  return { ...scenario, clusters: { ...(scenario.clusters as Fragment), k8s }, services };
}

const run = (scenario: Fragment, replications = 400): Simulated => simulate(modelOf(scenario), replications);
const distinct = (values: Iterable<number>): number[] => [
  ...new Set([...values].map((x) => Number(x.toFixed(6)))),
];
const hanging = (fail: unknown, length: string, at = "10m"): Fragment => ({
  at,
  fail,
  effect: "hanging",
  for: length,
});
const stalling = (fail: string, pause: string): Fragment => ({
  fail,
  effect: { slow: { pause } },
  for: pause,
});
const defragmenting = (fail: string, length: string, at = "10m"): Fragment => ({
  ...hanging(fail, length, at),
  effect: "defragmenting",
});

function expectShare(result: Simulated, share: number, seconds: number): void {
  expect(distinct(durations(result))).toEqual([seconds]);
  expect(Math.abs(zScore(totals(result, "outages"), share))).toBeLessThan(4);
}

describe.each([
  ["a stun", (length: string) => hanging("db-2", length), 12],
  ["a disk stall", (length: string) => stalling("db-2", length), 12],
  // The length of a hang is not known in advance, so its first second is free.
  ["a hang of its host's storage", (length: string) => hanging("host-02", length), 11],
])("a follower in %s", (_, line, secondsOf12) => {
  test("fails a third of the requests, until clients leave it after 15 s if stacked and else 40 s", () => {
    expectShare(run(vms([line("12s")])), 1 / 3, secondsOf12);
    expectShare(run(vms([line("2m")])), 1 / 3, 40);
    expectShare(run(vms([line("2m")], { stacked: true })), 1 / 3, 15);
  });

  test("fails a fifth of the requests of five members", () => {
    expectShare(run(vms([line("2m")], {}, 5)), 1 / 5, 40);
  });

  test("does the same if the member is nested in the VM", () => {
    expectShare(run(nested(vms([line("12s")]))), 1 / 3, secondsOf12);
  });

  test("costs nothing for under a second", () => {
    expect(durations(run(vms([line("0.9s")]), 50))).toEqual([]);
  });

  test("is charged to the storage phase and to its own failure", () => {
    const timeline = new TestTimeline(vms([line("12s")]));
    const outages = [...Array(20).keys()].flatMap((seed) => timeline.run(`${seed}`).tables().outages);
    expect(distinct(outages.map(({ storage_s }) => storage_s))).toEqual([secondsOf12]);
    expect(new Set(outages.map(({ cause }) => cause))).toEqual(new Set([`script ${line("12s").fail}`]));
  });

  test.each(["corosync", "kraft", "rabbitmq"])("costs nothing in a quorum of the kind %s", (kind) => {
    expect(durations(run(vms([line("12s")], { quorum: { [kind]: "db" } }), 50))).toEqual([]);
  });
});

test("a member that is a host fails its share when the host's own storage hangs", () => {
  expectShare(run(vms([hanging("host-02", "12s")], { quorum: { etcd: "host" } })), 1 / 3, 11);
});

test.each([
  ["its host crashes", [{ fail: "host-02", for: "2m" }]],
  ["it fails", [{ fail: "db-2", for: "2m" }]],
  ["its host is cut off", [{ fail: "host-02", effect: "cut-off", for: "2m" }]],
  ["it crashes in the first second of a hang", [hanging("host-02", "2m"), { at: "600.5s", fail: "host-02" }]],
  ["it is stunned while it is down", [{ at: "5m", fail: "db-2", for: "20m" }, hanging("db-2", "12s")]],
])("a follower blocks no clients if %s", (_, script) => {
  expect(durations(run(vms(script), 50))).toEqual([]);
});

ciTest("a stunned leader costs an election, and then its share until it resumes", () => {
  const result = run(vms([hanging("db-1", "12s")]));
  const { duration_s, election_s, storage_s } = result.outages;
  const isBlocked = [...duration_s].map((seconds) => Number(seconds > 11.999));
  expect(Math.abs(zScore(isBlocked, 1 / 3))).toBeLessThan(4);
  expect(Math.min(...election_s)).toBeGreaterThan(1);
  expect(distinct(duration_s.map((seconds, row) => seconds - election_s[row] - storage_s[row]))).toEqual([0]);
  expect([...storage_s].map((seconds) => Number(seconds > 0))).toEqual(isBlocked);
});

ciTest.each([
  ["stuns", [hanging("db-2", "10s"), hanging("db-3", "30s")], (10 + 30) / 5],
  ["hangs", [hanging("host-02", "11s"), hanging("host-03", "31s")], (10 + 30) / 5],
  ["a crash and a stun", [{ at: "5m", fail: "db-2", for: "20m" }, hanging("db-3", "30s")], 30 / 4],
])("the shares of two of five members add up in %s", (_, script, seconds) => {
  expect(Math.abs(zScore(totals(run(vms(script, {}, 5), 2000), "downtime_s"), seconds))).toBeLessThan(4);
});

test("the pause of a follower's live migration fails its share, in the migration phase", () => {
  // Memory takes 8 s to copy, and what is dirtied meanwhile takes a pause of 0.4 s.
  const db = { count: 3, apart: "host", memory: "8GB", dirtyRate: "50MB/s" };
  const hosts = { host: { count: 4, memory: "64GB", network: "8Gbps" } };
  const result = run({
    ...vms([{ maintain: "host-02" }]),
    clusters: { esx: { platform: "plain", storage: "shared", networkGap: "3s", hosts, instances: { db } } },
    policies: { migration: { enabled: true, downtimeTarget: "500ms" } },
  });
  expectShare(result, 1 / 3, 3.4);
  expect(distinct(result.outages.migration_s)).toEqual([3.4]);
});

describe("a defragmentation", () => {
  test.each([
    ["the leader", vms([defragmenting("db-1", "50s")], { stacked: true })],
    ["a host", vms([defragmenting("host-01", "50s")], { quorum: { etcd: "host" } })],
  ])("of %s fails its share throughout, without an election", (_, scenario) => {
    const result = run(scenario);
    expectShare(result, 1 / 3, 50);
    expect(distinct(result.outages.storage_s)).toEqual([50]);
    expect(distinct(result.activity.elections)).toEqual([0]);
  });

  test("keeps the member's vote while another member is down", () => {
    const result = run(vms([{ at: "5m", fail: "db-3", for: "20m" }, defragmenting("db-2", "20s")]));
    expectShare(result, 1 / 2, 20);
    expect(distinct(result.activity.quorum_losses)).toEqual([0]);
  });

  test("costs nothing for under a second", () => {
    expect(durations(run(vms([defragmenting("db-1", "0.9s")]), 50))).toEqual([]);
  });

  test("releases its clients although the member has crashed meanwhile", () => {
    const result = run(vms([defragmenting("db-2", "20s"), { at: "605s", fail: "db-2", for: "30m" }]));
    expect(Math.max(...durations(result))).toBeLessThanOrEqual(20 + 40);
  });

  ciTest("of each member in turn costs a third of their time", () => {
    // gardener/etcd-backup-restore issue 1061 reports blocks of 21, 17 and 17 s, the leader last.
    const script = [
      defragmenting("db-3", "21s"),
      defragmenting("db-2", "17s", "622s"),
      defragmenting("db-1", "17s", "640s"),
    ];
    expect(Math.abs(zScore(totals(run(vms(script)), "downtime_s"), 55 / 3))).toBeLessThan(4);
  });

  const recurring = (mode: Fragment): Fragment => ({
    horizon: "1h",
    people: { admins: { response: "20m" } },
    clusters: { site: { platform: "plain", hosts: { node: { count: 3, failures: { defrag: mode } } } } },
    services: { store: { quorum: { etcd: "node" } } },
  });

  test("recurs as a failure mode, without waiting for the team", () => {
    const result = run(recurring({ lifetime: "25m", effect: "defragmenting", repair: "8s" }), 5);
    expect(distinct(totals(result, "downtime_s"))).toEqual([16]);
  });

  const rack = { domains: { rack: { count: 1 } } };
  const ofRack = { count: 1, failures: { defrag: { mtbf: "1d", effect: "defragmenting", repair: "8s" } } };

  test.each([
    [vms([{ fail: "db-1", effect: "defragmenting" }]), 'requires its length as "for"'],
    [vms([{ fail: "db-1", effect: "defrag", for: "8s" }]), 'did you mean "defragmenting"'],
    [recurring({ lifetime: "1d", effect: "defragmenting" }), 'requires its length as "repair"'],
    [{ ...vms([defragmenting("rack", "8s")]), ...rack }, "a domain cannot be defragmented"],
    [{ ...vms([]), domains: { rack: ofRack } }, "a domain cannot be defragmented"],
  ])("invalid input %# is refused", (scenario, message) => {
    expect(() => modelOf(scenario)).toThrow(message);
  });
});
