import { expect, test } from "vitest";
import { numericSortKey } from "../../../../src/report/document/sort-value.ts";

test.each([
  [
    [
      "−2 h",
      "−50 s",
      "0 s",
      "< 1 s",
      "1.0 s",
      "+50 s",
      "2\u00a0min",
      "4.3 min + 2.5 min",
      "7 min",
      "1 h 20 min",
      "3 d",
      "1,200 y",
    ],
  ],
  [["< 0.01 %", "0.5 %", "99 %", "> 99 %", "100 %"]],
  [["950 EUR", "11 kEUR", "1,200 kEUR", "12 MEUR"]],
  [["512MiB", "1GB", "2 TiB"]],
  [["30m", "4h", "2d"]],
  [["9", "10", "1,000"]],
])("%j is in ascending order", (texts) => {
  const values = texts.map(numericSortKey);
  for (let i = 1; i < values.length; i++) expect(values[i], texts[i]).toBeGreaterThan(values[i - 1]!);
});

test.each(["none seen", "rack-2", "2 of 3", ""])("%j is no amount", (text) => {
  expect(numericSortKey(text)).toBeUndefined();
});
