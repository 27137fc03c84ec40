import type { RecordBatch } from "apache-arrow";
import type { AtomicFileWriter } from "../atomic-file.ts";
import type { TableBatchReader } from "../table-source.ts";
import { ExportBatchConverter, type ValueEncoder } from "./batch-decoder.ts";
import { formatRoundTripFloat } from "./float-text.ts";
import type { TableExportWriter } from "./table-export.ts";

/** RFC 4180 ends lines with CRLF. The last line is terminated too. */
const LINE_END = "\r\n";

/**
 * Writes a table as RFC 4180 CSV in UTF-8, with a header line and one line per row. Null is an empty field,
 * and an empty string is a quoted empty field. Numbers round-trip exactly. Text that a spreadsheet could
 * evaluate as a formula, in a cell or in the header, gets a leading apostrophe.
 */
export class CsvExportWriter implements TableExportWriter {
  readonly #file: AtomicFileWriter;
  readonly #decoder: ExportBatchConverter<string>;

  constructor(table: TableBatchReader, file: AtomicFileWriter) {
    this.#file = file;
    this.#decoder = new ExportBatchConverter(table, ENCODER);
    this.#writeLine(table.columns.map(({ name }) => csvText(name)));
  }

  write(batch: RecordBatch): void {
    for (const texts of this.#decoder.rows(batch)) this.#writeLine(texts);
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
  float: formatRoundTripFloat,
  integer: String,
  boolean: String,
  name: csvText,
};

/**
 * Matches each position at which a spreadsheet could see a cell that starts with a formula character (as
 * listed by OWASP under CSV injection). A spreadsheet that splits at semicolons or tabs ignores the quotes
 * around a field, so a cell can also start after a semicolon, tab or line break. The pattern looks past
 * leading spaces and quotes, because an import may drop them. It also looks past apostrophes, which makes the
 * escaping reversible.
 */
const FORMULA_START = /(?<=^|[;\t\n]|\r(?!\n))(?=['"\s]*?[-=+@－＝＋＠\t\r\n\0])/g;

/** Returns `text` as a CSV field that a spreadsheet reads as text, quoted if necessary. */
function csvText(text: string): string {
  const inert = text.replace(FORMULA_START, "'");
  const isQuoted = text === "" || inert !== text || /[",;\t\r\n]/.test(text);
  return isQuoted ? `"${inert.replaceAll('"', '""')}"` : text;
}
