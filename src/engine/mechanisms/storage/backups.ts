/**
 * Delays a restore from backup until at least one of the failure domains that hold backups is working. If the
 * model has no such domains, a backup is always available.
 */
import type { Context } from "../context.ts";

/** The delay before a restore that found no working backup is retried, in seconds. */
const RETRY_DELAY = 3600;

/**
 * Returns whether a working backup exists for the restore whose `timer` has just fired. If not, emits
 * `backupUnavailable` and reschedules the timer for a retry.
 */
export function tryRestore({ engine, state, events }: Context, timer: number): boolean {
  if (state.backups[0] > 0) return true;
  events.backupUnavailable();
  engine.queue.schedule(timer, engine.queue.now + RETRY_DELAY);
  return false;
}
