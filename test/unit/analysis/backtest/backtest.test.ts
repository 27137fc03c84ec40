import { describe, expect, test } from "vitest";
import { outageStatistics } from "../../../../src/scenario/logs/statistics.ts";
import { timeZoneNamed } from "../../../../src/scenario/logs/zones.ts";
import { DAY, HOUR, YEAR } from "../../../../src/text/units.ts";
import { ciTest, nightlyTest } from "../../../support/cases.ts";
import { range } from "../../scenario/logs/prometheus.ts";
import { A_YEAR, countAlarms, csvOf, MONDAY, modelOf, plainSite, type Row, runBacktest } from "./logs.ts";

/** Returns `count` host outages of `duration` seconds, evenly spread over one year. */
function evenOutages(count: number, duration = 1.4 * HOUR): Row[] {
  const start = (i: number) => ((i + 0.5) * YEAR) / count;
  return Array.from({ length: count }, (_, i) => [`esx-${(i % 20) + 1}`, start(i), start(i) + duration]);
}

/**
 * Returns P(X >= `least`) for a count X with P(X = 0) = `zeroProbability` and P(X = k) / P(X = k - 1) =
 * `ratio(k)`.
 */
function atLeast(least: number, zeroProbability: number, ratio: (count: number) => number): number {
  let [below, chance] = [0, zeroProbability];
  for (let count = 0; count < least; chance *= ratio(++count)) below += chance;
  return 1 - below;
}

/**
 * Returns four standard errors of a two-sided p-value, which is twice the probability `tail` as estimated
 * from `replications` samples.
 */
const band = (tail: number, replications: number) => 8 * Math.sqrt((tail * (1 - tail)) / replications);

const SITE = modelOf(plainSite("1y"));

test("summarizes outages by failure count, median and total duration, multi-component failures and most down at once", () => {
  const spans = [
    [0, 0, 3000],
    [1, 599, 700],
    [2, 650, 4000],
    [1, 3000, 3100],
    [1, 3200, 3300],
  ];
  // There are three failures: the first two spans, the third, and the last two (on one component). At 650 s,
  // three components are down.
  expect(outageStatistics(spans.map(([part, start, end]) => ({ part, start, end, cause: "" })))).toEqual([
    3, 101, 6651, 1, 3,
  ]);
});

describe("a backtest with a closed-form answer", () => {
  ciTest("predicts Poisson counts and gives Garwood's interval for the rate", () => {
    const { figure, subjects, isAlarm } = runBacktest(SITE, csvOf(evenOutages(27)), {
      ...A_YEAR,
      histories: 2000,
    });
    const { had, expected, chance, factor } = figure("hosts", "count");
    // Outages shorter than a minute, which are one in 120, are not counted.
    const mean = 20 * (1 - 1 / 120);
    const tail = atLeast(27, Math.exp(-mean), (count) => mean / count);
    expect(Math.abs(chance - 2 * tail)).toBeLessThan(band(tail, 2000));
    expect(Math.abs(expected.mean - mean)).toBeLessThan(4 * Math.sqrt(mean / 2000));
    expect([had, expected.lower, expected.upper, isAlarm]).toEqual([
      27,
      expect.toBeOneOf([11, 12]),
      expect.toBeOneOf([28, 29, 30]),
      false,
    ]);
    // The tabulated 90 % Poisson limits for a count of 27 are 19.06 and 37.23.
    expect(factor?.lower).toBeCloseTo(19.06 / mean, 1);
    expect(subjects[0].mtbf.lower / YEAR).toBeCloseTo(20 / 37.23, 2);
    expect(subjects[0].mtbf.upper / YEAR).toBeCloseTo(20 / 19.06, 2);
  });

  ciTest("predicts negative binomial counts if the failure rate is uncertain", () => {
    // The 5 % and 95 % quantiles of a gamma distribution of shape 4 are 1.3663 and 7.7537. The mean rate is
    // one failure per host and year.
    const model = modelOf(plainSite(`{unknown: ${4 / 7.7537}y..${4 / 1.3663}y}`));
    const { figure, isAlarm } = runBacktest(model, csvOf(evenOutages(36)), { ...A_YEAR, histories: 2000 });
    const share = 19.83 / (19.83 + 4);
    const tail = atLeast(36, (1 - share) ** 4, (count) => (share * (count + 3)) / count);
    expect(Math.abs(figure("hosts", "count").chance - 2 * tail)).toBeLessThan(band(tail, 2000));
    expect(isAlarm).toBe(false);
  });

  test("simulates the period of the log, not the scenario's horizon", () => {
    const { figure } = runBacktest(SITE, csvOf(evenOutages(20)), { from: MONDAY, until: MONDAY + 3 * YEAR });
    expect(Math.abs(figure("hosts", "count").expected.mean - 59.5)).toBeLessThan(4 * Math.sqrt(60 / 200));
    expect(figure("hosts", "count").isAlarm).toBe(true);
  });

  test("does not count the outages that define the observation period against the model", () => {
    const { figure, notes } = runBacktest(
      SITE,
      csvOf([
        ["esx-01", 0, HOUR],
        ["esx-02", DAY, DAY + HOUR],
      ]),
    );
    expect(figure("hosts", "count")).toMatchObject({ had: 2, chance: 1, expected: { lower: 2 } });
    expect(notes.join()).toMatch(/Specify --from and --until/);
  });
});

describe("backtest alarms", () => {
  nightlyTest(
    "are rare on logs drawn from the model itself, and frequent on logs with doubled failure rates",
    () => {
      // At a 5 % level, more than 19 alarms in 200 have a probability of 0.003, and no alarms at all are very
      // unlikely.
      const falseAlarms = countAlarms(SITE, SITE, 200, A_YEAR, 25);
      expect(falseAlarms).toBeGreaterThan(0);
      expect(falseAlarms).toBeLessThan(20);
      expect(countAlarms(SITE, modelOf(plainSite("0.5y")), 50, A_YEAR, 25)).toBeGreaterThan(30);
    },
  );

  ciTest("distinguish deviations in duration and in simultaneous failures from deviations in count", () => {
    const alarmed = (rows: Row[]) =>
      runBacktest(SITE, csvOf(rows), { ...A_YEAR, histories: 400 }).subjects[0].figures.flatMap(
        (statistic) => (statistic.isAlarm ? statistic.measure : []),
      );
    expect(alarmed(evenOutages(20))).toEqual([]);
    expect(alarmed(evenOutages(20, 6 * HOUR))).toEqual(["median", "total"]);
    const [[, start, end]] = evenOutages(20);
    const more = [2, 3, 4, 5].map((host): Row => [`esx-${host}`, start + 120, end]);
    expect(alarmed([...evenOutages(20), ...more])).toContain("most");
  });

  test("cover a service that the log does not name only if --of lists it", () => {
    expect(runBacktest(SITE, csvOf(evenOutages(20)), A_YEAR).subjects.map(({ name }) => name)).toEqual([
      "hosts",
    ]);
    const { figure } = runBacktest(SITE, csvOf(evenOutages(20)), { ...A_YEAR, of: ["hosts", "all"] });
    expect(figure("all", "count")).toMatchObject({ had: 0, isAlarm: true });
  });
});

test("treats unknown names in the log as the scenario's hosts if --of specifies hosts", () => {
  const rows: Row[] = [
    ["tom", 0, HOUR],
    ["TOM.example.com", 60, HOUR],
    ["jerry", 120, HOUR],
  ];
  const { figure } = runBacktest(SITE, csvOf(rows), { ...A_YEAR, of: ["hosts"], histories: 20 });
  expect(figure("hosts", "most").had).toBe(2);
  expect(() => runBacktest(SITE, csvOf(rows), { ...A_YEAR, of: ["all"] })).toThrow(
    /names 2 components, but the scenario has only 1/,
  );
});

test("applies working hours according to the weekday and time zone in which the period begins", () => {
  const people = "people: {staff: {hours: Mon..Fri 08:00..18:00, response: 1m}}";
  const model = modelOf(plainSite("10d", people, "repair: 30m"));
  const longest = (from: number, zone = "UTC") => {
    const period = { from: MONDAY + from, until: MONDAY + from + 6 * HOUR, zone: timeZoneNamed(zone) };
    return runBacktest(model, csvOf([["esx-01", from, from + HOUR]]), period).figure("hosts", "median")
      .expected.upper;
  };
  expect(longest(2 * DAY + 11 * HOUR)).toBeLessThan(2 * HOUR);
  expect(longest(5 * DAY + 11 * HOUR)).toBeGreaterThan(5 * HOUR);
  expect(longest(2 * DAY + 11 * HOUR, "Asia/Tokyo")).toBeGreaterThan(5 * HOUR);
});

describe("planned work", () => {
  const model = modelOf(
    `${plainSite("1000y")}changes: {patches: {to: site, every: 2d, first: 1d, takes: 20m}}`,
  );

  test("does not count as a host failure in a ticket log, but counts as an outage of a service that needs the host", () => {
    const log = csvOf([
      ["esx-01", 0, HOUR],
      ["all", 0, HOUR],
    ]);
    const { figure } = runBacktest(model, log, { from: MONDAY, until: MONDAY + 4 * DAY, histories: 20 });
    expect(figure("hosts", "count").expected.upper).toBe(0);
    expect(figure("all", "count").expected.lower).toBeGreaterThan(0);
  });

  test("counts in monitoring data, but only for the monitored hosts and periods", () => {
    const samples = "1".repeat(4 * 288);
    const log = range({ "esx-01:9100": samples, "esx-02:9100": samples.slice(2 * 288) }, 300);
    expect(runBacktest(model, log, { histories: 20 }).figure("hosts", "count")).toMatchObject({
      had: 0,
      expected: { lower: 3, upper: 3 },
    });
    expect(
      runBacktest(model, log, { histories: 20, planned: false }).figure("hosts", "count").expected.upper,
    ).toBe(0);
  });
});

test("takes an outage's cause from the log, or else from a change or failure logged at that time", () => {
  const model = modelOf(`${plainSite("1y")}changes: {releases: {to: most, every: 7d}}`);
  const outage = (day: number, cause?: string): Row => ["most", day * DAY, day * DAY + HOUR, cause];
  const release = (day: number): Row => ["Deployment", day * DAY - 1800, Infinity];
  const rows = [
    outage(1, "DNS"),
    ...[2, 3, 4, 5].map((day) => outage(day)),
    release(2),
    release(3),
    release(4.9),
  ];
  const { subjects, notes } = runBacktest(
    model,
    csvOf([...rows, ["esx-03", 4 * DAY, 5 * DAY], ["printer", 0, 1]]),
    {
      ...A_YEAR,
      names: { deployment: "releases" },
    },
  );
  expect(subjects[1].began.inLog).toEqual([
    { cause: "releases", count: 2 },
    { cause: "DNS", count: 1 },
    { cause: "failure of hosts", count: 1 },
  ]);
  expect(subjects[0].began.inModel[0].cause).toBe("host failure");
  expect(notes.at(-1)).toMatch(/^Ignored names that are not in the scenario .*: "printer".$/);
});

test.each<[string, string, object, RegExp]>([
  [
    "no name of the scenario",
    csvOf([["x", 0, HOUR]]),
    A_YEAR,
    /none of the names in the log matches the scenario: "x"/,
  ],
  ["no names", "start,end\n2025-02-01,2025-02-02", A_YEAR, /a single service with --of/],
  ["one outage and no period", csvOf(evenOutages(1)), {}, /observation period is empty or unknown/],
  [
    "nothing long enough",
    csvOf(evenOutages(3)),
    { shortest: DAY, ...A_YEAR },
    /exclude every outage in the log/,
  ],
  ["--of what is not there", csvOf(evenOutages(3)), { of: ["mosr"] }, /did you mean "most"/],
])("rejects invalid input: %s", (_, log, options, message) => {
  expect(() => runBacktest(SITE, log, options)).toThrow(message);
});
