import type { RecordBatch } from "apache-arrow";

/** Writes the record batches of one table to a file in another format. */
export interface TableExportWriter {
  write(batch: RecordBatch): void | Promise<void>;
  /** Writes anything that follows the last row, such as a footer, and finishes the file. */
  end(): void | Promise<void>;
}
