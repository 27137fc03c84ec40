/**
 * Schedules the forced failures of importance sampling with splitting, by stratified systematic sampling. It
 * decides when the next branch splits off the current sample path, and which source fails in it. Each class
 * of failure sources has a separate schedule and random numbers, so its branches do not depend on what else
 * can fail, and variants are compared under the same failures (common random numbers).
 *
 * A failure on demand has no timer. Each demand instead represents the class's mean time between failures
 * multiplied by the odds of failing. A branch splits off at a demand that did not fail naturally, and also
 * represents the demands that did.
 *
 * Branches of the same class and stratum start with the same weight (likelihood ratio). They split off at the
 * natural failure rate multiplied by the ratio of the path's weight to theirs. If such a failure occurs
 * naturally, the path follows it with weight 0, because the branches already represent it. If branches would
 * be much rarer than natural failures, the class is not forced and its natural failures count as usual.
 */
import { NONE } from "../../kernel/none.ts";
import type { Context } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import { type BranchPlan, firstPlan, frequencyOf } from "./branch-plan.ts";
import { Episode, type IsSettled } from "./episode.ts";
import { DIMENSIONS, type LowDiscrepancySequence, weylElement } from "./low-discrepancy-sequence.ts";
import type { Sources } from "./sources.ts";
import { IN_MAINTENANCE, stratumAfter, stratumCount, UNDISTURBED } from "./strata.ts";

/**
 * The limit on the weight of an importance-sampling branch, as a multiple of the weight of the path that it
 * splits off from. A class of failures whose branches would reach the limit is frequent enough to occur
 * naturally, and is not forced. The limit exceeds 1 because forced failures are spread more evenly over time
 * than natural ones.
 */
const MAX_WEIGHT_RATIO = 2;

/**
 * A failure is ignored when choosing the sampling stratum (the category of system state) if failures of its
 * class are this many times more frequent than those of the rarest class that has an ongoing failure.
 */
const BACKGROUND_RATE_RATIO = 10;

/**
 * Within an importance-sampling branch, each class of failures splits off sub-branches at a planned
 * frequency. That frequency halves each time the expected number of sub-branches grows by this much, because
 * the plan cannot know how long the branch will last. Halving on the actual number would happen at a random
 * time, and no sub-branch would represent the period right after that time.
 */
const BRANCHES_PER_HALVING = 8;

/**
 * The maximum number of importance-sampling branches that split off at one opportunity to fail on demand,
 * such as a generator start. Their number grows with the weight of the sample path that they split off, and
 * that weight is not known when the branching is planned.
 */
const MAX_BRANCHES_PER_DEMAND = 4;

/** The forced failure with which an importance-sampling branch starts. */
export interface BranchStart {
  /** The index of the class of the failure source that is forced to fail. */
  readonly sourceClass: number;
  /**
   * The number of importance-sampling branches that have already split off this branch's parent sample path
   * to force a failure of the same class.
   */
  readonly count: number;
  /**
   * The sampling stratum (category of system state, such as healthy or in maintenance) of the parent path
   * when the branch splits off.
   */
  readonly stratum: number;
  /**
   * The importance-sampling weight (likelihood ratio) of the branch, assuming that the failure source's
   * current hazard rate equals its mean rate.
   */
  readonly weight: number;
  /** The number of the failure source that is forced to fail. */
  readonly source: number;
  /** A uniform variate in [0, 1) that determines the repair time of the forced failure. */
  readonly repair: number;
}

export class BranchClock extends Listener {
  readonly episode: Episode;
  private readonly context: Context;
  private readonly sources: Sources;
  private readonly timer: number;
  private readonly sequence: LowDiscrepancySequence;
  /**
   * For each class of failure sources, a countdown to its next importance-sampling branch. It starts at no
   * more than 1 and falls at the class's branching rate (`rates`). The branch splits off when it reaches 0.
   */
  private readonly untilNext: Float64Array;
  /**
   * For each class of failure sources, the current rate at which importance-sampling branches split off, per
   * second.
   */
  private readonly rates: Float64Array;
  /**
   * For each class of failure sources (things that fail alike), the number of importance-sampling branches so
   * far that split off the current sample path to force a failure of that class.
   */
  private readonly counts: Int32Array;
  /**
   * For each class of failure sources, how many more importance-sampling branches are expected to split off
   * before the rate of splitting is halved. Outside a branch, the rate is never halved and this is Infinity.
   */
  private readonly untilHalved: Float64Array;
  /**
   * For each class of similar failure sources, the factor (1, 1/2, 1/4, ...) that currently scales the
   * planned rate at which importance-sampling branches split off to force such a failure.
   */
  private readonly frequencyScales: Float64Array;
  /**
   * For each class of failure sources, the starting value of the low-discrepancy sequence that chooses which
   * source of the class is forced to fail.
   */
  private readonly memberOffsets: Float64Array;
  /**
   * For each class of failure sources, the starting value of the low-discrepancy sequence that chooses the
   * repair time of a forced failure.
   */
  private readonly repairOffsets: Float64Array;
  /**
   * For each class of failure sources that fail on demand (such as generators that may not start), the number
   * of seconds of exposure to failure that one demand counts as. It is 0 for classes that can fail at any
   * time.
   */
  private readonly secondsPerDemand: Float64Array;
  /**
   * The class of the failure source that the next scheduled importance-sampling branch will force to fail.
   */
  private readonly nextClass: Int32Array;
  /**
   * The simulation time up to which `exposure`, the time at risk of failures, has been accumulated, in
   * seconds.
   */
  private readonly since: Float64Array;
  private readonly stratum: Int32Array;
  /** The importance-sampling weight of the current sample path during the period that began at `since`. */
  private readonly weight: Float64Array;
  /**
   * The time at risk, in seconds: the time during which failures could occur, multiplied by the sample path's
   * importance-sampling weight. Indexed by stratum (category of system state, such as healthy or in
   * maintenance) and then by class of failure.
   */
  readonly exposure: Float64Array;
  /**
   * The number of failures on the current sample path that determine its stratum (the category by which
   * importance sampling sets branching frequencies). A failure is not counted if its kind is much more
   * frequent than the rarest ongoing failure.
   */
  private readonly failures: Int32Array;
  /**
   * The class of failure sources, such as the crashes of similar hosts, of the first failure counted in
   * `failures`.
   */
  private readonly firstClass: Int32Array;
  /**
   * The time at which the current sample path's importance-sampling weight became 0, in seconds, or Infinity
   * while the weight is positive.
   */
  private readonly zeroWeightFrom: Float64Array;
  /** The number of hosts that are being drained or maintained. */
  private readonly hostsInMaintenance: Int32Array;
  private plan: BranchPlan;
  /**
   * The importance-sampling branches that must split off now. The simulation loop pauses while this list is
   * not empty.
   */
  private due: BranchStart[] = [];
  /**
   * Whether the system has fully recovered in the current importance-sampling branch, which ends the branch
   * and stops the simulation loop.
   */
  isBranchOver = false;
  /**
   * Whether the replication has used up its budget of simulation events, so that no more importance-sampling
   * branches split off.
   */
  isBudgetSpent = false;

  constructor(context: Context, sources: Sources, sequence: LowDiscrepancySequence, isSettled: IsSettled) {
    super();
    this.context = context;
    this.sequence = sequence;
    this.sources = sources;
    this.plan = firstPlan(sources.classes, context.model.horizon);
    const { engine } = context;
    this.episode = new Episode(context, isSettled, () => this.endEpisode());
    context.path.weightChanged = () => this.reschedule();
    this.timer = engine.timers.block(1, () => this.onTimer());
    const { classes } = sources;
    this.untilNext = engine.arrays.float64(classes.length);
    this.rates = engine.arrays.float64(classes.length);
    this.counts = engine.arrays.int32(classes.length);
    this.untilHalved = engine.arrays.float64(classes.length);
    this.frequencyScales = engine.arrays.float64(classes.length);
    this.memberOffsets = engine.arrays.float64(classes.length);
    this.repairOffsets = engine.arrays.float64(classes.length);
    this.nextClass = engine.arrays.int32(1);
    this.since = engine.arrays.float64(1);
    this.stratum = engine.arrays.int32(1);
    this.weight = engine.arrays.float64(1);
    this.secondsPerDemand = Float64Array.from(classes, ({ odds = 0, rate }) => odds / rate);
    this.exposure = engine.counts.float64(stratumCount(classes.length) * classes.length);
    this.failures = engine.arrays.int32(1);
    this.firstClass = engine.arrays.int32(1);
    this.zeroWeightFrom = engine.arrays.float64(1).fill(Infinity);
    this.hostsInMaintenance = engine.arrays.int32(1);
  }

  /**
   * Starts scheduling importance-sampling branches for a new replication. The low-discrepancy sequence must
   * already be seeded.
   */
  begin(plan: BranchPlan): void {
    this.plan = plan;
    this.isBudgetSpent = false;
    this.clearPending();
    this.drawOffsets();
    this.reschedule();
  }

  /**
   * Draws the random starting points of systematic sampling for a new sample path. The importance-sampling
   * branches of each failure class are evenly spaced, and the first falls at a uniformly random position
   * within one spacing.
   */
  private drawOffsets(): void {
    for (let sourceClass = 0; sourceClass < this.untilNext.length; sourceClass++) {
      this.untilNext[sourceClass] = this.sequence.draw(sourceClass, DIMENSIONS.timing);
      this.memberOffsets[sourceClass] = this.sequence.draw(sourceClass, DIMENSIONS.member);
      this.repairOffsets[sourceClass] = this.sequence.draw(sourceClass, DIMENSIONS.repair);
    }
    this.counts.fill(0);
    this.untilHalved.fill(this.context.path.branch === NONE ? Infinity : BRANCHES_PER_HALVING);
    this.frequencyScales.fill(1);
  }

  /**
   * The time in seconds at which the current sample path's importance-sampling weight became 0, or Infinity
   * while the weight is positive. The weight becomes 0 at a random failure that the branches with forced
   * failures already account for, so that it is not counted twice.
   */
  get zeroWeightSince(): number {
    return this.zeroWeightFrom[0];
  }

  private currentStratum(): number {
    if (this.failures[0] > 0)
      return stratumAfter(this.failures[0], this.firstClass[0], this.sources.classes.length);
    return this.hostsInMaintenance[0] > 0 ? IN_MAINTENANCE : UNDISTURBED;
  }

  get isDue(): boolean {
    return this.due.length > 0;
  }

  /** Returns and clears the list of importance-sampling branches that must split off now. */
  takeDue(): readonly BranchStart[] {
    const due = this.due;
    this.due = [];
    return due;
  }

  /**
   * Handles the timer of importance sampling. Usually it queues the next branch, a side simulation with a
   * forced failure. If a class of failure sources has first reached its quota of expected branches, it halves
   * that class's branching frequency instead. A branch is due each time the expected number of failures grows
   * by the number that one branch represents.
   */
  private onTimer(): void {
    this.settle();
    const [sourceClass] = this.nextClass;
    if (this.untilHalved[sourceClass] < this.untilNext[sourceClass]) this.halve(sourceClass);
    else {
      const member = weylElement(
        this.memberOffsets[sourceClass],
        this.counts[sourceClass],
        DIMENSIONS.member,
      );
      this.untilNext[sourceClass] = 0;
      this.queueBranch(sourceClass, this.sources.memberAt(sourceClass, member), this.weightOf(sourceClass));
    }
    this.schedule();
  }

  private halve(sourceClass: number): void {
    this.frequencyScales[sourceClass] /= 2;
    this.untilHalved[sourceClass] = BRANCHES_PER_HALVING;
  }

  private queueBranch(sourceClass: number, source: number, weight: number): void {
    const [stratum] = this.stratum;
    const count = this.counts[sourceClass]++;
    const repair = weylElement(this.repairOffsets[sourceClass], count, DIMENSIONS.repair);
    this.untilNext[sourceClass]++;
    this.due.push({ sourceClass, count, stratum, weight, source, repair });
  }

  /**
   * Called when `source` could have failed on demand but did not, as when a generator starts successfully.
   * Importance-sampling branches in which it does fail split off immediately, before any other event; see
   * `secondsPerDemand`.
   */
  override sourceSpared(source: number): void {
    const sourceClass = this.sources.classOf[source];
    if (sourceClass < 0) return;
    const { weight } = this.context.path;
    const time = weight * this.secondsPerDemand[sourceClass];
    this.exposure[this.stratum[0] * this.untilNext.length + sourceClass] += time;
    if (!this.areForced(sourceClass, weight)) return;
    const frequency = Math.min(this.frequencyOf(sourceClass), MAX_BRANCHES_PER_DEMAND / time);
    this.untilNext[sourceClass] -= time * frequency;
    while (this.untilNext[sourceClass] <= 0)
      this.queueBranch(sourceClass, source, this.sources.classes[sourceClass].rate / frequency);
    this.untilHalved[sourceClass] -= time * frequency;
    if (this.untilHalved[sourceClass] <= 0) this.halve(sourceClass);
  }

  /**
   * Starts an importance-sampling branch with the given `weight`, in which a failure source of the class
   * `sourceClass` fails. The caller must first seed the low-discrepancy sequence (`sequence`) for this
   * branch.
   */
  beginBranch(sourceClass: number, weight: number): void {
    this.settle();
    this.drawOffsets();
    this.recordFailure(sourceClass, weight);
  }

  /**
   * Records that a failure source of `sourceClass` fails on the current sample path, and sets the path's
   * importance-sampling weight to `weight`.
   */
  private recordFailure(sourceClass: number, weight: number): void {
    this.settle();
    this.context.path.weight = weight;
    if (weight === 0)
      this.zeroWeightFrom[0] = Math.min(this.zeroWeightFrom[0], this.context.engine.queue.now);
    this.countFailure(sourceClass);
    this.episode.join();
    this.schedule();
  }

  /**
   * Counts a failure toward the sampling stratum (category of system state) of the current sample path. A
   * failure that is much more frequent than the rarest ongoing failure is ignored, because it is routine and
   * says little about what may follow.
   */
  private countFailure(sourceClass: number): void {
    const { classes } = this.sources;
    const first = this.failures[0] === 0 ? Infinity : classes[this.firstClass[0]].rate;
    const { rate } = classes[sourceClass];
    if (rate * BACKGROUND_RATE_RATIO < first) {
      this.firstClass[0] = sourceClass;
      this.failures[0] = 1;
    } else if (rate < first * BACKGROUND_RATE_RATIO) this.failures[0]++;
  }

  /**
   * Clears the pending importance-sampling branches and `isBranchOver`, because a rollback of the engine
   * state resets neither.
   */
  clearPending(): void {
    this.due = [];
    this.isBranchOver = false;
  }

  /**
   * Stops importance sampling from forcing failures, so that failures that occur at random count from now on.
   * Call this again whenever a branch ends and its parent path resumes, because the rollback restores the
   * parent's timer for the next forced failure.
   */
  stopBranching(): void {
    this.isBudgetSpent = true;
    this.reschedule();
  }

  override sourceFailing(source: number): void {
    const sourceClass = this.sources.classOf[source];
    if (sourceClass < 0) return;
    const { weight } = this.context.path;
    this.recordFailure(sourceClass, this.areForced(sourceClass, weight) ? 0 : weight);
  }

  /**
   * Returns whether failures of `sourceClass` are currently estimated by forcing them in importance-sampling
   * branches, rather than by counting those that occur naturally. `weight` is the importance-sampling weight
   * of the current sample path.
   */
  private areForced(sourceClass: number, weight: number): boolean {
    return !this.isBudgetSpent && this.weightOf(sourceClass) < MAX_WEIGHT_RATIO * weight;
  }

  /**
   * Returns the current weight (likelihood ratio) of an importance-sampling branch that forces a failure of
   * `sourceClass`.
   */
  private weightOf(sourceClass: number): number {
    return this.sources.classes[sourceClass].rate / this.frequencyOf(sourceClass);
  }

  /**
   * Returns the rate, per simulated second, at which importance-sampling branches split off to force a
   * failure of the class `sourceClass`. The rate applies to a sample path with a weight (likelihood ratio) of
   * 1.
   */
  private frequencyOf(sourceClass: number): number {
    return this.frequencyScales[sourceClass] * frequencyOf(this.plan, this.stratum[0], sourceClass);
  }

  override maintenanceBegan(): void {
    if (this.hostsInMaintenance[0]++ === 0) this.reschedule();
  }

  override maintenanceEnded(): void {
    if (--this.hostsInMaintenance[0] === 0) this.reschedule();
  }

  /**
   * Handles the moment when the system has fully recovered from all failures. An importance-sampling branch
   * ends here, whereas the main simulation run continues with its weight reset to 1.
   */
  private endEpisode(): void {
    const { path } = this.context;
    if (path.branch >= 0) {
      this.isBranchOver = true;
      return;
    }
    this.settle();
    path.weight = 1;
    this.zeroWeightFrom[0] = Infinity;
    this.failures[0] = 0;
    this.schedule();
  }

  /**
   * Brings two running totals of the current sample path up to the present: the time during which failures
   * could occur, and the expected number of importance-sampling branches.
   */
  settle(): void {
    const { now } = this.context.engine.queue;
    const elapsed = now - this.since[0];
    if (elapsed === 0) return;
    const first = this.stratum[0] * this.untilNext.length;
    for (let sourceClass = 0; sourceClass < this.untilNext.length; sourceClass++) {
      if (this.secondsPerDemand[sourceClass] > 0) continue;
      const expected = this.rates[sourceClass] * elapsed;
      this.untilNext[sourceClass] = Math.max(0, this.untilNext[sourceClass] - expected);
      this.untilHalved[sourceClass] = Math.max(0, this.untilHalved[sourceClass] - expected);
      this.exposure[first + sourceClass] += this.weight[0] * elapsed;
    }
    this.since[0] = now;
  }

  /**
   * Reschedules the next importance-sampling branch after the sample path's weight or sampling stratum may
   * have changed.
   */
  private reschedule(): void {
    this.settle();
    this.schedule();
  }

  private schedule(): void {
    const { engine, path } = this.context;
    const { queue } = engine;
    this.stratum[0] = this.currentStratum();
    this.weight[0] = path.weight;
    let soonest = Infinity;
    for (let sourceClass = 0; sourceClass < this.rates.length; sourceClass++) {
      const isClocked = this.secondsPerDemand[sourceClass] === 0 && this.areForced(sourceClass, path.weight);
      const rate = isClocked ? path.weight * this.frequencyOf(sourceClass) : 0;
      this.rates[sourceClass] = rate;
      const wait =
        rate > 0 ? Math.min(this.untilNext[sourceClass], this.untilHalved[sourceClass]) / rate : Infinity;
      if (wait < soonest) {
        soonest = wait;
        this.nextClass[0] = sourceClass;
      }
    }
    if (soonest < Infinity) queue.schedule(this.timer, queue.now + soonest);
    else queue.cancel(this.timer);
  }
}
