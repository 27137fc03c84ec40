/**
 * Exponential lifetimes whose rate is gamma distributed, shape 2 and mean 1 a year: it is below x with the chance 1 - (1 + 2x) exp(-2x),
 * and the failures of a year are negative binomial, (k + 1) (2/3)^2 (1/3)^k. Each takes two hours.
 */
import { describe, expect, test } from "vitest";
import { compare, parseScenario, type RunOptions, run } from "../../../src/index.ts";
import { provedTest } from "../../support/cases.ts";

const HOUR = 3600;
/** The 2.5th and 97.5th percentile of the rate; the range is from the 5th and 95th, 0.17768 and 2.37193. */
const [LOW, HIGH] = [0.1211, 2.7858];

const SCENARIO = `
clusters:
  site:
    platform: plain
    hosts:
      a: {count: 1, failures: {f: {mtbf: {unknown: 0.421598y..5.62809y}, repair: 2h}}}
      b: {count: 1, failures: {f: {mtbf: 100y, repair: {unknown: 1h..4h}}}}
services:
  s: {needs: a, downtime: 1 kEUR/h, objective: [99.95%, {availability: 99.92%, years: 50%}]}
  t: {needs: b}
variants:
  known: {clusters.site.hosts.a.failures.f.mtbf: 2y, clusters.site.cost: 1 kEUR/y}
`;

const expectNear = (value: number | undefined, exact: number, share: number) =>
  expect(Math.abs(Number(value) / exact - 1), `${value}, not ${exact}`).toBeLessThan(share);

describe.each<[RunOptions, number]>([
  // Three standard errors of the mean, and half a percent for the tails beyond the last worlds.
  [{ method: "forced", replications: 200 }, 0.02],
  [{ method: "plain", replications: 20_000 }, 0.03],
])("%o", (options, error) => {
  test("mean, interval, years and what to measure are those of the conjugate model", async () => {
    const { services, risks } = await run(parseScenario(SCENARIO), { ...options, workers: 1 });
    const [{ metrics, each, thresholds }] = services;
    expectNear(metrics.downtime_per_year.estimate, 2 * HOUR, error);
    // Ends are those of the second and third world of a hundred: a little further out.
    expectNear(metrics.downtime_per_year.upper, 2 * HOUR * HIGH, 0.1);
    expectNear(metrics.outages_per_year.lower, LOW, 10 * error);
    expectNear(metrics.downtime_per_year_luck?.upper, 2 * HOUR, 2 * error);
    // With the mean rate it would be 63 %, and 1.9 % of years would have more than three.
    expectNear(metrics.chance_of_outage_over_an_hour?.estimate, 5 / 9, error);
    expectNear(1 - each.years_keeping[0].value.estimate, 11 / 243, 4 * error);
    expectNear((1 - Number(metrics.availability_worst_year_in_100?.estimate)) * 8760, 10, error);
    expect(each.doubt_share[0].of).toBe("clusters.site.hosts.a.failures.f.mtbf");
    expectNear(each.downtime_per_year_given[0].value.estimate, 2 * HOUR * 0.8392, 2 * error);
    // 4.4 hours are allowed: twice the mean, and yet one world in fifteen has more.
    expect(thresholds.map(({ verdict }) => verdict)).toEqual(["undecided", "met"]);
    expectNear(risks[0].cost_upper, 2000 * HIGH, 0.1);
  });
});

provedTest(
  "a rate known to be 0.5 is better in 2/e of all worlds, and worth half a failure a year in 3/e^2",
  async () => {
    const { differences } = await compare(parseScenario(SCENARIO), {
      method: "plain",
      replications: 20_000,
      workers: 1,
    });
    const of = (metric: string) => differences.find((one) => one.metric === metric);
    expectNear(of("downtime_per_year")?.chance_better, 2 / Math.E, 0.05);
    expectNear(of("cost_in_all")?.chance_better, 3 / Math.E ** 2, 0.05);
    expect(of("downtime_per_year")?.verdict).toBe("undecided");
  },
);
