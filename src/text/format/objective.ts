/** Formats the statistics that compare a service with its SLO. */

import type { ErrorBudgetSlo, RecoveryObjective, YearlySlo } from "../../model/services.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { DAY, HOUR, YEAR } from "../units.ts";
import {
  type FormattedEstimate,
  formatCount,
  formatDuration,
  formatDurationInterval,
  formatExactPercent,
  formatNumberInterval,
} from "./format.ts";

/** Formats a percentile of annual downtime, given in seconds: `4 h 10 min`, or `no outage`. */
export function formatYearDowntime(downtime: Interval): FormattedEstimate {
  if (downtime.estimate > 0) return formatDurationInterval(downtime);
  const { interval } = formatDurationInterval(downtime);
  return { estimate: "no outage", interval: downtime.upper === 0 ? "" : interval };
}

/**
 * Formats the remaining share of an error budget and its interval, as in `72 %` and `65 … 78 %`. An exceeded
 * budget is negative: `−12 %`.
 */
export function formatBudgetShareLeft(share: Interval): FormattedEstimate {
  const { estimate, interval } = formatNumberInterval(scaleInterval(share, 100));
  const percent = (text: string) => (text === "" ? "" : `${text.replaceAll("-", "−")} %`);
  return { estimate: percent(estimate), interval: percent(interval) };
}

/**
 * Formats the number of replications needed to decide whether an SLO is met. Without a finite estimate,
 * returns "too close to decide", or an empty string if only one replication ran.
 */
export function formatReplicationsToDecide({ estimate, observations }: Interval): string {
  if (Number.isFinite(estimate)) return `about ${formatCount(Number(estimate.toPrecision(2)))}`;
  return observations > 1 ? "too close to decide" : "";
}

/**
 * Formats the limits of an annual SLO: `99.9 % and no outage over 1 h`. The text is stored in the names of
 * the `years_keeping/` metrics, so it must not change.
 */
export function formatAnnualSlo({ availability, longest }: Omit<YearlySlo, "years">): string {
  return [
    ...(availability === undefined ? [] : [formatExactPercent(availability)]),
    ...(longest === undefined ? [] : [`no outage over ${formatDuration(longest)}`]),
  ].join(" and ");
}

const NAMED_WINDOWS = new Map([
  [YEAR / 12, "month"],
  [YEAR / 4, "quarter"],
  [YEAR, "year"],
]);

/** Names the window of an SLO: `calendar 30-day window`, `rolling quarter`, or `year` if it has none. */
export function formatSloWindow({ window, isRolling }: ErrorBudgetSlo): string {
  if (window === undefined) return "year";
  const [size, unit] = window < DAY ? [window / HOUR, "hour"] : [window / DAY, "day"];
  const noun = NAMED_WINDOWS.get(window) ?? `${Number(size.toPrecision(8))}-${unit} window`;
  return `${isRolling ? "rolling" : "calendar"} ${noun}`;
}

/**
 * Formats the clause that limits which downtime counts against an SLO, with a leading space: ` excluding
 * maintenance`. Returns an empty string if all downtime counts.
 */
function formatSloScope({ hoursText, excludesMaintenance }: ErrorBudgetSlo): string {
  const during = hoursText === undefined ? "" : ` during ${hoursText}`;
  return `${during}${excludesMaintenance ? " excluding maintenance" : ""}`;
}

/**
 * Formats an SLO that has a time window, excludes maintenance or applies only during certain hours: `99.9 %
 * per rolling 28-day window excluding maintenance`. The text is stored in the names of the `slo_` metrics, so
 * it must not change.
 */
export function formatErrorBudgetSlo(slo: ErrorBudgetSlo): string {
  const { window, windows, years } = slo;
  const ofYears = years === undefined ? "" : ` in ${formatExactPercent(years)} of years`;
  const period =
    windows !== undefined
      ? ` in ${formatExactPercent(windows)} of ${formatSloWindow(slo)}s`
      : window === undefined
        ? ofYears
        : ` ${years === undefined ? "per" : "in every"} ${formatSloWindow(slo)}${ofYears}`;
  return `${formatAnnualSlo(slo)}${period}${formatSloScope(slo)}`;
}

/** Formats an error budget, given in seconds, in minutes as SLO calculators do: `43.2 min`, `526 min`. */
export function formatErrorBudget(seconds: number): string {
  const minutes = seconds / 60;
  return `${minutes < 1000 ? Number(minutes.toPrecision(3)) : formatCount(minutes)} min`;
}

/** Formats the length of a window for a table cell: `30d`, `12h`, `quarter`. */
export function formatSloWindowCompact(window: number): string {
  const [size, unit] = window < DAY ? [window / HOUR, "h"] : [window / DAY, "d"];
  return NAMED_WINDOWS.get(window) ?? `${Number(size.toPrecision(4))}${unit}`;
}

const LIMIT_UNITS = [
  [DAY, "d"],
  [HOUR, "h"],
  [60, "min"],
] as const;

/** Formats the limit of an RTO or RPO without rounding: `4 h`, `90 min`, `0 s`. */
export function formatRtoOrRpoDuration(seconds: number): string {
  const [size, unit] = LIMIT_UNITS.find(([size]) => seconds > 0 && seconds % size === 0) ?? [1, "s"];
  return `${Number((seconds / size).toPrecision(12))} ${unit}`;
}

/**
 * Formats an RTO or RPO: `RTO 1 h in 99 % of years`. The text is stored in the names of the `years_keeping/`
 * metrics, so it must not change.
 */
export function formatRecoverySlo({ kind, limit, years, isScripted }: RecoveryObjective): string {
  const periods = isScripted ? "replications" : "years";
  return `${kind.toUpperCase()} ${formatRtoOrRpoDuration(limit)} in ${formatExactPercent(years)} of ${periods}`;
}
