/**
 * Compares the error budgets and breach chances of windowed SLOs with closed forms, for plain Monte Carlo
 * and for importance sampling. A budget of 99.9 % of 30 days is 43.2 min.
 */

import { describe, expect, test } from "vitest";
import { mean as meanOf } from "../../../src/kernel/distributions.ts";
import { sloMeasureByReplication } from "../../../src/metrics/definitions/service/slo-values.ts";
import { sampledModel } from "../../../src/scenario/uncertainty/sampled-model.ts";
import { PARAMETER_SAMPLE_COUNT } from "../../../src/statistics/uncertainty/parameter-samples.ts";
import { DAY } from "../../../src/text/units.ts";
import { nightlyTest } from "../../support/cases.ts";
import { estimateServices } from "../../support/estimate-services.ts";
import { mean } from "../../support/simulate.ts";
import { expectInterval } from "./expect-exact.ts";

const MONTHLY = "availability: 99.9%, window: 30d";

const site = (failure: string, objective: string, others = ""): string => `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {crash: {${failure}}}}}}}
services: {s: {needs: h, objective: ${objective}}}
${others}
`;

const atLeastTwo = (mean: number): number => 1 - Math.exp(-mean) * (1 + mean);

/** Returns P(S > budget) for a compound Poisson sum S of exponential durations with mean 1. */
function exponentialSumAbove(rate: number, budget: number): number {
  let [poisson, term, erlangTail, sum] = [Math.exp(-rate), Math.exp(-budget), 0, 0];
  for (let count = 1; count < 60; count++) {
    poisson *= rate / count;
    erlangTail += term;
    term *= budget / count;
    sum += poisson * erlangTail;
  }
  return sum;
}

/** Returns the chance that two events of a Poisson process in [0, `length`] are closer than `gap`. */
function closePair(rate: number, length: number, gap: number): number {
  let [none, factorial] = [Math.exp(-rate * length), 1];
  for (let count = 1; (count - 1) * gap < length; count++) {
    factorial *= count;
    none += (Math.exp(-rate * length) * (rate * (length - (count - 1) * gap)) ** count) / factorial;
  }
  return 1 - none;
}

describe.each([
  { method: "plain", replications: 1500 },
  { method: "forced", replications: 40 },
] as const)("with $method sampling", ({ method, replications }) => {
  const thresholdsOf = (scenario: string) =>
    estimateServices(scenario, method, replications).services[0].thresholds;

  test("exponential outages breach as their compound Poisson sum does", () => {
    const [{ estimates, verdict }] = thresholdsOf(site("mtbf: 120d, mttr: 30m", `{${MONTHLY}}`));
    const chance = exponentialSumAbove(0.25, 43.2 / 30);
    expect(estimates?.allowed?.estimate).toBeCloseTo(43.2 * 60);
    expectInterval(estimates?.used, (0.25 * 30) / 43.2);
    expectInterval(estimates?.windowBreach, chance);
    expectInterval(estimates?.yearBreach, 1 - (1 - chance) ** 12);
    expect(verdict).toBe("met");
  });

  test("two half-budget outages breach a rolling window more often in a year than a calendar one", () => {
    const objectives = `[{${MONTHLY}}, {${MONTHLY}, rolling: true}]`;
    const [calendar, rolling] = thresholdsOf(site("mtbf: 150d, repair: 30m", objectives));
    expectInterval(calendar.estimates?.windowBreach, atLeastTwo(0.2));
    expectInterval(rolling.estimates?.windowBreach, atLeastTwo(0.2));
    expectInterval(calendar.estimates?.yearBreach, 1 - (1 - atLeastTwo(0.2)) ** 12);
    expectInterval(rolling.estimates?.yearBreach, closePair(1 / 150, 365, 30));
  });

  test("a 3-day outage breaches two weeks as often as it crosses a boundary, but one year", () => {
    const objective = "{availability: 99.9%, window: 7d}";
    const [{ estimates }] = thresholdsOf(
      site("mtbf: 1000d, repair: 3d", objective, "warmUp: 10d\nhorizon: 380d"),
    );
    // A period has no downtime if the host is up at its start and does not fail during it.
    const anyDowntime = (days: number): number => 1 - (1000 / 1003) * Math.exp(-days / 1000);
    expectInterval(estimates?.windowBreach, anyDowntime(7));
    expectInterval(estimates?.yearBreach, anyDowntime(364));
  });

  test("business hours scale the budget and the outages that count", () => {
    const objective = "{availability: 99.9%, window: 28d, hours: Mon..Fri 08:00..18:00}";
    const [{ estimates }] = thresholdsOf(site("mtbf: 100d, repair: 30m", objective));
    expect(estimates?.allowed?.estimate).toBeCloseTo(12 * 60);
    expectInterval(estimates?.used, 30 / (100 * 1440) / 0.001);
    // An outage has more than 12 min in a working day if it starts from 07:42 to 17:48.
    expectInterval(estimates?.windowBreach, 1 - Math.exp(-(20 * 10.1) / 2400));
  });

  test("monthly maintenance is in every window once, even while other repairs take weeks", () => {
    const scenario = `
domains: {switch: {failures: {slow: {mtbf: 1y, repair: 20d}}}}
${site("mtbf: 300d, repair: 20m", `[{${MONTHLY}}, {${MONTHLY}, excluding: maintenance}]`)}
changes: {patches: {to: s, every: 30d, takes: 30m}}`;
    const [all, unplanned] = thresholdsOf(scenario);
    expectInterval(all.estimates?.windowBreach, 1 - Math.exp(-0.1));
    expectInterval(all.estimates?.usedBy.find(({ of }) => of === "rollout")?.value, 30 / 43.2);
    expectInterval(unplanned.estimates?.used, 2 / 43.2);
    expect(unplanned.estimates?.windowBreach?.upper).toBeLessThan(0.001);
  });

  test("required shares of windows and years decide the verdict, from one value per replication", () => {
    const objectives = `[{${MONTHLY}, windows: 85%}, {${MONTHLY}, windows: 95%}, {${MONTHLY}, years: 50%}]`;
    const { services, accumulator } = estimateServices(
      site("mtbf: 300d, repair: 1h", objectives),
      method,
      replications,
    );
    const { thresholds } = services[0];
    // A window complies with the probability exp(-0.1) = 90 %, and a year with exp(-1.2) = 30 %.
    expect(thresholds.map(({ verdict }) => verdict)).toEqual(["met", "missed", "missed"]);
    expectInterval(thresholds[2].reached, Math.exp(-1.2));
    for (const slo of thresholds)
      expect(1 - mean([...sloMeasureByReplication(accumulator.services[0], slo)])).toBeCloseTo(
        slo.reached?.estimate ?? 0,
        9,
      );
  });

  test("a limit on the longest outage counts only unplanned time", () => {
    const objective = "{longest: 1h, years: 50%, excluding: maintenance}";
    const changes = "changes: {patches: {to: s, every: 30d, takes: 2h}}";
    const [{ reached }] = thresholdsOf(site("mtbf: 1y, mttr: 1h", objective, changes));
    expectInterval(reached, Math.exp(-Math.exp(-1)));
  });
});

test("importance sampling finds breaches that take two rare outages", () => {
  const { services } = estimateServices(site("mtbf: 30000d, repair: 30m", `{${MONTHLY}}`), "forced", 60);
  expectInterval(services[0].thresholds[0].estimates?.windowBreach, atLeastTwo(0.001));
});

nightlyTest.each([
  ["plain", 6000],
  ["forced", 200],
] as const)("an uncertain rate holds for a whole year with %s sampling", (method, replications) => {
  const scenario = site("mtbf: {unknown: 100d..2500d}, repair: 1h", `{${MONTHLY}}`);
  const { model, services } = estimateServices(scenario, method, replications);
  const { estimates } = services[0].thresholds[0];
  const mtbfs = Array.from({ length: PARAMETER_SAMPLE_COUNT }, (_, sample) =>
    meanOf(sampledModel(model, "test", 2 * sample).processes[0].lifetime),
  );
  const chanceIn = (days: number): number => mean(mtbfs.map((mtbf) => -Math.expm1((-days * DAY) / mtbf)));
  expect(Math.abs((estimates?.yearBreach?.estimate ?? 0) / chanceIn(360) - 1)).toBeLessThan(0.03);
  expect(Math.abs((estimates?.windowBreach?.estimate ?? 0) / chanceIn(30) - 1)).toBeLessThan(0.04);
  // The interval covers the chances at both ends of the range, which are 13 % and 97 %.
  expect(estimates?.yearBreach?.lower).toBeLessThan(0.14);
  expect(estimates?.yearBreach?.upper).toBeGreaterThan(0.96);
});
