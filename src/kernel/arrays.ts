/**
 * The typed arrays that hold everything which changes during a replication, all allocated once, here.
 *
 * A snapshot is a copy of all of them: starting a new replication is restoring the one taken when everything was set up. A mark is
 * for a short way back, as from a branch, and costs much less: of the longest arrays only what changes, or is in use, is kept.
 */
import { Journal } from "./journal.ts";
import { type Copy, Memory } from "./memory.ts";
import { Times } from "./times.ts";

/** A copy of all state arrays at one moment; can be restored any number of times. */
export type Snapshot = readonly [short: Copy, long: Copy];

/** What finds its own way back to a mark. */
interface Marked {
  mark(depth: number): void;
  goBack(depth: number): void;
}

export class StateArrays {
  /** Copied at each mark, into memory that is used again and again. */
  private readonly short = new Memory();
  private readonly copies: Copy[] = [];
  private readonly long = new Memory();
  private readonly marked: Marked[] = [];
  private depth = 0;

  /** Allocates n doubles, all 0, as part of the state. RangeError when n is not a length. */
  float64(n: number): Float64Array<ArrayBuffer> {
    return this.short.float64(n);
  }

  /** Allocates n 32-bit signed integers, all 0, as part of the state. RangeError when n is not a length. */
  int32(n: number): Int32Array<ArrayBuffer> {
    return this.short.int32(n);
  }

  /** Allocates n bytes, all 0, as part of the state. RangeError when n is not a length. */
  uint8(n: number): Uint8Array<ArrayBuffer> {
    return this.short.uint8(n);
  }

  /** For arrays of so many rows of `width` values, whose owner tells which row is about to change. */
  journal(rows: number, width = 1): Journal {
    const journal = new Journal(this.long, rows, width);
    this.marked.push(journal);
    return journal;
  }

  /** Allocates n times as part of the state, which a mark does not copy. */
  times(n: number, atFirst = 0): Times {
    const times = new Times(this.long, n, atFirst);
    this.marked.push(times);
    return times;
  }

  /** Allocates n doubles, all `blank`, of which the first `used()` matter. Where they are blank beyond, they are so after `goBack`. */
  partlyUsed(n: number, blank: number, used: () => number): Float64Array {
    const array = this.long.float64(n).fill(blank);
    const copies: Float64Array[] = [];
    const lengths: number[] = [];
    const mark = (depth: number) => {
      const length = used();
      lengths[depth] = length;
      if (length === 0) return;
      if (!(copies[depth]?.length >= length)) copies[depth] = new Float64Array(2 * length);
      copies[depth].set(array.subarray(0, length));
    };
    const goBack = (depth: number) => {
      for (let i = used() - 1; i >= lengths[depth]; i--) array[i] = blank;
      if (lengths[depth] > 0) array.set(copies[depth].subarray(0, lengths[depth]));
    };
    this.marked.push({ mark, goBack });
    return array;
  }

  /** Copies the state as it is now. */
  snapshot(): Snapshot {
    return [this.short.snapshot(), this.long.snapshot()];
  }

  /**
   * Puts the state back to a snapshot of these same arrays; allocates nothing. Throws an Error when arrays were added
   * after the snapshot: what they held at that time is not known.
   */
  restore([short, long]: Snapshot): void {
    this.short.restore(short);
    this.long.restore(long);
  }

  /** Remembers the state as it is now for `goBack`; marks can be set within marks. */
  mark(): void {
    const depth = this.depth++;
    this.copies[depth] = this.short.snapshot(this.copies[depth]);
    for (const one of this.marked) one.mark(depth);
  }

  /** Puts the state back to the last mark, which is gone then. */
  goBack(): void {
    const depth = --this.depth;
    for (const one of this.marked) one.goBack(depth);
    this.short.restore(this.copies[depth]);
  }
}
