/**
 * Tests the recovery of instances whose host fails: detection, restart on another host, restart queues, and
 * return with the host.
 */
import { describe, expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { durations, mean, type Simulated, simulate, totals, unavailability } from "../../support/simulate.ts";
import { explore, stationary } from "../oracles/markov-chain.ts";
import { bootAfterRepairUnavailability, longRunUnavailability } from "../oracles/renewal.ts";
import { completionTime, meanMakespanExponential } from "../oracles/restart-queue.ts";
import { movingUnavailability, restartUnavailability } from "../oracles/vm-restart.ts";
import { expectMean, expectRatio } from "./expect-exact.ts";

const HOUR = 3600;

/**
 * Recovery policies under which a primary host monitors the others and restarts their instances. Instances
 * reserve nothing, so capacity never runs out.
 */
const WATCHED = { detection: "primary", by: "automatic" };

describe("one instance on many hosts is down only for detection and restart", () => {
  function cluster(start: string, repair: string): Simulated {
    const text = `
horizon: 4500h
warmUp: 500h
clusters:
  prod:
    platform: plain
    storage: shared
    hosts: {host: {count: 8, failures: {crash: {mtbf: 20h, repair: ${repair}}}}}
    instances: {vm: {start: ${start}}}
services: {line: {needs: vm}}
`;
    const recovery = { ...WATCHED, deadAfter: "20m", preparation: "10m" };
    return simulate(text, cases(50), { policies: { recovery } });
  }
  // With detection time d and restart time r, the unavailability is (d + r) / (MTTF + d + r) if hosts never
  // fail during r. Each failure during r costs another restart.
  test("when the restart time is fixed", () => {
    const exact = movingUnavailability(1 / 20, 0.5, Math.exp(-1 / 20));
    expect(exact).toBeCloseTo(restartUnavailability(20, 0.5, 1), 2);
    expectMean(unavailability(cluster("1h", "5h")), exact);
  });

  test("when restart times are exponential and repair times are lognormal", () => {
    const result = cluster("{exponential: 1h}", "{mean: 5h, p95: 10h}");
    expectMean(unavailability(result), movingUnavailability(1 / 20, 0.5, 1 / (1 + 1 / 20)));
  });
});

/**
 * Returns the share of the instance's losses in which its host is also the primary, from a Markov chain on
 * the locations of both. Recovery takes seconds and lifetimes take hours, so both move instantly. The
 * instance goes to the first host that is up, because all hosts are empty and ties go to the first. The
 * primary role goes to the last host that is up.
 */
function primaryShareOfLosses(hosts: number, mtbf: number, mttr: number): number {
  interface ClusterState {
    readonly up: readonly boolean[];
    readonly instance: number;
    readonly primary: number;
  }
  const afterLoss = ({ up, instance, primary }: ClusterState, host: number): ClusterState => {
    const left = up.map((isUp, i) => isUp && i !== host);
    return {
      up: left,
      instance: instance === host ? left.indexOf(true) : instance,
      primary: primary === host ? left.lastIndexOf(true) : primary,
    };
  };
  const afterReturn = ({ up, instance, primary }: ClusterState, host: number): ClusterState => ({
    up: up.map((isUp, i) => isUp || i === host),
    instance: instance < 0 ? host : instance,
    primary: primary < 0 ? host : primary,
  });
  const { states, q } = explore<ClusterState>(
    { up: new Array<boolean>(hosts).fill(true), instance: 0, primary: hosts - 1 },
    (state) =>
      state.up.map((isUp, host) => ({
        to: isUp ? afterLoss(state, host) : afterReturn(state, host),
        rate: isUp ? 1 / mtbf : 1 / mttr,
      })),
    ({ up, instance, primary }) => `${up.join()} ${instance} ${primary}`,
  );
  const pi = stationary(q);
  const isTogether = ({ instance, primary }: ClusterState) => instance === primary && instance >= 0;
  const hasSuccessor = ({ up }: ClusterState) => up.filter((isUp) => isUp).length > 1;
  let together = 0;
  let total = 0;
  states.forEach((state, i) => {
    if (state.instance < 0 || !hasSuccessor(state)) return;
    total += pi[i];
    if (isTogether(state)) together += pi[i];
  });
  return together / total;
}

describe("when the primary that detects failures may itself be the failed host", () => {
  const result = simulate(
    `
horizon: 9000h
warmUp: 1000h
clusters:
  prod:
    platform: plain
    storage: shared
    hosts: {host: {count: 3, failures: {crash: {mtbf: 100h, mttr: 20h}}}}
    instances: {vm: {start: 10s}}
services: {line: {needs: vm}}
`,
    cases(50),
    {
      policies: {
        recovery: {
          ...WATCHED,
          deadAfter: "20s",
          preparation: "10s",
          primaryLostAfter: "90s",
          restartOnReturn: false,
        },
      },
    },
  );
  /** Returns the number of outages that lasted `seconds`, rounded to the second, for each replication. */
  const outagesOf = (seconds: number) => {
    const counts = new Array<number>(result.count).fill(0);
    result.outages.duration_s.forEach((duration, row) => {
      if (Math.round(duration) === seconds) counts[result.outages.replication[row]]++;
    });
    return counts;
  };
  const bySecondary = outagesOf(20 + 10 + 10);
  const byPrimary = outagesOf(90 + 10);
  const either = bySecondary.map((count, i) => count + byPrimary[i]);

  test("outages have one of two durations, unless host failures nearly coincide or all hosts are down", () => {
    expect(mean(either) / mean(totals(result, "outages"))).toBeGreaterThan(0.85);
  });

  test("the share of outages in which the primary fails too matches a Markov chain on the locations of both", () => {
    expectRatio(byPrimary, either, primaryShareOfLosses(3, 100, 20));
  });
});

describe("when ten instances are lost with one host and three can power on at a time", () => {
  /**
   * Simulates the loss of the first host. The second host joins later, so that all instances start on the
   * first.
   */
  function cluster(handling: unknown, replications: number): Simulated {
    const services = Array.from({ length: 10 }, (_, i) => `  atleast-${i + 1}: {needs: ${i + 1} of vm}`);
    const text = `
initialState: new
horizon: 20h
clusters:
  prod:
    platform: plain
    storage: shared
    hosts: {doomed: {failures: {crash: {lifetime: 1h, repair: 1000h}}}, spare: {joins: 1m}}
    instances: {vm: {count: 10}}
services:
${services.join("\n")}
`;
    const recovery = {
      ...WATCHED,
      deadAfter: "30s",
      primaryLostAfter: "30s",
      concurrencyPerHost: 3,
      handling,
    };
    return simulate(text, replications, { policies: { recovery } });
  }

  test("fixed power-on times of B go in waves, so the j-th instance is back after ceil(j / 3) B", () => {
    const result = cluster("100s", 1);
    for (let j = 1; j <= 10; j++) {
      expect(durations(result, j - 1)).toHaveLength(1);
      expect(durations(result, j - 1)[0]).toBeCloseTo(30 + completionTime(j, 3, 100), 6);
    }
    expect(result.activity.restarts[0]).toBe(10);
  });

  test("exponential power-on times match the exact mean time until all instances are back", () => {
    const result = cluster({ exponential: "100s" }, cases(400));
    expectMean(totals(result, "downtime_s", 9), 30 + meanMakespanExponential(10, 3, 1 / 100));
  });
});

describe("an instance with local storage returns with its host", () => {
  function cluster(platform: string, lifetime: string): string {
    return `
horizon: 8500h
warmUp: 500h
clusters:
  prod:
    platform: ${platform}
    management: none
    storage: local
    hosts: {host: {count: 2, start: 0s, failures: {from: none, crash: {${lifetime}, mttr: 4h}}}}
    instances: {vm: {cpu: 1, memory: 1GiB, start: 1h}}
services: {line: {needs: vm}}
`;
  }
  // If the host fails again before the instance has started, that lifetime yields no uptime.
  test.each(["plain", "vsphere"])(
    "and matches the exact unavailability for exponential lifetimes on %s",
    (platform) => {
      const result = simulate(cluster(platform, "mtbf: 40h"), cases(50));
      expectMean(unavailability(result), bootAfterRepairUnavailability(1 / 40, 4, 1));
    },
  );

  test("and has the unavailability (MTTR + start) / (MTBF + MTTR) if every lifetime exceeds the start time", () => {
    const result = simulate(cluster("plain", "lifetime: 10h..70h"), cases(50));
    expectMean(unavailability(result), longRunUnavailability(40 - 1, 4 + 1));
  });
});

test("an instance waits for free capacity when the only other host fails too", () => {
  // Host 1 fails at 1 h, and the instance moves to host 2, which fails at 2 h. Host 1 is back at 4 h and
  // takes the instance again.
  const result = simulate(
    `
initialState: new
horizon: 510m
clusters:
  prod:
    platform: plain
    storage: shared
    hosts:
      first: {failures: {crash: {lifetime: 1h, repair: 3h}}}
      second: {failures: {crash: {lifetime: 2h, repair: 100h}}}
    instances: {vm: {start: 60s}}
services: {line: {needs: vm}}
`,
    1,
    { checked: true, policies: { recovery: { ...WATCHED, deadAfter: "18s", preparation: "12s" } } },
  );
  expect([...result.outages.start_s]).toEqual([1, 2, 5].map((hours) => hours * HOUR));
  // At 5 h host 1 fails again; no other host is up until it is back at 8 h.
  expect(durations(result)[0]).toBeCloseTo(90, 6);
  expect(durations(result)[1]).toBeCloseTo(2 * HOUR + 60, 6);
  expect(durations(result)[2]).toBeCloseTo(3 * HOUR + 60, 6);
});

test("capacity that returns while the cluster has no primary is used once a new primary is elected", () => {
  // Host a fails at 3,600 s. Its instance fits only on host c, which is back at 3,700 s. The primary, d,
  // fails at 3,650 s, and its successor restarts instances from 3,740 s.
  const result = simulate(
    `
initialState: new
horizon: 5000s
clusters:
  prod:
    platform: plain
    storage: shared
    overcommit: {memory: 1}
    hosts:
      a: {failures: {crash: {lifetime: 3600s, repair: 100h}}}
      b: {}
      c: {failures: {crash: {lifetime: 1800s, repair: 1900s}}}
      d: {memory: 512MiB, failures: {crash: {lifetime: 3650s, repair: 100h}}}
    instances: {vm: {count: 2, start: 60s}}
services: {line: {needs: vm-1}}
`,
    1,
    {
      checked: true,
      policies: {
        recovery: { ...WATCHED, deadAfter: "20s", preparation: "10s", primaryLostAfter: "90s" },
      },
    },
  );
  expect(durations(result).map(Math.round)).toEqual([140 + 60]);
  expect(result.activity.stranded_instance_s[0]).toBeCloseTo(110, 6);
});
