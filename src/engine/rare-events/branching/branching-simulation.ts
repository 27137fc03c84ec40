/**
 * Rare-event simulation by splitting and importance sampling with forced failures. A branch is a copy of the
 * current state in which one failure is forced, and it runs until everything has recovered. Each branch is
 * weighted by its likelihood ratio, so rare failures are sampled often while estimates stay unbiased. See
 * docs/methods/rare-events.md.
 */

import type { Distribution } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import type { ColumnBatch } from "../../../tables/table.ts";
import { createIsSettled } from "../../mechanisms/all.ts";
import { warmUpSeedOf } from "../../mechanisms/warm-up.ts";
import { STATISTICS_PER_SERVICE } from "../../observers/availability.ts";
import { Simulation, type SimulationExtension, type SimulationOptions } from "../../simulation.ts";
import { emptyPilotStatisticsFor, type PilotStatistics } from "../planning/pilot-statistics.ts";
import { BranchScheduler, type BranchStart } from "./branch-clocks.ts";
import { type BranchPath, type BranchPoint, enterBranch, seedOfBranch } from "./branch-path.ts";
import { type BranchPlan, initialBranchPlan, STATE_COPY_COST_IN_EVENTS } from "./branch-plan.ts";
import { EventBudget } from "./event-budget.ts";
import { type ResidualDegradation, ResidualDegradationChecker } from "./look-ahead.ts";
import { LowDiscrepancySequence } from "./low-discrepancy-sequence.ts";
import { MissingCopyTracker } from "./missing-copies.ts";
import { RelevanceTracker } from "./relevance/tracker.ts";
import { ScheduledOutageTracker } from "./scheduled-outages.ts";
import { SectorTracker } from "./sectors/sector-tracker.ts";
import { sectorsOf } from "./sectors/sectors.ts";
import { ForcedFailureInjector } from "./sources/sources.ts";
import { UnforcedDrawCounter } from "./sources/unforced-draws.ts";
import { aimVictims } from "./sources/victim-aim.ts";

/** A natural failure in a branch is a fluke if a branch of that length expects fewer than this many. */
const FLUKE_CHANCE_MAX = 0.1;

export class BranchingSimulation {
  /** Called when a branch starts, with the forced failures that lead to it. */
  onBranch: ((points: readonly BranchPoint[]) => void) | undefined;
  private readonly model: Model;
  private readonly simulation: Simulation;
  private readonly sources: ForcedFailureInjector;
  private readonly sectorNames: readonly string[];
  private readonly sequence: LowDiscrepancySequence;
  private readonly clocks: BranchScheduler;
  private readonly scheduled: ScheduledOutageTracker;
  private readonly draws: UnforcedDrawCounter;
  /**
   * The importance sampling plan of the current replication. It sets how often the simulation is copied to
   * inject each kind of failure.
   */
  private plan: BranchPlan;
  /**
   * Checks which services stay degraded after each branch. It is set only during a probe whose
   * `PilotProbeSettings` has `looksAhead` set.
   */
  private lookAhead: ResidualDegradationChecker | undefined;
  private budget!: EventBudget;
  private seed = "";
  private replication = 0;
  private branches = 0;
  private events = 0;
  private nominalEvents = 0;
  private statistics: PilotStatistics;
  /**
   * Where each active branch split off from its parent, outermost first. A branch is a copy of the simulation
   * in which importance sampling injects an extra failure, and it can have branches of its own.
   */
  private readonly branchPoints: BranchPoint[] = [];
  /**
   * The number of the branch (a copy of the simulation with an injected failure) that `findBranchPath` is
   * searching for, or NONE outside a search.
   */
  private wantedBranch = NONE;
  /**
   * The result of `findBranchPath`: the sequence of injected failures that reproduces branch number
   * `wantedBranch`. A branch is a copy of the simulation in which an extra failure is injected. The result is
   * set when that branch ends.
   */
  private wantedPath: BranchPath | undefined;
  /**
   * Running sums of squares that `recordBranch` uses to estimate variance, indexed as `[depth][statistic]`.
   * Depth 0 is the nominal path, depth 1 is a copy of it with an injected failure, and so on. When a copy
   * finishes, the amount that it added to a statistic, such as downtime, is squared and added to its parent's
   * entry.
   */
  private readonly squares: Float64Array[] = [];
  /**
   * The replication's running totals when each unfinished branch began. A branch is a copy of the simulation
   * in which an extra failure is injected, and branches can nest. Indexed by nesting depth and then by
   * statistic.
   */
  private readonly before: Float64Array[] = [];

  /** Without `isAimed`, random victims are drawn naturally in branches too. */
  constructor(model: Model, options: SimulationOptions = {}, isAimed = true) {
    this.model = model;
    const sectors = sectorsOf(model);
    this.sectorNames = sectors.names;
    const parts: {
      sources?: ForcedFailureInjector;
      sequence?: LowDiscrepancySequence;
      clocks?: BranchScheduler;
      scheduled?: ScheduledOutageTracker;
    } = {};
    const extension: SimulationOptions["extension"] = (
      context,
      mechanisms,
      incidents,
    ): SimulationExtension => {
      const sources = new ForcedFailureInjector(context, mechanisms, incidents);
      const sequence = new LowDiscrepancySequence(sources.branchStreams);
      const relevance = new RelevanceTracker(context, mechanisms);
      if (isAimed) aimVictims(context, mechanisms, relevance);
      const clocks = new BranchScheduler(
        context,
        sources,
        sequence,
        createIsSettled(mechanisms),
        new MissingCopyTracker(mechanisms.data),
        relevance,
      );
      const causeOf = (incident: number): number => incidents.causeOf(incident);
      const scheduled = new ScheduledOutageTracker(context, causeOf, (sectors, change) =>
        clocks.countScheduled(sectors, change),
      );
      Object.assign(parts, { sources, sequence, clocks, scheduled });
      return {
        listeners: [
          ...(sectors.count > 1 ? [new SectorTracker(context, sectors)] : []),
          relevance,
          clocks.episodes,
          clocks,
          scheduled,
          { warmUpEnded: () => this.beginObservedTime() },
        ],
        isStopped: () => clocks.isDue || clocks.isBranchOver,
        afterEvent: () => clocks.followState(),
      };
    };
    this.simulation = new Simulation(model, { ...options, extension });
    this.sources = parts.sources as ForcedFailureInjector;
    this.sequence = parts.sequence as LowDiscrepancySequence;
    this.clocks = parts.clocks as BranchScheduler;
    this.scheduled = parts.scheduled as ScheduledOutageTracker;
    this.draws = new UnforcedDrawCounter(this.simulation.context, this.sources.classOf);
    this.plan = initialBranchPlan(this.sources.classes, model);
    this.statistics = emptyPilotStatisticsFor(model, this.sources.classes.length);
  }

  /**
   * Simulates one replication and its branches, which are copies of the simulation in which an extra failure
   * is injected for importance sampling. `plan` sets how often branches start; by default the rates are
   * derived from the model. Returns the total number of events simulated.
   */
  run(seed: string, replication: number, plan?: BranchPlan): number {
    this.plan = plan ?? initialBranchPlan(this.sources.classes, this.model);
    this.seed = seed;
    this.replication = replication;
    this.branches = 0;
    this.events = 0;
    this.nominalEvents = 0;
    this.budget = new EventBudget(-this.model.start.warmUp, this.model.horizon);
    this.squares[0] = new Float64Array(this.statistics.totals.length);
    this.draws.begin(this.plan.probe);
    this.simulation.begin(seed, replication);
    this.sequence.begin(this.model.start.warmUp > 0 ? warmUpSeedOf(seed) : seed, replication, []);
    this.clocks.begin(this.plan);
    this.scheduled.begin();
    const { probe } = this.plan;
    this.lookAhead = probe?.looksAhead
      ? new ResidualDegradationChecker(this.simulation, this.clocks)
      : undefined;
    const nominalEvents = this.addProbedFailure() + this.follow(0, probe?.until);
    this.clocks.settleAll();
    this.recordSamples();
    this.simulation.end(this.events);
    this.statistics.replications++;
    this.statistics.nominalEvents += nominalEvents;
    this.statistics.balancingMoves += this.simulation.mechanisms.rebalancing.moveCount;
    this.statistics.events += this.events;
    this.addExposure();
    this.simulation.runningTotals().forEach((value, statistic) => {
      if (this.steersSampling(statistic)) this.statistics.totals[statistic] += value;
      this.statistics.branchSquares[statistic] += this.squares[0][statistic];
    });
    if (this.draws.hasAny) this.statistics.hasUnforcedDraws = true;
    if (probe !== undefined)
      this.statistics.probed = {
        totals: this.simulation.runningTotals().slice(),
        failed: [...this.clocks.failedClasses],
        leftDegraded: this.lookAhead?.leftDegraded ?? new Float64Array(0),
        draws: this.draws.tallies,
      };
    return this.events;
  }

  /**
   * Simulates a replication again as far as needed to find one of its branches (copies of the simulation with
   * an injected failure). Returns the injected failures that lead to the branch numbered `branch`, or
   * undefined if there is no such branch.
   */
  findBranchPath(
    branch: number,
    seed: string,
    replication: number,
    plan: BranchPlan,
  ): BranchPath | undefined {
    this.wantedBranch = branch;
    this.run(seed, replication, plan);
    const path = this.wantedPath;
    this.wantedBranch = NONE;
    this.wantedPath = undefined;
    return path;
  }

  /**
   * Replaces the exponential `lifetimes` of the failure processes for later replications. The branching rates
   * stay the same, so each branch's weight is scaled by the ratio of the new hazard rate to the original one.
   */
  reweight(lifetimes: readonly Distribution[]): void {
    this.simulation.reweight(lifetimes);
  }

  /** Returns and clears the table rows of all replications since the previous call. */
  take(): ColumnBatch[] {
    return this.simulation.take();
  }

  /**
   * Returns the statistics that are used to tune importance sampling, and resets them. They cover all
   * replications since the previous call.
   */
  takePilotStatistics(): PilotStatistics {
    const statistics = this.statistics;
    this.statistics = emptyPilotStatisticsFor(this.model, this.sources.classes.length);
    return statistics;
  }

  /** The classes of similar failures that importance sampling can inject. */
  get classes(): ForcedFailureInjector["classes"] {
    return this.sources.classes;
  }

  /** Gives the nominal path the branches that it has without a warm-up, which keeps designs paired. */
  private beginObservedTime(): void {
    if (this.simulation.context.path.branch !== NONE) return;
    this.clocks.settleAll();
    this.addExposure();
    this.sequence.begin(this.seed, this.replication, []);
    this.clocks.beginObservedTime();
  }

  private addExposure(): void {
    const { exposure, atRisk } = this.statistics;
    for (let cell = 0; cell < exposure.length; cell++) {
      exposure[cell] += this.clocks.tally.exposure[cell];
      atRisk[cell] += this.clocks.tally.atRisk[cell];
    }
  }

  private recordSamples(): void {
    const { atRisk, samples } = this.clocks.tally;
    const { classes } = this.sources;
    for (let cell = 0; cell < atRisk.length; cell++)
      if (atRisk[cell] > 0)
        this.simulation.recordSamples(
          cell,
          samples[cell],
          atRisk[cell] * classes[cell % classes.length].rate,
        );
  }

  /**
   * If `plan.probe` specifies a failure, simulates up to the time of that failure and triggers it. Returns
   * the number of events simulated, excluding those in branches.
   */
  private addProbedFailure(): number {
    if (this.plan.probe?.failure === undefined) return 0;
    const { source, time } = this.plan.probe.failure;
    const events = this.follow(0, time);
    if (this.sources.classOf[source] < 0) this.simulation.intervene(() => this.sources.failUnforced(source));
    else if (this.sources.hazardRatio(source) > 0)
      this.simulation.intervene(() => {
        this.clocks.sourceFailing(source);
        this.sources.fail(source, Number.NaN);
      });
    return events;
  }

  /**
   * Simulates the current path and its branches until the path ends or the time reaches `until`. Returns the
   * number of events, excluding those in the branches.
   */
  private follow(depth: number, until = this.model.horizon): number {
    let events = 0;
    while (this.wantedPath === undefined) {
      if (this.budget.isSpent(this.cost, this.nominalEvents)) this.clocks.stopBranching();
      const { expiries } = this.clocks;
      const more = this.simulation.advance(until);
      events += more;
      this.events += more;
      if (depth === 0) {
        // The clocks belong to the branches, which would otherwise raise their own budget.
        events -= this.clocks.expiries - expiries;
        this.nominalEvents = events;
      }
      const due = this.clocks.takeDue();
      if (due.length === 0) break;
      for (const start of due) this.branchOff(depth, start);
      const { now } = this.simulation.context.engine.queue;
      if (depth === 0 && this.budget.adaptPace(this.cost, this.nominalEvents, now))
        this.clocks.setPace(this.budget.pace);
    }
    return events;
  }

  /**
   * Returns whether the pilot tunes the branching rates for `statistic`. Degraded time is included only for a
   * service whose SLO limits it, because even a tiny amount would otherwise divert branches from estimating
   * downtime.
   */
  private steersSampling(statistic: number): boolean {
    const { services } = this.model;
    const service = statistic - (STATISTICS_PER_SERVICE - 1) * services.length;
    return service < 0 || service >= services.length || services[service].degraded !== undefined;
  }

  /** The cost of this replication so far, in events. */
  private get cost(): number {
    return this.events + STATE_COPY_COST_IN_EVENTS * this.branches;
  }

  private branchOff(depth: number, start: BranchStart): void {
    const weight = start.weight * this.sources.hazardRatio(start.source);
    if (weight === 0) return;
    if (depth === 0) {
      this.lookAhead?.leaveNominalPath();
      this.budget.beginTree(this.cost);
    }
    let leftover: ResidualDegradation | undefined;
    this.simulation.withRollback(() => {
      this.branch(depth + 1, start, weight);
      leftover = this.lookAhead?.checkBranch(start.sectors);
    });
    if (leftover !== undefined) this.lookAhead?.checkParent(leftover);
    this.clocks.clearPending();
    if (depth > 0) return;
    this.budget.endTree(this.cost, this.nominalEvents);
    // The rollback has restored the nominal path's own timers, so it can branch again.
    this.clocks.rule.isBudgetSpent = this.budget.isExhausted;
  }

  private branch(depth: number, start: BranchStart, weight: number): void {
    const { stream, count, source, repair } = start;
    const { context } = this.simulation;
    const { queue } = context.engine;
    const counted = this.simulation.runningTotals();
    this.before[depth] ??= new Float64Array(counted.length);
    this.squares[depth] ??= new Float64Array(counted.length);
    this.before[depth].set(counted);
    this.squares[depth].fill(0);
    const sectors = start.sectors.map((sector) => this.sectorNames[sector]);
    const branch = this.branches++;
    const branchPoint = {
      time: queue.now,
      branch,
      className: stream.name,
      count,
      source,
      repair,
      sectors,
      ...(Number(this.plan.lasting?.length) > 0 && { mayLast: true }),
    };
    this.branchPoints.push(branchPoint);
    this.onBranch?.(this.branchPoints);
    enterBranch(context, this.branchPoints, this.seed, this.replication);
    this.sequence.begin(seedOfBranch(this.seed, this.branchPoints), this.replication, this.branchPoints);
    this.clocks.beginBranch(start, weight * this.sources.drawRepair(source, repair));
    this.sources.fail(source);
    queue.incident = NONE;
    this.clocks.followRelevance();
    const events = this.follow(depth);
    this.clocks.settleAll();
    this.simulation.censorAtHorizon();
    if (branchPoint.branch === this.wantedBranch) this.wantedPath = this.currentBranchPath();
    this.branchPoints.pop();
    this.recordBranch(depth, start, weight, events, queue.now - branchPoint.time);
  }

  private currentBranchPath(): BranchPath {
    return { number: this.wantedBranch, branchPoints: [...this.branchPoints], end: this.clocks.countedUntil };
  }

  /**
   * Records the cost and result of a finished branch (a copy of the simulation with an injected failure), for
   * tuning the injection rates. The tuning needs the mean squared impact of one failure on each statistic,
   * such as a service's downtime. This branch's estimate of it is:
   * (x^2 - sum of y^2) / weight^2
   * - x is what the branch added to the statistic, including the branches copied from it.
   * - Each y is what one of those copies added. Subtracting y^2 removes their sampling noise.
   * - `weight` is the branch's likelihood ratio, by which x and y were already multiplied.
   */
  private recordBranch(
    depth: number,
    { cell, share }: BranchStart,
    weight: number,
    events: number,
    seconds: number,
  ): void {
    // If an unlikely second failure came by chance, the remedy is to force that failure. Charging its harm to
    // this cell would draw branches away from it.
    const isFluke = this.clocks.rarestUnforcedLoss * seconds < FLUKE_CHANCE_MAX;
    const scale = isFluke ? 0 : share / weight;
    this.clocks.tally.samples[cell]++;
    this.statistics.branches[cell]++;
    this.statistics.branchEvents[cell] += events;
    this.statistics.branchSeconds[cell] += seconds;
    const totals = this.simulation.runningTotals();
    const before = this.before[depth];
    for (let statistic = 0; statistic < totals.length; statistic++) {
      const added = totals[statistic] - before[statistic];
      if (added === 0) continue;
      const squares = this.statistics.squares[statistic];
      const square = (added * added - this.squares[depth][statistic]) * scale * scale;
      squares.set(cell, (squares.get(cell) ?? 0) + square);
      this.squares[depth - 1][statistic] += added * added;
    }
  }
}
