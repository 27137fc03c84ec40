/** Metrics of a service from rows that count more or less often, as branches leave them, against closed forms. */
import { describe, expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import { warningsOf } from "../../../../src/metrics/estimates/warnings.ts";
import { type GivenOutage, GivenSimulator, HOUR, NAMELESS, YEAR } from "../../../support/simulator.ts";

function recordOf(
  replications: readonly (readonly GivenOutage[])[],
  { objective = 0.999, horizon = YEAR } = {},
): RunAccumulator {
  const services = [{ name: "api", objective }];
  const causes = ["power", "disk"];
  const record = new RunAccumulator({ services, causes, ...NAMELESS, instances: 5, warmUp: 0, horizon });
  const simulator = new GivenSimulator((replication) => replications[replication], 1, horizon);
  for (let replication = 0; replication < replications.length; replication++) simulator.run("s", replication);
  record.add(simulator.take());
  return record;
}

const serviceOf = (record: RunAccumulator) => estimate(record, 0.95).services[0];

const branch = (number: number, weight: number, hours: number, cause = 0): GivenOutage => ({
  branch: number,
  weight,
  duration: hours * HOUR,
  cause,
});

/** Every year has outages of half an hour, two hours and ten hours in branches: 0.2, 0.1 and 0.02 of them by expectation. */
const YEARS = Array.from({ length: 40 }, () => [
  branch(0, 0.1, 0.5),
  branch(1, 0.1, 0.5),
  branch(2, 0.1, 2, 1),
  branch(3, 0.02, 10, 1),
]);

describe("branches that find the same in every replication", () => {
  const { metrics, shares } = serviceOf(recordOf(YEARS));

  test("means are sums as often as they count", () => {
    expect(metrics.downtime_per_year.estimate).toBeCloseTo(0.5 * HOUR, 6);
    expect(metrics.outages_per_year.estimate).toBeCloseTo(0.32, 12);
    expect(metrics.outage_duration_mean?.estimate).toBeCloseTo((0.5 / 0.32) * HOUR, 6);
  });

  test("durations: more than half of the outages take half an hour, one in sixteen ten hours", () => {
    expect(metrics.outage_duration_median?.estimate).toBe(0.5 * HOUR);
    expect(metrics.outage_duration_p95?.estimate).toBe(10 * HOUR);
    expect(metrics.outage_duration_longest).toMatchObject({
      estimate: 10 * HOUR,
      method: "longest seen; one as long comes about once in 2,000 years",
    });
  });

  test("years are put together from outages that come at random", () => {
    expect(metrics.share_of_years_without_outage?.estimate).toBeCloseTo(Math.exp(-0.32), 12);
    expect(metrics.chance_of_outage_over_an_hour?.estimate).toBeCloseTo(1 - Math.exp(-0.12), 12);
    // 8.76 h allow no long one and, but for one year in a million, any number of the others.
    expect(metrics.chance_of_meeting_objective?.estimate).toBeCloseTo(Math.exp(-0.02), 5);
    expect(metrics.availability_median_year?.estimate).toBe(1);
    // Two hours or less in 0.96 of the years, and less than two in 0.89.
    expect(metrics.availability_worst_year_in_10?.estimate).toBeCloseTo(1 - 2 / 8760, 5);
    expect(metrics.availability_worst_year_in_100?.estimate).toBeCloseTo(1 - 10 / 8760, 5);
  });

  test("causes share the downtime as often as it counts", () => {
    expect(shares.downtime_share.map(({ of, value }) => [of, value.estimate])).toEqual([
      ["disk", expect.closeTo(0.8, 12)],
      ["power", expect.closeTo(0.2, 12)],
    ]);
  });
});

test("two outages of a branch are one episode, each as often as it counts", () => {
  // After the first one a repair was drawn too long, for which the branch weighs less from then on.
  const years = Array.from({ length: 30 }, () => [branch(0, 0.3, 2), branch(1, 0.1, 4), branch(0, 0.2, 3)]);
  const { metrics } = serviceOf(recordOf(years));
  expect(metrics.share_of_years_without_outage?.estimate).toBeCloseTo(Math.exp(-0.4), 12);
  expect(metrics.chance_of_outage_over_an_hour?.estimate).toBeCloseTo(1 - Math.exp(-0.4), 12);
  expect(metrics.downtime_per_year.estimate).toBeCloseTo(1.6 * HOUR, 6);
  // Of the episodes 0.1 are 2 h long, 0.1 are 4 h and 0.2 are 5 h: up to 4 h are none, one of the first two, or two of 2 h.
  const upTo4h = serviceOf(recordOf(years, { objective: 1 - 4.01 / 8760 })).metrics;
  expect(upTo4h.chance_of_meeting_objective?.estimate).toBeCloseTo(Math.exp(-0.4) * (1 + 0.2 + 0.005), 3);
});

test("what the ordinary history has every year is in every year", () => {
  const planned = Array.from({ length: 12 }, (_, month) => ({
    start: month * 730 * HOUR,
    duration: 0.1 * HOUR,
    cause: 0,
  }));
  const { metrics } = serviceOf(recordOf(YEARS.map((year) => [...planned, ...year])));
  expect(metrics.share_of_years_without_outage?.estimate).toBeCloseTo(0, 12);
  expect(metrics.availability_median_year?.estimate).toBeCloseTo(1 - 1.2 / 8760, 6);
  expect(metrics.chance_of_outage_over_an_hour?.estimate).toBeCloseTo(1 - Math.exp(-0.12), 12);
});

test("histories of 90 days meet the objective or not, and no year is spoken of", () => {
  const { metrics } = serviceOf(recordOf(YEARS, { horizon: 90 * 24 * HOUR }));
  // 99.9 % of 90 days allow 2.16 h: one outage of two hours, or some of half an hour.
  expect(metrics.chance_of_meeting_objective?.method).toContain("share of histories of 90 days");
  const few = Math.exp(-0.2) * (1 + 0.2 + 0.2 ** 2 / 2 + 0.2 ** 3 / 6 + 0.2 ** 4 / 24);
  const exact = Math.exp(-0.02) * Math.exp(-0.1) * (few + 0.1 * Math.exp(-0.2));
  expect(metrics.chance_of_meeting_objective?.estimate).toBeCloseTo(exact, 4);
  expect(metrics.availability_median_year).toBeUndefined();
});

test("a replication may be down for longer than it lasts, by chance", () => {
  const years = [[branch(0, 3, 5000)], [branch(0, 0.1, 1)], [branch(0, 0.2, 1)]];
  const { metrics } = serviceOf(recordOf(years));
  expect(metrics.availability.estimate).toBeCloseTo(1 - (15000 + 0.3) / 3 / 8760, 12);
  expect(metrics.availability.lower).toBe(0);
});

describe("warnings", () => {
  const many = (weightOfFirst: number) =>
    Array.from({ length: 40 }, (_, year) =>
      Array.from({ length: 10 }, (_, i) => branch(i, year + i === 0 ? weightOfFirst : 0.01, 1)),
    );

  test("none when many branches tell alike", () => {
    expect(warningsOf(recordOf(many(0.01)))).toEqual([]);
  });

  test("one that makes up much of the downtime is told", () => {
    // 0.4 of 4.39; (4.39)^2 / (0.16 + 0.0399) = 96.
    expect(warningsOf(recordOf(many(0.4)))).toEqual([
      {
        code: "forced-failures-dominate",
        parts: ["api"],
        figures: {
          replications: expect.any(Number),
          largest_share: expect.closeTo(0.4 / 4.39, 6),
          effective_sample_size: expect.closeTo(96.4, 1),
        },
        message:
          "api: A few forced failures dominate the estimate (the largest is 9 % of the downtime; effective sample size 96). Run more replications.",
      },
    ]);
  });

  test("nothing found leaves bounds only", () => {
    const record = recordOf(Array.from({ length: 50 }, () => []));
    expect(warningsOf(record)).toEqual([
      {
        code: "no-outages",
        parts: ["api"],
        figures: { replications: 50 },
        message: "api: No outage occurred in 50 replications, so only bounds can be estimated.",
      },
    ]);
  });
});
