/** Delivers the events of events.ts to the listeners that handle them. */

import { EVENT_NAMES, type EventName, Events } from "./events.ts";

/**
 * The base class of listeners. A listener handles an event by overriding the method of that name. The
 * compiler requires `override` on each handler, and therefore rejects a handler whose event was renamed or
 * removed.
 */
export abstract class Listener extends Events {}

/**
 * Event handlers written as an object literal. TypeScript rejects unknown keys in a literal, which catches
 * misspelled event names. Class instances get no such check, so classes must extend `Listener` instead. The
 * index signature keeps class instances out of this type, because only object literals satisfy it implicitly.
 */
export type EventHandlers = Partial<Events> & { readonly [key: symbol]: never };

/** Anything that `connectListeners` can deliver events to. */
export type EventSubscriber = Listener | EventHandlers;

/** Whether `new Function` may be used. Outside Node, a content security policy commonly forbids it. */
const CAN_GENERATE_CODE = "process" in globalThis;

/** Returns whether `subscriber` has a handler for the event `name`, other than the inherited empty method. */
export function hasHandlerFor(subscriber: EventSubscriber, name: EventName): boolean {
  return subscriber[name] !== undefined && subscriber[name] !== Events.prototype[name];
}

/**
 * Returns the listeners that handle each event, in order. It reads the few properties that each listener
 * defines, because looking up every event in every listener would slow the creation of a simulation.
 */
function subscribersByEvent(listeners: readonly EventSubscriber[]): Map<EventName, EventSubscriber[]> {
  const byEvent = new Map(EVENT_NAMES.map((name) => [name, [] as EventSubscriber[]]));
  for (const listener of listeners) {
    for (const name of definedProperties(listener) as Set<EventName>) {
      const subscribers = byEvent.get(name);
      if (subscribers !== undefined && hasHandlerFor(listener, name)) subscribers.push(listener);
    }
  }
  return byEvent;
}

/** Returns the property names of `listener`, except those that it inherits from `Events` or `Object`. */
function definedProperties(listener: EventSubscriber): Set<string> {
  const names = new Set<string>();
  let owner: object | null = listener;
  while (owner !== null && owner !== Events.prototype && owner !== Object.prototype) {
    for (const name of Object.getOwnPropertyNames(owner)) names.add(name);
    owner = Object.getPrototypeOf(owner);
  }
  return names;
}

/** Makes each method of `events` call, in order, the `listeners` that handle that event. */
export function connectListeners(events: Events, listeners: readonly EventSubscriber[]): void {
  for (const [name, subscribers] of subscribersByEvent(listeners)) {
    const value = (CAN_GENERATE_CODE ? generatedDispatcher : loopingDispatcher)(name, subscribers);
    // Use `defineProperty`, because adding a property for every event by plain assignment would make V8 store
    // the object as a slow hash table.
    Object.defineProperty(events, name, { value, writable: true, enumerable: true, configurable: true });
  }
}

type DispatcherFactory = (...subscribers: EventSubscriber[]) => unknown;

/**
 * Caches the generated factories by event and number of listeners. Simulations that share a factory also
 * share its optimized code. That matters when each parameter sample has a separate simulation.
 */
const factories = new Map<string, DispatcherFactory>();

/**
 * Generates a dispatcher for the event `name` with one call site per listener, which the JavaScript engine
 * can inline. Without this, the machine-repair benchmark is a fifth slower.
 */
function generatedDispatcher(name: EventName, subscribers: readonly EventSubscriber[]): unknown {
  const key = `${name} ${subscribers.length}`;
  const factory = factories.get(key) ?? generateFactory(name, subscribers.length);
  factories.set(key, factory);
  return factory(...subscribers);
}

function generateFactory(name: EventName, listenerCount: number): DispatcherFactory {
  const details = Array.from({ length: Events.prototype[name].length }, (_, index) => `detail${index}`).join(
    ", ",
  );
  const parameters = Array.from({ length: listenerCount }, (_, index) => `listener${index}`);
  const calls = parameters.map((listener) => `${listener}.${name}(${details});`).join(" ");
  const source = `return (${details}) => { ${calls} };`;
  return new Function(...parameters, source) as DispatcherFactory;
}

/**
 * Returns a dispatcher for the event `name` that loops over the listeners, for use where code cannot be
 * generated.
 */
function loopingDispatcher(name: EventName, subscribers: readonly EventSubscriber[]): unknown {
  const methods = subscribers.map((listener) => listener[name] as (...details: unknown[]) => void);
  return (...details: unknown[]) => {
    for (let i = 0; i < methods.length; i++) methods[i].apply(subscribers[i], details);
  };
}
