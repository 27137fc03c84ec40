/**
 * Adaptive importance sampling: learns how often to inject each type of failure into a copy of the
 * simulation. It runs rounds of a few pilot replications, and each round uses the rates learned from all
 * earlier ones. It stops once more tuning cannot repay its cost in the main run. Effort is counted in
 * events, so the result depends only on the model and the seed.
 */

import type { Model } from "../../../model/model.ts";
import {
  type BranchPlan,
  initialBranchPlan,
  relativeEventCost,
  STATE_COPY_COST_IN_EVENTS,
  scaleBranchPlan,
  withLeastFrequencies,
} from "../branching/branch-plan.ts";
import { type FailureClass, forcibleFailureClasses } from "../branching/sources/source-classes.ts";
import type { LastingEffect } from "../evidence/lasting-effects.ts";
import { frequenciesToCoverSequences } from "../evidence/sequence-coverage.ts";
import {
  allowanceForSearch,
  NEGLIGIBLE_PLACEMENT_SHARE,
  type UnluckyPlacements,
} from "../evidence/unlucky-placements.ts";
import { branchFractionFrom } from "./branch-fraction.ts";
import { diskDestroyingClassFlags, exploresNewStratum } from "./exploration.ts";
import { MeasuredCells } from "./measured-cells.ts";
import { finestToleranceOf, pilotMarginsOf } from "./pilot-margins.ts";
import {
  addPilotStatistics,
  emptyPilotStatisticsFor,
  hasRareOutages,
  isFailureUsuallyInProgress,
  type PilotStatistics,
  PLAIN_VARIANCE_MAX,
  plainVarianceOf,
} from "./pilot-statistics.ts";
import { BranchPlanForecaster, type PlanPrecisionOptions } from "./plan-forecast.ts";
import { planFromPilotStatistics, type SafeguardBudgetShares } from "./plan-from-pilot.ts";
import { pilotFocusedOn, similarServiceGroups, withServiceGroupMeans } from "./similar-services.ts";

/**
 * The number of replications in each round of the pilot. Each round explores states with one more
 * simultaneous failure than the previous round. `deep` applies to models with deep strata, `large` to other
 * models that exceed `LARGE_MODEL_EVENTS`, and `usual` to the rest.
 */
const PILOT_ROUND_REPLICATIONS = { usual: [1, 2, 4], large: [1, 1, 2], deep: [2, 4, 12] } as const;
/**
 * With at least `instances`, a mass outage makes a branch slow. The branches of the first round are then
 * divided among `replications`, so that several workers can share them.
 */
const DIVIDED_FIRST_ROUND = { instances: 500, replications: 3 };
/** The fewest replications after which a pilot may end, which are those of its first two usual rounds. */
const PILOT_REPLICATIONS_MIN = 3;
/**
 * A model counts as large if its nominal path takes more CPU time than this many events take in a model with
 * few hosts.
 */
const LARGE_MODEL_EVENTS = 100_000;
/**
 * The number of branches per replication in each pilot round after the first. A round runs more branches if
 * this number would cost less than the nominal path.
 * branches = max(least, perClass * number of failure classes)
 */
const BRANCHES_AFTER_FIRST_ROUND = { least: 100, perClass: 15 };
/**
 * Configures the extra pilot rounds of a model that needs a long run:
 * - `growth`: the factor by which each round's branch budget exceeds the previous one.
 * - `rounds`: the maximum number of extra rounds.
 * - `share`: the maximum cost of the whole pilot, as a fraction of a default-precision run.
 * - `events`: the maximum cost of the whole pilot, in events of a small model.
 */
const EXTRA_PILOT_ROUND_SETTINGS = { growth: 3, rounds: 3, share: 0.2, events: 4_000_000 };
/**
 * The pilot needs no extra rounds once both of these limits are met:
 * - `variance`: the largest relative variance of the pilot's own estimates.
 * - `doubt`: the largest fraction by which the run's predicted cost may rise when the forecast allows for
 *   outages that the pilot may have missed.
 */
const PILOT_STOPPING_LIMITS = { variance: 0.05, doubt: 0.3 };
/**
 * Configures the extra pilot rounds that explore deep strata, each with `replications` replications. Each
 * round reaches one more simultaneous failure. They stop after `rounds` rounds, or once the plan would
 * explore no new stratum.
 */
const DEEP_EXPLORATION_ROUNDS = { replications: 2, rounds: 4 };
/**
 * The full event budget for the branches of a replication. It is the larger of `least` events and
 * `perNominalEvent` times the `observedEvents` of the nominal path. `least` applies to a small model, and is
 * scaled down where events cost more. Branches within a replication are evenly spaced. They therefore give
 * less variance than the same number of branches spread over several replications.
 */
const BRANCH_EVENT_BUDGET = { least: 50_000, perNominalEvent: 2 };
/**
 * The shares of the budget that guard against harmful failures that the pilot has missed (see
 * `SafeguardBudgetShares`). `EARLY_SAFEGUARD_BUDGET_SHARES` applies to the pilot's initial rounds,
 * `LATE_SAFEGUARD_BUDGET_SHARES` to the rounds that `EXTRA_PILOT_ROUND_SETTINGS` adds, and
 * `FINAL_SAFEGUARD_BUDGET_SHARES` to the final plan.
 */
const EARLY_SAFEGUARD_BUDGET_SHARES = { evenShare: 0.5, waryShare: 0.9 };
const LATE_SAFEGUARD_BUDGET_SHARES = { evenShare: 0.2, waryShare: 0.9 };
const FINAL_SAFEGUARD_BUDGET_SHARES = { evenShare: 0.1, waryShare: 0.3 };
/**
 * The settings of the variance round, an optional extra round of the pilot that measures how much
 * replications differ from one another. A rare event with lasting effects, such as two quorum members ending
 * up in one rack, is easily missed in a dozen replications. This round therefore runs more `replications`,
 * each injecting only a `fraction` of the planned failures. It is skipped in a large model, and if it would
 * cost more than `maxCost` regular replications.
 */
const VARIANCE_ROUND = { replications: 48, fraction: 1 / 32, maxCost: 6 };
/**
 * The expected number of replications with an unlucky placement that a run must reach before it may stop. A
 * shorter run might see no such placement and stop early on an unreliable sample variance.
 */
const UNLUCKY_PLACEMENTS_PER_RUN = 10;
/**
 * The largest fraction of the full branch budget (`BRANCH_EVENT_BUDGET`) that one design of a sweep may use
 * for its own plan, or for an extra round of its pilot.
 */
export const SWEEP_BRANCH_BUDGET_SHARE = 0.4;

/** A set of rare placements, with the summed statistics of the pilot replications that had them. */
interface UnluckySample extends UnluckyPlacements {
  readonly statistics: PilotStatistics;
}

/**
 * The importance-sampling settings already tuned for a similar model, used as a starting point. `plan` says
 * how often to inject each kind of failure. `branchFraction` is the multiplier on the effort spent simulating
 * those failures: 1 for full effort, 1/2 for half, and so on.
 */
export interface PriorPilot {
  readonly plan: BranchPlan;
  readonly branchFraction: number;
}

export class PilotPlanner {
  private readonly model: Model;
  private readonly sources: readonly FailureClass[];
  private readonly destructive: readonly boolean[];
  private readonly similar: readonly number[][];
  private readonly statistics: PilotStatistics;
  /** The degraded seconds of each service so far. The caller adds those of a round before it calls `add`. */
  readonly degraded: Float64Array;
  /** The same for the weighted squares of the durations of each service's outages. */
  readonly outageSquares: Float64Array;
  private readonly unlucky: UnluckySample[] = [];
  private readonly focus: readonly number[] | undefined;
  private readonly goal: PlanPrecisionOptions;
  private readonly hasPrior: boolean;
  private explorationsLeft = DEEP_EXPLORATION_ROUNDS.rounds;
  private extensionsLeft = EXTRA_PILOT_ROUND_SETTINGS.rounds;
  /** The number of events that each replication may spend on branches in the most recently planned round. */
  private roundEvents = 0;
  /**
   * A multiplier (1, 1/2, 1/4, ...) on the number of events spent simulating injected failures. It is below 1
   * if running more replications is a better use of the time.
   */
  branchFraction: number;
  /** The number of replications in each planned round that has not run yet. */
  roundsLeft: readonly number[];
  /** Whether the next round only measures the variance between replications, with hardly any branches. */
  isVarianceRound = false;
  /**
   * The plan for the next pilot round. After the last round, it is the final plan, whose budget is
   * `branchFraction` times the full budget.
   */
  plan: BranchPlan;
  /** The plan for the replications with unlucky placements, which is the undivided one of the first round. */
  readonly placementPlan: BranchPlan;
  private roundsDone = 0;

  /**
   * Creates a planner that uses rounds of pilot replications to tune how often importance sampling injects
   * failures into `model`. Given `prior`, the tuning result for a similar model, it starts from that result
   * and skips the early rounds. With `focus`, the plan serves only those services.
   */
  constructor(model: Model, prior?: PriorPilot, focus?: readonly number[], goal: PlanPrecisionOptions = {}) {
    this.focus = focus;
    this.goal = goal;
    this.model = model;
    this.sources = forcibleFailureClasses(model);
    this.statistics = emptyPilotStatisticsFor(model, this.sources.length);
    this.degraded = new Float64Array(model.services.length);
    this.outageSquares = new Float64Array(model.services.length);
    this.hasPrior = prior !== undefined;
    this.branchFraction = prior?.branchFraction ?? 1;
    this.plan = prior?.plan ?? initialBranchPlan(this.sources, model);
    this.destructive = diskDestroyingClassFlags(model, this.sources);
    this.similar = similarServiceGroups(model);
    const rounds: readonly number[] = this.statistics.isDeep
      ? PILOT_ROUND_REPLICATIONS.deep
      : PILOT_ROUND_REPLICATIONS.usual;
    this.roundsLeft = this.hasPrior ? rounds.slice(-1) : rounds;
    this.placementPlan = this.plan;
    if (this.hasPrior || this.statistics.isDeep || !hasSlowBranches(model)) return;
    this.roundsLeft = rounds.with(0, DIVIDED_FIRST_ROUND.replications);
    this.plan = scaleBranchPlan(this.plan, 1 / DIVIDED_FIRST_ROUND.replications);
  }

  /** A forecast of the variance and cost of plans, based on the pilot rounds so far. */
  get forecast(): BranchPlanForecaster {
    return this.forecastFrom(this.pooled());
  }

  /** The mean of each statistic per replication, in the order of `PilotStatistics.totals`. */
  get means(): Float64Array {
    return this.statistics.totals.map((total) => total / this.statistics.replications);
  }

  /** The frequencies below which a plan would neglect a likely way to break a redundant group. */
  get leastFrequencies(): Float64Array {
    const pooled = this.pooled();
    // A bound that is far below every service's tolerance is minor, even if it exceeds a floor.
    const finest = pooled.replications * finestToleranceOf(this.model, pooled, this.degraded, this.goal);
    const margins = this.marginsOf(pooled).map((margin) => Math.max(margin, finest));
    return frequenciesToCoverSequences(this.model, pooled, margins, this.focus);
  }

  /** The harm of the unlucky placements, which widens the intervals of a run below `leastReplications`. */
  get placementEffects(): LastingEffect[] {
    const { services } = this.model;
    return this.harmfulPlacements().map((sample) => {
      const { service, probability } = sample;
      const { downtime, outages } = this.harmOf(sample);
      const allowance = allowanceForSearch(sample);
      return {
        service: services[service].name,
        measure: "downtime",
        isInSector: false,
        failures: probability,
        harmfulShare: 1,
        seconds: allowance * downtime,
        outages: allowance * outages,
        isPlacement: true,
      };
    });
  }

  get isMostlyBroken(): boolean {
    return isFailureUsuallyInProgress(this.statistics, this.model.horizon);
  }

  /**
   * For each service, the number of replications that a run needs to sample its harmful unlucky placements
   * often enough, or 0 if it has none.
   */
  get leastReplications(): number[] {
    const needs = this.model.services.map(() => 0);
    for (const { service, probability } of this.harmfulPlacements())
      needs[service] = Math.ceil(UNLUCKY_PLACEMENTS_PER_RUN / probability);
    return needs;
  }

  /**
   * Records the statistics of `replications`, which were simulated with the unlucky `placements`. Call this
   * before the first `add`.
   */
  addUnlucky(placements: UnluckyPlacements, replications: readonly PilotStatistics[]): void {
    const statistics = emptyPilotStatisticsFor(this.model, this.sources.length);
    for (const replication of replications) addPilotStatistics(statistics, replication);
    this.unlucky.push({ ...placements, statistics });
  }

  /**
   * Updates the plan of how often importance sampling injects each kind of failure, after a round of pilot
   * replications. `round` holds the statistics of each of those replications.
   */
  add(round: readonly PilotStatistics[]): void {
    const isFirst = this.statistics.replications === 0;
    for (const pilot of round) addPilotStatistics(this.statistics, pilot);
    this.roundsLeft = this.roundsLeft.slice(1);
    this.roundsDone++;
    const pooled = this.pooled();
    const forecast = this.forecastFrom(pooled);
    const { nominalEvents } = forecast;
    const eventCost = relativeEventCost(this.model);
    const full = fullBranchBudget(this.model, forecast.observedEvents);
    const isLarge = nominalEvents * eventCost > LARGE_MODEL_EVENTS;
    const rounds = isLarge ? PILOT_ROUND_REPLICATIONS.large : PILOT_ROUND_REPLICATIONS.usual;
    if (isFirst) {
      this.roundEvents = pooled.isDeep
        ? full
        : Math.min(full, Math.max(forecast.observedEvents, this.firstEvents()));
      if (!pooled.isDeep && !this.hasPrior) this.roundsLeft = rounds.slice(1);
    }
    // The cost of a frequency is unknown until a cell has been reached, so each round goes one failure
    // deeper.
    const margins = this.marginsOf(pooled);
    const tolerance = finestToleranceOf(this.model, pooled, this.degraded, this.goal);
    const least = this.leastFrequencies.map((frequency, cell) => (pooled.exposure[cell] > 0 ? frequency : 0));
    const planWith = (events: number, safeguards: SafeguardBudgetShares): BranchPlan =>
      withLeastFrequencies(
        planFromPilotStatistics(
          this.sources,
          pooled,
          events,
          safeguards,
          this.destructive,
          margins,
          tolerance,
        ),
        least,
      );
    const final = planWith(this.branchFraction * full, FINAL_SAFEGUARD_BUDGET_SHARES);
    // A search has no tolerance that would limit the gain, and uses its plan for many designs.
    const canRepay = (replications: number, events: number): boolean =>
      !this.goal.hasFloors || replications * (nominalEvents + events) < forecast.possibleSaving(final, least);
    if (this.roundsLeft.length > 0) {
      // In a large model, a round of exploration takes the place of the last one, which has the same size.
      const isReplaced =
        isLarge && !pooled.isDeep && this.roundsDone >= rounds.length && !exploresNewStratum(pooled, least);
      const isWanted =
        !this.isLastRoundOptional(pooled, least) || canRepay(this.roundsLeft[0], this.roundEvents);
      if (isWanted && !isReplaced) {
        this.plan = planWith(this.roundEvents, EARLY_SAFEGUARD_BUDGET_SHARES);
        if (this.roundsLeft.length === 1) this.addExploration(pooled, least);
        return;
      }
      this.roundsLeft = [];
    }
    const needed = scaleBranchPlan(final, forecast.scaleOf(final));
    // An extra round of a sweep's pilot gets no more branches than the final plan may have.
    const most = this.goal.isCoarse ? SWEEP_BRANCH_BUDGET_SHARE * full : full;
    const extension = {
      replications: rounds[2],
      events: Math.min(most, EXTRA_PILOT_ROUND_SETTINGS.growth * this.roundEvents),
    };
    if (
      !this.isVarianceRound &&
      canRepay(extension.replications, extension.events) &&
      this.isWorthExtending(forecast, needed, extension)
    ) {
      this.extensionsLeft--;
      this.roundEvents = extension.events;
      this.roundsLeft = [extension.replications];
      this.plan = planWith(extension.events, LATE_SAFEGUARD_BUDGET_SHARES);
    } else if (
      !this.isVarianceRound &&
      !isLarge &&
      this.isWorthAVarianceRound(nominalEvents, forecast.branchEvents(needed))
    ) {
      this.isVarianceRound = true;
      this.roundsLeft = [VARIANCE_ROUND.replications];
      this.plan = scaleBranchPlan(needed, VARIANCE_ROUND.fraction);
    } else {
      if (!this.hasPrior)
        this.branchFraction = branchFractionFrom({
          measured: new MeasuredCells(this.sources, pooled),
          round,
          used: this.plan,
          final,
          branchEvents: full,
          nominalEvents,
          fromPlacement: this.placementVariances(),
        });
      this.isVarianceRound = false;
      this.plan =
        this.branchFraction === 1
          ? final
          : planWith(this.branchFraction * full, FINAL_SAFEGUARD_BUDGET_SHARES);
    }
  }

  private forecastFrom(pooled: PilotStatistics, isWary = true): BranchPlanForecaster {
    return new BranchPlanForecaster(this.model, pooled, this.marginsOf(pooled), this.goal, isWary);
  }

  private marginsOf(pooled: PilotStatistics): number[] {
    return pilotMarginsOf(this.model, pooled, this.degraded, this.goal);
  }

  /**
   * Returns the branch budget per replication, in events, for the pilot rounds after the first.
   * `BRANCHES_AFTER_FIRST_ROUND` gives the number of branches:
   * budget = number of branches * mean cost of a branch in the first round
   */
  private firstEvents(): number {
    const { branches, events, nominalEvents } = this.statistics;
    const count = branches.reduce((sum, inCell) => sum + inCell, 0);
    const each = (events - nominalEvents) / Math.max(1, count) + STATE_COPY_COST_IN_EVENTS;
    return (
      each *
      Math.max(BRANCHES_AFTER_FIRST_ROUND.least, BRANCHES_AFTER_FIRST_ROUND.perClass * this.sources.length)
    );
  }

  /**
   * Returns whether the next round is the last, and would only refine the plan. It is needed if it reaches a
   * new state, or if its variance could decide for plain Monte Carlo.
   */
  private isLastRoundOptional(pooled: PilotStatistics, least: Float64Array): boolean {
    const squares = this.outageSquares.map((sum) => sum / this.statistics.replications);
    return (
      this.roundsLeft.length === 1 &&
      plainVarianceOf(this.means, squares) > PLAIN_VARIANCE_MAX &&
      !pooled.isDeep &&
      this.roundsDone > 1 &&
      this.statistics.replications >= PILOT_REPLICATIONS_MIN &&
      !exploresNewStratum(pooled, least)
    );
  }

  /**
   * Adds an extra pilot round before the last one if the next would explore a new stratum. Unless the strata
   * are deep (`StrataLayout.isDeep`), only the `least` frequencies of the failure sequences count.
   */
  private addExploration(pooled: PilotStatistics, least: Float64Array): void {
    const frequencies = pooled.isDeep ? this.plan.frequencies : least;
    if (this.explorationsLeft === 0 || !exploresNewStratum(pooled, frequencies)) return;
    this.explorationsLeft--;
    this.roundsLeft = [DEEP_EXPLORATION_ROUNDS.replications, ...this.roundsLeft];
  }

  /**
   * Returns whether to run the extra pilot `round`. That requires the pilot's estimates to be still too
   * uncertain. The pilot's total cost must also stay small relative to the cost of a run that uses `plan` at
   * the default precision.
   */
  private isWorthExtending(
    forecast: BranchPlanForecaster,
    plan: BranchPlan,
    round: { readonly replications: number; readonly events: number },
  ): boolean {
    if (this.statistics.isDeep || this.extensionsLeft === 0) return false;
    // If a failure is in progress most of the time and no service has rare outages, the run uses plain Monte
    // Carlo and needs no more tuning.
    if (this.isMostlyBroken && !hasRareOutages(this.model, this.means)) return false;
    const run = forecast.runEvents(plan);
    const trusting = this.forecastFrom(this.pooled(), false);
    const trustingRun = trusting.runEvents(scaleBranchPlan(plan, trusting.scaleOf(plan)));
    if (
      trusting.pilotVariance <= PILOT_STOPPING_LIMITS.variance &&
      run <= (1 + PILOT_STOPPING_LIMITS.doubt) * trustingRun
    )
      return false;
    const pilot = this.statistics.events + round.replications * (forecast.nominalEvents + round.events);
    return (
      pilot <=
      Math.min(
        EXTRA_PILOT_ROUND_SETTINGS.share * run,
        EXTRA_PILOT_ROUND_SETTINGS.events / relativeEventCost(this.model),
      )
    );
  }

  /**
   * Returns the combined statistics of all rounds and of the unlucky placements. Each set of unlucky
   * placements is weighted by its probability. The statistics of similar services are averaged. If `focus` is
   * set, only the services in `focus` affect the result.
   */
  private pooled(): PilotStatistics {
    const pooled = emptyPilotStatisticsFor(this.model, this.sources.length);
    addPilotStatistics(pooled, this.statistics);
    for (const { probability, statistics } of this.unlucky) {
      if (statistics.replications === 0) continue;
      const weight = (probability * this.statistics.replications) / statistics.replications;
      addPilotStatistics(pooled, statistics, weight);
    }
    const similar = withServiceGroupMeans(this.similar, pooled);
    return this.focus === undefined ? similar : pilotFocusedOn(this.focus, similar);
  }

  /**
   * Returns the unlucky placements that add noticeably to their service's downtime, each with the relative
   * variance that it adds to a replication.
   */
  private harmfulPlacements(): (UnluckySample & { variance: number })[] {
    return this.unlucky.flatMap((sample) => {
      const { service, probability } = sample;
      const usual = this.statistics.totals[service] / this.statistics.replications;
      const added = probability * this.harmOf(sample).downtime;
      if (!(added > NEGLIGIBLE_PLACEMENT_SHARE * usual)) return [];
      const share = added / (usual + added);
      return [{ ...sample, variance: (share * share * (1 - probability)) / probability }];
    });
  }

  private placementVariances(): number[] {
    const variances: number[] = [];
    for (const { service, variance } of this.harmfulPlacements()) variances[service] = variance;
    return variances;
  }

  /** Returns what one of the unlucky placements adds to a replication. */
  private harmOf({ service, statistics, cautious }: UnluckySample): Record<"downtime" | "outages", number> {
    const { means } = this;
    const addedTo = (statistic: number): number =>
      Math.max(0, statistics.totals[statistic] / statistics.replications - means[statistic]);
    return cautious ?? { downtime: addedTo(service), outages: addedTo(this.model.services.length + service) };
  }

  private isWorthAVarianceRound(nominalEvents: number, events: number): boolean {
    const { replications, fraction, maxCost } = VARIANCE_ROUND;
    return (
      !this.hasPrior &&
      this.model.instances.length > 0 &&
      !this.isMostlyBroken &&
      replications * (nominalEvents + fraction * events) <= maxCost * (nominalEvents + events)
    );
  }
}

/** Returns the events that `BRANCH_EVENT_BUDGET` allows for the branches of one replication. */
export function fullBranchBudget(model: Model, observedEvents: number): number {
  const { least, perNominalEvent } = BRANCH_EVENT_BUDGET;
  return Math.max(least / relativeEventCost(model), perNominalEvent * observedEvents);
}

export function hasSlowBranches(model: Model): boolean {
  return model.instances.length >= DIVIDED_FIRST_ROUND.instances;
}
