/** Writes the tables that a run appends to as its replications finish. */

import { join } from "node:path";
import { nameDictionariesOf } from "../metrics/accumulators/row-validation.ts";
import type { Model } from "../model/model.ts";
import { simulatesDataLoss } from "../model/services.ts";
import { makeFolders } from "../storage/folder/entries.ts";
import { rewriteTable } from "../storage/rewrite-table.ts";
import { TableWriter } from "../storage/table-writer.ts";
import { withDowntimePerYear } from "../storage/yearly-downtime-column.ts";
import { columnBatchForTable } from "../tables/batch-rows.ts";
import { PARAMETER_SAMPLES_TABLE } from "../tables/schemas/inputs.ts";
import { METRICS_TABLE } from "../tables/schemas/metrics.ts";
import type { ColumnBatch, TableDefinition } from "../tables/table.ts";
import {
  ACTIVITY_TABLE,
  CAUSAL_CHAINS_TABLE,
  DATA_LOSSES_TABLE,
  DEGRADED_TIME_TABLE,
  FAILED_COMPONENTS_TABLE,
  INCIDENTS_TABLE,
  LIVE_MIGRATIONS_TABLE,
  OUTAGES_TABLE,
  QUORUM_EVENTS_TABLE,
  QUORUMS_TABLE,
  REPLICATIONS_TABLE,
  ROLLOUTS_TABLE,
  RULE_VIOLATIONS_TABLE,
  SAMPLES_TABLE,
  UNFORCED_OUTAGES_TABLE,
} from "../tables/tables.ts";
import type { CheckpointedDesign } from "./checkpoints/checkpoint-store.ts";
import { nonRoutineIncidentRows } from "./routine-incidents.ts";

/**
 * Returns what a run must store for `model`: the result tables to write and any filter on their rows.
 * `number` is the model's index among those that are run together.
 */
export function resultStorageSpecFor(
  model: Model,
  migrations: boolean,
): Pick<CheckpointedDesign, "model" | "tables" | "thinned"> {
  const tables: TableDefinition[] = [
    REPLICATIONS_TABLE,
    ACTIVITY_TABLE,
    OUTAGES_TABLE,
    CAUSAL_CHAINS_TABLE,
    FAILED_COMPONENTS_TABLE,
    RULE_VIOLATIONS_TABLE,
    INCIDENTS_TABLE,
    DEGRADED_TIME_TABLE,
    UNFORCED_OUTAGES_TABLE,
    SAMPLES_TABLE,
  ];
  if (model.quorums.length > 0) tables.push(QUORUMS_TABLE, QUORUM_EVENTS_TABLE);
  if (model.changes.length > 0) tables.push(ROLLOUTS_TABLE);
  if (simulatesDataLoss(model.services)) tables.push(DATA_LOSSES_TABLE);
  // The incidents table normally omits routine activity such as rebalancing. If the migrations table is
  // written, keep those rows, because it refers to them.
  if (migrations) return { model, tables: [...tables, LIVE_MIGRATIONS_TABLE] };
  const thinned = (batches: readonly ColumnBatch[]) =>
    batches.map((batch) =>
      batch.table === INCIDENTS_TABLE.name ? nonRoutineIncidentRows(batches, model) : batch,
    );
  return { model, tables, thinned };
}

/** Returns whether a run of `model` keeps `table` in its results folder. */
export function isTableStored(table: TableDefinition, { isMetricsOnly }: Model): boolean {
  return (
    !isMetricsOnly ||
    (
      [METRICS_TABLE, PARAMETER_SAMPLES_TABLE, REPLICATIONS_TABLE, ACTIVITY_TABLE] as TableDefinition[]
    ).includes(table)
  );
}

/** The open table files of a run in progress. */
export class RunTableWriter {
  readonly #folder: string;
  readonly #model: Model;
  readonly #writers: { table: TableDefinition; writer: TableWriter }[] = [];

  /** Opens all tables in `folder`. The caller must call `close` or `abort`. */
  constructor(folder: string, model: Model, migrations: boolean, metadata: Readonly<Record<string, string>>) {
    const names = nameDictionariesOf(model);
    this.#folder = folder;
    this.#model = model;
    makeFolders(folder);
    try {
      for (const table of resultStorageSpecFor(model, migrations).tables) {
        if (!isTableStored(table, model)) continue;
        const writer = new TableWriter(join(folder, table.file), table, names, metadata);
        this.#writers.push({ table, writer });
      }
    } catch (error) {
      this.abort();
      throw error;
    }
  }

  append(batches: readonly ColumnBatch[]): void {
    for (const { table, writer } of this.#writers) writer.append(columnBatchForTable(batches, table));
  }

  /**
   * Completes all tables and adds the outages' downtime-per-year column, which depends on the number of
   * replications. Returns the row count of each table by file name.
   */
  async close(replications: number): Promise<Record<string, number>> {
    const rows: Record<string, number> = {};
    for (const { table, writer } of this.#writers) rows[table.file] = writer.close().rows;
    if (!isTableStored(OUTAGES_TABLE, this.#model)) return rows;
    const { horizon, warmUp } = this.#model;
    await rewriteTable(join(this.#folder, OUTAGES_TABLE.file), (outages) =>
      withDowntimePerYear(outages, replications * (horizon - warmUp)),
    );
    return rows;
  }

  /** Discards all unfinished tables and removes their files. */
  abort(): void {
    for (const { writer } of this.#writers) writer.abort();
  }
}
