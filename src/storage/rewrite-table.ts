import { ArrowFileWriter } from "./arrow-file.ts";
import { ArrowFileReader } from "./arrow-table-file.ts";
import type { TableBatchReader } from "./table-source.ts";

/**
 * Rewrites the Arrow file at `path` with the table that `change` derives from it, one record batch at a time.
 * Rejects with a ResultsError if the file cannot be read or written, and leaves it unchanged in that case.
 */
export async function rewriteTable(
  path: string,
  change: (table: TableBatchReader) => TableBatchReader,
): Promise<void> {
  let writer: ArrowFileWriter | undefined;
  try {
    // The original is closed before the new file replaces it.
    await using original = await ArrowFileReader.open(path);
    const changed = change(original);
    writer = new ArrowFileWriter(path, changed.schema);
    for await (const batch of changed.batches()) writer.write(batch);
  } catch (error) {
    writer?.abort();
    throw error;
  }
  writer.close();
}
