/**
 * Random numbers with which branches are chosen, uniform over 0..1 and spread evenly: on a path from one branch of a class to the
 * next, and on branches that begin alike from one such path to the next. Each class has its own, whatever other classes there are.
 */
import { StateArrays } from "../../kernel/arrays.ts";
import { Streams } from "../../kernel/streams.ts";
import type { SourceClass } from "./source-classes.ts";
import type { Departure } from "./way.ts";

/** What a number is for: when the first branch leaves, which member of the class fails, how long its repair takes. */
export const USES = { leaving: 0, member: 1, repair: 2 };

/** Square roots of these primes have nothing in common, so that numbers of unlike use do not go together. */
const ALONG = [2, 3, 5].map(Math.sqrt);
const ACROSS = [7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47].map(Math.sqrt);

export class EvenNumbers {
  private readonly streams: Streams;
  /** Of the first branch of the way that was begun last: how many of its class had left before. */
  private first = 0;
  private depth = 0;

  constructor(classes: readonly SourceClass[]) {
    this.streams = new Streams(
      new StateArrays(),
      classes.map(({ name }) => name),
    );
  }

  /** A path begins, on this way from the ordinary history. */
  begin(seed: string, replication: number, way: readonly Departure[]): void {
    this.first = way[0]?.count ?? 0;
    this.depth = way.length;
    const alike = way.map(({ what, count }, i) => (i === 0 ? what : `${what} ${count}`));
    this.streams.reseed(`${seed}|branches=${alike.join("/")}`, replication);
  }

  /** The first number of a class for the next use; each use is asked for once, in order. */
  draw(one: number, use: number): number {
    const step = ACROSS[(this.depth * ALONG.length + use) % ACROSS.length];
    return (this.streams.uniform(one) + this.first * step) % 1;
  }
}

/** The number after so many others on the same path. */
export function later(first: number, count: number, use: number): number {
  return (first + count * ALONG[use]) % 1;
}
