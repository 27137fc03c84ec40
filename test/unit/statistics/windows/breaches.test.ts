/** Tests the breaches of calendar and rolling windows in single histories, against hand calculations. */
import { expect, test } from "vitest";
import {
  type DowntimeSpan,
  SloBreachFinder,
  unionOfSpans,
} from "../../../../src/statistics/windows/breaches.ts";

const spans = (...pairs: [number, number][]): DowntimeSpan[] => pairs.map(([start, end]) => ({ start, end }));
/** Windows of length 30 with a budget of 2, in years of length 100. */
const windows = (isRolling: boolean, observed: number): SloBreachFinder =>
  new SloBreachFinder({ length: 30, isRolling, budget: 2 }, observed, 100);

test("an outage across a boundary breaches both calendar windows, one or neither", () => {
  expect(windows(false, 180).breaches(spans([27, 33]))).toEqual({ windows: 2 / 6, years: [0] });
  expect(windows(false, 180).breaches(spans([29, 33]))).toEqual({ windows: 1 / 6, years: [0] });
  expect(windows(false, 180).breaches(spans([28, 32]))).toEqual({ windows: 0, years: [] });
});

test("a year has the calendar windows that fit into it, and a partial window is ignored", () => {
  expect(windows(false, 200).breaches(spans([87, 93]))).toEqual({ windows: 2 / 6, years: [0, 1] });
  expect(windows(false, 200).breaches(spans([181, 199]))).toEqual({ windows: 0, years: [] });
  expect(windows(false, 150).breaches(spans([125, 130]))).toEqual({ windows: 1 / 5, years: [] });
});

test("a fatal span breaches only the window in which it starts", () => {
  const fatal = [{ start: 29.5, end: 30.5, isFatal: true }];
  expect(windows(false, 90).breaches(fatal)).toEqual({ windows: 1 / 3, years: [0] });
});

test("a rolling window is breached from the exhaustion of its budget until enough downtime has left", () => {
  // The budget is spent at 52, and only 2 of the 5 are left in the window at 83.
  expect(windows(true, 200).breaches(spans([50, 55])).windows).toBeCloseTo(31 / 170, 5);
  // Two outages in different calendar windows breach from 40.5 until 51.
  const pair = spans([20, 21.5], [40, 41.5]);
  expect(windows(true, 200).breaches(pair).windows).toBeCloseTo(10.5 / 170, 5);
  expect(windows(false, 200).breaches(pair).windows).toBe(0);
});

test("a rolling breach counts for a year only through windows that lie within that year", () => {
  expect(windows(true, 200).breaches(spans([90, 95])).years).toEqual([0]);
  expect(windows(true, 200).breaches(spans([99, 105])).years).toEqual([1]);
  expect(windows(true, 200).breaches(spans([95, 105])).years).toEqual([0, 1]);
});

test("a rolling window as long as the observation is a single window", () => {
  expect(windows(true, 30).breaches(spans([1, 4])).windows).toBe(1);
});

test("the worst window is found even if the observation is shorter than a window", () => {
  const history = spans([20, 23], [40, 44]);
  expect(windows(false, 45).worst(history)).toBe(4);
  expect(windows(true, 45).worst(history)).toBe(7);
  expect(windows(true, 10).worst(spans([1, 2], [5, 8]))).toBe(4);
});

test("overlapping spans count once", () => {
  expect(unionOfSpans(spans([0, 4], [9, 10]), spans([1, 2], [3, 6]))).toMatchObject(spans([0, 6], [9, 10]));
});
