/** Tests how a run with costly replications sizes its plan, grows and stops. */

import { describe, expect, test } from "vitest";
import { planSizedToPrecision } from "../../../src/runner/pool/sizing-round.ts";
import { DEFAULT_PRECISION_GOAL, precisionWarnings } from "../../../src/runner/precision.ts";
import { leastReplicationsFor } from "../../../src/runner/sizing/first-needs.ts";
import { extendForPrecision } from "../../../src/runner/sizing/size-for-precision.ts";
import { widerOf } from "../../../src/runner/slo-intervals.ts";
import { modelFor } from "../../support/simulate.ts";

describe("the sizing round", () => {
  const model = modelFor(
    `clusters: {site: {platform: plain, hosts: {host: 1}}}
services: {api: {needs: host, objective: 99%}}`,
    {},
  );

  /** Returns the plan's scale and the round's replications, if they are `spread` above and below 1,000 s. */
  async function sized(spread, { nominalEvents = 10_000, branchEvents = 1e6, margins = [0] } = {}) {
    let replications = 0;
    const run = async ({ from, to }) => {
      replications++;
      const totals = Float64Array.of(1000 + (from % 2 === 0 ? spread : -spread));
      return { from, to, batches: [], events: 0, busy: 0, pilotStatistics: [{ totals }] };
    };
    const forecast = {
      marginsIfSizable: margins,
      nominalEvents,
      branchEvents: ({ frequencies }) => branchEvents * frequencies[0],
    };
    const plan = { classes: ["crash"], frequencies: Float64Array.of(1) };
    const tuned = { plan, forecast, leastFrequencies: Float64Array.of(0), means: [1000] };
    const { frequencies } = await planSizedToPrecision({ workers: 1, run }, model, "1", tuned, {});
    return [frequencies[0], replications];
  }

  test("shrinks the plan until 20 replications just reach the tolerance", async () => {
    // The standard error may be 50 s / 2.5. A fifth of the plan has the variance 140^2 * 8/7.
    const [scale] = await sized(140);
    expect(scale).toBeCloseTo((0.2 * ((140 ** 2 * 8) / 7)) / 20 / 20 ** 2, 12);
  });

  test("keeps 15 % of the plan, and never enlarges it", async () => {
    expect(await sized(0)).toEqual([0.15, 8]);
    expect(await sized(900)).toEqual([1, 8]);
  });

  test.each([
    ["the branches are cheap", { branchEvents: 100_000 }],
    ["the nominal path takes most of the time", { nominalEvents: 3e6 }],
    ["it costs more than half of what it could save", { nominalEvents: 1e6 }],
  ])("is skipped if %s", async (_, costs) => {
    expect(await sized(0, costs)).toEqual([1, 0]);
  });
});

describe("a costly run of 20 replications, which can afford 60", () => {
  const sizeOf = (isCostly) => ({
    goal: { ...DEFAULT_PRECISION_GOAL, maximum: 60 },
    replications: 20,
    pilotReplications: 0,
    services: [{ service: "api", precision: 0.05 }],
    ...(isCostly && { isCostly }),
  });
  const within = (share, more = {}) => ({ estimate: 1, lower: 1 - share, upper: 1 + share, ...more });
  const bounded = { isOnlyBounded: true };

  test.each([
    ["grows by half", true, within(0.2), 30],
    ["would triple if it were cheap", false, within(0.2, bounded), 60],
    ["pursues a bound that 60 replications settle", true, within(0.14, bounded), 30],
    ["leaves a wider bound to the account", true, within(0.16, bounded), 20],
  ])("%s", (_, isCostly, interval, expected) => {
    expect(extendForPrecision(sizeOf(isCostly), [interval]).replications).toBe(expected);
  });

  test.each([
    ["imprecise", within(0.1), 30],
    ["precise", within(0.04), 20],
    ["only bounded too", within(0.3, bounded), 20],
  ])("has a hopeless bound, and a second estimate that is %s", (_, second, expected) => {
    const bound = within(0.5, bounded);
    for (const wider of [widerOf(bound, second), widerOf(second, bound)])
      expect(extendForPrecision(sizeOf(true), [wider]).replications).toBe(expected);
  });

  test.each([
    ["samples the unlucky placements that it can afford", 60, 1e9, 60],
    ["leaves rarer placements to the account", 61, 1e9, 0],
    ["would pursue them if it were cheap", 61, 1, 61],
  ])("%s", (_, count, events, expected) => {
    const sampling = { runner: {}, events, leastReplications: [count] };
    expect(leastReplicationsFor(sizeOf(true).goal, { services: [{ name: "api" }] }, sampling)).toBe(expected);
  });

  test("says that it stopped at its limit only if it did", () => {
    const interval = within(0.5, bounded);
    const services = [{ name: "api", metrics: { downtime_per_year: interval } }];
    const codesAt = (replications) =>
      precisionWarnings({ ...sizeOf(true), replications }, services, [], [interval]).map(({ code }) => code);
    expect(codesAt(20)).toEqual([]);
    expect(codesAt(60)).toEqual(["default-limit-reached"]);
  });
});
