/**
 * Counts the demands of sources that fail on demand, such as a generator that may not start. They advance a
 * branch clock with each success instead of with time. If a start fails with probability p, each success adds
 * p / (1 - p) expected natural failures.
 */
import type { CellTally } from "./cell-tally.ts";
import type { BranchCountdowns } from "./countdowns.ts";
import type { ForcingRule } from "./forcing-rule.ts";
import type { ForcedFailureInjector } from "./sources/sources.ts";

/**
 * The maximum number of branches per demand, such as one start of a generator. Without this limit, a parent
 * path with a large weight could start a very large number of branches.
 */
const ON_DEMAND_FAILURE_BRANCHES_MAX = 4;

/** Queues a branch in which `source` fails, and takes that branch from the countdown of `stream`. */
export type QueueBranch = (stream: number, level: number, source: number, frequency: number) => void;

export class DemandCounter {
  /** For each class, the seconds at risk that one demand adds. It is 0 if the class fails with time. */
  private readonly secondsPerDemand: Float64Array;
  private readonly rule: ForcingRule;
  private readonly countdowns: BranchCountdowns;
  private readonly tally: CellTally;
  private readonly queueBranch: QueueBranch;

  constructor(
    classes: ForcedFailureInjector["classes"],
    rule: ForcingRule,
    countdowns: BranchCountdowns,
    tally: CellTally,
    queueBranch: QueueBranch,
  ) {
    this.secondsPerDemand = Float64Array.from(classes, ({ odds = 0, rate }) => odds / rate);
    this.rule = rule;
    this.countdowns = countdowns;
    this.tally = tally;
    this.queueBranch = queueBranch;
  }

  failsOnDemand(sourceClass: number): boolean {
    return this.secondsPerDemand[sourceClass] > 0;
  }

  /** Counts one demand that `source` has met on a path with `weight`, and queues any due branches. */
  count(stream: number, sourceClass: number, source: number, weight: number): void {
    const { countdowns, rule } = this;
    const level = rule.levelOf(source);
    const time = weight * this.secondsPerDemand[sourceClass];
    this.tally.addTime(rule.cellOf(stream, level), time, 1);
    const frequency = Math.min(rule.forcedFrequency(stream, level), ON_DEMAND_FAILURE_BRANCHES_MAX / time);
    if (frequency === 0) return;
    countdowns.advance(stream, time * frequency);
    while (countdowns.isDue(stream)) this.queueBranch(stream, level, source, frequency);
    countdowns.rescaleIfDue(stream);
  }
}
