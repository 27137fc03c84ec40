/**
 * Decides when importance sampling starts the next branch, and what fails in it. A branch is a copy of the
 * simulation with an injected failure. The simulation that was copied is its parent. The method is splitting
 * with stratified systematic sampling.
 * Each class of similar failures, such as host crashes, has its own schedule and random numbers. Model
 * variants are therefore compared under the same failures (common random numbers).
 * A branch's results are multiplied by a weight (likelihood ratio). For example, 100 branches per natural
 * failure get a weight of 0.01 each. In general:
 * branching rate = natural failure rate * parent's weight / branch's weight
 * The parent can still have such a failure by chance. The branches already account for that case, so the
 * parent's results are ignored (weight 0) until the system recovers.
 * Some failures occur only on demand, such as a generator that does not start. Their schedule advances with
 * each successful start, not with time. If a start fails with probability p, each success adds p / (1 - p) to
 * the expected number of natural failures.
 */

import { NONE } from "../../kernel/none.ts";
import type { Context } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import { type BranchPlan, firstPlan, frequencyOf } from "./branch-plan.ts";
import { Episode, type IsSettled } from "./episode.ts";
import { DIMENSIONS, type LowDiscrepancySequence, weylElement } from "./low-discrepancy-sequence.ts";
import type { MissingCopies } from "./missing-copies.ts";
import type { Sources } from "./sources.ts";
import {
  IN_MAINTENANCE,
  type Strata,
  strataOf,
  stratumAfter,
  stratumAtLevel,
  stratumCount,
  UNDISTURBED,
} from "./strata.ts";

/**
 * Stops importance sampling from injecting failures that occur often enough by chance. Injection stops when
 * there would be this many natural failures, or more, per injected one. The limit is above 1 because injected
 * failures are evenly spaced in time, so they give less variance than the same number of natural ones.
 */
const MAX_WEIGHT_RATIO = 2;

/**
 * Keeps frequent failures from hiding rare ones. Importance sampling chooses its injection rates by how many
 * failures are in progress. That count leaves out a failure that is at least this many times as frequent as
 * an overlapping one. For example, a weekly host crash during a once-a-decade power outage leaves the count
 * at 1.
 */
const BACKGROUND_RATE_RATIO = 10;

/**
 * Limits how often a long branch is itself copied. A branch is a copy of the simulation with an injected
 * failure, and copies of a branch are its sub-branches. With a value of 8, the first 8 sub-branches start at
 * the full rate, the next 8 at half that rate, and so on. Each class of failure is counted separately. The
 * count is an expected value, because halving the rate right after an actual sub-branch would bias the
 * estimate.
 */
const BRANCHES_PER_HALVING = 8;

/**
 * The maximum number of branches per demand, such as one attempt to start a generator. A branch is a copy of
 * the simulation in which that attempt fails. The number of branches is proportional to the parent
 * simulation's statistical weight, so a parent with a high weight could otherwise start very many.
 */
const MAX_BRANCHES_PER_DEMAND = 4;

/**
 * Describes the failure that starts a branch: a copy of the simulation in which importance sampling injects
 * an extra failure.
 */
export interface BranchStart {
  /**
   * Which kind of failure is injected, as an index into the list of source classes (groups of similar failure
   * sources).
   */
  readonly sourceClass: number;
  /**
   * The position of this branch (a copy of the simulation with an injected failure) among its siblings: the
   * number of earlier branches that the same parent created for the same kind of failure.
   */
  readonly count: number;
  /**
   * The category of system state, such as healthy or in maintenance, at the moment when the simulation is
   * copied to inject an extra failure. Importance sampling is stratified by this category.
   */
  readonly stratum: number;
  /**
   * The factor (likelihood ratio) by which the results of the branch are multiplied. A branch is a copy of
   * the simulation with an injected failure. This value assumes that the failure occurs at its mean rate. If
   * the failure is currently twice as likely as on average, `branchOff` doubles the weight.
   */
  readonly weight: number;
  /**
   * Which failure importance sampling injects, as an index into the list of all failures that it can inject.
   */
  readonly source: number;
  /**
   * A uniform random number in [0, 1) that determines the repair time of the failure that importance sampling
   * injects.
   */
  readonly repair: number;
}

export class BranchClock extends Listener {
  readonly episode: Episode;
  private readonly context: Context;
  private readonly sources: Sources;
  private readonly strata: Strata;
  private readonly copies: MissingCopies;
  /**
   * The `copyLevel` of the services' data, in a one-element array. It is 0 unless a failure is in progress.
   */
  private readonly level: Int32Array;
  private readonly timer: number;
  private readonly sequence: LowDiscrepancySequence;
  /**
   * For each group of similar failures, a countdown until importance sampling next copies the simulation to
   * inject such a failure. It starts at no more than 1 and falls by the group's entry in `rates` per second.
   * The copy is made when it reaches 0.
   */
  private readonly untilNext: Float64Array;
  /**
   * For each class of similar failures, how many times per second the simulation is currently copied to
   * inject such a failure into the copy (importance sampling).
   */
  private readonly rates: Float64Array;
  /**
   * For each class of similar failures, how many copies of the current simulated timeline have been made so
   * far to inject such a failure (importance sampling).
   */
  private readonly counts: Int32Array;
  /**
   * For each class of similar failures, a countdown to the next halving of its injection rate, measured in
   * expected injections. Halving keeps a long branch (a copy of the simulation with an injected failure) from
   * starting too many copies of its own. It is Infinity in the main simulation, where the rate is never
   * halved.
   */
  private readonly untilHalved: Float64Array;
  /**
   * For each group of similar failures, a factor (1, 1/2, 1/4, ...) that reduces how often importance
   * sampling copies the simulation to inject such a failure. It multiplies the planned rate.
   */
  private readonly frequencyScales: Float64Array;
  /**
   * One random offset in [0, 1) per failure class, such as host crashes. It starts the quasi-random sequence
   * that picks the failing member of the class, such as which host crashes.
   */
  private readonly memberOffsets: Float64Array;
  /**
   * One random offset in [0, 1) per failure class, such as host crashes. It starts the quasi-random sequence
   * that picks the repair times of injected failures.
   */
  private readonly repairOffsets: Float64Array;
  /**
   * For each failure class, the seconds by which one demand advances the countdown to the next injected
   * failure. A demand is an attempt that can fail, such as starting a generator. Counting it as time lets
   * such failures use the same per-second injection rates as all others. It is 0 for classes that do not fail
   * on demand.
   */
  private readonly secondsPerDemand: Float64Array;
  /**
   * The index of the group of similar failures (such as host crashes in one cluster) from which importance
   * sampling will inject its next failure.
   */
  private readonly nextClass: Int32Array;
  /**
   * The simulation time up to which `exposure`, the time at risk of failures, has been accumulated, in
   * seconds.
   */
  private readonly since: Float64Array;
  private readonly stratum: Int32Array;
  /**
   * The simulation's importance-sampling weight (likelihood ratio) at the last update of this clock, in a
   * one-element array. `settle` applies it to the time that has passed since then.
   */
  private readonly weight: Float64Array;
  /**
   * The seconds simulated so far, each multiplied by the importance-sampling weight at the time. Multiplying
   * an entry by its class's failure rate gives the expected number of failures. The index is `stratum *
   * number of classes + class`. A stratum is a system state, such as healthy or in maintenance.
   */
  readonly exposure: Float64Array;
  /**
   * The number of overlapping failures, in a one-element array. It helps decide how often importance sampling
   * injects further ones. Routine failures that overlap a much rarer one are not counted (see
   * `BACKGROUND_RATE_RATIO`).
   */
  private readonly failures: Int32Array;
  /**
   * The class of the first of the overlapping failures counted in `failures`, as an index into
   * `sources.classes`. It is a one-element array so that it is saved and restored with the simulation state.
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
   * The branches (copies of the simulation, each with an extra injected failure) that must start now. The
   * simulation loop pauses while this list is not empty.
   */
  private due: BranchStart[] = [];
  /**
   * Whether the system has fully recovered in the current branch, a copy of the simulation in which
   * importance sampling injected an extra failure. If so, the simulation loop stops and the branch ends.
   */
  isBranchOver = false;
  /**
   * Whether the replication has used up its budget of simulation events. If so, importance sampling makes no
   * more copies of the simulation to inject failures into.
   */
  isBudgetSpent = false;

  constructor(
    context: Context,
    sources: Sources,
    sequence: LowDiscrepancySequence,
    isSettled: IsSettled,
    copies: MissingCopies,
  ) {
    super();
    this.context = context;
    this.sequence = sequence;
    this.copies = copies;
    this.sources = sources;
    this.plan = firstPlan(sources.classes, context.model);
    this.strata = strataOf(context.model, sources.classes.length);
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
    this.exposure = engine.counts.float64(stratumCount(this.strata) * classes.length);
    this.level = engine.arrays.int32(1);
    this.failures = engine.arrays.int32(1);
    this.firstClass = engine.arrays.int32(1);
    this.zeroWeightFrom = engine.arrays.float64(1).fill(Infinity);
    this.hostsInMaintenance = engine.arrays.int32(1);
  }

  /**
   * Starts the clock for a new replication, and schedules the first injected failure according to `plan`. The
   * caller must first seed `this.sequence`, which supplies the quasi-random injection times.
   */
  begin(plan: BranchPlan): void {
    this.plan = plan;
    this.isBudgetSpent = false;
    this.clearPending();
    this.drawOffsets();
    this.reschedule();
  }

  /**
   * Draws the random offsets of systematic sampling for a new sample path. For each group of similar
   * failures, importance sampling copies the simulation at evenly spaced points and injects a failure into
   * each copy. The first point falls at a uniformly random position within one spacing.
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
   * The time in seconds at which the running simulation's importance-sampling weight became 0, or Infinity
   * while it is positive. For example, if host crashes are being injected into copies of this simulation, any
   * natural host crash here sets the weight to 0. The copies already account for host crashes, so it would
   * otherwise be counted twice.
   */
  get zeroWeightSince(): number {
    return this.zeroWeightFrom[0];
  }

  /** Whether `followCopies` must be called after each event. */
  get followsCopies(): boolean {
    return this.strata.isDeep === true && this.copies.isWatching;
  }

  /** Changes the stratum if a copy of some data has been lost or regained during a failure. */
  followCopies(): void {
    const level = this.failures[0] > 0 ? this.copies.level() : 0;
    if (level === this.level[0]) return;
    this.level[0] = level;
    this.reschedule();
  }

  private currentStratum(): number {
    if (this.failures[0] > 0 && this.level[0] > 0)
      return stratumAtLevel(this.level[0], this.firstClass[0], this.strata);
    if (this.failures[0] > 0) return stratumAfter(this.failures[0], this.firstClass[0], this.strata);
    return this.hostsInMaintenance[0] > 0 ? IN_MAINTENANCE : UNDISTURBED;
  }

  get isDue(): boolean {
    return this.due.length > 0;
  }

  /**
   * Returns and clears the list of branches that are due to start now. A branch is a copy of the simulation
   * into which importance sampling injects an extra failure.
   */
  takeDue(): readonly BranchStart[] {
    const due = this.due;
    this.due = [];
    return due;
  }

  /**
   * Handles whichever of two countdowns has expired for a failure class. If it is `untilNext`, this queues a
   * branch, a copy of the simulation with an injected failure of that class. If it is `untilHalved`, this
   * halves the class's injection rate.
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
   * Called when an attempt that could have failed succeeds, such as starting a generator. `source` identifies
   * the failure that did not happen. This method may queue branches: copies of the simulation in which the
   * attempt fails instead. They run before the next event.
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
   * Restarts the clock for a new branch, a copy of the simulation with an injected failure. `sourceClass` is
   * the class of that failure, and `weight` is the branch's importance-sampling weight. The caller must seed
   * `this.sequence` for the branch before calling this.
   */
  beginBranch(sourceClass: number, weight: number): void {
    this.settle();
    this.drawOffsets();
    this.recordFailure(sourceClass, weight);
  }

  /**
   * Records a failure in the current simulated history, and sets that history's importance-sampling weight to
   * `weight`. `sourceClass` is the group of similar failures that it belongs to, such as host crashes in one
   * cluster.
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
   * Updates the number of overlapping failures, which importance sampling uses to choose its injection rates.
   * Only the rarest failures count, so that a weekly host crash does not change the rates chosen for a
   * once-a-decade power outage. The class of the new failure, `sourceClass`, is compared with that of the
   * first failure counted:
   * - Much rarer: the count restarts at 1.
   * - Much more frequent: the count is unchanged.
   * - About as frequent: the count grows by 1.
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
   * Discards the branches (copies of the simulation with an extra injected failure) that are waiting to
   * start, and resets `isBranchOver`. Rolling back the simulation state does neither.
   */
  clearPending(): void {
    this.due = [];
    this.isBranchOver = false;
  }

  /**
   * Stops starting new branches (copies of the simulation with an injected failure). From now on, the
   * estimates use natural failures instead. Branches already in progress still finish. Call this again after
   * each one, because returning to its parent restores the parent's injection timer.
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
   * Returns whether importance sampling currently injects failures of class `sourceClass` into copies of the
   * simulation. It does not if the replication has reached its limit on simulated events. Nor does it if
   * these failures occur often enough by chance: at least `MAX_WEIGHT_RATIO` times as often as they would be
   * injected. `weight` is the likelihood ratio of the running simulation, which scales the injection rate.
   */
  private areForced(sourceClass: number, weight: number): boolean {
    return !this.isBudgetSpent && this.weightOf(sourceClass) < MAX_WEIGHT_RATIO * weight;
  }

  /**
   * Returns the statistical weight of a branch, a copy of the simulation in which a failure of the kind
   * `sourceClass` is injected. The weight is the natural rate of such failures divided by the rate at which
   * they are currently injected.
   */
  private weightOf(sourceClass: number): number {
    return this.sources.classes[sourceClass].rate / this.frequencyOf(sourceClass);
  }

  /**
   * Returns the base rate, per simulated second, at which importance sampling injects failures of class
   * `sourceClass`. The actual rate is this value times the running simulation's weight (likelihood ratio).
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
   * Handles the moment when the system has fully recovered from all failures. A branch (a copy of the
   * simulation in which an extra failure was injected) ends here. The main simulation continues, with its
   * importance-sampling weight reset to 1.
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
   * Brings this clock up to the current simulation time. Each failure class has its own countdown to its next
   * injected failure, and this advances them. It also adds the elapsed time to `exposure`.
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
   * Reschedules the next failure that importance sampling injects. The injection rate depends on the
   * simulation's statistical weight and on the system state, so call this when either may have changed.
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
