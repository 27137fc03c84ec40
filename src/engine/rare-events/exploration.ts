/**
 * Spends part of the importance-sampling effort on failures that have shown no harm yet. A loss of data can
 * take several rare failures in a row, so a pilot run sees it only if it injects each of them on purpose.
 */
import type { Model } from "../../model/model.ts";
import { SourceNumbers } from "../../model/source-numbers.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import type { SourceClass } from "./source-classes.ts";
import { AFTER_FIRST, firstClassOf, IN_MAINTENANCE, type Strata } from "./strata.ts";

/**
 * Importance sampling spreads part of its effort evenly over all kinds of failure and system states. That
 * part may inject a failure at most this many times as often as it occurs naturally. Without the limit, a
 * state that the system is hardly ever in would get its whole share of injections in one short burst.
 */
export const MAX_OVERSAMPLING = 1e6;

/** The share of the exploration that goes to chains of failures that can each destroy disks. */
const DESTRUCTIVE_SHARE = 0.5;

/** The cells of a plan. A cell pairs a stratum with a class of failures. */
interface PlanCells {
  readonly strata: Strata;
  /** The natural failures per replication in each cell, or 0 if none may be injected there. */
  readonly expected: Float64Array;
  /** The events that one branch in each cell takes. */
  readonly cost: Float64Array;
  /** Whether each class can destroy disks. */
  readonly destructive: readonly boolean[];
}

/** Returns whether each of the `sources` of `model` can destroy disks. */
export function destructiveClasses(model: Model, sources: readonly SourceClass[]): boolean[] {
  const { firstCommonCause, firstDiskLoss, firstBadChange } = new SourceNumbers(model);
  const destroys = (process: number): boolean => model.processes[process].diskLoss > 0;
  const isDestructive = (source: number): boolean => {
    if (source < firstCommonCause) return destroys(source);
    if (source < firstDiskLoss) return model.commonCauses[source - firstCommonCause].processes.some(destroys);
    return source < firstBadChange;
  };
  return sources.map(({ members }) => members.some(isDestructive));
}

/** Adds to the `branches` of each cell of deep strata its share of `events`, the budget for exploration. */
export function withExploration(
  branches: Float64Array,
  { strata, expected, cost, destructive }: PlanCells,
  events: number,
): Float64Array {
  const { classes } = strata;
  const stratumOf = (cell: number): number => Math.floor(cell / classes);
  const open = [...expected.keys()].filter((cell) => expected[cell] > 0);
  const isInChain = (cell: number): boolean =>
    destructive[cell % classes] &&
    (stratumOf(cell) < AFTER_FIRST || destructive[firstClassOf(stratumOf(cell), strata)]);
  const inChains = open.filter(isInChain).length;
  const forChains = inChains > 0 ? DESTRUCTIVE_SHARE * events : 0;
  const extra = new Float64Array(branches.length);
  /** For each class, the cell in which most of its failures occur. */
  const usual: (number | undefined)[] = [];
  for (const cell of open) {
    const share = (events - forChains) / open.length + (isInChain(cell) ? forChains / inChains : 0);
    extra[cell] = share / cost[cell];
    if (expected[cell] >= expected[usual[cell % classes] ?? cell]) usual[cell % classes] = cell;
  }
  // A burst needs a path of high weight, and only branches of low weight follow a failure that is injected.
  const mayBurst = (stratum: number): boolean => {
    if (stratum < AFTER_FIRST) return stratum === IN_MAINTENANCE;
    const first = usual[firstClassOf(stratum, strata)];
    return first === undefined || branches[first] + extra[first] <= expected[first];
  };
  return branches.map((count, cell) => {
    const most = mayBurst(stratumOf(cell)) ? MAX_OVERSAMPLING * expected[cell] : Infinity;
    return count + Math.min(extra[cell], most);
  });
}

/** Returns whether the pilot has reached a deep stratum in which it has not injected any failure yet. */
export function hasUnexploredStratum({ classes, isDeep, exposure, branches }: PilotStatistics): boolean {
  const isUsed = (cells: Float64Array, first: number): boolean =>
    cells.subarray(first, first + classes).some((amount) => amount > 0);
  for (let first = AFTER_FIRST * classes; isDeep && first < exposure.length; first += classes)
    if (isUsed(exposure, first) && !isUsed(branches, first)) return true;
  return false;
}
