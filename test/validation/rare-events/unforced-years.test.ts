/** Checks yearly figures where outages are no Poisson process, against closed forms. */
import { expect, test } from "vitest";
import { nightlyTest } from "../../support/cases.ts";
import { runModel } from "./beyond-the-branch/run.ts";

/** The two VMs share a rack in 2 of 11 placements, and then have a Poisson count of outages with mean 2. */
const pair = (objective: string, apart = "host") => `
domains: {rack: {count: 4, failures: {from: none, f: {mtbf: 6 months, repair: 1h}}}}
clusters:
  c:
    platform: plain
    hosts: {h: {count: 12, in: rack}}
    instances: {web: {count: 2, apart: ${apart}, storage: local}}
services: {s: {needs: 1 of web, objective: ${objective}}}`;

/** One release a year cannot fail twice, whereas a Poisson process does in 0.5 % of years. */
const release = (objective: string) => `
clusters: {c: {platform: plain, hosts: {h: 1}}}
changes: {r: {to: s, every: 1y, failures: {bug: {chance: 10%, noticed: 0s, repair: 3h}}}}
services: {s: {needs: h, objective: ${objective}}}`;

const POWER_TESTS = `
domains: {feed: {failures: {from: none}}}
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {rare: {mtbf: 10y, repair: 1s}, trip: {chance: 30%, when: feed, repair: 1h}}}}}}
script: [{at: 100d, fail: feed, for: 1m}, {at: 200d, fail: feed, for: 1m}]
services: {s: {needs: h, objective: {availability: 99.98%, years: 93%}}}`;

const WITHOUT_OUTAGE = 1 - (2 / 11) * (1 - Math.exp(-2));

const PLACEMENTS = [
  ["placements", pair("{availability: 99.97%, years: 97%}"), 1 - (2 / 11) * (1 - 5 * Math.exp(-2)), "missed"],
  ["placements, for an RTO", pair("{rto: 30m, years: 77%}"), WITHOUT_OUTAGE, "met"],
];

async function expectVerdict([, text, exact, verdict], replications?: number) {
  const { run, metric } = await runModel(text, { replications });
  expect(run.objectives.at(-1)?.verdict).toBe(verdict);
  expect(metric("years_keeping").lower).toBeLessThanOrEqual(exact);
  expect(metric("years_keeping").upper).toBeGreaterThanOrEqual(exact);
}

test.for(PLACEMENTS)("800 unforced years decide the verdict with %s", (row) => expectVerdict(row, 800));

nightlyTest.for(PLACEMENTS)("a default run decides the verdict with %s", (row) => expectVerdict(row));

test.for([
  ["a calendar", release("{availability: 99.95%, years: 99.7%}"), 1, "met"],
  ["a calendar, for windows", release("{availability: 99.5%, window: 30d, years: 99.7%}"), 1, "met"],
])("unforced years decide the verdict with %s", (row) => expectVerdict(row));

test("with scripted demands, the unforced years cover the exact share", async () => {
  // The plan of this seed has trips in its branches. Those of the seeds 1 and 2 leave all trips to chance.
  const { metric } = await runModel(POWER_TESTS, { replications: 800, seed: "3" });
  expect(metric("years_keeping").method).toContain("unforced");
  expect(metric("years_keeping").lower).toBeLessThanOrEqual(1 - 0.3 ** 2);
  expect(metric("years_keeping").upper).toBeGreaterThanOrEqual(1 - 0.3 ** 2);
});

nightlyTest("with scripted demands, no seed meets the SLO, and their mean is the exact share", async () => {
  const shares = [];
  for (let seed = 1; seed <= 10; seed++) {
    const { run, metric } = await runModel(POWER_TESTS, { replications: undefined, seed: `${seed}` });
    expect(run.objectives.at(-1)?.verdict).toMatch(seed === 2 ? /missed/ : /missed|undecided/);
    shares.push(metric("years_keeping").estimate);
  }
  // One run has a standard error of 0.006, so this allows 2.6 standard errors of the mean.
  expect(shares.reduce((a, b) => a + b) / shares.length).toBeCloseTo(1 - 0.3 ** 2, 2);
});

test("other yearly figures are marked, and have finite bounds that cover the exact value", async () => {
  // Counted years bound the p99 from above only if there are at least 368 of them.
  const { metric } = await runModel(pair("99%"), { replications: 400 });
  for (const [name, exact] of [
    ["share_of_years_without_outage", WITHOUT_OUTAGE],
    ["availability_worst_year_in_100", 1 - 4 / 8760],
  ] as const) {
    expect(metric(name).method).toContain("approximate");
    expect(metric(name).lower).toBeGreaterThan(0);
    expect(metric(name).lower).toBeLessThan(exact);
    expect(metric(name).upper).toBeGreaterThan(exact);
  }
});

test("a placement that is the same in every replication keeps its synthesized years", async () => {
  const { metric } = await runModel(pair("99%", "rack"));
  expect(metric("share_of_years_without_outage").method).not.toContain("unforced");
});

/** The VM cannot move, and starts on the one host of `hosts` that depends on the failing row. */
const unlucky = (hosts: number, mtbf: string, objective: string) => `
domains: {bad: {kind: row, failures: {f: {mtbf: ${mtbf}, repair: 5h}}}, good: {kind: row}}
clusters:
  c:
    platform: plain
    hosts: {h: {count: ${hosts}, start: 0s, in: {bad: 1, good: ${hosts - 1}}}}
    instances: {db: {count: 1, start: 0s, storage: local}}
services: {s: {needs: db, objective: ${objective}}}`;

const WEAR = `
initialState: new
domains: {a: {kind: row, failures: {wear: {lifetime: {weibull: {shape: 4, mean: 2.1y}}, repair: 5h}}}}
clusters: {c: {platform: plain, hosts: {h: 1}}}
services: {s: {needs: a, objective: {availability: 99.9%, years: 99.97%}}}`;

const rareRelease = (objective: string) => release(objective).replace("10%", "3%");

// Each of these SLOs on availability tolerates one outage a year, but not two.
test.each([
  ["rare bad releases", rareRelease("{availability: 99.95%, years: 99.99%}"), 1],
  ["rare bad releases and windows", rareRelease("{availability: 99.5%, window: 30d, years: 99.99%}"), 1],
  // Two lifetimes of shape 4 fit into a year with a chance of about p^2 * 4! * 4! / 8!, where p is 0.035.
  ["rare wear-out", WEAR, 1 - 0.035 ** 2 / 70],
  [
    "a placement with rare outages",
    unlucky(3, "10y", "{availability: 99.9%, years: 99.9%}"),
    1 - (1 - 1.1 * Math.exp(-0.1)) / 3,
  ],
  ["a rare placement and an RTO", unlucky(60, "1y", "{rto: 1h, years: 98.7%}"), 1 - (1 - Math.exp(-1)) / 60],
])("300 unforced years leave a strict SLO undecided with %s", async (_, text, exact) => {
  const { run, metric } = await runModel(text, { replications: 300 });
  expect(run.objectives.at(-1)?.verdict).toBe("undecided");
  expect(metric("years_keeping").method).toContain("unforced");
  expect(metric("years_keeping").lower).toBeLessThanOrEqual(exact);
  expect(metric("years_keeping").upper).toBeGreaterThanOrEqual(exact);
});

test("synthesized years decide a strict SLO if redundancy hides the wear-out", async () => {
  const redundant = WEAR.replace("kind: row,", "kind: row, count: 2,").replace("needs: a", "needs: 1 of a");
  const { run, metric } = await runModel(redundant);
  expect(run.objectives.at(-1)?.verdict).toBe("met");
  expect(metric("years_keeping").method).not.toContain("unforced");
});
