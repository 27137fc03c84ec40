import {
  type ColumnArray,
  type ColumnBatch,
  type ColumnsOf,
  createColumnArray,
  initialCellValue,
  type TableDefinition,
} from "./table.ts";

/**
 * Collects the rows of a table in typed arrays. The arrays double when full and are reused after the log is
 * cleared, so a long simulation appends rows without allocating.
 *
 *     const row = log.add();
 *     log.columns.start_s[row] = now;
 *
 * A new row is blank: null in nullable columns, -1 in name columns and 0 elsewhere. Rows may be changed until
 * `take` is called. It is safe to keep `log.columns`, but not the arrays in it, which `add` replaces when
 * they are full.
 */
export class TableRowCollector<T extends TableDefinition> {
  readonly table: T;
  /** The column arrays by name, each with at least `length` elements. */
  readonly columns: ColumnsOf<T>;
  private inOrder: ColumnArray[];
  private readonly blanks: readonly number[];
  private capacity: number;
  private rows = 0;

  /** Creates an empty collector whose arrays initially have room for `capacity` rows. */
  constructor(table: T, capacity = 256) {
    if (!Number.isInteger(capacity) || capacity < 1)
      throw new RangeError(`capacity ${capacity} is not positive`);
    this.table = table;
    this.capacity = capacity;
    this.blanks = table.columns.map(initialCellValue);
    this.inOrder = table.columns.map((column) => createColumnArray(column.type, capacity));
    this.inOrder.forEach((array, index) => {
      array.fill(this.blanks[index]);
    });
    this.columns = Object.fromEntries(
      table.columns.map((column, index) => [column.name, this.inOrder[index]]),
    ) as ColumnsOf<T>;
  }

  /** The number of rows collected. */
  get length(): number {
    return this.rows;
  }

  /**
   * Appends a blank row and returns its index. It takes amortized O(1) time and allocates only when the
   * arrays double.
   */
  add(): number {
    if (this.rows === this.capacity) this.grow(this.capacity * 2);
    return this.rows++;
  }

  /**
   * Appends rows `start` to `end` (exclusive) of `columns`, which has one array per column in table order.
   */
  addRows(columns: readonly ColumnArray[], start: number, end: number): void {
    const needed = this.rows + end - start;
    if (needed > this.capacity) this.grow(Math.max(needed, this.capacity * 2));
    for (let index = 0; index < columns.length; index++) {
      this.inOrder[index].set(columns[index].subarray(start, end), this.rows);
    }
    this.rows = needed;
  }

  /**
   * Returns a view of the filled rows of the column at position `index`. The view is valid until the
   * collector changes.
   */
  view(index: number): ColumnArray {
    return this.inOrder[index].subarray(0, this.rows);
  }

  /** The column arrays in table order. They are valid until the next row is added. */
  get arrays(): readonly ColumnArray[] {
    return this.inOrder;
  }

  /** Removes all rows and keeps the arrays. */
  clear(): void {
    this.truncate(0);
  }

  /** Removes the rows from index `length` on and blanks them, so that a new row never shows old values. */
  truncate(length: number): void {
    if (length === this.rows) return;
    if (!(length >= 0 && length <= this.rows)) {
      throw new RangeError(`cannot truncate ${this.rows} rows to ${length}`);
    }
    for (let index = 0; index < this.inOrder.length; index++) {
      this.inOrder[index].fill(this.blanks[index], length, this.rows);
    }
    this.rows = length;
  }

  /** Returns a copy of the rows, in arrays without spare capacity, and clears the collector. */
  take(): ColumnBatch {
    const rows = this.rows;
    const columns = this.inOrder.map((array) => array.slice(0, rows));
    this.clear();
    return { table: this.table.name, rows, columns };
  }

  private grow(capacity: number): void {
    const byName = this.columns as Record<string, ColumnArray>;
    this.inOrder = this.table.columns.map((column, index) => {
      const array = createColumnArray(column.type, capacity);
      array.set(this.inOrder[index]);
      array.fill(this.blanks[index], this.capacity);
      byName[column.name] = array;
      return array;
    });
    this.capacity = capacity;
  }
}
