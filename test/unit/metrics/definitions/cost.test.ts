import { describe, expect, test } from "vitest";
import {
  type CostAndNines,
  type CostPerNine,
  costPerNine,
  costsPerNineOverCheapest,
} from "../../../../src/analysis/compare/cost-per-nine.ts";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { costTotals } from "../../../../src/metrics/definitions/cost.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import type { RunManifest } from "../../../../src/metrics/estimates/manifest.ts";
import { metricRows } from "../../../../src/metrics/estimates/metric-rows.ts";
import type { CostModel } from "../../../../src/model/cost.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { HOUR, STUB_MODEL, type StubOutage, StubSimulator, YEAR } from "../../../support/simulator.ts";

/** The costs of 20 hosts over 3 years in the reference comparison of platforms. */
const REFERENCE = {
  vsphere: { staff: 1.5, others: "{licences: 180 kUSD/y, support: 36 kUSD/y}" },
  openstack: { staff: 4, others: "{training: 50 kUSD}" },
  harvester: { staff: 1.5, others: "{suse-support: 0..24 kUSD/y}" },
};

test.each([
  [REFERENCE.vsphere, { least: 1_233_000, most: 1_233_000 }],
  [REFERENCE.openstack, { least: 1_610_000, most: 1_610_000 }],
  [REFERENCE.harvester, { least: 585_000, most: 657_000 }],
])("reproduces the cost totals of the reference comparison: %j", ({ staff, others }, totals) => {
  const text = `horizon: 3y
people: {staff: {count: ${staff}, cost: 130 kUSD/y}}
clusters: {site: {platform: plain, hosts: {host: {count: 20}}, cost: ${others}}}
`;
  const { cost } = compile(parseScenario(text, "reference.yaml"));
  expect(cost && costTotals(cost)).toEqual(totals);
});

function recordOf(years: readonly (readonly StubOutage[])[], cost?: CostModel): RunAccumulator {
  const services = ["api", "web"].map((name) => ({ name, objective: Number.NaN }));
  const record = new RunAccumulator({
    services,
    causes: ["power"],
    ...STUB_MODEL,
    instances: 0,
    warmUp: 0,
    horizon: YEAR,
    cost,
  });
  const simulator = new StubSimulator((replication) => years[replication], 2);
  for (let replication = 0; replication < years.length; replication++) simulator.run("s", replication);
  record.add(simulator.take());
  return record;
}

const down = (service: number, hours: number) => ({ service, duration: hours * HOUR, cause: 0 });

/** Twenty years in which both services have the same downtime: 1 h, 2 h, 3 h and so on. */
const TOGETHER = Array.from({ length: 20 }, (_, year) => [down(0, 1 + year), down(1, 1 + year)]);

const costWith = (perHour: readonly number[]): CostModel => ({
  currency: "USD",
  period: 3 * YEAR,
  items: [{ name: "licences", total: 900, optional: false }],
  downtime: perHour.map((amount, service) => ({ service, perSecond: amount / 3600 })),
});

describe("cost of downtime", () => {
  const downtimeOf = (years: readonly (readonly StubOutage[])[], perHour: readonly number[]) =>
    estimateRun(recordOf(years, costWith(perHour)), 0.95).cost.cost_downtime_period;

  test("is the mean downtime over the cost period multiplied by its price", () => {
    const { services, cost } = estimateRun(recordOf(TOGETHER, costWith([100])), 0.95);
    // The mean downtime is 10.5 h a year, and the period is 3 years.
    expect(cost.cost_downtime_period?.estimate).toBeCloseTo(10.5 * 3 * 100, 6);
    expect(services.map(({ costOfDowntime }) => costOfDowntime)).toEqual([
      cost.cost_downtime_period,
      undefined,
    ]);
  });

  test("has an interval that scales with the total price when services are down together", () => {
    const alone = downtimeOf(TOGETHER, [100]);
    const both = downtimeOf(TOGETHER, [100, 300]);
    expect(both?.lower).toBeCloseTo(4 * (alone?.lower ?? 0), 6);
    expect(both?.upper).toBeCloseTo(4 * (alone?.upper ?? 0), 6);
  });

  test("has a narrower interval when the downtimes of services are negatively correlated", () => {
    // One service's downtime rises as the other's falls, so the total is 21 or 22 h a year.
    const years = Array.from({ length: 20 }, (_, year) => [
      down(0, 1 + year),
      down(1, 20 - year + (year % 2)),
    ]);
    const both = downtimeOf(years, [100, 100]);
    const alone = downtimeOf(years, [100]);
    if (both === undefined || alone === undefined) throw new Error("no estimate");
    expect(both.estimate).toBeCloseTo(21.5 * 3 * 100, 6);
    expect(both.upper - both.lower).toBeLessThan((alone.upper - alone.lower) / 10);
  });

  test("has a bound when no downtime was seen", () => {
    const downtime = downtimeOf(Array(50).fill([]), [100]);
    expect(downtime?.estimate).toBe(0);
    expect(downtime?.upper).toBeCloseTo((1 - 0.05 ** (1 / 50)) * 3 * 8760 * 100, 6);
  });

  test("is not estimated when downtime has no price", () => {
    expect(downtimeOf(TOGETHER, [0])).toBeUndefined();
  });
});

test("the metrics table has fixed costs without an interval, and the cost of downtime with one", () => {
  const record = recordOf(TOGETHER, costWith([100]));
  const allRows = metricRows(estimateRun(record, 0.95), { name: "priced", cost: record.model.cost });
  const rows = allRows.filter(({ metric }) => metric.startsWith("cost"));
  const none = { lower: -Infinity, upper: Infinity, confidence: Number.NaN };
  const exact = { subject: "priced", unit: "USD", estimate: 900, ...none };
  expect(rows).toMatchObject([
    { metric: "cost_period/licences", ...exact },
    { metric: "cost_period", ...exact },
    { metric: "cost_period_with_optional", ...exact },
    { metric: "cost_downtime_period", subject: "api", unit: "USD", confidence: 0.95, replications: 20 },
    { metric: "cost_downtime_period", subject: "priced", unit: "USD", confidence: 0.95, replications: 20 },
  ]);
  expect(rows[4].estimate).toBeCloseTo(3150, 6);
});

describe("cost per nine gained", () => {
  const priced = (cost: number, estimate: number, lower: number, upper: number): CostAndNines => ({
    cost,
    nines: { estimate, lower, upper, confidence: 0.95, observations: 100, method: "" },
  });
  const cheap = priced(100, 3, 2.9, 3.2);
  const kindOf = (scenario: CostAndNines) => costPerNine(scenario, cheap).kind;

  test("is the difference in cost divided by the difference in nines, with bounds", () => {
    const result = costPerNine(priced(400, 4, 3.8, 4.1), cheap) as CostPerNine & { kind: "more" };
    expect(result.kind).toBe("more");
    expect(result.value.estimate).toBeCloseTo(300 / 1, 9);
    expect(result.value.lower).toBeCloseTo(300 / (4.1 - 2.9), 9);
    expect(result.value.upper).toBeCloseTo(300 / (3.8 - 3.2), 9);
  });

  test("is not claimed where intervals overlap or touch", () => {
    expect(kindOf(priced(400, 3.5, 3.1, 3.9))).toBe("no difference");
    expect(kindOf(priced(400, 3.5, 3.2, 3.9))).toBe("no difference");
    expect(kindOf(priced(400, 2, 1.9, 2.9))).toBe("no difference");
    expect(kindOf(priced(400, 2, 1.9, 2.8))).toBe("fewer");
    expect(kindOf(cheap)).toBe("cheapest");
  });

  test("has only bounds when no outage was seen", () => {
    const result = costPerNine(priced(400, Infinity, 4.2, Infinity), cheap) as CostPerNine & { kind: "more" };
    expect(result.value).toMatchObject({ estimate: Number.NaN, lower: 0, upper: expect.closeTo(300, 9) });
  });

  test("is relative to the cheapest scenario with the service, and is undefined for scenarios without costs", () => {
    const resultOf = (years: readonly (readonly StubOutage[])[], total?: number) => {
      const cost =
        total === undefined ? undefined : { items: [{ name: "all", total, optional: false }], total };
      const run = { cost } as RunManifest;
      return { run, services: estimateRun(recordOf(years), 0.95).services };
    };
    const often = Array.from({ length: 40 }, (_, year) => [
      down(0, 100 + (year % 3)),
      down(1, 5 + (year % 3)),
    ]);
    const seldom = Array.from({ length: 40 }, (_, year) => [
      down(0, 1 + (year % 3)),
      down(1, 5 + (year % 3)),
    ]);
    const costs = costsPerNineOverCheapest([
      resultOf(seldom, 500),
      resultOf([]),
      resultOf(often),
      resultOf(often, 200),
    ]);
    const kinds = costs.map(({ service, results }) => [service, ...results.map((result) => result?.kind)]);
    expect(kinds).toEqual([
      ["api", "more", undefined, undefined, "cheapest"],
      ["web", "no difference", undefined, undefined, "cheapest"],
    ]);
    const [more] = costs[0].results as [CostPerNine & { kind: "more" }];
    // Mean downtime is about 2 h against 101 h a year. Of the 40 years, 14 have the lowest of the three
    // values.
    const mean = (least: number) => (14 * least + 13 * (least + 1) + 13 * (least + 2)) / 40;
    expect(more.value.estimate).toBeCloseTo(300 / Math.log10(mean(100) / mean(1)), 6);
    expect(costsPerNineOverCheapest([resultOf(often, 1)])).toEqual([]);
  });
});
