import { expect, test } from "vitest";
import { TimeScale } from "../../../../src/report/timeline/time-scale.ts";

const WEEK = 604_800;
const timeScale = new TimeScale(0, 2 * WEEK, [WEEK + 35, WEEK, WEEK, 3 * WEEK]);

test("half a minute of an incident plays in about a second, and a quiet week in under four seconds", () => {
  expect(timeScale.positionOf(WEEK + 35) - timeScale.positionOf(WEEK)).toBeCloseTo(0.55 * Math.log10(36), 9);
  expect(timeScale.positionOf(WEEK)).toBeLessThan(4);
});

test("positionOf and timeAt are inverses, and are clamped to the ends of the time scale", () => {
  for (let i = 0; i <= 100; i++)
    expect(timeScale.positionOf(timeScale.timeAt((i / 100) * timeScale.length))).toBeCloseTo(
      (i / 100) * timeScale.length,
      6,
    );
  expect([timeScale.timeAt(-1), timeScale.timeAt(99), timeScale.positionOf(Infinity)]).toEqual([
    0,
    2 * WEEK,
    timeScale.length,
  ]);
});
