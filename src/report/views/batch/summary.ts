/** The summary of a batch: the services of independent scenarios, grouped by the verdict on their SLOs. */

import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import { hasReversibleVerdict } from "../../../metrics/estimates/verdict-doubts.ts";
import { formatRareChance } from "../../../text/format/chance.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import {
  type Blocks,
  type Cell,
  groupedTable,
  numericColumn,
  type TableBlock,
  type TextLine,
  text,
  warningToneLine,
} from "../../document/document.ts";
import { costTable } from "../compare/costs.ts";
import { DESIGN_COLUMN, type RunRow, runRowOf } from "../compare/design-rows.ts";
import { largestCauseCell, sideBySideSection } from "../compare/side-by-side.ts";
import { ONE_SCREEN_TABLE_ROWS_MAX, servicesThatFitTable } from "../compare/summary.ts";
import { omittedCausesLine } from "../omissions.ts";
import { areDrills, isDrill } from "../period.ts";
import { quorumsOfRunsSection } from "../quorums.ts";
import { rolloutsOfRunsSection } from "../rollouts.ts";
import {
  intervalUncertaintyKindsNote,
  omittedServicesLine,
  serviceNameCell,
  servicesInDisplayOrder,
} from "../services.ts";
import { degradedColumns, downtimeColumns } from "../study/service-columns.ts";
import { sloRowsOf, sloTables } from "../study/slo-tables.ts";
import {
  qualifiedVerdictCell,
  SLO_VERDICT_CELLS,
  serviceSloVerdictCell,
  shortSloTargetText,
  sloHeadline,
} from "../verdict.ts";
import { SIDE_BY_SIDE_SCENARIOS_MAX } from "../warnings.ts";

/**
 * The approximate row limit of a batch summary. Beyond it, services without a missed or undecided SLO may be
 * omitted.
 */
export const BATCH_SUMMARY_ROWS_MAX = 60;

/**
 * Returns a row for each service of each run, limited to about `most` rows. Each scenario keeps its first
 * service in display order, and every service with a missed or undecided SLO.
 */
export function batchRows(runs: readonly Result[], most = Infinity): RunRow[] {
  const all = runs.map((result) =>
    servicesInDisplayOrder(result).map((service) => runRowOf(result, service)),
  );
  const each = all.flat().length <= most ? Infinity : Math.max(1, Math.floor(most / runs.length));
  return all.flatMap((rows) => rows.filter(({ service }, i) => i < each || hasOpenSlo(service)));
}

/**
 * Returns the tables of all metrics, with a column for each run. The tables are omitted if there are too many
 * runs, their costs are not comparable, or any run has only scripted faults.
 */
export function metricsByRunSection(runs: readonly Result[]): Blocks {
  return [
    fitInColumns(runs, 0) && !areDrills(runs) && sideBySideSection(runs),
    quorumsOfRunsSection(runs),
    rolloutsOfRunsSection(runs),
  ];
}

function fitInColumns(runs: readonly Result[], unfinished: number): boolean {
  // Beside yearly rates, the total of a drill would be scaled to a year too.
  const isMixed = runs.some(isDrill) && !areDrills(runs);
  return (
    !isMixed && runs.length + unfinished <= SIDE_BY_SIDE_SCENARIOS_MAX && comparableCosts(runs).length <= 1
  );
}

/**
 * Returns whether the side-by-side summary suits the runs. There must be few runs, all or none of them must
 * be drills, and their costs must be comparable. One screen must fit at least one service of each run and
 * every missed or undecided SLO.
 */
export function fitsSideBySide(runs: readonly Result[], unfinished: number): boolean {
  if (!fitInColumns(runs, unfinished)) return false;
  const names = servicesThatFitTable(runs, ONE_SCREEN_TABLE_ROWS_MAX);
  return runs.every((result) => {
    const services = servicesInDisplayOrder(result);
    const hidden = services.filter(({ name }) => !names.includes(name));
    return hidden.length === 0 || (hidden.length < services.length && !hidden.some(hasOpenSlo));
  });
}

/** Groups the runs that have costs by their currency and cost period. */
function comparableCosts(runs: readonly Result[]): Result[][] {
  const priced = runs.filter(({ run }) => run.cost !== undefined);
  return groupByKey(priced, ({ run: { cost } }) => `${cost?.currency} ${cost?.period_s}`).map(
    ([, same]) => same,
  );
}

function hasOpenSlo({ thresholds }: ServiceResult): boolean {
  return thresholds.some(({ verdict }) => verdict !== "met");
}

/** Returns a heading that counts the SLO verdicts of all runs. */
export function batchHeadline(runs: readonly Result[]): string {
  const headline = sloHeadline(runs.flatMap(({ services }) => services));
  const [reason, ...others] = new Set(undecidedReasonsOf(runs).map((each) => each.reason));
  return reason === undefined || others.length > 0 ? headline : `${headline} (${reason})`;
}

/** Returns a warning that names the interrupted `runs` and the scenarios in `notRun`, if there are any. */
export function unfinishedRunsWarning(
  runs: readonly Result[],
  notRun: readonly string[],
): TextLine | undefined {
  const interrupted = runs.filter(({ run }) => run.interrupted).map(({ run }) => run.scenario.name);
  const names = [...interrupted, ...notRun];
  if (names.length === 0) return undefined;
  const subject = `${formatCountWithNoun(names.length, "scenario")} ${names.length === 1 ? "has" : "have"}`;
  return warningToneLine(`${subject} not finished: ${formatAbridgedNameList(names, Infinity)}.`);
}

interface BatchSummaryOptions {
  /** The approximate row limit, which is passed to `batchRows`. */
  readonly rows: number;
  /** Tells the reader where to find services left out of the table. */
  readonly elsewhere: string;
  /** The address of each scenario's own report, by the scenario's name. */
  readonly links?: ReadonlyMap<string, string>;
}

/** Builds the tables of verdicts and costs, with their notes. */
export function batchSummary(runs: readonly Result[], options: BatchSummaryOptions): Blocks {
  const rows = batchRows(runs, options.rows);
  const leading = rows[0]?.service.name;
  return [
    verdictsTable(rows, options.links),
    rows.length > 0 && sloTables<RunRow>(runs[0].run, sloRowsOf(rows), [DESIGN_COLUMN]),
    comparableCosts(runs).map((comparable) => costTable(comparable, [])),
    text(
      runs.every(({ services }) => services.some(({ name }) => name === leading)) &&
        omittedCausesLine(runs, leading),
      ...undecidedLines(runs),
      omittedServicesLine(batchRows(runs).length - rows.length, options.elsewhere),
      rows.length > 0 &&
        intervalUncertaintyKindsNote(
          runs,
          rows.map(({ service }) => service),
        ),
    ),
  ];
}

export function verdictsTable(
  rows: readonly RunRow[],
  links?: ReadonlyMap<string, string>,
): TableBlock | undefined {
  if (rows.length === 0) return undefined;
  const groups = (["missed", "undecided", "met", undefined] as const).map((verdict) => ({
    title: verdict === undefined ? "No SLO" : `SLO ${SLO_VERDICT_CELLS[verdict].estimate}`,
    rows: rows.filter(({ service }) => overallVerdict(service.thresholds) === verdict),
  }));
  const scenarioCell = ({ result }: RunRow): Cell => {
    const { name } = result.run.scenario;
    return { estimate: name, interval: "", href: links?.get(name) };
  };
  return groupedTable("Each service in each scenario", groups, [
    ["design", scenarioCell],
    ["service", ({ result, service }) => serviceNameCell(result, service)],
    ["SLO", sloCell],
    ...downtimeColumns(rows[0].result.run),
    ...degradedColumns(rows[0].result.run, rows),
    [
      numericColumn("chance of data loss per year"),
      ({ figures: { recovery } }) => recovery.lossChance && formatRareChance(recovery.lossChance).estimate,
    ],
    [
      { title: "main root cause", isOptional: true },
      ({ service }) => largestCauseCell(service.shares.downtime_share),
    ],
  ]);
}

/**
 * Returns the SLO cell of a row: the target if the service has one SLO, or a short summary of the verdicts if
 * it has several.
 */
function sloCell({ service }: RunRow): Cell | undefined {
  const cell = qualifiedVerdictCell(service);
  if (cell === undefined) return undefined;
  const doubt = hasReversibleVerdict(service) ? cell.interval : "";
  const [first, ...others] = service.thresholds;
  const target = shortSloTargetText(first) ?? (first.measure === "years" ? "yearly" : "per window");
  return { estimate: others.length > 0 ? cell.estimate : target, interval: doubt, tone: cell.tone };
}

function undecidedReasonsOf(runs: readonly Result[]): { name: string; reason: string }[] {
  return runs.flatMap(({ run, services }) =>
    services.flatMap((service) => {
      const reason = serviceSloVerdictCell(service)?.interval;
      return reason ? { name: run.scenario.name, reason } : [];
    }),
  );
}

/** Says why SLOs are undecided, with one line for each reason. The headline gives a single reason. */
function undecidedLines(runs: readonly Result[]): string[] {
  const reasons = groupByKey(undecidedReasonsOf(runs), ({ reason }) => reason);
  return (reasons.length > 1 ? reasons : []).map(([reason, found]) => {
    const names = found.map(({ name }) => name);
    return `Reason for undecided SLOs in ${formatAbridgedNameList(names, Infinity)}: ${reason}.`;
  });
}
