/** The cost of the modeled infrastructure and of its downtime. */

/**
 * The cost of the modeled infrastructure and of its downtime, in one currency. Costs are not simulated, but
 * are computed from the estimates afterward.
 */
export interface CostModel {
  /** The currency code: three capital letters, such as USD. */
  readonly currency: string;
  /** The period over which costs are totaled, in seconds. */
  readonly period: number;
  readonly items: readonly CostItem[];
  /** The cost of each service's downtime. These costs add up when several services are down together. */
  readonly downtime: readonly DowntimeCost[];
}

export interface CostItem {
  readonly name: string;
  /** The cost of the item over the whole `CostModel.period`. */
  readonly total: number;
  /** Whether the item is optional. Totals are reported both with and without optional items. */
  readonly optional: boolean;
}

export interface DowntimeCost {
  /** The service whose downtime has this cost, as an index into `Model.services`. */
  readonly service: number;
  readonly perSecond: number;
}
