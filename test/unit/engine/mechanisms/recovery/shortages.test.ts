import { expect, test } from "vitest";
import {
  RestartWaitCache,
  WAIT_REASON_UNKNOWN,
  WAITS_FOR_CAPACITY,
  WAITS_FOR_HOST,
} from "../../../../../src/engine/mechanisms/recovery/shortages.ts";
import { TinySimulation, tinyModel } from "../tiny-model.ts";

/**
 * Returns the shortages at the start of a second pass over the restart queue, after three instances stayed
 * queued with the given `shortfalls`. Instances 0 and 1 are of one kind, and instance 2 is of another.
 */
function visitedAgain(shortfalls: readonly number[]) {
  const groups = [{ count: 1 }, { count: 1 }, { count: 1, reservedMemory: 3 }];
  const simulation = new TinySimulation(tinyModel({ hosts: [{}], groups }));
  const shortages = new RestartWaitCache(simulation.context);
  simulation.seal([]);
  shortages.begin(0);
  for (const [instance, shortfall] of shortfalls.entries()) shortages.stays(instance, shortfall);
  shortages.begin(0);
  return shortages;
}

test("a shortage found for one instance applies to all of its kind, until an instance starts", () => {
  const shortages = visitedAgain([WAITS_FOR_CAPACITY, WAITS_FOR_CAPACITY, WAITS_FOR_CAPACITY]);
  shortages.foundNone(0, WAITS_FOR_CAPACITY);
  expect([shortages.cachedShortageOf(1), shortages.cachedShortageOf(2)]).toEqual([
    WAITS_FOR_CAPACITY,
    WAIT_REASON_UNKNOWN,
  ]);
  shortages.left();
  expect(shortages.cachedShortageOf(1)).toBe(WAIT_REASON_UNKNOWN);
});

test.each([
  [
    "all are stranded, and stay so",
    [WAITS_FOR_CAPACITY, WAITS_FOR_CAPACITY, WAITS_FOR_CAPACITY],
    WAITS_FOR_CAPACITY,
    true,
  ],
  ["all hosts are busy", [WAITS_FOR_CAPACITY, WAITS_FOR_HOST, WAITS_FOR_HOST], WAITS_FOR_HOST, true],
  [
    "one is yet to be found stranded",
    [WAITS_FOR_CAPACITY, WAITS_FOR_HOST, WAITS_FOR_CAPACITY],
    WAITS_FOR_CAPACITY,
    false,
  ],
  [
    "one lacked something else",
    [WAITS_FOR_CAPACITY, WAIT_REASON_UNKNOWN, WAITS_FOR_CAPACITY],
    WAITS_FOR_CAPACITY,
    false,
  ],
])(
  "a pass over the queue ends once each kind has been tried, unless more could change (%s)",
  (_, before, now, ends) => {
    const shortages = visitedAgain(before);
    shortages.foundNone(0, now);
    expect(shortages.canSkipRest(false)).toBe(false);
    shortages.foundNone(2, now);
    expect(shortages.canSkipRest(false)).toBe(ends);
  },
);
