/** Makes a restore depend on a working backup domain, if the model has any backup domains. */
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
