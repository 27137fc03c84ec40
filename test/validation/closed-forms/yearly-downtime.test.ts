/** The distribution of the downtime of single years, of one host with exponential lifetimes and repairs, against Takács. */

import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../src/metrics/estimates/estimate.ts";
import type { ServiceEstimates } from "../../../src/metrics/estimates/result.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import type { Interval } from "../../../src/statistics/interval.ts";
import { cases } from "../../support/cases.ts";
import { mean, standardError } from "../../support/simulate.ts";
import { downtimeCdf, yearlyDowntimeCdf, yearlyDowntimeQuantile } from "../oracles/alternating-renewal.ts";
import { expectedFailuresExponential } from "../oracles/renewal.ts";

const YEAR_H = 8760;
/** Per hour. */
const FAILURE = 1 / 4000;
const REPAIR = 1 / 24;
const YEARS = 3;
/** 99.5 % allow 43.8 h a year, which a good many years need more than. */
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

/** Estimates from replications `first` to `first + count - 1`. */
function estimatesOf(first: number, count: number): ServiceEstimates {
  const record = new RunAccumulator(summarizeModel(model));
  for (let replication = first; replication < first + count; replication++) {
    simulation.run("years", replication);
    record.add(simulation.take());
  }
  return estimate(record, 0.95).services[0];
}

type Metric = keyof ServiceEstimates["metrics"];

function estimateOf({ metrics }: ServiceEstimates, name: Metric): Interval {
  const value = metrics[name];
  if (value === undefined) throw new Error(`no ${name}`);
  return value;
}

test("the oracle: its distribution has the mean that the expected time down has", () => {
  let area = 0;
  const cells = 4000;
  for (let i = 0; i < cells; i++) {
    area += (1 - downtimeCdf(FAILURE, REPAIR, YEAR_H, ((i + 0.5) / cells) * 1000)) * (1000 / cells);
  }
  // Failures start at rate l while up, so the expected time up is that of failures over l.
  const up = expectedFailuresExponential(FAILURE, REPAIR, YEAR_H) / FAILURE;
  expect(area / (YEAR_H - up)).toBeCloseTo(1, 5);
  expect(downtimeCdf(FAILURE, REPAIR, YEAR_H, 0)).toBeCloseTo(Math.exp(-FAILURE * YEAR_H), 12);
});

describe("one host, histories of three years", () => {
  const RUNS = cases(60);
  const REPLICATIONS = 40;
  const runs = Array.from({ length: RUNS }, (_, run) => estimatesOf(run * REPLICATIONS, REPLICATIONS));
  const cdf = (x: number) => yearlyDowntimeCdf(FAILURE, REPAIR, YEAR_H, YEARS, x);
  /** Availability of a year so bad that only so many are worse. */
  const quantile = (chance: number) =>
    1 - yearlyDowntimeQuantile(FAILURE, REPAIR, YEAR_H, YEARS, chance) / YEAR_H;

  test.each([
    ["chance_of_meeting_objective", cdf(ALLOWED_H)],
    ["share_of_years_without_outage", cdf(0)],
  ] as const)("%s", (name, exact) => {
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
  ] as const)("intervals of %s hold the truth at their rate ", (name, exact) => {
    const values = runs.map((service) => estimateOf(service, name));
    const covered = values.filter(({ lower, upper }) => lower <= exact && exact <= upper).length;
    expect(covered / RUNS).toBeGreaterThan(0.95 - 3 * Math.sqrt((0.95 * 0.05) / RUNS));
  });

  test("the estimate of a picked year is near it: worst in ten, median", () => {
    const all = estimatesOf(0, 2000);
    for (const [name, exact] of [
      ["availability_median_year", quantile(0.5)],
      ["availability_worst_year_in_10", quantile(0.9)],
    ] as const) {
      const { lower, upper } = estimateOf(all, name);
      expect(lower).toBeLessThan(exact);
      expect(upper).toBeGreaterThan(exact);
      expect((upper - lower) / (1 - exact)).toBeLessThan(0.15);
    }
  });
});
