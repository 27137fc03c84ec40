import { describe, test } from "vitest";
import { cases } from "../../support/cases.ts";
import { outagesBegun, simulate, unavailability } from "../../support/simulate.ts";
import * as exact from "../oracles/common-cause.ts";
import { expectMean } from "./expect-exact.ts";

const HOUR = 3600;

describe.each([
  { n: 3, need: 2, probability: 1 },
  { n: 3, need: 2, probability: 0.4 },
  { n: 5, need: 3, probability: 0.6 },
])("with shocks that fail each of $n hosts with probability $probability", ({ n, need, probability }) => {
  const result = simulate(
    `
horizon: 8500h
warmUp: 500h
clusters:
  shop:
    platform: plain
    hosts:
      host:
        count: ${n}
        failures:
          breakdown: {mtbf: 200h, mttr: 10h, hits: {shocks: {mtbf: 300h, chance: ${probability * 100}%}}}
          unrelated: {mtbf: 1000000y, mttr: 1s}
services: {line: {needs: ${need} of shop}}
`,
    cases(100),
  );
  const units = {
    n,
    need,
    failureRate: 1 / (200 * HOUR),
    repairRate: 1 / (10 * HOUR),
    shockRate: 1 / (300 * HOUR),
    hitProbability: probability,
  };

  test("the unavailability matches the exact value", () => {
    expectMean(unavailability(result), exact.shockedUnavailability(units));
  });

  test("the outage frequency matches the exact value", () => {
    const perSecond = outagesBegun(result).map((outages) => outages / (8_000 * HOUR));
    expectMean(perSecond, exact.shockedOutageFrequency(units));
  });
});
