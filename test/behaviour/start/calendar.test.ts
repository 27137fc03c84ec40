/** Tests the calendar offset of settled replications. */
import { describe, expect, test } from "vitest";
import { accountsOf } from "../../../src/engine/rare-events/evidence/account.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { DAY, HOUR, YEAR } from "../../../src/text/units.ts";
import { caveatsAndGaps } from "../../../src/warnings/caveats.ts";
import { estimateServices } from "../../support/estimate-services.ts";
import { mean, simulate, totals } from "../../support/simulate.ts";

function site(changes, objective = "99.99%") {
  return `clusters:
  east: {platform: plain, hosts: {e: {count: 1, failures: none}}}
  west: {platform: plain, hosts: {w: {count: 1, failures: none}}}
  north: {platform: plain, hosts: {n: {count: 1, failures: none}}}
changes: {${changes}}
services:
  east-app: {needs: e, objective: ${objective}}
  west-app: {needs: w}
  either: {needs: 1 of e + w}`;
}

const resolve = (text) => parseScenario(text, "site.yaml");
const caveatsOf = (text) => caveatsAndGaps(resolve(text), compile(resolve(text)));
const downtime = (text, service) => mean(totals(simulate(text, 1000), "downtime_s", service));

test.each([30, 240, 250, 1095, 3650])(
  "a change every %d days has its long-run number of rollouts",
  (days) => {
    const found = downtime(site(`a: {to: east, every: ${days}d, takes: 1h}`), 0);
    expect(found / ((365 / days) * HOUR)).toBeCloseTo(1, 1.5);
  },
);

test("a change with `first` keeps its dates", () => {
  const { outages } = simulate(site("a: {to: east, every: 200d, first: 10d, takes: 1h}"), 2);
  expect([...outages.start_s]).toEqual([10, 210, 10, 210].map((day) => day * DAY));
});

test("designs share the offset", () => {
  const [a, b] = ["1h", "20d"].map((takes) =>
    simulate(site(`a: {to: east, every: 100d, takes: ${takes}}`), 5).outages.start_s.filter(
      (start) => start > 0,
    ),
  );
  expect(a).toEqual(b);
  expect(new Set(a).size).toBe(a.length);
});

describe("changes that collide in the long run still do", () => {
  test.each([
    ["a: {to: east, every: 30d, takes: 1h}, b: {to: west, every: 30d, takes: 1h}"],
    ["a: {to: east, every: 90d, takes: 1h}, b: {to: west, every: 30d, takes: 1h}"],
    ["a: {to: east, every: 30d, takes: 1h}, b: {to: west, every: 30d, first: 15d, takes: 1h}"],
    ["a: {to: east, every: 90d, first: 45d, takes: 1h}, b: {to: west, every: 30d, takes: 1h}"],
    ["a: {to: east, every: 1050d, takes: 1h}, b: {to: west, every: 30d, first: 15d, takes: 1h}"],
    [
      "a: {to: east, every: 50d, takes: 1h}, b: {to: west, every: 10d, takes: 1h}, c: {to: north, every: 30d, first: 1d}",
    ],
  ])("%s", (changes) => {
    expect(downtime(site(changes), 0)).toBeGreaterThan(1000);
    expect(downtime(site(changes), 2)).toBeCloseTo(downtime(site(changes), 0), 3);
  });

  test("and a rare one among them is still rolled out", () => {
    const changes = "a: {to: east, every: 1050d, takes: 1h}, b: {to: west, every: 30d, first: 15d}";
    expect(downtime(site(changes), 0) / ((12 / 35) * HOUR)).toBeCloseTo(1, 1);
  });
});

describe("a change every 50 years", () => {
  const text = site("a: {to: east, every: 50y, takes: 8h}");

  test("has an entry only for the services that it can harm", () => {
    const entries = accountsOf(compile(resolve(text))).map((own) =>
      own.filter(({ kind }) => kind === "rare-rollout"),
    );
    const entry = { cause: "a", failures: 1 / 50, seconds: 8 * HOUR };
    expect(entries).toMatchObject([[entry], [], [entry]]);
  });

  test("widens the interval until a run has ten rollouts", () => {
    const withCrashes = text.replace(
      "failures: none",
      "failures: {from: none, crash: {mtbf: 10d, repair: 1s}}",
    );
    const estimate = (replications, seed) =>
      estimateServices(withCrashes, "plain", replications, seed).services[0].metrics.downtime_per_year;
    const exact = (8 * HOUR) / 50 + YEAR / (10 * DAY);
    for (const seed of ["a", "b", "c", "d", "e", "f"])
      expect(estimate(20, seed).upper).toBeGreaterThan(exact);
    expect(estimate(490).method).toContain("widened");
    expect(estimate(510).method).not.toContain("widened");
  });
});

describe("two changes that seldom collide", () => {
  const SELDOM = "a: {to: east, every: 3y, takes: 10d}, b: {to: west, every: 251d, takes: 3d}";
  const collisionsOf = (changes) =>
    accountsOf(compile(resolve(site(changes)))).map((own) =>
      own.filter(({ during }) => during !== undefined),
    );

  test("have an entry for the service that needs either host", () => {
    // The rollouts begin whole days apart, so at most 14 distances collide in 1,095 times 251 days.
    const entry = {
      cause: "a",
      during: "b",
      failures: expect.closeTo((365 * 14) / (1095 * 251), 9),
      seconds: 3 * DAY,
    };
    expect(collisionsOf(SELDOM)).toMatchObject([[], [], [entry]]);
    expect(collisionsOf(SELDOM.replace("3y", "3y, first: 1d"))[2][0].failures).toBeCloseTo(
      (365 * 13) / (1095 * 251),
      9,
    );
  });

  test.each([
    ["both have dates", SELDOM.replaceAll("takes", "first: 1d, takes")],
    ["one interval is a multiple of the other", SELDOM.replace("251d", "1y")],
    ["they collide every year", SELDOM.replace("3y", "90d").replace("251d", "31d")],
  ])("have no entry if %s", (_, changes) => {
    expect(collisionsOf(changes).flat()).toEqual([]);
  });

  test("keep the long-run downtime within the interval of a short run", () => {
    const text = site(SELDOM).replaceAll(
      "failures: none",
      "failures: {from: none, crash: {mtbf: 10d, repair: 1s}}",
    );
    const exact = (YEAR * 10 * 3) / (1095 * 251);
    for (const seed of ["a", "b", "c", "d", "e", "f"])
      expect(
        estimateServices(text, "plain", 40, seed).services[2].metrics.downtime_per_year.upper,
      ).toBeGreaterThan(exact);
  });
});

test.each([
  ["a: {to: east, every: 250d, first: 125d}", [["a"]]],
  ["a: {to: east, every: 250d, first: 0s}", [["a"]]],
  ["a: {to: east, every: 100d, first: 90d}", []],
  ["a: {to: east, every: 30d, first: 200d}", [["a"]]],
  ["a: {to: east, every: 250d}", []],
  ["a: {to: east, every: 3y}, b: {to: west, every: 3y, first: 2y}", [["a", "b"], ["b"]]],
])("with %s, the number of rollouts is untypical for %j", (changes, parts) => {
  expect(caveatsOf(site(changes)).map((warning) => warning.parts)).toEqual(parts);
});

test.each([
  ["to: east", "", true],
  ["to: east, hours: Sat 00:00..08:00", "", false],
  ["to: west", "", false],
  ["to: east", ", excluding: maintenance", false],
  ["to: east, failures: {bad: {chance: 1%, repair: 1h}}", ", excluding: maintenance", true],
])("a change with %s and an SLO with hours%s has an assumed time of day: %s", (change, more, isWarned) => {
  const slo = `{availability: 99.8%, hours: Mon..Fri 08:00..18:00${more}}`;
  const codes = caveatsOf(site(`a: {every: 7d, takes: 10m, ${change}}`, slo)).map(({ code }) => code);
  expect(codes).toEqual(isWarned ? ["assumed-time-of-day"] : []);
});
