/**
 * The statistics that importance-sampling branches collect, as plain data. They are summed over pilot
 * replications to compute the next branching plan.
 */

import { STATISTICS_PER_SERVICE } from "../observers/availability.ts";
import { IN_MAINTENANCE, stratumCount, UNDISTURBED } from "./strata.ts";

export interface PilotStatistics {
  readonly classes: number;
  replications: number;
  /** The number of events simulated outside importance-sampling branches. */
  nominalEvents: number;
  /** The total number of events simulated, including those in importance-sampling branches. */
  events: number;
  /**
   * The statistics being estimated, summed over replications: all services' downtimes, then their outage
   * counts, then their downtimes from infrastructure causes.
   */
  readonly totals: Float64Array;
  /**
   * The time in seconds during which failures could occur, multiplied by the importance-sampling weight.
   * There is one entry for each stratum (category of system state, such as healthy or in maintenance) and,
   * within it, each class of failure sources.
   */
  readonly exposure: Float64Array;
  /**
   * The number of importance-sampling branches for each stratum (category of system state) and, within it,
   * each class of failure sources.
   */
  readonly branches: Float64Array;
  /**
   * The number of events simulated in importance-sampling branches, excluding their sub-branches. Indexed by
   * sampling stratum (the category of system state, such as healthy or in maintenance) and then by class of
   * failure sources.
   */
  readonly branchEvents: Float64Array;
  /**
   * The total simulated time of the importance-sampling branches, in seconds. It is indexed by stratum (the
   * system's state when a failure is forced) and then by the class of the forced failure.
   */
  readonly branchSeconds: Float64Array;
  /**
   * For each statistic in `totals`, the sum over importance-sampling branches of the squared amount that a
   * branch adds to the statistic. That amount includes sub-branches and is scaled as if the branch had weight
   * 1. Each array is indexed by stratum (the system's state when a failure is forced) and then by the class
   * of the forced failure.
   */
  readonly squares: readonly Float64Array[];
}

export function emptyPilotStatistics(services: number, classes: number): PilotStatistics {
  const statistics = STATISTICS_PER_SERVICE * services;
  const cells = stratumCount(classes) * classes;
  return {
    classes,
    replications: 0,
    nominalEvents: 0,
    events: 0,
    totals: new Float64Array(statistics),
    exposure: new Float64Array(cells),
    branches: new Float64Array(cells),
    branchEvents: new Float64Array(cells),
    branchSeconds: new Float64Array(cells),
    squares: Array.from({ length: statistics }, () => new Float64Array(cells)),
  };
}

/**
 * Returns whether at least one failure was in progress for more than half of the pilot's simulated time.
 * `horizon` is the length of one replication in seconds.
 */
export function isMostlyBroken(
  { classes, exposure, replications }: PilotStatistics,
  horizon: number,
): boolean {
  const healthySeconds = Array.from(
    { length: classes },
    (_, sourceClass) =>
      exposure[UNDISTURBED * classes + sourceClass] + exposure[IN_MAINTENANCE * classes + sourceClass],
  );
  return Math.max(...healthySeconds) < (replications * horizon) / 2;
}

/** Adds the pilot statistics in `more` to `total`, in place. */
export function addPilotStatistics(total: PilotStatistics, more: PilotStatistics): void {
  total.replications += more.replications;
  total.nominalEvents += more.nominalEvents;
  total.events += more.events;
  for (const name of ["totals", "exposure", "branches", "branchEvents", "branchSeconds"] as const)
    add(total[name], more[name]);
  total.squares.forEach((squares, statistic) => {
    add(squares, more.squares[statistic]);
  });
}

function add(sums: Float64Array, more: Float64Array): void {
  for (let i = 0; i < sums.length; i++) sums[i] += more[i];
}
