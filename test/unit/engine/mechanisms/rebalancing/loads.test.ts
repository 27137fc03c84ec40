import fc from "fast-check";
import { expect, test } from "vitest";
import { ABSENT, Loads } from "../../../../../src/engine/mechanisms/rebalancing/loads.ts";
import { StateArrays } from "../../../../../src/kernel/arrays.ts";
import { imbalance } from "../../../../validation/oracles/balancing.ts";

const load = fc.nat(40).map((twentieths) => twentieths / 20);
const hosts = (minLength: number) => fc.array(fc.tuple(fc.constantFrom(8, 32, 128), load), { minLength });

function loadsOf(all: readonly (readonly [cores: number, load: number])[]): Loads {
  const loads = new Loads(
    new StateArrays(),
    all.map(([cores]) => cores),
  );
  for (const [position, [, own]] of all.entries()) loads.set(position, own);
  return loads;
}

test("order and deviation are kept while hosts change, leave and come back", () => {
  const change = fc.tuple(fc.nat(119), fc.oneof(load, fc.constant(ABSENT)));
  fc.assert(
    fc.property(hosts(120), fc.array(change, { minLength: 30 }), (all, changes) => {
      const loads = loadsOf(all);
      const values = all.map(([, own]) => own);
      loads.order();
      for (const [position, value] of changes) {
        loads.set(position, value);
        values[position] = value;
      }
      expect([...loads.order()]).toEqual([...values.keys()].sort((a, b) => values[a] - values[b] || a - b));
      expect(loads.standardDeviation).toBeCloseTo(imbalance(values.filter((one) => one !== ABSENT)), 9);
    }),
    { seed: 1, numRuns: 20 },
  );
});

test("a move changes the spread as foretold, and by no less than is said of a host loaded less", () => {
  const spread = (values: number[]) => values.length * imbalance(values) ** 2;
  fc.assert(
    fc.property(hosts(3), fc.nat(16), (all, demand) => {
      const loads = loadsOf(all);
      const before = all.map(([, own]) => own);
      const after = all.map(([cores, own], i) => own + ([-demand, demand][i] ?? 0) / cores);
      const change = spread(after) - spread(before);
      expect(loads.changeOfSpread(0, 1, demand)).toBeCloseTo(change, 9);
      expect(loads.leastChangeOfSpread(0, before[2] < before[1] ? 2 : 1, demand)).toBeLessThan(change + 1e-9);
    }),
    { seed: 2 },
  );
});
