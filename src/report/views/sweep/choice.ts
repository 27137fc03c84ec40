/** The paragraph that says which design to build, and why. */

import { leadersOf } from "../../../analysis/study/decision/decide.ts";
import { designVerdictOf } from "../../../analysis/study/decision/design.ts";
import {
  type ChoiceRange,
  choiceRangesOf,
  leadTestOf,
} from "../../../analysis/sweep/conclusions/choice-changes.ts";
import {
  isReferenceDesign,
  leadingDesignsOf,
  type SweepRecommendation,
} from "../../../analysis/sweep/conclusions/recommendation.ts";
import { designNumbersText, restrictionTo } from "../../../analysis/sweep/conclusions/scope.ts";
import { isScenarioParameter } from "../../../analysis/sweep/parameters/scenarios.ts";
import { formatCount } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  joinEstimateAndInterval,
  moneyScale,
} from "../../../text/format/rough.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { YEAR } from "../../../text/units.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { mapEstimate } from "../compare/change.ts";
import { totalCostCell } from "../study/cost-columns.ts";
import {
  criterionText,
  decisionSentences,
  guessSentences,
  MISSING_PRICE_SENTENCE,
} from "../study/decision.ts";
import { AT_ASSUMED_RATES_SUFFIX } from "../verdict.ts";
import { costText } from "./amounts.ts";
import { lateDesignsOf } from "./late-designs.ts";
import { isRankedByCost, priceConditionsOf } from "./missing-prices.ts";
import {
  choiceName,
  conditionClause,
  conditionsText,
  parameterNames,
  scenarioPhrase,
  tableLabelOf,
  valuesText,
} from "./names.ts";
import {
  conditionIndexes,
  decidingServiceIndex,
  designNumbered,
  designQualifierOf,
  recommendedDesigns,
} from "./ranking.ts";

const NAMES_MAX = 3;
const LISTED_NUMBERS_MAX = 8;

/** The sweep must have a recommended design, or a guess that would pick one. */
export function choiceParagraph(data: SweepReportData, recommendation: SweepRecommendation): string {
  const { cases } = recommendation;
  const open = cases.flatMap(({ undecided }) => undecided.map((number) => ({ number })));
  const leaders = leadingDesignsOf(recommendation).flatMap((number) => designNumbered(data, number) ?? []);
  const conditions = priceConditionsOf(data, leaders);
  const choice = (cases.length === 1 ? singleChoice : conditionalChoice)(data, recommendation);
  const sentences = [
    ...(conditions.length > 0 && isRankedByCost(data) ? [MISSING_PRICE_SENTENCE] : choice),
    ...conditions,
    referenceSentence(data, recommendation),
    open.length > 0 &&
      `The choice may change if design ${designNumbersText(open, "or")} proves to meet the SLOs.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

function referenceSentence(data: SweepReportData, recommendation: SweepRecommendation): string | undefined {
  const { reference, cases, criterion, service } = recommendation;
  if (reference === undefined) return undefined;
  const [{ best, from_reference: difference }] = cases;
  const design = designNumbered(data, best);
  if (cases.length > 1 || difference === undefined || design === undefined)
    return `${reference} is only a reference.`;
  const isCost = criterion === "total_cost";
  const subject = `Compared with the reference ${reference}, the ${isCost ? "total cost" : `yearly downtime of ${service}`} with ${choiceName(data, design)}`;
  if (difference.lower <= 0 && difference.upper >= 0) return `${subject} is not significantly different.`;
  const size = mapEstimate(difference, Math.abs);
  const amount = formatRoughInterval(size, isCost ? moneyScale(data.currency) : DURATION_UNIT_SCALE);
  return `${subject} is ${joinEstimateAndInterval(amount)} ${difference.estimate > 0 ? "higher" : "lower"}.`;
}

/** Returns what follows "It has" or "They tie for". `meets` is that verb in the right number. */
function reasonText(
  data: SweepReportData,
  recommendation: SweepRecommendation,
  meets = "meets",
  amount = "",
): string {
  const { criterion, cases } = recommendation;
  const apart = recommendation.reference === undefined ? "" : " apart from the reference";
  const lowest = criterionText(recommendation) + apart;
  const service = decidingServiceIndex(data);
  const scoreOf = (number: number | null): number => {
    const { totalCost, cost, services } = designNumbered(data, number) ?? {};
    return (
      { total_cost: totalCost?.estimate, cost, downtime: services?.[service].downtime.estimate }[criterion] ??
      Number.NaN
    );
  };
  const isCandidate = (number: number): boolean =>
    !isReferenceDesign(designNumbered(data, number) ?? { values: [] }, recommendation);
  const isLowestOfAll = cases.every((each) => {
    const least = Math.min(...leadersOf(each).map(scoreOf));
    return each.best === null || !each.designs.filter(isCandidate).some((other) => scoreOf(other) < least);
  });
  const slos =
    data.designs.some(designVerdictOf) &&
    `every SLO${recommendedDesigns(data).some(designQualifierOf) ? AT_ASSUMED_RATES_SUFFIX : ""}`;
  const late = lateDesignsOf(data);
  const leavesOutLate = late.size > 0 && !recommendedDesigns(data).some(({ number }) => late.has(number));
  if (isLowestOfAll && !leavesOutLate) return `${lowest}${amount}${slos ? `, and ${meets} ${slos}` : ""}`;
  const needs = [
    slos && `meet ${slos}`,
    data.run.overloaded && "can carry the load",
    leavesOutLate && "keep their intervals",
  ].flatMap((need) => need || []);
  return `${lowest} of the designs that ${joined(needs)}${amount}`;
}

function namesOf(data: SweepReportData, numbers: readonly (number | null)[]): string[] {
  return numbers
    .flatMap((number) => designNumbered(data, number) ?? [])
    .map((design) => choiceName(data, design));
}

/** Names tied designs, by what they have in common if their names would not read as a list. */
export function alternativesText(data: SweepReportData, designs: readonly number[]): string {
  const numbers = designs.toSorted((a, b) => a - b);
  const [first] = numbers.flatMap((number) => designNumbered(data, number) ?? []);
  const conditions = conditionIndexes(data);
  const choices = data.run.parameters.filter(
    (_, i) => !conditions.includes(i) && data.designs.some(({ values }) => values[i] !== first.values[i]),
  );
  const hasLabels = tableLabelOf(data, first.number) !== undefined && conditions.length === 0;
  const isShort =
    numbers.length === 1 || (numbers.length <= NAMES_MAX && (choices.length === 1 || hasLabels));
  if (isShort) return joined(namesOf(data, numbers), "or");
  const comparable = data.designs.filter(({ values }) =>
    conditions.every((i) => values[i] === first.values[i]),
  );
  const tied = comparable.filter(({ number }) => numbers.includes(number));
  if (tied.length === comparable.length) return "any of the designs";
  const restriction = restrictionTo(parameterNames(data), comparable, tied);
  if (!restriction)
    return tied.length > LISTED_NUMBERS_MAX
      ? `one of the designs ${designNumbersText(tied)}`
      : `design ${joined(
          tied.map(({ number }) => String(number)),
          "or",
        )}`;
  return isScenarioParameter(data.run.parameters[restriction.parameter])
    ? joined(
        restriction.values.map((name) => scenarioPhrase(data, name)),
        "or",
      )
    : `any design with ${restriction.text}`;
}

function singleChoice(data: SweepReportData, recommendation: SweepRecommendation): string[] {
  const [decision] = recommendation.cases;
  const [design] = recommendedDesigns(data);
  const amount = design === undefined || decision.is_open ? "" : amountText(data, recommendation, design);
  const suffix = design && designQualifierOf(design) ? AT_ASSUMED_RATES_SUFFIX : "";
  const isAlone = data.designs.every((other) => other === design || designVerdictOf(other) === "missed");
  const hasNumbers = !data.run.parameters.every(isScenarioParameter);
  return decisionSentences(decision, {
    nameOf: (numbers) =>
      alternativesText(data, numbers) + (hasNumbers && numbers.length === 1 ? ` (design ${numbers[0]})` : ""),
    meritOf: (meets) => reasonText(data, recommendation, meets, amount),
    aloneMeets: isAlone ? `every SLO${suffix}${amount}` : undefined,
  });
}

function amountText(data: SweepReportData, { criterion }: SweepRecommendation, design: DesignResult): string {
  if (criterion === "downtime") return "";
  if (design.totalCost === undefined) return `, at ${costText(data, design)}`;
  const total = joinEstimateAndInterval(totalCostCell(design.totalCost, moneyScale(data.currency)));
  return `, at ${total} over ${formatPeriodLength(data.run.cost?.period_s ?? YEAR)} including downtime`;
}

function conditionalChoice(data: SweepReportData, recommendation: SweepRecommendation): string[] {
  const [guess] = recommendation.cases.flatMap((each) => each.guess ?? []);
  if (guess === undefined) return choiceByConditions(data, recommendation);
  const [missing, rivals] = guessSentences(guess, (numbers) => alternativesText(data, numbers));
  const conditions = conditionsText(data, designNumbered(data, guess.with[0]) as DesignResult);
  const others = recommendedDesigns(data).length > 0 ? choiceByConditions(data, recommendation) : [];
  return [missing, `${rivals.slice(0, -1)}, if ${conditions}.`, ...others];
}

function choiceByConditions(data: SweepReportData, recommendation: SweepRecommendation): string[] {
  const { cases, changes } = recommendation;
  const conditions = conditionIndexes(data);
  const ranges = choiceRangesOf(cases, 0, leadTestOf(data.designs, conditions));
  const names = joined(conditions.map((i) => parameterNames(data)[i]));
  const verb = cases.some(({ dropped }) => dropped) ? "has or ties for" : "has";
  const reason = `${verb} ${reasonText(data, recommendation)}`;
  if (!fitsOneSentence(data, recommendation))
    return [`What to build depends on ${names}, as listed below.`, `Each choice ${reason}.`];
  const ties = hiddenTieSentences(data, recommendation, ranges);
  if (ranges.length === 1) {
    const [{ leaders }] = ranges;
    return [
      leaders.length === 1
        ? `Build ${alternativesText(data, leaders)}, because it ${reason}.`
        : `Build ${alternativesText(data, leaders)}, which tie for ${reasonText(data, recommendation, "meet")}.`,
      ...(ties.length > 0 ? ties : [`This holds at every ${names} that was tried.`]),
    ];
  }
  const chosen = ranges.filter(({ leaders }) => leaders.length > 0);
  const choices = chosen.map(
    ({ leaders, cases: own }, i) =>
      `${alternativesText(data, leaders)} if ${i === 0 ? names : "it"} is ${valuesText(valuesOf(own))}`,
  );
  const unanswered = ranges
    .filter(({ leaders }) => leaders.length === 0)
    .map(({ cases: own }) => valuesText(valuesOf(own)));
  return [
    `Build ${choices.join(", and ")}.`,
    `At those values, ${chosen.length > 1 ? "each" : "it"} ${reason}.`,
    ...(unanswered.length > 0 ? [`No design is recommended at ${joined(unanswered, "or")}.`] : []),
    ...(changes.length > 0 ? [`The choice changes ${changes.map(changeText).join(", and ")}.`] : []),
    ...ties,
  ];
}

function valuesOf(cases: ChoiceRange["cases"]): string[] {
  return cases.map(({ values: [value] }) => value ?? "unchanged");
}

/** Names the cases in which the choice for a range only ties, unless a change of the choice names them. */
function hiddenTieSentences(
  data: SweepReportData,
  { cases, changes, conditions }: SweepRecommendation,
  ranges: readonly ChoiceRange[],
): string[] {
  const named = new Set(changes.flatMap(({ tied_at }) => tied_at));
  const ties = ranges.flatMap(({ cases: own, leaders }) =>
    own.flatMap((each) => {
      const rivals = namesOf(data, [each.best, ...each.tied]).filter(
        (name) => !namesOf(data, leaders).includes(name),
      );
      return rivals.length > 0 && !named.has(each.values[0]) ? { ...each, rivals: rivals.sort() } : [];
    }),
  );
  if (ties.length > 0 && (conditions.length > 1 || ties.length > NAMES_MAX))
    return [
      `Another design may be as good in ${formatCount(ties.length)} of ${formatCount(cases.length)} cases.`,
    ];
  return groupByKey(ties, ({ rivals }) => formatAbridgedNameList(rivals, NAMES_MAX, " or ")).map(
    ([rivals, same]) =>
      `If ${conditionClause(data, conditionIndexes(data)[0], valuesOf(same))}, ${rivals} may be as good.`,
  );
}

/** Returns whether the opening sentence names the best choice under every condition. */
export function fitsOneSentence(data: SweepReportData, { cases, conditions }: SweepRecommendation): boolean {
  const { length } = choiceRangesOf(cases, 0, leadTestOf(data.designs, conditionIndexes(data)));
  return length <= (conditions.length > 1 ? 1 : NAMES_MAX);
}

export function changeText({ between, tied_at, break_even }: SweepRecommendation["changes"][number]): string {
  const [ends, ties] = [between, tied_at].map((values) =>
    joined(values.map((value) => value ?? "unchanged")),
  );
  const approximate = break_even === undefined ? "" : ` (break-even at approximately ${break_even})`;
  return `between ${ends}${approximate}${tied_at.length > 0 ? `, with a tie at ${ties}` : ""}`;
}
