import { describe, expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import type { Policies } from "../../support/policies.ts";
import {
  durations,
  outagesBegun,
  type Simulated,
  simulate,
  totals,
  unavailability,
} from "../../support/simulate.ts";
import { firstTimeoutCdf, meanElection, unavailabilityWithElections } from "../oracles/leader-election.ts";
import { memberDisks } from "../oracles/quorum-member-disks.ts";
import { expectMean, expectRatio } from "./expect-exact.ts";

const HOUR = 3600;

/** Simulates a quorum whose `n` members are bare hosts, and observes it for 6,000 h. */
function simulateQuorum(
  n: number,
  failures: string,
  replications: number,
  quorum: Policies["quorum"],
): Simulated {
  const text = `
horizon: 6500h
warmUp: 500h
clusters: {site: {platform: plain, hosts: {host: {count: ${n}, failures: {${failures}}}}}}
services: {api: {quorum: {etcd: site}}}
`;
  // The Markov chains have no state in which a restore waits for a responder.
  return simulate(text, replications, { policies: { quorum, recovery: { operator: "0s" } } });
}

/**
 * Quorum policies with instant elections, under which a quorum whose majority is merely down is never
 * rebuilt.
 */
const AT_ONCE = { electionTimeout: "0s", voteWindow: "0s", settle: "0s", patience: "never" };

describe.each([3, 5])("a quorum of %i members with exponential election times", (n) => {
  const result = simulateQuorum(n, "crash: {mtbf: 50h, mttr: 10h}", cases(100), {
    ...AT_ONCE,
    settle: { exponential: "4h" },
  });
  const units = { n, need: (n + 1) / 2, failureRate: 1 / 50, repairRate: 1 / 10 };

  test("matches the unavailability of a Markov chain on the members up and whether they have a leader", () => {
    expectMean(unavailability(result), unavailabilityWithElections(units, 1 / 4));
  });
});

describe("with election timeouts that are uniform between T and 2T", () => {
  // Hosts are back at once, so both followers are always candidates, and only the election takes time.
  const quorum = { electionTimeout: "100s", voteWindow: "10s", settle: "10s..50s" };
  const result = simulateQuorum(3, "crash: {mtbf: 20h, mttr: 0s}", cases(50), quorum);
  const cost = meanElection(2, 100, 0, 10, 30);

  test("the mean outage after the loss of a leader matches the exact value, including split votes", () => {
    expectRatio(totals(result, "downtime_s"), totals(result, "outages"), cost);
  });

  test("each failure of the leader causes one election", () => {
    const perHour = [...result.activity.elections].map((elections) => elections / 6_500);
    // A cycle is 20 h with a leader, on average, and then an election. Failures of the prospective winner add
    // less than 1 %.
    expectMean(perHour, 1 / (20 + cost / HOUR));
  });

  test("the majority is never lost if hosts are back at once", () => {
    expect(Math.max(...result.activity.quorum_losses)).toBe(0);
  });
});

test("when the majority returns, the election ends with the first of two timers that have 0 to 2T left", () => {
  const result = simulate(
    `
initialState: new
horizon: 2h
domains: {feed: {failures: {outage: {lifetime: 1h, repair: 600s}}}}
clusters: {site: {platform: plain, hosts: {one: {}, two: {count: 2, in: feed}}}}
services: {api: {quorum: {etcd: site}}}
`,
    cases(400),
    { policies: { quorum: { ...AT_ONCE, electionTimeout: "300s" } } },
  );
  // The first host that the feed brings back makes a majority of two. The other returns only after their
  // timers have been drawn.
  expectMean(durations(result), 600 + (2 * 300) / 3);
  expect([...result.activity.quorum_losses].every((losses) => losses === 1)).toBe(true);
});

describe.each([3, 5])("a quorum of %i members whose disks can be destroyed", (n) => {
  const result = simulateQuorum(
    n,
    "crash: {mtbf: 100h, mttr: 10h}, disk: {mtbf: 150h, mttr: 0s, effect: destroyed}",
    // Five members lose all their disks less often, so they need more replications for the same precision.
    cases(n === 3 ? 100 : 350),
    { ...AT_ONCE, replacement: { exponential: "20h" }, restore: { exponential: "60h" } },
  );
  const exact = memberDisks({
    n,
    crashRate: 1 / 100,
    repairRate: 1 / 10,
    diskLossRate: 1 / 150,
    replacementRate: 1 / 20,
    restoreRate: 1 / 60,
  });

  test("matches the exact unavailability with member replacement and restore", () => {
    expectMean(unavailability(result), exact.unavailability);
  });

  test("matches the exact outage frequency", () => {
    expectMean(
      outagesBegun(result).map((outages) => outages / 6_000),
      exact.outageFrequency,
    );
  });

  test("matches the exact frequency of restores from backup", () => {
    expectMean(
      [...result.activity.data_losses].map((losses) => losses / 6_500),
      exact.dataLossFrequency,
    );
  });
});

test("a quorum whose disks are never destroyed matches the binomial unavailability", () => {
  const result = simulateQuorum(3, "crash: {mtbf: 90h, mttr: 10h, effect: {100%: down}}", cases(50), AT_ONCE);
  expectMean(unavailability(result), 3 * 0.01 - 2 * 0.001);
});

test("a leader that a migration pauses is replaced if a follower's election timer expires first", () => {
  // Round 0 sends 8 GB in 8 s, and the memory dirtied meanwhile takes a pause of 1.2 s. The election timeout
  // is 1 s, and there are two followers.
  const result = simulate(
    `
initialState: new
horizon: 2h
clusters:
  prod:
    platform: plain
    storage: shared
    hosts: {host: {count: 4, memory: 64GB, network: 8Gbps}}
    instances: {voter: {count: 3, memory: 8GB, dirtyRate: 150MB/s, apart: host}}
changes: {patches: {to: prod, every: 2h, takes: 10h}}
services: {api: {quorum: {etcd: voter}}}
`,
    cases(400),
    {
      policies: {
        migration: { enabled: true, downtimeTarget: "1500ms" },
        quorum: { electionTimeout: "1s", heartbeat: "0s", voteWindow: "0s" },
      },
    },
  );
  expect(result.migrations.downtime_s[0]).toBeCloseTo(1.2, 9);
  expect(result.migrations.downtime_s).toHaveLength(cases(400));
  expectMean([...result.activity.elections], firstTimeoutCdf(1.2, 2, 1), 0.07);
});

test("two hosts and a witness site match the unavailability of two of three independent components", () => {
  const result = simulate(
    `
horizon: 6500h
warmUp: 500h
domains: {small-site: {failures: {outage: {mtbf: 80h, mttr: 20h}}}}
clusters: {site: {platform: plain, hosts: {host: {count: 2, failures: {crash: {mtbf: 90h, mttr: 10h}}}}}}
services: {api: {quorum: {etcd: [host, small-site]}}}
`,
    cases(100),
    { policies: { quorum: AT_ONCE } },
  );
  // The quorum is lost if both hosts are down, or one host and the witness site.
  expectMean(unavailability(result), 0.1 * 0.1 + 2 * 0.1 * 0.9 * 0.2);
});
