/**
 * An undo log that restores the table rows changed in an importance-sampling branch. Branches may be nested.
 */
import type { ColumnArray } from "../../tables/table.ts";

interface UndoFrame {
  /** The index of the first row added since the importance-sampling branch began. */
  readonly first: number;
  /**
   * The original values of the preexisting rows that the importance-sampling branch has changed, keyed by row
   * index.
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

  /** Starts logging changes for a new importance-sampling branch. `rows` is the table's current row count. */
  begin(rows: number): void {
    this.branches.push({ first: rows, before: new Map() });
  }

  /** The index of the first row added in the innermost active importance-sampling branch. */
  get first(): number {
    return this.branches[this.branches.length - 1].first;
  }

  /**
   * Saves a row's values before its first change in the current importance-sampling branch. Does nothing
   * outside a branch.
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
   * Ends the innermost importance-sampling branch and restores the preexisting rows that the branch changed.
   */
  end(): void {
    const columns = this.columns();
    for (const [row, values] of this.branches.pop()?.before ?? []) {
      for (let i = 0; i < columns.length; i++) columns[i][row] = values[i];
    }
  }
}
