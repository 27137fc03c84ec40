/** The discrete-event loop, which repeatedly pops the next timer from the queue and calls its handler. */

import type { EventQueue } from "./event-queue.ts";
import { NONE } from "./none.ts";
import { checkEventBudget, eventsBetweenRunawayChecks } from "./runaway.ts";
import type { TimerHandler } from "./timers.ts";

/**
 * Optional callbacks of the event loop. If none is given, the loop runs a faster variant that has no callback
 * checks.
 */
export interface LoopHooks {
  /** Called after each event has been handled, for tracing and for invariant checks in tests. */
  afterEvent?(timer: number): void;
  /** Called after each event. If it returns true, the loop ends and the clock stays at that event. */
  isStopped?(): boolean;
}

/**
 * Fires all timers that are due at or before `horizon`, and returns the number of events. Simultaneous events
 * fire in the order in which they were scheduled. Afterward, `queue.now` equals `horizon` and there is no
 * current incident. With an infinite horizon, the loop runs until nothing is pending and the clock stays at
 * the last event.
 *
 * Throws a RangeError if `horizon` is NaN or before `queue.now`, and `RunawaySimulationError` if the
 * simulation advances too slowly to reach it.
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
  const maxEvents = eventsBetweenRunawayChecks(kinds.length);
  let events = 0;
  for (let checks = 1; ; checks++) {
    const before = queue.now;
    const fired =
      hooks === undefined
        ? fire(queue, horizon, handlers, kinds, subjects, maxEvents)
        : fireWithHooks(queue, horizon, handlers, kinds, subjects, maxEvents, hooks);
    events += fired;
    if (fired < maxEvents || hooks?.isStopped?.() === true) break;
    checkEventBudget({
      events,
      checks,
      sinceLastCheck: queue.now - before,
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
  maxEvents: number,
): number {
  let events = 0;
  for (let timer = queue.popUntil(horizon); timer >= 0; timer = queue.popUntil(horizon)) {
    handlers[kinds[timer]](subjects[timer]);
    if (++events === maxEvents) break;
  }
  return events;
}

function fireWithHooks(
  queue: EventQueue,
  horizon: number,
  handlers: readonly TimerHandler[],
  kinds: Uint8Array,
  subjects: Int32Array,
  maxEvents: number,
  hooks: LoopHooks,
): number {
  let events = 0;
  for (let timer = queue.popUntil(horizon); timer >= 0; timer = queue.popUntil(horizon)) {
    handlers[kinds[timer]](subjects[timer]);
    hooks.afterEvent?.(timer);
    if (++events === maxEvents || hooks.isStopped?.() === true) break;
  }
  return events;
}
