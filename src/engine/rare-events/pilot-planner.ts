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
 * The minimum budget, in simulated events, for the importance-sampling branches of one replication. If the
 * replication itself, without branches, has more events, the budget equals that number. Systematic sampling
 * spreads branches so evenly that many in one replication are more informative than the same number over
 * several.
 */
const MIN_BRANCH_EVENTS = 50_000;

/**
 * During the pilot run, the fraction of importance sampling's budget of simulated events that is divided
 * equally among all combinations of failure class and stratum (category of system state).
 */
const PILOT_EVEN_SHARE = 0.5;
/**
 * The share of the importance-sampling event budget that is spread evenly over all classes of failure sources
 * and all strata once the pilot has finished.
 */
const FINAL_EVEN_SHARE = 0.1;

/**
 * The settings of an optional, wider round of pilot replications before the last round. Failures may leave
 * instances in a worse placement in only one replication in ten, which a dozen replications can miss. This
 * round therefore runs more `replications`, each with only a `fraction` of the planned importance-sampling
 * branches. It is skipped if it would cost more than `maxCost` regular replications.
 */
const SURVEY = { replications: 48, fraction: 1 / 32, maxCost: 6 };

/**
 * The result of an earlier pilot run on a similar model. `plan` is its importance-sampling plan.
 * `branchFraction` is the effort that proved worth spending on importance-sampling branches, as a fraction of
 * the default number of simulation events allowed for them.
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
  /**
   * The factor by which to scale the default budget of simulation events for importance-sampling branches. It
   * is below 1 if the full budget is not worth spending.
   */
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
   * Reduces `branchFraction`, the fraction of the planned importance-sampling branches that are simulated, if
   * more replications with fewer branches each would be more efficient. In that case, it schedules one last
   * round of pilot replications with the reduced fraction.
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
 * The number of candidate factors by which `bestBranchFraction` may scale the planned number of
 * importance-sampling branches. The candidates are 1, 1/2 and so on down to 1/32.
 */
const CANDIDATE_FRACTIONS = 6;

/**
 * Returns the fraction (1, 1/2, 1/4, ...) of the planned importance-sampling branches that is worth
 * simulating. The fraction minimizes variance times simulation effort for the least precise statistic, such
 * as one service's downtime. Fewer branches can be better, because branches cannot reduce the variance that
 * comes from lasting effects of unforced failures, such as a quorum member that was replaced in another
 * member's rack.
 *
 * `round` holds the statistics of individual pilot replications. `observed` holds each statistic's relative
 * variance due to branching in those replications, and `planned` holds the same under the full plan.
 * `nominalEvents` is the event count of one replication without branches, and `branchEvents` is that of its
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
