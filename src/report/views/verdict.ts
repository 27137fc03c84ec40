/** The wording of SLO verdicts, for every output. */

import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import { overallVerdict, type SloWithVerdict } from "../../metrics/definitions/service/thresholds.ts";
import { isMissedByGuess } from "../../metrics/estimates/guessed-downtime.ts";
import type { ServiceEstimates } from "../../metrics/estimates/result.ts";
import {
  hasReversibleVerdict,
  isMetButBreachedInMostYears,
  isVerdictReversible,
  verdictQualifierOf,
} from "../../metrics/estimates/verdict-doubts.ts";
import { verdictReason } from "../../metrics/estimates/verdict-reason.ts";
import type { RecoveryObjective } from "../../model/services.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { complementInterval } from "../../statistics/nines.ts";
import { formatRareChance } from "../../text/format/chance.ts";
import type { Estimate } from "../../text/format/estimate.ts";
import {
  formatCount,
  formatCountWithNoun,
  formatDuration,
  formatExactPercent,
  formatPercentInterval,
} from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import {
  formatErrorBudget,
  formatRtoOrRpoDuration,
  formatSloWindow,
  formatSloWindowCompact,
} from "../../text/format/objective.ts";
import {
  DECIMAL_CHANCE_MIN,
  formatChanceOrBound,
  formatRoughInterval,
  formatRoughValue,
  joinEstimateAndInterval,
  PERCENT_SCALE,
} from "../../text/format/rough.ts";
import type { Cell, TextLine } from "../document/document.ts";

export const SLO_VERDICT_CELLS = {
  met: { estimate: "met", interval: "", tone: "good" },
  missed: { estimate: "not met", interval: "", tone: "bad" },
  undecided: { estimate: "undecided", interval: "", tone: "warn" },
} as const satisfies Record<SloVerdict, Cell>;

export const AT_ASSUMED_RATES_SUFFIX = " at the assumed rates";

export const CHART_TONE_BY_VERDICT = { met: "good", missed: "bad", undecided: "undecided" } as const;

/**
 * Returns an SLO's target in a few words. Returns undefined for an SLO that must be met in a given share of
 * windows or years.
 */
export function shortSloTargetText({
  measure,
  availability = 0,
  limit,
  budget,
  recovery,
}: SloWithVerdict): string | undefined {
  if (recovery !== undefined)
    return `${recovery.kind.toUpperCase()} ${formatRtoOrRpoDuration(recovery.limit)}`;
  if (measure === "degraded") return `${formatExactPercent(limit)} degraded`;
  if (measure !== "downtime") return undefined;
  const window = budget?.window === undefined ? "" : `/${formatSloWindowCompact(budget.window)}`;
  const scope = `${budget?.excludesMaintenance ? " unplanned" : ""}${budget?.hours ? " in hours" : ""}`;
  return `${formatExactPercent(availability)}${window}${scope}`;
}

/** Returns the combined verdict on a service's SLOs, with the target and, if undecided, the reason. */
export function serviceSloVerdictCell(service: ServiceEstimates, hasTarget = true): Cell | undefined {
  const { thresholds } = service;
  const decisive = thresholds.find(({ verdict }) => verdict === overallVerdict(thresholds));
  if (decisive === undefined) return undefined;
  const { estimate } = SLO_VERDICT_CELLS[decisive.verdict];
  const isWeak =
    decisive.verdict === "met" && thresholds.some((slo) => isMetButBreachedInMostYears(service, slo));
  const tone = isWeak ? "warn" : SLO_VERDICT_CELLS[decisive.verdict].tone;
  const count = thresholds.filter(({ verdict }) => verdict === decisive.verdict).length;
  const short = shortSloTargetText(decisive);
  const single = short === undefined || !hasTarget ? "" : `${short}: `;
  const target = thresholds.length > 1 ? `${count} of ${thresholds.length} ` : single;
  return { estimate: target + estimate, interval: verdictReason(service, decisive).label, tone };
}

/**
 * Returns the combined verdict on a service's SLOs, marked "may miss" or "may meet" if errors in the assumed
 * values could reverse it.
 */
export function qualifiedVerdictCell(service: ServiceEstimates, hasTarget = true): Cell | undefined {
  const cell = serviceSloVerdictCell(service, hasTarget);
  return cell && { ...cell, interval: verdictQualifierOf(service) ?? cell.interval };
}

/** Returns `qualifiedVerdictCell` without the reason why an SLO is undecided. */
export function briefVerdictCell(service: ServiceEstimates, hasTarget: boolean): Cell | undefined {
  const cell = serviceSloVerdictCell(service, hasTarget);
  return cell && { ...cell, interval: verdictQualifierOf(service) ?? "" };
}

/**
 * Formats downtime as a share of the error budget, for the SLO that uses the most of its budget. Returns
 * undefined if the service has no budget.
 */
export function highestErrorBudgetUseCell(service: ServiceEstimates): Cell | undefined {
  return service.thresholds
    .flatMap((slo) => usedCellOf(service, slo) ?? [])
    .sort((a, b) => (b.bar ?? 0) - (a.bar ?? 0))[0];
}

function usedCellOf({ metrics }: ServiceEstimates, slo: SloWithVerdict): Cell | undefined {
  if (slo.estimates !== undefined) return errorBudgetUsedCell(slo);
  const budget = metrics.error_budget?.estimate;
  if (slo.measure !== "downtime" || !budget) return undefined;
  return errorBudgetUsedCell(slo, scaleInterval(metrics.downtime_per_year, 1 / budget));
}

/**
 * Formats `used`, the share of an SLO's error budget that is used. `used` defaults to the estimate stored
 * with the SLO.
 */
export function errorBudgetUsedCell(
  { verdict, estimates }: SloWithVerdict,
  used = estimates?.used,
): Cell | undefined {
  if (used === undefined) return undefined;
  return { ...budgetShareCell(used), tone: SLO_VERDICT_CELLS[verdict].tone, bar: used.estimate };
}

export function budgetShareCell(used: Estimate): Cell {
  const { estimate, interval } = percentCell(used);
  return { estimate: budgetShareText(used.estimate, estimate), interval };
}

/** Returns the `rounded` share of an error budget, unless rounding hides that it is exceeded. */
function budgetShareText(share: number, rounded: string): string {
  return share > 1 && rounded === "100 %" ? "over 100 %" : rounded;
}

/** Formats a share as a percentage, or its upper bound if the estimate is 0. */
export function percentCell(share: Estimate): Cell {
  return share.estimate === 0
    ? { estimate: `< ${formatRoughValue(share.upper, PERCENT_SCALE)}`, interval: "" }
    : formatRoughInterval(share, PERCENT_SCALE);
}

/** Formats the chance of a breach with its interval, or a bound if it is close to 0 or 1. */
export function breachChanceCell(chance: Interval | undefined): Cell | undefined {
  if (chance === undefined) return undefined;
  const isOpen = chance.estimate >= DECIMAL_CHANCE_MIN && chance.estimate <= 0.99;
  return isOpen
    ? formatRoughInterval(chance, PERCENT_SCALE)
    : { estimate: formatChanceOrBound(chance), interval: "" };
}

/**
 * Returns a sentence for each missed or undecided SLO. Pass `hasRates` as false for a scripted run, whose
 * sentences omit the average share of the error budget used.
 */
export function missedOrUndecidedSloLines(
  services: readonly ServiceEstimates[],
  hasRates = true,
): TextLine[] {
  return services.flatMap((service) =>
    service.thresholds
      .filter(({ verdict }) => verdict !== "met")
      .map((slo) => verdictLine(service, slo, hasRates)),
  );
}

/**
 * Summarizes all met SLOs in one line. The line names the service that uses the largest share of its error
 * budget. Because an SLO that is met on average can still be breached in single windows, it also names the
 * service with the most frequent breaches. Both are among `named`, which has one member of each set.
 */
export function metSloLine(services: readonly ServiceEstimates[], named = services): TextLine | undefined {
  const met = services.flatMap((service) =>
    service.thresholds.filter(({ verdict }) => verdict === "met").map((slo) => ({ service, slo })),
  );
  if (met.length < 2) return met[0] && verdictLine(met[0].service, met[0].slo);
  const candidates = met.filter(({ service }) => named.includes(service));
  const [closest] = candidates
    .flatMap(({ service, slo }) => {
      const used = slo.measure === "downtime" ? usedCellOf(service, slo) : undefined;
      return used === undefined ? [] : { name: service.name, ...used };
    })
    .sort((a, b) => (b.bar ?? 0) - (a.bar ?? 0));
  const most = closest ? `; ${closest.name} uses the most of its error budget, ${closest.estimate}` : "";
  const breachOf = ({ estimates }: SloWithVerdict): number => estimates?.windowBreach?.estimate ?? 0;
  const [worst] = candidates
    .filter(({ slo }) => slo.measure === "downtime" && breachOf(slo) > 0)
    .sort((a, b) => breachOf(b.slo) - breachOf(a.slo));
  const breaches = worst
    ? ` That holds on average; for ${worst.service.name}, ${breachClause(worst.slo)}.`
    : "";
  const doubt = met.some(({ service, slo }) => isVerdictReversible(service, slo))
    ? AT_ASSUMED_RATES_SUFFIX
    : "";
  const tone = met.some(({ service, slo }) => isMetButBreachedInMostYears(service, slo)) ? "warn" : "good";
  return { text: `${met.length} SLOs are met${doubt}${most}.${breaches}`, tone };
}

/**
 * Returns a sentence for each windowed SLO, RTO and RPO whose verdict is "met". The sentence says how often
 * the objective is breached, which the verdict alone would hide.
 */
export function metSloBreachFrequencyLines(
  services: readonly ServiceEstimates[],
  hasRates = true,
): TextLine[] {
  return services.flatMap((service) =>
    service.thresholds
      .filter(
        ({ verdict, budget, recovery }) => verdict === "met" && (budget?.window ?? recovery) !== undefined,
      )
      .map((slo) => verdictLine(service, slo, hasRates)),
  );
}

function verdictLine(service: ServiceEstimates, slo: SloWithVerdict, hasRates = true): TextLine {
  const { text, tone } = plainVerdictLine(service, slo, hasRates);
  if (isMissedByGuess(service, slo)) return { text: text + missedByGuessText([service]), tone };
  return {
    text: hasRates && isVerdictReversible(service, slo) ? `${text} Assumed values could reverse this.` : text,
    tone: isMetButBreachedInMostYears(service, slo) ? "warn" : tone,
  };
}

/** Returns a sentence to append to the verdict on `services`, if a guess decides that one misses an SLO. */
export function missedByGuessText(services: readonly ServiceEstimates[]): string {
  const service = services.find((each) => each.thresholds.some((slo) => isMissedByGuess(each, slo)));
  if (service?.guessed === undefined) return "";
  const scope = services.length > 1 ? ` for ${service.name}` : "";
  return ` An assumed component decides this${scope}; set \`${service.guessed.setting}\`.`;
}

/** Words the verdict on one SLO, with the figures that support it. */
export function plainVerdictLine(service: ServiceEstimates, slo: SloWithVerdict, hasRates = true): TextLine {
  const { verdict, words, years, reached } = slo;
  const { tone } = SLO_VERDICT_CELLS[verdict];
  if (slo.recovery !== undefined) return { text: recoverySentence(service, slo, slo.recovery), tone };
  if (slo.budget !== undefined || slo.measure === "degraded")
    return { text: sentenceWithFigures(service, slo, hasRates), tone };
  if (verdict === "undecided") {
    const target = years === undefined ? `${words} SLO` : `yearly SLO (${words})`;
    const { clause } = verdictReason(service, slo);
    return { text: `The ${target} of ${service.name} is undecided because ${clause}.`, tone };
  }
  const claim = `${service.name} ${verdict === "met" ? "meets" : "misses"} its`;
  if (years !== undefined && reached !== undefined) {
    const share =
      reached.estimate > 0 && reached.estimate < 1
        ? joinEstimateAndInterval(formatPercentInterval(reached))
        : formatPercentInterval(reached).interval;
    const text = `${claim} yearly SLO: ${share} of years ${yearlyCondition(slo)}, and the target is ${formatExactPercent(years)}.`;
    return { text, tone };
  }
  const used = hasRates && usedCellOf(service, slo);
  return {
    text: `${claim} ${words} SLO${used ? ` on average, using ${used.estimate} of the error budget` : ""}.`,
    tone,
  };
}

/** Words the verdict on an RTO or RPO, with the chance of a breach. */
function recoverySentence(
  service: ServiceEstimates,
  slo: SloWithVerdict,
  recovery: RecoveryObjective,
): string {
  const { verdict, reached, limit } = slo;
  const { kind, isScripted } = recovery;
  const target = `${kind.toUpperCase()} of ${formatRtoOrRpoDuration(recovery.limit)}`;
  const undecided = `The ${target} of ${service.name} is undecided because ${verdictReason(service, slo).clause}.`;
  if (reached === undefined || (verdict === "undecided" && reached.estimate === 1)) return undecided;
  const breach = complementInterval(reached);
  const chance = formatRareChance(breach);
  const event = kind === "rto" ? "a longer outage" : recovery.limit > 0 ? "a larger loss" : "a loss";
  const figures = isScripted
    ? `${formatCount(breach.estimate * breach.observations)} of ${formatCountWithNoun(breach.observations, "replication")} had ${event}`
    : `the chance of ${event} in a year is ${breach.estimate === 0 ? chance.interval : joinEstimateAndInterval(chance)}, and ${formatExactPercent(limit)} is allowed`;
  if (verdict === "undecided") return `${undecided} ${figures[0].toUpperCase()}${figures.slice(1)}.`;
  return `${service.name} ${verdict === "met" ? "meets" : "misses"} its ${target}: ${figures}.`;
}

/**
 * Returns the verdict sentence, with supporting figures, for an SLO that has its own error budget or that
 * limits degraded time.
 */
function sentenceWithFigures(service: ServiceEstimates, slo: SloWithVerdict, hasRates: boolean): string {
  const { verdict, words, measure, limit } = slo;
  const target = measure === "degraded" ? `${formatExactPercent(limit)} degraded time` : words;
  const figures = figuresClause(slo, hasRates);
  if (verdict !== "undecided") {
    const onAverage = measure === "downtime" && hasRates ? " on average" : "";
    const claim = `${service.name} ${verdict === "met" ? "meets" : "misses"} its SLO of ${target}${onAverage}`;
    return `${claim}${figures && `: ${figures}`}.`;
  }
  const { clause } = verdictReason(service, slo);
  const rest = figures && ` ${figures[0].toUpperCase()}${figures.slice(1)}.`;
  return `The SLO of ${target} is undecided for ${service.name} because ${clause}.${rest}`;
}

function figuresClause(slo: SloWithVerdict, hasRates: boolean): string {
  const { measure, reached, budget, estimates } = slo;
  if (reached === undefined) return "";
  if (measure === "degraded")
    return reached.estimate === 1
      ? "no degraded time was seen"
      : `it is degraded ${joinEstimateAndInterval(percentCell(complementInterval(reached)))} of the time`;
  if (budget === undefined) return "";
  const share = formatPercentInterval(reached);
  const complying =
    reached.estimate > 0 && reached.estimate < 1 ? joinEstimateAndInterval(share) : share.interval;
  if (!hasRates && measure !== "downtime") return `${complying} of ${measure} comply`;
  if (!hasRates && !budget.isScripted) return "";
  const used = errorBudgetUsedCell(slo);
  const allowed = `the ${formatErrorBudget(estimates?.allowed?.estimate ?? 0)} error budget`;
  if (budget.isScripted)
    return estimates?.used
      ? `the worst window uses ${budgetShareText(estimates.used.estimate, formatRoughValue(estimates.used.estimate, PERCENT_SCALE))} of ${allowed}`
      : "";
  const perYear = budget.window === undefined ? " per year" : "";
  const usage =
    estimates?.used?.estimate === 0
      ? `no downtime was seen against ${allowed}${perYear}`
      : used && `it uses ${used.estimate} of ${allowed}${perYear}`;
  const details = [usage, budget.window !== undefined && breachClause(slo)].filter(Boolean).join(", and ");
  if (measure === "downtime") return details;
  return `${complying} of ${measure} comply${details && `. On average, ${details}`}`;
}

/**
 * Returns a clause that gives the chance of breaching a windowed SLO. If no whole window was simulated, the
 * clause says that the chance is unknown.
 */
function breachClause({ estimates, measure, budget = {} }: SloWithVerdict): string {
  const [window, year] = [estimates?.windowBreach, estimates?.yearBreach].map(breachChanceCell);
  if (window === undefined)
    return `the chance of a breach is unknown without a whole ${formatSloWindow(budget)}`;
  // The verdict already states the share that the SLO limits, so do not repeat it. If the SLO limits breached
  // years, omit the chance per year. If the SLO limits breached windows, omit the chance per window, provided
  // that the chance per year is known.
  const chances = [
    ...(measure === "windows" && year ? [] : [`${joinEstimateAndInterval(window)} per window`]),
    ...(measure === "years" || !year ? [] : [`${joinEstimateAndInterval(year)} in a year`]),
  ];
  return `the chance of a breach is ${joined(chances)}`;
}

function yearlyCondition({ availability, longest }: SloWithVerdict): string {
  return joined([
    ...(availability === undefined ? [] : [`reach ${formatExactPercent(availability)}`]),
    ...(longest === undefined ? [] : [`have no outage over ${formatDuration(longest)}`]),
  ]);
}

/** Summarizes the verdicts on all SLOs in a few words, for a heading. */
export function sloHeadline(services: readonly ServiceEstimates[]): string {
  return countedVerdicts(services) + (services.some(hasReversibleVerdict) ? AT_ASSUMED_RATES_SUFFIX : "");
}

function countedVerdicts(services: readonly ServiceEstimates[]): string {
  if (services.length === 0) return "There are no results for any service";
  const verdicts = services.flatMap(({ thresholds }) => thresholds.map(({ verdict }) => verdict));
  if (verdicts.length === 0) return "Availability (no SLO is set)";
  const counts = (["missed", "undecided", "met"] as const)
    .map((verdict) => ({
      ...SLO_VERDICT_CELLS[verdict],
      count: verdicts.filter((v) => v === verdict).length,
    }))
    .filter(({ count }) => count > 0);
  if (verdicts.length === 1) return `The SLO is ${counts[0].estimate}`;
  const clauses = counts.map(({ count, estimate }) => `${count} ${count === 1 ? "is" : "are"} ${estimate}`);
  if (counts.length > 1) return `Of ${verdicts.length} SLOs, ${joined(clauses)}`;
  const [{ count, estimate, tone }] = counts;
  if (tone === "bad") return `None of the ${count} SLOs is met`;
  return `${count === 2 ? "Both" : `All ${count}`} SLOs are ${estimate}`;
}
