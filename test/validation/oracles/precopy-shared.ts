/**
 * A fluid model of migrations that share a link, integrated in small time steps. Each active migration gets
 * an equal share of the link, up to the limit of one stream, and the shares change whenever a migration
 * begins or ends. Rounds are as in precopy.ts, but without overhead. Whether the remainder fits the downtime
 * target depends on the migration's bandwidth at the end of the round.
 *
 * Times are accurate to about one step per round and migration.
 */
import type { Guest } from "./precopy.ts";

export interface SharedMigration {
  readonly guest: Guest;
  /** The time at which the migration starts to send, in seconds. */
  readonly start: number;
}

export interface SharedOutcome {
  /**
   * The time at which the guest runs on the target, in seconds, or NaN if that is not within the time limit.
   */
  readonly end: number;
  readonly rounds: number;
  readonly bytes: number;
  readonly downtime: number;
}

interface Sending {
  phase: "waiting" | "running" | "stopped" | "done";
  left: number;
  dirty: number;
  rounds: number;
  bytes: number;
  downtime: number;
  end: number;
}

/**
 * Integrates until all migrations are done or `limit` seconds have passed. `link` and `stream` are in bytes
 * per second, and `step` is in seconds.
 */
export function migrateSharing(
  migrations: readonly SharedMigration[],
  link: number,
  stream: number,
  step: number,
  limit: number,
): SharedOutcome[] {
  const states = migrations.map(({ guest }) => waiting(guest));
  const steps = Math.ceil(limit / step);
  for (let n = 0; n < steps && states.some((s) => s.phase !== "done"); n++) {
    const now = n * step;
    states.forEach((s, i) => {
      if (s.phase === "waiting" && now >= migrations[i].start - step / 2) s.phase = "running";
    });
    const sending = states.filter((s) => s.phase === "running" || s.phase === "stopped").length;
    const bandwidth = Math.min(stream, link / Math.max(1, sending));
    states.forEach((s, i) => {
      advance(s, migrations[i].guest, bandwidth, step, now);
    });
  }
  return states.map(({ end, rounds, bytes, downtime }) => ({ end, rounds, bytes, downtime }));
}

/**
 * Returns the state of a migration that has not started. All memory counts as dirty and the round counter is
 * -1, so that the first round is round 0.
 */
function waiting(guest: Guest): Sending {
  return {
    phase: "waiting",
    left: 0,
    dirty: guest.memory,
    rounds: -1,
    bytes: 0,
    downtime: 0,
    end: Number.NaN,
  };
}

/** Advances one migration by one time step at the given bandwidth. */
function advance(s: Sending, guest: Guest, bandwidth: number, step: number, now: number): void {
  if (s.left === 0 && s.phase === "running") nextRound(s, bandwidth * guest.downtimeTarget);
  if (s.left === 0 && s.phase === "stopped") {
    s.phase = "done";
    s.end = now;
  }
  if (s.phase === "waiting" || s.phase === "done") return;
  const sent = Math.min(s.left, bandwidth * step);
  s.left -= sent;
  s.bytes += sent;
  if (s.phase === "stopped") s.downtime += sent / bandwidth;
  else s.dirty = Math.min(s.dirty + guest.dirtyRate * step, guest.workingSet, guest.memory);
}

/**
 * Starts the next round, which sends the memory dirtied during the last. Stops the guest if that is at most
 * `fits` bytes.
 */
function nextRound(s: Sending, fits: number): void {
  s.rounds += 1;
  s.left = s.dirty;
  s.dirty = 0;
  if (s.left <= fits) s.phase = "stopped";
}

/**
 * Returns the end times of two migrations of idle guests with M = `memory` bytes each on a link of bandwidth
 * B, if the second starts s = `later` after the first and s < M/B. The first has the whole link until s and
 * then half of it, so it ends at s + 2 (M - B s)/B = 2 M/B - s. The link is never idle, so the second ends at
 * 2 M/B.
 */
export function twoQuietMigrations(
  memory: number,
  link: number,
  later: number,
): { first: number; second: number } {
  return { first: (2 * memory) / link - later, second: (2 * memory) / link };
}
