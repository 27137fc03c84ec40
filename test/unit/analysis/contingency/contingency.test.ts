/** Contingencies with known answers: what is restarted, what is rebuilt, who stands in for whom. */
import { describe, expect, it } from "vitest";
import { contingencyModel } from "../../../../src/analysis/contingency/model.ts";
import { ContingencyRecord } from "../../../../src/analysis/contingency/record.ts";
import { setsOf } from "../../../../src/analysis/contingency/sets.ts";
import type { Model } from "../../../../src/model/model.ts";
import { cutSetText, recoveryTimeText } from "../../../../src/report/views/contingency.ts";
import { type ContingencySetup, ContingencySimulator } from "../../../../workers/contingency-task.ts";
import { modelOf, type Part, vms, vsphere } from "../../../behaviour/timelines/story.ts";
import { type Analysis, analyse, setsIn } from "../analyse.ts";

const HOUR = 3600;
/** From a host's death to its guests' work elsewhere: noticed and prepared after 28 s, 60 s to start. */
const RESTART = 88;
/** Election timeouts of 1 to 2 s, at most 0.5 s until clients are served, and some more when votes split. */
const ELECTION = 6;

const FOUR = { host: { count: 4, failures: { crash: { mtbf: "10d", mttr: "1h" } } } };

function site(cluster: Part, more: Part = {}): Model {
  return modelOf({
    clusters: { prod: vsphere(cluster) },
    services: { api: { quorum: { etcd: "etcd" } } },
    ...more,
  });
}

function wordsOf(analysis: Analysis, effect: "losing" | "interrupting", service = 0): string[] {
  return analysis.services[service][effect].map((group) => cutSetText(group, analysis.candidates));
}

describe("members that are restarted elsewhere", () => {
  const members = site({ hosts: FOUR, instances: { etcd: vms(3) } });

  it("lose no service: the leader's host costs an election, two hosts of members cost a restart", () => {
    const analysis = analyse(members, 2);
    const [api] = analysis.services;
    expect(api.counts).toEqual([
      { size: 1, sets: 4, interrupted: 1, lost: 0 },
      { size: 2, sets: 6, interrupted: 4, lost: 0 },
    ]);
    expect(wordsOf(analysis, "interrupting")).toEqual(["prod/host-01", "prod/host-02 and prod/host-03"]);
    const [leader, others] = api.interrupting;
    expect(leader.sets[0].seconds).toBeGreaterThan(1);
    expect(leader.sets[0].seconds).toBeLessThan(ELECTION);
    expect(others.sets[0].seconds).toBeGreaterThan(RESTART);
    expect(others.sets[0].seconds).toBeLessThan(RESTART + ELECTION);
    expect(recoveryTimeText(others)).toMatch(/^1 min (29|3\d) s$/);
  });

  it("lose it for good when there is no room left", () => {
    const etcd = vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } });
    const full = { hosts: { host: { count: 3 } }, instances: { etcd } };
    expect(wordsOf(analyse(site(full), 2), "losing")).toEqual(["any 2 of 3 hosts (prod/host-01 to host-03)"]);
  });

  it("are only interrupted when they are killed themselves", () => {
    const analysis = analyse(members, 2, ["instances"]);
    expect(wordsOf(analysis, "losing")).toEqual([]);
    expect(wordsOf(analysis, "interrupting")).toEqual(["prod/etcd-1", "prod/etcd-2 and prod/etcd-3"]);
    const [, pair] = analysis.services[0].interrupting;
    expect(pair.sets[0].seconds).toBeGreaterThan(60);
    expect(pair.sets[0].seconds).toBeLessThan(60 + ELECTION);
  });
});

describe("members with their disks in their hosts", () => {
  const members = site({ hosts: FOUR, instances: { etcd: vms(3, { storage: "local" }) } });

  it("lose the majority with any two of the three hosts", () => {
    const analysis = analyse(members, 3);
    expect(wordsOf(analysis, "losing")).toEqual(["any 2 of 3 hosts (prod/host-01 to host-03)"]);
    expect(analysis.services[0].counts).toEqual([
      { size: 1, sets: 4, interrupted: 1, lost: 0 },
      { size: 2, sets: 6, interrupted: 1, lost: 3 },
      { size: 3, sets: 4, interrupted: 0, lost: 4 },
    ]);
    expect(analysis.services[0].losing[0].sets.map(({ seconds }) => seconds)).toEqual([
      24 * HOUR,
      24 * HOUR,
      24 * HOUR,
    ]);
  });

  it("of a quorum of one lose it with the one host", () => {
    const one = site({ hosts: FOUR, instances: { etcd: vms(1, { storage: "local" }) } });
    expect(wordsOf(analyse(one, 2), "losing")).toEqual(["prod/host-01"]);
  });
});

describe("domains", () => {
  const domains = {
    feed: { count: 2 },
    'rack "A"': { kind: "rack" },
    "rack B": { kind: "rack" },
    empty: { kind: "room" },
  };
  const hosts = {
    a: { count: 2, in: 'rack "A"', needs: "1 of feed" },
    b: { count: 1, in: "rack B", needs: "1 of feed" },
  };
  const racks = site({ hosts, instances: { etcd: vms(3, { storage: "local" }) } }, { domains });

  it("are tried if they only vote", () => {
    const services = { api: { quorum: { corosync: ["host", "small-site"] } } };
    const hosts = { host: { count: 2 } };
    const analysis = analyse(site({ hosts }, { domains: { "small-site": {} }, services }), 2);
    expect(wordsOf(analysis, "losing")).toEqual([
      "any 2 of 3 components (prod/host-01, host-02, small-site)",
    ]);
  });

  it("are tried if something is in them; only the smallest sets are named", () => {
    const analysis = analyse(racks, 2);
    expect(analysis.candidates.map(({ name }) => name)).toEqual([
      "prod/a-01",
      "prod/a-02",
      "prod/b-01",
      "feed-1",
      "feed-2",
      'rack "A"',
      "rack B",
    ]);
    expect(setsIn(analysis, 0, "losing")).toEqual(
      [
        'rack "A"',
        "feed-1 + feed-2",
        "prod/a-01 + prod/a-02",
        "prod/a-01 + prod/b-01",
        "prod/a-02 + prod/b-01",
        "prod/a-01 + rack B",
        "prod/a-02 + rack B",
      ].sort(),
    );
    expect(wordsOf(analysis, "losing")).toContain(
      "any 1 of 2 hosts (prod/a-01, a-02) and any 1 of 2 components (prod/b-01, rack B)",
    );
  });

  it("can be tried alone, and hosts of a cluster without instances too", () => {
    const hostsOnly = modelOf({
      domains: { room: {}, rack: { count: 3, in: "room" } },
      clusters: { prod: { platform: "plain", hosts: { host: { count: 6, in: "rack" } } } },
      services: { half: { needs: "3 of prod" } },
    });
    expect(wordsOf(analyse(hostsOnly, 2, ["domains"]), "losing")).toEqual([
      "room",
      "any 2 of 3 domains (rack-1 to rack-3)",
    ]);
    expect(wordsOf(analyse(hostsOnly, 2, ["hosts"]), "losing")).toEqual([]);
    // Nine with the room, three pairs of racks.
    expect(analyse(hostsOnly, 2).services[0].counts[1]).toMatchObject({ sets: 45, lost: 12 });
  });
});

it("a site that only votes counts: with it a host takes all volumes", () => {
  const stretched = site(
    {
      hosts: { host: { count: 2 } },
      instances: { etcd: vms(1, { in: "host-01" }) },
      storage: { vsan: { witness: "small-site" } },
    },
    { domains: { "small-site": {} } },
  );
  expect(wordsOf(analyse(stretched, 2), "losing")).toEqual(["prod/host-01", "prod/host-02 and small-site"]);
});

describe("failures one after the other", () => {
  const mirrored = site({
    hosts: { host: { count: 4 } },
    instances: { etcd: vms(1, { disk: "10GB" }) },
    storage: { vsan: { copies: 2, witness: 0, awaits: "10m" } },
    policies: { store: { need: 1 } },
  });

  it("find the copy rebuilt that all at once destroys", () => {
    const atOnce = analyse(mirrored, 2, ["hosts"]);
    const [pair] = atOnce.services[0].losing;
    expect(pair.sets).toHaveLength(1);
    const oneByOne = analyse(mirrored, 2, ["hosts"], { apart: HOUR });
    expect(oneByOne.services[0].losing).toEqual([]);
    expect(oneByOne.services[0].counts).toMatchObject([{ sets: 4 }, { sets: 6 }]);
  });

  it("count in the order in which they do most", () => {
    const members = site({ hosts: FOUR, instances: { etcd: vms(3) } });
    const { record, services } = analyse(members, 2, ["hosts"], { apart: HOUR });
    // Both orders of a pair are in the table; the counts take the worse one.
    const pairs = record.affected.filter(({ parts }) => parts.length === 2);
    const distinct = new Set(pairs.map(({ parts }) => [...parts].sort().join()));
    expect(pairs.length).toBeGreaterThan(distinct.size);
    expect(services[0].counts[1]).toEqual({ size: 2, sets: 6, interrupted: distinct.size, lost: 0 });
  });

  it("count as lost if any order loses, and otherwise with the longest time", () => {
    const part = (name: string) => ({ kind: "hosts", name, family: "hosts" }) as const;
    const record = new ContingencyRecord([part("a"), part("b"), part("c")], ["api"]);
    const sets = Int32Array.of(0, 1, 1, 0, 0, 2, 2, 0, 1, 2, 2, 1);
    const effects = Uint8Array.of(2, 1, 1, 1, 1, 2);
    const seconds = Float64Array.of(10, 50, 7, 3, 90, 20);
    record.add({ size: 2, sets, effects, seconds, events: 0, busy: 0 });
    const [{ counts, losing, interrupting }] = record.byService();
    expect(counts).toEqual([{ size: 2, sets: 3, interrupted: 1, lost: 2 }]);
    const times = (groups: typeof losing) => groups.flatMap((group) => group.sets.map((set) => set.seconds));
    expect(times(losing).sort()).toEqual([10, 20]);
    expect(times(interrupting)).toEqual([7]);
  });

  it.each([0, HOUR])("are the same whichever set was tried before (%d s apart)", (apart) => {
    const members = site({ hosts: FOUR, instances: { etcd: vms(3), vm: vms(5) } });
    const given = { at: HOUR, apart, duration: 4 * HOUR };
    const made = contingencyModel(members, ["hosts"], given, 3);
    const setup: ContingencySetup = { model: made.model, seed: "test", ...given };
    const sets = [...setsOf(4, 3, apart > 0)];
    const run = (order: readonly (readonly number[])[]) => {
      const simulator = new ContingencySimulator(setup);
      const results = order.map((set) => {
        const { seconds, effects } = simulator.run({ size: 3, sets: Int32Array.from(set) });
        return [set.join(), `${seconds} ${effects}`] as const;
      });
      return new Map([...results].sort(([a], [b]) => (a < b ? -1 : 1)));
    };
    const inOrder = run(sets);
    expect(run([...sets].reverse())).toEqual(inOrder);
    const alone = sets.map((set) => [...run([set])][0]);
    expect(new Map(alone)).toEqual(inOrder);
  });
});

describe("a healthy site", () => {
  it("is one without the script, the traces, random failures and maintenance of the scenario", () => {
    const shocks = { mtbf: "1h", chance: "100%" };
    const failures = { crash: { mtbf: "1h", mttr: "1h", hits: { shocks } } };
    const restless = site(
      { hosts: { host: { count: 4, failures } }, instances: { etcd: vms(3) } },
      {
        changes: { patches: { to: "prod", every: "2h", first: "30m" } },
        script: [{ at: "30m", fail: "prod" }],
        services: { api: { quorum: { etcd: "etcd" } }, all: { needs: "prod" } },
      },
    );
    const [api, all] = analyse(restless, 1).services;
    expect(api.needsNoFailure).toBe(false);
    expect(all.needsNoFailure).toBe(false);
    expect(api.counts).toEqual([{ size: 1, sets: 4, interrupted: 1, lost: 0 }]);
  });

  it("may lack a service before anything fails, and then nothing more is said of it", () => {
    const etcd = vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } });
    const cluster = { hosts: { host: { count: 2 } }, instances: { etcd } };
    const services = { api: { needs: "etcd" } };
    const [api] = analyse(site(cluster, { services }), 2).services;
    expect(api.needsNoFailure).toBe(true);
    expect(api.losing).toEqual([]);
    expect(api.interrupting).toEqual([]);
  });
});
