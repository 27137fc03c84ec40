/** The tables that a run writes while its replications come in. */
import { join } from "node:path";
import { MIGRATION_OUTCOMES, MIGRATION_REASONS } from "../../engine/mechanisms/migration/outcomes.ts";
import type { Model } from "../../model/model.ts";
import { causeNames, partNames } from "../../model/parts.ts";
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
import { batchOf } from "../record/columns.ts";
import { incidentsWithoutRoutine } from "./without-routine.ts";

export class RunTables {
  readonly #writers: { table: Table; writer: TableWriter }[] = [];
  readonly #model: Model;
  /** Migrations name their incidents: with them all are kept. */
  readonly #hasMigrations: boolean;

  /** Opens all tables in `folder`. Whoever opens them closes or aborts them. */
  constructor(folder: string, model: Model, migrations: boolean, metadata: Readonly<Record<string, string>>) {
    this.#model = model;
    this.#hasMigrations = migrations;
    const names = dictionaries(model);
    const tables: Table[] = [REPLICATIONS, ACTIVITY, OUTAGES, CHAINS, PARTS, VIOLATIONS, INCIDENTS];
    if (migrations) tables.push(MIGRATIONS);
    try {
      for (const table of tables) {
        const writer = new TableWriter(join(folder, table.file), table, names, metadata);
        this.#writers.push({ table, writer });
      }
    } catch (error) {
      this.abort();
      throw error;
    }
  }

  append(batches: readonly ColumnBatch[]): void {
    for (const { table, writer } of this.#writers) {
      const isWhole = table !== INCIDENTS || this.#hasMigrations;
      writer.append(isWhole ? batchOf(batches, table) : incidentsWithoutRoutine(batches, this.#model));
    }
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

/** The lists of names that the codes in the rows index. */
export function dictionaries(model: Model): Record<string, readonly string[]> {
  return {
    variants: [model.name],
    services: model.services.map(({ name }) => name),
    causes: causeNames(model),
    parts: partNames(model),
    rules: model.rules.map(({ name }) => name),
    instances: model.instances.map(({ name }) => name),
    hosts: model.hosts.map(({ name }) => name),
    reasons: MIGRATION_REASONS,
    outcomes: MIGRATION_OUTCOMES,
  };
}
