/** Describes sequences of failures, and finds the cell in which importance sampling forces each step. */

import { StateArrays } from "../../../kernel/arrays.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import { cellIndex } from "../branching/cells.ts";
import { ActiveFailureCounter } from "../branching/disturbances.ts";
import { RELEVANCE_LEVELS, REMOTE } from "../branching/relevance/levels.ts";
import { FREQUENT_FAILURES_PER_REPLICATION } from "../branching/sources/source-classes.ts";
import { type StrataLayout, strataOf } from "../branching/strata.ts";
import type { PlacementRemedy } from "./placement-remedy.ts";
import type { TimedSources } from "./timed-sources.ts";

/** One failure of a `GroupSequence`. */
export interface SequenceStep {
  /** The cell in which the failure is forced, or -1 if it occurs only naturally. */
  readonly cell: number;
  /** The number of times per replication that the sequence naturally gets this far. */
  readonly failures: number;
  /** The seconds per replication that, times the cell's frequency, give the branches that force this step. */
  readonly exposure: number;
  /** Whether the failure can happen in the background, so that the next one is forced in another cell. */
  readonly mayBeBackground: boolean;
  /** The factor by which aimed victims make a forced failure likelier to get this far. The default is 1. */
  readonly aim?: number;
  /**
   * The rate of the step's class within the horizon, divided by the rate that its cell assumes. The default
   * is 1.
   */
  readonly hazardRatio?: number;
}

/** Failures that break a redundant group, or any of several similar groups. */
export interface GroupSequence {
  readonly kind:
    | "sequence"
    | "random-victims"
    | "unforced-failure"
    | "spare-capacity"
    | "responder-wait"
    | "remainder"
    | "unlucky-placement"
    | "worst-placement";
  /** The name of the first such group (see `PlacedGroup.name`). */
  readonly group: string;
  /** The cause of the first failure. */
  readonly cause: string;
  /** The root causes of all its failures, as indices into `Model.causes`. */
  readonly shownBy: readonly number[];
  /** The number of failures. It exceeds that of the `steps` if one event has several victims. */
  readonly length: number;
  readonly steps: readonly SequenceStep[];
  /** The time for which the sequence keeps its groups broken, in seconds per replication. */
  readonly downtime: number;
  /** For a placement, the harmful failures in a replication that has it. */
  readonly failuresPerPlacement?: number;
  /** For a worst placement, the failures per replication of one source, and the sources that already harm. */
  readonly sources?: { readonly failures: number; readonly harmful: number };
  readonly remedy?: PlacementRemedy;
  /** For a worst placement that no rule hinders, the classes whose restarts can lead to it. */
  readonly reachedBy?: readonly number[];
  /** The class of each step. */
  readonly classes: readonly number[];
}

/** Returns a key that is equal for sequences that are sampled alike. */
export function samplingKeyOf({ kind, steps, classes }: GroupSequence): string {
  return [kind, ...steps.map(({ cell }, i) => (cell === NONE ? `class ${classes[i]}` : cell))].join();
}

/** Adds two sequences that are sampled alike. No exposure exceeds `horizon`. */
export function sumOfSequences(first: GroupSequence, second: GroupSequence, horizon: number): GroupSequence {
  return {
    ...first,
    downtime: first.downtime + second.downtime,
    steps: first.steps.map(({ failures, exposure, ...step }, i) => ({
      ...step,
      aim: Math.min(step.aim ?? 1, second.steps[i].aim ?? 1),
      failures: failures + second.steps[i].failures,
      exposure: Math.min(horizon, exposure + second.steps[i].exposure),
    })),
  };
}

/** Returns `sequence` with a last step that is `factor` times as frequent. */
export function scaledSequence(sequence: GroupSequence, factor: number): GroupSequence {
  const { steps, downtime } = sequence;
  const last = steps[steps.length - 1];
  return {
    ...sequence,
    downtime: factor * downtime,
    steps: steps.with(-1, { ...last, failures: factor * last.failures, exposure: factor * last.exposure }),
  };
}

/** Follows the strata along one sequence at a time. */
export class StepBuilder {
  private readonly timed: TimedSources;
  private readonly horizon: number;
  private readonly strata: StrataLayout;
  /** For each class and level of relevance, its share of the class's rate while nothing has failed. */
  private readonly shares: readonly Float64Array[];
  private readonly disturbances: ActiveFailureCounter;

  /** `levels` has the relevance of each source while nothing has failed. */
  constructor(model: Model, timed: TimedSources, levels: Int32Array) {
    const { forcible } = timed;
    this.timed = timed;
    this.horizon = model.horizon;
    this.strata = strataOf(model, forcible.length);
    this.disturbances = new ActiveFailureCounter(new StateArrays(), 1, forcible, this.strata);
    this.shares = forcible.map(() => new Float64Array(RELEVANCE_LEVELS));
    for (const [sourceClass, { members, rates, rate }] of forcible.entries())
      for (const [i, source] of members.entries())
        this.shares[sourceClass][levels[source]] += rates[i] / rate;
  }

  /** Starts a new sequence. */
  clear(): void {
    this.disturbances.failures[0] = 0;
    this.disturbances.scheduled[0] = 0;
  }

  /** Moves to the stratum that follows a failure of `sourceClass`. */
  addFailure(sourceClass: number): void {
    if (this.timed.isForced(sourceClass)) this.disturbances.addFailure(0, sourceClass);
    else if (this.timed.isScheduled(sourceClass)) this.disturbances.scheduled[0] = 1;
  }

  /** Returns the relevance that most of a class has while nothing has failed. */
  usualLevelOf(sourceClass: number): number {
    const shares = this.shares[sourceClass];
    return shares === undefined ? REMOTE : shares.indexOf(Math.max(...shares));
  }

  /**
   * Returns the step in which a failure of one class, at `rate`, happens during `seconds` of the current
   * stratum. `rivals` is the number of groups that share the branches of its `level`.
   */
  stepOf(sourceClass: number, level: number, seconds: number, rate: number, rivals = 1): SequenceStep {
    const failures = seconds * rate;
    if (!this.timed.isForced(sourceClass))
      return { cell: NONE, failures, exposure: 0, mayBeBackground: false };
    const { rate: ofClass, sectorRate } = this.timed.forcible[sourceClass];
    const hazardRatio = this.timed.hazardRatioOf(sourceClass);
    const share = Math.min(
      1,
      Math.max(this.shares[sourceClass][level], (rivals * rate) / (hazardRatio * sectorRate)),
    );
    const cell = cellIndex({ level, stratum: this.disturbances.stratumOf(0), sourceClass }, this.strata);
    const mayBeBackground =
      level === REMOTE && sectorRate * this.horizon >= FREQUENT_FAILURES_PER_REPLICATION;
    return {
      cell,
      failures,
      exposure: failures / (share * hazardRatio * ofClass),
      mayBeBackground,
      hazardRatio,
    };
  }
}
