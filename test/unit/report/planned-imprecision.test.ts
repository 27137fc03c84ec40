import { expect, test } from "vitest";
import { isPlannedImprecision } from "../../../src/report/views/shortfall.ts";

test.each([
  ["imprecise-without-slo", { reached: 0.12 }, true],
  ["imprecise-without-slo", { reached: 0.14 }, false],
  ["imprecise-without-slo", { reached: 0.12, unseen: 1 }, false],
  ["imprecise-without-slo", { needed: 500 }, false],
  ["default-limit-reached", { reached: 0.06 }, false],
])("the summary omits %s with %j: %s", (code, figures, isOmitted) => {
  expect(isPlannedImprecision({ code, figures, parts: ["wiki"], message: "" })).toBe(isOmitted);
});
