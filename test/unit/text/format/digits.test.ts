import { expect, test } from "vitest";
import { formatWithThousandsSeparators } from "../../../../src/text/format/digits.ts";

test("numbers are written as the American locale writes them", () => {
  for (const value of [
    0,
    -0,
    7,
    -100,
    999,
    1000,
    -123_456,
    1_234_567,
    2 ** 53,
    1e21,
    1234.5678,
    NaN,
    Infinity,
  ])
    for (const options of [undefined, { maximumSignificantDigits: 2 }, { minimumFractionDigits: 1 }])
      expect(formatWithThousandsSeparators(value, options)).toBe(value.toLocaleString("en-US", options));
});
