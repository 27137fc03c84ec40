import { expect, test } from "vitest";
import { firstOfLargeSets, withCopiesMerged } from "../../../src/report/views/copies.ts";
import { parameterNames } from "../../../src/report/views/sweep/names.ts";

const warning = (n, text = "is lost") => ({
  code: "single-point-of-failure",
  parts: [`shop-${n}`],
  figures: {},
  message: `shop-${n} ${text}.`,
});

test("warnings that differ only in the copy become one, and others stay", () => {
  const warnings = [warning(1), warning(2, "is slow"), warning(2), warning(3), warning(4)];
  expect(withCopiesMerged(warnings).map(({ message }) => message)).toEqual([
    "shop-1 is lost. The same holds for shop-2 to shop-4.",
    "shop-2 is slow.",
  ]);
});

test("a large set keeps one row, and a small one all", () => {
  const set = (name, length) => Array.from({ length }, (_, i) => ({ name: `${name}-${i + 1}` }));
  const rows = firstOfLargeSets([...set("store", 40), ...set("db", 2)], ({ name }) => name);
  expect(rows.map(({ label }) => label)).toEqual(["store-1 (first of 40)", "db-1", "db-2"]);
});

test("a parameter that joins many paths is named by the first", () => {
  const joining = (letters) => ({
    name: letters,
    paths: [...letters].map((each) => `domains.${each}.count`),
  });
  expect(parameterNames({ run: { parameters: [joining("abcdef"), joining("gh")] } })).toEqual([
    "a.count (and 5 more)",
    "g.count + h.count",
  ]);
});
