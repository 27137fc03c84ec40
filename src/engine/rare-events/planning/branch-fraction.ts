/** Decides whether more replications with fewer branches each give better precision for the same effort. */

import { momentsOf, variance } from "../../../statistics/moments.ts";
import { STATISTICS_PER_SERVICE } from "../../observers/availability.ts";
import type { BranchPlan } from "../branching/branch-plan.ts";
import type { MeasuredCells } from "./measured-cells.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import { branchingVariances } from "./plan-from-pilot.ts";

/** The minimum number of replications from which the variance between replications is estimated. */
const VARIANCE_REPLICATIONS_MIN = 12;
/**
 * In a round of fewer `replications`, the sample variance often exceeds that of the branches by chance. Only
 * the excess over `standardErrors` then counts as variance between replications (assumption).
 */
const SHORT_ROUND = { replications: 24, standardErrors: 2 };
/**
 * How many scale factors (1, 1/2 and so on down to 1/32) are tried when deciding whether importance sampling
 * should inject fewer failures than planned.
 */
const BRANCH_FRACTION_CANDIDATE_COUNT = 6;

/** What the pilot knows when it chooses the fraction. */
interface FractionEvidence {
  readonly measured: MeasuredCells;
  /** The statistics of each replication of the last round. */
  readonly round: readonly PilotStatistics[];
  /** The plan of that round. */
  readonly used: BranchPlan;
  /** The final plan with the full budget of `branchEvents` per replication. */
  readonly final: BranchPlan;
  readonly branchEvents: number;
  readonly nominalEvents: number;
  /** For some services, the relative variance that unlucky placements add to a replication. */
  readonly fromPlacement: readonly (number | undefined)[];
}

/** Returns the `bestBranchFraction` for the final plan. */
export function branchFractionFrom(evidence: FractionEvidence): number {
  const { measured, round } = evidence;
  const values = measured.relativeMeanSquares(true);
  const variances = (plan: BranchPlan): number[] => branchingVariances(measured, values, plan);
  // The pilot understates the variance of data losses and of RTO and RPO breaches, because they occur in few
  // branches. Their observed variance is therefore set to Infinity, so that they never justify a smaller
  // fraction. The same applies to all statistics if the round is too small to measure any variance.
  const firstRecovery = STATISTICS_PER_SERVICE * round[0].services;
  const firstUnknown = round.length < VARIANCE_REPLICATIONS_MIN ? 0 : firstRecovery;
  const allowance = allowanceForNoise(round.length);
  return bestBranchFraction(
    round,
    variances(evidence.used)
      .map((predicted, statistic) => allowance * Math.max(predicted, realizedVariance(round, statistic)))
      .fill(Infinity, firstUnknown),
    variances(evidence.final),
    evidence.nominalEvents,
    evidence.branchEvents,
    evidence.fromPlacement,
  );
}

/** Returns the factor by which the sample variance of `count` replications may exceed the true one. */
function allowanceForNoise(count: number): number {
  const { replications, standardErrors } = SHORT_ROUND;
  return count < replications ? 1 + standardErrors * Math.sqrt(2 / Math.max(1, count - 1)) : 1;
}

/**
 * Returns the relative variance that the branches of `round` have actually added to `statistic`. A single
 * branch with a large contribution can raise it far above the prediction, and the excess must not be mistaken
 * for variance between replications.
 */
function realizedVariance(round: readonly PilotStatistics[], statistic: number): number {
  const { mean } = momentsOf(round.map(({ totals }) => totals[statistic]));
  const squares = momentsOf(round.map(({ branchSquares }) => branchSquares[statistic])).mean;
  return mean > 0 ? squares / (mean * mean) : 0;
}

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
    Math.max(known[statistic] ?? 0, relativeVarianceInRound(round, statistic) - variance),
  );
  const effort = (fraction: number) =>
    (nominalEvents + branchEvents * fraction) *
    Math.max(...planned.map((variance, statistic) => remaining[statistic] + variance / fraction));
  const fractions = Array.from({ length: BRANCH_FRACTION_CANDIDATE_COUNT }, (_, halvings) => 0.5 ** halvings);
  return fractions.reduce((best, fraction) => (effort(fraction) < effort(best) ? fraction : best));
}

/** Returns the variance of `statistic` between the replications of `round`, divided by its squared mean. */
export function relativeVarianceInRound(round: readonly PilotStatistics[], statistic: number): number {
  const values = momentsOf(round.map((pilot) => pilot.totals[statistic]));
  return values.mean > 0 ? variance(values) / values.mean ** 2 : 0;
}
