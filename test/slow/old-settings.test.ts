/** Every setting of 0.1.0 is compiled as it was, can be simulated, and is carried over or named by `convert`. */
import { expect, test } from "vitest";
import { CASES, labelOf } from "../regression/compat/scenario/cases.ts";
import {
  expectAsRecorded,
  expectCarriedOrNamed,
  isRefused,
  modelOf,
} from "../regression/compat/scenario/expected.ts";
import { simulate } from "../support/simulate.ts";

const DAY = 86_400;

test.each(CASES.map((one) => [labelOf(one), one] as const))("%s", (_, one) => {
  expectCarriedOrNamed(one);
  if (isRefused(one)) return;
  const model = modelOf(one);
  expectAsRecorded(one, model);
  // The first round of maintenance is on day 10.
  expect(simulate({ ...model, horizon: 12 * DAY }, 1, { checked: true }).events).toBeGreaterThan(0);
});
