import fc from "fast-check";
import { expect, test } from "vitest";
import { Tallies } from "../../../src/engine/state/tallies.ts";
import { StateArrays } from "../../../src/kernel/arrays.ts";

test("the fewest and the most are those of the places that are open, however things move", () => {
  const move = fc.tuple(fc.nat(5), fc.integer({ min: -1, max: 3 }));
  fc.assert(
    fc.property(fc.array(move, { minLength: 30 }), (moves) => {
      const size = { places: 4, things: 6 };
      const tallies = new Tallies(new StateArrays(), [size, size]);
      const at = new Array<number>(6).fill(-1);
      const open = new Set([0]);
      for (const [thing, to] of moves) {
        if (to >= 0) open.add(to);
        for (const place of open) tallies.open(1, place);
        tallies.move(1, at[thing], to);
        at[thing] = to;
        const counts = [...open].map((place) => at.filter((one) => one === place).length);
        expect([tallies.fewest[1], tallies.most[1]]).toEqual([Math.min(...counts), Math.max(...counts)]);
      }
    }),
    { seed: 1, numRuns: 40 },
  );
});
