import type { Data, Vector } from "apache-arrow";
import {
  type ColumnArray,
  type ColumnDefinition,
  type ColumnsOf,
  createColumnArray,
  initialCellValue,
  joinedBatches,
  type TableDefinition,
} from "../tables/table.ts";
import { damagedFileError } from "./results-error.ts";

/**
 * A table or record batch that was read from a file, with one typed array per column. As in writing, null is
 * NaN in `float64` columns and -1 in `int32` and `name` columns.
 */
export interface LoadedTable<T extends TableDefinition> {
  readonly rows: number;
  readonly columns: ColumnsOf<T>;
  /**
   * For each dictionary-encoded column (type `name`), the list of strings that its values index. The keys are
   * the column names.
   */
  readonly names: Readonly<Record<string, readonly string[]>>;
  readonly metadata: Readonly<Record<string, string>>;
}

/**
 * Yields the record batches of a table; there is always at least one. Older formats are migrated, and extra
 * columns are ignored. Rejects with a ResultsError if the file is missing, is not Arrow, or lacks a column of
 * `table`.
 */
export async function* readTableInBatches<T extends TableDefinition>(
  path: string,
  table: T,
): AsyncGenerator<LoadedTable<T>> {
  const { openTable } = await import("./migrations/tables.ts");
  const { columnPositionOf } = await import("./table-source.ts");
  await using file = await openTable(path);
  const positions = table.columns.map(({ name, type }) =>
    type === "float64" ? columnPositionOf(file, name, type, "uint32") : columnPositionOf(file, name, type),
  );
  const metadata = Object.fromEntries(file.schema.metadata);
  let names: Record<string, readonly string[]> | undefined;
  for await (const { data, numRows: rows } of file.batches()) {
    const byName = <Value>(of: (data: Data, column: ColumnDefinition) => Value) =>
      Object.fromEntries(
        table.columns.map((column, i) => [column.name, of(data.children[positions[i]], column)]),
      );
    names ??= namesIn(byName(({ dictionary }) => dictionary));
    yield { rows, columns: byName(plainColumn) as ColumnsOf<T>, names, metadata };
  }
  if (names === undefined) throw damagedFileError(path, "it has no record batch");
}

/** Reads a whole table into memory. Rejects with the same errors as `readTableInBatches`. */
export async function readTable<T extends TableDefinition>(path: string, table: T): Promise<LoadedTable<T>> {
  const batches: LoadedTable<T>[] = [];
  for await (const batch of readTableInBatches(path, table)) batches.push(batch);
  const { rows, columns } = joinedBatches(
    batches.map((batch) => ({ table: table.name, rows: batch.rows, columns: Object.values(batch.columns) })),
  );
  const pairs = table.columns.map(({ name }, i) => [name, columns[i]]);
  return { ...batches[0], rows, columns: Object.fromEntries(pairs) };
}

function plainColumn(data: Data, column: ColumnDefinition): ColumnArray {
  const { values, length, nullCount } = data;
  const result = createColumnArray(column.type, length);
  const blank = initialCellValue(column);
  if (nullCount === length) return result.fill(blank);
  if (column.type === "bool") unpackBits(values, result as Uint8Array<ArrayBuffer>);
  else result.set(values.subarray(0, length));
  if (nullCount > 0) for (let row = 0; row < length; row++) if (!data.getValid(row)) result[row] = blank;
  return result;
}

function unpackBits(bits: Uint8Array, flags: Uint8Array<ArrayBuffer>): void {
  for (let row = 0; row < flags.length; row++) flags[row] = (bits[row >> 3] >> (row & 7)) & 1;
}

function namesIn(dictionaries: Record<string, Vector | undefined>): Record<string, string[]> {
  return Object.fromEntries(
    Object.entries(dictionaries).flatMap(([column, names]) =>
      names ? [[column, Array.from(names, String)]] : [],
    ),
  );
}
