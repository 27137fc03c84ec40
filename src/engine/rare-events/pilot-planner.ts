/**
 * Adaptive importance sampling: learns how often to inject each type of failure into a copy of the
 * simulation. It runs rounds of a few pilot replications, and each round uses the rates learned from all
 * earlier ones. Round sizes are fixed, so the result depends only on the model and the seed.
 */

import type { Model } from "../../model/model.ts";
import { momentsOf, variance } from "../../statistics/moments.ts";
import { STATISTICS_PER_SERVICE } from "../observers/availability.ts";
import {
  type BranchPlan,
  branchingVariances,
  firstPlan,
  nextPlan,
  overheadInEvents,
  relativeEventCost,
  scalePlan,
} from "./branch-plan.ts";
import { destructiveClasses, exploresNewStratum } from "./exploration.ts";
import {
  addPilotStatistics,
  isMostlyBroken,
  type PilotStatistics,
  pilotStatisticsFor,
} from "./pilot-statistics.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";
import { NEGLIGIBLE_SHARE, type UnluckyPlacements } from "./unlucky-placements.ts";

/**
 * The number of replications in each round of the pilot run, which tunes how often importance sampling
 * injects failures. The last round uses almost final rates, so it also serves to estimate how many
 * replications the real run needs.
 */
const ROUNDS: readonly number[] = [2, 4, 12];

/**
 * Configures the extra rounds of a model with deep strata. Each round reaches one more simultaneous failure,
 * so they continue, up to `rounds`, until the budget reaches no new stratum.
 */
const EXPLORATION = { replications: 2, rounds: 4 };

/**
 * The lower bound on a replication's budget for simulating injected failures, in events. The budget normally
 * equals the event count of the main simulation, which is too low for small models. Injections within one
 * replication are evenly spaced, so many in one replication give less variance than the same number spread
 * over several.
 */
const MIN_BRANCH_EVENTS = 50_000;

/**
 * The fraction of the importance-sampling effort, in simulated events, that the pilot run spreads evenly.
 * Each combination of a kind of failure and a system state (such as healthy or in maintenance) gets an equal
 * share.
 */
const PILOT_EVEN_SHARE = 0.5;
/**
 * The fraction of the importance-sampling effort that the final plan spreads evenly, whatever the pilot run
 * found. Each pair of failure class and system state, such as "host crashes during maintenance", gets an
 * equal share.
 */
const FINAL_EVEN_SHARE = 0.1;

/**
 * Configures an optional extra round of the pilot run, which tunes importance sampling. The round measures
 * how much replications differ from one another. A rare event with lasting effects, such as two quorum
 * members ending up in one rack, is easily missed in a dozen replications. This round therefore runs more
 * `replications`, each injecting only a `fraction` of the planned failures. It is skipped if it would cost
 * more than `maxCost` regular replications.
 */
const SURVEY = { replications: 48, fraction: 1 / 32, maxCost: 6 };

/**
 * The number of unlucky placements that a run must expect before it may stop. With fewer, it could stop
 * because it has seen none, and its sample variance would be unreliable.
 */
const UNLUCKY_PLACEMENTS_PER_RUN = 10;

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
  private readonly sources: readonly SourceClass[];
  private readonly destructive: readonly boolean[];
  private readonly statistics: PilotStatistics;
  private readonly unlucky: UnluckySample[] = [];
  private mayReduceBranches: boolean;
  private explorationsLeft = EXPLORATION.rounds;
  /**
   * A multiplier (1, 1/2, 1/4, ...) on the number of events spent simulating injected failures. It is below 1
   * if running more replications is a better use of the time.
   */
  branchFraction: number;
  /**
   * The number of replications in each remaining round of the pilot, the trial runs that tune importance
   * sampling.
   */
  roundsLeft: readonly number[];
  plan: BranchPlan;

  /**
   * Creates a planner that uses rounds of trial replications to tune how often importance sampling injects
   * failures into `model`. Given `prior`, the tuning result for a similar model, it starts from that result
   * and runs only the last round.
   */
  constructor(model: Model, prior?: PriorPilot) {
    this.model = model;
    this.sources = sourceClasses(model);
    this.statistics = pilotStatisticsFor(model, this.sources.length);
    this.mayReduceBranches = prior === undefined;
    this.branchFraction = prior?.branchFraction ?? 1;
    this.plan = prior?.plan ?? firstPlan(this.sources, model);
    this.destructive = destructiveClasses(model, this.sources);
    this.roundsLeft = prior === undefined ? ROUNDS : ROUNDS.slice(-1);
  }

  get isMostlyBroken(): boolean {
    return isMostlyBroken(this.statistics, this.model.horizon);
  }

  /** For each service, the replications that a run needs to sample the rare placements that matter, or 0. */
  get leastReplications(): number[] {
    const needs = this.model.services.map(() => 0);
    for (const { service, probability } of this.harmfulPlacements())
      needs[service] = Math.ceil(UNLUCKY_PLACEMENTS_PER_RUN / probability);
    return needs;
  }

  /** Records the statistics of the replications in `placements`. Call this before the first round. */
  addUnlucky(placements: UnluckyPlacements, replications: readonly PilotStatistics[]): void {
    const statistics = pilotStatisticsFor(this.model, this.sources.length);
    for (const replication of replications) addPilotStatistics(statistics, replication);
    this.unlucky.push({ ...placements, statistics });
  }

  /**
   * Updates the plan of how often importance sampling injects each kind of failure, after a round of trial
   * (pilot) replications. `round` holds the statistics of each of those replications.
   */
  add(round: readonly PilotStatistics[]): void {
    for (const pilot of round) addPilotStatistics(this.statistics, pilot);
    const wasSurvey = this.roundsLeft[0] === SURVEY.replications;
    this.roundsLeft = this.roundsLeft.slice(1);
    const nominalEvents =
      this.statistics.nominalEvents / this.statistics.replications + overheadInEvents(this.model);
    const events = Math.max(MIN_BRANCH_EVENTS / relativeEventCost(this.model), nominalEvents);
    if (!wasSurvey && this.roundsLeft.length === 1 && this.addExploration(events)) return;
    if (this.mayReduceBranches && (wasSurvey || this.roundsLeft.length === 0))
      this.reduceBranches(round, nominalEvents, events);
    const evenShare =
      this.roundsLeft.length > 0 && this.branchFraction === 1 ? PILOT_EVEN_SHARE : FINAL_EVEN_SHARE;
    this.plan = nextPlan(
      this.sources,
      this.pooled(),
      this.branchFraction * events,
      evenShare,
      this.destructive,
    );
    if (
      this.mayReduceBranches &&
      !wasSurvey &&
      this.roundsLeft.length === 1 &&
      this.isWorthASurvey(nominalEvents, events)
    ) {
      this.roundsLeft = [SURVEY.replications, ...this.roundsLeft];
      this.plan = scalePlan(this.plan, SURVEY.fraction);
    }
  }

  /** Plans an extra round with `events` for its branches if that would explore a new deep stratum. */
  private addExploration(events: number): boolean {
    if (!this.statistics.isDeep || this.explorationsLeft === 0) return false;
    const pooled = this.pooled();
    const plan = nextPlan(this.sources, pooled, events, PILOT_EVEN_SHARE, this.destructive);
    if (!exploresNewStratum(pooled, plan.frequencies)) return false;
    this.plan = plan;
    this.explorationsLeft--;
    this.roundsLeft = [EXPLORATION.replications, ...this.roundsLeft];
    return true;
  }

  /** Returns the statistics of all rounds, plus those of the unlucky placements at their probability. */
  private pooled(): PilotStatistics {
    if (this.unlucky.length === 0) return this.statistics;
    const pooled = pilotStatisticsFor(this.model, this.sources.length);
    addPilotStatistics(pooled, this.statistics);
    for (const { probability, statistics } of this.unlucky) {
      const weight = (probability * this.statistics.replications) / statistics.replications;
      addPilotStatistics(pooled, statistics, weight);
    }
    return pooled;
  }

  /**
   * Returns the unlucky placements that add noticeably to their service's downtime, each with the relative
   * variance that it adds to a replication.
   */
  private harmfulPlacements(): { service: number; probability: number; variance: number }[] {
    return this.unlucky.flatMap(({ service, probability, statistics }) => {
      const usual = this.statistics.totals[service] / this.statistics.replications;
      const added = probability * (statistics.totals[service] / statistics.replications - usual);
      if (!(added > NEGLIGIBLE_SHARE * usual)) return [];
      const share = added / (usual + added);
      return [{ service, probability, variance: (share * share * (1 - probability)) / probability }];
    });
  }

  private isWorthASurvey(nominalEvents: number, events: number): boolean {
    const { replications, fraction, maxCost } = SURVEY;
    return (
      this.model.instances.length > 0 &&
      !this.isMostlyBroken &&
      replications * (nominalEvents + fraction * events) <= maxCost * (nominalEvents + events)
    );
  }

  /**
   * Checks whether fewer injected failures per replication, and more replications, would give better
   * precision for the same CPU time. If so, it lowers `branchFraction`, and schedules one last round of the
   * pilot run to retune the injection rates.
   */
  private reduceBranches(round: readonly PilotStatistics[], nominalEvents: number, events: number): void {
    const pooled = this.pooled();
    const variances = (plan: BranchPlan) => branchingVariances(this.sources, pooled, plan);
    const usual = nextPlan(this.sources, pooled, events, FINAL_EVEN_SHARE, this.destructive);
    const fromPlacement: number[] = [];
    for (const { service, variance } of this.harmfulPlacements()) fromPlacement[service] = variance;
    // Data losses and breaches vary because few branches have one, which the pilot's prediction understates.
    const firstRecovery = STATISTICS_PER_SERVICE * this.model.services.length;
    this.branchFraction = bestBranchFraction(
      round,
      variances(this.plan).fill(Infinity, firstRecovery),
      variances(usual),
      nominalEvents,
      events,
      fromPlacement,
    );
    if (this.branchFraction === 1) return;
    this.mayReduceBranches = false;
    this.roundsLeft = ROUNDS.slice(-1);
  }
}

/**
 * How many scale factors (1, 1/2 and so on down to 1/32) are tried when deciding whether importance sampling
 * should inject fewer failures than planned.
 */
const CANDIDATE_FRACTIONS = 6;

/**
 * Returns the factor (1, 1/2, 1/4, ...) by which to scale the number of injected failures. It minimizes
 * variance times effort for the least precise statistic, such as one service's downtime. Injecting fewer can
 * be better, because some variance comes from differences between replications, and only more replications
 * reduce it.
 * - `round`: the results of each pilot replication.
 * - `observed`: each statistic's relative variance from injection, at the rates that the pilot used.
 * - `planned`: the same variance, predicted for factor 1.
 * - `nominalEvents`: the events per replication without injection.
 * - `branchEvents`: the additional events at factor 1.
 * - `known`: for some statistics, a relative variance between replications that `round` may have missed.
 */
export function bestBranchFraction(
  round: readonly PilotStatistics[],
  observed: readonly number[],
  planned: readonly number[],
  nominalEvents: number,
  branchEvents: number,
  known: readonly (number | undefined)[] = [],
): number {
  const remaining = observed.map((variance, statistic) =>
    Math.max(known[statistic] ?? 0, relativeVariance(round, statistic) - variance),
  );
  const effort = (fraction: number) =>
    (nominalEvents + branchEvents * fraction) *
    Math.max(...planned.map((variance, statistic) => remaining[statistic] + variance / fraction));
  const fractions = Array.from({ length: CANDIDATE_FRACTIONS }, (_, halvings) => 0.5 ** halvings);
  return fractions.reduce((best, fraction) => (effort(fraction) < effort(best) ? fraction : best));
}

function relativeVariance(round: readonly PilotStatistics[], statistic: number): number {
  const values = momentsOf(round.map((pilot) => pilot.totals[statistic]));
  return values.mean > 0 ? variance(values) / values.mean ** 2 : 0;
}
