/** The HTML report of a batch, which compares its scenarios and links to their own reports. */

import type { Result } from "../../../metrics/estimates/result.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joinEstimateAndInterval } from "../../../text/format/rough.ts";
import { drawIntervalChart, type IntervalRow } from "../../charts/index.ts";
import {
  type Document,
  type Figure,
  figure,
  section,
  table,
  text,
  warningToneLine,
} from "../../document/document.ts";
import type { BatchReportData } from "../../read/batch.ts";
import type { ShellCommand } from "../../read/run-data.ts";
import type { RunRow } from "../compare/design-rows.ts";
import { isDrill } from "../period.ts";
import { sloMarginsSection } from "../run/plausible-range.ts";
import { commandBlocks, REPRODUCE_HEADING } from "../run/reproduce.ts";
import { replicationsText } from "../run/sentences.ts";
import { withConfidenceLevel } from "../services.ts";
import { timeCell } from "../study/service-columns.ts";
import { CHART_TONE_BY_VERDICT } from "../verdict.ts";
import { engineVersionMismatchWarning, warningsSection } from "../warnings.ts";
import { mostInfluentialParameterBlock, parameterEffectTables } from "./effects.ts";
import {
  BATCH_SUMMARY_ROWS_MAX,
  batchHeadline,
  batchRows,
  batchSummary,
  metricsByRunSection,
  unfinishedRunsWarning,
  verdictsTable,
} from "./summary.ts";

export function batchDocument(
  { finished, unfinished, links, grid, diagnostics = [] }: BatchReportData,
  commands: readonly ShellCommand[],
): Document {
  const runs = finished.map(({ result }) => result);
  const [rows, allRows] = [batchRows(runs, BATCH_SUMMARY_ROWS_MAX), batchRows(runs)];
  const blocks = [
    engineVersionMismatchWarning(runs.map(({ run }) => run)),
    section(
      { id: "answer", label: "Overview", title: batchHeadline(runs) },
      text(
        unfinishedRunsWarning(runs, unfinished),
        ...diagnostics.map(({ message }) => warningToneLine(message)),
      ),
      mostInfluentialParameterBlock(grid, runs),
      downtimeFigure(rows),
    ),
    section({ id: "effects", title: "What mattered" }, parameterEffectTables(grid, runs)),
    section(
      { id: "downtime", title: "Downtime and SLOs" },
      batchSummary(runs, { rows: BATCH_SUMMARY_ROWS_MAX, elsewhere: "listed under All services", links }),
    ),
    warningsSection(runs, "", "batch"),
    metricsByRunSection(runs),
    sloMarginsSection(runs),
    allRows.length > rows.length &&
      section({ id: "services", title: "All services", fold: "screen" }, verdictsTable(allRows, links)),
    section(
      { id: "scenarios", title: "Scenarios", summary: "Titles, replications and reports", fold: "screen" },
      table<Result>("The scenarios of the batch", runs, [
        [
          "scenario",
          ({
            run: {
              scenario: { name },
            },
          }) => ({ estimate: name, interval: "", href: links.get(name) }),
        ],
        ["title", ({ run: { scenario } }) => scenario.title !== scenario.name && scenario.title],
        ["simulated", ({ run }) => `${replicationsText(run)}, seed ${run.seed}`],
      ]),
    ),
    section({ id: "again", ...REPRODUCE_HEADING, summary: undefined }, commandBlocks(commands, finished)),
  ];
  return { title: `Batch of ${formatCountWithNoun(runs.length + unfinished.length, "scenario")}`, blocks };
}

/**
 * Charts the downtime of each service in each scenario, highest first. A service that appears in several
 * scenarios gets its own heading, and the headings are sorted by the share of error budget used, largest
 * first. All other services come last. Runs with scripted faults are left out, because they have no rates.
 */
function downtimeFigure(rows: readonly RunRow[]): Figure | false {
  const downtimeOf = ({ service }: RunRow): number => service.metrics.downtime_per_year.estimate;
  const rated = rows.filter(({ result }) => !isDrill(result));
  if (rated.length === 0) return false;
  const services = groupByKey(
    rated.toSorted((a, b) => downtimeOf(b) - downtimeOf(a)),
    ({ service }) => service.name,
  )
    .map(([, found]) => found)
    .sort((a, b) => mostBudgetUsed(b) - mostBudgetUsed(a));
  const shared = services.filter(({ length }) => length > 1).flat();
  const others = services
    .filter(({ length }) => length === 1)
    .flat()
    .sort((a, b) => downtimeOf(b) - downtimeOf(a));
  const marks = [
    ...shared.map((row) => chartRow(row, row.result.run.scenario.name, row.service.name)),
    ...others.map((row) =>
      chartRow(row, `${row.result.run.scenario.name}: ${row.service.name}`, shared[0] && "Other services"),
    ),
  ];
  const title = "Downtime per year against the error budget of the SLO (log scale)";
  const description = marks
    .map(
      ({ group, label, value = "", detail = "" }) =>
        `${group === undefined ? "" : `${group}, `}${label}: ${joinEstimateAndInterval({ estimate: value, interval: detail })}.`,
    )
    .join(" ");
  const axis = `${withConfidenceLevel("downtime per year", rated[0].result.run)}; left is better`;
  const chart = { id: "downtime-chart", title, description, rows: marks, axis, reference: "SLO" };
  return figure(title, () => drawIntervalChart({ ...chart, scale: "downtime" }));
}

/**
 * Returns the largest share of an error budget that any of `rows` uses, or -1 if none has an error budget.
 */
function mostBudgetUsed(rows: readonly RunRow[]): number {
  const shares = rows.map(({ service: { metrics } }) =>
    metrics.error_budget?.estimate ? metrics.downtime_per_year.estimate / metrics.error_budget.estimate : -1,
  );
  return Math.max(...shares);
}

function chartRow({ service, figures }: RunRow, label: string, group?: string): IntervalRow {
  const { metrics, objective } = service;
  const { estimate: value, interval: detail } = timeCell(figures);
  const verdict = objective && CHART_TONE_BY_VERDICT[objective.verdict];
  const reference = objective && metrics.error_budget?.estimate;
  return { ...metrics.downtime_per_year, label, group, value, detail, verdict, reference };
}
