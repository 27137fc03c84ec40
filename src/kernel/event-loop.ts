/** The loop that turns a queue of timers into a history: pop, call the handler, repeat. */

import type { EventQueue } from "./event-queue.ts";
import { NONE } from "./none.ts";
import { checkPace, eventsBetweenLooks } from "./runaway.ts";
import type { TimerHandler } from "./timers.ts";

/** Optional observers of the loop; without them the loop pays nothing for them. */
export interface LoopHooks {
  /** Called after each event has been handled (invariant checks in tests, tracing). */
  afterEvent?(timer: number): void;
  /** Asked after each event; the loop ends where it says yes, and `now` stays there. */
  isStopped?(): boolean;
}

/**
 * Fires all timers due at or before the horizon (same unit as the queue's times) in the order (time, order of
 * scheduling); an event at exactly the horizon happens. Returns the number of events. Afterwards `queue.now` is the
 * horizon and there is no current incident. With an infinite horizon it runs until nothing is pending and `now` stays
 * at the last event. RangeError when the horizon is NaN or lies before `queue.now`; Runaway when it would never be reached.
 */
export function runUntil(
  queue: EventQueue,
  horizon: number,
  handlers: readonly TimerHandler[],
  kinds: Uint8Array,
  subjects: Int32Array,
  hooks?: LoopHooks,
): number {
  if (!(horizon >= queue.now)) throw new RangeError(`horizon ${horizon} is before now, ${queue.now}`);
  const from = queue.now;
  const most = eventsBetweenLooks(kinds.length);
  let events = 0;
  for (let looks = 1; ; looks++) {
    const before = queue.now;
    const fired =
      hooks === undefined
        ? fire(queue, horizon, handlers, kinds, subjects, most)
        : fireWatched(queue, horizon, handlers, kinds, subjects, most, hooks);
    events += fired;
    if (fired < most || hooks?.isStopped?.() === true) break;
    checkPace({
      events,
      looks,
      lately: queue.now - before,
      passed: queue.now - from,
      length: horizon - from,
    });
  }
  if (horizon !== Infinity && hooks?.isStopped?.() !== true) queue.advanceTo(horizon);
  queue.incident = NONE;
  return events;
}

function fire(
  queue: EventQueue,
  horizon: number,
  handlers: readonly TimerHandler[],
  kinds: Uint8Array,
  subjects: Int32Array,
  most: number,
): number {
  let events = 0;
  for (let timer = queue.popUntil(horizon); timer >= 0; timer = queue.popUntil(horizon)) {
    handlers[kinds[timer]](subjects[timer]);
    if (++events === most) break;
  }
  return events;
}

function fireWatched(
  queue: EventQueue,
  horizon: number,
  handlers: readonly TimerHandler[],
  kinds: Uint8Array,
  subjects: Int32Array,
  most: number,
  hooks: LoopHooks,
): number {
  let events = 0;
  for (let timer = queue.popUntil(horizon); timer >= 0; timer = queue.popUntil(horizon)) {
    handlers[kinds[timer]](subjects[timer]);
    hooks.afterEvent?.(timer);
    if (++events === most || hooks.isStopped?.() === true) break;
  }
  return events;
}
