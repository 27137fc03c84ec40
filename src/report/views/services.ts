/**
 * Helpers for both run reports and comparison reports. They select the services to show and format their
 * names, availability and downtime.
 */

import { isPooled } from "../../metrics/definitions/service/copies.ts";
import { overallVerdict } from "../../metrics/definitions/service/thresholds.ts";
import type { RunManifest } from "../../metrics/estimates/manifest.ts";
import type {
  Result,
  ServiceEstimates,
  ServiceResult,
  ServiceSetResult,
} from "../../metrics/estimates/result.ts";
import { formatPrecision, precisionReached } from "../../runner/precision.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { complementInterval } from "../../statistics/nines.ts";
import { type Estimate, formatExactPercent } from "../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughEstimate,
  formatRoughInterval,
  formatRoughValue,
  joinEstimateAndInterval,
  moneyScale,
} from "../../text/format/rough.ts";
import { YEAR } from "../../text/units.ts";
import { drawIntervalChart } from "../charts/index.ts";
import { type Cell, type Figure, figure, quietLine, type TextLine } from "../document/document.ts";
import {
  availabilityAgainstSlos,
  briefYearlyDowntime,
  downtimeCellOrUnderOneSecond,
  flooredAvailability,
  hasSloBelowDowntimeFloor,
  isBelowDowntimeFloor,
} from "./floor.ts";
import { isDrill } from "./period.ts";
import { byImportance, importancesOf, isAlwaysShown, type ServiceImportance } from "./service-importance.ts";
import { CHART_TONE_BY_VERDICT } from "./verdict.ts";

const ROLES = ["entry", undefined, "internal"];

/** The number of services in a summary that fits one screen. */
export const SERVICES_ON_SCREEN = 4;

/** Rates each service of a run. */
export function importanceByService({ services }: Result): Map<ServiceResult, ServiceImportance> {
  const importances = importancesOf(
    services.map(({ thresholds, costOfDowntime, metrics }) => ({
      verdict: overallVerdict(thresholds),
      cost: costOfDowntime?.estimate,
      downtime: metrics.downtime_per_year,
      budget: metrics.error_budget?.estimate,
    })),
  );
  return new Map(services.map((service, i) => [service, importances[i]]));
}

/**
 * Returns the `most` important services, and any further one that `isAlwaysShown`. A set of identical
 * services is represented by a member with its worst verdict, and the downtime closest to its mean. Of
 * equally important services without an SLO, entry points come first, and the rest by descending downtime. In
 * a scenario without roles, they keep their original order instead, unless no service has an SLO and there
 * are too many for one screen.
 */
export function servicesInDisplayOrder(result: Result, most = Infinity): ServiceResult[] {
  const { services, sets, run } = result;
  const importances = importanceByService(result);
  const importanceOf = (service: ServiceResult): ServiceImportance => importances.get(service)!;
  const worstFirst = (a: ServiceResult, b: ServiceResult): number =>
    importanceOf(a).urgency - importanceOf(b).urgency ||
    a.metrics.availability.estimate - b.metrics.availability.estimate ||
    // Pooled copies tie, and only one with outages of its own can be replayed.
    Number(b.cutSets.length > 0) - Number(a.cutSets.length > 0);
  // Among many like services, the highest downtime is mostly luck.
  const typicalFirst = ({ services: members, metrics }: ServiceSetResult): ServiceResult[] => {
    const distanceOf = (member: ServiceResult): number =>
      Math.abs(member.metrics.availability.estimate - metrics.mean_availability.estimate);
    return members.toSorted(
      (a, b) =>
        importanceOf(a).urgency - importanceOf(b).urgency ||
        distanceOf(a) - distanceOf(b) ||
        worstFirst(a, b),
    );
  };
  // A script treats the members differently on purpose, so only equal results share a row.
  const equalInDrill = ({ services: members }: ServiceSetResult): ServiceResult[] =>
    [...Map.groupBy(members, ({ metrics }) => metrics.availability.estimate).values()].flatMap((same) =>
      same.slice(1),
    );
  const represented = new Set(
    sets.flatMap((set) => (isDrill(result) ? equalInDrill(set) : typicalFirst(set).slice(1))),
  );
  const roles = new Map(run.dependencies?.map(({ service, role }) => [service, role]));
  const shown = services.filter((service) => !represented.has(service));
  const hasNoSlo = ({ thresholds }: ServiceResult): boolean => overallVerdict(thresholds) === undefined;
  const isRanked = roles.size > 0 || (shown.length > SERVICES_ON_SCREEN && shown.every(hasNoSlo));
  const rank = ({ name }: ServiceResult): number => ROLES.indexOf(roles.get(name));
  return shown
    .sort(
      (a, b) =>
        byImportance(importanceOf(a), importanceOf(b)) ||
        (isRanked && hasNoSlo(a) ? rank(a) - rank(b) || worstFirst(a, b) : 0),
    )
    .filter((service, i) => i < most || isAlwaysShown(importanceOf(service)));
}

/** Returns those of `services` that get a chart: all but the negligible ones, or else the first. */
export function servicesToChart<Service extends Pick<ServiceResult, "name">>(
  result: Result,
  services: readonly Service[],
): Service[] {
  const negligible = new Set(
    [...importanceByService(result)].flatMap(([{ name }, { isNegligible }]) => (isNegligible ? name : [])),
  );
  return services.filter(({ name }, i) => i === 0 || !negligible.has(name));
}

/** Formats a cost over the scenario's costing period as a cost per year. */
export function yearlyCostCell({ run }: Result, cost: Interval | undefined): Cell | undefined {
  if (cost === undefined || run.cost === undefined) return undefined;
  const yearly = scaleInterval(cost, YEAR / run.cost.period_s);
  const scale = moneyScale(run.cost.currency);
  if (yearly.estimate > 0) return { estimate: formatRoughEstimate(yearly, scale), interval: "" };
  return { estimate: `< ${formatRoughValue(yearly.upper, scale)}`, interval: "" };
}

/** Formats the yearly cost of all outages with its interval, if they have a price. */
export function yearlyCostText(result: Result): string | undefined {
  const {
    run,
    cost: { cost_downtime_period: cost },
  } = result;
  if (cost === undefined || run.cost === undefined || cost.estimate === 0)
    return yearlyCostCell(result, cost)?.estimate;
  const yearly = scaleInterval(cost, YEAR / run.cost.period_s);
  return joinEstimateAndInterval(formatRoughInterval(yearly, moneyScale(run.cost.currency)));
}

/** Returns a cell with the name of `service` and the number of identical services that it represents. */
export function serviceNameCell({ sets }: Result, service: ServiceResult): Cell {
  const set = sets.find(({ services }) => services.includes(service));
  if (set === undefined) return { estimate: service.name, interval: "" };
  const verdict = overallVerdict(service.thresholds);
  const alike = set.services.filter(({ thresholds }) => overallVerdict(thresholds) === verdict).length;
  const { length } = set.services;
  const kind = isPooled(service) ? "mean" : alike === length ? "typical" : `like ${alike}`;
  return { estimate: service.name, interval: `${kind} of ${length}` };
}

/** Returns a note that `count` more services are not shown. `where` says where to find them. */
export function omittedServicesLine(count: number, where: string): TextLine | undefined {
  return count > 0
    ? quietLine(`${count} more ${count === 1 ? "service is" : "services are"} ${where}.`)
    : undefined;
}

/** Appends the confidence level to a column title: `availability (95 % CI)`. */
export function withConfidenceLevel(title: string, { confidence }: Pick<RunManifest, "confidence">): string {
  return `${title} (${formatExactPercent(confidence).replace(" ", "\u00a0")}\u00a0CI)`;
}

export function availabilityCell(service: ServiceEstimates): Cell {
  const { availability } = service.metrics;
  return flooredAvailability(
    availability,
    hasSloBelowDowntimeFloor(service),
    availabilityAgainstSlos(availability, service.thresholds, ""),
  );
}

/** Formats a service's downtime per year, or its upper bound if no outage was observed. */
export function downtimeCell(
  service: ServiceEstimates,
  downtime: Estimate = service.metrics.downtime_per_year,
): Cell {
  const exact =
    downtime.estimate === 0
      ? { estimate: `< ${formatRoughValue(downtime.upper, DURATION_UNIT_SCALE)}`, interval: "" }
      : formatRoughInterval(downtime, DURATION_UNIT_SCALE);
  return downtimeCellOrUnderOneSecond(downtime, exact, hasSloBelowDowntimeFloor(service));
}

/** Formats a service's downtime per year like `downtimeCell`, but without an interval. */
export function briefDowntimeCell(
  service: ServiceEstimates,
  downtime: Estimate = service.metrics.downtime_per_year,
): Cell {
  return downtime.estimate === 0
    ? downtimeCell(service, downtime)
    : briefYearlyDowntime(downtime, hasSloBelowDowntimeFloor(service));
}

/** The minimum degraded time per year that a summary shows, in seconds. "All metrics" lists any amount. */
export const DEGRADED_SHOWN_MIN = 1;

/** Formats a service's degraded time per year, or returns undefined if it is below `DEGRADED_SHOWN_MIN`. */
export function degradedCell({ metrics }: ServiceEstimates): Cell | undefined {
  const { degraded_per_year: degraded } = metrics;
  return degraded && degraded.estimate >= DEGRADED_SHOWN_MIN
    ? formatRoughInterval(degraded, DURATION_UNIT_SCALE)
    : undefined;
}

export function metricsOnlyFlagNote({ run }: Result): TextLine | undefined {
  return (
    run.metrics_only &&
    quietLine("--metrics-only omits root causes, plausible ranges and the tables of outages.")
  );
}

export const SCRIPTED_FAULTS_NOTE =
  "Only scripted faults were injected, so this shows their impact, not their frequency.";

/** Says which kinds of uncertainty the confidence intervals of these runs cover. */
export function intervalUncertaintyKindsNote(
  runs: readonly Result[],
  services: readonly ServiceEstimates[],
): TextLine {
  const { size } = new Set(runs.flatMap(({ run }) => run.unknowns ?? []).map(({ name }) => name));
  if (size === 0)
    return quietLine("Confidence intervals (CI) cover sampling error, not parameter uncertainty.");
  const reached = services.flatMap((service) => precisionReached(service) ?? []);
  const error =
    reached.length === 0
      ? ""
      : ` Sampling error alone is up to ${formatPrecision(Math.max(...reached))} of the downtime.`;
  const parameters = `${size} uncertain parameter${size === 1 ? "" : "s"}`;
  return quietLine(`Confidence intervals (CI) cover ${parameters} and sampling error.${error}`);
}

export interface AvailabilityRow extends Pick<ServiceEstimates, "objective"> {
  readonly label: string;
  readonly group?: string;
  readonly availability: Estimate;
}

/** The maximum number of rows in an availability chart. With more, a table is easier to read. */
const CHART_ROWS_MAX = 30;

export function availabilityFigure(
  id: string,
  rows: readonly AvailabilityRow[],
  keepsDigits: boolean,
): Figure | false {
  const title = "Availability against the SLO (log scale)";
  const marks = rows.map(({ label, group, availability, objective }) => {
    const { estimate: value, interval: detail } = flooredAvailability(
      availability,
      keepsDigits || isBelowDowntimeFloor(objective?.availability),
      availabilityAgainstSlos(availability, [objective]),
    );
    const verdict = objective && CHART_TONE_BY_VERDICT[objective.verdict];
    return { ...availability, label, group, value, detail, reference: objective?.availability, verdict };
  });
  const description = marks
    .map(({ label, group, value, detail, reference }) => {
      const slo = reference === undefined ? "" : `, SLO ${formatExactPercent(reference)}`;
      return `${group === undefined ? "" : `${group}, `}${label}: ${joinEstimateAndInterval({ estimate: value, interval: detail })}${slo}.`;
    })
    .join(" ");
  const axes = { scale: "availability", axis: "availability", reference: "SLO" } as const;
  return (
    rows.length <= CHART_ROWS_MAX &&
    figure(title, () => drawIntervalChart({ id, title, description, rows: marks, ...axes }))
  );
}

/** Formats an estimated quantile of yearly availability as downtime per year, or "none" if that is zero. */
export function downtimeQuantileCell(availability: Interval | undefined): Cell | string | undefined {
  if (availability === undefined) return undefined;
  if (availability.estimate === 1) return "none";
  return briefYearlyDowntime(scaleInterval(complementInterval(availability), YEAR));
}
