/**
 * A bit set of small non-negative integers. Iteration is in ascending order, skips 32 absent integers per
 * step, and is safe while the set changes.
 */
import { NONE } from "./none.ts";

export class BitSet {
  /** Element 0 is the number of members. The remaining elements hold one bit per integer. */
  private readonly words: Int32Array;
  private readonly end: number;

  /** Creates an empty set for the integers below `end`. `allocate` must return a zeroed array of `length`. */
  constructor(end: number, allocate: (length: number) => Int32Array) {
    this.words = allocate((end >> 5) + 2);
    this.end = end;
  }

  get count(): number {
    return this.words[0];
  }

  has(number: number): boolean {
    return (this.words[1 + (number >> 5)] & (1 << (number & 31))) !== 0;
  }

  set(number: number, isIn: boolean): void {
    if (this.has(number) === isIn) return;
    this.words[1 + (number >> 5)] ^= 1 << (number & 31);
    this.words[0] += isIn ? 1 : -1;
  }

  /**
   * Returns the smallest member in [`from`, `before`), or -1. Neither bound may exceed the set's capacity,
   * `end`.
   */
  next(from: number, before = this.end): number {
    const { words } = this;
    if (words[0] === 0) return NONE;
    let word = 1 + (from >> 5);
    let bits = words[word] & (-1 << (from & 31));
    while (bits === 0) {
      if (32 * word++ >= before) return NONE;
      bits = words[word];
    }
    const number = 32 * word - 1 - Math.clz32(bits & -bits);
    return number < before ? number : NONE;
  }

  /** Returns a new array of the members in [`from`, `before`), in ascending order. */
  between(from: number, before: number): number[] {
    const numbers: number[] = [];
    for (let member = this.next(from, before); member !== NONE; member = this.next(member + 1, before))
      numbers.push(member);
    return numbers;
  }

  /**
   * Returns the numbers in `run` that are in this set. `run` must be consecutive integers, such as the host
   * indexes of a cluster.
   */
  among(run: readonly number[]): number[] {
    return run.length === 0 ? [] : this.between(run[0], run[0] + run.length);
  }
}
