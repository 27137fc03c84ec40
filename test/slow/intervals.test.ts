/**
 * Measures the coverage of 95 % intervals from runs with rare-event branches. The mean of all runs serves as
 * the true value; its error, a thirtieth of an interval or less, counts against the coverage. The plans use a
 * fraction of the usual branches, which makes the test both harder and shorter.
 */
import { expect, test } from "vitest";
import { compareDesigns } from "../../src/analysis/compare/comparison.ts";
import { scaleBranchPlan } from "../../src/engine/rare-events/branching/branch-plan.ts";
import { RunAccumulator, summarizeModel } from "../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../src/metrics/estimates/estimate.ts";
import { downtimeSavedIfNeverFailing } from "../../src/metrics/estimates/importance.ts";
import type { Model } from "../../src/model/model.ts";
import { compile, loadScenario, parseScenario } from "../../src/scenario/index.ts";
import type { Estimate } from "../../src/text/format/format.ts";
import { cases } from "../support/cases.ts";
import { reportMeasurement } from "../support/measurements.ts";
import { runPilotInProcess } from "../support/pilot.ts";

const REPLICATIONS = 30;
/** The number of each service's most important components whose intervals are checked. */
const PARTS = 3;

type Named = readonly [name: string, interval: Estimate];

function modelOf(name: string, overrides: Record<string, unknown> = {}, variant?: string): Model {
  const path = `scenarios/${name}.yaml`;
  return compile(parseScenario(loadScenario(path).source.text, path, overrides, {}, variant));
}

/**
 * Returns the intervals that a comparison of two variants reports, for each variant and for their
 * differences.
 */
function intervalsOf(records: readonly RunAccumulator[]): Named[] {
  const perVariant = records.flatMap((record, i) =>
    estimateRun(record, 0.95).services.flatMap(({ name, metrics, importance }): Named[] => [
      [`${i} ${name} availability`, metrics.availability],
      [`${i} ${name} outages`, metrics.outages_per_year],
      ...importance
        .slice(0, PARTS)
        .map((row): Named => [`${i} ${name} without ${row.part}`, downtimeSavedIfNeverFailing(row)]),
    ]),
  );
  const differences = compareDesigns(records, 0.95).map(
    (row): Named => [`difference of ${row.service} ${row.metric}`, row],
  );
  return [...perVariant, ...differences];
}

/**
 * Returns, by interval name, the share of `runs` runs whose interval covers the mean of all runs.
 * `branchFraction` scales the planned number of branches.
 */
function coverage(models: readonly Model[], runs: number, branchFraction: number): Map<string, number> {
  const variants = models.map((model) => {
    const { simulation, plan } = runPilotInProcess(model, "intervals");
    return { model, simulation, plan: scaleBranchPlan(plan, branchFraction) };
  });
  const byName = new Map<string, Estimate[]>();
  for (let run = 0; run < runs; run++) {
    const records = variants.map(({ model, simulation, plan }) => {
      for (let i = 0; i < REPLICATIONS; i++) simulation.run("intervals", run * REPLICATIONS + i, plan);
      const record = new RunAccumulator(summarizeModel(model));
      record.add(simulation.take());
      return record;
    });
    for (const [name, interval] of intervalsOf(records))
      byName.set(name, [...(byName.get(name) ?? []), interval]);
  }
  // An interval that only some runs report is skipped, because those runs would be selected by their outcome.
  const always = [...byName].filter(([, intervals]) => intervals.length === runs);
  return new Map(
    always.map(([name, intervals]) => {
      const truth = intervals.reduce((sum, { estimate }) => sum + estimate, 0) / runs;
      return [name, intervals.filter(({ lower, upper }) => lower <= truth && truth <= upper).length / runs];
    }),
  );
}

test.each<[what: string, runs: number, part: number, least: number, models: () => Model[]]>([
  [
    "two of three, and with repairs that take longer",
    1000,
    0.02,
    0.93,
    () => [
      modelOf("textbook-two-of-three", { horizon: "2y" }),
      modelOf("textbook-two-of-three", {
        horizon: "2y",
        "clusters.site.hosts.host.failures.failure.mttr": "11h",
      }),
    ],
  ],
  [
    "one workload on vSphere and on Proxmox VE",
    cases(100),
    0.1,
    0.92,
    () => [modelOf("same-workload"), modelOf("same-workload", {}, "proxmox")],
  ],
])(
  "for %s, the intervals of %i runs have close to nominal coverage",
  (_, runs, branchFraction, least, models) => {
    const shares = coverage(models(), runs, branchFraction);
    for (const [name, share] of shares) reportMeasurement(`${(100 * share).toFixed(1)} % ${name}`);
    expect(shares.size).toBeGreaterThan(8);
    const standardError = Math.sqrt((least * (1 - least)) / runs);
    for (const [name, share] of shares) expect(share, name).toBeGreaterThan(least - 3 * standardError);
  },
);
