/**
 * Derives a branch plan from the statistics of a pilot. For a fixed effort, the variance is smallest when a
 * cell's number of branches is proportional to A * sqrt(V / E) (Neyman allocation):
 * - A: the expected number of natural failures.
 * - V: the mean square of what one failure adds to a statistic, such as downtime.
 * - E: the number of events needed to simulate one branch.
 */
import { RELATIVE_TOLERANCE } from "../../../statistics/nines.ts";
import { sumBy } from "../../../statistics/sum.ts";
import type { BranchPlan } from "../branching/branch-plan.ts";
import { NATURAL_PER_FORCED_FAILURE_MAX, REMOTE_FAILURE_OVERLAP_MAX } from "../branching/branch-plan.ts";
import { cellCount, cellsOfAllLevels } from "../branching/cells.ts";
import { REMOTE } from "../branching/relevance/levels.ts";
import type { FailureClass } from "../branching/sources/source-classes.ts";
import {
  FIRST_FAILURE_STRATUM,
  firstFailureClassOf,
  stratumCount,
  UNDISTURBED_STRATUM,
} from "../branching/strata.ts";
import { minimaxBranchAllocation, relativeVariancesOfAllocation } from "./allocation.ts";
import {
  evenExplorationBranches,
  withExplorationBranches,
  withFewerNegligibleBranches,
} from "./exploration.ts";
import {
  branchesDuringWarnings,
  branchesDuringWork,
  branchesOfCriticalFailures,
  branchesToFeedSecondFailures,
  shareAmongLikelyOverlaps,
} from "./least-branches.ts";
import { type MeasuredCell, MeasuredCells } from "./measured-cells.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import { EQUAL_PRECISION_BUDGET_SHARE } from "./tolerance.ts";

/**
 * The share of the importance-sampling effort that is reserved for injecting failures while nothing else has
 * failed. The rest may go to failures injected during an ongoing one. The reserve guards against a misleading
 * pilot run, which assigns effort by the downtime that follows each injection. A harmless failure injected
 * during a very long outage looks costly, and could otherwise attract all the effort.
 */
const FIRST_FAILURE_BUDGET_SHARE = 0.3;
/**
 * The factor by which the relative variance of outage counts and of infrastructure downtime may exceed that
 * of the other statistics. These two statistics may be less precise because SLOs and the stopping rule do not
 * depend on them.
 */
const SECONDARY_VARIANCE_RATIO = 3;
/**
 * The limit on how much forced failures may overlap. Each failure class gets a score:
 * score = natural failure rate * mean time to recover
 * - For example, 0.1 crashes per hour with a 2-hour recovery score 0.2.
 * - In each stratum, the scores are added up, smallest first. Classes that take the sum above this limit are
 *   not forced, and occur only naturally.
 */
const FAILURE_OVERLAP_MAX = 0.7;

/**
 * The fractions of a plan's event budget that are set aside in case the pilot has missed harmful failures.
 */
export interface SafeguardBudgetShares {
  /** The share that is spread evenly over all cells. */
  readonly evenShare: number;
  /**
   * The fraction of the budget left after `evenShare` that is allocated as if the pilot had missed long
   * outages. It is below 1, because a service with only milliseconds of downtime would otherwise draw the
   * whole budget into the search for such outages.
   */
  readonly waryShare: number;
}

/**
 * Decides how often to force failures in each cell. `events` is the budget for the branches of a replication.
 * `destructive` flags the classes that can destroy disks, which are forced more often in deep strata.
 * `margins` holds the `marginOf` each service, summed over the replications like `pilot.totals`.
 * `tolerance` is their `finestToleranceOf`.
 */
export function planFromPilotStatistics(
  sources: readonly FailureClass[],
  pilot: PilotStatistics,
  events: number,
  { evenShare, waryShare }: SafeguardBudgetShares,
  destructive: readonly boolean[],
  margins: readonly number[],
  tolerance: number,
): BranchPlan {
  const measured = new MeasuredCells(sources, pilot);
  const { cells, costs } = measured;
  const expected = Float64Array.from(cells, ({ failures }) => failures);
  for (const position of overlappingCells(sources, pilot, measured)) expected[position] = 0;
  const firstFailures = expected.map((failures, i) =>
    cells[i].stratum < FIRST_FAILURE_STRATUM ? failures : 0,
  );
  const budget = (1 - evenShare) * events;
  const minimax = (values: readonly Float64Array[]): Float64Array => {
    const first = minimaxBranchAllocation(firstFailures, costs, values, FIRST_FAILURE_BUDGET_SHARE * budget);
    return minimaxBranchAllocation(expected, costs, values, budget).map((branches, i) =>
      Math.max(branches, first[i]),
    );
  };
  const weights = Array.from(pilot.totals, (_, statistic) => varianceWeightOf(pilot, statistic, margins));
  const allocate = (isWary: boolean): Float64Array => {
    const values = measured
      .relativeMeanSquares(isWary)
      .map((meanSquares, statistic) =>
        isSecondary(pilot, statistic)
          ? meanSquares.map((square) => square / SECONDARY_VARIANCE_RATIO)
          : meanSquares,
      );
    const equal = minimax(values);
    if (weights.every((weight) => weight === 1)) return equal;
    const needed = minimax(values.map((squares, i) => squares.map((square) => weights[i] * square)));
    if (needed.every((branches) => branches === 0)) return equal;
    return needed.map((branches, i) => branches + EQUAL_PRECISION_BUDGET_SHARE * (equal[i] - branches));
  };
  const wary = allocate(true);
  const best = allocate(false).map((branches, i) => branches + waryShare * (wary[i] - branches));
  if (!pilot.isDeep) shareAmongLikelyOverlaps(best, expected, measured);
  const raiseTo = (least: readonly number[]): void => {
    for (const i of cells.keys()) if (expected[i] > 0) best[i] = Math.max(best[i], least[i]);
  };
  raiseTo(branchesOfCriticalFailures(cells));
  raiseTo(branchesToFeedSecondFailures(best, measured, pilot));
  raiseTo(branchesDuringWarnings(best, cells, sources, pilot));
  raiseTo(branchesDuringWork(best, cells, sources.length).map((count) => evenShare * count));
  const open = { strata: pilot, cells, expected, costs, destructive };
  const even = (): Float64Array =>
    withFewerNegligibleBranches(evenExplorationBranches(open, evenShare * events), measured, tolerance);
  const branches = pilot.isDeep
    ? withExplorationBranches(best, open, evenShare * events)
    : even().map((extra, i) => best[i] + extra);
  return { classes: sources.map(({ name }) => name), frequencies: frequenciesOf(branches, cells, pilot) };
}

/**
 * Converts branches per replication into frequencies. A level of relevance that the pilot has not seen in a
 * stratum gets the mean frequency of its class there.
 */
function frequenciesOf(
  branches: Float64Array,
  cells: readonly MeasuredCell[],
  pilot: PilotStatistics,
): Float64Array {
  const frequencies = new Float64Array(cellCount(pilot));
  for (const [i, { stratum, sourceClass, stratumExposure }] of cells.entries())
    for (const index of cellsOfAllLevels(stratum, sourceClass, pilot))
      frequencies[index] += branches[i] / stratumExposure;
  for (const [i, { index, exposure }] of cells.entries()) frequencies[index] = branches[i] / exposure;
  return frequencies;
}

/**
 * Returns the factor, at most 1, on the relative variance of a statistic that its service's margin allows.
 * Degraded time, data loss, RTOs and RPOs have no such margin.
 */
function varianceWeightOf(pilot: PilotStatistics, statistic: number, margins: readonly number[]): number {
  const { services, totals } = pilot;
  const service = statistic % services;
  if ((statistic >= services && !isSecondary(pilot, statistic)) || totals[service] <= 0) return 1;
  const ratio = Math.min(1, (RELATIVE_TOLERANCE * totals[service]) / margins[service]);
  return ratio * ratio;
}

function isSecondary({ services }: PilotStatistics, statistic: number): boolean {
  return statistic >= services && statistic < 3 * services;
}

/**
 * Returns the positions of the cells whose failures are so frequent that the next often begins before the
 * last is over. Forcing them would need long chains of nested branches. Such chains are rarely sampled, so
 * most runs would underestimate the result, and a few would greatly overestimate it.
 */
function overlappingCells(
  sources: readonly FailureClass[],
  pilot: PilotStatistics,
  { cells, lengths }: MeasuredCells,
): number[] {
  const overlaps = cells.map(({ stratum, sourceClass, failures, stratumExposure }, i) => {
    const { rate, sectorRate, lasts, odds } = sources[sourceClass];
    const seconds = lengths[i] || Math.max(episodeLength(stratum, pilot), odds === undefined ? lasts : 0);
    return (seconds * failures * sectorRate) / (stratumExposure * rate);
  });
  const sums = new Float64Array(stratumCount(pilot));
  return [...cells.keys()]
    .sort((a, b) => overlaps[a] - overlaps[b])
    .filter((i) => {
      if (cells[i].level === REMOTE && overlaps[i] > REMOTE_FAILURE_OVERLAP_MAX) return true;
      sums[cells[i].stratum] += overlaps[i];
      return sums[cells[i].stratum] > FAILURE_OVERLAP_MAX;
    });
}

/**
 * Returns the mean length of the branches that begin in `stratum`, if it has one failure, and otherwise 0.
 */
function episodeLength(stratum: number, pilot: PilotStatistics): number {
  if (stratum < FIRST_FAILURE_STRATUM || stratum >= FIRST_FAILURE_STRATUM + pilot.classes) return 0;
  const first = cellsOfAllLevels(UNDISTURBED_STRATUM, firstFailureClassOf(stratum, pilot), pilot);
  return (
    sumBy(first, (cell) => pilot.branchSeconds[cell]) / sumBy(first, (cell) => pilot.branches[cell]) || 0
  );
}

/**
 * Predicts the relative variance that the branches of a plan add to each statistic in one replication.
 * `values` comes from `MeasuredCells.relativeMeanSquares`.
 */
export function branchingVariances(
  { cells }: MeasuredCells,
  values: readonly Float64Array[],
  { frequencies }: Pick<BranchPlan, "frequencies">,
): number[] {
  const branches = Float64Array.from(cells, ({ index, exposure, failures }) => {
    const planned = exposure * frequencies[index];
    return planned > 0 && NATURAL_PER_FORCED_FAILURE_MAX * planned < failures ? failures : planned;
  });
  return relativeVariancesOfAllocation(
    values,
    Float64Array.from(cells, ({ failures }) => failures),
    branches,
  );
}
