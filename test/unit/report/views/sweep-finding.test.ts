import { expect, test } from "vitest";
import { downtimeRangeText } from "../../../../src/report/views/sweep/finding.ts";

const design = (estimate, lower, upper) => ({
  services: [{ slos: [], downtime: { estimate, lower, upper } }],
});

test("a range of downtimes ascends, also if a design without an outage has a wide bound", () => {
  const designs = [design(0, 0, 7200), design(30, 29, 31), design(600, 590, 610)];
  expect(downtimeRangeText({ run: {}, designs }, 0)).toMatch(/^30 s to < 2(\.0)? h$/);
});
