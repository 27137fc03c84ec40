/**
 * Decides when importance sampling creates the next branch, and what fails in it. A branch is a copy of the
 * simulation in which an extra failure is injected. The method is splitting with stratified systematic
 * sampling. Each class (group of similar failures) has its own schedule and random numbers. Its branches
 * therefore do not depend on what else can fail, and variants are compared under the same failures (common
 * random numbers).
 *
 * A failure on demand, such as a generator that fails to start, has no timer. Each demand instead counts as a
 * span of time: the class's mean time between failures multiplied by the odds of failing. A branch splits off
 * at a demand that did not fail by chance, and also represents the demands that did.
 *
 * Branches of the same class and stratum (category of system state) start with the same weight (likelihood
 * ratio). They split off at the rate: natural failure rate * parent's weight / branch's weight. If such a
 * failure occurs by chance, the parent follows it with weight 0, because the branches already represent it.
 * If branches would be much rarer than chance failures, none are created for the class, and its chance
 * failures count as usual.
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
 * Importance sampling copies the simulation and injects a failure into the copy. This limits the copy's
 * statistical weight, as a multiple of the original's. Failures whose copies would reach the limit are
 * frequent enough to occur naturally, and are not injected. The limit exceeds 1 because injected failures are
 * spread more evenly over time than natural ones.
 */
const MAX_WEIGHT_RATIO = 2;

/**
 * Keeps routine failures from hiding rare ones when importance sampling categorizes the system state by its
 * ongoing failures. An ongoing failure is ignored if its kind is this many times more frequent than the
 * rarest kind that is also ongoing.
 */
const BACKGROUND_RATE_RATIO = 10;

/**
 * A branch is a copy of the simulation in which an extra failure is injected, and it can have sub-branches.
 * Its length is not known in advance, so the rate of sub-branches for a class of failures halves each time
 * their expected number grows by this much. Halving on the actual number would happen at a random time, and
 * no sub-branch would represent the period right after that time.
 */
const BRANCHES_PER_HALVING = 8;

/**
 * Limits how many branches start each time something can fail on demand, such as a generator start. A branch
 * is a copy of the simulation in which that failure is injected. A limit is needed because their number grows
 * with the importance-sampling weight of the simulation being copied, which is not known in advance.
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
   * The importance-sampling weight (likelihood ratio) of the branch, a copy of the simulation with an
   * injected failure. It assumes that this failure's current hazard rate equals its mean rate.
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
   * Slows the nesting of branches (copies of the simulation with an injected failure). For each class of
   * similar failures, it holds the expected number of further branches before their rate is halved. It is
   * Infinity in the main simulation, where the rate is never halved.
   */
  private readonly untilHalved: Float64Array;
  /**
   * For each group of similar failures, a factor (1, 1/2, 1/4, ...) that reduces how often importance
   * sampling copies the simulation to inject such a failure. It multiplies the planned rate.
   */
  private readonly frequencyScales: Float64Array;
  /**
   * For each class of similar failures (such as host crashes), the starting value of the low-discrepancy
   * sequence that chooses which of them importance sampling injects.
   */
  private readonly memberOffsets: Float64Array;
  /**
   * For each group of like failure sources, the starting value of the quasi-random sequence that picks repair
   * times for the failures that importance sampling injects.
   */
  private readonly repairOffsets: Float64Array;
  /**
   * Converts demands, such as attempts to start a generator, into time at risk of failure. For each group of
   * similar failures, it holds the seconds that one demand counts as, or 0 if those failures can occur at any
   * time.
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
   * The importance-sampling weight (likelihood ratio) of the history being simulated, in effect from the
   * simulation time `since`.
   */
  private readonly weight: Float64Array;
  /**
   * The time at risk, in seconds: the time during which failures could occur, multiplied by the sample path's
   * importance-sampling weight. Indexed by stratum (category of system state, such as healthy or in
   * maintenance) and then by class of failure.
   */
  readonly exposure: Float64Array;
  /**
   * The number of overlapping failures, which helps decide how often importance sampling injects further
   * ones. A failure is not counted if its kind is much more frequent than the rarest ongoing failure.
   */
  private readonly failures: Int32Array;
  /**
   * The kind of the first failure counted on the current sample path, such as a crash of one of several
   * similar hosts, as an index into `sources.classes`.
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
   * Starts scheduling the times at which importance sampling copies the simulation of a new replication to
   * inject a failure. Seed `this.sequence` first, because it supplies the quasi-random numbers that set those
   * times.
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
   * The time in seconds at which the current sample path's importance-sampling weight became 0, or Infinity
   * while it is positive. Importance sampling injects failures into copies of the simulation. If such a
   * failure also occurs by chance, the weight becomes 0, so that the failure is not counted twice.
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
   * Queues the next branch, a copy of the simulation in which importance sampling injects a failure. One is
   * due each time the expected number of failures grows by the number that one branch represents. The timer
   * also fires when a group of similar failures has used up its quota of branches. That group's branching
   * rate is then halved instead.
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
   * Called when something that can fail on demand did not, as when a generator starts successfully. `source`
   * identifies that possible failure. Importance sampling may now make branches, copies of the simulation in
   * which it does fail, before any other event runs. `secondsPerDemand` converts the demand into an
   * equivalent time at risk.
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
   * Starts a branch, a copy of the simulation in which an extra failure is injected. `sourceClass` is the
   * group of similar failure sources that the failure comes from, and `weight` is the branch's
   * importance-sampling weight. First seed `sequence`, the quasi-random numbers that time further injected
   * failures.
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
   * Updates the count of overlapping failures with a new one of the kind `sourceClass`. The count helps
   * decide how often importance sampling injects further failures. A kind that is much more frequent than the
   * rarest ongoing failure is ignored, because it is routine and says little about what may follow.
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
   * Stops injecting extra failures into copies of the simulation (branches). The estimates count naturally
   * occurring failures instead from now on. Call this again after each branch ends, because rolling back the
   * branch restores the timer for the next injection.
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
   * Returns whether importance sampling currently accounts for the failures in `sourceClass`, a group of
   * similar failures, by injecting them into copies of the simulation. If not, the failures that occur
   * naturally are counted. `weight` is the likelihood ratio of the current sample path.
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
   * Returns how often, per simulated second, importance sampling copies the simulation to inject a failure
   * from the group of similar failures `sourceClass`. The rate applies to a sample path with a weight
   * (likelihood ratio) of 1.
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
   * Updates the clock that decides when importance sampling injects an extra failure into a copy of the
   * simulation. The time since the last update is added to the time at risk of failure, and the countdowns to
   * the next injection advance.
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
