/**
 * Tests effects that follow the loss of a domain after a delay. Suppose that a power loss lasts an
 * exponential time with mean R, and that a battery lasts a fixed time b and is full at each loss. A host is
 * then down for max(0, loss - b), which is R exp(-b / R) per loss on average.
 */
import { describe, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { simulate, unavailability } from "../../support/simulate.ts";
import { expectMean } from "./expect-exact.ts";

const UP = 50;
const DOWN = 2;
const SHARE = DOWN / (UP + DOWN);

const OUTAGE = `{mtbf: ${UP}h, mttr: ${DOWN}h}`;

/**
 * Returns the unavailability, per replication, of a service that needs any one of `hosts`. `feed` holds
 * further YAML keys of the failing power feed.
 */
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
 * Returns the fraction of time in which the power is off and the battery is empty.
 *
 * The used charge y, in hours, stays between 0 and b = `battery`. It grows at the rate 1 without power and
 * falls at the rate 1 / r with power, where r = `recharge`. This is a two-state fluid queue (Anick, Mitra and
 * Sondhi, Bell System Technical Journal 61, 1982). Its densities are C exp(z y) and r C exp(z y), with z = r
 * / UP - 1 / DOWN. The flow into each boundary equals the flow out of it, so the battery is full with
 * probability C UP and empty with probability C exp(z b) DOWN.
 */
function emptyShare(battery: number, recharge: number): number {
  const z = recharge / UP - 1 / DOWN;
  const empty = Math.exp(z * battery) * DOWN;
  return empty / (UP + empty + ((1 + recharge) * Math.expm1(z * battery)) / z);
}

describe("delayed effects of losing a domain", () => {
  test("with a fixed battery life, only the part of a power loss that outlasts the battery is downtime", () => {
    const battery = 3;
    expectMean(estimate(`lasts: ${battery}h, recharge: 0`, "{in: feed}"), SHARE * Math.exp(-battery / DOWN));
  });

  test.each([1, 10, 40])(
    "a battery that recharges %d times as slowly as it drains matches the fluid queue",
    (recharge) => {
      const battery = 3;
      expectMean(
        estimate(`lasts: ${battery}h, recharge: ${recharge}`, "{in: feed}"),
        emptyShare(battery, recharge),
      );
    },
  );

  test("an exponential battery life is drawn again for each power loss", () => {
    const battery = 3;
    const outlasted = DOWN / (DOWN + battery);
    expectMean(estimate(`lasts: {exponential: ${battery}h}, recharge: 0`, "{in: feed}"), SHARE * outlasted);
  });

  test("each host draws a separate battery life, so one of two serves until the later battery is empty", () => {
    const battery = 3;
    // This is the integral of P(loss > t) P(battery < t)^2 over t.
    const bothDown = DOWN - (2 * DOWN * battery) / (DOWN + battery) + (DOWN * battery) / (battery + 2 * DOWN);
    const lasts = `lasts: {exponential: ${battery}h}, recharge: 0`;
    expectMean(estimate(lasts, "{count: 2, in: feed}"), bothDown / (UP + DOWN));
  });

  test("with redundant domains, the battery starts to drain when too few are left", () => {
    const lasts = 0.3;
    // A period with both feeds down lasts an exponential time with half the mean repair time.
    const expected = SHARE * SHARE * Math.exp((-2 * lasts) / DOWN);
    const battery = `, battery: {lasts: ${lasts}h, recharge: 0}`;
    expectMean(estimate("count: 2", "{needs: 1 of feed + battery}", cases(400), battery), expected);
  });

  test("the delays of nested domains add up, as for a room that overheats", () => {
    const room = ", room: {failures: none, in: feed, lasts: 1h, recharge: 0}";
    expectMean(
      estimate("lasts: 1h, recharge: 0", "{in: room}", cases(200), room),
      SHARE * Math.exp(-2 / DOWN),
    );
  });
});
