/** The distribution of downtime over single years, against the error budget. */

import { SLO_METRICS } from "../../../metrics/definitions/service/objective.ts";
import { isApproximate } from "../../../metrics/definitions/service/pooling.ts";
import { YEARLY_DOWNTIME_METRICS } from "../../../metrics/definitions/service/years.ts";
import type { ServiceEstimates } from "../../../metrics/estimates/result.ts";
import { formatCount, formatDuration } from "../../../text/format/format.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { formatRoughValue, PERCENT_SCALE } from "../../../text/format/rough.ts";
import { YEAR } from "../../../text/units.ts";
import { drawYearlyDowntimeChart } from "../../charts/index.ts";
import {
  type Figure,
  figure,
  numericColumn,
  quietLine,
  type Section,
  section,
  type TableColumn,
  type TextLine,
  table,
  text,
} from "../../document/document.ts";
import type { RunReportData, ServiceWithChartData } from "../../read/run-data.ts";
import { metricColumns } from "../metrics.ts";
import { servicesToChart } from "../services.ts";

/** The yearly downtimes at which the table lists the values of the curves, in seconds. */
const LANDMARKS = [0, 60, 600, 3600, 4 * 3600, 12 * 3600, 86_400];

export const YEARLY_DOWNTIME_HEADING = {
  title: "Good and bad years",
  summary: "The distribution of downtime per year",
  fold: "screen",
} as const;

export function yearlyDowntimeSection({ shown, result }: RunReportData, prefix: string): Section | undefined {
  const services = shown.filter(({ years }) => years.length > 0);
  if (services.length === 0) return undefined;
  const [{ hasBranches, years }] = services;
  const source = hasBranches
    ? "These years are synthesized from the sampled outages."
    : `The run simulated ${formatCount(years.length)} years.`;
  const name: TableColumn<ServiceWithChartData> = ["service", (service) => service.name];
  const withSlo = services.filter((service) => annualBudget(service) !== undefined);
  return section(
    { id: `${prefix}years`, ...YEARLY_DOWNTIME_HEADING },
    text(
      `Most years have less downtime than the mean, and a few have far more. ${source}`,
      approximateYearsLine(services),
    ),
    table("Downtime in a single year", services, [name, ...metricColumns(YEARLY_DOWNTIME_METRICS)], {
      hasTitle: true,
    }),
    table("Error budget", withSlo, [name, ...metricColumns(SLO_METRICS)], { hasTitle: true }),
    servicesToChart(result, services).map((service) =>
      yearlyDowntimeFigure(`${prefix}years-${service.index}-chart`, [{ label: "", service }]),
    ),
  );
}

/**
 * Returns the service's error budget in seconds per year. Returns undefined if it has no error budget, or
 * only a budget per window.
 */
function annualBudget({ objective, thresholds }: ServiceWithChartData): number | undefined {
  const isPerWindow = thresholds.some(({ budget }) => budget?.setsObjective);
  return objective === undefined || isPerWindow ? undefined : (1 - objective.availability) * YEAR;
}

/**
 * Draws the distribution of yearly downtime for each variant of a service, and marks the error budget if all
 * variants share it.
 */
export function yearlyDowntimeFigure(
  id: string,
  curves: readonly { readonly label: string; readonly service: ServiceWithChartData }[],
): Figure {
  const title = `${curves[0].service.name}: share of years that exceed a given downtime`;
  const budgets = new Set(curves.map(({ service }) => annualBudget(service)));
  const budget = budgets.size === 1 ? [...budgets][0] : undefined;
  const variants = curves.map(({ label, service }) => ({ label, downtimes: service.years }));
  const share = (years: Float64Array, limit: number): string =>
    formatRoughValue(shareOfValuesAbove(years, limit), PERCENT_SCALE);
  const description = variants
    .map(({ label, downtimes }) => {
      const breaches =
        budget === undefined ? "" : `, and ${share(downtimes, budget)} exceed the error budget`;
      return `${label && `${label}: `}${share(downtimes, 0)} of years have downtime${breaches}.`;
    })
    .join(" ");
  const marks = [...LANDMARKS, ...(budget === undefined ? [] : [budget])].sort((a, b) => a - b);
  return figure(
    title,
    () => drawYearlyDowntimeChart({ id, title, description, variants, budget }),
    table(title, marks, [
      ["downtime above", (mark) => formatDuration(mark) + (mark === budget ? " (error budget)" : "")],
      ...variants.map(
        ({ label, downtimes }): TableColumn<number> => [
          numericColumn(label || "share of years"),
          (mark) => share(downtimes, mark),
        ],
      ),
    ]),
  );
}

/** Returns the share of the values that are above `limit`. */
export function shareOfValuesAbove(values: Float64Array, limit: number): number {
  return values.filter((value) => value > limit).length / values.length;
}

/**
 * Returns a note that names the services whose yearly figures are approximate because their outages do not
 * follow a Poisson process.
 */
export function approximateYearsLine(services: readonly ServiceEstimates[]): TextLine | false {
  const names = services.flatMap(({ name, metrics }) =>
    isApproximate(metrics.share_of_years_without_outage) ? name : [],
  );
  const subject =
    names.length === services.length
      ? "Percentiles and chances"
      : `Percentiles and chances of ${formatAbridgedNameList(names, 2, " and ")}`;
  return names.length > 0 && quietLine(`${subject} are approximate; --method plain counts whole years.`);
}
