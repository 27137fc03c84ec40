/**
 * Adaptive importance sampling: learns how often to inject each type of failure into a copy of the
 * simulation. It runs rounds of a few pilot replications, and each round uses the rates learned from all
 * earlier ones. It stops once more tuning cannot repay its cost in the main run. Effort is counted in
 * events, so the result depends only on the model and the seed.
 */

import type { Model } from "../../../model/model.ts";
import { sum, sumBy } from "../../../statistics/sum.ts";
import {
  type BranchPlan,
  initialBranchPlan,
  relativeEventCost,
  STATE_COPY_COST_IN_EVENTS,
  scaleBranchPlan,
  withLeastFrequencies,
} from "../branching/branch-plan.ts";
import { type FailureClass, forcibleFailureClasses } from "../branching/sources/source-classes.ts";
import { type FailureSequence, failureSequencesOf } from "../evidence/failure-sequences.ts";
import type { PilotEntry } from "../evidence/pilot-entries.ts";
import { frequenciesToCoverSequences } from "../evidence/sequence-coverage.ts";
import {
  allowanceForSearch,
  NEGLIGIBLE_PLACEMENT_SHARE,
  type UnluckyPlacements,
} from "../evidence/unlucky-placements.ts";
import { diskDestroyingClassFlags, exploresNewStratum } from "./exploration.ts";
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
import { BranchPlanForecaster } from "./plan-forecast.ts";
import { planFromPilotStatistics, type SafeguardBudgetShares } from "./plan-from-pilot.ts";
import { hasTolerances, isCoarse, type PlanPurpose } from "./purpose.ts";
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
 * - "opening": tries every class of first failures.
 * - "refinement": uses the rates learned so far, and reaches one more simultaneous failure.
 * - "exploration": is added before the last refinement, to reach a stratum that the plan needs.
 * - "extension": is added after it, with more branches, if the estimates are still too uncertain.
 */
export type PilotRoundKind = "opening" | "refinement" | "exploration" | "extension";

export interface PilotRound {
  readonly kind: PilotRoundKind;
  readonly replications: number;
  readonly plan: BranchPlan;
}

type ScheduledRound = Omit<PilotRound, "plan">;

export interface PilotOptions {
  /** The default is "search", which needs every service to the same relative precision. */
  readonly purpose?: PlanPurpose;
  /** The plan of a similar model. The pilot starts from it, and skips the early rounds. */
  readonly prior?: BranchPlan;
  /** The indexes of the services for which the plan is tuned. The default is all services. */
  readonly focus?: readonly number[];
}

/** What the rounds so far have shown. */
interface Findings {
  readonly pooled: PilotStatistics;
  readonly forecast: BranchPlanForecaster;
  readonly isLarge: boolean;
  /** The full budget for the branches of a replication, in events. */
  readonly full: number;
  /** The `leastFrequencies` of the cells that have been reached. */
  readonly least: Float64Array;
  readonly planWith: (events: number, safeguards: SafeguardBudgetShares) => BranchPlan;
  /** The plan with which the pilot would end now. */
  readonly final: BranchPlan;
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
  private readonly purpose: PlanPurpose;
  private readonly hasPrior: boolean;
  private explorationsLeft = DEEP_EXPLORATION_ROUNDS.rounds;
  private extensionsLeft = EXTRA_PILOT_ROUND_SETTINGS.rounds;
  /** The number of events that each replication may spend on branches in the most recently planned round. */
  private roundEvents = 0;
  /** The rounds that are planned and have not run yet. */
  private scheduled: readonly ScheduledRound[];
  /** The plan of the next round. After the last round, it is the final plan, which has the full budget. */
  plan: BranchPlan;
  /** The plan for the replications with unlucky placements, which is the undivided one of the first round. */
  readonly placementPlan: BranchPlan;
  /**
   * The failure sequences. The caller may set them before the first `add`, if another thread has found them.
   */
  sequences: readonly FailureSequence[] | undefined;
  private roundsDone = 0;

  constructor(model: Model, { purpose = "search", prior, focus }: PilotOptions = {}) {
    this.focus = focus;
    this.purpose = purpose;
    this.model = model;
    this.sources = forcibleFailureClasses(model);
    this.statistics = emptyPilotStatisticsFor(model, this.sources.length);
    this.degraded = new Float64Array(model.services.length);
    this.outageSquares = new Float64Array(model.services.length);
    this.hasPrior = prior !== undefined;
    this.plan = prior ?? initialBranchPlan(this.sources, model);
    this.destructive = diskDestroyingClassFlags(model, this.sources);
    this.similar = similarServiceGroups(model);
    const [opening, ...later] = PILOT_ROUND_REPLICATIONS[this.statistics.isDeep ? "deep" : "usual"];
    const isDivided = !this.hasPrior && !this.statistics.isDeep && hasSlowBranches(model);
    const replications = isDivided ? DIVIDED_FIRST_ROUND.replications : opening;
    this.scheduled = this.hasPrior
      ? refinements(later.slice(-1))
      : [{ kind: "opening", replications }, ...refinements(later)];
    this.placementPlan = this.plan;
    if (isDivided) this.plan = scaleBranchPlan(this.plan, 1 / replications);
  }

  /** Returns the round to simulate next, or undefined if the pilot is over. Pass its results to `add`. */
  nextRound(): PilotRound | undefined {
    return this.scheduled.length > 0 ? { ...this.scheduled[0], plan: this.plan } : undefined;
  }

  /** The replications of the next round, and of those that are planned after it. */
  get replicationsLeft(): number {
    return sumBy(this.scheduled, ({ replications }) => replications);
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
    const finest = pooled.replications * finestToleranceOf(this.model, pooled, this.degraded, this.purpose);
    const margins = this.marginsOf(pooled).map((margin) => Math.max(margin, finest));
    return frequenciesToCoverSequences(
      this.sequences ?? failureSequencesOf(this.model),
      pooled,
      margins,
      this.focus,
    );
  }

  /** The harm of the unlucky placements, which widens the intervals of a run below `leastReplications`. */
  get placementEntries(): PilotEntry[] {
    const { services } = this.model;
    return this.harmfulPlacements().map((sample) => {
      const { service, probability } = sample;
      const { downtime, outages } = this.harmOf(sample);
      const allowance = allowanceForSearch(sample);
      return {
        kind: "unlucky-placement",
        service: services[service].name,
        measure: "downtime",
        failures: probability,
        plannedSamples: probability,
        seconds: allowance * downtime,
        outages: allowance * outages,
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

  /** Adds the statistics of each replication of a round, and plans the next round or ends the pilot. */
  add(round: readonly PilotStatistics[]): void {
    for (const pilot of round) addPilotStatistics(this.statistics, pilot);
    this.scheduled = this.scheduled.slice(1);
    this.roundsDone++;
    const findings = this.findings();
    if (this.roundsDone === 1) this.sizeLaterRounds(findings);
    if (this.keepsScheduledRound(findings)) this.planScheduledRound(findings);
    else this.extendOrFinish(findings);
  }

  private findings(): Findings {
    const { model, sources, destructive } = this;
    const pooled = this.pooled();
    const forecast = this.forecastFrom(pooled);
    const full = fullBranchBudget(model, forecast.observedEvents);
    const margins = this.marginsOf(pooled);
    const tolerance = finestToleranceOf(model, pooled, this.degraded, this.purpose);
    // The cost of a frequency is unknown until its cell has been reached.
    const least = this.leastFrequencies.map((frequency, cell) => (pooled.exposure[cell] > 0 ? frequency : 0));
    const planWith = (events: number, safeguards: SafeguardBudgetShares): BranchPlan =>
      withLeastFrequencies(
        planFromPilotStatistics(sources, pooled, events, safeguards, destructive, margins, tolerance),
        least,
      );
    const isLarge = forecast.nominalEvents * relativeEventCost(model) > LARGE_MODEL_EVENTS;
    const final = planWith(full, FINAL_SAFEGUARD_BUDGET_SHARES);
    return { pooled, forecast, isLarge, full, least, planWith, final };
  }

  /** Sizes the rounds after the first, which has shown the cost of a replication. */
  private sizeLaterRounds({ pooled, forecast, isLarge, full }: Findings): void {
    const wanted = Math.max(forecast.observedEvents, this.firstEvents());
    this.roundEvents = pooled.isDeep ? full : Math.min(full, wanted);
    if (!pooled.isDeep && !this.hasPrior) this.scheduled = refinements(roundSizesOf(isLarge).slice(1));
  }

  private keepsScheduledRound(findings: Findings): boolean {
    if (this.scheduled.length === 0) return false;
    const { pooled, least, isLarge } = findings;
    // In a large model, an exploration takes the place of the last refinement, which has the same size.
    const isReplaced =
      isLarge &&
      !pooled.isDeep &&
      this.roundsDone >= PILOT_ROUND_REPLICATIONS.large.length &&
      !exploresNewStratum(pooled, least);
    if (isReplaced) return false;
    const [{ replications }] = this.scheduled;
    return (
      !this.isLastRoundOptional(pooled, least) || this.canRepay(findings, replications, this.roundEvents)
    );
  }

  private planScheduledRound({ pooled, least, planWith }: Findings): void {
    this.plan = planWith(this.roundEvents, EARLY_SAFEGUARD_BUDGET_SHARES);
    if (this.scheduled.length === 1) this.addExploration(pooled, least);
  }

  private extendOrFinish(findings: Findings): void {
    const { forecast, isLarge, full, planWith, final } = findings;
    // An extension of a sweep's pilot gets no more branches than the final plan may have.
    const most = isCoarse(this.purpose) ? SWEEP_BRANCH_BUDGET_SHARE * full : full;
    const events = Math.min(most, EXTRA_PILOT_ROUND_SETTINGS.growth * this.roundEvents);
    const replications = roundSizesOf(isLarge)[2];
    const isExtended =
      this.canRepay(findings, replications, events) &&
      this.isWorthExtending(forecast, scaleBranchPlan(final, forecast.scaleOf(final)), {
        replications,
        events,
      });
    if (!isExtended) {
      this.scheduled = [];
      this.plan = final;
      return;
    }
    this.extensionsLeft--;
    this.roundEvents = events;
    this.scheduled = [{ kind: "extension", replications }];
    this.plan = planWith(events, LATE_SAFEGUARD_BUDGET_SHARES);
  }

  /**
   * Returns whether a round could save the run its cost. A search uses its plan for many designs, so it can.
   */
  private canRepay({ forecast, final, least }: Findings, replications: number, events: number): boolean {
    const cost = replications * (forecast.nominalEvents + events);
    return !hasTolerances(this.purpose) || cost < forecast.possibleSaving(final, least);
  }

  private forecastFrom(pooled: PilotStatistics, isWary = true): BranchPlanForecaster {
    return new BranchPlanForecaster(this.model, pooled, this.marginsOf(pooled), this.purpose, isWary);
  }

  private marginsOf(pooled: PilotStatistics): number[] {
    return pilotMarginsOf(this.model, pooled, this.degraded, this.purpose);
  }

  /**
   * Returns the branch budget per replication, in events, for the pilot rounds after the first.
   * `BRANCHES_AFTER_FIRST_ROUND` gives the number of branches:
   * budget = number of branches * mean cost of a branch in the first round
   */
  private firstEvents(): number {
    const { branches, events, nominalEvents } = this.statistics;
    const count = sum(branches);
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
      this.scheduled.length === 1 &&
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
    const { replications } = DEEP_EXPLORATION_ROUNDS;
    this.scheduled = [{ kind: "exploration", replications }, ...this.scheduled];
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

  /** Returns the unlucky placements that add noticeably to their service's downtime. */
  private harmfulPlacements(): UnluckySample[] {
    return this.unlucky.filter((sample) => {
      const usual = this.statistics.totals[sample.service] / this.statistics.replications;
      return sample.probability * this.harmOf(sample).downtime > NEGLIGIBLE_PLACEMENT_SHARE * usual;
    });
  }

  /** Returns what one of the unlucky placements adds to a replication. */
  private harmOf({ service, statistics, cautious }: UnluckySample): Record<"downtime" | "outages", number> {
    const { means } = this;
    const addedTo = (statistic: number): number =>
      Math.max(0, statistics.totals[statistic] / statistics.replications - means[statistic]);
    return cautious ?? { downtime: addedTo(service), outages: addedTo(this.model.services.length + service) };
  }
}

function roundSizesOf(isLarge: boolean): readonly number[] {
  return PILOT_ROUND_REPLICATIONS[isLarge ? "large" : "usual"];
}

function refinements(sizes: readonly number[]): ScheduledRound[] {
  return sizes.map((replications) => ({ kind: "refinement", replications }));
}

/** Returns the events that `BRANCH_EVENT_BUDGET` allows for the branches of one replication. */
export function fullBranchBudget(model: Model, observedEvents: number): number {
  const { least, perNominalEvent } = BRANCH_EVENT_BUDGET;
  return Math.max(least / relativeEventCost(model), perNominalEvent * observedEvents);
}

export function hasSlowBranches(model: Model): boolean {
  return model.instances.length >= DIVIDED_FIRST_ROUND.instances;
}
