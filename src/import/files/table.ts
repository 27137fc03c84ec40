/**
 * Represents a worksheet or CSV file as a table, and gives access to its cells by logical column name,
 * whatever the file's headings are.
 */
import { escapeAndTruncate } from "../../text/visible.ts";
import { UsageError } from "../../usage-error.ts";

export type InputCell = string | number;

export interface InputTable {
  readonly file: string;
  /** The name of the worksheet, if the table comes from a workbook. */
  readonly sheet?: string;
  readonly header: readonly string[];
  /** Returns the rows below the header. Throws a UsageError if they cannot be read. */
  readonly rows: () => readonly InputRow[];
  /**
   * Marks `column` as known to the import format, so that it is not reported as unread even if none of its
   * cells is used.
   */
  readonly markRead?: (column: number) => void;
}

export interface InputRow {
  /** The row's line in a text file, or its number in a sheet, counted from 1. */
  readonly line: number;
  /** Returns the value in `column`, or undefined if the cell is empty. */
  readonly cell: (column: number) => InputCell | undefined;
  /** Returns the position of a cell for messages: `file:line:column` or `file:sheet!C7`. */
  readonly where: (column: number) => string;
}

/** A predicate that distinguishes the header row from any title rows above it. */
export type HeaderRowPredicate = (cells: readonly string[]) => boolean;

/**
 * The maximum number of characters that are read from a cell, which is also Excel's limit. It leaves room for
 * the names of about 2,000 hosts that share a distributed switch.
 */
const CELL_MAX = 32_767;

/** Matches terminal color codes, NUL padding, soft hyphens, zero-width spaces and direction marks. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: The pattern exists to remove control characters.
const INVISIBLE = /\u001b\[[\d;]*m|[\0\u00ad\u200b\u200e\u200f\u2060\ufeff]/g;

/**
 * Trims and truncates a cell's text, and normalizes its white space and Unicode form (NFKC), so that texts
 * that look the same compare equal.
 */
export function normalizeCell(text: string): string {
  const short = text.trim().slice(0, CELL_MAX);
  return /[^ -~]| {2}/.test(short)
    ? short
        .replace(INVISIBLE, "")
        .normalize("NFKC")
        .replace(/[^\S\n]+/g, " ")
        .trim()
    : short;
}

/**
 * Maps each logical column, such as `memory`, to the headings that it may have in a file, the most common one
 * first.
 */
export type ColumnHeadings<K extends string> = Readonly<Record<K, readonly string[]>>;

/** Normalizes a heading so that comparisons ignore case, white space and punctuation. */
export function normalizeHeading(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{N}#%]/gu, "");
}

/**
 * Tries each of `headings` in order, and returns the column index in `header` of the first match, or -1 if
 * none matches.
 */
export function findColumnIndex(header: readonly string[], headings: readonly string[]): number {
  const normalized = header.map(normalizeHeading);
  return (
    headings.map((heading) => normalized.indexOf(normalizeHeading(heading))).find((column) => column >= 0) ??
    -1
  );
}

/** Returns the standard spelling of the text in the column `key`, or undefined to keep the text. */
export type SpellingNormalizer = (key: string, text: string) => string | undefined;

/**
 * Returns a reader for each row of `table`. Throws a UsageError if one of the `needed` columns is missing.
 */
export function rowReadersOf<K extends string>(
  table: InputTable,
  columns: ColumnHeadings<K>,
  needed: readonly NoInfer<K>[] = [],
  respell?: SpellingNormalizer,
): RowReader<K>[] {
  const keys = Object.keys(columns) as K[];
  const at = new Map(keys.map((key) => [key, findColumnIndex(table.header, columns[key])]));
  const missing = needed.filter((key) => at.get(key) === -1).map((key) => JSON.stringify(columns[key][0]));
  if (missing.length > 0) {
    const what = table.sheet === undefined ? "the file has" : `the sheet ${table.sheet} has`;
    throw new UsageError(
      `${table.file}: ${what} no column ${missing.join(" or ")}; export it with all columns`,
    );
  }
  for (const column of at.values()) table.markRead?.(column);
  return table.rows().map((row) => new RowReader(table, row, at, respell));
}

const YES = /^(true|yes|1|wahr|vrai|verdadero|vero|waar)$/i;
const NO = /^(false|no|0|falsch|faux|falso|onwaar)$/i;

/**
 * Reads the cells of one row by logical column name, whatever the file's headings are. An empty cell or a
 * missing column gives undefined, and an invalid value throws a UsageError.
 */
export class RowReader<K extends string> {
  readonly #table: InputTable;
  readonly #row: InputRow;
  readonly #at: ReadonlyMap<K, number>;
  readonly #respell: SpellingNormalizer | undefined;

  constructor(table: InputTable, row: InputRow, at: ReadonlyMap<K, number>, respell?: SpellingNormalizer) {
    this.#respell = respell;
    this.#table = table;
    this.#row = row;
    this.#at = at;
  }

  text(key: K): string | undefined {
    const text = this.#row.cell(this.#column(key))?.toString();
    return text === undefined ? undefined : (this.#respell?.(key, text) ?? text);
  }

  /**
   * Reads a column of whole numbers. Both 8,192 and 8.192 mean 8192, so the export's locale does not matter.
   */
  number(key: K): number | undefined {
    const cell = this.#row.cell(this.#column(key));
    if (cell === undefined || /^(-|n\/a|null)$/i.test(String(cell))) return undefined;
    const number = typeof cell === "number" ? cell : numberIn(cell);
    if (!(number >= 0 && number < 1e12))
      throw this.errorAt(key, "is not a valid number; use a value such as 4 or 8192");
    return number;
  }

  /**
   * Returns the heading and the text of each non-empty cell strictly between the columns `first` and `last`.
   * The result is empty if the table lacks either column.
   */
  between(first: K, last: K): [heading: string, text: string][] {
    const [from, to] = [this.#column(first) + 1, this.#column(last)];
    return this.#table.header.slice(from, from === 0 ? 0 : Math.max(0, to)).flatMap((heading, i) => {
      const cell = this.#row.cell(from + i);
      return cell === undefined ? [] : [[heading, String(cell)]];
    });
  }

  flag(key: K): boolean | undefined {
    const text = this.text(key);
    if (text !== undefined && !YES.test(text) && !NO.test(text))
      throw this.errorAt(key, "is neither True nor False");
    return text === undefined ? undefined : YES.test(text);
  }

  /**
   * Returns an error that quotes the cell in column `key` with its position, followed by the text `problem`.
   */
  errorAt(key: K, problem: string): UsageError {
    const column = this.#column(key);
    const text = JSON.stringify(this.text(key)?.slice(0, 40) ?? "");
    return new UsageError(
      `${this.#row.where(column)} ${sanitizeForDisplay(this.#table.header[column])}: ${text} ${problem}`,
    );
  }

  #column(key: K): number {
    return this.#at.get(key) ?? -1;
  }
}

function numberIn(text: string): number {
  const bare = text.replace(/\s*%$/, "");
  if (/^\d(\.\d+)?e\+?\d+$/i.test(bare)) return Number(bare);
  const [, whole, , fraction = ""] =
    /^([1-9]\d{0,2}([,.'’\s])\d{3}(?:\2\d{3})*|\d+)(?:[.,](\d+))?$/.exec(bare) ?? [];
  return whole === undefined ? Number.NaN : Number(`${whole.replace(/\D/g, "")}.${fraction}`);
}

/**
 * Makes text from an input file safe for a terminal or a YAML comment: one escaped line of limited length.
 */
export function sanitizeForDisplay(text: string): string {
  return escapeAndTruncate(text, 60);
}
