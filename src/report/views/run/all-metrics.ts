/** The detailed tables of a run: service metrics, platform activity, placement rules and costs. */

import { COST_TOTAL_METRICS, DOWNTIME_COST_METRICS } from "../../../metrics/definitions/cost.ts";
import { labeledMetrics } from "../../../metrics/definitions/metric.ts";
import { PLATFORM_METRICS } from "../../../metrics/definitions/platform.ts";
import { PLACEMENT_RULE_METRICS } from "../../../metrics/definitions/rule.ts";
import { AVAILABILITY_METRICS } from "../../../metrics/definitions/service/availability.ts";
import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import { SERVICE_SET_METRICS } from "../../../metrics/definitions/service-set.ts";
import type { RunManifest } from "../../../metrics/estimates/manifest.ts";
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { formatRareChance } from "../../../text/format/chance.ts";
import { formatMoney, formatPercentInterval } from "../../../text/format/format.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { type Cell, groupedTable, type Section, section, table } from "../../document/document.ts";
import { MEMBERS_LISTED_MAX } from "../copies.ts";
import {
  availabilityAgainstSlos,
  flooredAvailability,
  hasExplicitPrecision,
  hasSloBelowDowntimeFloor,
} from "../floor.ts";
import { type LabeledCell, labelAndValueColumns, labeledServiceMetrics, metricColumns } from "../metrics.ts";
import { availabilityFigure, withConfidenceLevel } from "../services.ts";
import { SLO_VERDICT_CELLS, serviceSloVerdictCell } from "../verdict.ts";

/**
 * Builds the "All metrics" section, which lists every estimate of each service and the means over sets of
 * identical services.
 */
export function allMetricsSection({ services, sets, run }: Result, prefix = ""): Section | undefined {
  const single = services.filter((service) => !sets.some((set) => set.services.includes(service)));
  const chartRows = [
    ...single.map(({ name, objective, metrics }) => ({
      label: name,
      availability: metrics.availability,
      objective,
    })),
    ...sets.map(({ name, services: members, metrics }) => ({
      label: `${name} (mean of ${members.length})`,
      availability: metrics.mean_availability,
      objective: undefined,
    })),
  ];
  const setRows = sets.map((set) => ({ ...set, thresholds: set.services[0].thresholds }));
  const groups = single.map((service) => ({
    title: service.name,
    rows: [...labeledServiceMetrics(service, "page"), ...sloRows(service)],
  }));
  return section(
    {
      id: `${prefix}services`,
      title: "All metrics",
      summary: "Every estimate for every service",
      fold: "screen",
    },
    chartRows.length > 0 &&
      availabilityFigure(`${prefix}services-chart`, chartRows, hasExplicitPrecision(run)),
    groupedTable(
      "All metrics of each service",
      groups,
      labelAndValueColumns("metric", withConfidenceLevel("estimate", run)),
    ),
    table("Means over identical services", setRows, [
      ["identical services", ({ name, services: members }) => `${name} (${members.length})`],
      [
        "SLO",
        ({ services: members }) =>
          members[0].thresholds.length > 0 &&
          `met by ${members.filter(({ thresholds }) => overallVerdict(thresholds) === "met").length} of ${members.length}`,
      ],
      ...metricColumns(SERVICE_SET_METRICS),
    ]),
    sets.map(({ name, services: members }) =>
      section(
        {
          title: `All ${members.length} ${name} services`,
          fold: "always",
          isPageOnly: members.length > MEMBERS_LISTED_MAX,
        },
        table(`The ${name} services`, members, [
          ["service", (member) => member.name],
          ["SLO", serviceSloVerdictCell],
          ...metricColumns(AVAILABILITY_METRICS),
        ]),
      ),
    ),
  );
}

/**
 * Returns a row with the estimate behind each SLO verdict. Plain availability SLOs are skipped, because the
 * service's metrics already include availability.
 */
function sloRows({ thresholds }: ServiceResult): LabeledCell[] {
  return thresholds.flatMap(({ measure, budget, words, reached, verdict, recovery }) => {
    if (reached === undefined || (measure === "downtime" && budget === undefined)) return [];
    const slo = `"${words}" (${SLO_VERDICT_CELLS[verdict].estimate})`;
    if (recovery !== undefined)
      return { label: `chance of a breach of ${slo}`, cell: formatRareChance(complementInterval(reached)) };
    if (measure === "downtime")
      return {
        label: `availability for ${slo}`,
        cell: flooredAvailability(
          reached,
          hasSloBelowDowntimeFloor({ thresholds }),
          availabilityAgainstSlos(reached, thresholds),
        ),
      };
    const label =
      measure === "degraded" ? `time not degraded for ${slo}` : `${measure} that comply with ${slo}`;
    return { label, cell: formatPercentInterval(reached) };
  });
}

/**
 * Lists placement rule violations, omitting hard rules that were never violated. `isHard` says whether each
 * rule is hard, and is undefined where the run did not store that.
 */
export function ruleViolationsSection(
  { rules }: Result,
  isHard: readonly (boolean | undefined)[],
  prefix = "",
): Section | undefined {
  const rows = rules
    .map((rule, i) => ({ ...rule, must: isHard[i] }))
    .filter(({ must, metrics }) => !must || metrics.rule_violation_mean !== undefined);
  return section(
    { id: `${prefix}rules`, title: "Placement rule violations", label: "Placement rules", fold: "screen" },
    table("Violations of each placement rule", rows, [
      ["rule", ({ name }) => name],
      ["strength", ({ must }) => (must === undefined ? "not stored" : must ? "hard" : "soft")],
      ...metricColumns(PLACEMENT_RULE_METRICS),
    ]),
  );
}

/** Lists platform activity, such as restarts and migrations, omitting events that never happened. */
export function platformActivitySection({ platform, run }: Result, prefix = ""): Section | undefined {
  const rows = labeledMetrics(PLATFORM_METRICS, "page").flatMap(({ name, label, format, unit }) => {
    const value = platform[name];
    return value !== undefined && value.estimate > 0 ? { label, cell: format(value, unit) } : [];
  });
  return section(
    {
      id: `${prefix}activity`,
      title: "Platform activity",
      summary: "Failures, restarts and migrations",
      fold: "screen",
    },
    table("Platform activity", rows, labelAndValueColumns("activity", withConfidenceLevel("estimate", run))),
  );
}

export function costSection({ run: { cost }, cost: estimates }: Result, prefix = ""): Section | undefined {
  if (cost === undefined) return undefined;
  const { currency, items, period_s } = cost;
  const rows: LabeledCell[] = items.map(({ name, total, optional }) => ({
    label: name,
    cell: { estimate: formatMoney(total, currency), interval: optional ? "optional" : "" },
  }));
  if (items.length > 0) rows.push({ label: COST_TOTAL_METRICS.cost_period.label, cell: totalCostCell(cost) });
  const { label, format } = DOWNTIME_COST_METRICS.cost_downtime_period;
  const downtime = estimates.cost_downtime_period;
  if (downtime !== undefined) rows.push({ label, cell: format(downtime, currency) });
  const title = `Cost over ${formatPeriodLength(period_s)}`;
  return section(
    { id: `${prefix}cost`, title, label: "Cost", fold: "screen" },
    table(title, rows, labelAndValueColumns("item", "amount")),
  );
}

/** Formats the total cost without optional items, and the total with them if that differs. */
export function totalCostCell({
  total,
  total_with_optional: most,
  currency,
}: NonNullable<RunManifest["cost"]>): Cell {
  return {
    estimate: formatMoney(total, currency),
    interval: most > total ? `${formatMoney(most, currency)} with optional items` : "",
  };
}
