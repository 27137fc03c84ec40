import { expect, test } from "vitest";
import { Engine } from "../../../src/kernel/engine.ts";
import { runUntil } from "../../../src/kernel/event-loop.ts";

/**
 * Returns the number of events of a timer that reschedules itself after `pause(now)` until `horizon`, in
 * seconds.
 */
function eventsUntil(horizon: number, pause: (now: number) => number): number {
  const engine = new Engine();
  const { timers } = engine;
  const timer: number = timers.block(1, () =>
    engine.queue.schedule(timer, engine.queue.now + pause(engine.queue.now)),
  );
  engine.seal();
  engine.queue.schedule(timer, 1);
  return runUntil(engine.queue, horizon, timers.handlers, timers.kinds, timers.subjects);
}

test("millions of events are all counted", () => {
  expect(eventsUntil(3_500_000, () => 1)).toBe(3_500_000);
});

test("a burst of 1.5 million events at the start of a long replication is tolerated", () => {
  expect(eventsUntil(1e12, (now) => (now < 1_500_000 ? 1 : 1e12))).toBe(1_500_000);
});

test("an event rate that would reach billions of events is aborted after two million", () => {
  expect(() => eventsUntil(1e9, () => 1)).toThrow(
    "2 million events in the first 0.2 % of its simulated time",
  );
});

test("a clock that stops advancing is detected, even just before the horizon", () => {
  expect(() => eventsUntil(1000, (now) => (now < 999 ? 1 : 0))).toThrow(
    "stopped advancing after 2 million events",
  );
});
