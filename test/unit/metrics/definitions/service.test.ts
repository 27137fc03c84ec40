import { describe, expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { availabilitySloVerdict } from "../../../../src/metrics/definitions/service/objective.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import { metricRows } from "../../../../src/metrics/estimates/metric-rows.ts";
import { smallSampleWarnings } from "../../../../src/metrics/estimates/warnings.ts";
import { HOUR, STUB_MODEL, type StubOutage, StubSimulator, YEAR } from "../../../support/simulator.ts";

function recordOf(
  replications: readonly (readonly StubOutage[])[],
  objective = 0.999,
  horizon = YEAR,
): RunAccumulator {
  const services = [{ name: "api", objective }];
  const record = new RunAccumulator({
    services,
    causes: ["power", "disk"],
    ...STUB_MODEL,
    instances: 5,
    warmUp: 0,
    horizon,
  });
  const simulator = new StubSimulator((replication) => replications[replication], 1, horizon);
  for (let replication = 0; replication < replications.length; replication++) {
    simulator.run("s", replication);
    // Adds the rows in batches of one and of several replications.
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

/** Four years, three of which stay within the 8.76 h of downtime that 99.9 % allows. */
const FOUR_YEARS = [[], [outage(1, 0)], [outage(1, 0), outage(1, 1)], [outage(10, 1)]];

const estimatesOf = (record: RunAccumulator) => estimateRun(record, 0.95);

/** Returns the metrics of the record's only service. */
const metricsOf = (record: RunAccumulator) => estimatesOf(record).services[0].metrics;

const rowsOf = (record: RunAccumulator) => metricRows(estimatesOf(record), { name: "v" });

describe("for a service observed for four years", () => {
  const estimates = estimatesOf(recordOf(FOUR_YEARS));
  const [{ metrics, shares, objective }] = estimates.services;

  test("downtime, availability and outages per year are the means of the years", () => {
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

  test("a mean downtime of 3.25 h leaves 5.51 h of the error budget of 8.76 h", () => {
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

  test("one of four years has no outage, and the median year has 1.5 h of downtime", () => {
    expect(metrics.share_of_years_without_outage).toMatchObject({ estimate: 0.25, observations: 4 });
    expect(metrics.availability_median_year?.estimate).toBeCloseTo(1 - 1.5 / 8760, 12);
    expect(metrics.availability_worst_year_in_10).toBeUndefined();
  });

  test("the mean, median and longest outage durations are estimated", () => {
    expect(metrics.outage_duration_mean?.estimate).toBeCloseTo(3.25 * HOUR, 6);
    expect(metrics.outage_duration_median?.estimate).toBe(HOUR);
    expect(metrics.outage_duration_longest).toMatchObject({ estimate: 10 * HOUR, method: "longest seen" });
  });

  test("downtime shares by cause are listed largest first", () => {
    expect(shares.downtime_share.map(({ of, value }) => [of, value.estimate])).toEqual([
      ["disk", expect.closeTo(11 / 13, 12)],
      ["power", expect.closeTo(2 / 13, 12)],
    ]);
  });

  test("platform activity is scaled to a year", () => {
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

  test("a warning reports that few replications had an outage", () => {
    expect(smallSampleWarnings(recordOf(FOUR_YEARS))).toEqual([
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

  test("downtime has an upper bound from the rule of three, and the objective is undecided", () => {
    expect(metrics.downtime_per_year.estimate).toBe(0);
    expect(metrics.downtime_per_year.upper / YEAR).toBeCloseTo(1 - 0.05 ** (1 / 50), 12);
    expect(metrics.outages_per_year.upper).toBeCloseTo(-Math.log(0.05) / 50, 12);
    expect(objective?.verdict).toBe("undecided");
    expect(metrics.outage_duration_median).toBeUndefined();
    expect(shares.downtime_share).toEqual([]);
  });

  test("infinite nines become null in JSON, and a warning is given", () => {
    const nines = rowsOf(record).find(({ metric }) => metric === "nines");
    expect(JSON.parse(JSON.stringify(nines))).toMatchObject({ estimate: null, upper: null });
    expect(smallSampleWarnings(record)[0].message).toContain("No outage occurred in 50 replications");
  });
});

test("uses the Kaplan-Meier estimator for outages that the horizon censors", () => {
  const cut = recordOf([[outage(1, 0)], [outage(2, 0)], [outage(3, 0, true)], [outage(4, 0)]]);
  const { outage_duration_median: median, outage_duration_p95: p95 } = metricsOf(cut);
  // The survival function falls to 3/4, 1/2 and 0. The third outage is censored, so it leaves the risk set
  // without a step.
  expect(median?.estimate).toBe(2 * HOUR);
  expect(p95?.estimate).toBe(4 * HOUR);
  expect(median?.method).toContain("Kaplan-Meier");
  const last = recordOf([[outage(1, 0)], [outage(2, 0, true)]]);
  expect(metricsOf(last).outage_duration_longest?.method).toBe("longest seen, cut off by the horizon");
});

test("gives a cause with all of the observed downtime a share whose lower bound is below 1", () => {
  const years = Array.from({ length: 20 }, (_, year) => [outage(1 + (year % 3), 1)]);
  const [{ value }] = estimatesOf(recordOf(years)).services[0].shares.downtime_share;
  expect(value.estimate).toBe(1);
  expect(value.upper).toBe(1);
  expect(value.lower).toBeLessThan(1);
});

describe("replications that are not one year long", () => {
  const long = [
    [{ ...outage(20, 0), start: YEAR - 15 * HOUR }],
    [outage(1, 0), { ...outage(2, 0), start: 2 * YEAR }],
    ...Array.from({ length: 8 }, () => []),
  ];

  test("contribute each whole year separately when they last 2.5 years", () => {
    const metrics = metricsOf(recordOf(long, 0.999, 2.5 * YEAR));
    // One outage has 15 h before a year boundary and 5 h after it, and another replication has 1 h. The 2 h
    // outage is outside the whole years.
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

  test("are judged against the objective as a whole, without yearly metrics, when they last 90 days", () => {
    const record = recordOf([[outage(4, 0)], [outage(3, 0)], [], []], 0.9985, 90 * 24 * HOUR);
    const metrics = metricsOf(record);
    // An objective of 99.85 % allows 3.24 h in 90 days, and 13.14 h in a year.
    expect(metrics.chance_of_meeting_objective).toMatchObject({
      estimate: 0.75,
      method: "share of histories of 90 days; Wilson score",
    });
    expect(metrics.error_budget?.estimate).toBeCloseTo(13.14 * HOUR, 6);
    expect(rowsOf(record).some(({ metric }) => /_year_in_|median_year|_years_/.test(metric))).toBe(false);
  });
});

describe("the number of replications needed to decide an objective", () => {
  const toDecide = (record: RunAccumulator) => metricsOf(record).replications_to_decide;
  const years = Array.from({ length: 40 }, (_, year) => [outage(8 + (year % 3), 0)]);

  test("is reported only while the objective is undecided", () => {
    // Mean downtime is 9 h, with a standard error of 0.13 h. The budgets are 8.76 h at 99.9 %, 17.5 h at 99.8
    // % and 4.4 h at 99.95 %.
    const undecided = toDecide(recordOf(years, 0.999));
    expect(undecided?.estimate).toBeGreaterThan(40);
    expect(undecided?.estimate).toBeLessThan(400);
    expect(toDecide(recordOf(years, 0.998))).toBeUndefined();
    expect(toDecide(recordOf(years, 0.9995))).toBeUndefined();
  });

  test("is NaN for an objective of 100 %, whose error budget is 0 and has no remaining share", () => {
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

test("decides an objective only if the whole interval is on one side of it", () => {
  const interval = {
    estimate: 0.99,
    lower: 0.98,
    upper: 0.995,
    confidence: 0.95,
    observations: 20,
    method: "",
  };
  expect(availabilitySloVerdict(interval, 0.98)).toBe("met");
  expect(availabilitySloVerdict(interval, 0.981)).toBe("undecided");
  expect(availabilitySloVerdict(interval, 0.995)).toBe("undecided");
  expect(availabilitySloVerdict(interval, 0.996)).toBe("missed");
  // Fewer than 20 observations decide nothing, whatever the interval.
  expect(availabilitySloVerdict({ ...interval, observations: 19 }, 0.98)).toBe("undecided");
});

test("estimates no services from zero replications", () => {
  expect(estimateRun(recordOf([]), 0.95).services).toEqual([]);
});
