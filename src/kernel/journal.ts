/** Long arrays of which little changes after a mark: the way back to it is a note of what stood in each row that did. */
import type { Memory } from "./memory.ts";

type Values = Float64Array | Int32Array;

/** Values that a loop copies sooner than `set` is called. */
const FEW = 32;

export class Journal {
  /** How many marks are set. */
  private depth: number;
  /** By row: under which of them it was noted last. */
  private readonly notedAt: Uint16Array;
  private readonly memory: Memory;
  private readonly width: number;
  private readonly arrays: Values[] = [];
  /** Of each row noted its values, `notedAt`, and its number; where the notes of each mark begin. */
  private notes = new Float64Array(256);
  private length = 0;
  private readonly marks: number[] = [];

  /** Each array has `width` values for each of so many rows. */
  constructor(memory: Memory, rows: number, width: number) {
    this.depth = 0;
    this.notedAt = new Uint16Array(rows);
    this.memory = memory;
    this.width = width;
  }

  /** One more array, of doubles, all 0. */
  float64(): Float64Array {
    const array = this.memory.float64(this.notedAt.length * this.width);
    this.arrays.push(array);
    return array;
  }

  /** One more array, of 32-bit signed integers, all 0. */
  int32(): Int32Array {
    const array = this.memory.int32(this.notedAt.length * this.width);
    this.arrays.push(array);
    return array;
  }

  /** To be called before a row changes in any of the arrays. */
  changing(row: number): void {
    if (this.depth !== 0) this.note(row);
  }

  mark(): void {
    this.depth = this.marks.push(this.length);
  }

  /** Puts all rows back as they were at the last mark, which is gone then. */
  goBack(): void {
    const first = this.marks.pop() ?? 0;
    const notes = this.notes;
    const width = this.width;
    const size = this.sizeOfNote();
    for (let at = first; at < this.length; at += 2) {
      const row = notes[at + size - 1] | 0;
      for (const array of this.arrays) {
        copy(notes, at, array, row * width, width);
        at += width;
      }
      this.notedAt[row] = notes[at];
    }
    this.length = first;
    this.depth--;
  }

  private note(row: number): void {
    if (this.notedAt[row] === this.depth) return;
    if (this.length + this.sizeOfNote() > this.notes.length) this.grow();
    const notes = this.notes;
    const width = this.width;
    let at = this.length;
    for (const array of this.arrays) {
      copy(array, row * width, notes, at, width);
      at += width;
    }
    notes[at++] = this.notedAt[row];
    notes[at++] = row;
    this.length = at;
    this.notedAt[row] = this.depth;
  }

  private sizeOfNote(): number {
    return this.arrays.length * this.width + 2;
  }

  private grow(): void {
    const grown = new Float64Array(2 * (this.length + this.sizeOfNote()));
    grown.set(this.notes);
    this.notes = grown;
  }
}

function copy(from: Values, first: number, to: Values, at: number, count: number): void {
  if (count > FEW) to.set(from.subarray(first, first + count), at);
  else for (let i = 0; i < count; i++) to[at + i] = from[first + i];
}
