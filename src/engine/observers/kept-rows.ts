/** Rows that a branch of a history changes, as they were before it; branches off branches included. */
import type { ColumnArray } from "../../tables/table.ts";

interface Branch {
  /** Rows from here on were added since. */
  readonly first: number;
  readonly before: Map<number, readonly number[]>;
}

export class KeptRows {
  /** As they are now: they are replaced when they grow. */
  private readonly columns: () => readonly ColumnArray[];
  private readonly branches: Branch[] = [];

  constructor(columns: () => readonly ColumnArray[]) {
    this.columns = columns;
  }

  /** A branch begins; there are so many rows. */
  begin(rows: number): void {
    this.branches.push({ first: rows, before: new Map() });
  }

  /** The first row of the branch under way. */
  get first(): number {
    return this.branches[this.branches.length - 1].first;
  }

  /** A row is about to change. */
  changing(row: number): void {
    if (this.branches.length === 0) return;
    const { first, before } = this.branches[this.branches.length - 1];
    if (row >= first || before.has(row)) return;
    before.set(
      row,
      this.columns().map((column) => column[row]),
    );
  }

  /** The branch begun last is over: what it changed is as it was. */
  end(): void {
    const columns = this.columns();
    for (const [row, values] of this.branches.pop()?.before ?? []) {
      for (let i = 0; i < columns.length; i++) columns[i][row] = values[i];
    }
  }
}
