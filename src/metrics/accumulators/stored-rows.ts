/** The rows of a finished run, as they came from the threads: whole replications, some at a time, in memory that does not grow with the run. */
import { join } from "node:path";
import type { Model } from "../../model/model.ts";
import { checked } from "../../storage/folder/checksums.ts";
import { type ReadTable, readInBatches } from "../../storage/read-table.ts";
import { damaged } from "../../storage/results-error.ts";
import {
  type ColumnArray,
  type ColumnBatch,
  createColumnArray,
  joinedBatches,
  slicedBatch,
  type Table,
} from "../../tables/table.ts";
import { replicationColumn, rowsBetween } from "./columns.ts";
import { impossibleIn, type RowLimits } from "./possible-rows.ts";

export interface RowsOfRun {
  readonly folder: string;
  readonly model: Pick<Model, "horizon" | "warmUp"> & {
    readonly services: readonly { readonly name: string }[];
  };
  /** Replications in it. */
  readonly finished: number;
  /** True while this process is still writing the folder, which has no checksums yet. */
  readonly isStaged?: boolean;
}

/**
 * Yields replications `from` to `to` (exclusive) with a batch for each table. The codes of services index
 * the model's services, and those of other names index `names` if it has their dictionary; of equal names they refer to the
 * first. Rejects with a ResultsError for a table that is not as it was written, or cannot be true.
 */
export async function* storedRows(
  { folder, model, finished, isStaged }: RowsOfRun,
  tables: readonly Table[],
  names: RowLimits["names"] = {},
): AsyncGenerator<{ readonly from: number; readonly to: number; readonly batches: ColumnBatch[] }> {
  const limits = {
    horizon: model.horizon,
    names: { ...names, services: model.services.map(({ name }) => name) },
  };
  const cursors = tables.map(
    (table) => new Cursor((isStaged ? join : checked)(folder, table.file), table, limits),
  );
  try {
    for (let from = 0; from < finished; ) {
      let to = finished;
      for (const cursor of cursors) to = Math.min(to, await cursor.wholeFrom(from));
      yield { from, to, batches: cursors.map((cursor) => cursor.take(from, to, to === finished)) };
      from = to;
    }
  } finally {
    for (const cursor of cursors) await cursor.close();
  }
}

class Cursor {
  readonly #path: string;
  readonly #table: Table;
  readonly #limits: RowLimits;
  readonly #batches: AsyncGenerator<ReadTable<Table>>;
  /** Read and not taken. */
  #rows: ColumnBatch;
  /** By column of names: the model's code for each of the file. */
  #codes: (Int32Array | undefined)[] | undefined;

  constructor(path: string, table: Table, limits: RowLimits) {
    this.#path = path;
    this.#table = table;
    this.#limits = limits;
    this.#batches = readInBatches(path, table);
    this.#rows = {
      table: table.name,
      rows: 0,
      columns: table.columns.map(({ type }) => createColumnArray(type, 0)),
    };
  }

  /** Reads until it has all of a replication; returns the first of which there may be more. */
  async wholeFrom(replication: number): Promise<number> {
    const read = [this.#rows];
    const last = () => replicationColumn(read[read.length - 1], this.#table).at(-1) ?? 0;
    let isOver = false;
    while (last() <= replication && !isOver) {
      const { done = false, value } = await this.#batches.next();
      if (!done) read.push(this.#coded(value));
      isOver = done;
    }
    if (read.length > 1) this.#rows = joinedBatches(read);
    return isOver ? Infinity : last();
  }

  take(from: number, to: number, isLast: boolean): ColumnBatch {
    const rows = isLast ? this.#rows.rows : rowsBetween(this.#rows, this.#table, 0, to).rows;
    const taken = slicedBatch(this.#rows, 0, rows);
    const wrong = impossibleIn(taken, this.#table, this.#limits, { from, to });
    if (wrong !== undefined) throw damaged(this.#path, wrong);
    this.#rows = slicedBatch(this.#rows, rows);
    return taken;
  }

  async close(): Promise<void> {
    await this.#batches.return(undefined);
  }

  /** A name that the model lacks gets a code that cannot be. */
  #coded({ rows, columns, names }: ReadTable<Table>): ColumnBatch {
    this.#codes ??= this.#table.columns.map(({ name, dictionary }) => {
      const known = dictionary === undefined ? undefined : this.#limits.names[dictionary];
      if (known === undefined) return undefined;
      const codes = new Map(known.map((own, code) => [own, code] as const).reverse());
      return Int32Array.from(names[name] ?? [], (own) => codes.get(own) ?? UNKNOWN);
    });
    const coded = this.#codes.map((codes, i) => {
      const values: ColumnArray = columns[this.#table.columns[i].name];
      return codes === undefined
        ? values
        : values.map((code) => (code === -1 ? -1 : (codes[code] ?? UNKNOWN)));
    });
    return { table: this.#table.name, rows, columns: coded };
  }
}

const UNKNOWN = -2;
