/** The columns of downtime, degraded time and recovery that the tables of all studies share. */

import { DEFAULT_PRECISION_GOAL } from "../../../runner/precision.ts";
import { formatRareChance } from "../../../text/format/chance.ts";
import { type Estimate, formatDuration } from "../../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughEstimate,
  formatRoughInterval,
  formatRoughValue,
  UNITLESS_SCALE,
} from "../../../text/format/rough.ts";
import { YEAR } from "../../../text/units.ts";
import { type Cell, numericColumn, type TableColumn } from "../../document/document.ts";
import type { ServiceFigures } from "../../read/design-service.ts";
import { isBelowDowntimeFloor, yearlyDowntimeCell } from "../floor.ts";
import { DEGRADED_SHOWN_MIN, withConfidenceLevel } from "../services.ts";

/** A row that shows one service in one design. */
export interface ServiceRow {
  readonly figures: ServiceFigures;
}

type Confidence = Parameters<typeof withConfidenceLevel>[1];

/** Returns whether an SLO of the service allows less downtime than the floor, which then hides no digits. */
export function hasSloBelowFloor({ target, slos }: ServiceFigures): boolean {
  return (
    isBelowDowntimeFloor(target) ||
    slos.some(({ measure, limit }) => measure === "downtime" && isBelowDowntimeFloor(1 - limit))
  );
}

/** Formats a time of a service per period. That of a drill has an interval only if its mean is imprecise. */
export function timeCell(
  figures: ServiceFigures,
  time: Estimate = figures.downtime,
  keepsDigits = hasSloBelowFloor(figures),
): Cell {
  if (!figures.isDrill) return yearlyDowntimeCell(time, keepsDigits);
  const { estimate, lower, upper } = time;
  if (estimate === 0) return { estimate: "none", interval: "" };
  const isNarrow = upper - lower <= 2 * DEFAULT_PRECISION_GOAL.precision * estimate;
  return figures.spread === "none" || (figures.spread === undefined && isNarrow)
    ? { estimate: formatDuration(estimate), interval: "" }
    : formatRoughInterval(time, DURATION_UNIT_SCALE);
}

export function isNotablyDegraded({ degraded, period }: ServiceFigures): boolean {
  return (degraded?.estimate ?? 0) >= (DEGRADED_SHOWN_MIN * period) / YEAR;
}

/** A batch can mix years and drills, so there is a column for each. A table drops the one that is empty. */
function perPeriodColumns(
  title: string,
  run: Confidence,
  cellOf: (figures: ServiceFigures) => Cell | string | false,
): TableColumn<ServiceRow>[] {
  return [false, true].map((isDrill) => [
    numericColumn(withConfidenceLevel(`${title} per ${isDrill ? "drill" : "year"}`, run)),
    ({ figures }) => figures.isDrill === isDrill && cellOf(figures),
  ]);
}

export function downtimeColumns(run: Confidence, keepsDigits?: true): TableColumn<ServiceRow>[] {
  return perPeriodColumns("downtime", run, (figures) => timeCell(figures, figures.downtime, keepsDigits));
}

/** The columns stay empty unless one of `rows` is notably degraded. */
export function degradedColumns(run: Confidence, rows: readonly ServiceRow[]): TableColumn<ServiceRow>[] {
  if (!rows.some(({ figures }) => isNotablyDegraded(figures))) return [];
  return perPeriodColumns("degraded", run, (figures) =>
    figures.degraded ? timeCell(figures, figures.degraded, false) : "none seen",
  );
}

/** Formats the estimate of a duration without its interval. */
export function durationWithoutInterval(seconds: Estimate | undefined): string | undefined {
  if (seconds === undefined) return undefined;
  if (!Number.isFinite(seconds.estimate)) return "unknown";
  return Number.isFinite(seconds.upper)
    ? formatRoughEstimate(seconds, DURATION_UNIT_SCALE)
    : formatRoughValue(seconds.estimate, DURATION_UNIT_SCALE);
}

export const DATA_LOSS_SPAN = "data loss";

/** Returns the columns of recovery time and data loss. `afterChance` follow the chance of a loss. */
export function recoveryColumns<Row extends ServiceRow>(
  run: Confidence,
  rows: readonly Row[],
  afterChance: readonly TableColumn<Row>[] = [],
): TableColumn<Row>[] {
  const duration = (title: string, span: string, key: keyof ServiceFigures["recovery"]): TableColumn<Row> => [
    numericColumn(title, span),
    ({ figures }) => durationWithoutInterval(figures.recovery[key]),
  ];
  const time = "recovery time";
  const areDrills = rows.every(({ figures }) => figures.isDrill);
  const hasLoss = (name: string): boolean =>
    rows.some(({ figures }) => figures.name === name && figures.recovery.lossChance);
  return [
    [
      numericColumn("median", time),
      ({ figures: { recovery, isDrill, downtime } }) =>
        durationWithoutInterval(recovery.median) ?? (isDrill && downtime.estimate === 0 && "none"),
    ],
    duration("p95", time, "p95"),
    duration("longest", time, "longest"),
    [
      numericColumn(withConfidenceLevel(areDrills ? "chance" : "chance in a year", run), DATA_LOSS_SPAN),
      ({ figures: { name, recovery } }) =>
        recovery.lossChance ? formatRareChance(recovery.lossChance) : hasLoss(name) && "not simulated",
    ],
    ...afterChance,
    [
      numericColumn("losses", DATA_LOSS_SPAN),
      ({ figures: { recovery } }) =>
        recovery.losses && formatRoughValue(recovery.losses.estimate, UNITLESS_SCALE),
    ],
    duration("mean", DATA_LOSS_SPAN, "meanLoss"),
    duration("largest", DATA_LOSS_SPAN, "largestLoss"),
  ];
}
