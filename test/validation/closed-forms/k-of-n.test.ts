import { describe, expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { outagesBegun, simulate, totals, unavailability } from "../../support/simulate.ts";
import * as exact from "../oracles/k-of-n.ts";
import { expectMean, expectRatio } from "./expect-exact.ts";

const HOUR = 3600;

/**
 * Returns a scenario that needs `need` of `n` hosts. Each host fails after `mtbf` hours and is repaired in 10
 * h, on average.
 */
function site(n: number, need: number, times: string, mtbf = 100): string {
  return `
${times}
clusters:
  shop: {platform: plain, hosts: {host: {count: ${n}, failures: {breakdown: {mtbf: ${mtbf}h, mttr: 10h}}}}}
services: {line: {needs: ${need} of shop}}
`;
}

function units(n: number, need: number, mtbf = 100): exact.Units {
  return { n, need, failureRate: 1 / (mtbf * HOUR), repairRate: 1 / (10 * HOUR) };
}

describe.each([
  [2, 3],
  [3, 5],
  [1, 2],
  [4, 4],
])("in the long run, %i of %i independently repaired hosts", (need, n) => {
  const result = simulate(site(n, need, "horizon: 8500h\nwarmUp: 500h"), cases(100));

  test("match the binomial unavailability", () => {
    expectMean(unavailability(result), exact.unavailability(units(n, need)));
  });

  test("have outages at the rate at which a host fails while just enough are up", () => {
    const perSecond = outagesBegun(result).map((outages) => outages / (8_000 * HOUR));
    expectMean(perSecond, exact.outageFrequency(units(n, need)));
  });

  test("have a mean outage duration of unavailability divided by outage frequency", () => {
    expectRatio(totals(result, "downtime_s"), outagesBegun(result), exact.meanOutage(units(n, need)));
  });
});

describe("in the first hours after starting with all hosts up, two of three hosts", () => {
  const hours = 12;
  const result = simulate(site(3, 2, `initialState: new\nhorizon: ${hours}h`, 40), cases(8000));
  const interval = exact.intervalUnavailability(units(3, 2, 40), hours * HOUR);

  test("match the interval unavailability, which is well below the long-run value", () => {
    expect(interval.unavailability).toBeLessThan(0.6 * exact.unavailability(units(3, 2, 40)));
    expectMean(unavailability(result), interval.unavailability);
  });

  test("match the expected number of outages", () => {
    expectMean(totals(result, "outages"), interval.expectedOutages);
  });
});

test("the failure modes of one host act in series, each with an independent clock", () => {
  const result = simulate(
    `
horizon: 4200h
warmUp: 200h
clusters:
  shop:
    platform: plain
    hosts:
      host:
        failures:
          often: {mtbf: 20h, mttr: 2h}
          long: {mtbf: 100h, mttr: 25h}
          fixed: {lifetime: 30h, renewed: repair, repair: 5h}
services: {line: {needs: shop}}
`,
    cases(50),
  );
  expectMean(unavailability(result), exact.seriesUnavailability([2 / 22, 25 / 125, 5 / 35]));
});

test.each([
  // One in ten survives a year, so exp(-rate x 1 year) = 0.1.
  ["afr: 90%", Math.log(10)],
  ["fit: 500000", (500_000 / 1e9) * 8760],
  ["mtbf: 100d", 3.65],
])("%s gives the matching number of failures per year of 8,760 h", (rate, perYear) => {
  const result = simulate(
    `
horizon: 10y
clusters: {shop: {platform: plain, hosts: {host: {count: 10, failures: {breakdown: {${rate}, mttr: 0s}}}}}}
`,
    cases(100),
  );
  expectMean([...result.activity.host_failures], 10 * 10 * perYear);
});
