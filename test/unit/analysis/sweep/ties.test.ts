import { expect, test } from "vitest";
import { lowestDowntimeTiesOf } from "../../../../src/analysis/sweep/conclusions/ties.ts";
import { negligibleDowntimeOf } from "../../../../src/metrics/definitions/service/negligible.ts";
import { NO_PARAMETER_UNCERTAINTY } from "../../../../src/statistics/uncertainty/parameter-uncertainty.ts";
import { YEAR } from "../../../../src/text/units.ts";

const QUANTITY = { service: "web", metric: "downtime_per_year", unit: "s/year", over: YEAR };

/** A design whose replications alternate between `mean + swing` and `mean - swing` seconds a year. */
function design(mean, { swing = 0, slo = undefined, replications = 30, above = 0 } = {}) {
  const thresholds = slo === undefined ? [] : [{ measure: "downtime", limit: 1 - slo }];
  const values = Float64Array.from(
    { length: replications },
    (_, i) => (mean + (i % 2 ? -swing : swing)) / YEAR,
  );
  const margins = { below: 0, above: above / YEAR };
  return {
    summary: {},
    replications,
    services: [{ name: "web", thresholds, metrics: { downtime_per_year: { estimate: mean } } }],
    samples: [
      {
        quantity: QUANTITY,
        uncertainty: NO_PARAMETER_UNCERTAINTY,
        values,
        margins,
        negligible: negligibleDowntimeOf(thresholds),
      },
    ],
  };
}

const tied = (...designs) =>
  lowestDowntimeTiesOf(
    designs.map((each, number) => ({ ...each, number })),
    1,
    0.95,
  )[0].designs;

// The standard error of the difference is swing / sqrt(29), and t is 2.045, so the margin is 0.38 swing.
test.each([
  [20, [1]],
  [30, [1, 0]],
])("a difference of 10 s with a swing of %d s leaves the designs %j", (swing, designs) => {
  expect(tied(design(110, { swing }), design(100))).toEqual(designs);
});

// For the 45 pairs of ten designs, t is 3.62, and the margin is 0.67 swing.
test("the interval holds for all pairs together", () => {
  const others = Array.from({ length: 8 }, () => design(1000));
  expect(tied(design(110, { swing: 20 }), design(100), ...others)).toEqual([1, 0]);
});

test("harm that the lowest design may not have sampled makes a tie", () => {
  expect(tied(design(110), design(100, { above: 11 }))).toEqual([1, 0]);
});

test("a swing that two designs share does not make them tie", () => {
  expect(tied(design(110, { swing: 90 }), design(100, { swing: 90 }))).toEqual([1]);
});

// The budget of 99.99 % is 3,154 s a year, and that of 99.999999 % is 0.3 s.
test.each([
  [undefined, 0.9, [0, 1]],
  [undefined, 1.1, [0]],
  [0.9999, 31, [0, 1]],
  [0.9999, 32, [0]],
  [1 - 0.3 / YEAR, 0.1, [0]],
])("with an SLO of %s, a certain difference of %d s leaves the designs %j", (slo, difference, designs) => {
  expect(tied(design(100, { slo }), design(100 + difference, { slo }))).toEqual(designs);
});

test("the strictest SLO decides what is negligible", () => {
  expect(tied(design(100, { slo: 0.99 }), design(110, { slo: 0.99999 }))).toEqual([0]);
});

test("a design with more replications is compared by all of them", () => {
  expect(tied(design(100), design(110, { swing: 5, replications: 120 }))).toEqual([0]);
});

test.each([
  ["a window", { measure: "downtime", limit: 0.001, budget: {} }],
  ["a share of years", { measure: "years", limit: 0.05 }],
])("an SLO with %s leaves only a second negligible", (_, slo) => {
  expect(negligibleDowntimeOf([{ measure: "downtime", limit: 0.001 }, slo])).toBe(1);
});

test("a design without replications is left out", () => {
  expect(tied({ replications: 0, services: [] }, design(100))).toEqual([1]);
});
