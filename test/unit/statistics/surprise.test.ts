import { expect, test } from "vitest";
import { monteCarloPValues } from "../../../src/statistics/monte-carlo-test.ts";

const always = () => true;

test("chances are ranks, ties included; what has no figure is left out", () => {
  const values = Float64Array.of(8, 8, 9, 1, 2, 3, 4, 5, 6, 7, Number.NaN);
  expect(monteCarloPValues([{ values, isTested: always }])[0].chance).toBe(0.6);
  expect(monteCarloPValues([{ values, isTested: (row) => row > 0 }])[0].chance).toBeNaN();
});

test("whichever of 200 rows is the observation, ten of them are within 5 %, of however many figures", () => {
  const ROWS = 200;
  const columns = Array.from({ length: 30 }, (_, i) =>
    Array.from(
      { length: ROWS },
      (_, row) => Math.sin((row + 1) * (i + 1) * 12.9898) + Math.sin(row * (i + 7) * 78.233),
    ),
  );
  const rare = Array.from({ length: ROWS }, (_, first) => first).filter((first) => {
    const turned = columns.map((column) =>
      Float64Array.from(column, (_, row) => column[(row + first) % ROWS]),
    );
    return monteCarloPValues(turned.map((values) => ({ values, isTested: always }))).some(
      ({ chanceOfAny }) => chanceOfAny <= 0.05,
    );
  });
  expect(rare).toHaveLength(10);
});
