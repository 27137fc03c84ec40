/**
 * Randomly shifted low-discrepancy (Weyl) sequences for importance sampling. They choose when a failure is
 * forced, which source fails, and how long its repair takes. The numbers are uniform in [0, 1). They are
 * spread evenly both over the successive forced failures of one class on one sample path, and across the
 * paths that began with the same class of failure. Each class has a separate random stream, so adding a class
 * does not affect the others.
 */
import { StateArrays } from "../../kernel/arrays.ts";
import { Streams } from "../../kernel/streams.ts";
import type { BranchPoint } from "./branch-path.ts";
import type { SourceClass } from "./source-classes.ts";

/**
 * The dimensions of the low-discrepancy sequence: when the first failure of a class of sources is forced,
 * which source in the class fails, and how long its repair takes.
 */
export const DIMENSIONS = { timing: 0, member: 1, repair: 2 };

/**
 * The Weyl sequence's step sizes between successive forced failures on one sample path. Square roots of
 * distinct primes are rationally independent, which keeps the dimensions uncorrelated.
 */
const STEPS_ALONG_PATH = [2, 3, 5].map(Math.sqrt);
/**
 * The step sizes of the Weyl sequence (a low-discrepancy sequence) from one importance-sampling branch to the
 * next, among branches whose first forced failure is of the same class. There is one step size for each
 * combination of branch nesting depth and entry of `DIMENSIONS`.
 */
const STEPS_ACROSS_PATHS = [7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47].map(Math.sqrt);

export class LowDiscrepancySequence {
  private readonly streams: Streams;
  /**
   * The index of the top-level importance-sampling branch that contains the current sample path, among the
   * replication's top-level branches that force the same class of failure. It is 0 outside any branch.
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
   * Seeds the sequence for a new sample path. `branchPoints` are the forced failures that lead to that path,
   * and are empty for the replication's nominal (unforced) path.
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
   * Returns the first value of the low-discrepancy sequence for `sourceClass` in `dimension`. Call this once
   * per dimension, in order.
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
