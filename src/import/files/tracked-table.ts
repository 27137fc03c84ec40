/** Records which columns and rows of a table a format reads. */
import type { InputRow, InputTable } from "./table.ts";

/** Wraps a table, and records which of its columns and rows are read. */
export class ReadTrackingTable {
  /** The table to give to the format. It parses its rows only once. */
  readonly table: InputTable;
  readonly #columns = new Set<number>();
  readonly #usedRows = new Set<InputRow>();
  #rows: readonly InputRow[] | undefined;

  constructor(source: InputTable) {
    let tracked: readonly InputRow[] | undefined;
    const rows = () => {
      this.#rows ??= source.rows();
      tracked ??= this.#rows.map((row) => this.#track(row));
      return tracked;
    };
    this.table = { ...source, rows, markRead: (column) => this.#columns.add(column) };
  }

  get isRead(): boolean {
    return this.#rows !== undefined;
  }

  readColumns(): string[] {
    return this.table.header.filter((_, column) => this.#columns.has(column));
  }

  /** Returns the headings of the columns that have a value and were not read. */
  unreadColumns(): string[] {
    return this.table.header.flatMap((heading, column) =>
      !this.#columns.has(column) && this.#rows?.some((row) => row.cell(column) !== undefined)
        ? [heading || `column ${column + 1}`]
        : [],
    );
  }

  /** Returns the rows from which no value was read, such as rows that lack a name. */
  unreadRows(): InputRow[] {
    return (this.#rows ?? []).filter((row) => !this.#usedRows.has(row));
  }

  #track(row: InputRow): InputRow {
    const cell = (column: number) => {
      const value = row.cell(column);
      this.#columns.add(column);
      if (value !== undefined) this.#usedRows.add(row);
      return value;
    };
    return { ...row, cell };
  }
}
