/** Formats the figures of advice, for both the terminal and the report. */
import type {
  Advice,
  AdviceEstimate,
  AdvisedChange,
  AdvisedSaving,
} from "../../../analysis/advise/advice.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { downtimeTextOrUnderOneSecond } from "../../../text/format/floored.ts";
import { type FormattedEstimate, formatWholePercent } from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  formatRoughValue,
  joinEstimateAndInterval,
  moneyScale,
  UNITLESS_SCALE,
  type UnitScale,
} from "../../../text/format/rough.ts";

export function formatAdviceEstimate(
  { estimate, lower, upper }: AdviceEstimate,
  scale: UnitScale = DURATION_UNIT_SCALE,
): FormattedEstimate {
  return formatRoughInterval({ estimate, lower: lower ?? -Infinity, upper: upper ?? Infinity }, scale);
}

/**
 * Formats a total downtime per year. Returns the text `exact`, or a bound such as `< 1 s` if the downtime is
 * below `ANNUAL_DOWNTIME_FLOOR`.
 */
export function flooredYearlyDowntimeText(
  amount: AdviceEstimate,
  exact = adviceEstimateText(amount),
): string {
  return downtimeTextOrUnderOneSecond(amount.estimate, exact);
}

export function adviceEstimateText(amount: AdviceEstimate, scale: UnitScale = DURATION_UNIT_SCALE): string {
  return joinEstimateAndInterval(formatAdviceEstimate(amount, scale));
}

/**
 * Formats a saving of downtime. A negative saving is worded as "adds ...", and a saving of under a second as
 * "< 1 s". Either becomes "nothing" if the confidence interval does not confirm its sign.
 */
export function formatSaving(saving: AdviceEstimate): FormattedEstimate {
  const { estimate, lower, upper } = saving;
  const plain = (words: string): FormattedEstimate => ({ estimate: words, interval: "" });
  if (estimate <= -1 && Number(upper) < 0)
    return plain(`adds ${formatRoughValue(-estimate, DURATION_UNIT_SCALE)}`);
  if (estimate < 1 && !(lower === null && Number(upper) >= 1))
    return plain(Number(lower) > 0 ? "< 1\u00a0s" : "nothing");
  if (Number(lower) > 0) return formatAdviceEstimate(saving);
  return plain(`up to ${formatRoughValue(upper ?? estimate, DURATION_UNIT_SCALE)}`);
}

export function savingText(saving: AdviceEstimate): string {
  return joinEstimateAndInterval(formatSaving(saving));
}

export function moneyScaleOf({ currency }: Pick<Advice, "currency">): UnitScale {
  return moneyScale(currency ?? "");
}

export function allAdvisedChanges({ plan, alternatives, rejected }: Advice): AdvisedChange[] {
  return [...plan, ...alternatives, ...rejected];
}

/**
 * Returns a sentence on what a change costs per year or, if it has no price, on its break-even price. Returns
 * undefined if there is neither a cost nor a monetary value to report.
 */
export function costSentence(
  { cost_per_year: cost, value_per_year: value }: AdvisedSaving,
  advice: Advice,
): string | undefined {
  const scale = moneyScaleOf(advice);
  const worth = value && value.estimate > 0 && `${adviceEstimateText(value, scale)} a year`;
  if (cost === null) return worth ? `It breaks even at a price of ${worth}.` : undefined;
  if (cost === 0) return worth ? `It is free, and worth ${worth}.` : undefined;
  return `It costs ${formatRoughValue(cost, scale)}${worth ? `, and is worth ${worth}` : " a year"}.`;
}

export function savingSentence({ saving_s_per_year: saving, risks }: AdvisedChange): string {
  if (saving.estimate <= -1 && Number(saving.upper) < 0)
    return `It ${savingText(saving)} of downtime a year.`;
  if (saving.estimate < 1) return "It saves no measurable downtime.";
  return `It saves ${savingText(saving)} a year.${risks.length > 0 ? ` It addresses ${joined(risks.map(causeDisplayName))}.` : ""}`;
}

/**
 * Returns a sentence on a change's effect on data loss, or undefined if the effect is not statistically
 * significant.
 */
export function dataLossSentence({ data_loss_saving_s_per_year: data }: AdvisedSaving): string | undefined {
  if (data === null) return undefined;
  if (Number(data.lower) > 0) return `It reduces data loss by ${adviceEstimateText(data)} a year.`;
  return Number(data.upper) < 0
    ? `It increases data loss by ${formatRoughValue(-data.estimate, DURATION_UNIT_SCALE)} a year.`
    : undefined;
}

/**
 * Returns a sentence on a hazard: an event whose impact the change may worsen. The sentence says how often
 * that event would have to occur to cancel the saving.
 */
export function worsenedRiskSentence({ hazard }: AdvisedChange): string | undefined {
  if (hazard === null) return undefined;
  const { event, break_even_per_year: rate } = hazard;
  if (rate === null) return `It adds no downtime if ${event}.`;
  if (rate === 0) return `It adds downtime if ${event}.`;
  const rare =
    rate > 0.75 ? "one event a year" : `one event in ${formatRoughValue(1 / rate, UNITLESS_SCALE)} years`;
  const events = rate >= 1.5 ? `${formatRoughValue(rate, UNITLESS_SCALE)} events a year` : rare;
  return `The saving would be canceled by ${events} in which ${event}. The scenario has none.`;
}

/** Returns the outcome of a change in a few words. */
export function changeOutcomeText({ status, overlaps, after_steps, stops_work }: AdvisedChange): string {
  return {
    planned: `step ${after_steps + 1}`,
    overlapping: overlaps.length > 0 ? `overlaps ${joined(overlaps.map(String))}` : "not in the plan",
    "protects-data": "protects data",
    "too-costly": "costs more than it saves",
    "breaks-slo": "breaks an SLO",
    unplanned: "not in the plan",
    "rests-on-guess": "rests on an assumed component",
    inconclusive: "inconclusive",
    "too-small": "too small",
    "no-gain": "no gain shown",
    harmful: stops_work ?? "adds downtime",
  }[status];
}

export function remainingCauseSentences({ to_meet_slos: sets }: Advice): string[] {
  const dominant = sets?.dominant ?? [];
  return [...new Set(dominant.map(({ service }) => service))].map((service) => {
    const causes = dominant.filter((each) => each.service === service && each.share >= 0.05);
    const shares = causes.map(
      ({ cause, share }) => `${causeDisplayName(cause)} (${formatWholePercent(share)})`,
    );
    return `Even with the best set of changes, the downtime of ${service} comes from ${joined(shares)}.`;
  });
}

/** Lowercases the first letter of a title, for use inside a sentence. */
export function lowercaseFirst(title: string): string {
  return title[0].toLowerCase() + title.slice(1);
}
