import { describe, expect, test } from "vitest";
import { durations, simulate, totals } from "../../support/simulate.ts";

const HOUR = 3600;
const DAY = 24 * HOUR;

/** Five hosts, with an instance on each if it is said where disks are. */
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

/** Rounds at 10, 30 and 50 d. */
const ROUNDS = 3;

describe("rounds over five empty hosts", () => {
  test("one at a time: one host is out for five times the work", () => {
    const result = simulate(site(), 1, { checked: true });
    expect(totals(result, "downtime_s")).toEqual([0]);
    expect(totals(result, "downtime_s", 1)[0]).toBeCloseTo(ROUNDS * 5 * 3 * HOUR, 3);
    expect(result.activity.maintenance_hosts[0]).toBe(ROUNDS * 5);
    expect(result.outages.start_s[0]).toBe(10 * DAY);
  });

  test("two at a time: two are out twice, then one", () => {
    const result = simulate(site(undefined, 2), 1, { checked: true });
    expect(totals(result, "downtime_s")[0]).toBeCloseTo(ROUNDS * 2 * 3 * HOUR, 3);
    expect(totals(result, "downtime_s", 1)[0]).toBeCloseTo(ROUNDS * 3 * 3 * HOUR, 3);
  });
});

describe("an instance on each host", () => {
  test("is migrated away and is never down; the hosts are out for the work only", () => {
    const policies = { migration: { enabled: true } };
    const result = simulate(site("shared"), 1, { checked: true, policies });
    expect(totals(result, "downtime_s", 2)).toEqual([0]);
    expect(totals(result, "downtime_s", 1)[0]).toBeCloseTo(ROUNDS * 5 * 3 * HOUR, 3);
    expect(result.activity.migrations_failed[0]).toBe(0);
    // k guests that leave a host together share its link for 16 k s.
    for (const seconds of result.migrations.duration_s)
      expect(seconds / 16).toBeCloseTo(Math.round(seconds / 16), 9);
  });

  test("with local disks it is powered off when its time to move has passed, and starts with its host", () => {
    const policies = { maintenance: { whenBlocked: "power-off", retryAfter: "1h", retries: 2 } };
    const result = simulate(site("local"), 1, { checked: true, policies });
    const lengths = durations(result, 2);
    expect(lengths).toHaveLength(ROUNDS * 5);
    for (const seconds of lengths) expect(seconds).toBeCloseTo(3 * HOUR + 100, 3);
    expect(Array.from(result.outages.start_s).filter((_, row) => result.outages.service[row] === 2)[0]).toBe(
      10 * DAY + 3 * HOUR,
    );
  });
});
