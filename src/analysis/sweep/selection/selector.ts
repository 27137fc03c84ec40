/** Defines the interface and result of the sequential procedures that select one design of a sweep. */
import type { Slo } from "../../../metrics/definitions/service/thresholds.ts";
import type { ObservationRequest } from "../../../statistics/selection.ts";
import type { DesignSummary } from "../../study/design-summary.ts";

/**
 * The default indifference zone, as a fraction of the error budget. The zone is the smallest difference in
 * downtime that a sweep must detect. A sweep that minimizes downtime uses:
 * zone = this fraction × max(error budget, lowest downtime in the first stage)
 */
export const DEFAULT_INDIFFERENCE_SHARE = 0.1;

/**
 * The goals of a selection:
 * - `cheapest`: the cheapest design that meets every SLO.
 * - `least-downtime`: of those that meet every SLO, the one at which one service has the least downtime.
 */
export const SELECTION_GOALS = ["cheapest", "least-downtime"] as const;
type SelectionGoal = (typeof SELECTION_GOALS)[number];

/**
 * The possible states of a design in a selection:
 * - `meets`, `misses`: it meets every SLO, or misses at least one.
 * - `dropped`: it costs more than a design that meets every SLO.
 * - `standing`, `eliminated`: it may still have the least downtime, or has been ruled out.
 * - `alike`: it was dropped in favor of a design with identical downtime in every replication.
 * - `overloaded`: it cannot carry its load after a failure that it is meant to survive, and is not simulated.
 */
export const SELECTION_STATUSES = [
  "meets",
  "misses",
  "undecided",
  "dropped",
  "standing",
  "eliminated",
  "alike",
  "overloaded",
] as const;
export type SelectionStatus = (typeof SELECTION_STATUSES)[number];

/** The outcome of `sweep --select`: the selected design, if any, and the status of every design. */
export interface SweepSelectionResult {
  readonly goal: SelectionGoal;
  /** The services whose SLOs must be met, or the single service whose downtime is minimized. */
  readonly services: readonly string[];
  /**
   * For each service, the indifference zone in seconds of downtime per year: the difference in downtime below
   * which the selection may decide either way. It is NaN if the zone cannot be expressed as downtime.
   */
  readonly indifference: readonly number[];
  /** The probability of correct selection. */
  readonly confidence: number;
  /** The number of the selected design, or undefined if none is known to meet the SLOs. */
  readonly selected?: number;
  /**
   * Whether the selection, or the finding that no design meets the SLOs, holds at the confidence level.
   */
  readonly isDecided: boolean;
  /** The selection status of each design, such as `meets` or `eliminated`. */
  readonly statuses: readonly SelectionStatus[];
}

/**
 * The replications simulated so far at one design. `service` is an index into the reported services.
 */
export interface DesignObservations {
  readonly replications: number;
  /** The replications before which no decision may be made, because they could all miss a rare harm. */
  readonly leastReplications?: number;
  unavailabilities(service: number): Float64Array;
  /**
   * Returns the value of the quantity that `slo` limits in each replication. The last replications are
   * missing if the limit on stored outages was reached.
   */
  sloValues(service: number, slo: Slo): Float64Array;
}

export const NO_OBSERVATIONS: DesignObservations = {
  replications: 0,
  unavailabilities: () => new Float64Array(0),
  sloValues: () => new Float64Array(0),
};

export interface DesignSelectorInput {
  readonly summaries: readonly DesignSummary[];
  /** The names of the judged services. */
  readonly services: readonly string[];
  /** The numbers of the designs that may be selected. The others are overloaded. */
  readonly eligible: readonly number[];
  /**
   * The observations from each design's replications. They grow as the caller simulates more
   * replications.
   */
  readonly observations: readonly DesignObservations[];
}

/**
 * A sequential procedure that selects a design of a sweep. The caller asks `wanted` which replications
 * to simulate next, and calls `update` once all of them are complete, until `wanted` returns an empty list.
 */
export interface DesignSelector {
  wanted(): readonly ObservationRequest[];
  update(): void;
  choice(): SweepSelectionResult;
}

export interface DesignSelectorOptions {
  readonly confidence: number;
  /**
   * The largest difference in downtime that counts as a tie, in seconds per year. The default depends on the
   * goal:
   * - `cheapest`: a tenth of the error budget.
   * - `least-downtime`: the larger of a tenth of the error budget (5 minutes without an SLO) and a tenth of
   *   the lowest downtime in the first stage.
   */
  readonly indifference?: number;
  /** The maximum number of replications per design. */
  readonly maximum: number;
}
