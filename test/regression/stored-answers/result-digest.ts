/** Computes digests of results: a bit-exact hash of every column and every metric, by name. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { tableFromIPC } from "apache-arrow";
import { Simulation } from "../../../src/engine/simulation.ts";
import { timelineDictionaries } from "../../../src/engine/timeline/names.ts";
import { exponential, mean } from "../../../src/kernel/distributions.ts";
import { dictionaries } from "../../../src/metrics/accumulators/row-validation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../src/metrics/estimates/estimate.ts";
import { metricRows } from "../../../src/metrics/estimates/metric-rows.ts";
import type { Model } from "../../../src/model/model.ts";
import { type ColumnBatch, joinedBatches } from "../../../src/tables/table.ts";
import { TABLES, TIMELINE } from "../../../src/tables/tables.ts";
import { type Digest, hashOf } from "./answers.ts";

type Row = Readonly<Record<string, unknown>>;

/**
 * Simulates plain Monte Carlo replications of `model`, and returns the digest of their tables, metrics and
 * timelines.
 */
export function digestOf(model: Model, replications: number): Digest {
  const simulation = new Simulation(model, { migrations: true, timeline: true });
  const timelines: ColumnBatch[] = [];
  for (let replication = 0; replication < replications; replication++) {
    simulation.run("stored", replication);
    timelines.push(simulation.takeTimeline());
  }
  const batches = simulation.take();
  const record = new RunAccumulator(summarizeModel(model));
  record.add(batches);
  const estimates = estimate(record, 0.95);
  return {
    ...metricDigest(metricRows(estimates, model)),
    ...Object.fromEntries(batches.map((batch) => [batch.table, batchHashes(batch, dictionaries(model))])),
    timeline: batchHashes(joinedBatches(timelines), timelineDictionaries(model)),
    importance: rowHashes(estimates.services.flatMap(({ importance }) => importance)),
    cut_sets: rowHashes(estimates.services.flatMap(({ cutSets }) => cutSets)),
    risks: rowHashes(estimates.risks),
  };
}

/** Returns the digest of all tables in a run's folder. */
export function digestOfFolder(folder: string): Digest {
  const tables = readdirSync(folder).filter((file) => file.endsWith(".arrow"));
  return Object.assign(
    {},
    ...tables.sort().map((file) => {
      const rows = tableFromIPC(readFileSync(join(folder, file)))
        .toArray()
        .map((row) => row.toJSON());
      return file === "metrics.arrow"
        ? metricDigest(rows)
        : { [file.replace(".arrow", "")]: rowHashes(rows) };
    }),
  );
}

/**
 * Returns `model` with exponential lifetimes that fail `times` times as often, so that rare events occur
 * within a year or two.
 */
export function withFailures(model: Model, times: number): Model {
  const processes = model.processes.map((process) => {
    const lifetime = mean(process.lifetime);
    return Number.isFinite(lifetime) ? { ...process, lifetime: exponential(lifetime / times) } : process;
  });
  return { ...model, processes };
}

/**
 * Returns a hash of each metric's values, and the downtime per year as a readable number, which shows how
 * large a change is.
 */
export function metricDigest(rows: readonly Row[]): Digest {
  const byMetric: Record<string, unknown[]> = {};
  for (const { metric, subject, estimate, lower, upper, confidence } of rows) {
    const [family] = String(metric).split("/");
    byMetric[family] ??= [];
    byMetric[family].push([metric, subject, estimate, lower, upper, confidence]);
  }
  const downtimes = rows.filter(({ metric }) => metric === "downtime_per_year");
  return {
    downtime_s: Object.fromEntries(downtimes.map((row) => [row.subject, Number(row.estimate).toFixed(3)])),
    metrics: Object.fromEntries(Object.entries(byMetric).map(([name, values]) => [name, hashOf(values)])),
  };
}

export function rowHashes(rows: readonly Row[]): Record<string, string> {
  const hashes = Object.keys(rows[0] ?? {}).map((name) => [name, hashOf(rows.map((row) => row[name]))]);
  return { rows: String(rows.length), ...Object.fromEntries(hashes) };
}

function batchHashes(batch: ColumnBatch, names: Readonly<Record<string, readonly string[]>>) {
  const { columns } = [...TABLES, TIMELINE].find(({ name }) => name === batch.table)!;
  const hashes = columns.map(({ name, dictionary }, i) => {
    const values = Array.from(batch.columns[i]);
    return [
      name,
      hashOf(dictionary === undefined ? values : values.map((code) => names[dictionary][code] ?? null)),
    ];
  });
  return { rows: String(batch.rows), ...(batch.rows > 0 && Object.fromEntries(hashes)) };
}
