import pc from "picocolors";
import { expect, test } from "vitest";
import { table } from "../../../src/report/terminal/table.ts";

test.each([
  ["99.9999999855 %", "99.9999999854 … 99.9999999857 %"],
  ["99.999999999986 %", "99.999999999985 … 99.999999999987 %"],
])("no digit of %s or of its interval is cut off", (estimate, interval) => {
  const text = table([{ label: "availability", estimate, interval }], {
    colors: pc.createColors(false),
    width: 80,
  });
  expect(text.trim().replace(/\s+/g, " ")).toBe(`availability ${estimate} ${interval}`);
  expect(Math.max(...text.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(80);
});
