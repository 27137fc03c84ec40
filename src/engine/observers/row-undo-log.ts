/**
 * An undo log for table rows. Importance sampling runs branches, temporary copies of the simulation with an
 * extra failure injected. When a branch ends, this log restores the rows that it changed. Branches may be
 * nested.
 */
import type { ColumnArray } from "../../tables/table.ts";

interface UndoFrame {
  /**
   * The table's row count at the start of the branch, a temporary copy of the simulation in which importance
   * sampling injects an extra failure.
   */
  readonly first: number;
  /**
   * The original values of the rows that this branch has overwritten, keyed by row index. They are restored
   * when the branch ends.
   */
  readonly before: Map<number, readonly number[]>;
}

export class RowUndoLog {
  /**
   * Returns the table's current column arrays. The arrays cannot be cached, because the table replaces them
   * when it grows.
   */
  private readonly columns: () => readonly ColumnArray[];
  private readonly branches: UndoFrame[] = [];

  constructor(columns: () => readonly ColumnArray[]) {
    this.columns = columns;
  }

  /**
   * Starts logging changes to the table, so that they can be undone when a branch (a copy of the simulation
   * with an extra injected failure) ends. `rows` is the table's current row count.
   */
  begin(rows: number): void {
    this.branches.push({ first: rows, before: new Map() });
  }

  /**
   * The index of the first row added in the current branch, a temporary copy of the simulation with an
   * injected failure. If branches are nested, this refers to the innermost one.
   */
  get first(): number {
    return this.branches[this.branches.length - 1].first;
  }

  /**
   * Saves a row's values before their first change in the current importance-sampling branch (a what-if
   * continuation with an injected failure), so that they can be restored when it ends. Does nothing outside a
   * branch.
   */
  save(row: number): void {
    if (this.branches.length === 0) return;
    const { first, before } = this.branches[this.branches.length - 1];
    if (row >= first || before.has(row)) return;
    before.set(
      row,
      this.columns().map((column) => column[row]),
    );
  }

  /**
   * Undoes the changes that the innermost branch made to rows that existed before it began. A branch is a
   * temporary copy of the simulation in which importance sampling injects a failure.
   */
  end(): void {
    const columns = this.columns();
    for (const [row, values] of this.branches.pop()?.before ?? []) {
      for (let i = 0; i < columns.length; i++) columns[i][row] = values[i];
    }
  }
}
