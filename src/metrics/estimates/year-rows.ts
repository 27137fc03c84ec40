/** Builds the distribution of each service's downtime in a single year, as the rows of years.arrow. */
import { explicitLongRunTarget, type ServiceObjectives } from "../../model/services.ts";
import type { RowOf } from "../../tables/table.ts";
import type { YEARLY_DOWNTIME_TABLE } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";
import { annualDowntimeEstimators, type PeriodDowntimeEstimators } from "../definitions/service/periods.ts";
import { compliantYearShare } from "../definitions/service/years.ts";

type YearRow = RowOf<typeof YEARLY_DOWNTIME_TABLE>;
type YearPoint = Pick<YearRow, "quantile" | "downtime_s" | "mark">;

const PERCENTILES = Array.from({ length: 99 }, (_, i) => (i + 1) / 100);
const QUANTILES = [...PERCENTILES, 0.995, 0.998, 0.999, 0.9995, 0.9998, 0.9999];

const MARKS: ReadonlyMap<number, YearRow["mark"]> = new Map([
  [0.5, "median"],
  [0.9, "p90"],
  [0.99, "p99"],
]);

/**
 * Returns the rows of years.arrow, first of the services and then of the totals. The list is empty if a
 * replication is shorter than a year.
 */
export function yearRows(accumulator: RunAccumulator, confidence: number): YearRow[] {
  const { model, services, totals, uncertainty } = accumulator;
  const rowsOf = (service: string, points: readonly YearPoint[], factor = 1): YearRow[] =>
    points
      .toSorted((a, b) => a.quantile - b.quantile || a.downtime_s - b.downtime_s)
      .map((point) => ({ variant: model.name, service, ...point, downtime_s: factor * point.downtime_s }));
  return [
    ...model.services.flatMap((service, i) => {
      const years = annualDowntimeEstimators(services[i], confidence, uncertainty);
      return years
        ? rowsOf(service.name, [...quantilePoints(years), ...budgetPoints(service, services[i], years)])
        : [];
    }),
    ...totals.flatMap(({ total, mean }) => {
      const years = annualDowntimeEstimators(mean, confidence, uncertainty);
      return years ? rowsOf(total.name, quantilePoints(years), total.members.length) : [];
    }),
  ];
}

function quantilePoints(years: PeriodDowntimeEstimators): YearPoint[] {
  const withoutOutage = years.upTo(0)?.estimate ?? 0;
  const points = QUANTILES.flatMap((quantile) => {
    const mark = MARKS.get(quantile) ?? null;
    // Skip a quantile that falls among the years without an outage, because the "no outage" row covers it.
    // Quantiles with a label in `MARKS` are not skipped.
    const downtime_s = mark === null && quantile <= withoutOutage ? undefined : years.quantileAt(quantile);
    return downtime_s === undefined ? [] : { quantile, downtime_s, mark };
  });
  return [{ quantile: withoutOutage, downtime_s: 0, mark: "no outage" }, ...points];
}

/**
 * Returns the point on the distribution of annual downtime that marks the service's smallest annual error
 * budget. Only SLOs that count all downtime are considered. The result is empty if there is no such SLO.
 */
function budgetPoints(
  service: ServiceObjectives,
  accumulator: ServiceAccumulator,
  years: PeriodDowntimeEstimators,
): YearPoint[] {
  const { yearly = [] } = service;
  const targets = [explicitLongRunTarget(service), ...yearly.map((slo) => slo.availability)];
  const availability = Math.max(...targets.map((target) => target || 0));
  if (availability === 0) return [];
  const share = compliantYearShare({ accumulator, years }, { availability }, yearly.length > 0);
  if (share === undefined) return [];
  return [{ quantile: share.estimate, downtime_s: (1 - availability) * YEAR, mark: "error budget" }];
}
