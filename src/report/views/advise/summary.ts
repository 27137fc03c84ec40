/** The parts of the advice that the terminal summary and the HTML report share. */

import type { Advice, AdvisedChange, SloMeetingChangeSet } from "../../../analysis/advise/advice.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { DURATION_UNIT_SCALE, formatRoughValue } from "../../../text/format/rough.ts";
import { type Blocks, type TextLine, text, warningToneLine } from "../../document/document.ts";
import { AT_ASSUMED_RATES_SUFFIX } from "../verdict.ts";
import {
  allAdvisedChanges,
  costSentence,
  dataLossSentence,
  flooredYearlyDowntimeText,
  lowercaseFirst,
  moneyScaleOf,
  remainingCauseSentences,
  savingSentence,
  savingText,
  worsenedRiskSentence,
} from "./phrases.ts";
import { outdatedAdviceWarning } from "./unreplicated.ts";

export function adviceTitle(advice: Advice): string {
  return `${advice.scenario.title}: ${formatCountWithNoun(allAdvisedChanges(advice).length, "change")} tried`;
}

/** Returns the overview of the advice: the current downtime and SLO verdicts, and what the plan achieves. */
export function adviceOverview(advice: Advice): Blocks {
  const { services, downtime_s_per_year: now, total, plan, interrupted, untried } = advice;
  const names = formatAbridgedNameList(services, 2, " and ");
  const isConfirmed =
    allAdvisedChanges(advice).every(({ confirmed, status }) => confirmed || status !== "planned") &&
    advice.advised_downtime_s_per_year;
  return text(
    ...guessLines(advice),
    interrupted &&
      warningToneLine(
        isConfirmed
          ? "The search was interrupted, so some hazards and alternatives are unchecked."
          : `The search was interrupted${untried.length > 0 ? `, with ${formatCountWithNoun(untried.length, "change")} untried` : ""}. The savings are not confirmed, and may be too high.`,
      ),
    outdatedAdviceWarning(advice),
    now !== null && `Downtime per year of ${names}: ${flooredYearlyDowntimeText(now)}.`,
    ...objectiveLines(advice),
    total !== null &&
      plan.length > 1 && {
        text: `The plan saves ${savingText(total.saving_s_per_year)} a year, each step on top of the earlier ones.`,
        tone: "good",
      },
    plan.length === 0 && !interrupted && noPlanSentence(advice),
    plan.length === 0 &&
      !interrupted &&
      advice.gaps?.length === 0 &&
      !advice.unreplicated?.length &&
      "No single point of failure was found, and no cause has a tenth of the downtime.",
  );
}

function guessLines({ alternatives, objectives }: Advice): TextLine[] {
  const questions = [
    ...alternatives.map(({ guess, title }) => ({ guess, question: `to ${lowercaseFirst(title)}` })),
    ...objectives.map(({ guess, service }) => ({ guess, question: `${service} misses its SLO` })),
  ].filter(({ guess }) => guess !== undefined);
  return groupByKey(questions, ({ guess }) => guess).map(([setting, [{ question }]]) =>
    warningToneLine(`Set \`${setting}\` first, because an assumed component decides whether ${question}.`),
  );
}

function noPlanSentence({ alternatives, rejected }: Advice): string {
  if (alternatives.some(({ guess }) => guess)) return "No change is recommended until then.";
  if (alternatives.length + rejected.length === 0)
    return "No change in the catalog applies to this scenario.";
  if (
    alternatives.length === 0 &&
    rejected.some((change) => change.stops_work && Number(change.saving_s_per_year.lower) > 0)
  )
    return "No change is recommended: those that seem to help stop planned work, or do not fit.";
  return alternatives.some(({ status }) => status === "too-costly" || status === "breaks-slo")
    ? "No change is recommended: those that help cost more than they save, or break an SLO."
    : "No change is recommended: none is shown to save enough for its effort.";
}

/** The maximum number of SLOs that the overview lists on separate lines. */
const OBJECTIVES_MAX = 3;

function objectiveLines({ objectives }: Advice): TextLine[] {
  const outcomeOf = ({
    verdict,
    with_plan: planned,
    reversible,
    guess,
  }: Advice["objectives"][number]): string =>
    `${verdict}${guess ? " because of an assumed component" : reversible ? AT_ASSUMED_RATES_SUFFIX : ""}${planned === null || planned === verdict ? "" : `, and ${planned} with the plan`}`;
  const toneOf = ({ verdict }: Advice["objectives"][number]): TextLine["tone"] =>
    verdict === "missed" ? "bad" : undefined;
  if (objectives.length <= OBJECTIVES_MAX)
    return objectives.map((each) => ({
      text: `The SLO of ${each.service} (${each.objective}) is ${outcomeOf(each)}.`,
      tone: toneOf(each),
    }));
  return groupByKey(objectives, outcomeOf).map(([outcome, alike]) => {
    const services = formatAbridgedNameList(
      alike.map(({ service }) => service),
      2,
      " and ",
    );
    return {
      text: `${formatCountWithNoun(alike.length, "SLO")} of ${services} ${alike.length > 1 ? "are" : "is"} ${outcome}.`,
      tone: toneOf(alike[0]),
    };
  });
}

/** Returns sentences on a change's saving, cost, effect on data loss and hazard. */
export function changeImpactSentences(change: AdvisedChange, advice: Advice): string[] {
  const sentences = [
    savingSentence(change),
    costSentence(change, advice),
    dataLossSentence(change),
    worsenedRiskSentence(change),
  ];
  return sentences.flatMap((sentence) => sentence ?? []);
}

/**
 * Returns lines that name the cheapest and the smallest set of changes that meet the SLOs, or that explain
 * why no set does.
 */
export function changesToMeetSloLines(advice: Advice): (TextLine | string)[] {
  if (advice.to_meet_slos === null) return [];
  const { cheapest, fewest } = advice.to_meet_slos;
  if (cheapest === null || fewest === null)
    return [
      { text: "No set of changes in the catalog was found to meet every SLO.", tone: "bad" },
      ...remainingCauseSentences(advice),
    ];
  if (cheapest.changes.join() === fewest.changes.join())
    return [setSentence("The cheapest and smallest set of changes", cheapest, advice)];
  return [
    setSentence("The cheapest set of changes", cheapest, advice),
    setSentence("The smallest set", fewest, advice),
  ];
}

function setSentence(
  subject: string,
  { changes, verdict, cost_per_year: cost }: SloMeetingChangeSet,
  advice: Advice,
): string {
  const steps = changes.flatMap((id) => advice.plan.findIndex((step) => step.id === id) + 1 || []);
  const others = allAdvisedChanges(advice).filter(
    ({ id, status }) => changes.includes(id) && status !== "planned",
  );
  const parts = [
    ...(steps.length > 0 ? [`${steps.length > 1 ? "steps" : "step"} ${joined(steps.map(String))}`] : []),
    ...others.map(({ title }) => lowercaseFirst(title)),
  ];
  const price = cost ? `, for ${formatRoughValue(cost, moneyScaleOf(advice))} a year` : "";
  const set = parts.join("; ");
  if (verdict === "missed") return `${subject} that was found misses an SLO on fresh seeds: ${set}.`;
  return `${subject} that ${verdict === "met" ? "meets" : "probably meets"} every SLO${price}: ${set}.`;
}

export function fewerHostsSentence(advice: Advice): string | undefined {
  const { fewer_hosts: fewer, plan, objectives } = advice;
  if (fewer === null) return undefined;
  const {
    clusters,
    cost_per_year: cost,
    saving_s_per_year: { lower },
  } = fewer;
  const hostCount = (key: "hosts" | "needed"): number => sumBy(clusters, (cluster) => cluster[key]);
  const names = formatAbridgedNameList(
    clusters.map(({ cluster }) => cluster),
    2,
    " and ",
  );
  const holds = objectives.length > 0 ? " and every SLO holds" : "";
  const added =
    lower === null || lower >= 0
      ? "adds no downtime"
      : `adds at most ${formatRoughValue(-lower, DURATION_UNIT_SCALE)} of downtime a year`;
  const saved = cost === null ? "" : `saves ${formatRoughValue(-cost, moneyScaleOf(advice))} a year and `;
  return `${plan.length > 0 ? "With the plan, " : ""}${hostCount("needed")} hosts instead of ${hostCount("hosts")} in ${names} carry the peak load${holds}. That ${saved}${added}.`;
}

export function adviceIntervalNote({ confidence, has_unknowns, plan }: Advice): string {
  const level = `${Number((100 * confidence).toPrecision(12))} %`;
  return `Intervals are at ${level}${has_unknowns ? " and include parameter uncertainty" : ""}.${orderClause(plan)}`;
}

/**
 * Returns a sentence on whether each step of the plan reduces downtime across the whole plausible range of
 * the assumed values.
 */
function orderClause(plan: Advice["plan"]): string {
  if (plan.every(({ order_holds }) => order_holds === undefined)) return "";
  const weak = plan.flatMap(({ order_holds }, i) => (order_holds === false ? String(i + 1) : []));
  return weak.length === 0
    ? ` ${plan.length > 1 ? "Each" : "The"} step helps across the plausible range, by varying amounts.`
    : ` Assumed values could reverse the gain of step${weak.length > 1 ? "s" : ""} ${joined(weak)}.`;
}
