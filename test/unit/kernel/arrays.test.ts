import * as fc from "fast-check";
import { expect, test } from "vitest";
import { StateArrays } from "../../../src/kernel/arrays.ts";
import { ciTest } from "../../support/cases.ts";

test("a snapshot holds all arrays and can be restored repeatedly", () => {
  const arrays = new StateArrays();
  const times = arrays.float64(2);
  const counts = arrays.int32(1);
  const flags = arrays.uint8(3);
  times.set([1.5, Infinity]);
  counts[0] = -7;
  flags[2] = 255;
  const snapshot = arrays.snapshot();
  for (let i = 0; i < 2; i++) {
    times.fill(i);
    counts.fill(i);
    flags.fill(i);
    arrays.restore(snapshot);
    expect([...times, ...counts, ...flags]).toEqual([1.5, Infinity, -7, 0, 0, 255]);
  }
});

test("arrays start filled with 0, and an invalid length is rejected", () => {
  const arrays = new StateArrays();
  expect(arrays.int32(0)).toHaveLength(0);
  expect([...arrays.float64(2), ...arrays.int32(2), ...arrays.uint8(2)]).toEqual([0, 0, 0, 0, 0, 0]);
  for (const n of [-1, 1.5, Number.NaN]) expect(() => arrays.int32(n)).toThrow(RangeError);
});

test("a snapshot from before an array was added is rejected", () => {
  const arrays = new StateArrays();
  arrays.int32(1);
  const snapshot = arrays.snapshot();
  arrays.int32(1);
  expect(() => arrays.restore(snapshot)).toThrow("the snapshot has 1 arrays, the state has 2");
});

ciTest("rolling back to a mark restores the exact state at that mark, also with nested marks", async () => {
  const step = fc.tuple(fc.constantFrom("mark", "back", "write", "write", "push", "pop"), fc.nat(9));
  await fc.assert(
    fc.property(fc.array(step, { minLength: 60, maxLength: 99 }), fc.constantFrom(1, 40), (steps, width) => {
      const arrays = new StateArrays();
      const used = arrays.int32(1);
      const stack = arrays.partlyUsed(99, Infinity, () => used[0]);
      const journal = arrays.journal(10, width);
      const rows = [journal.float64(), journal.int32()];
      const times = arrays.times(10, Number.NaN);
      const contents = () => [used, stack, ...rows, Array.from({ length: 10 }, (_, i) => times.of(i))].join();
      const marks: string[] = [];
      steps.forEach(([what, row], value) => {
        if (what === "mark") {
          marks.push(contents());
          arrays.mark();
        } else if (what === "back" && marks.length > 0) {
          arrays.rollBack();
          expect(contents()).toBe(marks.pop());
        } else if (what === "push") stack[used[0]++] = value;
        else if (what === "pop" && used[0] > 0) stack[--used[0]] = Infinity;
        else {
          // Write the row repeatedly, and often enough that the undo log has to grow.
          for (let i = 0; i < 2 * width; i++) times.set(row, value + i);
          journal.changing(row);
          for (const array of rows) array.fill(value, row * width, (row + 1) * width);
        }
      });
    }),
    { seed: 1, numRuns: 40 },
  );
});

test.each([1, 5, 96])("nested rollbacks are exact whether few or many rows of %i values change", (width) => {
  const rows = 200;
  const arrays = new StateArrays();
  const journal = arrays.journal(rows, width);
  const columns = [journal.float64(), journal.int32(), journal.uint8()];
  const contents = () => columns.map((column) => Buffer.from(column.slice().buffer));
  let writes = 0;
  const write = (count) => {
    for (let i = 0; i < count; i++) {
      const row = (7 * ++writes) % rows;
      journal.changing(row);
      for (const column of columns) column.fill(writes, row * width, (row + 1) * width);
    }
  };
  const branch = (depth) => {
    for (const count of [0, 2, rows]) {
      const before = contents();
      arrays.mark();
      write(count);
      if (depth < 3) branch(depth + 1);
      write(count);
      arrays.rollBack();
      expect(contents().map((bytes, i) => bytes.equals(before[i]))).toEqual([true, true, true]);
    }
  };
  write(rows);
  branch(1);
});
