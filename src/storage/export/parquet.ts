import { Message, type RecordBatch, type Schema } from "apache-arrow";
import { ByteWriter, ParquetWriter, type SchemaElement } from "hyparquet-writer";
import type { ColumnType } from "../../tables/table.ts";
import type { AtomicFileWriter } from "../atomic-file.ts";
import type { StoredColumnDescription, TableBatchReader } from "../table-source.ts";
import { ExportBatchConverter, type ValueEncoder } from "./batch-decoder.ts";
import type { TableExportWriter } from "./table-export.ts";

type ParquetValue = number | boolean | string | null;

/**
 * Writes a table as Parquet, with one row group per record batch and Snappy-compressed pages. Strings and
 * repeated numbers are dictionary-encoded where that saves space. The Arrow file's metadata is copied as
 * key-value pairs.
 */
export class ParquetExportWriter implements TableExportWriter {
  readonly #columns: readonly StoredColumnDescription[];
  readonly #decoder: ExportBatchConverter<ParquetValue>;
  readonly #writer: ParquetWriter;

  constructor(table: TableBatchReader, file: AtomicFileWriter) {
    const { columns, schema } = table;
    this.#columns = columns;
    this.#decoder = new ExportBatchConverter(table, ENCODER);
    this.#writer = new ParquetWriter({
      writer: new FileByteWriter(file),
      schema: [{ name: "schema", num_children: columns.length }, ...columns.map(schemaElement)],
      kvMetadata: keyValueMetadata(columns, schema),
      createdBy: "quorate with hyparquet-writer",
    });
  }

  write(batch: RecordBatch): void | Promise<void> {
    if (batch.numRows === 0) return;
    const columns = this.#decoder.columns(batch);
    const columnData = this.#columns.map(({ name }, index) => ({ name, data: columns[index] }));
    return this.#writer.write({ columnData, rowGroupSize: batch.numRows });
  }

  end(): void | Promise<void> {
    return this.#writer.finish();
  }
}

const ENCODER: ValueEncoder<ParquetValue> = {
  missing: null,
  float: (value) => value,
  integer: (value) => value,
  boolean: (value) => value,
  name: (text) => text,
};

/** A Parquet byte writer that passes its buffer to the output file at the end of each row group. */
class FileByteWriter extends ByteWriter {
  readonly #file: AtomicFileWriter;

  constructor(file: AtomicFileWriter) {
    super();
    this.#file = file;
  }

  flush(): void {
    this.#file.write(this.getBytes());
    this.index = 0;
  }

  override finish(): void {
    this.flush();
    this.#file.finish();
  }
}

/**
 * The Parquet type of each column type. The uint32 entry deliberately omits `logical_type`. hyparquet-writer
 * 0.17.0 would encode the `bitWidth` field of the logical type INTEGER as an i32, and pyarrow would reject
 * the file.
 */
const PARQUET_TYPES: Readonly<Record<ColumnType, Omit<SchemaElement, "name">>> = {
  float64: { type: "DOUBLE" },
  int32: { type: "INT32" },
  uint32: { type: "INT32", converted_type: "UINT_32" },
  bool: { type: "BOOLEAN" },
  name: { type: "BYTE_ARRAY", converted_type: "UTF8", logical_type: { type: "STRING" } },
};

function schemaElement({ name, type, nullable }: StoredColumnDescription): SchemaElement {
  return { name, repetition_type: nullable ? "OPTIONAL" : "REQUIRED", ...PARQUET_TYPES[type] };
}

/**
 * Returns the metadata of a Parquet file: the Arrow file's metadata, the `units` and `descriptions` of the
 * columns as JSON objects, and `ARROW:schema`, from which pyarrow and R restore field metadata
 * (https://arrow.apache.org/docs/cpp/parquet.html).
 */
function keyValueMetadata(
  columns: readonly StoredColumnDescription[],
  schema: Schema,
): { key: string; value: string }[] {
  const ofColumns = (property: "unit" | "description") =>
    JSON.stringify(Object.fromEntries(columns.flatMap((column) => entry(column.name, column[property]))));
  const pairs = new Map([
    ["units", ofColumns("unit")],
    ["descriptions", ofColumns("description")],
    ...schema.metadata,
    ["ARROW:schema", encodedSchema(schema)],
  ]);
  return [...pairs].map(([key, value]) => ({ key, value }));
}

function entry(name: string, text: string | undefined): [string, string][] {
  return text === undefined ? [] : [[name, text]];
}

/**
 * Returns `schema` as an encapsulated IPC message in base64: a continuation marker, the length, and the
 * message padded to a multiple of 8 bytes.
 */
function encodedSchema(schema: Schema): string {
  const message = Message.encode(Message.from(schema));
  const length = Math.ceil(message.byteLength / 8) * 8;
  const bytes = Buffer.alloc(8 + length);
  bytes.writeInt32LE(-1, 0);
  bytes.writeInt32LE(length, 4);
  bytes.set(message, 8);
  return bytes.toString("base64");
}
