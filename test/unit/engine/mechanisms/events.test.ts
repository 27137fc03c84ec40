/** Who hears of an event, in which order, and of what. */
import { expect, test } from "vitest";
import { connect, EVENT_NAMES, Events } from "../../../../src/engine/mechanisms/events.ts";

function connected(...listeners: Partial<Events>[]): Events {
  const events = new Events();
  connect(events, listeners);
  return events;
}

test("an event is told to those who listen to it, in their order, with all its details", () => {
  const told: unknown[][] = [];
  const events = connected(
    { hostLost: (host) => told.push(["first", host]) },
    { hostReturned: (host) => told.push(["other", host]) },
    { hostLost: () => told.push(["second"]), instanceMoved: (...details) => told.push(details) },
    { instanceMoved: (instance, source, downtime) => told.push([instance, source, downtime]) },
  );
  events.hostLost(7);
  expect(told.splice(0)).toEqual([["first", 7], ["second"]]);
  events.instanceMoved(1, 2, 0.5);
  expect(told).toEqual([
    [1, 2, 0.5],
    [1, 2, 0.5],
  ]);
});

test("a listener is told as the object it is", () => {
  class Counter implements Partial<Events> {
    #lost = 0;
    hostLost(): void {
      this.#lost++;
    }
    get lost(): number {
      return this.#lost;
    }
  }
  const counter = new Counter();
  const { hostLost } = connected(counter);
  hostLost(0);
  hostLost(1);
  expect(counter.lost).toBe(2);
});

test("what nobody listens to can happen all the same", () => {
  const events = connected();
  for (const name of EVENT_NAMES) expect(Reflect.apply(events[name], events, [0, 0, 0])).toBeUndefined();
});
