import { expect, test } from "vitest";
import { chooseDowntimeAxis } from "../../../src/report/views/sweep/chart.ts";

const axisOf = (...downtimes) =>
  chooseDowntimeAxis(
    downtimes.map((estimate) => ({ estimate, lower: 0.9 * estimate, upper: 1.1 * estimate })),
    1,
  );

test.each([
  [[100, 900], false],
  [[2, 400], true],
  [[1e-7, 20], false],
  [[0, 400], true],
])("downtimes of %j s get a logarithmic axis: %s", (downtimes, isLog) => {
  expect(axisOf(...downtimes).isLog).toBe(isLog);
});

test("a linear axis reaches an error budget only while the downtimes keep half of its length", () => {
  expect(axisOf(100, 200).reach).toBeCloseTo(440);
});
