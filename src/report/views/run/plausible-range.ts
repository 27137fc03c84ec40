/**
 * Reports how much of a run's downtime depends on assumed values, the resulting plausible range, and which
 * value to measure first.
 */

import type { SloWithVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import type { Result, ServiceResult } from "../../../metrics/estimates/result.ts";
import { isSloCloseCall, isSloWithinPlausibleRange } from "../../../metrics/estimates/verdict-doubts.ts";
import type { ExplainedValue } from "../../../scenario/index.ts";
import { type Interval, scaleInterval } from "../../../statistics/interval.ts";
import { ANNUAL_DOWNTIME_FLOOR, complementInterval } from "../../../statistics/nines.ts";
import { formatExactPercent, formatWholePercent } from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import { YEAR } from "../../../text/units.ts";
import { roundUpToTwoSignificantDigits } from "../../../warnings/wording/precision-catalog.ts";
import {
  groupedTable,
  list,
  numericColumn,
  type Section,
  section,
  type TextLine,
  text,
} from "../../document/document.ts";
import { flooredDowntimeRange, hasSloBelowDowntimeFloor } from "../floor.ts";
import { isDrill } from "../period.ts";
import { servicesInDisplayOrder } from "../services.ts";
import { highestErrorBudgetUseCell } from "../verdict.ts";
import { assumedValueText } from "./assumed-value-text.ts";

/** The smallest share of a service's downtime that must depend on assumed values for them to be mentioned. */
const SHARE_MIN = 0.005;
/**
 * The summary describes one service whose SLO lies within the plausible range of its downtime. This is the
 * maximum number of other such services that the summary names.
 */
const NAMED_MAX = 2;

/**
 * Returns the summary's paragraph on assumed values, or undefined if no downtime depends on them. It
 * describes the first service whose SLO is a close call (see `isSloCloseCall`). With `isFull`, any SLO within
 * the plausible range qualifies. If no SLO qualifies, it describes the first service that depends on assumed
 * values.
 */
export function plausibleRangeLine(result: Result, isFull = false): Exclude<TextLine, string> | undefined {
  const services = notablyDependentServices(result);
  const crossing = services.filter(isFull ? crossedSlo : closeSlo);
  const [service = services[0], ...others] = crossing;
  if (service === undefined) return undefined;
  const { name, each } = service;
  const counted = countedRangeOf(service);
  const isFloored = counted.downtime.lower < ANNUAL_DOWNTIME_FLOOR && !hasSloBelowDowntimeFloor(service);
  const share = shareText(counted.share);
  const downtime = `${flooredDowntimeRange(counted.downtime, !isFloored).estimate} a year`;
  const availability = percentRange(complementInterval(scaleInterval(counted.downtime, 1 / YEAR)));
  const used = closeCallErrorBudgetText(result);
  const range = [
    used === undefined
      ? `Assumed values, which the CI omits, account for ${share} of the ${counted.isUnplanned ? "unplanned " : ""}downtime of ${name}.`
      : `${name} uses ${used} of its error budget, but ${share} of that rests on assumed values, which the CI omits.`,
    `They allow ${downtime}${used === undefined && !isFloored ? ` (${availability})` : ""}${sloClause(service)}.`,
  ];
  const sentences = [
    ...((crossing.length > 0 && marginSentences(service, used)) || range),
    `Measure ${assumedValueText(each.assumed_share[0].of)} first${result.run.unknowns ? "" : ", or fit your incidents with quorate calibrate"}.`,
    ...(others.length === 0 ? [] : [`Assumed values could also reverse the verdict on ${namesOf(others)}.`]),
  ];
  return { text: sentences.join(" "), ...(crossing.some(closeSlo) && { tone: "warn" }) };
}

/** Returns the gist of `plausibleRangeLine` in one sentence. */
export function assumedValuesSentence(result: Result): string | undefined {
  const services = notablyDependentServices(result);
  const service = services.find(closeSlo) ?? services[0];
  if (service === undefined) return undefined;
  const advice = `measure ${assumedValueText(service.each.assumed_share[0].of)} first`;
  const margin = closeSlo(service) && marginClause(service);
  if (margin) return `${service.name} ${margin}; ${advice}.`;
  const { share, downtime, isUnplanned } = countedRangeOf(service);
  const keepsDigits = downtime.lower >= ANNUAL_DOWNTIME_FLOOR || hasSloBelowDowntimeFloor(service);
  const range = flooredDowntimeRange(downtime, keepsDigits).estimate;
  return `Assumed values, which the CI omits, account for ${shareText(share)} of the ${isUnplanned ? "unplanned " : ""}downtime of ${service.name}, and allow ${range} a year${sloClause(service)}; ${advice}.`;
}

/**
 * Builds a section that states the SLO margins. It lists only the runs in which an SLO lies within the
 * plausible range.
 */
export function sloMarginsSection(runs: readonly Result[]): Section | undefined {
  const lines = runs
    .filter((result) => dependentServices(result).some(crossedSlo))
    .flatMap((result) => {
      const line = plausibleRangeLine(result, true);
      return line === undefined ? [] : [`${result.run.scenario.name}: ${line.text}`];
    });
  if (lines.length === 0) return undefined;
  return section({ id: "margins", title: "SLO margins against assumed values", fold: "screen" }, list(lines));
}

/**
 * Formats the share of the error budget that is used. `plausibleRangeLine` prints this text in place of the
 * verdict sentence. Returns undefined unless the run has exactly one SLO. That SLO must also be a long-run
 * target, be met, and be a close call (see `isSloCloseCall`).
 */
export function closeCallErrorBudgetText(result: Result): string | undefined {
  const [service, ...others] = result.services.filter(({ thresholds }) => thresholds.length > 0);
  if (others.length > 0 || service?.thresholds.length !== 1 || !dependentServices(result).includes(service))
    return undefined;
  const slo = closeSlo(service);
  return slo?.verdict === "met" && slo.budget === undefined
    ? highestErrorBudgetUseCell(service)?.estimate
    : undefined;
}

/**
 * Returns `result` without its warnings about default rates if a service depends on assumed values, because
 * `plausibleRangeLine` then covers them in more detail.
 */
export function withoutDefaultRateWarnings(result: Result): Result {
  if (dependentServices(result).length === 0) return result;
  const diagnostics = result.run.diagnostics.filter(({ code }) => code !== "depends-on-default");
  return { ...result, run: { ...result.run, diagnostics } };
}

/**
 * Lists the effect of each assumed value on each service. `values` holds the run's inputs, which supply each
 * assumed value and its range.
 */
export function plausibleRangeSection(
  result: Result,
  most: number,
  prefix = "",
  values: readonly ExplainedValue[] = [],
): Section | undefined {
  const services = dependentServices(result).slice(0, most);
  if (services.length === 0) return undefined;
  const inputs = new Map(values.map((value) => [value.path, value]));
  const groups = services.map(({ name, metrics, each }) => ({
    title: name,
    rows: [
      {
        label: "all together",
        share: metrics.downtime_assumed_share!,
        range: metrics.downtime_per_year_plausible!,
        input: undefined,
      },
      ...each.assumed_share
        .map(({ of, value }, i) => ({
          label: assumedValueText(of).replace(/^the /, ""),
          share: value,
          range: each.downtime_per_year_swing[i].value,
          input: inputs.get(of),
        }))
        .filter(({ share }, i) => i === 0 || share.estimate >= SHARE_MIN),
    ],
  }));
  return section(
    { id: `${prefix}assumed`, title: "Effect of assumed values", fold: "screen" },
    text(
      "Each row gives the downtime if one built-in failure rate or repair time is at either end of its plausible 90 % range. Measure the first ones first.",
      `The range of all values together includes that a site can be good or bad in all of them at once, and has a probability of ${formatExactPercent(result.run.confidence)}. Shares overlap, because an outage rests on both a rate and a repair time.`,
    ),
    groupedTable("Effect of each assumed value", groups, [
      ["assumed value", ({ label }) => label],
      ["default", ({ input }) => input?.value],
      [numericColumn("plausible factor"), ({ input }) => input?.range && `${input.range.errorFactor}`],
      [
        numericColumn("share of downtime"),
        ({ share }) => ({ estimate: shareText(share), interval: "", bar: share.estimate }),
      ],
      [
        numericColumn("downtime per year"),
        ({ range }) => flooredDowntimeRange(range, services.some(hasSloBelowDowntimeFloor)),
      ],
    ]),
  );
}

function notablyDependentServices(result: Result): ServiceResult[] {
  return dependentServices(result).filter(
    (each) => hasSloBelowDowntimeFloor(each) || countedRangeOf(each).downtime.upper >= ANNUAL_DOWNTIME_FLOOR,
  );
}

function dependentServices(result: Result): ServiceResult[] {
  if (isDrill(result)) return [];
  return servicesInDisplayOrder(result).filter(
    (service) =>
      service.metrics.downtime_assumed_share !== undefined &&
      (countedRangeOf(service).share.estimate >= SHARE_MIN || crossedSlo(service) !== undefined),
  );
}

/**
 * Returns the share of a service's downtime that depends on assumed values, and the plausible range of its
 * downtime in seconds per year. One SLO decides whether planned maintenance counts: the SLO whose verdict
 * depends on assumed values, or else the first downtime SLO. If that SLO excludes maintenance and applies at
 * all hours, both figures also exclude maintenance, and `isUnplanned` is true.
 */
function countedRangeOf(service: ServiceResult): {
  share: Interval;
  downtime: Interval;
  isUnplanned: boolean;
} {
  const share = service.metrics.downtime_assumed_share!;
  const downtime = service.metrics.downtime_per_year_plausible!;
  const { budget, reached } =
    crossedSlo(service) ?? service.thresholds.find(({ measure }) => measure === "downtime") ?? {};
  const counted = YEAR * (1 - (reached?.estimate ?? 1));
  if (!budget?.excludesMaintenance || budget.hours !== undefined || counted === 0)
    return { share, downtime, isUnplanned: false };
  const planned = downtime.estimate - counted;
  const [lower, upper] = [downtime.lower, downtime.upper].map((bound) => Math.max(0, bound - planned));
  return {
    share: { ...share, estimate: Math.min(1, (share.estimate * downtime.estimate) / counted) },
    downtime: { ...downtime, estimate: counted, lower, upper },
    isUnplanned: true,
  };
}

function crossedSlo(service: ServiceResult): SloWithVerdict | undefined {
  return closeSlo(service) ?? service.thresholds.find((slo) => isSloWithinPlausibleRange(service, slo));
}

function closeSlo(service: ServiceResult): SloWithVerdict | undefined {
  return service.thresholds.find((slo) => isSloCloseCall(service, slo));
}

/**
 * Returns two sentences about the SLO whose verdict depends on assumed values. The first says how much the
 * failure rates must change to flip the verdict. The second says what share of sites meet the SLO if the
 * assumed values vary within their plausible ranges. Returns undefined if the result lacks these figures, as
 * older results do.
 */
function marginSentences(service: ServiceResult, used: string | undefined): string[] | undefined {
  const { name } = service;
  const [sites, margin] = [marginOf(service, "slo_sites_meeting"), marginClause(service)];
  if (sites === undefined) return undefined;
  const subject = used === undefined ? name : `${name} uses ${used} of its error budget, and`;
  const tenths = Math.round(10 * sites);
  const share = tenths === 0 ? "Under 1" : tenths === 10 ? "Over 9" : `About ${tenths}`;
  return [`${subject} ${margin}.`, `${share} in 10 plausible sites meet it (a judged spread).`];
}

/** Says what would reverse the verdict, or returns undefined if the result lacks that figure. */
function marginClause(service: ServiceResult): string | undefined {
  if (marginOf(service, "slo_sites_meeting") === undefined) return undefined;
  const factor = marginOf(service, "slo_rate_factor");
  const slo = service.thresholds.length > 1 ? `its SLO of ${crossedSlo(service)?.words}` : "its SLO";
  if (factor === undefined) return `depends on assumed repair times for ${slo}`;
  const ratio = Math.max(factor, 1 / factor);
  // The factor is rounded up, so that it is enough to reverse the verdict.
  const rounded = ratio < 1.1 ? Math.ceil(100 * ratio) / 100 : roundUpToTwoSignificantDigits(10 * ratio) / 10;
  const fold = `${rounded}-fold`;
  return factor >= 1
    ? `misses ${slo} if assumed failure rates rise ${fold}`
    : `meets ${slo} if assumed failure rates fall ${fold}`;
}

function marginOf(
  service: ServiceResult,
  family: "slo_sites_meeting" | "slo_rate_factor",
): number | undefined {
  return service.each[family].find(({ of }) => of === crossedSlo(service)?.words)?.value.estimate;
}

function sloClause(service: ServiceResult): string {
  const slo = closeSlo(service);
  if (slo === undefined) return "";
  return slo.verdict === "missed" ? ", so it may meet its SLO" : ", so it may miss its SLO";
}

function namesOf(services: readonly ServiceResult[]): string {
  const names = services.slice(0, NAMED_MAX).map(({ name }) => name);
  return joined(services.length > NAMED_MAX ? [...names, `${services.length - NAMED_MAX} more`] : names);
}

/**
 * Formats a share as a whole percentage. A share above 99 % but short of the whole is shown as "over 99 %"
 * instead of 100 %.
 */
function shareText({ estimate }: Interval): string {
  return estimate > 0.99 && estimate < 1 - 1e-9 ? "over 99 %" : formatWholePercent(estimate);
}

/** Formats a range of availability with two significant digits of unavailability at each end. */
function percentRange({ lower, upper }: Interval): string {
  const percent = (availability: number): string => {
    const decimals = 1 - Math.floor(Math.log10(100 * (1 - availability)));
    return (100 * availability).toFixed(Math.min(12, Math.max(0, decimals)));
  };
  return `${percent(lower)} to ${percent(upper)}\u00a0%`;
}
