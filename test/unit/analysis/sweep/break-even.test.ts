import { expect, test } from "vitest";
import { recommendDesigns } from "../../../../src/analysis/sweep/conclusions/recommendation.ts";
import { HOUR, YEAR } from "../../../../src/text/units.ts";

/** Each layout is [cost, cost of an outage, hours of an outage]. The error budget is an hour a year. */
function breakEvens(
  layouts,
  rates,
  { key = "mtbf", powers = [], verdictAt = (hours) => (hours < 1 ? "met" : "missed") } = {},
) {
  const designs = layouts
    .flatMap(([cost, price, hours = 0], layout) =>
      Object.entries(rates)
        .map(([text, each]) => [text, each ** (powers[layout] ?? 1)])
        .map(([text, rate]) => ({
          values: [`layout-${layout}`, text],
          cost,
          totalCost: {
            estimate: cost + price * rate,
            lower: cost + price * rate - 1.49,
            upper: cost + price * rate + 1.49,
          },
          services: [
            {
              downtime: { estimate: hours * HOUR * rate },
              target: 1 - HOUR / YEAR,
              verdict: verdictAt(hours * rate),
            },
          ],
        })),
    )
    .map((design, number) => ({ ...design, number }));
  const parameters = ["domains.room.count", `domains.room.failures.outage.${key}`].map((name) => ({
    name,
    paths: [name],
  }));
  const evidence = { differenceOf: () => undefined };
  const input = { parameters, kind: "grid", services: ["api"], designs, overloaded: new Set(), evidence };
  return recommendDesigns(input).changes.map((change) => change.break_even);
}

/** The costs 100 + 200 r and 150 are equal at r = 1/4. */
const PAIR = [
  [100, 200],
  [150, 0],
];
const ENDS = { "1y": 1, "50y": 0.02 };

test.each([
  ENDS,
  { "73d": 5, never: 0 },
  { "2/y": 2, "0.1/y": 0.1 },
  { ...ENDS, "3.9y": 1 / 3.9 },
  { ...ENDS, "4.1y": 1 / 4.1 },
])("the break-even is interpolated in the rate between %j", (rates) =>
  expect(breakEvens(PAIR, rates)).toEqual(["4y"]),
);

test("an annual failure rate keeps its unit", () => {
  expect(breakEvens(PAIR, { "10%": 0.1, "40%": 0.4 }, { key: "afr" })).toEqual(["25%"]);
});

test("nothing is extrapolated", () => {
  expect(breakEvens(PAIR, { "5y": 0.2, "50y": 0.02 })).toEqual([]);
});

test.each([
  [10, "10y"],
  [2, "4y"],
])("with outages of %i h, the SLO or the cost changes the choice at %s", (hours, expected) => {
  expect(breakEvens([[100, 200, hours], PAIR[1]], ENDS)).toEqual([expected]);
});

test("a verdict that the mean downtime does not explain gives no break-even", () => {
  const verdictAt = (hours) => (hours < 0.5 ? "met" : "undecided");
  expect(breakEvens([[100, 200, 0.9], PAIR[1]], ENDS, { verdictAt })).toEqual([undefined]);
});

test("nor does a crossing at which a third layout is cheaper", () => {
  expect(breakEvens([...PAIR, [120, 60]], ENDS)).toEqual([undefined]);
});

/** A pair loses 64,000 r^2 a year, and three hosts cost 4,000 more and lose 260 r^3. They tie at r = 0.25. */
test("the downtime of redundant hosts is interpolated as a power of the rate", () => {
  const layouts = [
    [8000, 64_000],
    [12_000, 260],
  ];
  expect(breakEvens(layouts, { "1y": 1, "10y": 0.1 }, { powers: [2, 3] })).toEqual(["4y"]);
});

test("so is the rate at which they use up their error budget", () => {
  // 25 r^2 hours are one hour at r = 0.2, and the outages cost nothing.
  expect(breakEvens([[100, 0, 25], PAIR[1]], ENDS, { powers: [2] })).toEqual(["5y"]);
});

test("a downtime of 0 at one end gives no break-even, unless the rates are near", () => {
  const layouts = [[100, 200, 0.5], PAIR[1]];
  expect(breakEvens(layouts, { "1y": 1, never: 0 })).toEqual([undefined]);
  expect(breakEvens(layouts, { "3y": 0.5, "5y": 0 })).toEqual(["3.8y"]);
});
