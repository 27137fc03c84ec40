/**
 * Implements systematic sampling of branch points. Each lane counts down the expected number of branches from
 * a random start, and a branch is due whenever the count reaches 0. Each lane has its own random numbers, so
 * model variants are compared under the same failures (common random numbers).
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { DIMENSIONS, type LowDiscrepancySequence, weylElement } from "./low-discrepancy-sequence.ts";
import { BRANCHES_PER_HALVING } from "./tuning.ts";

export class Countdowns {
  /** For each lane, the number of branches that the current path has started. */
  readonly counts: Int32Array;
  /** For each lane, the factor (1, 1/2, 1/4, ...) by which its planned frequency is multiplied. */
  readonly scales: Float64Array;
  /** For each lane, the expected branches until the next one is due, at most 1. */
  private readonly untilNext: Float64Array;
  /** For each lane, the expected branches until its frequency halves. Infinity on the nominal path. */
  private readonly untilHalved: Float64Array;
  /** For each lane, the start of the sequence that picks the failing member. */
  private readonly memberOffsets: Float64Array;
  /** For each lane, the start of the sequence that picks the repair time. */
  private readonly repairOffsets: Float64Array;
  private readonly sequence: LowDiscrepancySequence;

  constructor(arrays: StateArrays, lanes: number, sequence: LowDiscrepancySequence) {
    this.sequence = sequence;
    this.counts = arrays.int32(lanes);
    this.scales = arrays.float64(lanes);
    this.untilNext = arrays.float64(lanes);
    this.untilHalved = arrays.float64(lanes);
    this.memberOffsets = arrays.float64(lanes);
    this.repairOffsets = arrays.float64(lanes);
  }

  /** Starts `lane` afresh on a new sample path. The sequence must have been seeded for that path. */
  restart(lane: number, isBranch: boolean): void {
    this.untilNext[lane] = this.sequence.draw(lane, DIMENSIONS.timing);
    this.memberOffsets[lane] = this.sequence.draw(lane, DIMENSIONS.member);
    this.repairOffsets[lane] = this.sequence.draw(lane, DIMENSIONS.repair);
    this.counts[lane] = 0;
    this.untilHalved[lane] = isBranch ? BRANCHES_PER_HALVING : Infinity;
    this.scales[lane] = 1;
  }

  /** Returns the expected branches until `lane` has a branch due or halves its frequency. */
  remaining(lane: number): number {
    return Math.max(0, Math.min(this.untilNext[lane], this.untilHalved[lane]));
  }

  advance(lane: number, expectedBranches: number): void {
    this.untilNext[lane] -= expectedBranches;
    this.untilHalved[lane] -= expectedBranches;
  }

  isDue(lane: number): boolean {
    return this.untilNext[lane] <= 0;
  }

  halveIfDue(lane: number): void {
    if (this.untilHalved[lane] <= 0) this.halve(lane);
  }

  /** Ends the wait that `remaining` gave, despite rounding errors. Returns whether a branch is due. */
  expire(lane: number): boolean {
    if (this.untilHalved[lane] < this.untilNext[lane]) {
      this.halve(lane);
      return false;
    }
    this.untilNext[lane] = 0;
    return true;
  }

  /** Returns the number in [0, 1) that picks the failing member in the branch that is due. */
  memberDraw(lane: number): number {
    return weylElement(this.memberOffsets[lane], this.counts[lane], DIMENSIONS.member);
  }

  /** Counts the branch that is due as started, and returns the number in [0, 1) for its repair time. */
  take(lane: number): number {
    this.untilNext[lane]++;
    return weylElement(this.repairOffsets[lane], this.counts[lane]++, DIMENSIONS.repair);
  }

  private halve(lane: number): void {
    this.scales[lane] /= 2;
    this.untilHalved[lane] = BRANCHES_PER_HALVING;
  }
}
