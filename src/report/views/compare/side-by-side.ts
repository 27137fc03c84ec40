/** The metrics of several runs in tables with one column for each run. */
import { type CostPerNine, costsPerNineOverCheapest } from "../../../analysis/compare/cost-per-nine.ts";
import { COST_TOTAL_METRICS, DOWNTIME_COST_METRICS } from "../../../metrics/definitions/cost.ts";
import { labeledMetrics, type MetricFamilyValue } from "../../../metrics/definitions/metric.ts";
import { PLATFORM_METRICS } from "../../../metrics/definitions/platform.ts";
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { formatMoney, formatMoneyInterval, formatShareOfTotal } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import {
  type Cell,
  numericColumn,
  quietLine,
  type Section,
  section,
  type TableBlock,
  type TableColumn,
  table,
  text,
} from "../../document/document.ts";
import { hasExplicitPrecision } from "../floor.ts";
import { labeledServiceMetrics } from "../metrics.ts";
import { totalCostCell } from "../run/all-metrics.ts";
import { availabilityFigure, withConfidenceLevel } from "../services.ts";
import { qualifiedVerdictCell } from "../verdict.ts";
import { serviceNamesByImportance } from "./service-order.ts";

interface MetricLine {
  readonly label: string;
  readonly cell: Cell | string | false | undefined;
}

export function sideBySideSection(runs: readonly Result[]): Section | undefined {
  const names = serviceNamesByImportance(runs);
  const serviceIn = ({ services }: Result, name: string): ServiceResult | undefined =>
    services.find((service) => service.name === name);
  const chartRows = names.flatMap((group) =>
    runs.flatMap((result) => {
      const { objective, metrics } = serviceIn(result, group) ?? {};
      return metrics
        ? { label: result.run.scenario.name, group, availability: metrics.availability, objective }
        : [];
    }),
  );
  const cost = runs.find(({ run }) => run.cost !== undefined)?.run.cost;
  const perNine = costsPerNineOverCheapest(runs);
  return section(
    {
      id: "side-by-side",
      title: "Side by side",
      summary: withConfidenceLevel("All metrics", runs[0].run),
      fold: "screen",
    },
    availabilityFigure("side-by-side-chart", chartRows, hasExplicitPrecision(runs[0].run)),
    names.map((name) => byRun(name, runs, (result) => serviceRows(serviceIn(result, name)))),
    byRun("platform activity", runs, (result) => activityRows(result, runs)),
    cost && [
      byRun(`cost over ${formatPeriodLength(cost.period_s)}`, runs, costRows),
      byRun("cost per nine gained", runs, (_, i) =>
        perNine.map(({ service, results }) => ({
          label: service,
          cell: perNineCell(results[i], cost.currency),
        })),
      ),
      text(
        perNine.length > 0 &&
          quietLine("Nines gained are relative to the cheapest design, without optional items."),
      ),
    ],
  );
}

/** Builds a table with one column per run, matching the rows of different runs by their labels. */
function byRun(
  title: string,
  runs: readonly Result[],
  rowsOf: (result: Result, index: number) => readonly MetricLine[],
): TableBlock | undefined {
  const filled = runs.flatMap((result, run) =>
    rowsOf(result, run).flatMap((row) => (row.cell ? { ...row, run } : [])),
  );
  type Joined = [label: string, cells: typeof filled];
  return table<Joined>(
    `${title}, side by side`,
    groupByKey(filled, ({ label }) => label),
    [
      [title, ([label]) => label],
      ...runs.map(
        ({ run: { scenario } }, i): TableColumn<Joined> => [
          numericColumn(scenario.name),
          ([, cells]) => cells.find(({ run }) => run === i)?.cell,
        ],
      ),
    ],
  );
}

function serviceRows(service: ServiceResult | undefined): MetricLine[] {
  if (service === undefined) return [];
  return [
    { label: "SLO", cell: qualifiedVerdictCell(service) },
    ...labeledServiceMetrics(service, "alone"),
    { label: "main root cause", cell: largestCauseCell(service.shares.downtime_share) },
    { label: "longest recovery phase", cell: largestCauseCell(service.shares.downtime_share_phase) },
  ];
}

/** A share of downtime whose confidence interval is wider than this is reported as "insufficient data". */
const SHARE_WIDTH_MAX = 0.9;

export function largestCauseCell([largest]: readonly MetricFamilyValue[]): Cell | undefined {
  if (largest === undefined) return undefined;
  const { of, value } = largest;
  const isVague = value.upper - value.lower > SHARE_WIDTH_MAX;
  return {
    estimate: causeDisplayName(of),
    interval: isVague ? "insufficient data" : formatShareOfTotal(value).estimate,
  };
}

/** Returns a run's rows of platform metrics, such as restarts, omitting any that are 0 in all `runs`. */
function activityRows({ platform }: Result, runs: readonly Result[]): MetricLine[] {
  return labeledMetrics(PLATFORM_METRICS, "beside")
    .filter(({ name }) => runs.some((run) => (run.platform[name]?.estimate ?? 0) > 0))
    .map(({ name, label, format, unit }) => {
      const value = platform[name];
      return { label, cell: value?.estimate === 0 ? "none seen" : value && format(value, unit) };
    });
}

function costRows({ run: { cost }, cost: { cost_downtime_period: downtime } }: Result): MetricLine[] {
  const { label, format } = DOWNTIME_COST_METRICS.cost_downtime_period;
  return [
    {
      label: COST_TOTAL_METRICS.cost_period.label,
      cell: cost && cost.items.length > 0 && totalCostCell(cost),
    },
    { label, cell: cost && downtime && format(downtime, cost.currency) },
  ];
}

const PER_NINE = { cheapest: "cheapest", "no difference": "no significant difference", fewer: "fewer nines" };

function perNineCell(result: CostPerNine | undefined, currency: string): MetricLine["cell"] {
  if (result?.kind !== "more") return result && PER_NINE[result.kind];
  const { value } = result;
  if (value.upper === 0) return { estimate: "more nines", interval: "at the same cost" };
  return Number.isNaN(value.estimate)
    ? `below ${formatMoney(value.upper, currency)}`
    : formatMoneyInterval(value, currency);
}
