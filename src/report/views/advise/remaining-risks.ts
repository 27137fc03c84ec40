/** Describes the root causes and single points of failure that remain after the recommended changes. */
import type { Advice, AdvisedChange, RemainingRisk } from "../../../analysis/advise/advice.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { formatWholePercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { type Blocks, section, text } from "../../document/document.ts";
import { allAdvisedChanges, changeOutcomeText, lowercaseFirst, savingText } from "./phrases.ts";

export function remainingRisksSection(advice: Advice): Blocks {
  const title = advice.advised_downtime_s_per_year === null ? "Largest causes" : "What remains";
  return section({ id: "gaps", title }, text(...gapSentences(advice, advice.gaps ?? [])));
}

/**
 * Returns a short description of the remaining risks, for when the screen has little space left. One sentence
 * covers all single points of failure that a change could remove.
 */
export function briefRemainingRisks(advice: Advice): string[] {
  const { gaps = [] } = advice;
  const removable = gaps.filter(({ share, change }) => share === null && change !== null);
  const names = removable.map(
    ({ subjects, change }) => `${formatAbridgedNameList(subjects, 2)} (${change?.split(":")[0]})`,
  );
  return [
    ...gapSentences(
      advice,
      gaps.filter((gap) => !removable.includes(gap)),
      true,
    ),
    ...(names.length > 0 ? [`Removable single points of failure: ${joined(names)}.`] : []),
  ];
}

function gapSentences(advice: Advice, gaps: readonly RemainingRisk[], isBrief = false): string[] {
  const nothing = `The catalog has nothing ${advice.plan.length > 0 ? "more " : ""}for`;
  // A brief text omits what to consider for single points of failure, so those without a remedy share it.
  const withPoints = new Set(
    gaps.flatMap(({ share, consider }) => (isBrief && share === null ? [consider] : [])),
  );
  const topicOf = ({ change, consider }: RemainingRisk): string | null =>
    change ?? (withPoints.has(consider) ? null : consider);
  return groupByKey(gaps, topicOf).map(([, alike]) => {
    const causes = alike.flatMap(({ subjects, share }) =>
      share === null ? [] : `${causeDisplayName(subjects[0])} (${formatWholePercent(share)})`,
    );
    const points = alike.filter(({ share }) => share === null).map(singlePointSentence);
    const facts = [...(causes.length > 0 ? [`Downtime comes from ${joined(causes)}.`] : []), ...points].join(
      " ",
    );
    if (advice.advised_downtime_s_per_year === null) return facts;
    const change = allAdvisedChanges(advice).find(({ id }) => id === alike[0].change);
    if (change !== undefined)
      return `${facts} You could ${lowercaseFirst(change.title)}, but ${objectionTo(change)}.`;
    if (isBrief && points.length > 0) return `${facts} The catalog has no remedy.`;
    const isLessened = [...advice.alternatives, ...advice.rejected].some(
      ({ risks, saving_s_per_year: saving }) =>
        Number(saving.lower) > 0 && alike.some(({ subjects }) => risks.includes(subjects[0])),
    );
    const lack = isLessened ? "No change removes most of the downtime from" : nothing;
    return `${points.length > 0 ? `${facts} ${nothing} this` : `${lack} ${joined(causes)}`}. ${alike[0].consider}`;
  });
}

function singlePointSentence({ subjects, affects, depends_on_placement: varies }: RemainingRisk): string {
  const [points, victims] = [subjects, affects].map((names) => formatAbridgedNameList(names, 2, " and "));
  const verb = varies ? "can be" : subjects.length > 1 ? "are" : "is";
  return `For ${victims}, ${points} ${verb} ${subjects.length > 1 ? "single points" : "a single point"} of failure.`;
}

function objectionTo(change: AdvisedChange): string {
  const { status, saving_s_per_year: saving } = change;
  if (status === "too-costly" || status === "breaks-slo" || status === "harmful")
    return `that ${changeOutcomeText(change)}`;
  if (status === "overlapping") return "that adds little to the plan";
  return Number(saving.lower) > 0 ? `that saves only ${savingText(saving)} a year` : "no saving was shown";
}
