/**
 * Randomly shifted low-discrepancy (Weyl) sequences that choose the timing, failing member and repair time of
 * forced failures. The numbers are uniform in [0, 1) and evenly spread in two directions: along the
 * successive branches of a class on one path, and across paths that began with the same kind of failure. Each
 * source class has a separate random stream, so adding a class does not affect the others.
 */
import { StateArrays } from "../../kernel/arrays.ts";
import { Streams } from "../../kernel/streams.ts";
import type { BranchPoint } from "./branch-path.ts";
import type { SourceClass } from "./source-classes.ts";

/**
 * The dimensions of the low-discrepancy sequence: when the first branch splits off, which member of the class
 * fails, and how long its repair takes.
 */
export const DIMENSIONS = { timing: 0, member: 1, repair: 2 };

/**
 * The Weyl sequence's step sizes between successive branches on one path. Square roots of distinct primes are
 * rationally independent, which keeps the dimensions uncorrelated.
 */
const STEPS_ALONG_PATH = [2, 3, 5].map(Math.sqrt);
/** The Weyl sequence's step sizes between sibling paths, indexed by branch depth and then dimension. */
const STEPS_ACROSS_PATHS = [7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47].map(Math.sqrt);

export class LowDiscrepancySequence {
  private readonly streams: Streams;
  /**
   * The position of the current path's outermost branch among the branches of its class on the nominal path.
   */
  private outerIndex = 0;
  private depth = 0;

  constructor(classes: readonly SourceClass[]) {
    this.streams = new Streams(
      new StateArrays(),
      classes.map(({ name }) => name),
    );
  }

  /**
   * Seeds the sequence for a new path. `branchPoints` lead from the nominal path to it, and are empty for the
   * nominal path itself.
   */
  begin(seed: string, replication: number, branchPoints: readonly BranchPoint[]): void {
    this.outerIndex = branchPoints[0]?.count ?? 0;
    this.depth = branchPoints.length;
    const keys = branchPoints.map(({ className, count }, i) =>
      i === 0 ? className : `${className} ${count}`,
    );
    this.streams.reseed(`${seed}|branches=${keys.join("/")}`, replication);
  }

  /**
   * Returns the first value of the sequence of `sourceClass` in `dimension`. Call it once per dimension, in
   * order.
   */
  draw(sourceClass: number, dimension: number): number {
    const step =
      STEPS_ACROSS_PATHS[(this.depth * STEPS_ALONG_PATH.length + dimension) % STEPS_ACROSS_PATHS.length];
    return (this.streams.uniform(sourceClass) + this.outerIndex * step) % 1;
  }
}

/** Returns element number `count` of the Weyl sequence that starts at `first`, in the given `dimension`. */
export function weylElement(first: number, count: number, dimension: number): number {
  return (first + count * STEPS_ALONG_PATH[dimension]) % 1;
}
