/** Estimates the frequency, duration and downtime of each service's outages by root cause. */
import { scaleInterval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { normalizeRow } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { CAUSES_TABLE } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { DowntimeAttributionAccumulator } from "../accumulators/attributed-downtime.ts";
import type { CategoryTotalsAccumulator } from "../accumulators/breakdown.ts";
import type { ModelSummary } from "../accumulators/run-accumulator.ts";
import {
  type ConfidenceIntervalOptions,
  estimateRatePerYear,
  estimateShareOfTime,
} from "../definitions/estimators.ts";

/** A row of causes.arrow. */
export type ServiceRootCauseRow = RowOf<typeof CAUSES_TABLE>;

/**
 * Returns one row per root cause of the service with the index `service`, sorted by downtime, highest first.
 */
export function rootCauseRowsOf(
  model: Pick<ModelSummary, "name" | "services" | "causes" | "horizon" | "warmUp">,
  service: number,
  attributed: DowntimeAttributionAccumulator,
  options: ConfidenceIntervalOptions,
): ServiceRootCauseRow[] {
  const observed = model.horizon - model.warmUp;
  const rows = attributed.byCause.codes.map((cause) => {
    const meanOf = (breakdown: CategoryTotalsAccumulator): number =>
      momentsOf(attributed.of(breakdown, cause)).mean;
    const shares = attributed.of(attributed.byCause, cause).map((seconds) => seconds / observed);
    const downtime = scaleInterval(estimateShareOfTime(shares, options), YEAR);
    const rate = estimateRatePerYear(attributed.of(attributed.outages, cause), observed, options);
    return normalizeRow(CAUSES_TABLE, {
      variant: model.name,
      service: model.services[service].name,
      cause: model.causes[cause] ?? "unknown",
      downtime_s_per_year: downtime.estimate,
      downtime_lower: downtime.lower,
      downtime_upper: downtime.upper,
      per_year: rate.estimate,
      per_year_lower: rate.lower,
      per_year_upper: rate.upper,
      duration_s: meanOf(attributed.byCause) / meanOf(attributed.outages),
      long_per_year: (meanOf(attributed.longOutages) * YEAR) / observed,
      long_duration_s: meanOf(attributed.longDowntime) / meanOf(attributed.longOutages),
    });
  });
  return rows.sort((a, b) => b.downtime_s_per_year - a.downtime_s_per_year);
}
