/**
 * Tests sets of identical services, such as the APIs of tenants, which are estimated and reported together.
 */

import { describe, expect, it } from "vitest";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import type { RunManifest } from "../../../../src/metrics/estimates/manifest.ts";
import { metricRows } from "../../../../src/metrics/estimates/metric-rows.ts";
import { smallSampleWarnings } from "../../../../src/metrics/estimates/warnings.ts";
import type { Blocks } from "../../../../src/report/document/document.ts";
import { renderBlocksForTerminal } from "../../../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../../../src/report/terminal/standard.ts";
import { allMetricsSection } from "../../../../src/report/views/run/all-metrics.ts";
import { identicalServicesSentences } from "../../../../src/report/views/run/sentences.ts";
import { ONE_SCREEN_SUMMARY_LIMITS, runSummary } from "../../../../src/report/views/run/summary.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { REPLICATIONS_TABLE } from "../../../../src/tables/tables.ts";

const TENANTS = 3;
const HOURS = 2000;
const COUNT = 40;

/**
 * Simulates the scenario and observes only its last `observed` hours. A short observation makes outages rare.
 */
function run(observed = HOURS) {
  const model = compile(
    parseScenario(
      `
horizon: ${HOURS}h
warmUp: ${HOURS - observed}h
clusters:
  management:
    platform: plain
    hosts: {host: {count: 4, cpu: 64, memory: 256GiB, failures: {crash: {mtbf: 200h, mttr: 10h}}}}
    instances:
      etcd: {per: tenant, count: 3}
      api: {per: tenant, count: 2}
services:
  tenant: {count: ${TENANTS}, quorum: {etcd: etcd}, needs: 1 of api, objective: 90%}
  tenant-all: {needs: tenant}
  tenant-most: {needs: 2 of tenant}
`,
      "alike.yaml",
    ),
  );
  const simulation = new Simulation(model);
  for (let replication = 0; replication < COUNT; replication++) simulation.run("sets", replication);
  const batches = simulation.take();
  const record = new RunAccumulator(summarizeModel(model));
  record.add(batches);
  return { batches, record, estimates: estimateRun(record, 0.95) };
}

describe("three identical tenant services on four hosts", () => {
  const { batches, estimates } = run();
  const [set] = estimates.sets;
  const totals = batches.find(({ table }) => table === REPLICATIONS_TABLE.name);
  const column = (name: string) =>
    totals?.columns[REPLICATIONS_TABLE.columns.findIndex((column) => column.name === name)] ?? [];
  const mean = (name: string) => {
    const values = Array.from(column(name)).filter((_, row) => Number(column("service")[row]) < TENANTS);
    expect(values).toHaveLength(TENANTS * COUNT);
    return values.reduce<number>((sum, value) => sum + Number(value), 0) / values.length;
  };

  it("form one set, which excludes the services that depend on them", () => {
    expect(estimates.sets).toHaveLength(1);
    expect(set.name).toBe("tenant");
    expect(set.services.map(({ name }) => name)).toEqual(["tenant-1", "tenant-2", "tenant-3"]);
    expect(estimates.services.map(({ name }) => name).slice(TENANTS)).toEqual(["tenant-all", "tenant-most"]);
  });

  it("are summarized by their mean downtime and mean outage count", () => {
    const downtime = mean("downtime_s");
    const { metrics } = set;
    expect(metrics.mean_downtime_per_year.estimate / 8760).toBeCloseTo(downtime / HOURS, 9);
    expect(1 - metrics.mean_availability.estimate).toBeCloseTo(downtime / HOURS / 3600, 12);
    expect(metrics.mean_outages_per_year.estimate / 8760).toBeCloseTo(mean("outages") / HOURS, 12);
  });

  it("have an interval for the mean that is wider than if they failed independently", () => {
    const width = ({ lower, upper }: { lower: number; upper: number }) => upper - lower;
    const single = set.services.reduce((sum, { metrics }) => sum + width(metrics.availability), 0) / TENANTS;
    expect(width(set.metrics.mean_availability)).toBeLessThan(single * 1.01);
    expect(width(set.metrics.mean_availability)).toBeGreaterThan((single / Math.sqrt(TENANTS)) * 1.05);
  });

  it("have individual rows, and rows for the set, in the metrics table", () => {
    const rows = metricRows(estimates, { name: "alike" });
    const subjects = (metric: string) =>
      rows.filter((row) => row.metric === metric).map(({ subject }) => subject);
    expect(subjects("availability")).toEqual([
      "tenant-1",
      "tenant-2",
      "tenant-3",
      "tenant-all",
      "tenant-most",
    ]);
    for (const metric of ["mean_availability", "mean_downtime_per_year", "mean_outages_per_year"]) {
      expect(subjects(metric)).toEqual(["tenant"]);
    }
  });

  describe("in the output", () => {
    const manifest = {
      confidence: 0.95,
      horizon_s: HOURS * 3600,
      warm_up_s: 0,
      replications: { asked: COUNT, finished: COUNT },
      method: { kind: "fixed" },
    } as unknown as RunManifest;
    const result = { run: manifest, ...estimates };
    const render = (blocks: Blocks): string =>
      renderBlocksForTerminal(blocks, { colors: NO_COLORS, width: 200 });
    const namesIn = (text: string): string[] => [...new Set(text.match(/\btenant-\w+/g))];

    it("are represented by a typical one on the first screen", () => {
      const distanceOf = ({ metrics }) =>
        Math.abs(metrics.availability.estimate - set.metrics.mean_availability.estimate);
      const [typical] = set.services.toSorted((a, b) => distanceOf(a) - distanceOf(b));
      const summary = render(runSummary(result, ONE_SCREEN_SUMMARY_LIMITS, []));
      expect(namesIn(summary)).toEqual([typical.name, "tenant-all", "tenant-most"]);
      expect(summary).toContain("2 more services are listed by --full.");
    });

    it("have one row of means, and a table of all members", () => {
      const [before, members] = render(allMetricsSection(result)).split("All 3 tenant services");
      expect(before).toMatch(/^ *tenant \(3\) +met by 3 of 3 +\d/m);
      expect(namesIn(before)).toEqual(["tenant-all", "tenant-most"]);
      expect(namesIn(members)).toEqual(["tenant-1", "tenant-2", "tenant-3"]);
    });

    it("have one verdict that counts the members", () => {
      expect(identicalServicesSentences(set)).toMatch(
        /^The 3 identical tenant services .* SLO is met by 3 of them\.$/,
      );
    });
  });
});

it("reports a warning that applies to several services of a set once, with their number", () => {
  const { record } = run(5);
  const withOutages = record.services.map(
    ({ outageCounts }) => outageCounts.values().filter((count) => count > 0).length,
  );
  const few = withOutages.slice(0, TENANTS).filter((count) => count > 0 && count < 10).length;
  expect(few).toBeGreaterThan(1);
  expect(
    smallSampleWarnings(record).filter(({ code, figures }) => code === "few-outages" && "set" in figures),
  ).toEqual([
    {
      code: "few-outages",
      parts: Array(few).fill(expect.stringMatching(/^tenant-\d$/)),
      figures: { replications: COUNT, set: "tenant", set_size: 3 },
      message: `tenant (${few} of 3 services): Fewer than ten replications had an outage, so the estimates are unreliable. Run more replications.`,
    },
  ]);
});
