/**
 * What a table is: plain data, known to worker threads, writers, readers and the data dictionary alike.
 * The tables themselves are in tables/.
 */

/**
 * - `float64`: a number; nullable ones hold NaN for null.
 * - `int32`: a whole number; nullable ones hold -1 for null.
 * - `uint32`: a count from 0 to 2^32 - 1, never null.
 * - `bool`: 0 or 1, never null.
 * - `name`: a code into the list of names its `dictionary` key stands for; nullable ones hold -1 for null.
 */
export type ColumnType = "float64" | "int32" | "uint32" | "bool" | "name";

export interface Column {
  /** snake_case, ending in the unit where there is one. */
  readonly name: string;
  readonly type: ColumnType;
  readonly unit?: string;
  /** Which list of names the codes of a `name` column index; the lists come with each run. */
  readonly dictionary?: string;
  /** One sentence for the data dictionary. */
  readonly description: string;
  readonly nullable?: boolean;
  /** What a number that is null stands for; NaN unless told. A bound that does not exist is infinite. */
  readonly missing?: number;
  /** All names that a `name` column can hold, where that is known. */
  readonly values?: readonly string[];
  /** The type of a float64 column in the file, if all its values are whole numbers and are stored as such. */
  readonly storedAs?: "uint32";
}

export interface Table {
  readonly name: string;
  readonly file: string;
  /** What one row is. */
  readonly description: string;
  readonly columns: readonly Column[];
}

/** Keeps the literal types of a definition, so that each column is known by its name. */
export function defineTable<const T extends Table>(table: T): T {
  return table;
}

/** The array that holds a column of the given type, one element per row. */
export type ColumnArray<Type extends ColumnType = ColumnType> = Type extends "float64"
  ? Float64Array<ArrayBuffer>
  : Type extends "uint32"
    ? Uint32Array<ArrayBuffer>
    : Type extends "bool"
      ? Uint8Array<ArrayBuffer>
      : Int32Array<ArrayBuffer>;

/** A table's columns by name, each with the array type of that column. */
export type ColumnsOf<T extends Table> = {
  [C in T["columns"][number] as C["name"]]: ColumnArray<C["type"]>;
};

type CellOf<C extends Column> = C extends { readonly type: "name" }
  ?
      | (C extends { readonly values: readonly (infer Name)[] } ? Name : string)
      | (C extends { readonly nullable: true } ? null : never)
  : C extends { readonly type: "bool" }
    ? boolean
    : number;

/**
 * A row of a small table as an object, the same whether it was computed or read: what is written to the file, shown, and
 * printed as JSON. A number that does not exist is NaN or, if it is a bound, infinite; files and JSON have null for it.
 */
export type RowOf<T extends Table> = {
  readonly [C in T["columns"][number] as C["name"]]: CellOf<C>;
};

/** Rows on their way from a worker thread to a file: exactly `rows` elements per column, in the table's order. */
export interface ColumnBatch {
  readonly table: string;
  readonly rows: number;
  readonly columns: readonly ColumnArray[];
}

/** A new array for a column of the given type; all zero. */
export function createColumnArray(type: ColumnType, length: number): ColumnArray {
  switch (type) {
    case "float64":
      return new Float64Array(length);
    case "uint32":
      return new Uint32Array(length);
    case "bool":
      return new Uint8Array(length);
    case "int32":
    case "name":
      return new Int32Array(length);
  }
}

/** What a column holds before anyone wrote to it: null where null can be said, a name that is missing, else 0. */
export function blankOf(column: Column): number {
  if (column.type === "name") return -1;
  if (!column.nullable) return 0;
  return column.type === "float64" ? Number.NaN : -1;
}

/** The rows of one batch or more of a table, one after the other. */
export function joinedBatches(batches: readonly ColumnBatch[]): ColumnBatch {
  const rows = batches.reduce((sum, batch) => sum + batch.rows, 0);
  const columns = batches[0].columns.map((first, column) => {
    const all = new (first.constructor as new (length: number) => ColumnArray)(rows);
    let filled = 0;
    for (const batch of batches) {
      all.set(batch.columns[column], filled);
      filled += batch.rows;
    }
    return all;
  });
  return { ...batches[0], rows, columns };
}

/** Rows `start` to `end` (exclusive) of a batch: views of its columns. */
export function slicedBatch(batch: ColumnBatch, start: number, end = batch.rows): ColumnBatch {
  return { ...batch, rows: end - start, columns: batch.columns.map((column) => column.subarray(start, end)) };
}

/** In bytes. */
export function sizeOf(batches: readonly ColumnBatch[]): number {
  return batches.flatMap(({ columns }) => columns).reduce((sum, { byteLength }) => sum + byteLength, 0);
}
