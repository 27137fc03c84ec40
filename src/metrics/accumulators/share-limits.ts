/** Describes how much error the SLOs on a share of years or windows tolerate in synthesized years. */
import { openTime } from "../../model/hours.ts";
import type { BudgetObjective } from "../../model/services.ts";
import { YEAR } from "../../text/units.ts";

/** The error from pooling that an SLO tolerates, as a share of the breaches that it allows. */
const TOLERATED_SHARE = 0.1;

/** An SLO that two outages can breach together, although neither does so alone. */
export interface ShareLimit {
  /** The error budget of one year or window, in seconds. */
  readonly budget: number;
  /** The largest harmless error in the number of breaches per year. */
  readonly tolerance: number;
  /**
   * The chance p above which a cause with wear-out or a calendar can exceed `tolerance`. A Poisson process
   * lets it strike twice with a chance of p^2 / 2.
   */
  readonly leastChance: number;
  /** The weighted downtime from such causes in branches, with each outage capped at `budget`. */
  regular: number;
}

export function shareLimitsOf(slos: readonly BudgetObjective[]): ShareLimit[] {
  return slos.flatMap(({ availability, window = YEAR, years, windows, hours }) => {
    if (availability === undefined || (years ?? windows) === undefined) return [];
    const allowed = Math.min(1 - (years ?? 0), ((1 - (windows ?? 0)) * YEAR) / window);
    const tolerance = TOLERATED_SHARE * allowed;
    const budget = Math.max(1, ((1 - availability) * window * openTime(hours, 0, YEAR)) / YEAR);
    return { budget, tolerance, leastChance: Math.sqrt(2 * tolerance), regular: 0 };
  });
}
