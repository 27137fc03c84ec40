/** The conclusion of a sweep: the selected or best design, and how certain that is. */

import { designVerdictOf } from "../../../analysis/study/decision/design.ts";
import type { StoredSelection } from "../../../analysis/sweep/output/manifest.ts";
import { DEFAULT_INDIFFERENCE_SHARE } from "../../../analysis/sweep/selection/selector.ts";
import {
  formatCount,
  formatCountWithNoun,
  formatDuration,
  formatExactPercent,
} from "../../../text/format/format.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { joinEstimateAndInterval } from "../../../text/format/rough.ts";
import { YEAR } from "../../../text/units.ts";
import type { Tone } from "../../document/document.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { yearlyDowntimeCell } from "../floor.ts";
import { periodOf, perPeriod } from "../period.ts";
import { costText } from "./amounts.ts";
import { lateDesignsOf, lateDesignsSentence } from "./late-designs.ts";
import { priceConditionsOf } from "./missing-prices.ts";
import { designName } from "./names.ts";
import {
  decidingServiceIndex,
  designNumbered,
  needsDigitsBelowDowntimeFloor,
  recommendedDesigns,
} from "./ranking.ts";
import { recommendationSentences } from "./recommendation.ts";

export interface SweepAnswer {
  /** The first sentence is the conclusion. The others say how certain it is. */
  readonly sentences: readonly string[];
  readonly tone?: Tone;
  /** The design that the conclusion names, if any. */
  readonly design?: DesignResult;
  /** Whether `design` was chosen for its cost or for its downtime. */
  readonly goal: StoredSelection["goal"];
}

/** Returns the conclusion of a sweep: which design is selected or best, and how certain that is. */
export function sweepAnswerOf(data: SweepReportData): SweepAnswer {
  const { selection } = data.run;
  const answer = selection === undefined ? answerWithoutSelection(data) : answerOfSelection(data, selection);
  const chosen = recommendedDesigns(data).map(({ number }) => number);
  const remark = lateDesignsSentence(data, chosen);
  if (remark === undefined) return answer;
  const late = lateDesignsOf(data);
  const [conclusion, ...others] = answer.sentences;
  return {
    ...answer,
    sentences: [conclusion ?? [], remark, others].flat(),
    tone: chosen.some((number) => late.has(number)) ? "warn" : answer.tone,
  };
}

function answerOfSelection(data: SweepReportData, selection: StoredSelection): SweepAnswer {
  const { interrupted } = data.run;
  const { goal, selected, decided } = selection;
  const design = data.designs.find(({ number }) => number === selected);
  if (data.designs.length === 0) {
    const conclusion =
      "No design is selected, because none can carry its load after the failures that it is meant to survive.";
    return { sentences: [conclusion], tone: "bad", goal };
  }
  const doubt = design && doubtAbout(data, selection, design);
  if (design !== undefined && doubt !== undefined) {
    const conclusion = `The selection is undecided. Design ${designName(data, design)} leads, but ${doubt}.`;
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
  const conditions = design === undefined ? [] : priceConditionsOf(data, [design]);
  return {
    // Omit `certainty` if the sweep was interrupted. That sentence can advise raising the replication limit,
    // but the limit did not stop the sweep.
    sentences: [
      conditions.length > 0
        ? `The selection depends on a missing price. ${conditions.join(" ")}`
        : conclusion,
      ...exclusionSentences(data),
      ...(interrupted || certainty === undefined ? [] : [certainty]),
      effort(selection),
    ],
    tone: decided && conditions.length === 0 ? decidedTone : "warn",
    design,
    goal,
  };
}

/** Returns why a selection is undecided, unless that is because it reached the replication limit. */
function doubtAbout(
  { run }: SweepReportData,
  { decided, points }: StoredSelection,
  design: DesignResult,
): string | undefined {
  if (decided) return undefined;
  const isCutShort =
    run.interrupted || points.some(({ replications }) => replications >= run.replications.per_point);
  const isOpen = points[design.number].standing === "undecided";
  if (run.diagnostics?.some(({ code }) => code === "unseen-failure") && (isOpen || !isCutShort))
    return "a failure that it has not seen could reverse that";
  return run.unknowns && isOpen && !isCutShort
    ? "it may miss an SLO within the ranges of its uncertain parameters. Without --select, the sweep recommends a design that meets every SLO"
    : undefined;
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
        `${guarantee(selection)} Any design within ${zone(data, selection)} of the best (the indifference zone) counts as correct.`,
      ]
    : [
        `Design ${name} has the lowest downtime so far, but the selection is undecided. ${downtime}`,
        `${formatCountWithNoun(remaining, "design")} could still be the best ${atLimit(data)}. Increase --replications or --indifference (currently ${zone(data, selection)}).`,
      ];
}

function guarantee({ confidence }: StoredSelection): string {
  return `The probability of correct selection is at least ${formatExactPercent(confidence)}.`;
}

function zone(data: SweepReportData, { indifference_s_per_year: zones }: StoredSelection): string {
  const texts = zones.flatMap((seconds) =>
    seconds === null ? [] : formatDuration((seconds * periodOf(data)) / YEAR),
  );
  return `${[...new Set(texts)].join(" or ")} ${perPeriod(data)}`;
}

/**
 * Describes the margin around an SLO's limit within which the selection accepts either verdict as correct.
 */
function marginText(data: SweepReportData, selection: StoredSelection): string {
  const slos = data.designs.flatMap(({ services }) => services.flatMap((service) => service.slos));
  return [
    selection.indifference_s_per_year.some((seconds) => seconds !== null) &&
      `${zone(data, selection)} of its error budget`,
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
  const { recommendation } = data.run;
  if (recommendation === undefined) return { sentences: [], goal: "least-downtime" };
  const { cases, criterion } = recommendation;
  const verdicts = data.designs.map(designVerdictOf);
  const unmetTone = verdicts.includes("undecided") ? "warn" : "bad";
  const hasAnswer = cases.length === 0 ? verdicts.includes("met") : cases.some(({ best }) => best !== null);
  const tone = hasAnswer ? "good" : unmetTone;
  const hasGuess = cases.some(({ guess }) => guess);
  return {
    sentences: recommendationSentences(data, recommendation),
    tone: hasGuess ? "warn" : verdicts.some(Boolean) ? tone : undefined,
    design: cases.length === 1 ? designNumbered(data, cases[0].best) : undefined,
    goal: criterion === "cost" ? "cheapest" : "least-downtime",
  };
}

function downtimeSentence(data: SweepReportData, { services }: DesignResult): string {
  const service = services[decidingServiceIndex(data)];
  const { name, downtime } = service;
  const formatted = yearlyDowntimeCell(downtime, needsDigitsBelowDowntimeFloor(data, service));
  if (downtime.estimate !== 0)
    return `The expected downtime of ${name} is ${joinEstimateAndInterval(formatted)} ${perPeriod(data)}.`;
  const bound = formatted.interval === "" ? "" : ` (downtime ${formatted.interval} ${perPeriod(data)})`;
  return `No outage of ${name} was observed${bound}.`;
}
