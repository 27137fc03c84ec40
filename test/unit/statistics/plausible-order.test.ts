import { expect, test } from "vitest";
import { DesignRankingTest } from "../../../src/metrics/estimates/plausible-order.ts";
import { sampleErrorsWithSiteFactor } from "../../../src/scenario/uncertainty/assumed-errors.ts";
import { normalCdf } from "../../../src/statistics/distributions.ts";

/** A design whose causes each rest on one lognormal value with an error factor of 3. */
const design = (causes) => ({
  settings: Object.keys(causes).map((name, assumption) => ({
    name,
    assumption,
    errorFactor: 3,
    isRate: false,
  })),
  dependences: Object.keys(causes).map((_, setting) => [{ setting, share: 1 }]),
  terms: Object.values(causes).map((downtime, i) => ({
    downtime,
    variance: (0.02 * downtime) ** 2,
    factors: [i],
  })),
});
const chance = (better, worse) =>
  new DesignRankingTest(sampleErrorsWithSiteFactor).chance(design(better), design(worse));

test("less of the same causes is better at every site, whatever the order of the settings", () => {
  expect(chance({ rack: 10, array: 5 }, { array: 6, rack: 12 })).toBe(1);
});

test.each([1.5, 3, 10])(
  "a trade for a cause that is %d times smaller has the chance of a lognormal ratio",
  (ratio) => {
    const exact = normalCdf(Math.log(ratio) / ((Math.SQRT2 * Math.log(3)) / 1.6449));
    expect(Math.abs(chance({ link: 1 }, { site: ratio }) - exact)).toBeLessThan(0.015);
  },
);

test("the sampling error of a large shared cause does not reverse the order", () => {
  expect(chance({ software: 1010, rack: 5 }, { software: 1000, rack: 25 })).toBe(1);
});
