/** The tables of a comparison's summary that have a row for each service in each design. */

import type { Difference } from "../../../analysis/study/differences/difference.ts";
import type { ServiceResult } from "../../../metrics/estimates/result.ts";
import type { Estimate } from "../../../text/format/format.ts";
import { formatDuration } from "../../../text/format/format.ts";
import { DURATION_UNIT_SCALE } from "../../../text/format/rough.ts";
import { YEAR } from "../../../text/units.ts";
import {
  type Blocks,
  type Cell,
  groupedTable,
  numericColumn,
  quietLine,
  type TableColumn,
  type TextLine,
} from "../../document/document.ts";
import { firstFitting, hasNoWrappedCell } from "../fitting.ts";
import { downtimeCellOrUnderOneSecond } from "../floor.ts";
import { periodOf, perPeriod } from "../period.ts";
import { briefDowntimeCell, withConfidenceLevel } from "../services.ts";
import { degradedColumns, downtimeColumns, hasSloBelowFloor } from "../study/service-columns.ts";
import { qualifiedVerdictCell, shortSloTargetText } from "../verdict.ts";
import {
  baselineDifferenceCell,
  chanceOfBeatingBaselineText,
  differenceFromBaseline,
  mapEstimate,
} from "./change.ts";
import { isDegradedInAnyRun } from "./degraded.ts";
import { type ComparedRuns, differencesInMetric, leadingMetric } from "./design-pairs.ts";
import { DESIGN_COLUMN, type RunRow, rowsOfService } from "./design-rows.ts";
import { anyRunHasDataLossOrRecoverySlo, comparedRecoveryColumns } from "./recovery.ts";

const CHANGE = "change vs\u00a0baseline";
const INFRASTRUCTURE = "infrastructure only";

/** Shows the downtime, degraded time and recovery of the services in `names`. */
export function serviceTables(compared: ComparedRuns, names: readonly string[]): Blocks {
  const { runs, differences } = compared;
  const { run } = runs[0];
  const period = ` ${perPeriod(runs[0])}`;
  const factor = periodOf(runs[0]) / YEAR;
  const change = (metric: Difference["metric"], span?: string): TableColumn<RunRow>[] => [
    [
      numericColumn(span === undefined ? CHANGE : withConfidenceLevel(CHANGE, run), span),
      ({ design, service, figures }) => {
        const pairs = differencesInMetric(differences, service.name, metric);
        const cell = baselineDifferenceCell(pairs, design, DURATION_UNIT_SCALE, factor);
        const pair = differenceFromBaseline(pairs, design);
        if (cell === undefined || pair === undefined || pair.verdict === "alike") return cell;
        if (!figures.isDrill) return downtimeCellOrUnderOneSecond(pair, cell, hasSloBelowFloor(figures));
        const [baseline] = rowsOfService(runs, service.name);
        if (figures.spread !== "none" || baseline.figures.spread !== "none") return cell;
        const amount = formatDuration(Math.abs(factor * pair.estimate));
        return { ...cell, estimate: (pair.estimate < 0 ? "−" : "+") + amount, interval: "" };
      },
    ],
    [
      numericColumn("chance to beat baseline", span),
      ({ design, service }) =>
        chanceOfBeatingBaselineText(differencesInMetric(differences, service.name, metric), design),
    ],
  ];
  const isTotal = (name: string): boolean => leadingMetric(differences, name) === "downtime_per_year";
  const infrastructure = tableWithVerdicts(
    compared,
    "Infrastructure downtime of each service in each design",
    names.filter((name) => !isTotal(name)),
    [
      [
        numericColumn(`downtime${period}`, INFRASTRUCTURE),
        ({ service }) => shortTime(service, infrastructureDowntime(service), factor),
      ],
      ...change("infrastructure_downtime_per_year", INFRASTRUCTURE),
      [
        numericColumn(`total downtime${period}`),
        ({ service }) => shortTime(service, service.metrics.downtime_per_year, factor),
      ],
    ],
  );
  const total = tableWithVerdicts(compared, "Each service in each design", names.filter(isTotal), [
    ...downtimeColumns(run),
    ...change("downtime_per_year"),
  ]);
  const rows = names.flatMap((name) => rowsOfService(runs, name));
  const degraded = serviceTable(
    compared,
    "Degraded time of each service in each design",
    names.filter((name) => isDegradedInAnyRun(runs, name)),
    [...degradedColumns(run, rows), ...change("degraded_per_year")],
  );
  const recovery = serviceTable(
    compared,
    "Recovery time and data loss of each service in each design",
    names.filter((name) => anyRunHasDataLossOrRecoverySlo(runs, name)),
    comparedRecoveryColumns(compared, rows),
  );
  return [isTotal(names[0]) ? [total, infrastructure] : [infrastructure, total], degraded, recovery];
}

/** Adds a column of verdicts. If that would wrap, a target that all designs share moves to the heading. */
function tableWithVerdicts(
  compared: ComparedRuns,
  caption: string,
  names: readonly string[],
  columns: readonly TableColumn<RunRow>[],
): Blocks {
  const sharedTargetOf = (name: string): string | undefined => {
    const slos = compared.runs.flatMap(({ services }) => services.filter((each) => each.name === name));
    const targets = new Set(slos.flatMap(({ thresholds }) => thresholds.map(shortSloTargetText)));
    return targets.size === 1 ? [...targets][0] : undefined;
  };
  const withTargetsIn = (place: "cell" | "heading"): Blocks => {
    const movedTargetOf = (name: string) => (place === "heading" ? sharedTargetOf(name) : undefined);
    const verdicts: TableColumn<RunRow> = [
      "SLO",
      ({ service }) => qualifiedVerdictCell(service, movedTargetOf(service.name) === undefined),
    ];
    return serviceTable(compared, caption, names, [...columns, verdicts], movedTargetOf);
  };
  return firstFitting(["cell", "heading"] as const, withTargetsIn, hasNoWrappedCell);
}

/** Builds a table with a group of rows for each service in `names`, or returns undefined if there is none. */
function serviceTable(
  { runs }: ComparedRuns,
  caption: string,
  names: readonly string[],
  columns: readonly TableColumn<RunRow>[],
  targetOf: (name: string) => string | undefined = () => undefined,
): Blocks {
  const groups = names.map((title) => ({
    title: `service ${title}${targetOf(title) === undefined ? "" : ` (SLO ${targetOf(title)})`}`,
    rows: rowsOfService(runs, title),
  }));
  return groupedTable(caption, groups, [DESIGN_COLUMN, ...columns]);
}

/** Returns the downtime that infrastructure causes, in seconds per year. */
function infrastructureDowntime({ metrics }: ServiceResult): Estimate {
  return mapEstimate(
    metrics.availability_infrastructure ?? metrics.availability,
    (share) => (1 - share) * YEAR,
  );
}

/**
 * Formats a time without its interval. For an estimate of 0, it formats the upper bound instead. `factor`
 * rescales the time.
 */
function shortTime(service: ServiceResult, seconds: Estimate, factor: number): Cell {
  const scaled = mapEstimate(seconds, (value) => value * factor);
  return briefDowntimeCell(service, scaled);
}

/** Explains why the summary leads with infrastructure downtime, if it does for any service in `names`. */
export function infrastructureDowntimeNote(
  differences: readonly Difference[],
  names: readonly string[],
): TextLine | false {
  return (
    names.some((name) => leadingMetric(differences, name) !== "downtime_per_year") &&
    quietLine(
      `The designs share their software faults, which "${INFRASTRUCTURE}" leaves out. SLO verdicts count all downtime.`,
    )
  );
}
