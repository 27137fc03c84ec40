import { type FileHandle, open } from "node:fs/promises";
import {
  type Data,
  DataType,
  type Field,
  type RecordBatch,
  RecordBatchReader,
  type Schema,
} from "apache-arrow";
import "./arrow-bounds.ts";
import type { ColumnType } from "../tables/table.ts";
import { damagedFileError, describeFileError, ResultsError } from "./results-error.ts";
import type { StoredColumnDescription, TableBatchReader } from "./table-source.ts";

const INVALID_ARROW = "it is truncated or contains invalid Arrow data";

/** Reads an Arrow file one record batch at a time, holding only that batch and the dictionaries in memory. */
export class ArrowFileReader implements TableBatchReader {
  readonly path: string;
  readonly schema: Schema;
  readonly columns: readonly StoredColumnDescription[];
  readonly #handle: FileHandle;
  readonly #reader: RecordBatchReader;

  private constructor(path: string, handle: FileHandle, reader: RecordBatchReader) {
    this.path = path;
    this.#handle = handle;
    this.#reader = reader;
    this.schema = reader.schema;
    this.columns = reader.schema.fields.map((field) => columnOf(field, path));
  }

  /**
   * Opens a file and reads its schema and footer. Rejects with a ResultsError if the file is missing or
   * damaged, or has an unsupported column type.
   */
  static async open(path: string): Promise<ArrowFileReader> {
    const handle = await openFile(path);
    try {
      await checkMagic(path, handle);
      const reader = await orDamaged(path, async () => (await RecordBatchReader.from(handle)).open());
      return new ArrowFileReader(path, handle, reader);
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  /** Yields the record batches in order. Rejects with a ResultsError if the file is damaged. */
  async *batches(): AsyncGenerator<RecordBatch> {
    // Batches are read by index, because the Arrow library's iterator loops forever on a message that is not
    // a record batch.
    for (let index = 0; index < this.#reader.numRecordBatches; index++) {
      const batch = await orDamaged(this.path, async () => this.#reader.readRecordBatch(index));
      if (batch === null || !batch.data.children.every((data) => hasRows(data, batch.numRows)))
        throw damagedFileError(this.path, INVALID_ARROW);
      yield batch;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // The file was only read, and an error here would hide an earlier one.
    await this.#handle.close().catch(() => {});
  }
}

/**
 * Returns whether a column's buffers really hold `rows` values. A damaged file can claim more rows than it
 * has.
 */
function hasRows({ length, values, nullBitmap, nullCount, type }: Data, rows: number): boolean {
  const held = DataType.isBool(type) ? values.length * 8 : values.length;
  return length === rows && held >= rows && (nullCount === 0 || nullBitmap.length * 8 >= rows);
}

async function openFile(path: string): Promise<FileHandle> {
  try {
    return await open(path);
  } catch (error) {
    throw new ResultsError(`${path} cannot be read: ${describeFileError(error)}`, { cause: error });
  }
}

/**
 * Throws unless the file starts with the Arrow magic bytes. The library would read any other file as a
 * stream, and might report an empty table.
 */
async function checkMagic(path: string, handle: FileHandle): Promise<void> {
  const { buffer } = await handle.read({ buffer: Buffer.alloc(6), position: 0 });
  if (buffer.toString("latin1") !== "ARROW1") throw damagedFileError(path, "it is not an Arrow file");
}

async function orDamaged<T>(path: string, step: () => Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (error) {
    throw damagedFileError(path, INVALID_ARROW, error);
  }
}

function columnOf({ name, type, nullable, metadata }: Field, path: string): StoredColumnDescription {
  const known = columnType(type);
  if (known === undefined) {
    throw new ResultsError(`${path}: column "${name}" has the unsupported type ${type}`);
  }
  return {
    name,
    type: known,
    nullable,
    description: metadata.get("description"),
    unit: metadata.get("unit"),
  };
}

function columnType(type: DataType): ColumnType | undefined {
  if (DataType.isFloat(type) && type.precision === 2) return "float64";
  if (DataType.isInt(type) && type.bitWidth === 32) return type.isSigned ? "int32" : "uint32";
  if (DataType.isBool(type)) return "bool";
  if (DataType.isDictionary(type) && DataType.isUtf8(type.dictionary)) return "name";
  return undefined;
}
