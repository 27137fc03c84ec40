/**
 * Reserves branches for the failures that a small pilot tends to undervalue. Each array has one entry per
 * cell.
 */
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { CRITICAL, REMOTE, SUPPORTING, WEAKENING } from "../branching/relevance/levels.ts";
import type { FailureClass } from "../branching/sources/source-classes.ts";
import {
  FIRST_FAILURE_STRATUM,
  stratumCount,
  stratumForFailureCount,
  UNDISTURBED_STRATUM,
} from "../branching/strata.ts";
import { focusLimit } from "./exploration.ts";
import type { MeasuredCell, MeasuredCells } from "./measured-cells.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";

/** The share of the effort in weakened groups that follows how frequent and long their failures are. */
const LIKELY_OVERLAP_BUDGET_SHARE = 0.5;
/** The fewest branches that weaken a group, per equally costly branch that then takes a further member. */
const FIRST_PER_SECOND_FAILURE_MIN = 0.6;
/**
 * A critical cell gets `perFailure` branches for each natural failure, until the pilot has run `enough` of
 * them. Fewer understate its variance, because a few outages are far longer than the rest. A cell with
 * `enough` natural failures per replication needs none. Both figures are assumptions.
 */
const CRITICAL_BRANCHES = { perFailure: 5, enough: 100 };

/**
 * Returns the fewest branches of each critical cell. A pilot sees only the harm of forced failures, so a cell
 * that it left to chance would otherwise never get any, even as the main cause of downtime.
 */
export function branchesOfCriticalFailures(cells: readonly MeasuredCell[]): number[] {
  const { perFailure, enough } = CRITICAL_BRANCHES;
  return cells.map(({ level, branches, failures }) =>
    level === CRITICAL && Math.max(branches, failures) < enough ? Math.min(perFailure * failures, enough) : 0,
  );
}

/**
 * Returns the branches with which each class would be forced as often during planned work, and while a group
 * recovers from it, as in all undisturbed time. A failure can be a hundred times as harmful then.
 */
export function branchesDuringWork(
  branches: Float64Array,
  cells: readonly MeasuredCell[],
  classes: number,
): number[] {
  const undisturbed = new Float64Array(classes);
  for (const [i, { stratum, sourceClass }] of cells.entries())
    if (stratum === UNDISTURBED_STRATUM) undisturbed[sourceClass] += branches[i];
  return cells.map((cell) => {
    const { stratum, level, sourceClass, share, exposure, stratumExposure } = cell;
    if (stratum >= FIRST_FAILURE_STRATUM || (stratum === UNDISTURBED_STRATUM && level < WEAKENING)) return 0;
    return (
      undisturbed[sourceClass] * (level === REMOTE ? (share * exposure) / stratumExposure : focusLimit(cell))
    );
  });
}

/**
 * Returns one second failure per first one, for each class whose warnings are longer than its repairs. A
 * warning lowers no margin, so the failures that will overlap do not yet count as weakening.
 */
export function branchesDuringWarnings(
  branches: Float64Array,
  cells: readonly MeasuredCell[],
  sources: readonly FailureClass[],
  pilot: PilotStatistics,
): number[] {
  const first = new Float64Array(sources.length);
  for (const [i, { stratum, level, sourceClass }] of cells.entries())
    if (stratum === UNDISTURBED_STRATUM && level === SUPPORTING) first[sourceClass] = branches[i];
  return cells.map(({ stratum, level, sourceClass }) => {
    const { lead = 0, lasts } = sources[sourceClass];
    const isSecond = level === SUPPORTING && stratum === stratumForFailureCount(1, sourceClass, pilot);
    return isSecond && lead > lasts / 2 ? first[sourceClass] : 0;
  });
}

/**
 * Raises the `branches` of the likeliest failures in weakened groups to a share of the effort at their depth.
 * A small pilot otherwise gives nearly all of it to the few cells in which it happened to see an outage.
 */
export function shareAmongLikelyOverlaps(
  branches: Float64Array,
  expected: Float64Array,
  measured: MeasuredCells,
): void {
  const { cells, costs } = measured;
  const overlaps = [...cells.keys()].filter(
    (i) => cells[i].level >= WEAKENING && measured.durationOf(i) < Infinity,
  );
  const weightOf = (i: number): number => (expected[i] * measured.durationOf(i)) / Math.sqrt(costs[i]);
  for (const [, pool] of groupByKey(overlaps, (i) =>
    measured.isSecond(i) ? FIRST_FAILURE_STRATUM : cells[i].stratum,
  )) {
    const events = LIKELY_OVERLAP_BUDGET_SHARE * sumBy(pool, (i) => branches[i] * costs[i]);
    const total = sumBy(pool, (i) => weightOf(i) * costs[i]);
    if (total > 0) for (const i of pool) branches[i] = Math.max(branches[i], (events * weightOf(i)) / total);
  }
}

/**
 * Returns the fewest branches that each first failure needs, given the `branches` of the second failures that
 * follow it. A pilot undervalues a failure that does no harm alone, because it cannot tell that failure's
 * variance from the noise of its few nested branches.
 */
export function branchesToFeedSecondFailures(
  branches: Float64Array,
  { cells, costs }: MeasuredCells,
  pilot: PilotStatistics,
): number[] {
  const efforts = new Float64Array(stratumCount(pilot));
  for (const [i, { stratum, level }] of cells.entries())
    if (level >= WEAKENING) efforts[stratum] += branches[i] * Math.sqrt(costs[i]);
  return cells.map((cell, i) => {
    if (cell.stratum !== UNDISTURBED_STRATUM || cell.level !== SUPPORTING) return 0;
    const effort = efforts[stratumForFailureCount(1, cell.sourceClass, pilot)];
    return (FIRST_PER_SECOND_FAILURE_MIN * focusLimit(cell) * effort) / Math.sqrt(costs[i]);
  });
}
