/**
 * Contingency analyses with known answers, covering restarts, storage rebuilds and interchangeable
 * components.
 */
import { describe, expect, it } from "vitest";
import { ContingencyAccumulator } from "../../../../src/analysis/contingency/record.ts";
import { failureCombinations } from "../../../../src/analysis/contingency/sets.ts";
import { contingencyModel } from "../../../../src/model/injection/contingency.ts";
import type { Model } from "../../../../src/model/model.ts";
import { cutSetText, typicalDowntimeText } from "../../../../src/report/views/contingency.ts";
import { type ContingencySetup, ContingencySimulator } from "../../../../workers/contingency-task.ts";
import { type Fragment, modelOf, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";
import { type Analysis, analyse, setsIn } from "../analyse.ts";

const HOUR = 3600;
/**
 * The seconds from a host failure until its VMs run elsewhere: 28 s to detect and prepare, and 60 s to boot.
 */
const RESTART = 88;
/**
 * An upper bound on an election, in seconds: a timeout of 1 to 2 s, up to 0.5 s until clients are served, and
 * a margin for split votes.
 */
const ELECTION = 6;

const FOUR_HOSTS = { host: { count: 4, failures: { crash: { mtbf: "10d", mttr: "1h" } } } };

function site(cluster: Fragment, more: Fragment = {}): Model {
  return modelOf({
    clusters: { prod: vsphere(cluster) },
    services: { api: { quorum: { etcd: "etcd" } } },
    ...more,
  });
}

function cutSetTexts(analysis: Analysis, effect: "losing" | "interrupting", service = 0): string[] {
  return analysis.services[service][effect].map((group) => cutSetText(group, analysis.candidates));
}

describe("quorum members that are restarted elsewhere", () => {
  const members = site({ hosts: FOUR_HOSTS, instances: { etcd: vms(3) } });

  it("cause no sustained outage: losing the leader's host costs an election, and losing two members' hosts a restart", () => {
    const analysis = analyse(members, 2);
    const [api] = analysis.services;
    expect(api.counts).toEqual([
      { size: 1, sets: 4, interrupted: 1, lost: 0 },
      { size: 2, sets: 6, interrupted: 4, lost: 0 },
    ]);
    expect(cutSetTexts(analysis, "interrupting")).toEqual(["prod/host-01", "prod/host-02 and prod/host-03"]);
    const [leader, others] = api.interrupting;
    expect(leader.sets[0].seconds).toBeGreaterThan(1);
    expect(leader.sets[0].seconds).toBeLessThan(ELECTION);
    expect(others.sets[0].seconds).toBeGreaterThan(RESTART);
    expect(others.sets[0].seconds).toBeLessThan(RESTART + ELECTION);
    expect(typicalDowntimeText(others)).toMatch(/^1 min (2[89]|3\d) s$/);
  });

  it("cause a sustained outage when there is no free capacity", () => {
    const etcd = vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } });
    const full = { hosts: { host: { count: 3 } }, instances: { etcd } };
    expect(cutSetTexts(analyse(site(full), 2), "losing")).toEqual([
      "any 2 of 3 hosts (prod/host-01 to host-03)",
    ]);
  });

  it("cause only a temporary outage when the instances themselves crash", () => {
    const analysis = analyse(members, 2, ["instances"]);
    expect(cutSetTexts(analysis, "losing")).toEqual([]);
    expect(cutSetTexts(analysis, "interrupting")).toEqual(["prod/etcd-1", "prod/etcd-2 and prod/etcd-3"]);
    const [, pair] = analysis.services[0].interrupting;
    expect(pair.sets[0].seconds).toBeGreaterThan(60);
    expect(pair.sets[0].seconds).toBeLessThan(60 + ELECTION);
  });
});

describe("quorum members on local disks", () => {
  const members = site({ hosts: FOUR_HOSTS, instances: { etcd: vms(3, { storage: "local" }) } });

  it("lose the majority with any two of the three hosts", () => {
    const analysis = analyse(members, 3);
    expect(cutSetTexts(analysis, "losing")).toEqual(["any 2 of 3 hosts (prod/host-01 to host-03)"]);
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

  it("lose a single-member quorum with its only host", () => {
    const singleMember = site({ hosts: FOUR_HOSTS, instances: { etcd: vms(1, { storage: "local" }) } });
    expect(cutSetTexts(analyse(singleMember, 2), "losing")).toEqual(["prod/host-01"]);
  });
});

describe("failure domains", () => {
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

  it("are candidates even if they are only quorum members", () => {
    const services = { api: { quorum: { corosync: ["host", "small-site"] } } };
    const hosts = { host: { count: 2 } };
    const analysis = analyse(site({ hosts }, { domains: { "small-site": {} }, services }), 2);
    expect(cutSetTexts(analysis, "losing")).toEqual([
      "any 2 of 3 components (prod/host-01, host-02, small-site)",
    ]);
  });

  it("are candidates if they contain something, and only minimal cut sets are listed", () => {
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
    expect(cutSetTexts(analysis, "losing")).toContain(
      "any 1 of 2 hosts (prod/a-01, a-02) and any 1 of 2 components (prod/b-01, rack B)",
    );
  });

  it("can be analyzed separately from hosts, even in a cluster without instances", () => {
    const hostsOnly = modelOf({
      domains: { room: {}, rack: { count: 3, in: "room" } },
      clusters: { prod: { platform: "plain", hosts: { host: { count: 6, in: "rack" } } } },
      services: { half: { needs: "3 of prod" } },
    });
    expect(cutSetTexts(analyse(hostsOnly, 2, ["domains"]), "losing")).toEqual([
      "room",
      "any 2 of 3 domains (rack-1 to rack-3)",
    ]);
    expect(cutSetTexts(analyse(hostsOnly, 2, ["hosts"]), "losing")).toEqual([]);
    // Nine pairs contain the room, and three are pairs of racks.
    expect(analyse(hostsOnly, 2).services[0].counts[1]).toMatchObject({ sets: 45, lost: 12 });
  });
});

it("counts a witness site as a candidate: losing it and one host takes down all volumes", () => {
  const stretched = site(
    {
      hosts: { host: { count: 2 } },
      instances: { etcd: vms(1, { in: "host-01" }) },
      storage: { vsan: { witness: "small-site" } },
    },
    { domains: { "small-site": {} } },
  );
  expect(cutSetTexts(analyse(stretched, 2), "losing")).toEqual([
    "prod/host-01",
    "prod/host-02 and small-site",
  ]);
});

describe("sequential failures", () => {
  const mirrored = site({
    hosts: { host: { count: 4 } },
    instances: { etcd: vms(1, { disk: "10GB" }) },
    storage: { vsan: { copies: 2, witness: 0, awaits: "10m" } },
    policies: { store: { need: 1 } },
  });

  it("leave time to rebuild a replica that simultaneous failures destroy", () => {
    const atOnce = analyse(mirrored, 2, ["hosts"]);
    const [pair] = atOnce.services[0].losing;
    expect(pair.sets).toHaveLength(1);
    const oneByOne = analyse(mirrored, 2, ["hosts"], { apart: HOUR });
    expect(oneByOne.services[0].losing).toEqual([]);
    expect(oneByOne.services[0].counts).toMatchObject([{ sets: 4 }, { sets: 6 }]);
  });

  it("are counted once per set, in the worst order", () => {
    const members = site({ hosts: FOUR_HOSTS, instances: { etcd: vms(3) } });
    const { record, services } = analyse(members, 2, ["hosts"], { apart: HOUR });
    // Both orders of a pair are in the table; the counts take the worse one.
    const pairs = record.affected.filter(({ parts }) => parts.length === 2);
    const distinct = new Set(pairs.map(({ parts }) => [...parts].sort().join()));
    expect(pairs.length).toBeGreaterThan(distinct.size);
    expect(services[0].counts[1]).toEqual({ size: 2, sets: 6, interrupted: distinct.size, lost: 0 });
  });

  it("count as a sustained outage if any order causes one, and otherwise with the longest recovery time", () => {
    const part = (name: string) => ({ kind: "hosts", name, family: "hosts" }) as const;
    const record = new ContingencyAccumulator([part("a"), part("b"), part("c")], ["api"]);
    const sets = Int32Array.of(0, 1, 1, 0, 0, 2, 2, 0, 1, 2, 2, 1);
    const effects = Uint8Array.of(2, 1, 1, 1, 1, 2);
    const seconds = Float64Array.of(10, 50, 7, 3, 90, 20);
    record.add({
      size: 2,
      sets,
      effects,
      seconds,
      typical: seconds,
      shares: seconds.map(() => 1),
      events: 0,
      busy: 0,
    });
    const [{ counts, losing, interrupting }] = record.byService();
    expect(counts).toEqual([{ size: 2, sets: 3, interrupted: 1, lost: 2 }]);
    const times = (groups: typeof losing) => groups.flatMap((group) => group.sets.map((set) => set.seconds));
    expect(times(losing).sort()).toEqual([10, 20]);
    expect(times(interrupting)).toEqual([7]);
  });

  it.each([0, HOUR])("give the same result whichever set was simulated before (%d s apart)", (apart) => {
    const members = site({ hosts: FOUR_HOSTS, instances: { etcd: vms(3), vm: vms(5) } });
    const timing = { at: HOUR, apart, duration: 4 * HOUR };
    const prepared = contingencyModel(members, ["hosts"], timing, 3);
    const setup: ContingencySetup = { model: prepared.model, seed: "test", ...timing };
    const sets = [...failureCombinations(4, 3, apart > 0)];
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

describe("the healthy initial site", () => {
  it("excludes the scenario's script, random failures and maintenance", () => {
    const shocks = { mtbf: "1h", chance: "100%" };
    const failures = { crash: { mtbf: "1h", mttr: "1h", hits: { shocks } } };
    const busySite = site(
      { hosts: { host: { count: 4, failures } }, instances: { etcd: vms(3) } },
      {
        changes: { patches: { to: "prod", every: "2h", first: "30m" } },
        script: [{ at: "30m", fail: "prod" }],
        services: { api: { quorum: { etcd: "etcd" } }, all: { needs: "prod" } },
      },
    );
    const [api, all] = analyse(busySite, 1).services;
    expect(api.needsNoFailure).toBe(false);
    expect(all.needsNoFailure).toBe(false);
    expect(api.counts).toEqual([{ size: 1, sets: 4, interrupted: 1, lost: 0 }]);
  });

  it("reports no cut sets for a service that is down before anything fails", () => {
    const etcd = vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } });
    const cluster = { hosts: { host: { count: 2 } }, instances: { etcd } };
    const services = { api: { needs: "etcd" } };
    const [api] = analyse(site(cluster, { services }), 2).services;
    expect(api.needsNoFailure).toBe(true);
    expect(api.losing).toEqual([]);
    expect(api.interrupting).toEqual([]);
  });
});
