/** Tests how long placement rules are violated after failures, both in single timelines and on average. */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { simulate } from "../../support/simulate.ts";
import { expectMean } from "../../validation/closed-forms/expect-exact.ts";
import { crashing, type Fragment, vms, vsphere, withDefaults } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;

/**
 * Returns [rule, start after `T`, duration, cause, censored] for each violation, with times in whole seconds.
 */
function violations(timeline: TestTimeline) {
  return timeline
    .tables()
    .violations.map(({ rule, start_s, duration_s, cause, censored }) => [
      timeline.model.rules[rule].name.replace(/.*\//, ""),
      Math.round(start_s - T),
      Math.round(duration_s),
      cause,
      censored === 1,
    ]);
}

function run(cluster: Fragment & { hosts: Fragment }, more: Fragment = {}): TestTimeline {
  return new TestTimeline({ horizon: "11d", clusters: { prod: vsphere(cluster) }, ...more }).run();
}

const THREE = { a: crashing(1, "10d", "1h"), b: { count: 2 } };

describe("a soft rule", () => {
  it("is violated from a restart beside another group member until the platform repairs the placement", () => {
    const timeline = run({
      hosts: withDefaults({ network: "100Gbps" }, THREE),
      instances: { etcd: vms(3, { memory: "1MiB", spread: "host" }) },
      rebalancing: "drs",
      policies: { migration: { overhead: "0s" }, rebalancing: { interval: "5m" } },
    });
    // The host is declared dead after 18 s, and the VM is powered on 10 s later. a-01 returns at 3,600 s, and
    // the controller next runs at 3,900 s.
    const [[rule, start, duration, cause, censored]] = violations(timeline);
    expect([rule, start, cause, censored]).toEqual(["etcd-spread", 28, "host crash", false]);
    expect(duration).toBe(3900 - 28);
  });

  it("stays violated until the horizon if nothing repairs the placement", () => {
    const timeline = run({ hosts: THREE, instances: { etcd: vms(3, { spread: "host" }) } });
    expect(violations(timeline)).toEqual([["etcd-spread", 28, DAY - 28, "host crash", true]]);
  });

  it("stays violated without a gap if all its instances are lost and instantly restarted on one host", () => {
    const clocks = { deadAfter: "0s", primaryLostAfter: "0s", preparation: "0s", handling: "0s" };
    const hosts = { a: crashing(1, "10d", "1h"), b: crashing(1, `${T + 7200}s`, "1h") };
    const timeline = run({
      hosts,
      instances: { etcd: vms(2, { start: "0s", spread: "host" }) },
      policies: { recovery: clocks },
    });
    expect(violations(timeline)).toEqual([["etcd-spread", 0, DAY, "host crash", true]]);
  });

  // There are three hosts, one of which is too small for an instance.
  const CROWDED = {
    hosts: { host: { count: 2 }, small: { cpu: 1, memory: "1GiB" } },
    instances: { etcd: vms(3, { memory: "2GiB", reserved: { memory: "2GiB" }, spread: "host" }) },
  };

  it("that can never be met is violated from time 0, without a cause", () => {
    const timeline = run(CROWDED);
    expect(violations(timeline)).toEqual([["etcd-spread", -T, 11 * DAY, "none", true]]);
  });

  it("is monitored only after the warm-up", () => {
    const timeline = run(CROWDED, { warmUp: "1d" });
    expect(violations(timeline)).toEqual([["etcd-spread", DAY - T, 10 * DAY, "none", true]]);
  });
});

describe("other kinds of rules are violated as follows:", () => {
  const hosts = { a: crashing(2, "10d", "1h"), b: { count: 2 } };
  const rack = { rack: { count: 2 } };
  const inRacks = { a: { ...crashing(2, "10d", "1h"), in: "rack-1" }, b: { count: 2, in: "rack-2" } };

  it("host affinity, while an instance is on another host", () => {
    const timeline = run({ hosts, instances: { app: vms(1) }, rules: { home: { pin: "app", to: "a" } } });
    expect(violations(timeline)).toEqual([["home", 28, DAY - 28, "host crash", true]]);
  });

  it("a spread with a skew, while the displaced instances stay in the other rack", () => {
    const timeline = run(
      { hosts: inRacks, instances: { app: vms(4, { spread: { over: "rack", skew: 1 } }) } },
      { domains: rack },
    );
    // Losing two of four instances leaves none in one rack and two in the other, which violates the spread
    // immediately.
    expect(violations(timeline)).toEqual([["app-spread", 0, DAY, "host crash", true]]);
  });

  it("anti-affinity over racks, while two instances share a rack even on different hosts", () => {
    const timeline = run(
      { hosts: inRacks, instances: { app: vms(2, { spread: "rack" }) } },
      { domains: rack },
    );
    expect(violations(timeline)).toEqual([["app-spread", 28, DAY - 28, "host crash", true]]);
  });
});

describe("with instant restarts on two hosts, anti-affinity is violated", () => {
  // Two instances should be on different hosts. A lost instance runs on the other host immediately, and moves
  // back as soon as its original host returns. They therefore share a host exactly while one host is up.
  const up = 20;
  const down = 4;
  const u = down / (up + down);
  const years = 2;
  const result = simulate(
    `
horizon: ${years * 8760}h
clusters:
  prod:
    platform: vsphere
    management: none
    spare: 0
    rebalancing: none
    hosts:
      host:
        {count: 2, cpu: 8, memory: 64GiB, network: 100Gbps, start: 0s, failures: {from: none, crash: {mtbf: ${up}h, mttr: ${down}h}}}
    instances: {vm: {count: 2, cpu: 1, memory: 1MiB, start: 0s, spread: host}}
`,
    20,
    {
      policies: {
        recovery: {
          returnsHome: true,
          deadAfter: "0s",
          primaryLostAfter: "0s",
          preparation: "0s",
          handling: "0s",
          operator: "0s",
        },
        migration: { overhead: "0s" },
      },
    },
  );
  const { replication, duration_s } = result.violations;
  const horizon = years * 8760 * 3600;

  ciTest("for the fraction of time in which exactly one host is up", () => {
    const together = new Array<number>(20).fill(0);
    replication.forEach((index, row) => {
      together[index] += duration_s[row] / horizon;
    });
    expectMean(together, 2 * u * (1 - u));
  });

  ciTest("as often as the cluster enters the state with exactly one host up", () => {
    const times = new Array<number>(20).fill(0);
    for (const index of replication) times[index] += 3600 / horizon;
    expectMean(times, (2 * (1 - u) * (1 - u)) / up + (2 * u * u) / down);
  });
});
