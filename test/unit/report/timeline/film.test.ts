import { expect, test } from "vitest";
import { TimeScale } from "../../../../src/report/timeline/time-scale.ts";

const WEEK = 604_800;
const film = new TimeScale(0, 2 * WEEK, [WEEK + 35, WEEK, WEEK, 3 * WEEK]);

test("half a minute of a failure takes a second, a quiet week a few", () => {
  expect(film.positionOf(WEEK + 35) - film.positionOf(WEEK)).toBeCloseTo(0.55 * Math.log10(36), 9);
  expect(film.positionOf(WEEK)).toBeLessThan(4);
});

test("positions and times go together, and end with the film", () => {
  for (let i = 0; i <= 100; i++)
    expect(film.positionOf(film.timeAt((i / 100) * film.length))).toBeCloseTo((i / 100) * film.length, 6);
  expect([film.timeAt(-1), film.timeAt(99), film.positionOf(Infinity)]).toEqual([0, 2 * WEEK, film.length]);
});
