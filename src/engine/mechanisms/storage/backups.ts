/**
 * Delays a restore from backup until at least one of the failure domains that hold backups is working. If the
 * model has no such domains, a backup is always available.
 */
import type { MechanismContext } from "../context.ts";

/** The delay before a restore that found no working backup is retried, in seconds. */
const RETRY_DELAY = 3600;

/**
 * Returns whether a restore from backup can proceed, which requires at least one backup system to be up. If
 * none is, emits `backupUnavailable` and reschedules the restore's `timer` to try again later.
 */
export function canRestoreElseReschedule(
  { engine, state, events }: MechanismContext,
  timer: number,
): boolean {
  if (state.backups[0] > 0) return true;
  events.backupUnavailable();
  engine.queue.schedule(timer, engine.queue.now + RETRY_DELAY);
  return false;
}
