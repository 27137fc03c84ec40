/** The sources of a model, which can be made to fail. */
import type { Distribution } from "../../kernel/distributions.ts";
import { Lengths } from "../../kernel/lengths.ts";
import type { SourceNumbers } from "../../model/source-numbers.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { Context } from "../mechanisms/context.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";

type Failing = Pick<Mechanisms, "failures" | "commonCauses" | "flaws" | "mistakes">;

export class Sources {
  readonly classes: readonly SourceClass[];
  /** By source: its class, or -1 for what fails as it does, and is never made to. */
  readonly classOf: Int32Array;
  private readonly numbers: SourceNumbers;
  private readonly mechanisms: Failing;
  /** By source: failures to be expected in a second. */
  private readonly rates: Float64Array;
  private readonly repairs: readonly (Lengths | undefined)[];

  constructor({ model, sources }: Context, mechanisms: Failing) {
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
    const known = new Map<Distribution, Lengths>();
    this.repairs = model.processes.map(({ repair }, process) => {
      if (this.classOf[process] < 0) return undefined;
      const lengths = known.get(repair) ?? new Lengths(repair);
      known.set(repair, lengths);
      return lengths;
    });
  }

  /** The source of a class that fails, from a number that is uniform over 0..1: each as often as it is expected to. */
  memberAt(one: number, number: number): number {
    const { members, rates, rate } = this.classes[one];
    let left = number * rate;
    let i = 0;
    for (; i < members.length - 1; i++) {
      left -= rates[i];
      if (left < 0) break;
    }
    return members[i];
  }

  /** How much likelier than on average a source is to fail now; 0 while it is failed. */
  readiness(source: number): number {
    const { failures, commonCauses } = this.mechanisms;
    const { firstCommonCause, firstDiskLoss } = this.numbers;
    if (source >= firstDiskLoss) return 1;
    const hazard =
      source < firstCommonCause ? failures.hazard(source) : commonCauses.hazard(source - firstCommonCause);
    return hazard / this.rates[source];
  }

  /**
   * Draws how long the repair of a source would take that failed now, from a number that is uniform over 0..1, and returns how
   * often that counts.
   */
  drawRepair(source: number, number: number): number {
    const lengths = this.repairs[source];
    if (lengths === undefined) return 1;
    lengths.draw(number);
    return lengths.weight;
  }

  /** Makes a source fail now, with the repair drawn last. */
  fail(source: number): void {
    const { failures, commonCauses, flaws, mistakes } = this.mechanisms;
    const { firstCommonCause, firstDiskLoss, firstFlaw, firstMistake, firstOnDemand } = this.numbers;
    if (source < firstCommonCause) failures.failNow(source, this.repairs[source]?.duration ?? Number.NaN);
    else if (source < firstDiskLoss) commonCauses.occur(source - firstCommonCause);
    else if (source < firstFlaw) failures.loseDisks(source - firstDiskLoss);
    else if (source < firstMistake) flaws.spoil(source - firstFlaw);
    else if (source < firstOnDemand) mistakes.make(source - firstMistake);
    else commonCauses.failOnDemand(source - firstOnDemand);
  }
}
