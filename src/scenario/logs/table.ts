/**
 * The table through which all log layouts are read. It records which columns were read and which rows were
 * skipped, so that the notes report every unread column and skipped row.
 */

import { cellWithAmbiguousPoint } from "../../text/ambiguous-point.ts";
import { formatCount, formatCountWithNoun } from "../../text/format/format.ts";
import { isSummaryLabel } from "../../text/summary-row.ts";
import type { OutageLogOptions } from "./log.ts";
import { type OutageLogCell, quoteForTerminal } from "./problems.ts";

/** The maximum number of rows in a log or in a table of durations. */
export const INPUT_TABLE_ROWS_MAX = 1_000_000;

export const TOO_MANY_ROWS_MESSAGE = `the file exceeds the limit: it has more than ${formatCount(INPUT_TABLE_ROWS_MAX)} rows; export a shorter period or fewer components`;

export interface OutageLogTableOptions extends OutageLogOptions {
  /** The name of the column with the duration of each outage. */
  readonly duration?: string;
  /** The unit of durations and times that are plain numbers, such as `min`. */
  readonly unit?: string;
  /** True if the caller does not use outage causes. The cause column is then reported as not read. */
  readonly withoutCauses?: boolean;
}

export interface OutageLogTableCell extends OutageLogCell {
  /** The parsed value of a JSON field. It is undefined in a CSV file. */
  readonly value?: unknown;
}

/** The rows of a CSV file or the records of a JSON list. */
export interface OutageLogRows {
  readonly names: readonly string[];
  readonly length: number;
  cell(row: number, column: number): OutageLogTableCell;
  /**
   * Notes for the user about records and pages that are missing from these rows. The notes must not quote the
   * file.
   */
  readonly notes?: readonly string[];
  /** The indices of the columns that a `--where` filter has read. */
  readonly used?: readonly number[];
  /** Set for a CSV file that a spreadsheet with points between thousands may have saved. */
  readonly mayGroupWithPoints?: boolean;
}

/** Matches the placeholders that programs and people write for an empty cell. */
const EMPTY_CELL = /^(|-+|–|—|\?|null|nil|none|n\/?a|#n\/a|nan|nat|unknown|\(empty\))$/i;

export function isEmptyCell(text: string): boolean {
  return text.length === 0 || EMPTY_CELL.test(text);
}

/** The number of values that are sampled to detect what a column holds, such as dates or durations. */
const SAMPLE_SIZE = 50;

export class OutageLogTable {
  readonly names: readonly string[];
  readonly length: number;
  /**
   * Notes for the user about how the values were interpreted. The code that reads the table appends to this
   * list.
   */
  readonly notes: string[] = [];
  readonly #rows: OutageLogRows;
  readonly #isRead: Uint8Array;
  readonly #samples = new Map<number, string[]>();
  readonly #skipped = new Map<string, number>();

  constructor(rows: OutageLogRows) {
    this.#rows = rows;
    this.names = rows.names;
    this.length = rows.length;
    this.#isRead = new Uint8Array(rows.names.length);
    for (const column of rows.used ?? []) this.#isRead[column] = 1;
  }

  /** Returns a cell and marks its column as read. Call this when the cell's value will be used. */
  read(row: number, column: number): OutageLogTableCell {
    this.#isRead[column] = 1;
    return this.#rows.cell(row, column);
  }

  /** Returns a cell without marking its column as read. */
  peek(row: number, column: number): OutageLogTableCell {
    return this.#rows.cell(row, column);
  }

  /** Returns the first cell in the numeric `columns` whose point may separate thousands. */
  cellWithAmbiguousPoint(columns: readonly number[]): OutageLogTableCell | undefined {
    const cells = columns.flatMap((column) =>
      Array.from({ length: this.length }, (_, row) => this.peek(row, column)),
    );
    return cellWithAmbiguousPoint(cells, !this.#rows.mayGroupWithPoints);
  }

  /** Returns the first non-empty values of `column`, without marking the column as read. */
  sample(column: number): readonly string[] {
    let values = this.#samples.get(column);
    if (values !== undefined) return values;
    values = [];
    for (let row = 0; row < this.length && values.length < SAMPLE_SIZE; row++) {
      const { text } = this.peek(row, column);
      if (!isEmptyCell(text) && text !== this.names[column]) values.push(text);
    }
    this.#samples.set(column, values);
    return values;
  }

  /** Returns whether more than half of the sampled values of a column pass `test`. */
  mostly(column: number, test: (text: string) => boolean): boolean {
    const values = this.sample(column);
    return values.filter(test).length * 2 > values.length;
  }

  /**
   * Returns whether a row holds data, rather than a repeated header (as in concatenated exports) or a
   * spreadsheet's totals. A row is a header if its cell in `column` equals the column's name. A row that
   * begins with a word such as "Average" counts as skipped, unless `isRecord` accepts it as data.
   */
  isData(row: number, column: number, isRecord: (row: number) => boolean): boolean {
    if (this.peek(row, column).text.replace(/^\uFEFF"?|"$/g, "") === this.names[column]) return false;
    const { text, value } = this.peek(row, 0);
    if (value !== undefined || !isSummaryLabel(text) || isRecord(row)) return true;
    this.skip("with a total or an average");
    return false;
  }

  /** Counts a skipped row. `why` is phrased to follow a count such as "3 rows". */
  skip(why: string): void {
    this.#skipped.set(why, (this.#skipped.get(why) ?? 0) + 1);
  }

  /** Returns whether any row was skipped for another reason than `why`. */
  hasSkippedBesides(why: string): boolean {
    return [...this.#skipped.keys()].some((reason) => reason !== why);
  }

  /** Returns sentences about the missing pages and the skipped rows. They do not quote the file. */
  omissions(): string[] {
    const counts = [...this.#skipped].map(([why, count]) => `${formatCountWithNoun(count, "row")} ${why}`);
    return [...(this.#rows.notes ?? []), ...(counts.length > 0 ? [`Skipped ${counts.join("; ")}.`] : [])];
  }

  /** Returns the indices of the columns that were not read. */
  unread(): number[] {
    return [...this.names.keys()].filter((column) => this.#isRead[column] === 0);
  }

  /** Returns every note: the omissions, the interpretations, and the names of the columns not read. */
  allNotes(): string[] {
    const names = this.unread()
      .filter((column, i) => i >= INSPECTED_COLUMNS_MAX || this.sample(column).length > 0)
      .map((column) => this.names[column] || `column ${column + 1}`);
    return [...this.omissions(), ...this.notes, ...unreadColumnsNote(names)];
  }
}

/** The maximum number of columns whose values are inspected. It keeps very wide files fast. */
export const INSPECTED_COLUMNS_MAX = 500;
const LISTED_MAX = 8;

/** Matches the names of columns that only number the tickets, which cannot change a result. */
const TICKET_NUMBER = /^(number|sys_id|(issue|incident|ticket)[ _]?(id|key|number))$/i;
/**
 * Matches the names of the columns that are most likely to change a result. The note on unread columns lists
 * them first if it cannot list all.
 */
const RELEVANT =
  /dur|down|outage|impact|sever|prior|type|plan|maint|stat|resol|clos|start|end|time|date|host|node|cause|fail|cens/i;

function unreadColumnsNote(unread: readonly string[]): string[] {
  const names = [...new Set(unread)].filter((name) => !TICKET_NUMBER.test(name));
  if (names.length === 0) return [];
  if (names.length > LISTED_MAX) names.sort((a, b) => Number(RELEVANT.test(b)) - Number(RELEVANT.test(a)));
  const more = names.length > LISTED_MAX ? ` and ${formatCount(names.length - LISTED_MAX)} more` : "";
  return [`Columns not read: ${names.slice(0, LISTED_MAX).map(quoteForTerminal).join(", ")}${more}.`];
}
