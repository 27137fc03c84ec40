/**
 * Compares the distribution of yearly downtime with Takács's formula, for one host with exponential lifetimes
 * and repair times.
 */

import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../src/metrics/estimates/estimate.ts";
import type { ServiceEstimates } from "../../../src/metrics/estimates/result.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import type { Interval } from "../../../src/statistics/interval.ts";
import { cases } from "../../support/cases.ts";
import { mean, standardError } from "../../support/simulate.ts";
import { downtimeCdf, yearlyDowntimeCdf, yearlyDowntimeQuantile } from "../oracles/alternating-renewal.ts";
import { expectedFailuresExponential } from "../oracles/renewal.ts";

const YEAR_H = 8760;
/** The failure rate and the repair rate, per hour. */
const FAILURE = 1 / 4000;
const REPAIR = 1 / 24;
const YEARS = 3;
/** An objective of 99.5 % allows 43.8 h of downtime a year, which many years exceed. */
const OBJECTIVE = 0.995;
const ALLOWED_H = (1 - OBJECTIVE) * YEAR_H;

const model = compile(
  parseScenario(
    `
horizon: ${YEARS}y
clusters: {one: {platform: plain, hosts: {host: {failures: {crash: {mtbf: 4000h, mttr: 24h}}}}}}
services: {host: {needs: one, objective: 99.5%}}
`,
    "one-host.yaml",
  ),
);
const simulation = new Simulation(model);

/** Returns the service's estimates from the replications `first` to `first + count - 1`. */
function estimatesOf(first: number, count: number): ServiceEstimates {
  const record = new RunAccumulator(summarizeModel(model));
  for (let replication = first; replication < first + count; replication++) {
    simulation.run("years", replication);
    record.add(simulation.take());
  }
  return estimateRun(record, 0.95).services[0];
}

type Metric = keyof ServiceEstimates["metrics"];

function estimateOf({ metrics }: ServiceEstimates, name: Metric): Interval {
  const value = metrics[name];
  if (value === undefined) throw new Error(`no ${name}`);
  return value;
}

test("the mean of the oracle's distribution equals the expected downtime", () => {
  let area = 0;
  const cells = 4000;
  for (let i = 0; i < cells; i++) {
    area += (1 - downtimeCdf(FAILURE, REPAIR, YEAR_H, ((i + 0.5) / cells) * 1000)) * (1000 / cells);
  }
  // Failures occur at a constant rate while the host is up, so the expected uptime is the expected number of
  // failures divided by that rate.
  const up = expectedFailuresExponential(FAILURE, REPAIR, YEAR_H) / FAILURE;
  expect(area / (YEAR_H - up)).toBeCloseTo(1, 5);
  expect(downtimeCdf(FAILURE, REPAIR, YEAR_H, 0)).toBeCloseTo(Math.exp(-FAILURE * YEAR_H), 12);
});

describe("for one host and replications of three years", () => {
  const RUNS = cases(60);
  const REPLICATIONS = 40;
  const runs = Array.from({ length: RUNS }, (_, run) => estimatesOf(run * REPLICATIONS, REPLICATIONS));
  const cdf = (x: number) => yearlyDowntimeCdf(FAILURE, REPAIR, YEAR_H, YEARS, x);
  /** Returns the availability of a year whose downtime is at the quantile `chance`. */
  const quantile = (chance: number) =>
    1 - yearlyDowntimeQuantile(FAILURE, REPAIR, YEAR_H, YEARS, chance) / YEAR_H;

  test.each([
    ["chance_of_meeting_objective", cdf(ALLOWED_H)],
    ["share_of_years_without_outage", cdf(0)],
  ] as const)("the estimate of %s matches the exact value", (name, exact) => {
    const estimates = runs.map((service) => estimateOf(service, name).estimate);
    const z = (mean(estimates) - exact) / standardError(estimates);
    expect(Math.abs(z), `${z.toFixed(2)} standard errors off`).toBeLessThan(4);
    expect(standardError(estimates) / exact).toBeLessThan(0.05);
  });

  test.each([
    ["chance_of_meeting_objective", cdf(ALLOWED_H)],
    ["share_of_years_without_outage", cdf(0)],
    ["availability_median_year", quantile(0.5)],
    ["availability_worst_year_in_10", quantile(0.9)],
    ["availability_worst_year_in_100", quantile(0.99)],
  ] as const)("the intervals of %s cover the exact value at their nominal rate", (name, exact) => {
    const values = runs.map((service) => estimateOf(service, name));
    const covered = values.filter(({ lower, upper }) => lower <= exact && exact <= upper).length;
    expect(covered / RUNS).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / RUNS));
  });

  test("the intervals of the median year and the worst year in ten are narrow and contain the exact values", () => {
    const estimates = estimatesOf(0, 2000);
    for (const [name, exact] of [
      ["availability_median_year", quantile(0.5)],
      ["availability_worst_year_in_10", quantile(0.9)],
    ] as const) {
      const { lower, upper } = estimateOf(estimates, name);
      expect(lower).toBeLessThan(exact);
      expect(upper).toBeGreaterThan(exact);
      expect((upper - lower) / (1 - exact)).toBeLessThan(0.15);
    }
  });
});
