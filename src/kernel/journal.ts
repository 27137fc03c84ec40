/**
 * An undo log for large arrays that change little after a mark (a savepoint). It saves each row before its
 * first change, so a rollback restores only those rows.
 */
import type { Arena } from "./arena.ts";

type Values = Float64Array | Int32Array | Uint8Array;

/** The number of values up to which a copy loop is faster than `TypedArray.set`. */
const LOOP_COPY_MAX = 32;

/**
 * The nested marks (savepoints) that a set of journals share. A rollback visits only the journals that have
 * changed.
 */
export class Savepoints {
  /** The number of marks that are currently set. */
  depth = 0;
  /** The journals whose logs are not empty, in the order of their first records. */
  readonly changed: UndoJournal[] = [];

  /** Restores all journaled rows to their values at the most recent mark, and removes that mark. */
  rollBack(): void {
    const { changed } = this;
    for (let i = changed.length - 1; i >= 0; i--) if (changed[i].restoreRows() === 0) changed.pop();
    this.depth--;
  }
}

export class UndoJournal {
  private readonly marks: Savepoints;
  /**
   * For each row, the number of nested marks (savepoints) that were set when the row was last saved to the
   * undo log.
   */
  private readonly savedAtDepth: Uint16Array;
  private readonly arena: Arena;
  private readonly width: number;
  private readonly arrays: Values[] = [];
  // The journaled arrays, grouped by element type. When `width` is 1, a separate copy loop per type is much
  // faster than one shared loop.
  private readonly doubles: Float64Array[] = [];
  private readonly integers: Int32Array[] = [];
  private readonly bytes: Uint8Array[] = [];
  /**
   * The undo log. Each record holds three things about one row: its old values in every journaled array, its
   * old entry in `savedAtDepth`, and the row index.
   */
  private log = new Float64Array(256);
  private length = 0;

  /** Creates a journal whose arrays each have `rows` rows of `width` values, allocated from `arena`. */
  constructor(arena: Arena, marks: Savepoints, rows: number, width: number) {
    this.marks = marks;
    this.savedAtDepth = new Uint16Array(rows);
    this.arena = arena;
    this.width = width;
  }

  /** Allocates a zeroed array of doubles whose changes this undo log can roll back. */
  float64(): Float64Array {
    const array = this.arena.float64(this.savedAtDepth.length * this.width);
    this.doubles.push(array);
    this.arrays.push(array);
    return array;
  }

  /** Allocates a zeroed array of 32-bit signed integers whose changes this undo log can roll back. */
  int32(): Int32Array {
    const array = this.arena.int32(this.savedAtDepth.length * this.width);
    this.integers.push(array);
    this.arrays.push(array);
    return array;
  }

  /** Allocates a zeroed array of bytes whose changes this undo log can roll back. */
  uint8(): Uint8Array {
    const array = this.arena.uint8(this.savedAtDepth.length * this.width);
    this.bytes.push(array);
    this.arrays.push(array);
    return array;
  }

  /**
   * Saves `row` for rollback if a mark (savepoint) is set. Call this before changing that row in any of the
   * journal's arrays.
   */
  changing(row: number): void {
    const { depth } = this.marks;
    if (depth !== 0 && this.savedAtDepth[row] < depth) this.saveRow(row);
  }

  /**
   * Restores the rows that were saved since the most recent mark, and removes their records from the end of
   * the log. Returns the remaining length of the log.
   */
  restoreRows(): number {
    const { log, width, doubles, integers, bytes } = this;
    const size = this.recordSize();
    while (this.length > 0) {
      const row = log[this.length - 1] | 0;
      if (this.savedAtDepth[row] !== this.marks.depth) break;
      this.length -= size;
      let at = this.length;
      if (width === 1) {
        for (let i = 0; i < doubles.length; i++) doubles[i][row] = log[at++];
        for (let i = 0; i < integers.length; i++) integers[i][row] = log[at++];
        for (let i = 0; i < bytes.length; i++) bytes[i][row] = log[at++];
      } else {
        for (const array of this.arrays) {
          copy(log, at, array, row * width, width);
          at += width;
        }
      }
      this.savedAtDepth[row] = log[at];
    }
    return this.length;
  }

  private saveRow(row: number): void {
    if (this.length === 0) this.marks.changed.push(this);
    if (this.length + this.recordSize() > this.log.length) this.grow();
    const { log, width, doubles, integers, bytes } = this;
    let at = this.length;
    if (width === 1) {
      for (let i = 0; i < doubles.length; i++) log[at++] = doubles[i][row];
      for (let i = 0; i < integers.length; i++) log[at++] = integers[i][row];
      for (let i = 0; i < bytes.length; i++) log[at++] = bytes[i][row];
    } else {
      for (const array of this.arrays) {
        copy(array, row * width, log, at, width);
        at += width;
      }
    }
    log[at++] = this.savedAtDepth[row];
    log[at++] = row;
    this.length = at;
    this.savedAtDepth[row] = this.marks.depth;
  }

  private recordSize(): number {
    return this.arrays.length * this.width + 2;
  }

  private grow(): void {
    const grown = new Float64Array(2 * (this.length + this.recordSize()));
    grown.set(this.log);
    this.log = grown;
  }
}

/** Copies `count` values from index `first` of `from` to index `at` of `to`. */
function copy(from: Values, first: number, to: Values, at: number, count: number): void {
  if (count === from.length) to.set(from, at);
  else if (count > LOOP_COPY_MAX) to.set(from.subarray(first, first + count), at);
  else for (let i = 0; i < count; i++) to[at + i] = from[first + i];
}
