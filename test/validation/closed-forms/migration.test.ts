import { describe, expect, test } from "vitest";
import {
  MIGRATION_COMPLETED,
  MIGRATION_NOT_CONVERGING,
  MIGRATION_TIMED_OUT,
} from "../../../src/engine/mechanisms/migration/outcomes.ts";
import type { Model } from "../../../src/model/model.ts";
import type { Policies } from "../../support/policies.ts";
import { simulate } from "../../support/simulate.ts";
import { drsMovesFromOneHost } from "../oracles/balancing.ts";
import { type Guest, preCopy } from "../oracles/precopy.ts";
import {
  leftUnconverged,
  roundsUnconverged,
  sentInForcedPause,
  throttledPreCopy,
} from "../oracles/precopy-policies.ts";
import { migrateSharing, twoQuietMigrations } from "../oracles/precopy-shared.ts";

const GB = 1e9;

interface Migrated {
  readonly start: number;
  readonly duration: number;
  readonly downtime: number;
  readonly rounds: number;
  readonly bytes: number;
  readonly outcome: number;
}

/**
 * Drains the first host at 1 h and returns the resulting migrations. All `count` instances of 16 GB are on
 * that host, because the other hosts join later. Links carry 1 GB/s. `workingSet` is the memory that a guest
 * rewrites, in bytes.
 */
function drainHost(
  count: number,
  { dirtyRate, workingSet }: Pick<Guest, "dirtyRate" | "workingSet">,
  migration: Policies["migration"],
  seed = "test",
): Migrated[] {
  const text = `
horizon: 2h
clusters:
  prod:
    platform: plain
    storage: shared
    hosts: {first: {network: 8Gbps, memory: 256GB}, other: {count: 2, network: 8Gbps, memory: 256GB, joins: 1m}}
    instances: {vm: {count: ${count}, memory: 16GB, dirtyRate: ${dirtyRate}B/s}}
changes: {patches: {to: prod, every: 2h, first: 1h, takes: 10h}}
`;
  const change = (model: Model) => ({
    ...model,
    groups: model.groups.map((group) => ({ ...group, workingSet })),
  });
  const policies = {
    migration: { enabled: true, downtimeTarget: "500ms", ...migration },
    maintenance: { whenBlocked: "wait", retryAfter: "5m", retries: 3 },
  };
  const { migrations } = simulate(text, 1, { checked: true, change, policies, seed });
  return [...migrations.start_s].map((start, i) => ({
    start,
    duration: migrations.duration_s[i],
    downtime: migrations.downtime_s[i],
    rounds: migrations.rounds[i],
    bytes: migrations.transferred_bytes[i],
    outcome: migrations.outcome[i],
  }));
}

describe("a single migration on a dedicated link", () => {
  test.each<[string, number, number, number]>([
    ["rounds that shrink", 400, 100, 0.5],
    ["a working set that binds", 700, 10, 0.5],
    ["a pause that takes the first rest", 400, 100, 7],
    ["hardly any writing", 1, 20, 0.5],
    ["writing faster than the link, but little of it", 2000, 2.5, 0.5],
  ])("matches round-by-round pre-copy (%s)", (_, megabytes, workingSetPercent, target) => {
    const guest: Guest = {
      memory: 16 * GB,
      dirtyRate: megabytes * 1e6,
      workingSet: (workingSetPercent / 100) * 16 * GB,
      downtimeTarget: target,
    };
    const exact = preCopy(guest, GB, 6);
    expect(exact.converged).toBe(true);
    const [migrated] = drainHost(1, guest, { downtimeTarget: `${target}s`, overhead: "6s" });
    expect(migrated.start).toBe(3600);
    expect(migrated.duration).toBeCloseTo(exact.time, 6);
    expect(migrated.downtime).toBeCloseTo(exact.downtime, 6);
    expect(migrated.rounds).toBe(exact.rounds);
    expect(migrated.bytes / exact.bytes).toBeCloseTo(1, 9);
    expect(migrated.outcome).toBe(MIGRATION_COMPLETED);
  });

  test("is aborted if the guest dirties memory faster than the link can copy it", () => {
    const guest = { memory: 16 * GB, dirtyRate: 1.5 * GB, workingSet: 8 * GB, downtimeTarget: 0.5 };
    expect(preCopy(guest, GB, 6).converged).toBe(false);
    const migrations = drainHost(1, guest, { overhead: "6s", whenNotConverging: "abort" });
    expect(migrations.length).toBeGreaterThan(1);
    expect(migrations.every(({ outcome }) => outcome === MIGRATION_NOT_CONVERGING)).toBe(true);
  });
});

describe("the migration of a guest that dirties memory quickly", () => {
  /** A guest that rewrites half of its 16 GB at 1.2 GB/s. `ALL` rewrites all of it. */
  const HALF: Guest = { memory: 16 * GB, dirtyRate: 1.2 * GB, workingSet: 8 * GB, downtimeTarget: 0.5 };
  const ALL: Guest = { ...HALF, workingSet: 16 * GB };

  const migrateGuest = (guest: Guest, policy: Policies["migration"]) =>
    drainHost(1, guest, { overhead: "6s", ...policy })[0];

  test.each<[string, Guest]>([
    ["all of its memory", ALL],
    ["half of it", HALF],
    ["five times as fast", { ...ALL, dirtyRate: 5 * GB }],
    ["so little that it is throttled once", { ...ALL, dirtyRate: 0.6 * GB }],
    ["so little that it is not throttled", { ...ALL, dirtyRate: 0.49 * GB }],
    ["so much that only the most helps", { ...HALF, dirtyRate: 40 * GB }],
  ])("matches auto-converge, which throttles by 20 % and then in steps of 10 % (writing %s)", (_, guest) => {
    const exact = throttledPreCopy(guest, GB, 6);
    const migrated = migrateGuest(guest, { whenNotConverging: "throttle" });
    expect(migrated.duration).toBeCloseTo(exact.time, 5);
    expect(migrated.downtime).toBeCloseTo(exact.downtime, 6);
    expect(migrated.rounds).toBe(exact.rounds);
    expect(migrated.bytes / exact.bytes).toBeCloseTo(1, 9);
    expect(migrated.outcome).toBe(MIGRATION_COMPLETED);
  });

  // Round 0 sends 16 GB in 16 s, and each later round sends 8 GB. A timeout of 12 s falls in round 0, and one
  // of 30 s in round 2.
  test.each([30, 12, 16.5, 400])("times out %d s after the first byte", (timeout) => {
    const migrated = migrateGuest(HALF, {
      whenNotConverging: "go-on",
      timeoutPerByte: `${timeout / 16}s/GB`,
    });
    expect(migrated.outcome).toBe(MIGRATION_TIMED_OUT);
    expect(migrated.duration).toBeCloseTo(6 + timeout, 6);
    expect(migrated.downtime).toBe(0);
    expect(migrated.bytes).toBeCloseTo(timeout * GB, 0);
    expect(migrated.rounds).toBe(roundsUnconverged(HALF, GB, timeout));
  });

  test("times out as for `timeoutLeastMemory` if the guest has less memory than that", () => {
    const migrated = migrateGuest(HALF, {
      whenNotConverging: "go-on",
      timeoutPerByte: "2s/GB",
      timeoutLeastMemory: "40GB",
    });
    expect(migrated.duration).toBeCloseTo(6 + 80, 6);
  });

  test.each([30, 12, 16.5, 400])(
    "pauses the guest after a timeout of %d s until all memory is sent",
    (timeout) => {
      const left = sentInForcedPause(HALF, GB, timeout);
      const timeoutPerByte = `${timeout / 16}s/GB`;
      const migrated = migrateGuest(HALF, {
        whenNotConverging: "go-on",
        timeoutPerByte,
        timeoutAction: "pause",
      });
      expect(migrated.outcome).toBe(MIGRATION_COMPLETED);
      expect(migrated.downtime).toBeCloseTo(left / GB, 6);
      expect(migrated.duration).toBeCloseTo(6 + timeout + left / GB, 6);
      expect(migrated.bytes / (timeout * GB + left)).toBeCloseTo(1, 9);
      expect(migrated.rounds).toBe(roundsUnconverged(HALF, GB, timeout));
    },
  );

  test.each([30, 12, 16.5, 400])(
    "switches to post-copy after a timeout of %d s and fetches the remaining memory",
    (timeout) => {
      const left = leftUnconverged(HALF, GB, timeout);
      const timeoutPerByte = `${timeout / 16}s/GB`;
      const migrated = migrateGuest(HALF, {
        whenNotConverging: "go-on",
        timeoutPerByte,
        timeoutAction: "post-copy",
      });
      expect(migrated.outcome).toBe(MIGRATION_COMPLETED);
      expect(migrated.downtime).toBeCloseTo(0.5, 6);
      expect(migrated.duration).toBeCloseTo(6 + timeout + 0.5 + left / GB, 6);
      expect(migrated.bytes / (timeout * GB + left)).toBeCloseTo(1, 9);
      expect(migrated.rounds).toBe(roundsUnconverged(HALF, GB, timeout));
    },
  );

  test("times out in the middle of a round even if it would have converged", () => {
    // The first rounds send 16 GB in 16 s and 8 GB in 8 s. Two seconds into the round of 4 GB, 2 GB are
    // unsent and 1 GB is newly dirty.
    const guest: Guest = { ...ALL, dirtyRate: 0.5 * GB };
    const paused = migrateGuest(guest, { timeoutPerByte: "1.625s/GB", timeoutAction: "pause" });
    expect(paused).toMatchObject({ rounds: 3, outcome: MIGRATION_COMPLETED });
    expect(paused.downtime).toBeCloseTo(3, 6);
    expect(paused.duration).toBeCloseTo(6 + 26 + 3, 6);
  });
});

describe("when migrations share the link of their source host", () => {
  const QUIET = { dirtyRate: 0, workingSet: 0 };

  test("two idle guests that move at once take twice as long", () => {
    const migrations = drainHost(2, QUIET, {});
    expect(migrations).toHaveLength(2);
    for (const { duration } of migrations) expect(duration).toBeCloseTo(32, 6);
  });

  test("the first migration has the whole link until the second begins", () => {
    const overhead = { empirical: ["0s", "5s"] };
    const { first, second } = twoQuietMigrations(16 * GB, GB, 5);
    const pairs = new Set<string>();
    for (let replication = 0; replication < 12; replication++) {
      const migrations = drainHost(2, QUIET, { overhead }, `pair ${replication}`);
      const rounded = migrations.map(({ duration }) => Math.round(duration * 1e6) / 1e6);
      pairs.add(rounded.toSorted((a, b) => a - b).join(" "));
    }
    expect([...pairs].sort()).toEqual([`${first} ${second}`, "32 32", "37 37"].sort());
  });

  test("four guests that write memory match a fluid model that is integrated step by step", () => {
    const guest = { memory: 16 * GB, dirtyRate: 5e7, workingSet: 16 * GB, downtimeTarget: 0.5 };
    const migrations = drainHost(4, guest, { streamBandwidth: "400MB/s" });
    const identical = new Array(4).fill({ guest, start: 0 });
    const exact = migrateSharing(identical, GB, 0.4 * GB, 0.001, 200);
    expect(migrations).toHaveLength(4);
    migrations.forEach(({ duration, downtime, rounds }, i) => {
      expect(duration).toBeCloseTo(exact[i].end, 1);
      expect(downtime).toBeCloseTo(exact[i].downtime, 1);
      expect(rounds).toBe(exact[i].rounds);
    });
  });

  test("a limit of one migration per host gives each the link for 16 s in turn", () => {
    const migrations = drainHost(3, QUIET, { overhead: "4s", perHost: 1 });
    expect(migrations.map(({ start }) => Math.round(start - 3600))).toEqual([0, 20, 40]);
    for (const { duration } of migrations) expect(duration).toBeCloseTo(20, 6);
  });
});

describe("with identical busy instances all on one of four hosts, rebalancing", () => {
  const HOSTS = 4;

  /** Returns a scenario whose busy instances all start on the first host. */
  function lopsided(busy: number, demand: number, threshold: number): string {
    return `
horizon: 3h
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: {drs: {threshold: ${threshold}}}
    hosts: {host: {count: ${HOSTS}, cpu: 16, memory: 256GB, network: 25Gbps, failures: none}}
    instances: {busy: {count: ${busy}, cpu: 2, memory: 4GB, demand: ${demand}%, in: {host-01: ${busy}}}}
`;
  }

  test.each([
    { busy: 6, demand: 100, threshold: 3 },
    { busy: 6, demand: 50, threshold: 3 },
    { busy: 7, demand: 100, threshold: 3 },
    { busy: 8, demand: 100, threshold: 5 },
    { busy: 4, demand: 30, threshold: 2 },
  ])(
    "makes the fewest moves that balance $busy instances of $demand % demand at threshold $threshold",
    ({ busy, demand, threshold }) => {
      const { activity } = simulate(lopsided(busy, demand, threshold), 1, { checked: true });
      expect(activity.rebalancing_moves[0]).toBe(
        drsMovesFromOneHost(busy, HOSTS, (2 * demand) / 16, threshold),
      );
    },
  );

  test("moves nothing at threshold 1, or if the stability period is too short for a move to pay off", () => {
    expect(simulate(lopsided(6, 100, 1), 1).activity.migrations[0]).toBe(0);
    const policies = { rebalancing: { stability: "1s" } };
    expect(simulate(lopsided(6, 100, 3), 1, { policies }).activity.migrations[0]).toBe(0);
  });
});
