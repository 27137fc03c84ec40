/**
 * Effects that come a while after the loss of a domain. With a loss that lasts an exponential time of mean R, and a battery
 * that lasts b and is full each time, a host is down for (loss - b) if that is positive: R exp(-b / R) on average per loss for a fixed b.
 */
import { describe, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { simulate, unavailability } from "../../support/simulate.ts";
import { expectMean } from "./expect-exact.ts";

const UP = 50;
const DOWN = 2;
const SHARE = DOWN / (UP + DOWN);

const OUTAGE = `{mtbf: ${UP}h, mttr: ${DOWN}h}`;

/** `feed` is what a power feed is besides failing; one host of those given is enough. */
function estimate(feed: string, hosts: string, replications = cases(200), domains = ""): number[] {
  const text = `
horizon: 4500h
warmUp: 500h
domains: {feed: {failures: {outage: ${OUTAGE}}, ${feed}}${domains}}
clusters: {site: {platform: plain, hosts: {host: ${hosts}}}}
services: {line: {needs: 1 of site}}
`;
  return unavailability(simulate(text, replications));
}

/**
 * Share of the time in which the power is away and the battery empty. What is used up of it, y in h, grows by 1 without power and
 * falls by 1 / r with it, within 0 and b: a fluid queue (Anick, Mitra and Sondhi, Bell System Technical Journal 61, 1982) of two
 * states. Its densities are C exp(z y) and r C exp(z y) with z = r / UP - 1 / DOWN; what flows into the ends is what leaves
 * them, so full has the probability C UP and empty C exp(z b) DOWN.
 */
function emptyShare(battery: number, recharge: number): number {
  const z = recharge / UP - 1 / DOWN;
  const empty = Math.exp(z * battery) * DOWN;
  return empty / (UP + empty + ((1 + recharge) * Math.expm1(z * battery)) / z);
}

describe("what comes after a delay", () => {
  test("a fixed battery: only losses that outlast it count, and only from then on", () => {
    const battery = 3;
    expectMean(estimate(`lasts: ${battery}h, recharge: 0`, "{in: feed}"), SHARE * Math.exp(-battery / DOWN));
  });

  test.each([1, 10, 40])("a battery that takes %d times as long to recharge", (recharge) => {
    const battery = 3;
    expectMean(
      estimate(`lasts: ${battery}h, recharge: ${recharge}`, "{in: feed}"),
      emptyShare(battery, recharge),
    );
  });

  test("an exponential one is drawn anew for each loss", () => {
    const battery = 3;
    const outlasted = DOWN / (DOWN + battery);
    expectMean(estimate(`lasts: {exponential: ${battery}h}, recharge: 0`, "{in: feed}"), SHARE * outlasted);
  });

  test("each host draws for itself: one of two serves until the later battery is empty", () => {
    const battery = 3;
    // Integral of P(loss > t) P(battery < t)^2 over t.
    const bothDown = DOWN - (2 * DOWN * battery) / (DOWN + battery) + (DOWN * battery) / (battery + 2 * DOWN);
    const lasts = `lasts: {exponential: ${battery}h}, recharge: 0`;
    expectMean(estimate(lasts, "{count: 2, in: feed}"), bothDown / (UP + DOWN));
  });

  test("redundant domains: the clock begins when too few are left", () => {
    const lasts = 0.3;
    // Both down lasts an exponential time of half the mean.
    const expected = SHARE * SHARE * Math.exp((-2 * lasts) / DOWN);
    const battery = `, battery: {lasts: ${lasts}h, recharge: 0}`;
    expectMean(estimate("count: 2", "{needs: 1 of feed + battery}", cases(400), battery), expected);
  });

  test("a room that warms up: the delay of a domain in a domain", () => {
    const room = ", room: {failures: none, in: feed, lasts: 1h, recharge: 0}";
    expectMean(
      estimate("lasts: 1h, recharge: 0", "{in: room}", cases(200), room),
      SHARE * Math.exp(-2 / DOWN),
    );
  });
});
