/**
 * Tracks the sample path being simulated and its importance-sampling weight (likelihood ratio). The path is
 * either the nominal (unforced) path of a replication or a branch that starts with a forced failure. An
 * outage is counted with the weight of the path on which it ends. That weight is 1 on the nominal path, small
 * in a branch, and 0 during an unforced failure that branches already represent.
 */
import type { StateArrays } from "../../kernel/arrays.ts";
import { type Distribution, sample } from "../../kernel/distributions.ts";
import { LengthBiasedSampler } from "../../kernel/length-biased-sampler.ts";
import { NONE } from "../../kernel/none.ts";
import type { Streams } from "../../kernel/streams.ts";

/**
 * The maximum number of durations per sample path that importance sampling biases toward long values. The
 * limit is small because a product of many likelihood ratios is nearly always far below its mean, which
 * inflates the variance.
 */
const MAX_BIASED_DRAWS = 3;

export class Path {
  private readonly weightNow: Float64Array;
  private readonly branchNow: Int32Array;
  private readonly ratioNow: Float64Array;
  private readonly branchDraws: Int32Array;
  private readonly samplers = new Map<Distribution, LengthBiasedSampler>();
  /**
   * Called after the importance-sampling weight has changed because a duration was drawn with a bias toward
   * long values (length-biased sampling).
   */
  weightChanged = (): void => {};

  constructor(arrays: StateArrays) {
    this.weightNow = arrays.float64(1).fill(1);
    this.branchNow = arrays.int32(1).fill(NONE);
    this.branchDraws = arrays.int32(1);
    this.ratioNow = arrays.float64(1).fill(1);
  }

  /**
   * The importance-sampling weight of the current sample path: how many times per replication the history
   * that it stands for is expected to occur.
   */
  get weight(): number {
    return this.weightNow[0];
  }

  set weight(weight: number) {
    this.weightNow[0] = weight;
  }

  /**
   * Draws a duration that determines how long components stay down, such as a repair time. In an
   * importance-sampling branch, the first few draws are biased toward long durations. Each biased draw
   * multiplies the sample path's weight by its likelihood ratio to compensate.
   */
  duration(distribution: Distribution, streams: Streams, stream: number): number {
    if (this.branch === NONE || this.branchDraws[0]++ >= MAX_BIASED_DRAWS)
      return sample(distribution, streams, stream);
    let sampler = this.samplers.get(distribution);
    if (sampler === undefined) {
      sampler = new LengthBiasedSampler(distribution);
      this.samplers.set(distribution, sampler);
    }
    sampler.draw(streams.uniform(stream));
    if (Number.isNaN(sampler.duration)) return sample(distribution, streams, stream);
    this.weight *= sampler.weight;
    this.ratioNow[0] *= sampler.weight;
    this.weightChanged();
    return sampler.duration;
  }

  /**
   * The zero-based index of the current importance-sampling branch within its replication, or -1 outside any
   * branch.
   */
  get branch(): number {
    return this.branchNow[0];
  }

  set branch(branch: number) {
    this.branchNow[0] = branch;
    this.ratioNow[0] = 1;
  }

  /**
   * The likelihood ratio that corrects for length-biased sampling, which draws long durations more often than
   * they naturally occur. It is the product over all such draws since the current importance-sampling branch
   * began.
   */
  get ratio(): number {
    return this.ratioNow[0];
  }
}
