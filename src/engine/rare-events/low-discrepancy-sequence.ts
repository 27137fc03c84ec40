/**
 * Evenly spread numbers in [0, 1) for importance sampling, which injects extra failures into copies of the
 * simulation. They choose when a failure is injected, what fails, and how long the repair takes.
 *
 * They come from randomly shifted low-discrepancy (Weyl) sequences. The spread is even over successive
 * injections of one kind of failure, and also across copies that began with the same kind. Each kind has its
 * own random stream, so adding one does not affect the others.
 */
import { StateArrays } from "../../kernel/arrays.ts";
import { Streams } from "../../kernel/streams.ts";
import type { BranchPoint } from "./branch-path.ts";
import type { SourceClass } from "./source-classes.ts";

/**
 * Importance sampling injects failures into groups of similar failure modes, such as the crashes of identical
 * hosts. Each random choice has its own dimension of a low-discrepancy (quasi-random) sequence: when the
 * group's first failure is injected, which member fails, and how long the repair takes.
 */
export const DIMENSIONS = { timing: 0, member: 1, repair: 2 };

/**
 * The step sizes of the Weyl sequence (a low-discrepancy sequence) from one failure that importance sampling
 * injects to the next, within one simulated history. Square roots of distinct primes are rationally
 * independent, which keeps the dimensions uncorrelated.
 */
const STEPS_ALONG_PATH = [2, 3, 5].map(Math.sqrt);
/**
 * The step sizes of the Weyl (low-discrepancy) sequence that spreads random draws evenly across branches. A
 * branch is a copy of the simulation with an injected failure, and can have branches of its own. The sequence
 * steps between branches that begin with the same kind of failure. Each nesting depth has three step sizes:
 * for when the failure occurs, what fails, and how long the repair takes.
 */
const STEPS_ACROSS_PATHS = [7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47].map(Math.sqrt);

export class LowDiscrepancySequence {
  private readonly streams: Streams;
  /**
   * Importance sampling injects failures into copies of the simulation, and copies can be nested. This is the
   * sequence number of the outermost copy now running, among the replication's outermost copies that inject
   * the same kind of failure. It is 0 while no copy is running.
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
   * Seeds the low-discrepancy (quasi-random) numbers with which importance sampling injects failures.
   * `branchPoints` lists the failures already injected into this copy of the simulation, and is empty for the
   * original replication.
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
   * Returns the random starting value, in [0, 1), of an evenly spread sequence for injecting failures of the
   * kind `sourceClass`. `dimension` selects what the sequence decides: the time, what fails, or the repair
   * duration. Call this once per dimension, in order.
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
