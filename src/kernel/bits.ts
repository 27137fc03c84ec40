/** Some of many numbers, a bit for each: they are gone through in ascending order, 32 absent ones at a step, also while they change. */
import { NONE } from "./none.ts";

export class Bits {
  /** How many there are, then the bits. */
  private readonly words: Int32Array;
  private readonly end: number;

  /** Of the numbers below `end`; `allocate` gives so many integers, all 0. */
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

  /** The first from a number on and before another, both `end` at most; or -1. */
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

  /** Those from a number on and before another as they are now. */
  between(from: number, before: number): number[] {
    const numbers: number[] = [];
    for (let one = this.next(from, before); one !== NONE; one = this.next(one + 1, before)) numbers.push(one);
    return numbers;
  }

  /** The same of a run of consecutive numbers, such as the hosts of a cluster. */
  among(run: readonly number[]): number[] {
    return run.length === 0 ? [] : this.between(run[0], run[0] + run.length);
  }
}
