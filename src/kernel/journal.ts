/**
 * An undo log for large arrays that change little after a mark (a savepoint). It saves each row before its
 * first change, so a rollback restores only those rows. If many rows change, it copies the arrays instead.
 */
import type { Arena } from "./arena.ts";

type Values = Float64Array | Int32Array | Uint8Array;

/** The number of values up to which a copy loop is faster than `TypedArray.set`. */
const LOOP_COPY_MAX = 32;

/** Returns the time that `TypedArray.set` takes for `values`, in units of the time to log one value. */
function timeToCopy(values: number): number {
  return 4 + values / 32;
}

/** What a journal has saved for one mark. */
interface SavedForMark {
  rows: number;
  /** The copies of the arrays. They are current only while `copiedAtDepth` is the depth of this mark. */
  copies: Values[] | undefined;
  earlierCopiedAtDepth: number;
}

/**
 * The nested marks (savepoints) that a set of journals share. A rollback visits only the journals that have
 * changed.
 */
export class Savepoints {
  /** The number of marks that are currently set. */
  depth = 0;
  /** The journals that have saved anything, in the order in which they first did. */
  readonly changed: UndoJournal[] = [];

  /** Restores all journaled rows to their values at the most recent mark, and removes that mark. */
  rollBack(): void {
    const { changed } = this;
    for (let i = changed.length - 1; i >= 0; i--) {
      changed[i].restore();
      if (changed[i].isEmpty) changed.pop();
    }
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
  /** The depth of the innermost mark for which the arrays were copied, or 0. That mark needs no more rows. */
  private copiedAtDepth = 0;
  /** Logging more rows than this would be slower than copying, so the waste is at most one copy. */
  private readonly rowsBeforeCopy: number;
  private readonly savedByDepth: SavedForMark[] = [];

  /** Creates a journal whose arrays each have `rows` rows of `width` values, allocated from `arena`. */
  constructor(arena: Arena, marks: Savepoints, rows: number, width: number) {
    this.marks = marks;
    this.savedAtDepth = new Uint16Array(rows);
    this.arena = arena;
    this.width = width;
    this.rowsBeforeCopy = Math.ceil(timeToCopy(rows * width) / Math.min(width, timeToCopy(width))) - 1;
  }

  /** Whether nothing has been saved for any mark. */
  get isEmpty(): boolean {
    return this.length === 0 && this.copiedAtDepth === 0;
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
    if (this.copiedAtDepth < depth && this.savedAtDepth[row] < depth) this.save(row);
  }

  /** Restores what was saved since the most recent mark, and removes its records from the end of the log. */
  restore(): void {
    const { depth } = this.marks;
    if (depth >= this.savedByDepth.length) return;
    const saved = this.savedByDepth[depth];
    if (this.copiedAtDepth === depth) this.restoreCopies(saved);
    if (saved.rows > 0) this.restoreRows(saved.rows);
    saved.rows = 0;
  }

  private restoreRows(count: number): void {
    const { log, width, doubles, integers, bytes } = this;
    const size = this.recordSize();
    for (let left = count; left > 0; left--) {
      const row = log[this.length - 1] | 0;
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
  }

  private save(row: number): void {
    const { savedByDepth } = this;
    const { depth } = this.marks;
    if (this.isEmpty) this.marks.changed.push(this);
    while (savedByDepth.length <= depth)
      savedByDepth.push({ rows: 0, copies: undefined, earlierCopiedAtDepth: 0 });
    const saved = savedByDepth[depth];
    if (saved.rows === this.rowsBeforeCopy) {
      this.saveCopies(saved);
      return;
    }
    saved.rows++;
    this.saveRow(row);
  }

  /** The copies include the changes to the rows in the log, so a rollback must restore those rows last. */
  private saveCopies(saved: SavedForMark): void {
    const { arrays } = this;
    const { copies } = saved;
    if (copies === undefined) saved.copies = arrays.map((array) => array.slice());
    else for (let i = 0; i < arrays.length; i++) copies[i].set(arrays[i]);
    saved.earlierCopiedAtDepth = this.copiedAtDepth;
    this.copiedAtDepth = this.marks.depth;
  }

  private restoreCopies({ copies, earlierCopiedAtDepth }: SavedForMark): void {
    const { arrays } = this;
    for (let i = 0; i < arrays.length; i++) arrays[i].set((copies as Values[])[i]);
    this.copiedAtDepth = earlierCopiedAtDepth;
  }

  private saveRow(row: number): void {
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
  if (count > LOOP_COPY_MAX) to.set(from.subarray(first, first + count), at);
  else for (let i = 0; i < count; i++) to[at + i] = from[first + i];
}
