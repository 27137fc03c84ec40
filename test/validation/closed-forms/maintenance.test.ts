import { describe, expect, test } from "vitest";
import { durations, simulate, totals } from "../../support/simulate.ts";

const HOUR = 3600;
const DAY = 24 * HOUR;

/**
 * Returns a scenario of five hosts that are patched regularly. If `storage` is given, each host also runs an
 * instance.
 */
function site(storage?: string, atOnce = 1): string {
  const vms = "instances: {vm: {count: 5, memory: 16GB, dirtyRate: 0B/s, start: 100s}}";
  return `
horizon: 65d
clusters:
  prod:
    platform: plain
    hosts: {host: {count: 5, memory: 64GB, network: 8Gbps}}
    ${storage ? `storage: ${storage}\n    ${vms}` : ""}
changes: {patches: {to: prod, every: 20d, first: 10d, takes: 3h, atOnce: ${atOnce}}}
services:
  four: {needs: 4 of prod}
  all: {needs: prod}
  ${storage ? "vms: {needs: vm}" : ""}
`;
}

/** Rollouts start on days 10, 30 and 50. */
const ROLLOUTS = 3;

describe("a rollout over five empty hosts", () => {
  test("keeps one host down for five times the work time if hosts are patched one at a time", () => {
    const result = simulate(site(), 1, { checked: true });
    expect(totals(result, "downtime_s")).toEqual([0]);
    expect(totals(result, "downtime_s", 1)[0]).toBeCloseTo(ROLLOUTS * 5 * 3 * HOUR, 3);
    expect(result.activity.maintenance_hosts[0]).toBe(ROLLOUTS * 5);
    expect(result.outages.start_s[0]).toBe(10 * DAY);
  });

  test("takes down two hosts twice and then one host if they are patched two at a time", () => {
    const result = simulate(site(undefined, 2), 1, { checked: true });
    expect(totals(result, "downtime_s")[0]).toBeCloseTo(ROLLOUTS * 2 * 3 * HOUR, 3);
    expect(totals(result, "downtime_s", 1)[0]).toBeCloseTo(ROLLOUTS * 3 * 3 * HOUR, 3);
  });
});

describe("during a rollout, the instance on each host", () => {
  test("is migrated without downtime, and the hosts are down only for the work time", () => {
    const policies = { migration: { enabled: true } };
    const result = simulate(site("shared"), 1, { checked: true, policies });
    expect(totals(result, "downtime_s", 2)).toEqual([0]);
    expect(totals(result, "downtime_s", 1)[0]).toBeCloseTo(ROLLOUTS * 5 * 3 * HOUR, 3);
    expect(result.activity.migrations_failed[0]).toBe(0);
    // When k guests leave a host together, they share its link for 16 k seconds.
    for (const seconds of result.migrations.duration_s)
      expect(seconds / 16).toBeCloseTo(Math.round(seconds / 16), 9);
  });

  test("is powered off after the last retry if its disks are local, and starts again with its host", () => {
    const policies = { maintenance: { whenBlocked: "power-off", retryAfter: "1h", retries: 2 } };
    const result = simulate(site("local"), 1, { checked: true, policies });
    const lengths = durations(result, 2);
    expect(lengths).toHaveLength(ROLLOUTS * 5);
    for (const seconds of lengths) expect(seconds).toBeCloseTo(3 * HOUR + 100, 3);
    expect(Array.from(result.outages.start_s).filter((_, row) => result.outages.service[row] === 2)[0]).toBe(
      10 * DAY + 3 * HOUR,
    );
  });
});
