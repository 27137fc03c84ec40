/** The tables that a run writes while its replications come in. */
import { join } from "node:path";
import { batchOf } from "../metrics/accumulators/columns.ts";
import { dictionaries } from "../metrics/accumulators/possible-rows.ts";
import type { Model } from "../model/model.ts";
import { makeFolders } from "../storage/folder/entries.ts";
import { rewriteTable } from "../storage/rewrite-table.ts";
import { TableWriter } from "../storage/table-writer.ts";
import { withDowntimePerYear } from "../storage/yearly-downtime-column.ts";
import type { ColumnBatch, Table } from "../tables/table.ts";
import {
  ACTIVITY,
  CHAINS,
  INCIDENTS,
  MIGRATIONS,
  OUTAGES,
  PARTS,
  REPLICATIONS,
  VIOLATIONS,
} from "../tables/tables.ts";
import type { Design } from "./checkpoints/parts.ts";
import { incidentsWithoutRoutine } from "./without-routine.ts";

/** What is kept of the rows of a model; `number` is its place among those that are run together. */
export function designOf(model: Model, number: number, migrations: boolean): Omit<Design, "plan"> {
  const tables: Table[] = [REPLICATIONS, ACTIVITY, OUTAGES, CHAINS, PARTS, VIOLATIONS, INCIDENTS];
  // Migrations name their incidents: with them all are kept.
  if (migrations) return { number, model, tables: [...tables, MIGRATIONS] };
  // Version 0.1.0 wrote all incidents.
  if (model.legacy !== undefined) return { number, model, tables };
  const thinned = (batches: readonly ColumnBatch[]) =>
    batches.map((batch) =>
      batch.table === INCIDENTS.name ? incidentsWithoutRoutine(batches, model) : batch,
    );
  return { number, model, tables, thinned };
}

/** How the tables of one run are written. */
export interface TableLayout {
  readonly metadata: Readonly<Record<string, string>>;
  /** Returns a table with the column types that it has in the files of this run. */
  readonly stored: (table: Table) => Table;
}

export class RunTables {
  readonly #folder: string;
  readonly #model: Model;
  readonly #writers: { table: Table; writer: TableWriter }[] = [];

  /** Opens all tables in `folder`. Whoever opens them closes or aborts them. */
  constructor(folder: string, model: Model, migrations: boolean, layout: TableLayout) {
    const names = dictionaries(model);
    this.#folder = folder;
    this.#model = model;
    makeFolders(folder);
    try {
      for (const table of designOf(model, 0, migrations).tables) {
        const writer = new TableWriter(
          join(folder, table.file),
          layout.stored(table),
          names,
          layout.metadata,
        );
        this.#writers.push({ table, writer });
      }
    } catch (error) {
      this.abort();
      throw error;
    }
  }

  append(batches: readonly ColumnBatch[]): void {
    for (const { table, writer } of this.#writers) writer.append(batchOf(batches, table));
  }

  /** Completes all tables, and adds what depends on the number of replications. Returns the rows of each by its file. */
  async close(replications: number): Promise<Record<string, number>> {
    const rows: Record<string, number> = {};
    for (const { table, writer } of this.#writers) rows[table.file] = writer.close().rows;
    const { horizon, warmUp } = this.#model;
    await rewriteTable(join(this.#folder, OUTAGES.file), (outages) =>
      withDowntimePerYear(outages, replications * (horizon - warmUp)),
    );
    return rows;
  }

  /** Gives all tables up and leaves no file behind. */
  abort(): void {
    for (const { writer } of this.#writers) writer.abort();
  }
}
