/** The API types of release 0.1.0, and the exported types that combine its fields with the current ones. */
import type { Difference as DifferenceRow } from "../../analysis/compare/comparison.ts";
import type { AvailabilitySloWithVerdict as CurrentObjective } from "../../metrics/definitions/service/objective.ts";
import type {
  Result as CurrentResult,
  ServiceResult as CurrentService,
  ServiceSetResult as CurrentSet,
} from "../../metrics/estimates/result.ts";
import type { Interval } from "../../statistics/interval.ts";

/** The result of a run. */
export interface Result extends CurrentResult, LegacyResultFields {
  readonly services: readonly ServiceResult[];
  readonly sets: readonly SetResult[];
}

interface SetResult extends CurrentSet {
  readonly services: readonly ServiceResult[];
}

/** The result of one service. */
export interface ServiceResult extends CurrentService, LegacyServiceFields {
  readonly objective: Objective | undefined;
}

/**
 * A row of differences.arrow: the value of a service's metric in the scenario `variant`, minus its value in
 * the baseline `than`.
 */
export type Difference = DifferenceRow & LegacyDifferenceFields;

interface Objective extends CurrentObjective, LegacyObjectiveFields {}

/** @deprecated Use `Result`. */
export interface RunResult extends LegacyResultFields {
  readonly services: readonly ServiceEstimates[];
}

/** @deprecated Use `ServiceResult`. */
export interface ServiceEstimates extends LegacyServiceFields {
  readonly name: string;
  /** The observed time of one replication, in seconds. */
  readonly observed: number;
  readonly objective?: Objective;
}

/**
 * A row of metrics.arrow. Undefined and infinite numbers are null.
 * @deprecated Use the `metrics` of a `ServiceResult`, which are `Interval`s by name.
 */
export interface MetricRow {
  readonly variant: string;
  readonly subject: string;
  readonly metric: string;
  readonly unit: string;
  readonly estimate: number | null;
  readonly lower: number | null;
  readonly upper: number | null;
  readonly confidence: number | null;
  readonly replications: number;
  readonly method: string;
}

export interface LegacyResultFields {
  /** @deprecated Use `run.scenario.name`. */
  readonly name: string;
  /** @deprecated Use `run.seed`. */
  readonly seed: string;
  /** @deprecated Use `run.replications.finished`. */
  readonly replications: number;
  /** @deprecated Use `run.interrupted`. */
  readonly interrupted: boolean;
  /** @deprecated Use `services[].metrics`, `sets`, `platform`, `rules` and `cost`. */
  readonly metrics: readonly MetricRow[];
  /** @deprecated Use `run.warnings`. */
  readonly warnings: readonly string[];
}

export interface LegacyServiceFields {
  /** @deprecated Use `run.replications.finished` of the result. */
  readonly replications: number;
  /** @deprecated Use `observations` of any entry in `shares`. */
  readonly replicationsWithOutages: number;
  /** @deprecated Use one minus `metrics.availability`. */
  readonly unavailability: Interval;
  /** @deprecated Use `metrics.availability`. */
  readonly availability: Interval;
  /** @deprecated Use `metrics.nines`. */
  readonly nines: Interval;
  /** @deprecated Use `metrics.downtime_per_year`. */
  readonly downtimePerYear: Interval;
  /** @deprecated Use `metrics.outages_per_year`. */
  readonly outagesPerYear: Interval;
  /** @deprecated Use `metrics.outage_duration_mean`, `_median`, `_p95` and `_longest`. */
  readonly outages?: OutageDurations;
  /**
   * @deprecated Use `metrics.availability_median_year`, `_worst_year_in_10`, `_worst_year_in_100` and
   * `metrics.share_of_years_without_outage`.
   */
  readonly years?: YearlyEstimates;
  /** @deprecated Use `shares.downtime_share`. */
  readonly causes: readonly DowntimeShare[];
  /** @deprecated Use `shares.downtime_share_level`. */
  readonly levels: readonly DowntimeShare[];
  /** @deprecated Use `shares.downtime_share_phase`. */
  readonly phases: readonly DowntimeShare[];
}

export interface LegacyObjectiveFields {
  /** @deprecated Use `metrics.chance_of_meeting_objective` of the service. */
  readonly chance: { readonly of: "year" | "history"; readonly value: Interval };
  /** @deprecated Use `metrics.error_budget`, `_left` and `_left_share` of the service. */
  readonly budget: { readonly allowed: number; readonly left: Interval; readonly leftShare?: Interval };
  /** @deprecated Use `metrics.replications_to_decide` of the service. */
  readonly replicationsToDecide?: number;
}

export interface LegacyDifferenceFields {
  /** @deprecated Use `estimate`, `lower`, `upper`, `confidence` and `method`. */
  readonly value: Interval;
  /** @deprecated Use `variance_saved`. */
  readonly varianceSaved: number;
  /** @deprecated Use `replications_needed`, which is NaN whenever this field is undefined. */
  readonly replicationsNeeded: number | undefined;
  /**
   * @deprecated There is no replacement. This is the number of replications in which the variants differ,
   * which is 0 if `verdict` is "alike".
   */
  readonly differing: number;
}

/** Statistics of a service's outage durations, in seconds. */
export interface OutageDurations {
  /** The number of outages from which the quantiles are estimated. */
  readonly count: number;
  readonly replications: number;
  readonly mean: Interval;
  readonly median: Interval;
  readonly p95: Interval;
  readonly longest: number;
  /** True if the longest outage was still in progress at the end of the horizon. */
  readonly longestCensored: boolean;
}

export interface YearlyEstimates {
  /** The number of complete years that were simulated. */
  readonly years: number;
  readonly replications: number;
  readonly picked: readonly {
    readonly name: "median_year" | "worst_year_in_10" | "worst_year_in_100";
    /**
     * The quantile of yearly downtime that `name` selects, in seconds. For example, `worst_year_in_10` is the
     * 90th percentile.
     */
    readonly downtime: Interval;
  }[];
  readonly withoutOutage: Interval;
}

export interface DowntimeShare {
  readonly name: string;
  readonly share: Interval;
}
