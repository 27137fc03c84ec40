/**
 * Allows for the outages that a small pilot may have missed. A service can have frequent short outages, such
 * as elections, yet get most of its downtime from the joint failure of one particular pair of hosts. Each
 * cell (a pair of system state and failure class) is therefore assumed to hide a long outage with some
 * probability. That probability falls as the pilot runs more branches in the cell.
 */
import { exp } from "../../statistics/numerics/elementary.ts";
import type { PilotStatistics } from "./pilot-statistics.ts";
import type { FailureClass } from "./source-classes.ts";
import {
  FIRST_FAILURE_STRATUM,
  firstFailureClassOf,
  MAINTENANCE_STRATUM,
  UNDISTURBED_STRATUM,
} from "./strata.ts";
import {
  ASSUMED_CRITICAL_COMPONENTS,
  CRITICAL_HITS_TO_RULE_OUT_OUTAGE,
  UNSEEN_OUTAGE_PRIOR,
} from "./tuning.ts";

/**
 * Returns, for each cell, the mean square of the downtime that the pilot may have missed, per failure and in
 * square seconds. `episodeSeconds` is the mean length of a branch in each cell, or 0 if unknown. The result
 * is 0 if the strata are deep (see `StrataLayout.isDeep`), because such strata get extra branches for
 * exploration instead.
 */
export function missedDowntimeMeanSquares(
  sources: readonly FailureClass[],
  pilot: PilotStatistics,
  episodeSeconds: Float64Array,
): Float64Array {
  const { classes, isDeep } = pilot;
  const criticalShare = ({ members, rate, sectorRate, odds }: FailureClass): number =>
    odds === undefined
      ? Math.min(1, (ASSUMED_CRITICAL_COMPONENTS * rate) / (members.length * sectorRate))
      : 1;
  const lengthOf = ({ lasts, odds }: FailureClass): number => (odds === undefined ? lasts : Infinity);
  return pilot.branches.map((branches, cell) => {
    if (isDeep) return 0;
    const stratum = Math.floor(cell / classes);
    const last = sources[cell % classes];
    const isSecond = stratum >= FIRST_FAILURE_STRATUM && stratum < FIRST_FAILURE_STRATUM + classes;
    // The class of the earlier failure is known only in strata with one failure in progress. In other strata,
    // earlier failures are assumed to be of the class `last`.
    const first = isSecond ? sources[firstFailureClassOf(stratum, pilot)] : last;
    const earlier = stratum === UNDISTURBED_STRATUM ? 0 : isSecond || stratum === MAINTENANCE_STRATUM ? 1 : 2;
    let chance = criticalShare(last) / 2;
    for (let failure = 0; failure < earlier; failure++) chance *= criticalShare(first);
    if (branches * chance > CRITICAL_HITS_TO_RULE_OUT_OUTAGE) return 0;
    const seconds = Math.min(episodeSeconds[cell] || Infinity, lengthOf(first), lengthOf(last));
    if (seconds === Infinity) return 0;
    return (
      UNSEEN_OUTAGE_PRIOR *
      exp(-branches * chance) *
      chance *
      (last.sectorRate / last.rate) *
      seconds *
      seconds
    );
  });
}
