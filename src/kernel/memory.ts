/** Typed arrays, one after the other in a few long pieces of memory, so that all are copied at once: 30 us per megabyte or so. */

type StateArray = Float64Array<ArrayBuffer> | Int32Array<ArrayBuffer> | Uint8Array<ArrayBuffer>;

/** A copy of all arrays at one moment; can be restored any number of times. */
export interface Copy {
  readonly arrays: number;
  readonly copies: readonly Uint8Array<ArrayBuffer>[];
}

/** Bytes of a piece of memory, unless an array needs more. */
const PIECE = 65_536;
/** Arrays begin where a double may. */
const ALIGNMENT = 8;

export class Memory {
  private readonly pieces: Uint8Array<ArrayBuffer>[] = [];
  /** The part of each piece that is in use. */
  private readonly used: Uint8Array<ArrayBuffer>[] = [];
  private arrays = 0;

  /** Allocates n doubles, all 0. RangeError when n is not a length. */
  float64(n: number): Float64Array<ArrayBuffer> {
    return this.own(Float64Array, n);
  }

  /** Allocates n 32-bit signed integers, all 0. RangeError when n is not a length. */
  int32(n: number): Int32Array<ArrayBuffer> {
    return this.own(Int32Array, n);
  }

  /** Allocates n bytes, all 0. RangeError when n is not a length. */
  uint8(n: number): Uint8Array<ArrayBuffer> {
    return this.own(Uint8Array, n);
  }

  /** Copies the state as it is now: into an earlier snapshot of the same arrays, whose memory is used again, or a new one. */
  snapshot(into?: Copy): Copy {
    if (into === undefined) return { arrays: this.arrays, copies: this.used.map((used) => used.slice()) };
    this.check(into);
    for (let i = 0; i < this.used.length; i++) into.copies[i].set(this.used[i]);
    return into;
  }

  /**
   * Puts the state back to a snapshot of these same arrays; allocates nothing. Throws an Error when arrays were added
   * after the snapshot: what they held at that time is not known.
   */
  restore(snapshot: Copy): void {
    this.check(snapshot);
    for (let i = 0; i < this.used.length; i++) this.used[i].set(snapshot.copies[i]);
  }

  private check({ arrays }: Copy): void {
    if (arrays === this.arrays) return;
    throw new Error(`the snapshot has ${arrays} arrays, the state has ${this.arrays}`);
  }

  private own<A extends StateArray>(
    type: { readonly BYTES_PER_ELEMENT: number; new (buffer: ArrayBuffer, at: number, n: number): A },
    n: number,
  ): A {
    if (!Number.isInteger(n) || n < 0) throw new RangeError(`array length must be an integer >= 0, got ${n}`);
    const bytes = Math.ceil((n * type.BYTES_PER_ELEMENT) / ALIGNMENT) * ALIGNMENT;
    const left = (this.pieces.at(-1)?.length ?? -1) - (this.used.at(-1)?.length ?? 0);
    if (bytes > left) {
      this.pieces.push(new Uint8Array(Math.max(PIECE, bytes)));
      this.used.push(new Uint8Array(0));
    }
    const last = this.pieces.length - 1;
    const { buffer } = this.pieces[last];
    const at = this.used[last].length;
    this.used[last] = new Uint8Array(buffer, 0, at + bytes);
    this.arrays++;
    return new type(buffer, at, n);
  }
}
