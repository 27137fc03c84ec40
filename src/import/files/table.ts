/** A sheet or a CSV file, and its rows by what the columns mean. */
import { shortened } from "../../text/visible.ts";
import { UsageError } from "../../usage-error.ts";

export type Cell = string | number;

export interface Table {
  readonly file: string;
  /** Its name, if it is one of a workbook. */
  readonly sheet?: string;
  readonly header: readonly string[];
  /** Those below the header. UsageError if they cannot be read. */
  readonly rows: () => readonly Row[];
}

export interface Row {
  /** Undefined where it is empty. */
  readonly cell: (column: number) => Cell | undefined;
  /** `file:line:column`, or `file:sheet!C7`. */
  readonly where: (column: number) => string;
}

/** Tells the header from titles above it. */
export type IsHeader = (cells: readonly string[]) => boolean;

/** Characters of a cell that are read: the longer ones are notes. */
const CELL_MAX = 1000;

/** The text of a cell such that what looks the same is the same: one kind of blank, one way to write é. */
export function asCell(text: string): string {
  const short = text.trim().slice(0, CELL_MAX);
  return /[^ -~]| {2}/.test(short) ? short.normalize("NFKC").replace(/[^\S\n]+/g, " ") : short;
}

/** By what a column means the headings it goes by, the usual one first. */
export type Columns<K extends string> = Readonly<Record<K, readonly string[]>>;

/** Headings are the same whatever their case, blanks and punctuation. */
export function asHeading(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{N}#%]/gu, "");
}

/** The column that has the first of these headings, or -1. */
export function columnOf(header: readonly string[], headings: readonly string[]): number {
  const all = header.map(asHeading);
  return headings.map((heading) => all.indexOf(asHeading(heading))).find((column) => column >= 0) ?? -1;
}

/** UsageError when one of the `needed` columns is missing. */
export function fieldsOf<K extends string>(
  table: Table,
  columns: Columns<K>,
  needed: readonly NoInfer<K>[] = [],
): Fields<K>[] {
  const keys = Object.keys(columns) as K[];
  const at = new Map(keys.map((key) => [key, columnOf(table.header, columns[key])]));
  const missing = needed.filter((key) => at.get(key) === -1).map((key) => JSON.stringify(columns[key][0]));
  if (missing.length > 0) {
    const what = table.sheet === undefined ? "the file has" : `the sheet ${table.sheet} has`;
    throw new UsageError(
      `${table.file}: ${what} no column ${missing.join(" or ")}; export it with all columns`,
    );
  }
  return table.rows().map((row) => new Fields(table, row, at));
}

const YES = /^(true|yes|1|wahr|vrai|verdadero|vero|waar)$/i;
const NO = /^(false|no|0|falsch|faux|falso|onwaar)$/i;

/** One row. What is empty, or has no column, is undefined; UsageError for what a cell cannot be. */
export class Fields<K extends string> {
  readonly #table: Table;
  readonly #row: Row;
  readonly #at: ReadonlyMap<K, number>;

  constructor(table: Table, row: Row, at: ReadonlyMap<K, number>) {
    this.#table = table;
    this.#row = row;
    this.#at = at;
  }

  text(key: K): string | undefined {
    return this.#row.cell(this.#column(key))?.toString();
  }

  /** Of a column of whole numbers, so that 8,192 and 8.192 are thousands in whatever country. */
  number(key: K): number | undefined {
    const cell = this.#row.cell(this.#column(key));
    if (cell === undefined || /^(-|n\/a|null)$/i.test(String(cell))) return undefined;
    const number = typeof cell === "number" ? cell : numberIn(cell);
    if (!(number >= 0 && number < 1e12))
      throw this.wrong(key, "is not a valid number; use a value such as 4 or 8192");
    return number;
  }

  flag(key: K): boolean | undefined {
    const text = this.text(key);
    if (text !== undefined && !YES.test(text) && !NO.test(text))
      throw this.wrong(key, "is neither True nor False");
    return text === undefined ? undefined : YES.test(text);
  }

  /** `what` follows the cell's text. */
  wrong(key: K, what: string): UsageError {
    const column = this.#column(key);
    const text = JSON.stringify(this.text(key)?.slice(0, 40) ?? "");
    return new UsageError(
      `${this.#row.where(column)} ${asShown(this.#table.header[column])}: ${text} ${what}`,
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

/** Text from a file, for a terminal or a comment: on one line, and short. */
export function asShown(text: string): string {
  return shortened(text, 60);
}
