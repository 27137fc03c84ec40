/**
 * Chooses which source of failure (a failure mode, common cause, bad change or operator error) starts an
 * importance-sampling branch, and forces it to fail.
 */
import type { Distribution } from "../../kernel/distributions.ts";
import { LengthBiasedSampler } from "../../kernel/length-biased-sampler.ts";
import type { SourceNumbers } from "../../model/source-numbers.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { Context } from "../mechanisms/context.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";

type FailureMechanisms = Pick<Mechanisms, "failures" | "commonCauses" | "badChanges" | "operatorErrors">;

export class Sources {
  readonly classes: readonly SourceClass[];
  /** The class index of each failure source, or -1 for a source that is never forced to fail. */
  readonly classOf: Int32Array;
  private readonly numbers: SourceNumbers;
  private readonly mechanisms: FailureMechanisms;
  /** The mean failure rate of each source, per second. */
  private readonly rates: Float64Array;
  private readonly repairs: readonly (LengthBiasedSampler | undefined)[];

  constructor({ model, sources }: Context, mechanisms: FailureMechanisms) {
    this.mechanisms = mechanisms;
    this.numbers = sources;
    this.classes = sourceClasses(model);
    this.classOf = new Int32Array(sources.count).fill(-1);
    this.rates = new Float64Array(this.classOf.length);
    this.classes.forEach(({ members, rates }, index) => {
      members.forEach((source, i) => {
        this.classOf[source] = index;
        this.rates[source] = rates[i];
      });
    });
    const known = new Map<Distribution, LengthBiasedSampler>();
    this.repairs = model.processes.map(({ repair }, process) => {
      if (this.classOf[process] < 0) return undefined;
      const lengths = known.get(repair) ?? new LengthBiasedSampler(repair);
      known.set(repair, lengths);
      return lengths;
    });
  }

  /**
   * Returns a failure source of `sourceClass`, chosen in proportion to its mean failure rate by the variate
   * `uniform` in [0, 1).
   */
  memberAt(sourceClass: number, uniform: number): number {
    const { members, rates, rate } = this.classes[sourceClass];
    let left = uniform * rate;
    let i = 0;
    for (; i < members.length - 1; i++) {
      left -= rates[i];
      if (left < 0) break;
    }
    return members[i];
  }

  /**
   * Returns the ratio of a source's current hazard to its mean failure rate. It is 0 while the source is
   * failed.
   */
  hazardRatio(source: number): number {
    const { failures, commonCauses } = this.mechanisms;
    const { firstCommonCause, firstDiskLoss } = this.numbers;
    if (source >= firstDiskLoss) return 1;
    const hazard =
      source < firstCommonCause ? failures.hazard(source) : commonCauses.hazard(source - firstCommonCause);
    return hazard / this.rates[source];
  }

  /**
   * Draws a length-biased repair time for `source` from the variate `uniform` in [0, 1), and stores it for
   * `fail`. Returns the likelihood ratio of the draw.
   */
  drawRepair(source: number, uniform: number): number {
    const lengths = this.repairs[source];
    if (lengths === undefined) return 1;
    lengths.draw(uniform);
    return lengths.weight;
  }

  /** Forces `source` to fail now, with the repair time from the latest `drawRepair` call. */
  fail(source: number): void {
    const { failures, commonCauses, badChanges, operatorErrors } = this.mechanisms;
    const { firstCommonCause, firstDiskLoss, firstBadChange, firstOperatorError, firstOnDemand } =
      this.numbers;
    if (source < firstCommonCause) failures.failNow(source, this.repairs[source]?.duration ?? Number.NaN);
    else if (source < firstDiskLoss) commonCauses.occur(source - firstCommonCause);
    else if (source < firstBadChange) failures.loseDisks(source - firstDiskLoss);
    else if (source < firstOperatorError) badChanges.activate(source - firstBadChange);
    else if (source < firstOnDemand) operatorErrors.force(source - firstOperatorError);
    else commonCauses.failOnDemand(source - firstOnDemand);
  }
}
