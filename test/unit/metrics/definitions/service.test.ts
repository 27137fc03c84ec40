import { describe, expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { verdictOf } from "../../../../src/metrics/definitions/service/objective.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import { metricRows } from "../../../../src/metrics/estimates/metric-rows.ts";
import { warningsOf } from "../../../../src/metrics/estimates/warnings.ts";
import { type GivenOutage, GivenSimulator, HOUR, NAMELESS, YEAR } from "../../../support/simulator.ts";

function recordOf(
  replications: readonly (readonly GivenOutage[])[],
  objective = 0.999,
  horizon = YEAR,
): RunAccumulator {
  const services = [{ name: "api", objective }];
  const record = new RunAccumulator({
    services,
    causes: ["power", "disk"],
    ...NAMELESS,
    instances: 5,
    warmUp: 0,
    horizon,
  });
  const simulator = new GivenSimulator((replication) => replications[replication], 1, horizon);
  for (let replication = 0; replication < replications.length; replication++) {
    simulator.run("s", replication);
    // In batches of one and of several replications.
    if (replication % 3 === 0) record.add(simulator.take());
  }
  record.add(simulator.take());
  return record;
}

const outage = (hours: number, cause: number, censored = false) => ({
  duration: hours * HOUR,
  cause,
  censored,
});

/** Four years, three of which keep to the 8.76 h that 99.9 % allows. */
const FOUR_YEARS = [[], [outage(1, 0)], [outage(1, 0), outage(1, 1)], [outage(10, 1)]];

const estimatesOf = (record: RunAccumulator) => estimate(record, 0.95);

/** Metrics of the one service. */
const metricsOf = (record: RunAccumulator) => estimatesOf(record).services[0].metrics;

const rowsOf = (record: RunAccumulator) => metricRows(estimatesOf(record), { name: "v" });

describe("estimates of a service", () => {
  const estimates = estimatesOf(recordOf(FOUR_YEARS));
  const [{ metrics, shares, objective }] = estimates.services;

  test("downtime, availability and outages per year are those of the four years", () => {
    expect(metrics.downtime_per_year.estimate).toBeCloseTo(3.25 * HOUR, 6);
    expect(metrics.availability.estimate).toBeCloseTo(1 - 3.25 / 8760, 12);
    expect(metrics.nines.estimate).toBeCloseTo(-Math.log10(3.25 / 8760), 9);
    expect(metrics.outages_per_year.estimate).toBe(1);
    expect(metrics.availability.lower).toBeLessThan(metrics.availability.estimate);
    expect(metrics.availability.upper).toBeGreaterThan(metrics.availability.estimate);
  });

  test("three of four years meet the objective, with Wilson's interval", () => {
    expect(metrics.chance_of_meeting_objective).toMatchObject({
      estimate: 0.75,
      lower: expect.closeTo(0.3006, 4),
      upper: expect.closeTo(0.9544, 4),
      method: "share of years; Wilson score",
    });
    expect(objective).toEqual({ availability: 0.999, verdict: "undecided" });
  });

  test("of the 8.76 h that 99.9 % allows a year, the mean of 3.25 h leaves 5.51 h", () => {
    const { error_budget: allowed, error_budget_left: left, error_budget_left_share: share } = metrics;
    expect(allowed?.estimate).toBeCloseTo(8.76 * HOUR, 6);
    expect(left).toMatchObject({
      estimate: expect.closeTo(5.51 * HOUR, 6),
      lower: expect.closeTo(8.76 * HOUR - metrics.downtime_per_year.upper, 6),
      upper: expect.closeTo(8.76 * HOUR - metrics.downtime_per_year.lower, 6),
    });
    expect(share?.estimate).toBeCloseTo(5.51 / 8.76, 12);
    expect(share?.lower).toBeCloseTo((left?.lower ?? 0) / (8.76 * HOUR), 12);
  });

  test("one of four years has no outage; the median one is down for 1.5 h", () => {
    expect(metrics.share_of_years_without_outage).toMatchObject({ estimate: 0.25, observations: 4 });
    expect(metrics.availability_median_year?.estimate).toBeCloseTo(1 - 1.5 / 8760, 12);
    expect(metrics.availability_worst_year_in_10).toBeUndefined();
  });

  test("durations: mean, median, longest", () => {
    expect(metrics.outage_duration_mean?.estimate).toBeCloseTo(3.25 * HOUR, 6);
    expect(metrics.outage_duration_median?.estimate).toBe(HOUR);
    expect(metrics.outage_duration_longest).toMatchObject({ estimate: 10 * HOUR, method: "longest seen" });
  });

  test("causes share the downtime, the largest first", () => {
    expect(shares.downtime_share.map(({ of, value }) => [of, value.estimate])).toEqual([
      ["disk", expect.closeTo(11 / 13, 12)],
      ["power", expect.closeTo(2 / 13, 12)],
    ]);
  });

  test("activity is per year", () => {
    expect(estimates.platform.host_failures_per_year?.estimate).toBe(0.5);
    const halfYears = estimatesOf(recordOf(FOUR_YEARS, 0.999, YEAR / 2));
    expect(halfYears.platform.host_failures_per_year?.estimate).toBe(1);
  });

  test("every estimate becomes a row with its interval", () => {
    const rows = metricRows(estimates, { name: "four-years" });
    const downtime = rows.find(({ metric }) => metric === "downtime_per_year");
    expect(downtime).toMatchObject({
      variant: "four-years",
      subject: "api",
      unit: "s/year",
      estimate: expect.closeTo(3.25 * HOUR, 6),
      confidence: 0.95,
      replications: 4,
    });
    expect(downtime?.lower).toBe(metrics.downtime_per_year.lower);
    const longest = rows.find(({ metric }) => metric === "outage_duration_longest");
    expect(longest).toMatchObject({ lower: -Infinity, upper: Infinity, confidence: Number.NaN });
    const share = rows.find(({ metric }) => metric === "downtime_share/disk");
    expect(share).toMatchObject({ subject: "api", replications: 3 });
  });

  test("warns that it rests on few replications", () => {
    expect(warningsOf(recordOf(FOUR_YEARS))).toEqual([
      {
        code: "few-outages",
        parts: ["api"],
        figures: { replications: 4, with_outages: 3 },
        message:
          "api: Fewer than ten replications had an outage (3 of 4), so the estimates are unreliable. Run more replications.",
      },
    ]);
  });
});

describe("when no outage was seen", () => {
  const record = recordOf(Array.from({ length: 50 }, () => []));
  const [{ metrics, shares, objective }] = estimatesOf(record).services;

  test("there is an upper bound by the rule of three, and no certainty", () => {
    expect(metrics.downtime_per_year.estimate).toBe(0);
    expect(metrics.downtime_per_year.upper / YEAR).toBeCloseTo(1 - 0.05 ** (1 / 50), 12);
    expect(metrics.outages_per_year.upper).toBeCloseTo(-Math.log(0.05) / 50, 12);
    expect(objective?.verdict).toBe("undecided");
    expect(metrics.outage_duration_median).toBeUndefined();
    expect(shares.downtime_share).toEqual([]);
  });

  test("what is infinite is null in JSON", () => {
    const nines = rowsOf(record).find(({ metric }) => metric === "nines");
    expect(JSON.parse(JSON.stringify(nines))).toMatchObject({ estimate: null, upper: null });
    expect(warningsOf(record)[0].message).toContain("No outage occurred in 50 replications");
  });
});

test("outages cut off by the horizon count as longer, by Kaplan and Meier", () => {
  const cut = recordOf([[outage(1, 0)], [outage(2, 0)], [outage(3, 0, true)], [outage(4, 0)]]);
  const { outage_duration_median: median, outage_duration_p95: p95 } = metricsOf(cut);
  // S falls to 3/4, 1/2 and 0: the third leaves the risk set without an end.
  expect(median?.estimate).toBe(2 * HOUR);
  expect(p95?.estimate).toBe(4 * HOUR);
  expect(median?.method).toContain("Kaplan-Meier");
  const last = recordOf([[outage(1, 0)], [outage(2, 0, true)]]);
  expect(metricsOf(last).outage_duration_longest?.method).toBe("longest seen, cut off by the horizon");
});

test("a cause that has all of the downtime is not certain to have all of it", () => {
  const years = Array.from({ length: 20 }, (_, year) => [outage(1 + (year % 3), 1)]);
  const [{ value }] = estimatesOf(recordOf(years)).services[0].shares.downtime_share;
  expect(value.estimate).toBe(1);
  expect(value.upper).toBe(1);
  expect(value.lower).toBeLessThan(1);
});

describe("histories of other lengths", () => {
  const long = [
    [{ ...outage(20, 0), start: YEAR - 15 * HOUR }],
    [outage(1, 0), { ...outage(2, 0), start: 2 * YEAR }],
    ...Array.from({ length: 8 }, () => []),
  ];

  test("of two years and a half: the whole years count, one by one", () => {
    const metrics = metricsOf(recordOf(long, 0.999, 2.5 * YEAR));
    // 15 h and 5 h of one outage on both sides of New Year, 1 h in another history; the 2 h are in no whole year.
    expect(metrics.share_of_years_without_outage?.estimate).toBe(1 - 3 / 20);
    expect(metrics.availability_worst_year_in_10).toMatchObject({
      estimate: expect.closeTo(1 - 1.4 / 8760, 12),
      lower: -Infinity,
      observations: 10,
      method: "order statistics, effective sample size",
    });
    expect(metrics.availability_median_year).toMatchObject({ estimate: 1, upper: 1 });
    expect(metrics.availability_worst_year_in_100).toBeUndefined();
    expect(metrics.chance_of_meeting_objective).toMatchObject({ estimate: 1 - 1 / 20, observations: 10 });
    expect(metrics.chance_of_meeting_objective?.method).toContain("share of years");
    expect(metrics.error_budget?.estimate).toBeCloseTo(8.76 * HOUR, 6);
    expect(metrics.error_budget_left?.estimate).toBeCloseTo((8.76 - 2.3 / 2.5) * HOUR, 6);
    expect(metrics.error_budget_left_share?.estimate).toBeCloseTo(1 - 2.3 / 2.5 / 8.76, 12);
  });

  test("of 90 days: it is histories that meet the objective or not, and no year is spoken of", () => {
    const record = recordOf([[outage(4, 0)], [outage(3, 0)], [], []], 0.9985, 90 * 24 * HOUR);
    const metrics = metricsOf(record);
    // 99.85 % of 90 days allow 3.24 h, of a year 13.14 h.
    expect(metrics.chance_of_meeting_objective).toMatchObject({
      estimate: 0.75,
      method: "share of histories of 90 days; Wilson score",
    });
    expect(metrics.error_budget?.estimate).toBeCloseTo(13.14 * HOUR, 6);
    expect(rowsOf(record).some(({ metric }) => /_year_in_|median_year|_years_/.test(metric))).toBe(false);
  });
});

describe("replications to decide an objective", () => {
  const toDecide = (record: RunAccumulator) => metricsOf(record).replications_to_decide;
  const years = Array.from({ length: 40 }, (_, year) => [outage(8 + (year % 3), 0)]);

  test("are told while it is undecided, and only then", () => {
    // Nine hours on average, with a standard error of 0.13 h; 99.9 % allow 8.76, 99.8 % 17.5, 99.95 % 4.4.
    const undecided = toDecide(recordOf(years, 0.999));
    expect(undecided?.estimate).toBeGreaterThan(40);
    expect(undecided?.estimate).toBeLessThan(400);
    expect(toDecide(recordOf(years, 0.998))).toBeUndefined();
    expect(toDecide(recordOf(years, 0.9995))).toBeUndefined();
  });

  test("an objective of 100 % allows nothing, has no share of it left, and no number shows it", () => {
    const none = recordOf(
      Array.from({ length: 5 }, () => []),
      1,
    );
    expect(toDecide(none)).toMatchObject({ estimate: Number.NaN });
    const metrics = metricsOf(none);
    expect(metrics.error_budget?.estimate).toBe(0);
    expect(metrics.error_budget_left?.estimate).toBe(0);
    expect(metrics.error_budget_left_share).toBeUndefined();
  });
});

test("the verdict needs the whole interval on one side", () => {
  const interval = {
    estimate: 0.99,
    lower: 0.98,
    upper: 0.995,
    confidence: 0.95,
    observations: 20,
    method: "",
  };
  expect(verdictOf(interval, 0.98)).toBe("met");
  expect(verdictOf(interval, 0.981)).toBe("undecided");
  expect(verdictOf(interval, 0.995)).toBe("undecided");
  expect(verdictOf(interval, 0.996)).toBe("missed");
  // From so few nothing follows, whatever the interval.
  expect(verdictOf({ ...interval, observations: 19 }, 0.98)).toBe("undecided");
});

test("nothing is estimated from nothing", () => {
  expect(estimate(recordOf([]), 0.95).services).toEqual([]);
});
