/** What a few histories of a model came to, as text that two versions of the code can be compared by. */
import { createHash } from "node:crypto";
import { timelineDictionaries } from "../../src/engine/observers/timeline.ts";
import { Simulation } from "../../src/engine/simulation.ts";
import { dictionaries } from "../../src/experiment/record/possible-rows.ts";
import { ExperimentRecord, recordedModel } from "../../src/experiment/record/record.ts";
import { estimate } from "../../src/experiment/result/estimate.ts";
import { metricRows } from "../../src/experiment/result/metric-rows.ts";
import { exponential, mean } from "../../src/kernel/distributions.ts";
import type { Model } from "../../src/model/model.ts";
import type { Column, ColumnBatch } from "../../src/results/table.ts";
import { TABLES, TIMELINE } from "../../src/results/tables.ts";

/**
 * Downtime and activity in plain numbers, and of each table how many rows it has and a hash of all its values: names as
 * they read, numbers to the last bit. Names of columns are not in the hash.
 */
export function digestOf(model: Model, histories: number): string {
  const simulation = new Simulation(model, { migrations: true, timeline: true });
  const timelines: ColumnBatch[] = [];
  for (let history = 0; history < histories; history++) {
    simulation.run("stored", history);
    timelines.push(simulation.takeTimeline());
  }
  const batches = simulation.take();
  const record = new ExperimentRecord(recordedModel(model));
  record.add(batches);
  const estimates = estimate(record, 0.95);
  const { services } = estimates;
  const tables = [
    ...batches.map((batch) => tableLine(batch.table, [batch], dictionaries(model))),
    tableLine("timeline", timelines, timelineDictionaries(model)),
    rowsLine("metrics", metricRows(estimates, model)),
    rowsLine(
      "importance",
      services.flatMap(({ importance }) => importance),
    ),
    rowsLine(
      "cut_sets",
      services.flatMap(({ cutSets }) => cutSets),
    ),
  ];
  return [...downtimes(record), ...activity(record), ...tables].join("\n");
}

/** The same site with each part failing so many times as often: what is rare otherwise is seen in a year or two. */
export function withFailures(model: Model, times: number): Model {
  const processes = model.processes.map((process) => {
    const lifetime = mean(process.lifetime);
    return Number.isFinite(lifetime) ? { ...process, lifetime: exponential(lifetime / times) } : process;
  });
  return { ...model, processes };
}

function downtimes({ model, services }: ExperimentRecord): string[] {
  return services.map(({ downtimeShares, outageCounts, observed }, i) => {
    const seconds = sum(downtimeShares.values()) * observed;
    return `${model.services[i].name}: ${sum(outageCounts.values())} outages, ${seconds.toFixed(3)} s`;
  });
}

function activity({ activity: columns }: ExperimentRecord): string[] {
  return Object.entries(columns)
    .map(([name, numbers]) => ({ name, total: sum(numbers.values()) }))
    .filter(({ total }) => total > 0)
    .map(({ name, total }) => `${name}: ${Number(total.toPrecision(8))}`);
}

function sum(values: Float64Array): number {
  return values.reduce((total, value) => total + value, 0);
}

function tableLine(
  name: string,
  batches: readonly ColumnBatch[],
  names: Readonly<Record<string, readonly string[]>>,
): string {
  const table = [...TABLES, TIMELINE].find((one) => one.name === name);
  if (table === undefined) throw new Error(`there is no table ${name}`);
  const hash = createHash("sha256");
  let rows = 0;
  for (const batch of batches) {
    rows += batch.rows;
    table.columns.forEach(({ dictionary }: Column, i) => {
      const column = batch.columns[i];
      if (dictionary === undefined)
        hash.update(new Uint8Array(column.buffer, column.byteOffset, column.byteLength));
      else hash.update(JSON.stringify(Array.from(column, (code) => names[dictionary][code] ?? null)));
    });
  }
  return line(name, rows, hash.digest("hex"));
}

function rowsLine(name: string, rows: readonly object[]): string {
  const values = rows.map((row) => Object.values(row));
  return line(name, rows.length, createHash("sha256").update(JSON.stringify(values)).digest("hex"));
}

function line(name: string, rows: number, hash: string): string {
  return `${name}.arrow: ${rows} rows, ${hash.slice(0, 12)}`;
}
