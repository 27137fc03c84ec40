import { expect, test } from "vitest";
import { returnPeriodText } from "../../../../src/text/format/return-period.ts";

const YEAR = 365 * 86_400;

test.each([
  [987.6 * YEAR, "once in 990 years"],
  [123_456 * YEAR, "once in 120,000 years"],
  [7 * 86_400, "once in 7 days"],
  [YEAR, "once in 1 year"],
])("formats a return period of %d s as: %s", (returnPeriod, text) => {
  expect(returnPeriodText("api", 7200, returnPeriod)).toBe(
    `An outage of api at least this long (2 h) is expected ${text}.`,
  );
});
