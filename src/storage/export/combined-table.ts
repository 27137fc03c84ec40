/** Reads the same table of several runs as one table, with one file open at a time. */
import { makeData, RecordBatch, Schema, Struct } from "apache-arrow";
import { openTable } from "../migrations/tables.ts";
import { arrowFieldOfColumn } from "../table-schema.ts";
import type { StoredColumnDescription, TableBatchReader } from "../table-source.ts";
import type { ResultTableFile } from "./tables-of-run.ts";

/**
 * Concatenates the tables in `parts` into one table, which has only the columns and metadata that all parts
 * share. Only runs that older releases stored can differ in columns.
 * Rejects with a ResultsError if a part is damaged.
 */
export async function openCombinedTable(parts: readonly ResultTableFile[]): Promise<TableBatchReader> {
  let columns: readonly StoredColumnDescription[] | undefined;
  let metadata: [string, string][] | undefined;
  for (const { path, run } of parts) {
    await using source = await openTable(path, run);
    columns = sharedColumns(columns ?? source.columns, source.columns);
    const own = source.schema.metadata;
    metadata = (metadata ?? [...own]).filter(([key, value]) => own.get(key) === value);
  }
  const shared = columns ?? [];
  const fields = shared.map((column, i) =>
    arrowFieldOfColumn({ ...column, description: column.description ?? "" }, i),
  );
  const schema = new Schema(fields, new Map(metadata));
  return {
    path: parts[0].path,
    schema,
    columns: shared,
    async *batches() {
      for (const part of parts) yield* batchesOf(part, schema);
    },
    [Symbol.asyncDispose]: async () => {},
  };
}

/**
 * Returns the columns that occur in both lists with compatible types. A numeric column whose type differs
 * between the lists becomes `float64`.
 */
function sharedColumns(
  columns: readonly StoredColumnDescription[],
  others: readonly StoredColumnDescription[],
): StoredColumnDescription[] {
  const isNumber = ({ type }: StoredColumnDescription): boolean => type !== "name" && type !== "bool";
  return columns.flatMap((column) => {
    const other = others.find(({ name }) => name === column.name);
    if (other === undefined) return [];
    const merged = { ...column, nullable: column.nullable || other.nullable };
    if (other.type === column.type) return merged;
    return isNumber(column) && isNumber(other) ? { ...merged, type: "float64" as const } : [];
  });
}

async function* batchesOf({ path, run }: ResultTableFile, schema: Schema): AsyncGenerator<RecordBatch> {
  await using source = await openTable(path, run);
  const positions = schema.fields.map((field) => source.columns.findIndex(({ name }) => name === field.name));
  const type = new Struct(schema.fields);
  for await (const { data, numRows: length } of source.batches()) {
    const children = positions.map((position) => data.children[position]);
    yield new RecordBatch(schema, makeData({ type, length, nullCount: 0, children }));
  }
}
