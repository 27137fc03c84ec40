/** The conclusion of a sweep: the selected or best design, and how certain that is. */

import type { StoredSelection } from "../../../analysis/sweep/manifest.ts";
import { DEFAULT_INDIFFERENCE_SHARE } from "../../../analysis/sweep/selector.ts";
import type { SloVerdict } from "../../../metrics/definitions/service/objective.ts";
import { REPLICATIONS_TO_DECIDE_MIN } from "../../../metrics/definitions/service/objective.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../../../statistics/nines.ts";
import {
  formatCount,
  formatCountWithNoun,
  formatDuration,
  formatExactPercent,
  formatMoney,
} from "../../../text/format/format.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughValue,
  joinEstimateAndInterval,
} from "../../../text/format/rough.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import type { Tone } from "../../document/document.ts";
import type { DesignResult, DesignServiceResult, SweepReportData } from "../../read/sweep.ts";
import { isBelowDowntimeFloor, yearlyDowntimeCell } from "../floor.ts";
import { designListText, designName } from "./names.ts";

export interface SweepAnswer {
  /** The first sentence is the conclusion. The others say how certain it is. */
  readonly sentences: readonly string[];
  readonly tone?: Tone;
  /** The design point that the conclusion names, if any. */
  readonly design?: DesignResult;
  /**
   * The other designs that are as good as `design`. If there are any, `design` is merely the first of the
   * tied designs.
   */
  readonly tied?: readonly DesignResult[];
  /** Whether `design` was chosen for its cost or for its downtime. */
  readonly goal: StoredSelection["goal"];
}

/** Returns the conclusion of a sweep: which design is selected or best, and how certain that is. */
export function sweepAnswerOf(data: SweepReportData): SweepAnswer {
  const { selection, interrupted } = data.run;
  if (selection === undefined) return answerWithoutSelection(data);
  const { goal, selected, decided } = selection;
  const design = data.designs.find(({ number }) => number === selected);
  if (data.designs.length === 0) {
    const conclusion =
      "No design is selected, because none can carry its load after the failures that it is meant to survive.";
    return { sentences: [conclusion], tone: "bad", goal };
  }
  if (design !== undefined && isInDoubt(data, selection, design)) {
    const conclusion = `The selection is undecided. Design ${designName(data, design)} leads, but a failure that it has not seen could reverse that.`;
    return {
      sentences: [conclusion, ...exclusionSentences(data), effort(selection)],
      tone: "warn",
      design,
      goal,
    };
  }
  const sentencesOf = goal === "cheapest" ? cheapestSentences : lowestDowntimeSentences;
  const [conclusion, certainty] = sentencesOf(data, selection, design);
  const decidedTone = design === undefined ? "bad" : "good";
  return {
    // Omit `certainty` if the sweep was interrupted. That sentence can advise raising the replication limit,
    // but the limit did not stop the sweep.
    sentences: [
      conclusion,
      ...exclusionSentences(data),
      ...(interrupted || certainty === undefined ? [] : [certainty]),
      effort(selection),
    ],
    tone: decided ? decidedTone : "warn",
    design,
    goal,
  };
}

/**
 * Returns whether a selection is undecided because of failures that were not observed, rather than because it
 * reached the replication limit.
 */
function isInDoubt(
  { run }: SweepReportData,
  { decided, points }: StoredSelection,
  design: DesignResult,
): boolean {
  if (decided || !run.diagnostics?.some(({ code }) => code === "unseen-failure")) return false;
  const isAtLimit = points.some(({ replications }) => replications >= run.replications.per_point);
  return !(isAtLimit || run.interrupted) || points[design.number].standing === "undecided";
}

function exclusionSentences({ run: { overloaded = [] } }: SweepReportData): string[] {
  if (overloaded.length === 0) return [];
  const [verb, pronoun] =
    overloaded.length === 1 ? ["is", "it cannot carry its"] : ["are", "they cannot carry their"];
  return [
    `${formatCountWithNoun(overloaded.length, "design")} ${verb} excluded, because ${pronoun} load after a failure.`,
  ];
}

/**
 * Returns " with enough capacity" if the sweep has overloaded designs, so that a sentence excludes them.
 * Otherwise returns an empty string.
 */
function withCapacity({ run }: SweepReportData): string {
  return run.overloaded === undefined ? "" : " with enough capacity";
}

/**
 * Returns the index of the service by which designs are ranked. A sweep with a selection uses the selection's
 * first service. Other sweeps choose a service by these criteria, in order:
 * 1. It has an SLO.
 * 2. Its verdicts differ between designs.
 * 3. It misses an SLO.
 * 4. It has an undecided SLO.
 * 5. It uses the largest share of its error budget in any design.
 */
export function decidingServiceIndex({ designs, run }: SweepReportData): number {
  if (run.selection !== undefined) return Math.max(0, run.services.indexOf(run.selection.services[0]));
  const weights = run.services.map((_, service) => {
    const judged = designs
      .map(({ services }) => services[service])
      .filter(({ verdict }) => verdict !== undefined);
    const verdicts = new Set(judged.map(({ verdict }) => verdict));
    const used = judged.map(({ downtime, target }) =>
      target === undefined ? 0 : downtime.estimate / (1 - target),
    );
    return [
      Number(judged.length > 0),
      Number(verdicts.size > 1),
      Number(verdicts.has("missed")),
      Number(verdicts.has("undecided")),
      used.reduce((most, share) => Math.max(most, share || 0), 0),
    ];
  });
  const order = (a: number, b: number): number =>
    weights[b].map((weight, i) => weight - weights[a][i]).find((difference) => difference) ?? 0;
  return [...run.services.keys()].sort(order)[0];
}

export function designHasSlo({ services }: DesignResult): boolean {
  return services.some(({ verdict }) => verdict !== undefined);
}

/**
 * Returns whether downtimes below `ANNUAL_DOWNTIME_FLOOR` must be printed in full. They must if one of the
 * service's SLOs allows less downtime than that floor, or if the largest difference in downtime that the
 * selection counts as a tie is below it.
 */
export function needsDigitsBelowDowntimeFloor(
  { run }: SweepReportData,
  { target, slos }: DesignServiceResult,
): boolean {
  const zones = run.selection?.indifference_s_per_year ?? [];
  return (
    isBelowDowntimeFloor(target) ||
    slos.some(({ measure, limit }) => measure === "downtime" && isBelowDowntimeFloor(1 - limit)) ||
    zones.some((seconds) => seconds !== null && seconds < ANNUAL_DOWNTIME_FLOOR)
  );
}

export function costsDiffer(designs: readonly DesignResult[]): boolean {
  return new Set(designs.map(({ cost }) => cost)).size > 1;
}

/** Sorts designs by cost, or by the downtime of the service with index `by`, lowest first. */
export function sortedDesigns(designs: readonly DesignResult[], by: "cost" | number): DesignResult[] {
  const key = ({ cost = Number.MAX_VALUE, services }: DesignResult): number =>
    by === "cost" ? cost : services[by].downtime.estimate;
  return designs.toSorted((a, b) => key(a) - key(b));
}

function cheapestSentences(
  data: SweepReportData,
  selection: StoredSelection,
  design?: DesignResult,
): string[] {
  const { services, decided, points } = selection;
  const isSingle = services.length === 1 && data.designs.every((each) => each.services[0].slos.length <= 1);
  const slos = `${isSingle ? "the SLO" : "all SLOs"} of ${formatAbridgedNameList(services, 4)}`;
  const open = points.filter(({ standing }) => standing === "undecided").length;
  const certainty = decided
    ? `${guarantee(selection)} A design within ${marginText(data, selection)} (the indifference zone) may be judged either way.`
    : `${formatCountWithNoun(open, "design")} ${open === 1 ? "is" : "are"} undecided ${atLimit(data)}. Increase --replications or --indifference.`;
  if (design === undefined)
    return [
      decided
        ? `No design${withCapacity(data)} meets ${slos}.`
        : `No design${withCapacity(data)} has been shown to meet ${slos}.`,
      certainty,
    ];
  const [name, cost] = [designName(data, design), costText(data, design)];
  const conclusion = decided
    ? `Selected: design ${name}, the cheapest${withCapacity(data)} that meets ${slos}. It costs ${cost}.`
    : `Design ${name} meets ${slos} and costs ${cost}, but a cheaper design may also qualify.`;
  return [conclusion, certainty];
}

function lowestDowntimeSentences(
  data: SweepReportData,
  selection: StoredSelection,
  design?: DesignResult,
): string[] {
  if (design === undefined)
    return selection.decided
      ? [`No design${withCapacity(data)} meets every SLO.`, guarantee(selection)]
      : ["There are too few replications to rank the designs."];
  const [name, downtime] = [designName(data, design), downtimeSentence(data, design)];
  const remaining = selection.points.filter(({ standing }) => standing === "standing").length;
  const among = selection.points.some(({ standing }) => standing === "misses")
    ? " of those that meet every SLO"
    : "";
  if (selection.points[design.number]?.standing === "undecided")
    return [
      `Design ${name} has the lowest downtime, but has not been shown to meet every SLO. ${downtime}`,
      `That is undecided ${atLimit(data)}. Increase --replications or --indifference.`,
    ];
  return selection.decided
    ? [
        `Selected: design ${name}, which has the lowest downtime${among}. ${downtime}`,
        `${guarantee(selection)} Any design within ${zone(selection)} of the best (the indifference zone) counts as correct.`,
      ]
    : [
        `Design ${name} has the lowest downtime so far, but the selection is undecided. ${downtime}`,
        `${formatCountWithNoun(remaining, "design")} could still be the best ${atLimit(data)}. Increase --replications or --indifference (currently ${zone(selection)}).`,
      ];
}

function guarantee({ confidence }: StoredSelection): string {
  return `The probability of correct selection is at least ${formatExactPercent(confidence)}.`;
}

function zone({ indifference_s_per_year: zones }: StoredSelection): string {
  const texts = zones.flatMap((seconds) => (seconds === null ? [] : formatDuration(seconds)));
  return `${[...new Set(texts)].join(" or ")} per year`;
}

/**
 * Describes the margin around an SLO's limit within which the selection accepts either verdict as correct.
 */
function marginText({ designs }: SweepReportData, selection: StoredSelection): string {
  const slos = designs.flatMap(({ services }) => services.flatMap((service) => service.slos));
  return [
    selection.indifference_s_per_year.some((seconds) => seconds !== null) &&
      `${zone(selection)} of its error budget`,
    slos.some(({ measure }) => measure === "windows" || measure === "years") &&
      `${formatExactPercent(DEFAULT_INDIFFERENCE_SHARE)} of its allowed share of breaches`,
  ]
    .filter(Boolean)
    .join(" or ");
}

function atLimit({ run }: SweepReportData): string {
  return `at the limit of ${formatCount(run.replications.per_point)} replications per design`;
}

/**
 * Reports how many replications the selection used, and the saving compared with giving every design as many
 * replications as the longest-running one.
 */
function effort({ points }: StoredSelection): string {
  const counts = points
    .filter(({ standing }) => standing !== "overloaded")
    .map(({ replications }) => replications);
  const total = counts.reduce((sum, count) => sum + count, 0);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  const range = least === most ? formatCount(most) : `${formatCount(least)} to ${formatCount(most)}`;
  const saved = Math.round(100 * (1 - total / (counts.length * most)));
  const saving = saved > 0 ? `, ${saved} % fewer than with ${formatCount(most)} for every design` : "";
  return `The selection used ${formatCountWithNoun(total, "replication")} (${range} per design)${saving}.`;
}

function answerWithoutSelection(data: SweepReportData): SweepAnswer {
  const judged = data.designs.filter(designHasSlo);
  const met = judged.filter((design) => verdictOf(design) === "met");
  const overloaded = new Set(data.run.overloaded?.map(({ point }) => point));
  const priced = costsDiffer(data.designs)
    ? met.filter(({ number, cost }) => cost !== undefined && !overloaded.has(number))
    : [];
  const goal = priced.length > 0 ? "cheapest" : "least-downtime";
  const leaders = goal === "cheapest" ? cheapestOf(priced) : lowestOf(data);
  if (leaders.length === 0) return { sentences: [], goal };
  const sentences = [
    ...(judged.length > 0 ? [tallySentence(data, judged)] : []),
    ...exclusionSentences(data),
    goal === "cheapest" ? cheapestSentence(data, leaders) : lowestSentence(data, leaders),
  ];
  const unmetTone = judged.some((design) => verdictOf(design) === "undecided") ? "warn" : "bad";
  const tone = met.length > overloaded.size ? "good" : unmetTone;
  return {
    sentences,
    tone: judged.length > 0 ? tone : undefined,
    design: leaders[0],
    tied: leaders.slice(1),
    goal,
  };
}

function cheapestOf(designs: readonly DesignResult[]): DesignResult[] {
  const sorted = sortedDesigns(designs, "cost");
  return sorted.filter(({ cost }) => cost === sorted[0].cost);
}

/**
 * Returns the designs that tie for the lowest downtime. Sweeps from older releases store no ties. In those
 * sweeps, a design ties if its confidence interval overlaps the best design's interval.
 */
function lowestOf(data: SweepReportData): DesignResult[] {
  const service = decidingServiceIndex(data);
  const sorted = sortedDesigns(data.designs, service);
  const stored = data.run.ties && new Set(data.run.ties[service].designs);
  const overlaps = ({ services }: DesignResult): boolean =>
    services[service].downtime.lower <= sorted[0].services[service].downtime.upper;
  return sorted.filter((design) => stored?.has(design.number) ?? overlaps(design));
}

function tallySentence(data: SweepReportData, judged: readonly DesignResult[]): string {
  const having = (verdict: SloVerdict): number =>
    judged.filter((design) => verdictOf(design) === verdict).length;
  const [met, missed, open] = [having("met"), having("missed"), having("undecided")];
  const soFar = data.run.interrupted ? " simulated so far" : "";
  const designs = `${formatCountWithNoun(judged.length, "design")}${soFar}`;
  if (met === judged.length && met > 1)
    return `${met === 2 ? `Both designs${soFar}` : `All ${designs}`} meet every SLO.`;
  const count = (number: number, singular: string, plural: string): string =>
    `${formatCount(number)} ${number === 1 ? singular : plural}`;
  const tally = [
    `${count(met, "meets", "meet")} every SLO`,
    `${count(missed, "does", "do")} not`,
    ...(open > 0 ? [`${count(open, "is", "are")} undecided`] : []),
  ];
  const isTooSmall =
    open > 0 && !data.run.interrupted && data.run.replications.per_point < REPLICATIONS_TO_DECIDE_MIN;
  const remedy = isTooSmall ? ` A verdict needs --replications ${REPLICATIONS_TO_DECIDE_MIN} or more.` : "";
  return `Of ${designs}, ${tally.join(", ")}.${remedy}`;
}

function cheapestSentence(data: SweepReportData, cheapest: readonly DesignResult[]): string {
  const cost = costText(data, cheapest[0]);
  return cheapest.length === 1
    ? `The cheapest${withCapacity(data)} that meets every SLO is design ${designName(data, cheapest[0])}. It costs ${cost}.`
    : `The cheapest${withCapacity(data)} that meet every SLO are ${designListText(data, cheapest)}. Each costs ${cost}.`;
}

function lowestSentence(data: SweepReportData, lowest: readonly DesignResult[]): string {
  const soFar = data.run.interrupted ? " so far" : "";
  if (lowest.length === 1) return `Design ${designName(data, lowest[0])} has the lowest downtime${soFar}.`;
  const negligible = data.run.ties?.[decidingServiceIndex(data)].negligible_s_per_year;
  const margin = negligible ? ` or under ${formatRoughValue(negligible, DURATION_UNIT_SCALE)} a year` : "";
  const tied = lowest.length === data.designs.length ? "all designs" : designListText(data, lowest);
  return `The lowest downtime${soFar} is a tie between ${tied}, whose differences are uncertain${margin}.`;
}

/** Combines the verdicts of all SLOs of a design. */
function verdictOf({ services }: DesignResult): SloVerdict {
  const verdicts = services.flatMap(({ verdict }) => verdict ?? []);
  if (verdicts.includes("missed")) return "missed";
  return verdicts.includes("undecided") ? "undecided" : "met";
}

function downtimeSentence(data: SweepReportData, { services }: DesignResult): string {
  const service = services[decidingServiceIndex(data)];
  const { name, downtime } = service;
  const formatted = yearlyDowntimeCell(downtime, needsDigitsBelowDowntimeFloor(data, service));
  if (downtime.estimate !== 0)
    return `The expected downtime of ${name} is ${joinEstimateAndInterval(formatted)} per year.`;
  const bound = formatted.interval === "" ? "" : ` (downtime ${formatted.interval} per year)`;
  return `No outage of ${name} was observed${bound}.`;
}

function costText({ run, currency }: SweepReportData, { cost = 0 }: DesignResult): string {
  return (
    formatMoney(cost, currency) +
    (run.cost === undefined ? "" : ` over ${formatPeriodLength(run.cost.period_s)}`)
  );
}
