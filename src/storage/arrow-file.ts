import { AsyncByteQueue, Message, type RecordBatch, RecordBatchFileWriter, type Schema } from "apache-arrow";
import { AtomicFileWriter } from "./atomic-file.ts";

/**
 * Writes an Arrow IPC file (Feather v2) atomically, one record batch at a time. Memory use stays constant,
 * because each batch has been passed to the file when `write` returns.
 *
 * Files are not compressed, because apache-arrow 21.2.0 writes compressed files that no other reader accepts.
 */
export class ArrowFileWriter {
  readonly path: string;
  readonly #schema: Schema;
  readonly #file: AtomicFileWriter;
  readonly #writer: StreamableFileWriter;
  #isOpen = true;

  /** Opens a temporary file for `path`. Throws a ResultsError if it cannot be created. */
  constructor(path: string, schema: Schema) {
    this.path = path;
    this.#schema = schema;
    this.#file = new AtomicFileWriter(path);
    this.#writer = new StreamableFileWriter();
    this.#orAbort(() => this.#writer.reset(new FileSink(this.#file), schema));
  }

  /** False once the file has been closed or aborted. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** The number of rows written so far. */
  get rows(): number {
    return this.#writer.rowsWritten;
  }

  /** The number of record batches written so far. */
  get batches(): number {
    return this.#writer.batchesWritten;
  }

  /**
   * Appends a batch. Its schema must match the one that the file was opened with, and use the same type
   * objects.
   */
  write(batch: RecordBatch): void {
    // Reject a batch with a different schema, because apache-arrow would close the file and drop this batch
    // and all that follow.
    if (!sameFields(batch.schema, this.#schema)) {
      this.abort();
      throw new Error(`${this.path}: the schema of a record batch differs from that of the file`);
    }
    this.#orAbort(() => this.#writer.write(batch));
  }

  /** Completes the file and renames it to its final path, replacing any existing file. */
  close(): void {
    this.#orAbort(() => {
      this.#writer.close();
      this.#file.finish();
      this.#file.rename();
    });
    this.#isOpen = false;
  }

  /**
   * Removes the unfinished file and leaves any file at the final path untouched. Repeated calls have no
   * effect.
   */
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

/**
 * An output sink that writes each chunk straight to the file. The default queue of apache-arrow has no
 * backpressure and would fill memory.
 */
class FileSink extends AsyncByteQueue {
  readonly #file: AtomicFileWriter;

  constructor(file: AtomicFileWriter) {
    super();
    this.#file = file;
  }

  override write(value: Uint8Array): void {
    this.#file.write(value);
  }
}

/**
 * Extends the library's file writer to write the schema message that the IPC format requires after the magic
 * bytes (https://github.com/apache/arrow-js/issues/51). Without it, readers that skip the magic bytes and
 * read a stream fail.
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
