/**
 * Checks that every setting of version 0.1.0 compiles as it did then, can be simulated, and is either
 * converted or reported by `convert`.
 */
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

test.each(CASES.map((settingCase) => [labelOf(settingCase), settingCase] as const))(
  "the 0.1.0 setting %s is converted or reported, and unless it is rejected, compiles as recorded and runs",
  (_, settingCase) => {
    expectCarriedOrNamed(settingCase);
    if (isRefused(settingCase)) return;
    const model = modelOf(settingCase);
    expectAsRecorded(settingCase, model);
    // The first maintenance rollout is on day 10.
    expect(simulate({ ...model, horizon: 12 * DAY }, 1, { checked: true }).events).toBeGreaterThan(0);
  },
);
