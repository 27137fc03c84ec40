import type { Data, Vector } from "apache-arrow";
import {
  blankOf,
  type Column,
  type ColumnArray,
  type ColumnsOf,
  createColumnArray,
  joinedBatches,
  type Table,
} from "../tables/table.ts";
import { damaged } from "./results-error.ts";

/** A table read back: the same arrays that were written, null again as NaN or -1. */
export interface ReadTable<T extends Table> {
  readonly rows: number;
  readonly columns: ColumnsOf<T>;
  /** The names that the codes of a `name` column stand for, by column name. */
  readonly names: Readonly<Record<string, readonly string[]>>;
  readonly metadata: Readonly<Record<string, string>>;
}

/**
 * Reads a table one record batch after the other, of which there is at least one. An older format is migrated, and extra columns
 * are ignored. Rejects with a ResultsError if the file is not there, is not Arrow or lacks a column of the table.
 */
export async function* readInBatches<T extends Table>(path: string, table: T): AsyncGenerator<ReadTable<T>> {
  const { openTable } = await import("./table-migrations.ts");
  const { positionOf } = await import("./table-source.ts");
  const file = await openTable(path);
  try {
    const places = table.columns.map(({ name, type }) =>
      type === "float64" ? positionOf(file, name, type, "uint32") : positionOf(file, name, type),
    );
    const metadata = Object.fromEntries(file.schema.metadata);
    let names: Record<string, readonly string[]> | undefined;
    for await (const { data, numRows: rows } of file.batches()) {
      const byName = <Value>(of: (data: Data, column: Column) => Value) =>
        Object.fromEntries(
          table.columns.map((column, i) => [column.name, of(data.children[places[i]], column)]),
        );
      names ??= namesIn(byName(({ dictionary }) => dictionary));
      yield { rows, columns: byName(plainColumn) as ColumnsOf<T>, names, metadata };
    }
    if (names === undefined) throw damaged(path, "it has no record batch");
  } finally {
    await file.close();
  }
}

/** Reads a whole table into memory; rejects as `readInBatches` does. */
export async function readTable<T extends Table>(path: string, table: T): Promise<ReadTable<T>> {
  const all: ReadTable<T>[] = [];
  for await (const batch of readInBatches(path, table)) all.push(batch);
  const { rows, columns } = joinedBatches(
    all.map((batch) => ({ table: table.name, rows: batch.rows, columns: Object.values(batch.columns) })),
  );
  const pairs = table.columns.map(({ name }, i) => [name, columns[i]]);
  return { ...all[0], rows, columns: Object.fromEntries(pairs) };
}

function plainColumn(data: Data, column: Column): ColumnArray {
  const { values, length, nullCount } = data;
  const result = createColumnArray(column.type, length);
  if (column.type === "bool") return result.map((_, row) => (values[row >> 3] >> (row & 7)) & 1);
  result.set(values.subarray(0, length));
  const blank = blankOf(column);
  if (nullCount > 0) for (let row = 0; row < length; row++) if (!data.getValid(row)) result[row] = blank;
  return result;
}

function namesIn(dictionaries: Record<string, Vector | undefined>): Record<string, string[]> {
  return Object.fromEntries(
    Object.entries(dictionaries).flatMap(([column, names]) =>
      names ? [[column, Array.from(names, String)]] : [],
    ),
  );
}
