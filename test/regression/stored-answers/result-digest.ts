/** Computes digests of results: a bit-exact hash of every column and every metric, by name. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { tableFromIPC } from "apache-arrow";
import { Simulation } from "../../../src/engine/simulation.ts";
import { timelineDictionaries } from "../../../src/engine/timeline/names.ts";
import { exponential, fixed, mean } from "../../../src/kernel/distributions.ts";
import { nameDictionariesOf } from "../../../src/metrics/accumulators/row-validation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../src/metrics/estimates/estimate.ts";
import { metricRows } from "../../../src/metrics/estimates/metric-rows.ts";
import { withInjectableFailures } from "../../../src/model/injection/injection-points.ts";
import type { Model } from "../../../src/model/model.ts";
import { sumBy } from "../../../src/statistics/sum.ts";
import { taskRowsForTable } from "../../../src/tables/batch-rows.ts";
import { type ColumnBatch, joinedBatches } from "../../../src/tables/table.ts";
import { OUTAGES_TABLE, RESULT_TABLES, TIMELINE_TABLE } from "../../../src/tables/tables.ts";
import { groupByKey } from "../../../src/text/format/grouped.ts";
import { DAY } from "../../../src/text/units.ts";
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
  const estimates = estimateRun(record, 0.95);
  return {
    ...metricDigest(metricRows(estimates, model)),
    ...causeDigest(outageRows(batches, model)),
    ...Object.fromEntries(
      batches.map((batch) => [batch.table, batchHashes(batch, nameDictionariesOf(model))]),
    ),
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
      if (file === "metrics.arrow") return metricDigest(rows);
      const hashes = { [file.replace(".arrow", "")]: rowHashes(rows) };
      return file === "outages.arrow" ? { ...causeDigest(rows), ...hashes } : hashes;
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

/** Returns `model` with a further failure of each host, which strikes about once and lasts a day. */
export function withFailingHosts(model: Model): Model {
  const injected = withInjectableFailures(model);
  const processes = injected.processes.map((process, i) =>
    i >= model.processes.length && process.owner === "host"
      ? { ...process, lifetime: exponential(model.horizon), repair: fixed(DAY) }
      : process,
  );
  return { ...injected, processes };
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

/**
 * Returns the number of outages of each service, and its three root causes with the most downtime, each with
 * its number of outages. Unlike a hash, these show what a change has done.
 */
export function causeDigest(outages: readonly Row[]): Digest {
  const services = groupByKey(outages, ({ service }) => String(service)).sort(([a], [b]) => (a < b ? -1 : 1));
  const topCauses = (rows: readonly Row[]): string =>
    groupByKey(rows, ({ cause }) => String(cause).replace(/[\s=]/g, "_"))
      .map(([cause, own]) => ({
        text: `${cause}(${own.length})`,
        downtime: sumBy(own, ({ weight, duration_s }) => Number(weight) * Number(duration_s)),
      }))
      .sort((a, b) => b.downtime - a.downtime)
      .slice(0, 3)
      .map(({ text }) => text)
      .join(",");
  return {
    outage_counts: Object.fromEntries(services.map(([service, rows]) => [service, String(rows.length)])),
    top_causes: Object.fromEntries(services.map(([service, rows]) => [service, topCauses(rows)])),
  };
}

function outageRows(batches: readonly ColumnBatch[], model: Model): Row[] {
  const names = nameDictionariesOf(model);
  const { rows, columns } = taskRowsForTable(batches, OUTAGES_TABLE);
  const { service, cause, weight, duration_s } = columns;
  return Array.from({ length: rows }, (_, row) => ({
    service: model.services[service[row]].name,
    cause: names.causes[cause[row]] ?? null,
    weight: weight[row],
    duration_s: duration_s[row],
  }));
}

export function rowHashes(rows: readonly Row[]): Record<string, string> {
  const hashes = Object.keys(rows[0] ?? {}).map((name) => [name, hashOf(rows.map((row) => row[name]))]);
  return { rows: String(rows.length), ...Object.fromEntries(hashes) };
}

function batchHashes(batch: ColumnBatch, names: Readonly<Record<string, readonly string[]>>) {
  const { columns } = [...RESULT_TABLES, TIMELINE_TABLE].find(({ name }) => name === batch.table)!;
  const hashes = columns.map(({ name, dictionary }, i) => {
    const values = Array.from(batch.columns[i]);
    return [
      name,
      hashOf(dictionary === undefined ? values : values.map((code) => names[dictionary][code] ?? null)),
    ];
  });
  return { rows: String(batch.rows), ...(batch.rows > 0 && Object.fromEntries(hashes)) };
}
