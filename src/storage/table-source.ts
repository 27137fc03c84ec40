/**
 * Defines the interface for reading an Arrow table in record batches, and views that add columns or metadata.
 */
import { type Data, makeData, RecordBatch, Schema, Struct, type Vector } from "apache-arrow";
import {
  type ColumnArray,
  type ColumnDefinition,
  type ColumnType,
  createColumnArray,
  initialCellValue,
} from "../tables/table.ts";
import { toArrowColumnData } from "./arrow-column.ts";
import { damagedFileError } from "./results-error.ts";
import { arrowFieldOfColumn } from "./table-schema.ts";

/**
 * The description of a column as read from an Arrow file. It is available even if this version of quorate
 * does not know the table.
 */
export interface StoredColumnDescription {
  readonly name: string;
  readonly type: ColumnType;
  readonly nullable: boolean;
  readonly description: string | undefined;
  readonly unit: string | undefined;
}

/**
 * An open table that is read one record batch at a time. It is either an Arrow file or a view of one or more
 * files.
 */
export interface TableBatchReader extends AsyncDisposable {
  readonly path: string;
  readonly schema: Schema;
  readonly columns: readonly StoredColumnDescription[];
  /** Yields the record batches in order. Rejects with a ResultsError if the file is damaged. */
  batches(): AsyncGenerator<RecordBatch>;
}

/**
 * Returns the position of the column `name` in `source`. Throws a ResultsError if the column is missing or
 * its type is not one of `types`.
 */
export function columnPositionOf(
  source: TableBatchReader,
  name: string,
  ...types: readonly ColumnType[]
): number {
  const position = source.columns.findIndex((column) => column.name === name && types.includes(column.type));
  if (position < 0) throw damagedFileError(source.path, `it has no column "${name}" of type ${types[0]}`);
  return position;
}

/**
 * Returns a view with an extra numeric column, whose values `compute` derives from each record batch. NaN and
 * -1 represent null, as in `ColumnDefinition`. `compute` must return a new array.
 */
export function withComputedColumn(
  source: TableBatchReader,
  column: ColumnDefinition,
  compute: (batch: RecordBatch) => ColumnArray,
): TableBatchReader {
  return withColumn(source, column, (batch, type) =>
    toArrowColumnData(column, type, compute(batch), undefined),
  );
}

/** Returns a view with an extra numeric column that has `value`, by default null, in every row. */
export function withConstantColumn(
  source: TableBatchReader,
  column: ColumnDefinition,
  value = initialCellValue(column),
): TableBatchReader {
  return withComputedColumn(source, column, ({ numRows }) =>
    createColumnArray(column.type, numRows).fill(value),
  );
}

/**
 * Returns a view with an extra column that copies the existing column `from`, which must have the same type.
 */
export function withCopiedColumn(
  source: TableBatchReader,
  column: ColumnDefinition,
  from: string,
): TableBatchReader {
  const position = columnPositionOf(source, from, column.type);
  return withColumn(source, column, ({ data }, type) => {
    const original: Data = data.children[position];
    const copy = original.clone(type);
    copy.dictionary = original.dictionary as Vector | undefined;
    return copy;
  });
}

/**
 * Returns a view in which `entries` are added to the table's metadata, replacing those with the same keys.
 */
export function withMetadata(
  source: TableBatchReader,
  entries: Readonly<Record<string, string>>,
): TableBatchReader {
  const metadata = new Map([...source.schema.metadata, ...Object.entries(entries)]);
  return viewOf(
    source,
    new Schema(source.schema.fields, metadata),
    source.columns,
    ({ data }) => data.children,
  );
}

function withColumn(
  source: TableBatchReader,
  column: ColumnDefinition,
  dataOf: (batch: RecordBatch, type: Data["type"]) => Data,
): TableBatchReader {
  const { fields, metadata } = source.schema;
  const field = arrowFieldOfColumn(column, fields.length);
  const { name, type, nullable = false, description, unit } = column;
  const units = [...source.columns, column].flatMap((each) => (each.unit ? [[each.name, each.unit]] : []));
  return viewOf(
    source,
    new Schema(
      [...fields, field],
      new Map([...metadata, ["units", JSON.stringify(Object.fromEntries(units))]]),
    ),
    [...source.columns, { name, type, nullable, description, unit }],
    (batch) => [...batch.data.children, dataOf(batch, field.type)],
  );
}

function viewOf(
  source: TableBatchReader,
  schema: Schema,
  columns: readonly StoredColumnDescription[],
  childrenOf: (batch: RecordBatch) => Data[],
): TableBatchReader {
  const type = new Struct(schema.fields);
  return {
    path: source.path,
    schema,
    columns,
    async *batches() {
      for await (const batch of source.batches()) {
        const data = makeData({ type, length: batch.numRows, nullCount: 0, children: childrenOf(batch) });
        yield new RecordBatch(schema, data);
      }
    },
    [Symbol.asyncDispose]: () => source[Symbol.asyncDispose](),
  };
}
