/**
 * The history under way: the ordinary one of a replication, or a branch off it, in which a failure was made to happen.
 *
 * What ends is counted where it ends, as often as the path stands for: once in the ordinary history, seldom in a branch, and
 * not at all while branches stand for what is going on.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { type Distribution, sample } from "../../kernel/distributions.ts";
import { Lengths } from "../../kernel/lengths.ts";
import { NONE } from "../../kernel/none.ts";
import type { Streams } from "../../kernel/streams.ts";

/** Durations on a path that are drawn by length: the product of many weights is nearly always far below its mean. */
const BY_LENGTH = 3;

export class Path {
  private readonly weightNow: Float64Array;
  private readonly branchNow: Int32Array;
  private readonly ratioNow: Float64Array;
  private readonly drawn: Int32Array;
  private readonly lengths = new Map<Distribution, Lengths>();
  /** To be told when a duration has changed the weight. */
  weightChanged = (): void => {};

  constructor(arrays: StateArrays) {
    this.weightNow = arrays.float64(1).fill(1);
    this.branchNow = arrays.int32(1).fill(NONE);
    this.drawn = arrays.int32(1);
    this.ratioNow = arrays.float64(1).fill(1);
  }

  /** How often in a replication something like this happens, by expectation. */
  get weight(): number {
    return this.weightNow[0];
  }

  set weight(weight: number) {
    this.weightNow[0] = weight;
  }

  /**
   * Draws a duration that decides how long things are down: in a branch long ones more often, for which the path weighs less.
   */
  duration(distribution: Distribution, streams: Streams, stream: number): number {
    if (this.branch === NONE || this.drawn[0]++ >= BY_LENGTH) return sample(distribution, streams, stream);
    let lengths = this.lengths.get(distribution);
    if (lengths === undefined) {
      lengths = new Lengths(distribution);
      this.lengths.set(distribution, lengths);
    }
    lengths.draw(streams.uniform(stream));
    if (Number.isNaN(lengths.duration)) return sample(distribution, streams, stream);
    this.weight *= lengths.weight;
    this.ratioNow[0] *= lengths.weight;
    this.weightChanged();
    return lengths.duration;
  }

  /** Number of the branch within its replication, from 0; -1 in the ordinary history. */
  get branch(): number {
    return this.branchNow[0];
  }

  set branch(branch: number) {
    this.branchNow[0] = branch;
    this.ratioNow[0] = 1;
  }

  /** How often the durations drawn since the branch began come, over how often they are drawn. */
  get ratio(): number {
    return this.ratioNow[0];
  }
}
