import { describe, expect, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { outagesBegun, simulate, totals, unavailability } from "../../support/simulate.ts";
import { tailUnavailability, unitIntervalUnavailability, unitUnavailabilityAt } from "../oracles/k-of-n.ts";
import { expectMean } from "./expect-exact.ts";

const HOUR = 3600;

describe("with services that depend on other services", () => {
  const result = simulate(
    `
horizon: 8500h
warmUp: 500h
clusters:
  a: {platform: plain, hosts: {host: {count: 3, failures: {breakdown: {mtbf: 40h, mttr: 10h}}}}}
  b: {platform: plain, hosts: {host: {count: 2, failures: {breakdown: {mtbf: 40h, mttr: 10h}}}}}
services:
  either: {needs: 1 of storage + compute}
  both: {needs: [storage, compute]}
  storage: {needs: 2 of a}
  compute: {needs: 50% of b}
`,
    cases(100),
  );
  const storage = tailUnavailability(3, 2, 0.2);
  const compute = tailUnavailability(2, 1, 0.2);

  test.each([
    ["either", 0, storage * compute],
    ["both", 1, 1 - (1 - storage) * (1 - compute)],
    ["storage", 2, storage],
    ["compute", 3, compute],
  ])('the service "%s" matches its exact unavailability', (_, service, exact) => {
    expectMean(unavailability(result, service), exact);
  });
});

function oneHost(times: string, failure: string): string {
  return `
${times}
clusters: {shop: {platform: plain, hosts: {host: {failures: {breakdown: {${failure}}}}}}}
services: {line: {needs: shop}}
`;
}

describe("when observation starts at the end of the warm-up", () => {
  test("the unavailability between 6 h and 18 h matches the exact interval unavailability", () => {
    const result = simulate(oneHost("horizon: 18h\nwarmUp: 6h", "mtbf: 30h, mttr: 10h"), cases(2000));
    const until = (hours: number) => hours * unitIntervalUnavailability(hours, 1 / 30, 1 / 10);
    expectMean(unavailability(result), (until(18) - until(6)) / 12);
  });

  test("an outage that spans the end of the warm-up counts from exactly that moment", () => {
    const result = simulate(
      oneHost("initialState: new\nhorizon: 40h\nwarmUp: 12h", "lifetime: 10h, repair: 5h"),
      1,
    );
    expect([...result.outages.start_s]).toEqual([12 * HOUR, 25 * HOUR]);
    expect([...result.outages.duration_s]).toEqual([3 * HOUR, 5 * HOUR]);
    expect(totals(result, "observed_s")).toEqual([28 * HOUR]);
    expect(totals(result, "longest_outage_s")).toEqual([5 * HOUR]);
    expect(outagesBegun(result)).toEqual([1]);
  });

  test("an outage that ends with the warm-up does not count", () => {
    const result = simulate(
      oneHost("initialState: new\nhorizon: 20h\nwarmUp: 15h", "lifetime: 10h, repair: 5h"),
      1,
    );
    expect(result.outages.start_s).toHaveLength(0);
    expect(totals(result, "outages")).toEqual([0]);
  });
});

describe("when the horizon cuts an outage short", () => {
  test("that outage is marked as censored", () => {
    const result = simulate(oneHost("initialState: new\nhorizon: 27h", "lifetime: 10h, repair: 5h"), 1);
    expect([...result.outages.duration_s]).toEqual([5 * HOUR, 2 * HOUR]);
    expect([...result.outages.censored].map(Number)).toEqual([0, 1]);
    expect(totals(result, "downtime_s")).toEqual([7 * HOUR]);
  });

  test("censored outages are as frequent as the host being down at the horizon", () => {
    const result = simulate(oneHost("initialState: new\nhorizon: 20h", "mtbf: 30h, mttr: 10h"), cases(2000));
    const censored = new Array<number>(result.count).fill(0);
    result.outages.replication.forEach((replication, row) => {
      censored[replication] += Number(result.outages.censored[row]);
    });
    expectMean(censored, unitUnavailabilityAt(20, 1 / 30, 1 / 10));
  });
});
