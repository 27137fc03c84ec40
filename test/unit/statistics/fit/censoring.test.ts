import { expect, test } from "vitest";
import {
  drawCensoringTime,
  estimateCensoringDistribution,
} from "../../../../src/statistics/fit/censoring.ts";
import { lifetimesOf } from "./data.ts";

test("the Kaplan-Meier curve of the censoring times puts failures first in a tie", () => {
  // At time 2, 4 of the 6 are at risk of censoring, because one failed at 1 and one at 2. At time 3 there are
  // 3, and at time 5 there is 1.
  const { times, later } = estimateCensoringDistribution(lifetimesOf([1, 2, 4], [2, 3, 5]));
  expect([...times]).toEqual([2, 3, 5]);
  expect(later[0]).toBeCloseTo(3 / 4, 12);
  expect(later[1]).toBeCloseTo(2 / 4, 12);
  expect(later[2]).toBe(0);
});

test("a censoring time is drawn conditionally on being no earlier than the failure", () => {
  const censoring = estimateCensoringDistribution(lifetimesOf([1, 2, 4], [2, 3, 5]));
  const draw = (after: number, uniform: number) => drawCensoringTime(censoring, after, uniform);
  // The unconditional probabilities are 1/4 at time 2, 1/4 at time 3 and 1/2 at time 5.
  expect([0.99, 0.76, 0.74, 0.51, 0.49, 0.01].map((u) => draw(0, u))).toEqual([2, 2, 3, 3, 5, 5]);
  // A failure at time 2 may be censored at 2 or later. A failure after 2 is censored at 3 (probability 1/3)
  // or 5 (2/3).
  expect(draw(2, 0.9)).toBe(2);
  expect([0.99, 0.67, 0.66, 0.01].map((u) => draw(2.5, u))).toEqual([3, 3, 5, 5]);
  expect(draw(5, 0.99)).toBe(5);
});

test("the remaining probability is never censored when the longest observation is a failure", () => {
  const censoring = estimateCensoringDistribution(lifetimesOf([1, 4], [2]));
  expect(censoring.later[0]).toBeCloseTo(1 / 2, 12);
  expect([0.51, 0.49].map((u) => drawCensoringTime(censoring, 0, u))).toEqual([2, Infinity]);
  expect(drawCensoringTime(censoring, 3, 0.5)).toBe(Infinity);
});
