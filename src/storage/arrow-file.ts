import { AsyncByteQueue, Message, type RecordBatch, RecordBatchFileWriter, type Schema } from "apache-arrow";
import { WholeFile } from "./whole-file.ts";

/**
 * Writes an Arrow IPC file (Feather v2) batch by batch, as a `WholeFile`. Memory stays flat: each batch is on its way to the disk when
 * `write` returns.
 *
 * There is no compression: apache-arrow 21.2.0 writes compressed files that no other reader accepts.
 */
export class ArrowFileWriter {
  readonly path: string;
  readonly #schema: Schema;
  readonly #file: WholeFile;
  readonly #writer: StreamableFileWriter;
  #isOpen = true;

  /** ResultsError if the file cannot be made. */
  constructor(path: string, schema: Schema) {
    this.path = path;
    this.#schema = schema;
    this.#file = new WholeFile(path);
    this.#writer = new StreamableFileWriter();
    this.#orAbort(() => this.#writer.reset(new FileSink(this.#file), schema));
  }

  /** False once the file was closed or given up. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Rows in the file so far. */
  get rows(): number {
    return this.#writer.rowsWritten;
  }

  /** Record batches in the file so far. */
  get batches(): number {
    return this.#writer.batchesWritten;
  }

  /** Appends a batch, which must have the schema, and the type objects in it, that the file was opened with. */
  write(batch: RecordBatch): void {
    // On a different schema apache-arrow would close the file and drop this batch and all that follow.
    if (!sameFields(batch.schema, this.#schema)) {
      this.abort();
      throw new Error(`${this.path}: the schema of a record batch differs from that of the file`);
    }
    this.#orAbort(() => this.#writer.write(batch));
  }

  /** Completes the file and gives it its name, replacing a file of that name. */
  close(): void {
    this.#orAbort(() => {
      this.#writer.close();
      this.#file.finish();
      this.#file.rename();
    });
    this.#isOpen = false;
  }

  /** Gives up: removes the unfinished file and leaves a file under the final name alone. May be called twice. */
  abort(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#file.abort();
  }

  #orAbort(step: () => void): void {
    try {
      step();
    } catch (error) {
      this.abort();
      throw error;
    }
  }
}

function sameFields(schema: Schema, other: Schema): boolean {
  if (schema.fields.length !== other.fields.length) return false;
  return schema.fields.every((field, index) => {
    const expected = other.fields[index];
    return (
      field.name === expected.name && field.nullable === expected.nullable && field.type === expected.type
    );
  });
}

/** Hands each chunk on at once; apache-arrow's own queue has no back-pressure and would fill memory. */
class FileSink extends AsyncByteQueue {
  readonly #file: WholeFile;

  constructor(file: WholeFile) {
    super();
    this.#file = file;
  }

  override write(value: Uint8Array): void {
    this.#file.write(value);
  }
}

/**
 * The library's file writer, made to write the schema message that the IPC format asks for after the magic bytes
 * (https://github.com/apache/arrow-js/issues/51). Without it, readers that skip the magic and read a stream fail.
 */
class StreamableFileWriter extends RecordBatchFileWriter {
  rowsWritten = 0;
  batchesWritten = 0;

  protected override _writeSchema(schema: Schema): this {
    super._writeSchema(schema);
    return this._writeMessage(Message.from(schema));
  }

  protected override _writeRecordBatch(batch: RecordBatch): this {
    super._writeRecordBatch(batch);
    this.rowsWritten += batch.numRows;
    this.batchesWritten = this._recordBatchBlocks.length;
    return this;
  }
}
