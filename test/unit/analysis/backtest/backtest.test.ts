import { describe, expect, test } from "vitest";
import { outageStatistics } from "../../../../src/text/logs/statistics.ts";
import { zoneCalled } from "../../../../src/text/logs/zones.ts";
import { DAY, HOUR, YEAR } from "../../../../src/text/units.ts";
import { range } from "../../text/logs/prometheus.ts";
import { A_YEAR, alarms, csvOf, MONDAY, modelOf, plainSite, type Row, tested } from "./logs.ts";

/** So many outages of hosts, evenly spread over the year. */
function evenly(count: number, duration = 1.4 * HOUR): Row[] {
  const start = (i: number) => ((i + 0.5) * YEAR) / count;
  return Array.from({ length: count }, (_, i) => [`esx-${(i % 20) + 1}`, start(i), start(i) + duration]);
}

/** P(X >= least), of chances from that of 0 on by the ratio of each to the one before. */
function atLeast(least: number, ofNone: number, ratio: (count: number) => number): number {
  let [below, chance] = [0, ofNone];
  for (let count = 0; count < least; chance *= ratio(++count)) below += chance;
  return 1 - below;
}

/** Four standard errors of twice a share among so many histories. */
const band = (tail: number, histories: number) => 8 * Math.sqrt((tail * (1 - tail)) / histories);

const SITE = modelOf(plainSite("1y"));

test("the figures of some outages", () => {
  const spans = [
    [0, 0, 3000],
    [1, 599, 700],
    [2, 650, 4000],
    [1, 3000, 3100],
    [1, 3200, 3300],
  ];
  // Failures: the first two, the third, the last two (of one part). At 650 three are down.
  expect(outageStatistics(spans.map(([part, start, end]) => ({ part, start, end, cause: "" })))).toEqual([
    3, 101, 6651, 1, 3,
  ]);
});

describe("against closed forms", () => {
  test("counts are Poisson's, and the rates that fit Garwood's", () => {
    const { figure, subjects, isAlarm } = tested(SITE, csvOf(evenly(27)), { ...A_YEAR, histories: 2000 });
    const { had, expected, chance, factor } = figure("hosts", "count");
    // Outages of under a minute do not count: one in 120.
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
    // Tables of Poisson's limits at 90 %: 19.06 and 37.23 for 27.
    expect(factor?.lower).toBeCloseTo(19.06 / mean, 1);
    expect(subjects[0].mtbf.lower / YEAR).toBeCloseTo(20 / 37.23, 2);
    expect(subjects[0].mtbf.upper / YEAR).toBeCloseTo(20 / 19.06, 2);
  });

  test("with a rate that is not known they are negative binomial", () => {
    // The 5 % and 95 % points of a gamma of shape 4 are 1.3663 and 7.7537; its mean is one failure a year of each host.
    const model = modelOf(plainSite(`{unknown: ${4 / 7.7537}y..${4 / 1.3663}y}`));
    const { figure, isAlarm } = tested(model, csvOf(evenly(36)), { ...A_YEAR, histories: 2000 });
    const share = 19.83 / (19.83 + 4);
    const tail = atLeast(36, (1 - share) ** 4, (count) => (share * (count + 3)) / count);
    expect(Math.abs(figure("hosts", "count").chance - 2 * tail)).toBeLessThan(band(tail, 2000));
    expect(isAlarm).toBe(false);
  });

  test("the period is that of the log, not the scenario's horizon", () => {
    const { figure } = tested(SITE, csvOf(evenly(20)), { from: MONDAY, until: MONDAY + 3 * YEAR });
    expect(Math.abs(figure("hosts", "count").expected.mean - 59.5)).toBeLessThan(4 * Math.sqrt(60 / 200));
    expect(figure("hosts", "count").isAlarm).toBe(true);
  });

  test("outages that tell the period are not held against the model", () => {
    const { figure, notes } = tested(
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

describe("alarms", () => {
  test("are rare on logs of the model itself, and not on logs of doubled rates", () => {
    // At 5 % more than 19 of 200 come three times in a thousand, and none at all hardly ever.
    const own = alarms(SITE, SITE, 200, A_YEAR, 25);
    expect(own).toBeGreaterThan(0);
    expect(own).toBeLessThan(20);
    expect(alarms(SITE, modelOf(plainSite("0.5y")), 50, A_YEAR, 25)).toBeGreaterThan(30);
  });

  test("tell durations, and failures that come together, from counts", () => {
    const alarmed = (rows: Row[]) =>
      tested(SITE, csvOf(rows), { ...A_YEAR, histories: 400 }).subjects[0].figures.flatMap((one) =>
        one.isAlarm ? one.measure : [],
      );
    expect(alarmed(evenly(20))).toEqual([]);
    expect(alarmed(evenly(20, 6 * HOUR))).toEqual(["median", "total"]);
    const [[, start, end]] = evenly(20);
    const more = [2, 3, 4, 5].map((host): Row => [`esx-${host}`, start + 120, end]);
    expect(alarmed([...evenly(20), ...more])).toContain("most");
  });

  test("what a log does not name is tested only if the log is said to be of it", () => {
    expect(tested(SITE, csvOf(evenly(20)), A_YEAR).subjects.map(({ name }) => name)).toEqual(["hosts"]);
    const { figure } = tested(SITE, csvOf(evenly(20)), { ...A_YEAR, of: ["hosts", "all"] });
    expect(figure("all", "count")).toMatchObject({ had: 0, isAlarm: true });
  });
});

test("hosts that the scenario does not call by their names are its hosts, if the log is said to be of them", () => {
  const rows: Row[] = [
    ["tom", 0, HOUR],
    ["TOM.example.com", 60, HOUR],
    ["jerry", 120, HOUR],
  ];
  const { figure } = tested(SITE, csvOf(rows), { ...A_YEAR, of: ["hosts"], histories: 20 });
  expect(figure("hosts", "most").had).toBe(2);
  expect(() => tested(SITE, csvOf(rows), { ...A_YEAR, of: ["all"] })).toThrow(
    /names 2 components, but the scenario has only 1/,
  );
});

test("people keep their hours: the period begins on its weekday, in its zone", () => {
  const people = "people: {staff: {hours: Mon..Fri 08:00..18:00, response: 1m}}";
  const model = modelOf(plainSite("10d", people, "repair: 30m"));
  const longest = (from: number, zone = "UTC") => {
    const period = { from: MONDAY + from, until: MONDAY + from + 6 * HOUR, zone: zoneCalled(zone) };
    return tested(model, csvOf([["esx-01", from, from + HOUR]]), period).figure("hosts", "median").expected
      .upper;
  };
  expect(longest(2 * DAY + 11 * HOUR)).toBeLessThan(2 * HOUR);
  expect(longest(5 * DAY + 11 * HOUR)).toBeGreaterThan(5 * HOUR);
  expect(longest(2 * DAY + 11 * HOUR, "Asia/Tokyo")).toBeGreaterThan(5 * HOUR);
});

describe("planned work", () => {
  const model = modelOf(`${plainSite("1000y")}changes: {patches: {to: site, every: 2d, takes: 20m}}`);

  test("is no failure of a host in tickets, but an outage of what needs the host", () => {
    const log = csvOf([
      ["esx-01", 0, HOUR],
      ["all", 0, HOUR],
    ]);
    const { figure } = tested(model, log, { from: MONDAY, until: MONDAY + 4 * DAY, histories: 20 });
    expect(figure("hosts", "count").expected.upper).toBe(0);
    expect(figure("all", "count").expected.lower).toBeGreaterThan(0);
  });

  test("is seen by a monitor, of the hosts that it watches and while it does", () => {
    const samples = "1".repeat(4 * 288);
    const log = range({ "esx-01:9100": samples, "esx-02:9100": samples.slice(2 * 288) }, 300);
    expect(tested(model, log, { histories: 20 }).figure("hosts", "count")).toMatchObject({
      had: 0,
      expected: { lower: 3, upper: 3 },
    });
    expect(
      tested(model, log, { histories: 20, planned: false }).figure("hosts", "count").expected.upper,
    ).toBe(0);
  });
});

test("what outages began with: as the log says, else a change or a failure that it has at that time", () => {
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
  const { subjects, notes } = tested(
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
  ["one outage and no period", csvOf(evenly(1)), {}, /observation period is empty or unknown/],
  ["nothing long enough", csvOf(evenly(3)), { shortest: DAY, ...A_YEAR }, /exclude every outage in the log/],
  ["--of what is not there", csvOf(evenly(3)), { of: ["mosr"] }, /did you mean "most"/],
])("wrong: %s", (_, log, told, message) => {
  expect(() => tested(SITE, log, told)).toThrow(message);
});
