/**
 * Checks comparisons of variants whose true difference is known exactly (k of n repairable units, all up at
 * time 0): how often the intervals cover it, how often the better variant is named, and how often equal
 * variants are reported as different. Each rate comes from many complete comparisons with separate seeds, and
 * may miss its nominal value by 4 standard errors.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { compareDesigns } from "../../../../src/analysis/compare/comparison.ts";
import type { Difference } from "../../../../src/analysis/study/differences/difference.ts";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { compile, parseVariants } from "../../../../src/scenario/index.ts";
import { cases, ciTest } from "../../../support/cases.ts";
import { reportMeasurement } from "../../../support/measurements.ts";
import { intervalUnavailability } from "../../../validation/oracles/k-of-n.ts";

const HOUR = 3600;
const YEAR = 8760 * HOUR;
const CONFIDENCE = 0.95;

const hosts = (count: number, need: number, mttr: string) => `
clusters:
  site:
    platform: plain
    hosts: {host: {count: ${count}, failures: {hardware: {mtbf: 300h, mttr: ${mttr}}}}}
services:
  site: {needs: ${need} of site/host}
variants:
`;

/** Returns the expected downtime in seconds in a year that starts with all hosts up. `mttr` is in hours. */
function downtime(n: number, need: number, mttr: number): number {
  const units = { n, need, failureRate: 1 / (300 * HOUR), repairRate: 1 / (mttr * HOUR) };
  return YEAR * intervalUnavailability(units, YEAR).unavailability;
}

/** Simulates and compares all variants of the scenario `text`, once for each of `comparisons` seeds. */
function comparisonsOf(text: string, comparisons: number, replications: number): Difference[][] {
  const models = parseVariants(text, "first.yaml").map(compile);
  const simulations = models.map((model) => new Simulation(model));
  return Array.from({ length: comparisons }, (_, comparison) => {
    const records = models.map((model, i) => {
      for (let replication = 0; replication < replications; replication++) {
        simulations[i].run(`comparison ${comparison}`, replication);
      }
      const record = new RunAccumulator(summarizeModel(model));
      record.add(simulations[i].take());
      return record;
    });
    return compareDesigns(records, CONFIDENCE).filter(({ metric }) => metric === "downtime_per_year");
  });
}

function rate<T>(items: readonly T[], holds: (item: T) => boolean): number {
  return items.filter(holds).length / items.length;
}

const percent = (share: number) => `${(100 * share).toFixed(1)} %`;

/** Returns 4 standard errors of a proportion `p` estimated from `trials` trials. */
const margin = (p: number, trials: number) => 4 * Math.sqrt((p * (1 - p)) / trials);

const COMPARISONS = cases(30);

describe("a comparison of two variants with a known difference", () => {
  const text = `${hosts(3, 2, "10h")}  slower:
    clusters.site.hosts.host.failures.hardware.mttr: 14h
`;
  const truth = downtime(3, 2, 14) - downtime(3, 2, 10);
  let differences: Difference[];
  beforeAll(() => {
    differences = comparisonsOf(text, COMPARISONS, 60).flat();
  });

  it("covers the difference at the stated confidence level", () => {
    const covering = rate(differences, ({ lower, upper }) => lower <= truth && truth <= upper);
    reportMeasurement(`${percent(covering)} of ${COMPARISONS} intervals at 95 % hold the exact difference`);
    expect(covering).toBeGreaterThan(CONFIDENCE - margin(CONFIDENCE, COMPARISONS));
  });

  it("estimates the difference without bias", () => {
    const estimates = differences.map(({ estimate }) => estimate);
    const mean = estimates.reduce((sum, value) => sum + value, 0) / estimates.length;
    const squares = estimates.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
    const error = Math.sqrt(squares / (estimates.length - 1) / estimates.length);
    expect(Math.abs(mean - truth) / error).toBeLessThan(4);
    // The relative standard error is about 1 % for 300 comparisons.
    expect((error / truth) * Math.sqrt(COMPARISONS / 300)).toBeLessThan(0.02);
  });

  it("never prefers the worse variant, and nearly always prefers the better one", () => {
    expect(rate(differences, ({ verdict }) => verdict === "better")).toBe(0);
    expect(rate(differences, ({ verdict }) => verdict === "worse")).toBeGreaterThan(0.95);
  });

  it("reduces the variance with common random numbers: the same failures, with proportional repair times", () => {
    for (const { variance_saved, correlation } of differences) {
      expect(correlation).toBeGreaterThan(0.3);
      expect(variance_saved).toBeGreaterThan(0.2);
    }
  });
});

describe("equal variants", () => {
  it("are identical in every replication when only the title differs", () => {
    const text = `${hosts(3, 2, "10h")}  same:
    title: Under another name
`;
    const [[difference]] = comparisonsOf(text, 1, 40);
    expect(difference).toMatchObject({
      verdict: "alike",
      estimate: 0,
      lower: -Infinity,
      upper: Infinity,
      variance_saved: 1,
    });
  });

  ciTest(
    "are reported as different no more often than the significance level when only their random streams differ",
    () => {
      const text = `${hosts(3, 2, "10h")}  other-hosts:
    clusters.site: null
    clusters.other: {platform: plain, hosts: {node: {count: 3, failures: {hardware: {mtbf: 300h, mttr: 10h}}}}}
    services.site.needs: 2 of node
`;
      const differences = comparisonsOf(text, COMPARISONS, 40).flat();
      const wrong = rate(differences, ({ verdict }) => verdict !== "undecided");
      reportMeasurement(`${percent(wrong)} of ${COMPARISONS} comparisons tell equal variants apart`);
      expect(wrong).toBeLessThan(1 - CONFIDENCE + margin(CONFIDENCE, COMPARISONS));
      for (const { correlation } of differences) expect(Math.abs(correlation)).toBeLessThan(0.9);
    },
  );
});

describe("several variants", () => {
  const mttrs = { first: 10, quick: 7, slow: 13, other: 11 };
  const text = `${hosts(3, 2, "10h")}${Object.entries(mttrs)
    .slice(1)
    .map(([name, mttr]) => `  ${name}:\n    clusters.site.hosts.host.failures.hardware.mttr: ${mttr}h\n`)
    .join("")}`;
  const truth = (name: string) => downtime(3, 2, mttrs[name as keyof typeof mttrs]);

  ciTest("have simultaneous intervals for all pairs that reach the stated coverage", () => {
    const count = cases(10);
    const results = comparisonsOf(text, count, 30);
    for (const pairs of results) {
      expect(pairs.map(({ variant, than }) => `${variant}-${than}`)).toEqual([
        "quick-first",
        "slow-first",
        "slow-quick",
        "other-first",
        "other-quick",
        "other-slow",
      ]);
      expect(pairs.every(({ comparisons }) => comparisons === 6)).toBe(true);
    }
    const holds = ({ lower, upper, variant, than }: Difference) => {
      const difference = truth(variant) - truth(than);
      return lower <= difference && difference <= upper;
    };
    const covering = rate(results, (pairs) => pairs.every(holds));
    reportMeasurement(
      `${percent(covering)} of ${count} comparisons of four variants have all six intervals right`,
    );
    expect(covering).toBeGreaterThan(CONFIDENCE - margin(CONFIDENCE, count));
  });

  ciTest(
    "have wider intervals than two variants: at least 2.64 standard errors for six pairs, instead of 1.96",
    () => {
      const [[two]] = comparisonsOf(text.slice(0, text.indexOf("  slow:")), 1, 200);
      const [[oneOfSix]] = comparisonsOf(text, 1, 200);
      const width = ({ lower, upper }: Difference) => upper - lower;
      expect(width(oneOfSix) / width(two)).toBeGreaterThan(1.3);
    },
  );
});

it("compares the services that the variants share by name, and omits the others", () => {
  const text = `${hosts(3, 2, "10h")}  larger:
    clusters.site.hosts.host.count: 5
    services.all: {needs: host}
  without:
    services.site: null
    services.only-here: {needs: 1 of host}
`;
  const [differences] = comparisonsOf(text, 1, 20);
  expect(differences.map(({ service, variant, than }) => [service, variant, than])).toEqual([
    ["site", "larger", "first"],
  ]);
});
