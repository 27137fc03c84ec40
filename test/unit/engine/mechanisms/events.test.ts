/** Tests which listeners receive an event, in which order and with which arguments. */
import { expect, test } from "vitest";
import {
  connectListeners,
  type EventSubscriber,
  Listener,
} from "../../../../src/engine/mechanisms/dispatcher.ts";
import { EVENT_NAMES, Events } from "../../../../src/engine/mechanisms/events.ts";

function connected(...listeners: EventSubscriber[]): Events {
  const events = new Events();
  connectListeners(events, listeners);
  return events;
}

test("an event reaches its listeners in registration order, with all its arguments", () => {
  const received: unknown[][] = [];
  const events = connected(
    { hostLost: (host) => received.push(["first", host]) },
    { hostReturned: (host) => received.push(["other", host]) },
    { hostLost: () => received.push(["second"]), instanceMoved: (...details) => received.push(details) },
    { instanceMoved: (instance, source, downtime) => received.push([instance, source, downtime]) },
  );
  events.hostLost(7);
  expect(received.splice(0)).toEqual([["first", 7], ["second"]]);
  events.instanceMoved(1, 2, 0.5);
  expect(received).toEqual([
    [1, 2, 0.5],
    [1, 2, 0.5],
  ]);
});

test("a listener's method is called with the listener as `this`", () => {
  class Counter extends Listener {
    #lost = 0;
    override hostLost(): void {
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

test("a listener gets each event once, whether its class defines, inherits or overrides the handler", () => {
  const received: string[] = [];
  class Parent extends Listener {
    override hostLost(): void {
      received.push("overridden");
    }
    override hostReturned(): void {
      received.push("inherited");
    }
  }
  class Child extends Parent {
    override hostLost(): void {
      received.push("own");
    }
  }
  const events = connected(new Child(), { hostLost: undefined });
  events.hostLost(0);
  events.hostReturned(0);
  expect(received).toEqual(["own", "inherited"]);
});

test("an event without listeners does nothing", () => {
  const events = connected();
  for (const name of EVENT_NAMES) expect(Reflect.apply(events[name], events, [0, 0, 0])).toBeUndefined();
});
