import { expect, test } from "vitest";
import { timeShares } from "../../../bench/phases/shares.ts";

test("a lone task, the main thread and the excess of a long task count as serial", () => {
  const { phases, serial } = timeShares(
    [
      { phase: "pilot", submitted: 2, finished: 4, busy: 2 },
      { phase: "run", submitted: 4, finished: 12, busy: 8 },
      { phase: "run", submitted: 4, finished: 14 },
    ],
    16,
  );
  expect(Object.fromEntries(phases)).toEqual({ main: 4 / 16, pilot: 2 / 16, run: 10 / 16 });
  expect(serial).toBe((4 + 2 + 6) / 16);
});
