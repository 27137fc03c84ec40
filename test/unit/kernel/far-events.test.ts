/**
 * Tests event queues so large that distant events are stored separately. Events must still come in sorted
 * order.
 */
import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { StateArrays } from "../../../src/kernel/arrays.ts";
import { EventQueue } from "../../../src/kernel/event-queue.ts";
import { ciTest } from "../../support/cases.ts";

const TIMERS = 60_000;

/** Pops everything and returns the timers in order. */
function drain(queue: EventQueue): number[] {
  const popped: number[] = [];
  for (let timer = queue.pop(); timer >= 0; timer = queue.pop()) popped.push(timer);
  return popped;
}

/** Returns the timers of `reference` sorted by time, and then by order of scheduling. */
function sorted(reference: ReadonlyMap<number, readonly [time: number, order: number]>): number[] {
  return [...reference]
    .sort(([, [timeA, orderA]], [, [timeB, orderB]]) => timeA - timeB || orderA - orderB)
    .map(([timer]) => timer);
}

describe("a queue of sixty thousand events", () => {
  ciTest("pops them in sorted order despite ties, moves and cancellations", () => {
    const random = seedrandom.tychei("far events");
    const queue = new EventQueue(new StateArrays(), TIMERS);
    const reference = new Map<number, [number, number]>();
    for (let order = 0; order < 4 * TIMERS; order++) {
      const timer = Math.floor(random.double() * TIMERS);
      if (random.double() < 0.2) {
        queue.cancel(timer);
        reference.delete(timer);
        continue;
      }
      // Half of the times are integers, so many of them are equal.
      const time = random.double() < 0.5 ? Math.floor(random.double() * 50) : random.double() * 50;
      queue.schedule(timer, time);
      reference.set(timer, [time, order]);
    }
    expect(queue.pendingCount).toBe(reference.size);
    expect(drain(queue)).toEqual(sorted(reference));
  });

  test("pops them in the order of scheduling if all have the same time", () => {
    const queue = new EventQueue(new StateArrays(), TIMERS);
    for (let timer = TIMERS - 1; timer >= 0; timer--) queue.schedule(timer, 1);
    expect(drain(queue)).toEqual(Array.from({ length: TIMERS }, (_, i) => TIMERS - 1 - i));
  });

  test("keeps simultaneous events in order while more are scheduled for the same time", () => {
    const random = seedrandom.tychei("far ties");
    const queue = new EventQueue(new StateArrays(), TIMERS);
    // The reference lists the timers of each integer time in the order of scheduling.
    const due: number[][] = Array.from({ length: 1_000 }, () => []);
    const schedule = (timer: number, time: number) => {
      queue.schedule(timer, time);
      due[time].push(timer);
    };
    for (let timer = 0; timer < TIMERS; timer++) schedule(timer, Math.floor(random.double() * 40));
    let now = 0;
    let taken = 0;
    for (let hold = 0; hold < 300_000; hold++) {
      while (taken === due[now].length) {
        now++;
        taken = 0;
      }
      const timer = queue.pop();
      if (timer !== due[now][taken++])
        expect([hold, timer, queue.now]).toEqual([hold, due[now][taken - 1], now]);
      schedule(timer, now + 1 + Math.floor(random.double() * 40));
    }
    expect(queue.now).toBe(now);
  });

  test("continues identically from a snapshot, and never goes back in time", () => {
    const random = seedrandom.tychei("far snapshot");
    const arrays = new StateArrays();
    const queue = new EventQueue(arrays, TIMERS);
    for (let timer = 0; timer < TIMERS; timer++) queue.schedule(timer, -Math.log(random.double()));
    let backwards = 0;
    const hold = (times: number) =>
      Array.from({ length: times }, (_, i) => {
        const before = queue.now;
        const timer = queue.pop();
        if (queue.now < before) backwards++;
        queue.schedule(timer, queue.now + ((timer * 31 + i) % 97) / 97);
        return timer;
      });
    hold(30_000);
    const snapshot = arrays.snapshot();
    const first = hold(100_000);
    arrays.restore(snapshot);
    expect(hold(100_000)).toEqual(first);
    expect(backwards).toBe(0);
    expect(queue.pendingCount).toBe(TIMERS);
  });
});
