/** The tables that a run writes while its replications come in. */
import { join } from "node:path";
import type { Model } from "../../model/model.ts";
import { makeFolders } from "../../results/folder/entries.ts";
import type { ColumnBatch, Table } from "../../results/table.ts";
import { TableWriter } from "../../results/table-writer.ts";
import {
  ACTIVITY,
  CHAINS,
  INCIDENTS,
  MIGRATIONS,
  OUTAGES,
  PARTS,
  REPLICATIONS,
  VIOLATIONS,
} from "../../results/tables.ts";
import type { Design } from "../parts/parts.ts";
import { batchOf } from "../record/columns.ts";
import { dictionaries } from "../record/possible-rows.ts";
import { incidentsWithoutRoutine } from "./without-routine.ts";

/** What is kept of the rows of a model; `number` is its place among those that are run together. */
export function designOf(model: Model, number: number, migrations: boolean): Omit<Design, "plan"> {
  const tables: Table[] = [REPLICATIONS, ACTIVITY, OUTAGES, CHAINS, PARTS, VIOLATIONS, INCIDENTS];
  // Migrations name their incidents: with them all are kept.
  if (migrations) return { number, model, tables: [...tables, MIGRATIONS] };
  const thinned = (batches: readonly ColumnBatch[]) =>
    batches.map((batch) =>
      batch.table === INCIDENTS.name ? incidentsWithoutRoutine(batches, model) : batch,
    );
  return { number, model, tables, thinned };
}

export class RunTables {
  readonly #writers: { table: Table; writer: TableWriter }[] = [];

  /** Opens all tables in `folder`. Whoever opens them closes or aborts them. */
  constructor(folder: string, model: Model, migrations: boolean, metadata: Readonly<Record<string, string>>) {
    const names = dictionaries(model);
    makeFolders(folder);
    try {
      for (const table of designOf(model, 0, migrations).tables) {
        const writer = new TableWriter(join(folder, table.file), table, names, metadata);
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

  /** Completes all tables; returns their files with the rows in each. */
  close(): Record<string, number> {
    const rows: Record<string, number> = {};
    for (const { table, writer } of this.#writers) rows[table.file] = writer.close().rows;
    return rows;
  }

  /** Gives all tables up and leaves no file behind. */
  abort(): void {
    for (const { writer } of this.#writers) writer.abort();
  }
}
