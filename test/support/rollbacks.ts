import { vi } from "vitest";
import { StateArrays } from "../../src/kernel/arrays.ts";
import { UndoJournal } from "../../src/kernel/journal.ts";

/**
 * Makes every rollback throw unless it has restored all journaled arrays, which reveals a write that was not
 * announced with `UndoJournal.changing`. It checks the simulation that is created next. The caller must restore
 * the mocks. Returns a function that reports the number of rollbacks so far.
 */
export function checkRollbacks(): () => number {
  const arrays: { readonly bytes: Buffer; readonly origin: Error }[] = [];
  const marks: Buffer[][] = [];
  let rollbacks = 0;
  for (const type of ["float64", "int32", "uint8"] as const) {
    const allocate = UndoJournal.prototype[type];
    vi.spyOn(UndoJournal.prototype, type).mockImplementation(function (this: UndoJournal) {
      const array = allocate.call(this);
      const bytes = Buffer.from(array.buffer, array.byteOffset, array.byteLength);
      arrays.push({
        bytes,
        origin: new Error("a rollback did not restore the array that is allocated here"),
      });
      return array;
    });
  }
  const { mark, rollBack } = StateArrays.prototype;
  vi.spyOn(StateArrays.prototype, "mark").mockImplementation(function (this: StateArrays) {
    marks.push(arrays.map(({ bytes }) => Buffer.from(bytes)));
    mark.call(this);
  });
  vi.spyOn(StateArrays.prototype, "rollBack").mockImplementation(function (this: StateArrays) {
    rollBack.call(this);
    rollbacks++;
    const before = marks.pop() ?? [];
    for (const [i, { bytes, origin }] of arrays.entries()) if (!bytes.equals(before[i])) throw origin;
  });
  return () => rollbacks;
}
