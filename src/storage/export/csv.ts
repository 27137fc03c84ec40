import type { RecordBatch } from "apache-arrow";
import type { AtomicFile } from "../atomic-file.ts";
import type { TableSource } from "../table-source.ts";
import { BatchDecoder, type ValueEncoder } from "./batch-decoder.ts";
import { floatText } from "./float-text.ts";
import type { TableExport } from "./table-export.ts";

/** RFC 4180 ends lines with CRLF. The last line is terminated too. */
const LINE_END = "\r\n";

/**
 * Writes a table as RFC 4180 CSV in UTF-8, with a header line and one line per row. Null is an empty field,
 * and an empty string is a quoted empty field. Numbers round-trip exactly. Strings that a spreadsheet would
 * treat as formulas are not escaped, because a leading apostrophe would change the data.
 */
export class CsvExport implements TableExport {
  readonly #file: AtomicFile;
  readonly #decoder: BatchDecoder<string>;

  constructor(table: TableSource, file: AtomicFile) {
    this.#file = file;
    this.#decoder = new BatchDecoder(table, ENCODER);
    this.#writeLine(table.columns.map(({ name }) => csvText(name)));
  }

  write(batch: RecordBatch): void {
    const columns = this.#decoder.columns(batch);
    for (let row = 0; row < batch.numRows; row++) this.#writeLine(columns.map((texts) => texts[row]));
  }

  end(): void {
    this.#file.finish();
  }

  #writeLine(fields: readonly string[]): void {
    this.#file.write(fields.join(",") + LINE_END);
  }
}

const ENCODER: ValueEncoder<string> = {
  missing: "",
  float: floatText,
  integer: String,
  boolean: String,
  name: csvText,
};

/** Returns `text` as a CSV field, quoted if necessary. */
function csvText(text: string): string {
  return text === "" || /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
