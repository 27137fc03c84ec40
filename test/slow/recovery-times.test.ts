/**
 * Tests how long an instance is down when its host fails, for every recovery method of every platform with
 * its default timers. The reference is the distribution of the sum of those timers, which ways-back.ts
 * specifies independently. Each case has a different fixed seed, so the comparisons are independent and
 * repeatable.
 */
import { describe, expect, it } from "vitest";
import { MACHINE_PLATFORMS } from "../../src/catalog/platforms/index.ts";
import type { Model } from "../../src/model/model.ts";
import { modelOf } from "../behaviour/timelines/scenario-builders.ts";
import { recordZScore } from "../support/measurements.ts";
import {
  durations,
  mean,
  simulate,
  standardError,
  totals,
  unavailability,
  zScore,
} from "../support/simulate.ts";
import { uniforms } from "../unit/statistics/random.ts";
import {
  cdf,
  expectation,
  kolmogorovSmirnov,
  kolmogorovTail,
  mean as meanTime,
  meanUpTo,
  range,
  type Time,
  uniform,
} from "../validation/oracles/recovery-clocks.ts";
import { listSchedule } from "../validation/oracles/restart-queue.ts";
import { LARGE, LONG_REPAIR, oneHostDies } from "./one-host-dies.ts";
import { nameOf, RECOVERY_CASES, type RecoveryCase, recoveryTime } from "./ways-back.ts";

/** The largest distance allowed, in standard errors. One comparison in 16,000 exceeds it by chance. */
const Z_MAX = 4;
/** The significance level of the Kolmogorov-Smirnov tests. One comparison in 10,000 fails by chance. */
const LEVEL = 1e-4;
const HOUR = 3600;

const REPAIRED = "10m..15m";

/** Asserts that an observation is close to its exact value. `z` is their distance in standard errors. */
function expectNear(z: number, what: string): void {
  recordZScore(z);
  expect(Math.abs(z), what).toBeLessThan(Z_MAX);
}

/**
 * Returns the duration of the instance's single outage in each of `count` replications. `operator` overrides
 * the operator's response time.
 */
function recoveries(recoveryCase: RecoveryCase, count: number, operator?: string): number[] {
  const { platform, recovery, elsewhere, isPrimary, instances, cluster } = recoveryCase;
  const model = oneHostDies({
    platform,
    recovery,
    repair: elsewhere === undefined ? REPAIRED : LONG_REPAIR,
    isLast: isPrimary,
    instances,
    cluster,
    services: { one: { needs: "vm" } },
  });
  const policies = operator === undefined ? {} : { recovery: { operator } };
  const times = durations(simulate(model, count, { seed: `${nameOf(recoveryCase)} ${operator}`, policies }));
  expect(times.length, "one outage in each replication").toBe(count);
  return times;
}

/**
 * Asserts that `times` follow `distribution`: in the mean and variance of `observe` applied to them, and by a
 * Kolmogorov-Smirnov test.
 */
function expectLaw(times: readonly number[], distribution: Time, observe: (time: number) => number): void {
  const center = expectation(distribution, observe);
  const deviation = (time: number) => (observe(time) - center) * (observe(time) - center);
  expectNear(zScore(times.map(observe), center), "mean");
  expectNear(zScore(times.map(deviation), expectation(distribution, deviation)), "variance");
  expect(kolmogorovTail(kolmogorovSmirnov(times, distribution)), "level of the distribution").toBeGreaterThan(
    LEVEL,
  );
}

/** Asserts that all `times` are within the bounds of `distribution`, up to rounding. */
function expectBounded(times: readonly number[], distribution: Time): void {
  const [first, last] = range(distribution);
  expect(Math.min(...times)).toBeGreaterThanOrEqual(first - 1e-6);
  expect(Math.max(...times)).toBeLessThanOrEqual(last + 1e-6);
}

it("every recovery method that a platform offers is tested", () => {
  const listed = MACHINE_PLATFORMS.flatMap(({ name, recovery }) =>
    Object.keys(recovery).map((method) => `${name}, ${method}`),
  );
  const covered = RECOVERY_CASES.map(({ platform, recovery }) => `${platform}, ${recovery}`);
  expect([...new Set(covered)].sort()).toEqual(listed.sort());
});

describe("the time from a host's failure until its instance runs again", () => {
  const named = RECOVERY_CASES.map((recoveryCase) => [nameOf(recoveryCase), recoveryCase] as const);
  const attended = named.filter(([, recoveryCase]) => recoveryTime(recoveryCase).operator !== undefined);
  const unattended = named.filter(([, recoveryCase]) => recoveryTime(recoveryCase).operator === undefined);

  it.each(unattended)("is distributed as the sum of the platform's timers (%s)", (_, recoveryCase) => {
    const distribution = recoveryTime(recoveryCase);
    const times = recoveries(recoveryCase, 10_000);
    expectLaw(times, distribution, (time) => time);
    expectBounded(times, distribution);
  });

  // Compare the moments of the logarithm, because those of a lognormal response time are too noisy.
  it.each(attended)(
    "is distributed as the sum of the timers and the operator's response time (%s)",
    (_, recoveryCase) => {
      expectLaw(recoveries(recoveryCase, 10_000), recoveryTime(recoveryCase), Math.log);
    },
  );

  // The operator's response time varies by hours and hides any other timers, so those are also tested without
  // it.
  const clocked = attended.filter(
    ([, recoveryCase]) => range({ bounded: recoveryTime(recoveryCase).bounded })[1] > 0,
  );
  it.each(clocked)(
    "is distributed as the sum of the other timers if the operator acts at once (%s)",
    (_, recoveryCase) => {
      const { bounded } = recoveryTime(recoveryCase);
      const times = recoveries(recoveryCase, 10_000, "0s");
      expectLaw(times, { bounded }, (time) => time);
      expectBounded(times, { bounded });
    },
  );
});

/**
 * Hosts fail every 500 h on average. Their repair takes two hours, which is longer than any platform takes to
 * decide on a restart.
 */
const MTBF = 500 * HOUR;
const REPAIR = 2 * HOUR;

/**
 * Returns the long-run unavailability of one instance that moves between three hosts with the constant
 * failure rate l. Two more hosts never fail, so that they can monitor the others and keep a majority healthy.
 *
 * A cycle begins when the instance is assigned to a host. That host's residual life X is exponential whatever
 * its age, which is true of no other distribution. The instance works for max(0, X - r), where r is the time
 * for handling and starting it, and then a time d passes until it is assigned to the next host. The
 * unavailability is therefore 1 - E[exp(-l r)] / (1 + l E[d]), or practically E[d + r] / (MTBF + E[d + r]).
 *
 * For an instance that stays on its host, d is the repair time, and X may have any distribution. The formula
 * ignores that all three hosts can be down at once, as in (2 / 500)^2 of the failures.
 */
function longRun(recoveryCase: RecoveryCase): number {
  const { elsewhere, afterReturn, startsOnReturn } = recoveryCase;
  const survives = (start: Time) => expectation(start, (seconds) => Math.exp(-seconds / MTBF));
  if (elsewhere === undefined) {
    if (afterReturn === undefined) throw new Error("an instance comes back in one way or the other");
    return 1 - survives(afterReturn.started) / (1 + (REPAIR + meanTime(afterReturn.decided)) / MTBF);
  }
  const { decided, started } = elsewhere;
  if (!startsOnReturn) return 1 - survives(started) / (1 + meanTime(decided) / MTBF);
  // If the host is repaired before the operator acts, the guest starts on its original host.
  const isFirst = cdf(decided, REPAIR);
  const both = isFirst * survives(started) + (1 - isFirst) * survives(GUEST_ALONE);
  return 1 - both / (1 + meanUpTo(decided, REPAIR) / MTBF);
}

/** The start time of a guest that starts with its host, and so needs no handling by the platform. */
const GUEST_ALONE = uniform(30, 100);

/**
 * The cases for the long-run test. It omits failures of the primary, which is the last host and never fails
 * here, and vSAN, whose replicas are on the failing hosts.
 */
const LONG_RUN = RECOVERY_CASES.filter(
  ({ isPrimary, what }) => isPrimary !== true && what?.includes("vSAN") !== true,
);

function longLived({ platform, recovery, cluster }: RecoveryCase): Model {
  const crash = { mtbf: `${MTBF}s`, repair: `${REPAIR}s` };
  return modelOf({
    horizon: "100500h",
    warmUp: "500h",
    clusters: {
      prod: {
        platform,
        recovery,
        management: "manager",
        rebalancing: "none",
        // A stated volume would make a rescheduled pod wait for responders.
        ...(["harvester", "nutanix"].includes(platform) && {
          storage: recovery === "reschedule" ? "empty" : "shared",
        }),
        hosts: { dying: { ...LARGE, count: 3, failures: { crash } }, steady: { ...LARGE, count: 2 } },
        instances: { vm: { cpu: 1, memory: "1GiB", demand: "0%", in: "dying" } },
        ...cluster,
      },
      control: { platform: "plain", hosts: { host: {} } },
    },
    services: { one: { needs: "vm" }, manager: { needs: "control" } },
  });
}

describe("the long-run unavailability of one instance", () => {
  it.each(LONG_RUN.map((recoveryCase) => [nameOf(recoveryCase), recoveryCase] as const))(
    "matches the closed form (%s)",
    (_, recoveryCase) => {
      const observed = unavailability(simulate(longLived(recoveryCase), 60, { seed: nameOf(recoveryCase) }));
      const exact = longRun(recoveryCase);
      expectNear(zScore(observed, exact), "mean");
      expect(standardError(observed) / exact, "relative standard error").toBeLessThan(0.05);
    },
  );
});

/** A restart queue in which `servers` of `count` instances are handled at a time. */
interface Queue {
  readonly count: number;
  readonly servers: number;
  /**
   * The range of the time for which an instance occupies a server, in seconds. `alone` is the range of the
   * time that it needs after that.
   */
  readonly occupied: readonly [number, number];
  readonly alone: readonly [number, number];
}

const DRAWS = 20_000;

/**
 * Simulates the queue `DRAWS` times. Returns, at index j - 1, the j-th smallest completion time of every
 * draw.
 */
function completions({ count, servers, occupied, alone }: Queue): number[][] {
  const random = uniforms("queue");
  const between = ([min, max]: readonly [number, number]) => min + (max - min) * random();
  const byRank = Array.from({ length: count }, () => new Array<number>(DRAWS));
  for (let draw = 0; draw < DRAWS; draw++) {
    const freed = listSchedule(
      Array.from({ length: count }, () => between(occupied)),
      servers,
    );
    const done = freed.map((time) => time + between(alone)).sort((a, b) => a - b);
    done.forEach((time, rank) => {
      byRank[rank][draw] = time;
    });
  }
  return byRank;
}

/**
 * Returns, for each j in `ranks`, the downtime per replication of a service that needs j instances. Its
 * outage ends when the j-th instance is back.
 */
function comebacks(
  dying: Omit<Parameters<typeof oneHostDies>[0], "repair" | "services">,
  ranks: readonly number[],
  count: number,
): number[][] {
  const services = Object.fromEntries(ranks.map((j) => [`at-least-${j}`, { needs: `${j} of vm` }]));
  const result = simulate(oneHostDies({ ...dying, repair: LONG_REPAIR, services }), count);
  return ranks.map((_, service) => totals(result, "downtime_s", service));
}

/**
 * Asserts that the mean of `observed` equals the exact mean time `before` the queue plus the mean of the
 * `drawn` times in the queue.
 */
function expectMeans(
  observed: readonly number[],
  before: number,
  drawn: readonly number[],
  what: string,
): void {
  const error = Math.hypot(standardError(observed), standardError(drawn));
  expectNear((mean(observed) - before - mean(drawn)) / error, what);
}

describe("when a host with many instances fails", () => {
  it("Masakari evacuates three at a time, each for 10 to 60 s", () => {
    const ranks = Array.from({ length: 12 }, (_, i) => i + 1);
    const observed = comebacks(
      { platform: "openstack", recovery: "masakari", instances: { count: 12 }, others: 6 },
      ranks,
      1500,
    );
    const queue = completions({ count: 12, servers: 3, occupied: [10, 60], alone: [30, 100] });
    // Detection takes 5 to 68 s for the monitor, 5 to 60 s for STONITH, and 180 s in which Masakari's engine
    // waits.
    const verdict = (5 + 68) / 2 + (5 + 60) / 2 + 180;
    ranks.forEach((j, i) => {
      expectMeans(observed[i], verdict, queue[j - 1], `instance ${j}`);
    });
  });

  it("vSphere powers on 32 at a time on the only other host", () => {
    const ranks = [1, 32, 33, 64, 65, 80];
    const observed = comebacks(
      {
        platform: "vsphere",
        recovery: "ha",
        instances: { count: 80 },
        others: 1,
        cluster: { spare: 0 },
      },
      ranks,
      1000,
    );
    const queue = completions({ count: 80, servers: 32, occupied: [2, 5], alone: [30, 100] });
    const verdict = 18 + (10 + 15) / 2;
    ranks.forEach((j, i) => {
      expectMeans(observed[i], verdict, queue[j - 1], `instance ${j}`);
    });
  });

  it("vSphere powers on all 80 at once on three other hosts, which can take 96 at a time", () => {
    const observed = comebacks(
      {
        platform: "vsphere",
        recovery: "ha",
        instances: { count: 80 },
        others: 3,
        cluster: { spare: 0 },
      },
      [1, 80],
      1000,
    );
    const queue = completions({ count: 80, servers: 80, occupied: [2, 5], alone: [30, 100] });
    const verdict = 18 + (10 + 15) / 2;
    expectMeans(observed[0], verdict, queue[0], "the first");
    expectMeans(observed[1], verdict, queue[79], "the last");
  });
});
