import { expect, test } from "vitest";
import { monteCarloPValues } from "../../../src/statistics/monte-carlo-test.ts";
import { ciTest } from "../../support/cases.ts";

const always = () => true;

test("p-values come from ranks, with ties included and missing statistics left out", () => {
  const values = Float64Array.of(8, 8, 9, 1, 2, 3, 4, 5, 6, 7, Number.NaN);
  expect(monteCarloPValues([{ values, isTested: always }])[0].chance).toBe(0.6);
  expect(monteCarloPValues([{ values, isTested: (row) => row > 0 }])[0].chance).toBeNaN();
});

ciTest(
  "exactly 10 of 200 rows get an adjusted p-value of at most 5 % when each in turn is the observation of 30 statistics",
  () => {
    const ROWS = 200;
    const columns = Array.from({ length: 30 }, (_, i) =>
      Array.from(
        { length: ROWS },
        (_, row) => Math.sin((row + 1) * (i + 1) * 12.9898) + Math.sin(row * (i + 7) * 78.233),
      ),
    );
    const rare = Array.from({ length: ROWS }, (_, first) => first).filter((first) => {
      const rotated = columns.map((column) =>
        Float64Array.from(column, (_, row) => column[(row + first) % ROWS]),
      );
      return monteCarloPValues(rotated.map((values) => ({ values, isTested: always }))).some(
        ({ chanceOfAny }) => chanceOfAny <= 0.05,
      );
    });
    expect(rare).toHaveLength(10);
  },
);
