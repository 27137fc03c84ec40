/** Every setting of 0.1.0 is carried over or named by `convert`, and the engine can simulate the model that it leads to. */
import { expect, test } from "vitest";
import { CASES, labelOf } from "../compat/scenario/cases.ts";
import { expectCarriedOrNamed, isRefused, modelOf } from "../compat/scenario/expected.ts";
import { simulate } from "../simulate.ts";

const DAY = 86_400;

test.each(CASES.map((one) => [labelOf(one), one] as const))("%s", (_, one) => {
  expectCarriedOrNamed(one);
  if (isRefused(one)) return;
  // The first round of maintenance is on day 10.
  expect(simulate({ ...modelOf(one), horizon: 12 * DAY }, 1, { checked: true }).events).toBeGreaterThan(0);
});
