/**
 * Defines how much error an SLO on a share of years or windows tolerates in synthesized years. These years
 * are built by pooling the episodes from importance sampling into a Poisson process.
 */
import { secondsWithinHours } from "../../model/hours.ts";
import type { ErrorBudgetSlo } from "../../model/services.ts";
import { YEAR } from "../../text/units.ts";

/**
 * The tolerated error in the number of breaches in synthesized years, as a fraction of the number that the
 * SLO allows.
 */
const TOLERATED_SHARE = 0.1;

/**
 * The error tolerance of an SLO on a share of years or windows. Two outages together can breach such an SLO,
 * although neither does so alone.
 */
export interface PoolingTolerance {
  /** The error budget of one year or window, in seconds. */
  readonly budget: number;
  /** The largest harmless error in the number of breaches per year. */
  readonly tolerance: number;
  /**
   * The yearly probability p above which a cause with wear-out or a fixed schedule makes the synthesized
   * years wrong by more than `tolerance`. The error arises because a Poisson process lets the cause strike
   * twice, with a probability of p^2 / 2.
   */
  readonly leastChance: number;
  /**
   * The weighted downtime in branches from the causes whose probability exceeds `leastChance`, with each
   * outage capped at `budget`.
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
