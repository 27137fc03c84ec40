import { describe, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { outagesBegun, simulate, totals, unavailability } from "../../support/simulate.ts";
import * as exact from "../oracles/limited-crews.ts";
import { expectMean, expectRatio } from "./expect-exact.ts";

const HOUR = 3600;

function shop(n: number, need: number, crews: number, repair: string): string {
  return `
horizon: 7000h
warmUp: 1000h
people: {team: {count: ${crews}}}
clusters:
  shop: {platform: plain, hosts: {host: {count: ${n}, failures: {breakdown: {mtbf: 100h, ${repair}}}}}}
services: {line: {needs: ${need} of shop}, any: {needs: 1 of shop}}
`;
}

describe.each([
  { n: 3, need: 2, crews: 1 },
  { n: 5, need: 3, crews: 2 },
  { n: 6, need: 4, crews: 2 },
])("$need of $n machines with $crews repair crews", ({ n, need, crews }) => {
  const result = simulate(shop(n, need, crews, "mttr: 20h"), cases(100));
  const units = { n, need, crews, failureRate: 1 / (100 * HOUR), repairRate: 1 / (20 * HOUR) };

  test("match the unavailability of the machine repair model", () => {
    expectMean(unavailability(result), exact.crewedUnavailability(units));
  });

  test("match the outage frequency and mean outage duration of the machine repair model", () => {
    const begun = outagesBegun(result);
    const perSecond = begun.map((outages) => outages / (6_000 * HOUR));
    expectMean(perSecond, exact.crewedOutageFrequency(units));
    expectRatio(totals(result, "downtime_s"), begun, exact.crewedMeanOutage(units));
  });
});

/**
 * Returns the fraction of time in which two machines with one repairer are both down. Lifetimes are
 * exponential with rate `l`, the repair time G has any distribution, and `phi` = E[exp(-l G)].
 *
 * During a repair, the other machine fails with probability 1 - phi. With Y as its lifetime, both are down
 * for E[max(0, G - Y)] = E[G] - (1 - phi) / l per repair. A busy period has 1 / phi repairs on average and
 * follows a time of 1 / (2 l) with both up. The result therefore depends on the distribution of G, not only
 * on its mean.
 */
function bothDown(l: number, meanRepair: number, phi: number): number {
  return (meanRepair - (1 - phi) / l) / (phi / (2 * l) + meanRepair);
}

describe("two machines with one repairer are both down for the exact fraction of time", () => {
  const l = 1 / 100;

  test("when each repair takes a fixed 20 h", () => {
    const result = simulate(shop(2, 2, 1, "repair: 20h"), cases(100));
    expectMean(unavailability(result, 1), bothDown(l, 20, Math.exp(-l * 20)));
  });

  test("when repair times are gamma distributed with mean 20 h and shape 1/2", () => {
    const result = simulate(shop(2, 2, 1, "repair: {gamma: {shape: 0.5, mean: 20h}}"), cases(100));
    expectMean(unavailability(result, 1), bothDown(l, 20, 1 / Math.sqrt(1 + l * 40)));
  });
});
