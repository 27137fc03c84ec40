/** Counts the simulated outages of one service by root cause and length, without their weights. */
import { entryIn } from "../../kernel/entry-in.ts";
import { sum } from "../../statistics/sum.ts";

/** The classes of length: below 1 s, and then one for each power of two. */
const LENGTH_CLASSES = 33;

function lengthClassOf(seconds: number): number {
  return 32 - Math.clz32(Math.min(seconds, 0xffff_ffff));
}

export class OutageLengthCounts {
  readonly #counts = new Map<number, Float64Array>();
  readonly #longest = new Map<number, number>();

  add(cause: number, seconds: number): void {
    const counts = entryIn(this.#counts, cause, () => new Float64Array(LENGTH_CLASSES));
    counts[lengthClassOf(seconds)]++;
    if (seconds > this.longestOf(cause)) this.#longest.set(cause, seconds);
  }

  /** Returns the length of the longest outage from `cause`, or 0. */
  longestOf(cause: number): number {
    return this.#longest.get(cause) ?? 0;
  }

  /** Counts the outages from `causes` that lasted at least `seconds`, rounded down to a power of two. */
  countFrom(causes: readonly number[], seconds: number): number {
    const counts = [...new Set(causes)].flatMap((cause) => this.#counts.get(cause) ?? []);
    return sum(counts.map((ofCause) => sum(ofCause.subarray(lengthClassOf(seconds)))));
  }
}
