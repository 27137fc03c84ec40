/**
 * Some SLOs must be met in a given share of years or windows. This module defines how much error is tolerated
 * when such an SLO is judged from synthesized years. Those years are built by pooling the episodes from
 * importance sampling into a Poisson process.
 */
import { secondsWithinHours } from "../../model/hours.ts";
import type { ErrorBudgetSlo } from "../../model/services.ts";
import { YEAR } from "../../text/units.ts";

/**
 * The tolerated error in the number of SLO breaches that synthesized years show, as a fraction of the number
 * of breaches that the SLO allows.
 */
const TOLERATED_SHARE = 0.1;

/**
 * The tolerated error when synthesized years are used to judge an SLO that must be met in a given share of
 * years or windows. Two outages together can breach such an SLO, although neither does so alone.
 */
export interface PoolingTolerance {
  /** The error budget of one year or window, in seconds. */
  readonly budget: number;
  /** The largest harmless error in the number of breaches per year. */
  readonly tolerance: number;
  /**
   * The threshold for the yearly probability p of a cause with wear-out or a fixed schedule: sqrt(2 *
   * `tolerance`). A Poisson process wrongly lets such a cause strike twice in a year, with probability p^2 /
   * 2. Above the threshold, this error in the synthesized years exceeds `tolerance`.
   */
  readonly leastChance: number;
  /**
   * The weighted downtime in branches, in seconds, from causes with wear-out or a fixed schedule whose yearly
   * probability exceeds `leastChance`. Each outage is capped at `budget`.
   */
  regular: number;
}

export function poolingTolerancesOf(slos: readonly ErrorBudgetSlo[]): PoolingTolerance[] {
  return slos.flatMap(({ availability, window = YEAR, years, windows, hours }) => {
    if (availability === undefined || (years ?? windows) === undefined) return [];
    const allowed = Math.min(1 - (years ?? 0), ((1 - (windows ?? 0)) * YEAR) / window);
    const tolerance = TOLERATED_SHARE * allowed;
    const budget = Math.max(1, ((1 - availability) * window * secondsWithinHours(hours, 0, YEAR)) / YEAR);
    return { budget, tolerance, leastChance: Math.sqrt(2 * tolerance), regular: 0 };
  });
}
