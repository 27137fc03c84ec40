/** Words the decision of a study. The first sentence names the design to build, and the reason. */

import { chosenDesignsOf, type Decision } from "../../../analysis/study/decision/decide.ts";
import type { RankingRule } from "../../../analysis/study/decision/ranking.ts";
import type { TradedFigure } from "../../../analysis/study/decision/respects.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { endsOf, gainsText } from "./figures.ts";

export const MISSING_PRICE_SENTENCE = "The choice depends on a missing price.";

/** Names some designs as alternatives, such as "a or b". */
type DesignNamer = (designs: readonly number[]) => string;

export interface DecisionWords {
  readonly nameOf: DesignNamer;
  /** Returns what follows "it has" or "they tie for". `meets` is that verb in the right number. */
  readonly meritOf: (meets: "meets" | "meet") => string;
  /** What follows "it alone meets", if all other designs miss an SLO. */
  readonly aloneMeets?: string;
}

export function criterionText({
  criterion,
  service,
}: {
  criterion: RankingRule["criterion"];
  service: string;
}): string {
  return `the lowest ${{ total_cost: "total cost", cost: "cost", downtime: `downtime of ${service}` }[criterion]}`;
}

/** The decision must have a best design, or a guess that would pick one. */
export function decisionSentences(
  decision: Decision,
  { nameOf, meritOf, aloneMeets }: DecisionWords,
): string[] {
  const { guess, trade, dropped_for: reason } = decision;
  if (guess !== undefined) return guessSentences(guess, nameOf);
  const chosen = chosenDesignsOf(decision);
  const build = `Build ${nameOf(chosen)}`;
  if (trade !== undefined) return [tradeSentence(trade, nameOf), `These designs tie for ${meritOf("meet")}.`];
  if (chosen.length > 1 && decision.is_unchecked)
    return [
      `${build}, which tie for ${meritOf("meet")}.`,
      "Repeat this older sweep to compare their other figures.",
    ];
  if (chosen.length > 1)
    return [
      `${build}, which ${decision.is_open ? "this sample cannot tell apart" : "are equivalent"}: they tie for ${meritOf("meet")}.`,
      ...(decision.is_open ? ["Their estimates differ, so more --replications may decide."] : []),
      ...(reason === undefined ? [] : [`They have ${advantageText(reason)}.`]),
    ];
  if (reason !== undefined)
    return [`${build}, because it has ${advantageText(reason)}.`, `It ties for ${meritOf("meets")}.`];
  return [`${build}, because it ${aloneMeets ? `alone meets ${aloneMeets}` : `has ${meritOf("meets")}`}.`];
}

function advantageText(reason: NonNullable<Decision["dropped_for"]>): string {
  if (reason === "guess") return "a lead that holds with and without the outages of assumed components";
  return reason === "rebalancing"
    ? "the gentlest rebalancing beyond which degraded time and unmet CPU do not improve materially"
    : `${gainsText(reason)} than other designs that tie`;
}

export function guessSentences(guess: NonNullable<Decision["guess"]>, nameOf: DesignNamer): string[] {
  const [assumed, without] = [guess.with, guess.without].map((designs) =>
    nameOf(designs.toSorted((a, b) => a - b)),
  );
  return [
    `Set \`${guess.setting}\` before you choose, because an assumed component decides the choice.`,
    `With the outages that stop it, the best design is ${assumed}; without them, it is ${without}.`,
  ];
}

export function tradeSentence(figures: readonly TradedFigure[], nameOf: DesignNamer): string {
  const ends = endsOf(figures).map((end) => `${nameOf(end.designs)} for ${gainsText(end.figures)}`);
  return ends.length > 1 ? `The choice is a trade: build ${ends.join(", or ")}.` : `Build ${ends[0]}.`;
}

/** Says which designs miss an SLO only because of a guess. */
export function missedByGuessSentences(decisions: readonly Decision[], nameOf: DesignNamer): string[] {
  const found = decisions.flatMap(({ missed_by_guess = [] }) => missed_by_guess);
  return groupByKey(found, ({ setting }) => setting).map(([setting, same]) => {
    const names = nameOf(same.flatMap(({ designs }) => designs));
    return `An assumed component decides whether ${names} misses an SLO; set \`${setting}\`.`;
  });
}
