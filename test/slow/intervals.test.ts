/**
 * How often 95 % intervals of runs with branches hold the truth, which is the mean of all runs: a run more is counted as wrong by its
 * error, a thirtieth of an interval or less. Plans have a part of the usual branches, which makes it harder and the test shorter.
 */
import { expect, test } from "vitest";
import { compareVariants } from "../../src/analysis/compare/comparison.ts";
import { scalePlan } from "../../src/engine/rare-events/branch-plan.ts";
import { RunAccumulator, summarizeModel } from "../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../src/metrics/estimates/estimate.ts";
import { savedBy } from "../../src/metrics/estimates/importance.ts";
import type { Model } from "../../src/model/model.ts";
import { compile, loadScenario, parseScenario } from "../../src/scenario/index.ts";
import type { Estimate } from "../../src/text/format/format.ts";
import { found } from "../support/found.ts";
import { learned } from "../support/learned.ts";

const REPLICATIONS = 30;
/** So many parts of a service, those that matter most, are looked at. */
const PARTS = 3;

type Named = readonly [name: string, interval: Estimate];

function modelOf(name: string, overrides: Record<string, unknown> = {}, variant?: string): Model {
  const path = `scenarios/${name}.yaml`;
  return compile(parseScenario(loadScenario(path).source.text, path, overrides, {}, variant));
}

/** What a comparison of two variants says, of each and of the difference. */
function intervalsOf(records: readonly RunAccumulator[]): Named[] {
  const own = records.flatMap((record, i) =>
    estimate(record, 0.95).services.flatMap(({ name, metrics, importance }): Named[] => [
      [`${i} ${name} availability`, metrics.availability],
      [`${i} ${name} outages`, metrics.outages_per_year],
      ...importance.slice(0, PARTS).map((row): Named => [`${i} ${name} without ${row.part}`, savedBy(row)]),
    ]),
  );
  const differences = compareVariants(records, 0.95).map(
    (row): Named => [`difference of ${row.service} ${row.metric}`, row],
  );
  return [...own, ...differences];
}

/** By name, which part of the runs has an interval that holds the mean of all; with so much of the usual branches. */
function coverage(models: readonly Model[], runs: number, part: number): Map<string, number> {
  const variants = models.map((model) => {
    const { simulation, plan } = learned(model, "intervals");
    return { model, simulation, plan: scalePlan(plan, part) };
  });
  const all = new Map<string, Estimate[]>();
  for (let run = 0; run < runs; run++) {
    const records = variants.map(({ model, simulation, plan }) => {
      for (let i = 0; i < REPLICATIONS; i++) simulation.run("intervals", run * REPLICATIONS + i, plan);
      const record = new RunAccumulator(summarizeModel(model));
      record.add(simulation.take());
      return record;
    });
    for (const [name, interval] of intervalsOf(records)) all.set(name, [...(all.get(name) ?? []), interval]);
  }
  // What only some runs tell of would be chosen by what it came to.
  const always = [...all].filter(([, intervals]) => intervals.length === runs);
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
    100,
    0.1,
    0.92,
    () => [modelOf("same-workload"), modelOf("same-workload", {}, "proxmox")],
  ],
])("%s: intervals of %i runs", (_, runs, part, least, models) => {
  const shares = coverage(models(), runs, part);
  for (const [name, share] of shares) found(`${(100 * share).toFixed(1)} % ${name}`);
  expect(shares.size).toBeGreaterThan(8);
  const standardError = Math.sqrt((least * (1 - least)) / runs);
  for (const [name, share] of shares) expect(share, name).toBeGreaterThan(least - 3 * standardError);
});
