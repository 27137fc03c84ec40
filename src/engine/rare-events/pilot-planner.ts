/**
 * Adaptive importance sampling: learns the branching plan (how often to force each class of failure) in
 * rounds of a few pilot replications, each round using the plan derived from all earlier ones. Round sizes
 * are fixed, so the plan depends only on the model and the seed.
 */
import type { Model } from "../../model/model.ts";
import { momentsOf, variance } from "../../statistics/moments.ts";
import {
  type BranchPlan,
  branchingVariances,
  demandCostInEvents,
  firstPlan,
  nextPlan,
  relativeEventCost,
  scalePlan,
} from "./branch-plan.ts";
import {
  addPilotStatistics,
  emptyPilotStatistics,
  isMostlyBroken,
  type PilotStatistics,
} from "./pilot-statistics.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";

/**
 * The number of replications in each pilot round. The last round uses an almost final plan, so it also serves
 * to estimate how many replications the run needs.
 */
const ROUNDS: readonly number[] = [2, 4, 12];

/**
 * The minimum number of events to spend on one replication's importance-sampling branches. Above this
 * minimum, the branches get as many events as the replication's unforced path. Systematic sampling spreads
 * branches so evenly that many in one replication are more informative than the same number over several.
 */
const MIN_BRANCH_EVENTS = 50_000;

/**
 * The share of the importance-sampling event budget that is spread evenly over all classes of failure sources
 * and all strata while the pilot is running.
 */
const PILOT_EVEN_SHARE = 0.5;
/**
 * The share of the importance-sampling event budget that is spread evenly over all classes of failure sources
 * and all strata once the pilot has finished.
 */
const FINAL_EVEN_SHARE = 0.1;

/**
 * An optional survey round before the last pilot round. A failure may leave instances in a worse placement in
 * only one replication in ten, which a dozen replications can miss. The survey therefore runs many
 * `replications` with a small `fraction` of the planned importance-sampling branches, provided that this
 * costs no more than `maxCost` regular replications.
 */
const SURVEY = { replications: 48, fraction: 1 / 32, maxCost: 6 };

/**
 * The outcome of an earlier pilot run on a similar model: its importance-sampling plan, and the fraction of
 * the default event budget for branches that was worth spending.
 */
export interface PriorPilot {
  readonly plan: BranchPlan;
  readonly branchFraction: number;
}

export class PilotPlanner {
  private readonly model: Model;
  private readonly sources: readonly SourceClass[];
  private readonly statistics: PilotStatistics;
  private mayReduceBranches: boolean;
  /** The fraction of the default event budget for importance-sampling branches that is worth spending. */
  branchFraction: number;
  /** The number of replications in each remaining pilot round. */
  roundsLeft: readonly number[];
  plan: BranchPlan;

  /**
   * Creates a planner for `model`. Given the `prior` outcome for a similar model, only the last pilot round
   * runs.
   */
  constructor(model: Model, prior?: PriorPilot) {
    this.model = model;
    this.sources = sourceClasses(model);
    this.statistics = emptyPilotStatistics(model.services.length, this.sources.length);
    this.mayReduceBranches = prior === undefined;
    this.branchFraction = prior?.branchFraction ?? 1;
    this.plan = prior?.plan ?? firstPlan(this.sources, model.horizon);
    this.roundsLeft = prior === undefined ? ROUNDS : ROUNDS.slice(-1);
  }

  get isMostlyBroken(): boolean {
    return isMostlyBroken(this.statistics, this.model.horizon);
  }

  /** Adds the statistics of a finished pilot round, one entry per replication, and updates the plan. */
  add(round: readonly PilotStatistics[]): void {
    for (const pilot of round) addPilotStatistics(this.statistics, pilot);
    const wasSurvey = this.roundsLeft[0] === SURVEY.replications;
    this.roundsLeft = this.roundsLeft.slice(1);
    const nominalEvents =
      this.statistics.nominalEvents / this.statistics.replications + demandCostInEvents(this.model);
    const events = Math.max(MIN_BRANCH_EVENTS / relativeEventCost(this.model), nominalEvents);
    if (this.mayReduceBranches && (wasSurvey || this.roundsLeft.length === 0))
      this.reduceBranches(round, nominalEvents, events);
    const evenShare =
      this.roundsLeft.length > 0 && this.branchFraction === 1 ? PILOT_EVEN_SHARE : FINAL_EVEN_SHARE;
    this.plan = nextPlan(this.sources, this.statistics, this.branchFraction * events, evenShare);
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

  private isWorthASurvey(nominalEvents: number, events: number): boolean {
    const { replications, fraction, maxCost } = SURVEY;
    return (
      this.model.instances.length > 0 &&
      !this.isMostlyBroken &&
      replications * (nominalEvents + fraction * events) <= maxCost * (nominalEvents + events)
    );
  }

  /**
   * Reduces `branchFraction` if more replications with fewer importance-sampling branches would be more
   * efficient, and in that case schedules a last pilot round with the reduced budget.
   */
  private reduceBranches(round: readonly PilotStatistics[], nominalEvents: number, events: number): void {
    const variances = (plan: BranchPlan) => branchingVariances(this.sources, this.statistics, plan);
    const usual = nextPlan(this.sources, this.statistics, events, FINAL_EVEN_SHARE);
    this.branchFraction = bestBranchFraction(
      round,
      variances(this.plan),
      variances(usual),
      nominalEvents,
      events,
    );
    if (this.branchFraction === 1) return;
    this.mayReduceBranches = false;
    this.roundsLeft = ROUNDS.slice(-1);
  }
}

/**
 * The number of fractions of the planned importance-sampling branches that `bestBranchFraction` tries: 1, 1/2
 * and so on down to 1/32.
 */
const CANDIDATE_FRACTIONS = 6;

/**
 * Returns the fraction of the planned importance-sampling branches (1, 1/2, 1/4, ...) that minimizes the
 * work-normalized variance of the least precise statistic. Replications also differ through lasting effects
 * of unforced failures, such as a quorum member that was replaced in another member's rack, and no number of
 * branches reduces that share of the variance.
 *
 * `round` holds the pilot statistics of individual replications. `observed` and `planned` hold each
 * statistic's relative variance due to branching, in those replications and under the full plan.
 * `nominalEvents` and `branchEvents` are the event counts of one replication's unforced path and of its
 * planned branches.
 */
export function bestBranchFraction(
  round: readonly PilotStatistics[],
  observed: readonly number[],
  planned: readonly number[],
  nominalEvents: number,
  branchEvents: number,
): number {
  const remaining = observed.map((variance, statistic) =>
    Math.max(0, relativeVariance(round, statistic) - variance),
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
