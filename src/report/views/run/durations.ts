/** The distribution of outage durations. */

import { BUSINESS_HOURS_METRICS } from "../../../metrics/definitions/service/business-hours.ts";
import { OUTAGE_DURATION_METRICS } from "../../../metrics/definitions/service/durations.ts";
import type { ServiceMetricCatalog } from "../../../metrics/definitions/service/source.ts";
import { formatCount, formatDuration, formatExactPercent } from "../../../text/format/format.ts";
import { formatRoughValue, PERCENT_SCALE } from "../../../text/format/rough.ts";
import { drawOutageSurvivalCurves, type SurvivalChartPoint } from "../../charts/index.ts";
import {
  figure,
  numericColumn,
  quietLine,
  type Section,
  section,
  type TableBlock,
  type TableColumn,
  table,
  text,
} from "../../document/document.ts";
import type { RunReportData } from "../../read/run-data.ts";
import { metricColumns } from "../metrics.ts";
import { servicesToChart } from "../services.ts";

/** The maximum number of curves in the chart, because more cannot be distinguished. */
export const SURVIVAL_CURVES_MAX = 6;
/** The durations at which the table lists the values of the survival curves, in seconds. */
export const SURVIVAL_TABLE_DURATIONS = [1, 10, 60, 600, 3600, 6 * 3600, 86_400, 7 * 86_400];

export function outageDurationsSection(
  { shown, result }: RunReportData,
  prefix: string,
): Section | undefined {
  const services = shown.filter(({ metrics }) => metrics.outage_duration_median !== undefined);
  if (services.length === 0) return undefined;
  const curves = servicesToChart(result, services)
    .filter(({ survival }) => survival.length > 0)
    .slice(0, SURVIVAL_CURVES_MAX)
    .map(({ name, survival }) => ({ label: name, points: survival }));
  const title = "Share of outages that last longer than a given duration";
  const description = `One survival curve per service, shaded with its ${formatExactPercent(result.run.confidence)} confidence band. The table below has the figures.`;
  const chart = {
    id: `${prefix}durations-chart`,
    title,
    description,
    curves,
    axis: "share of outages that last longer",
  };
  const metricsTable = (caption: string, catalogue: ServiceMetricCatalog): TableBlock | undefined =>
    table(caption, services, [["service", ({ name }) => name], ...metricColumns(catalogue)], {
      hasTitle: true,
    });
  const censored = services
    .filter((service) => service.censored > 0)
    .map(({ name, censored, outages }) => `${formatCount(censored)} of ${formatCount(outages)} for ${name}`);
  return section(
    {
      id: `${prefix}durations`,
      title: "Outage durations",
      summary: "Median, p95 and the whole distribution",
      fold: "screen",
    },
    figure(
      title,
      () => drawOutageSurvivalCurves(chart),
      table(title, SURVIVAL_TABLE_DURATIONS, [
        ["longer than", formatDuration],
        ...curves.map(
          ({ label, points }): TableColumn<number> => [
            numericColumn(label),
            (x) => formatRoughValue(survivalShareAt(points, x), PERCENT_SCALE),
          ],
        ),
      ]),
    ),
    metricsTable("Duration of an outage", OUTAGE_DURATION_METRICS),
    metricsTable("Business hours and out of hours", BUSINESS_HOURS_METRICS),
    text(
      censored.length > 0 &&
        quietLine(
          `Some outages were censored by the end of a replication (${censored.join(", ")}). The Kaplan-Meier estimator accounts for them.`,
        ),
    ),
  );
}

/**
 * Returns the share of values, such as outage durations or data losses, that exceed `x` seconds on the
 * survival curve `points`.
 */
export function survivalShareAt(points: readonly SurvivalChartPoint[], x: number): number {
  return points.findLast((point) => point.x <= x)?.share ?? 1;
}
