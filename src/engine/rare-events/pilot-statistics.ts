/**
 * The statistics collected from branches (copies of the simulation with an injected failure), as plain data.
 * They are summed over short pilot replications to decide how often to inject each kind of failure.
 */

import type { Model } from "../../model/model.ts";
import { STATISTICS_PER_SERVICE } from "../observers/availability.ts";
import { recoveryTotalsLength } from "../observers/recovery-totals.ts";
import type { ProbeOutcome } from "./probes.ts";
import {
  MAINTENANCE_STRATUM,
  type StrataLayout,
  strataOf,
  stratumCount,
  UNDISTURBED_STRATUM,
} from "./strata.ts";
import { RARE_OUTAGES_PER_REPLICATION } from "./tuning.ts";

export interface PilotStatistics extends StrataLayout {
  readonly services: number;
  replications: number;
  /**
   * The number of events on the nominal path. It excludes the copies of the simulation into which
   * importance sampling injects extra failures.
   */
  nominalEvents: number;
  /**
   * The total number of events simulated, including those in the copies of the simulation into which
   * importance sampling injects extra failures.
   */
  events: number;
  /**
   * The statistics being estimated, summed over replications. The array holds four blocks with one value per
   * service: downtime, outage count, downtime caused by infrastructure, and degraded time (only if an SLO
   * limits it). The entries of `RecoveryTotalsAccumulator` follow.
   */
  readonly totals: Float64Array;
  /**
   * For each entry of `totals`, the sum of the squared contributions of the top-level branches, which start
   * directly from a nominal path.
   */
  readonly branchSquares: Float64Array;
  /**
   * The seconds spent in each system state, such as healthy or in maintenance, multiplied by the
   * importance-sampling weight. There is a separate entry for each failure class, such as the crashes of one
   * cluster's hosts. The index is `state * classes + class`.
   */
  readonly exposure: Float64Array;
  /**
   * The number of branches, which are copies of the simulation with an extra failure injected. Indexed by the
   * system's state (such as healthy or in maintenance) and then by the class of that failure.
   */
  readonly branches: Float64Array;
  /**
   * The cost of importance sampling, as the number of events simulated in branches. A branch's count excludes
   * the events of the branches nested in it. The array is indexed by the system's state when the failure is
   * injected, such as healthy or in maintenance, and then by the class of that failure.
   */
  readonly branchEvents: Float64Array;
  /**
   * The total seconds simulated in branches, the copies of the simulation in which a failure is injected.
   * Indexed by the category of system state (such as healthy or in maintenance), and then by the type of the
   * injected failure.
   */
  readonly branchSeconds: Float64Array;
  /**
   * Sums of squares for estimating the variance of each statistic in `totals`. For downtime, each injected
   * failure adds the square of the downtime that follows it. The array is indexed as `[statistic][cell]`. A
   * cell pairs a system state with a failure class, such as "host crashes during maintenance".
   */
  readonly squares: readonly Float64Array[];
  /** The outcome of the latest replication, if that was a probe. */
  probed?: ProbeOutcome;
  /**
   * True if any replication made a random draw for a failure on demand that importance sampling does not
   * force, whether or not the failure occurred.
   */
  hasUnforcedDraws?: true;
}

export function emptyPilotStatistics(
  services: number,
  strata: StrataLayout,
  recoveryTotals = 0,
): PilotStatistics {
  const statistics = STATISTICS_PER_SERVICE * services + recoveryTotals;
  const cells = stratumCount(strata) * strata.classes;
  return {
    ...strata,
    services,
    replications: 0,
    nominalEvents: 0,
    events: 0,
    totals: new Float64Array(statistics),
    branchSquares: new Float64Array(statistics),
    exposure: new Float64Array(cells),
    branches: new Float64Array(cells),
    branchEvents: new Float64Array(cells),
    branchSeconds: new Float64Array(cells),
    squares: Array.from({ length: statistics }, () => new Float64Array(cells)),
  };
}

/** Returns empty pilot statistics for `model`. `classes` is its number of failure classes. */
export function emptyPilotStatisticsFor(model: Model, classes: number): PilotStatistics {
  return emptyPilotStatistics(model.services.length, strataOf(model, classes), recoveryTotalsLength(model));
}

/**
 * Returns whether at least one failure was in progress for more than half of the simulated time of the pilot,
 * the preliminary run that tunes importance sampling. `horizon` is the length of one replication in seconds.
 */
export function isFailureUsuallyInProgress(
  { classes, exposure, replications }: PilotStatistics,
  horizon: number,
): boolean {
  const healthySeconds = Array.from(
    { length: classes },
    (_, sourceClass) =>
      exposure[UNDISTURBED_STRATUM * classes + sourceClass] +
      exposure[MAINTENANCE_STRATUM * classes + sourceClass],
  );
  return Math.max(...healthySeconds) < (replications * horizon) / 2;
}

/**
 * Returns whether any service averages fewer than `RARE_OUTAGES_PER_REPLICATION` outages per replication.
 * `means` holds a pilot's `totals` divided by its number of replications.
 */
export function hasRareOutages({ services: { length } }: Model, means: Float64Array): boolean {
  return means.subarray(length, 2 * length).some((count) => count < RARE_OUTAGES_PER_REPLICATION);
}

/** Adds the pilot statistics in `more`, multiplied by `weight`, to `total`, in place. */
export function addPilotStatistics(total: PilotStatistics, more: PilotStatistics, weight = 1): void {
  total.replications += weight * more.replications;
  total.nominalEvents += weight * more.nominalEvents;
  total.events += weight * more.events;
  for (const name of [
    "totals",
    "branchSquares",
    "exposure",
    "branches",
    "branchEvents",
    "branchSeconds",
  ] as const)
    add(total[name], more[name], weight);
  total.squares.forEach((squares, statistic) => {
    add(squares, more.squares[statistic], weight);
  });
}

function add(sums: Float64Array, more: Float64Array, weight: number): void {
  for (let i = 0; i < sums.length; i++) sums[i] += weight * more[i];
}
