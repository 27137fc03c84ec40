/**
 * Trades off more branches per replication against more replications. Replications also differ through
 * lasting effects of natural failures, such as a quorum member that was replaced in another member's rack. No
 * number of branches reduces that share of the variance.
 */
import { momentsOf, variance } from "../../statistics/moments.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";

/** The number of candidate fractions of the planned branches: 1, 1/2 and so on down to 1/32. */
const CANDIDATE_FRACTIONS = 6;

/**
 * Returns the fraction of the planned branches (1, 1/2, 1/4, ...) that minimizes the work-normalized variance
 * of the least precise statistic.
 *
 * `round` holds the pilot statistics of individual replications. `observed` and `planned` hold each
 * statistic's relative variance due to branching, in those replications and under the full plan.
 * `nominalEvents` and `branchEvents` are the costs of one nominal path and of its planned branches.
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
  const values = momentsOf(round.map((pilot) => pilot.figures[statistic]));
  return values.mean > 0 ? variance(values) / values.mean ** 2 : 0;
}
