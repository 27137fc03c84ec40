import { describe, expect, test } from "vitest";
import { firstOutages, simulate } from "../support/simulate.ts";
import { expectMean } from "../validation/closed-forms/expect-exact.ts";
import {
  meanTimeToLoss,
  meanTimeToLossTwoOfThree,
  probabilityOfLossBy,
} from "../validation/oracles/first-passage.ts";

const HOUR = 3600;

function shop(n: number, crews: number, horizonHours: number): string {
  return `
initialState: new
horizon: ${horizonHours}h
people: {team: {count: ${crews}}}
clusters:
  shop:
    platform: plain
    hosts: {host: {count: ${n}, failures: {breakdown: {mtbf: 50h, mttr: 10h}}}}
services:
  majority: {quorum: {voters: shop}}
`;
}

/** Simulation options under which elections take no time. */
const AT_ONCE = { policies: { quorum: { electionTimeout: "0s", settle: "0s", voteWindow: "0s" } } };

function units(n: number, need: number, crews: number) {
  return { n, need, crews, failureRate: 1 / (50 * HOUR), repairRate: 1 / (10 * HOUR) };
}

describe("starting with all hosts up, the first loss of a majority", () => {
  test("of 2 of 3 comes after a mean time of (5 l + m) / (6 l^2)", () => {
    const exact = meanTimeToLossTwoOfThree(1 / (50 * HOUR), 1 / (10 * HOUR));
    // The mean is 125 h, so the horizon lowers it by a fraction of only about exp(-16).
    const result = simulate(shop(3, 3, 2000), 4000, AT_ONCE);
    expectMean(firstOutages(result), exact);
  });

  test("of 3 of 5 with one repairer comes after the Markov chain's mean time to absorption", () => {
    const result = simulate(shop(5, 1, 2000), 4000, AT_ONCE);
    expectMean(firstOutages(result), meanTimeToLoss(units(5, 3, 1)));
  });

  test("of 2 of 3 comes within 100 h with the exact probability", () => {
    const exact = probabilityOfLossBy(units(3, 2, 3), 100 * HOUR);
    const result = simulate(shop(3, 3, 100), 10_000, AT_ONCE);
    const lost = firstOutages(result).map((start) => (start < 100 * HOUR ? 1 : 0));
    expect(exact).toBeGreaterThan(0.3);
    expectMean(lost, exact);
  });
});
