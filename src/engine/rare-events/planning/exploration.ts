/**
 * Spends part of the importance-sampling effort on failures that have shown no harm yet. A loss of data can
 * take several rare failures in a row, so a pilot run sees it only if it injects each of them on purpose.
 */
import type { Model } from "../../../model/model.ts";
import { FailureSourceNumbers } from "../../../model/source-numbers.ts";
import { cellAt, cellIndex, cellsPerLevel } from "../branching/cells.ts";
import type { FailureClass } from "../branching/sources/source-classes.ts";
import {
  FIRST_FAILURE_STRATUM,
  firstFailureClassOf,
  hasMissingCopies,
  MAINTENANCE_STRATUM,
  type StrataLayout,
  stratumDepth,
  stratumForFailureCount,
} from "../branching/strata.ts";
import type { MeasuredCell, MeasuredCells } from "./measured-cells.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import { EQUAL_PRECISION_BUDGET_SHARE } from "./tolerance.ts";

/**
 * The limit on a failure's injection rate, as a multiple of its natural rate. It applies to the part of
 * importance sampling's effort that is spread evenly over all kinds of failure and system states. Without the
 * limit, a state that the system is hardly ever in would get its whole share of injections in one short
 * burst.
 */
const MAX_OVERSAMPLING = 1e6;
/**
 * The minimum number of branches per replication for exploring a rare combination of system state and failure
 * class. With fewer branches, the pilot cannot measure the states that follow the failure, and the run would
 * start bursts of branches in those states.
 */
const EXPLORATION_BRANCHES_MIN = 0.5;
/** The largest factor by which exploration concentrates a cell's branches on a brief part of its stratum. */
const EXPLORATION_FOCUS_MAX = 30;
/**
 * A branch is negligible if an outage for its whole length would add less than this share of the tolerance to
 * its replication. The share is an assumption.
 */
const NEGLIGIBLE_BRANCH_SHARE = 0.25;

/** The cells that a pilot has reached. `expected` and `costs` have one entry for each of `cells`. */
interface PlanCells {
  readonly strata: StrataLayout;
  readonly cells: readonly MeasuredCell[];
  /**
   * The expected number of natural failures per replication in each cell, or 0 if no failure may be injected
   * in that cell.
   */
  readonly expected: Float64Array;
  /** For each cell, the cost of one branch, in simulated events. */
  readonly costs: Float64Array;
  /** Whether each class can destroy disks. */
  readonly destructive: readonly boolean[];
}

/** Returns, for each failure class in `sources`, whether any of its members can destroy disks. */
export function diskDestroyingClassFlags(model: Model, sources: readonly FailureClass[]): boolean[] {
  const { firstCommonCause, firstDiskLoss, firstBadChange } = new FailureSourceNumbers(model);
  const destroys = (process: number): boolean => model.processes[process].diskLoss > 0;
  const isDestructive = (source: number): boolean => {
    if (source < firstCommonCause) return destroys(source);
    if (source < firstDiskLoss) return model.commonCauses[source - firstCommonCause].processes.some(destroys);
    return source < firstBadChange;
  };
  return sources.map(({ members }) => members.some(isDestructive));
}

/**
 * Returns `branches` plus extra branches for exploration, for a plan with deep strata (see
 * `StrataLayout.isDeep`). The extra branches cost at most `events`. One third of that budget is spread as if
 * the strata were not deep, and one third is spread evenly over the individual cells. The last third goes to
 * failures that destroy disks, in states with no earlier failure, after another such failure, or with copies
 * of data missing.
 */
export function withExplorationBranches(
  branches: Float64Array,
  planCells: PlanCells,
  events: number,
): Float64Array {
  const { strata, cells, expected, costs, destructive } = planCells;
  const open = [...expected.keys()].filter((cell) => expected[cell] > 0);
  const isInChain = (cell: number): boolean => {
    const { stratum, sourceClass } = cells[cell];
    if (!destructive[sourceClass]) return false;
    return (
      stratum < FIRST_FAILURE_STRATUM ||
      hasMissingCopies(stratum, strata) ||
      destructive[firstFailureClassOf(stratum, strata)]
    );
  };
  const extra = evenExplorationBranches(planCells, events / 3);
  for (const chosen of [open, open.filter(isInChain)].map((all) => affordable(all, planCells, events / 3))) {
    const each = events / 3 / chosen.reduce((sum, cell) => sum + costs[cell], 0);
    for (const cell of chosen) extra[cell] += each * focusLimit(cells[cell]);
  }
  /** For each failure class, the cell in which the class has the most natural failures. */
  const usual: (number | undefined)[] = [];
  for (const cell of open) {
    const { sourceClass } = cells[cell];
    if (expected[cell] >= expected[usual[sourceClass] ?? cell]) usual[sourceClass] = cell;
  }
  // Returns whether the cells of a stratum need the `MAX_OVERSAMPLING` limit. Only a path of high weight can
  // start a burst of branches in a rarely visited stratum. If the first failure that leads to the stratum is
  // forced, only branches of low weight reach the stratum, so no limit is needed.
  const mayBurst = (stratum: number): boolean => {
    if (stratum < FIRST_FAILURE_STRATUM) return stratum === MAINTENANCE_STRATUM;
    const first = usual[firstFailureClassOf(stratum, strata)];
    return first === undefined || branches[first] + extra[first] <= expected[first];
  };
  return branches.map((count, cell) => {
    const most = mayBurst(cells[cell].stratum) ? MAX_OVERSAMPLING * expected[cell] : Infinity;
    return count + Math.min(extra[cell], most);
  });
}

/**
 * Divides a budget of `events` evenly among pools of cells, and returns the number of branches for each cell.
 * A pool holds the cells that would be a single cell without `StrataLayout.isDeep`. Within a pool, each cell
 * gets branches in proportion to its expected number of natural failures.
 */
export function evenExplorationBranches(
  { strata, cells, expected, costs }: PlanCells,
  events: number,
): Float64Array {
  const shallow = { classes: strata.classes };
  const pools = cells.map((cell) => {
    if (!strata.isDeep || cell.stratum < FIRST_FAILURE_STRATUM) return cellIndex(cell, shallow);
    const first = firstFailureClassOf(cell.stratum, strata);
    const stratum = stratumForFailureCount(stratumDepth(cell.stratum, strata), first, shallow);
    return cellIndex({ ...cell, stratum }, shallow);
  });
  const pooled = new Map<number, number>();
  for (const [i, pool] of pools.entries()) pooled.set(pool, (pooled.get(pool) ?? 0) + expected[i]);
  const each = events / Math.max(pooled.size, cellsPerLevel(shallow));
  return expected.map((failures, i) => {
    if (failures === 0) return 0;
    const branches = (focusLimit(cells[i]) * each) / costs[i];
    return failures * Math.min(branches / pooled.get(pools[i])!, MAX_OVERSAMPLING);
  });
}

/**
 * Returns the exploring `branches`, reduced in each cell where their weights would make them negligible for a
 * `tolerance` in seconds per replication. The reduction depends on the weight, so it also thins the branches
 * of a state whose exposure the pilot has underestimated. Each cell keeps a share for the services that need
 * no precision.
 */
export function withFewerNegligibleBranches(
  branches: Float64Array,
  { cells, lengths }: Pick<MeasuredCells, "cells" | "lengths">,
  tolerance: number,
): Float64Array {
  return branches.map((count, i) => {
    if (lengths[i] === 0 || tolerance === 0) return count;
    const useful = (cells[i].failures * lengths[i]) / (NEGLIGIBLE_BRANCH_SHARE * tolerance);
    return Math.max(EQUAL_PRECISION_BUDGET_SHARE * count, Math.min(count, useful));
  });
}

/**
 * Returns the factor, at most 1, on the branches that explore `cell`. If a level of relevance was brief in
 * the pilot, its full share would take a frequency that starts a burst of branches wherever the level lasts.
 */
export function focusLimit({ exposure, stratumExposure }: MeasuredCell): number {
  return Math.min(1, (EXPLORATION_FOCUS_MAX * exposure) / stratumExposure);
}

/**
 * Returns the cells in `candidates` that a budget of `events` can explore at `EXPLORATION_BRANCHES_MIN`
 * branches each. Cells are added one whole depth (see `stratumDepth`) at a time, and those of depth 0 are
 * always included.
 */
function affordable(
  candidates: readonly number[],
  { strata, cells, costs }: PlanCells,
  events: number,
): number[] {
  const depthOf = (cell: number): number => stratumDepth(cells[cell].stratum, strata);
  let chosen = candidates.filter((cell) => depthOf(cell) === 0);
  for (let depth = 1; chosen.length < candidates.length; depth++) {
    const deeper = candidates.filter((cell) => depthOf(cell) <= depth);
    if (EXPLORATION_BRANCHES_MIN * deeper.reduce((sum, cell) => sum + costs[cell], 0) > events) break;
    chosen = deeper;
  }
  return chosen;
}

/**
 * Returns whether a plan with these `frequencies` would inject failures in a new stratum. A stratum is new if
 * a failure is in progress in it and the pilot has started no branch there yet.
 */
export function exploresNewStratum(pilot: PilotStatistics, frequencies: Float64Array): boolean {
  const { exposure, branches, replications } = pilot;
  const stratumOf = (cell: number): number => cellAt(cell, pilot).stratum;
  const tried = new Set([...branches.keys()].filter((cell) => branches[cell] > 0).map(stratumOf));
  return exposure.some(
    (seconds, cell) =>
      seconds * frequencies[cell] >= EXPLORATION_BRANCHES_MIN * replications &&
      stratumOf(cell) >= FIRST_FAILURE_STRATUM &&
      !tried.has(stratumOf(cell)),
  );
}
