/**
 * Spends part of the importance-sampling effort on failures that have shown no harm yet. A loss of data can
 * take several rare failures in a row, so a pilot run sees it only if it injects each of them on purpose.
 */
import type { Model } from "../../model/model.ts";
import { FailureSourceNumbers } from "../../model/source-numbers.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import type { FailureClass } from "./source-classes.ts";
import {
  FIRST_FAILURE_STRATUM,
  firstFailureClassOf,
  hasMissingCopies,
  MAINTENANCE_STRATUM,
  type StrataLayout,
  stratumCount,
  stratumDepth,
  stratumForFailureCount,
} from "./strata.ts";
import { EXPLORATION_BRANCHES_MIN, MAX_OVERSAMPLING } from "./tuning.ts";

/** The cells of a plan. A cell pairs a stratum with a class of failures. */
interface PlanCells {
  readonly strata: StrataLayout;
  /**
   * The expected number of natural failures per replication in each cell, or 0 if no failure may be injected
   * in that cell.
   */
  readonly expected: Float64Array;
  /** For each cell, the cost of one branch, in simulated events. */
  readonly cost: Float64Array;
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
  cells: PlanCells,
  events: number,
): Float64Array {
  const { strata, expected, cost, destructive } = cells;
  const { classes } = strata;
  const stratumOf = (cell: number): number => Math.floor(cell / classes);
  const open = [...expected.keys()].filter((cell) => expected[cell] > 0);
  const isInChain = (cell: number): boolean => {
    const stratum = stratumOf(cell);
    if (!destructive[cell % classes]) return false;
    return (
      stratum < FIRST_FAILURE_STRATUM ||
      hasMissingCopies(stratum, strata) ||
      destructive[firstFailureClassOf(stratum, strata)]
    );
  };
  const extra = pooledShares(cells, events / 3);
  for (const chosen of [open, open.filter(isInChain)].map((all) => affordable(all, cells, events / 3))) {
    const each = events / 3 / chosen.reduce((sum, cell) => sum + cost[cell], 0);
    for (const cell of chosen) extra[cell] += each;
  }
  /**
   * For each failure class, the cell in which the class has the most natural failures. A cell is a pair of a
   * system state and a class.
   */
  const usual: (number | undefined)[] = [];
  for (const cell of open)
    if (expected[cell] >= expected[usual[cell % classes] ?? cell]) usual[cell % classes] = cell;
  // Returns whether the cells of a stratum need the `MAX_OVERSAMPLING` limit. Only a path of high weight can
  // start a burst of branches in a rarely visited stratum. If the first failure that leads to the stratum is
  // forced, only branches of low weight reach the stratum, so no limit is needed.
  const mayBurst = (stratum: number): boolean => {
    if (stratum < FIRST_FAILURE_STRATUM) return stratum === MAINTENANCE_STRATUM;
    const first = usual[firstFailureClassOf(stratum, strata)];
    return first === undefined || branches[first] + extra[first] <= expected[first];
  };
  return branches.map((count, cell) => {
    const most = mayBurst(stratumOf(cell)) ? MAX_OVERSAMPLING * expected[cell] : Infinity;
    return count + Math.min(extra[cell], most);
  });
}

/**
 * Divides a budget of `events` evenly among pools of cells, and returns the number of branches for each cell.
 * A pool holds the cells that would be a single cell without `StrataLayout.isDeep`. Within a pool, each cell
 * gets branches in proportion to its expected number of natural failures.
 */
function pooledShares({ strata, expected, cost }: PlanCells, events: number): Float64Array {
  const { classes } = strata;
  const pooledCellOf = (cell: number): number => {
    const stratum = Math.floor(cell / classes);
    if (stratum < FIRST_FAILURE_STRATUM) return cell;
    const pooled = stratumForFailureCount(
      stratumDepth(stratum, strata),
      firstFailureClassOf(stratum, strata),
      {
        classes,
      },
    );
    return pooled * classes + (cell % classes);
  };
  const pooled = new Float64Array(stratumCount({ classes }) * classes);
  expected.forEach((failures, cell) => {
    pooled[pooledCellOf(cell)] += failures;
  });
  return expected.map((failures, cell) => {
    if (failures === 0) return 0;
    return (
      failures * Math.min(events / pooled.length / cost[cell] / pooled[pooledCellOf(cell)], MAX_OVERSAMPLING)
    );
  });
}

/**
 * Returns the cells in `candidates` that a budget of `events` can explore at `EXPLORATION_BRANCHES_MIN`
 * branches each. Cells are added one whole depth (see `stratumDepth`) at a time, and those of depth 0 are
 * always included.
 */
function affordable(candidates: readonly number[], { strata, cost }: PlanCells, events: number): number[] {
  const depthOf = (cell: number): number => stratumDepth(Math.floor(cell / strata.classes), strata);
  let chosen = candidates.filter((cell) => depthOf(cell) === 0);
  for (let depth = 1; chosen.length < candidates.length; depth++) {
    const deeper = candidates.filter((cell) => depthOf(cell) <= depth);
    if (EXPLORATION_BRANCHES_MIN * deeper.reduce((sum, cell) => sum + cost[cell], 0) > events) break;
    chosen = deeper;
  }
  return chosen;
}

/**
 * Returns whether a plan with these `frequencies` would inject failures in a new stratum. A stratum is new if
 * a failure is in progress in it and the pilot has started no branch there yet.
 */
export function exploresNewStratum(pilot: PilotStatistics, frequencies: Float64Array): boolean {
  const { classes, exposure, branches, replications } = pilot;
  for (let first = FIRST_FAILURE_STRATUM * classes; first < exposure.length; first += classes) {
    const isNew = branches.subarray(first, first + classes).every((count) => count === 0);
    const isPlanned = (seconds: number, i: number): boolean =>
      seconds * frequencies[first + i] >= EXPLORATION_BRANCHES_MIN * replications;
    if (isNew && exposure.subarray(first, first + classes).some(isPlanned)) return true;
  }
  return false;
}
