import * as fc from "fast-check";
import { expect, test } from "vitest";
import { argsortInto, sortRange } from "../../../src/kernel/sort-positions.ts";
import { ciTest } from "../../support/cases.ts";

ciTest("positions are sorted by ascending value, with ties in their original order", async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom(0, 0.1, 0.11, 0.12, 1, 2, 9, Infinity), { maxLength: 40 }),
      (values) => {
        const order = new Int32Array(values.length);
        argsortInto(order, Float64Array.from(values), new Int32Array(values.length + 2));
        const expected = values
          .map((_, position) => position)
          .toSorted((a, b) => values[a] - values[b] || a - b);
        expect([...order]).toEqual(expected);
      },
    ),
    { seed: 1 },
  );
});

test.each([0, 1, 2, 16, 17, 40])(
  "a range of %i entries is sorted, and the others stay in place",
  (length) => {
    const range = Array.from({ length }, (_, i) => (11 * i + 30) % 41);
    const order = Int32Array.of(-1, ...range, 99);
    sortRange(order, 1, 1 + length, (a, b) => b - a);
    expect([...order]).toEqual([-1, ...range.toSorted((a, b) => b - a), 99]);
  },
);
