import { expect, test } from "vitest";
import { HOST, OTHER, CAPACITY, Shortages } from "../../../../../src/engine/mechanisms/recovery/shortages.ts";
import { TinySimulation, tinyModel } from "../tiny-model.ts";

/** Instances 0 and 1 are of one kind, 2 of another; all three stayed in the queue at its last visit, and the next has begun. */
function visitedAgain(lacks: readonly number[]) {
  const groups = [{ count: 1 }, { count: 1 }, { count: 1, reservedMemory: 3 }];
  const simulation = new TinySimulation(tinyModel({ hosts: [{}], groups }));
  const shortages = new Shortages(simulation.context);
  simulation.seal([]);
  shortages.begin(0);
  for (const [instance, lack] of lacks.entries()) shortages.stays(instance, lack);
  shortages.begin(0);
  return shortages;
}

test("what one finds lacking all of its kind do, until somebody starts", () => {
  const shortages = visitedAgain([CAPACITY, CAPACITY, CAPACITY]);
  shortages.foundNone(0, CAPACITY);
  expect([shortages.knownOf(1), shortages.knownOf(2)]).toEqual([CAPACITY, OTHER]);
  shortages.left();
  expect(shortages.knownOf(1)).toBe(OTHER);
});

test.each([
  ["all are stranded, and stay so", [CAPACITY, CAPACITY, CAPACITY], CAPACITY, true],
  ["all hosts are busy", [CAPACITY, HOST, HOST], HOST, true],
  ["one is yet to be found stranded", [CAPACITY, HOST, CAPACITY], CAPACITY, false],
  ["one lacked something else", [CAPACITY, OTHER, CAPACITY], CAPACITY, false],
])("a visit ends when each kind has been tried, unless more could come of it: %s", (_, before, now, ends) => {
  const shortages = visitedAgain(before);
  shortages.foundNone(0, now);
  expect(shortages.isRestInVain(false)).toBe(false);
  shortages.foundNone(2, now);
  expect(shortages.isRestInVain(false)).toBe(ends);
});
