/** The dispatcher tells a listener's handlers from the empty methods that it inherits. */
import { expect, test } from "vitest";
import { hasHandlerFor, Listener } from "../../../../src/engine/mechanisms/dispatcher.ts";
import { EVENT_NAMES } from "../../../../src/engine/mechanisms/events.ts";

test("a listener handles only the events that it overrides, by method or by property", () => {
  class HostListener extends Listener {
    override hostLost(): void {}
    override readonly hostReturned = (): void => {};
  }
  const listener = new HostListener();
  expect(EVENT_NAMES.filter((name) => hasHandlerFor(listener, name))).toEqual(["hostLost", "hostReturned"]);
});
