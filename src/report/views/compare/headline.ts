/** The answer of a comparison: which design to build, and why. */

import type { ComparisonRecommendation } from "../../../analysis/compare/choice.ts";
import { chosenDesignsOf, leadersOf, restsOnCosts } from "../../../analysis/study/decision/decide.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import { hasReversibleVerdict } from "../../../metrics/estimates/verdict-doubts.ts";
import { joined } from "../../../text/format/joined.ts";
import { isUnkeptInterval } from "../../../warnings/warning.ts";
import { isMissingPriceWarning } from "../missing-price.ts";
import { periodOf } from "../period.ts";
import {
  criterionText,
  decisionSentences,
  MISSING_PRICE_SENTENCE,
  missedByGuessSentences,
} from "../study/decision.ts";
import { AT_ASSUMED_RATES_SUFFIX } from "../verdict.ts";
import { servicesLosingMoreData } from "./data-loss.ts";
import { servicesDegradedLonger } from "./degraded.ts";
import type { ComparedRuns } from "./design-pairs.ts";

const NAMES_MAX = 6;

/** Returns the first sentence of the answer as a title, and the sentences that follow it. */
export function comparisonAnswer(compared: ComparedRuns): { title: string; sentences: string[] } {
  const { runs, recommendation } = compared;
  if (recommendation === undefined) {
    const title =
      runs.length < 2
        ? "Nothing was compared, because fewer than two designs finished"
        : `Comparison of ${namesOf(runs, [...runs.keys()], "and")}`;
    return { title, sentences: [] };
  }
  const { best, guess, undecided, overloaded } = recommendation;
  const nameOf = (designs: readonly number[]): string => namesOf(runs, designs, "or");
  const [first, ...others] = [
    ...(best === null && !guess
      ? noChoiceSentences(runs, recommendation)
      : choiceSentences(runs, recommendation)),
    ...overloaded.map(({ design, reason }) => `${nameOf([design])} cannot carry its load. ${reason}`),
    best !== null &&
      undecided.length > 0 &&
      `The choice may change if ${nameOf(undecided)} proves to meet the SLOs.`,
    missedByGuessSentences([recommendation], nameOf),
    caveatOf(compared, recommendation),
  ].flatMap((sentence) => sentence || []);
  return { title: first.slice(0, -1), sentences: others };
}

function namesOf(runs: readonly Result[], designs: readonly number[], conjunction: "and" | "or"): string {
  const names = designs.toSorted((a, b) => a - b).map((design) => runs[design].run.scenario.name);
  const listed =
    names.length > NAMES_MAX
      ? [...names.slice(0, NAMES_MAX - 1), `${names.length - NAMES_MAX + 1} others`]
      : names;
  return joined(listed, conjunction);
}

function has({ run }: Result, verdict: string): boolean {
  return run.objectives.some((slo) => slo.verdict === verdict);
}

function choiceSentences(runs: readonly Result[], recommendation: ComparisonRecommendation): string[] {
  const { criterion, lowest, overloaded, best } = recommendation;
  const chosen = chosenDesignsOf(recommendation).map((design) => runs[design]);
  if (
    restsOnCosts(criterion, recommendation) &&
    chosen.some(({ run }) => run.diagnostics.some(isMissingPriceWarning))
  )
    return [MISSING_PRICE_SENTENCE];
  const hasSlo = runs.some(({ run }) => run.objectives.length > 0);
  const isClose = chosen.some(({ services }) => services.some(hasReversibleVerdict));
  const slos = `every SLO${isClose ? AT_ASSUMED_RATES_SUFFIX : ""}`;
  const allQualify =
    overloaded.length === 0 &&
    !runs.some(
      (run) => has(run, "missed") || has(run, "undecided") || run.run.diagnostics.some(isUnkeptInterval),
    );
  const isLowestOfAll =
    allQualify || (criterion === "downtime" && leadersOf(recommendation).includes(lowest[0]));
  const scope = isLowestOfAll ? "" : " of the designs that qualify";
  return decisionSentences(recommendation, {
    nameOf: (designs) => namesOf(runs, designs, "or"),
    meritOf: (meets) => `${criterionText(recommendation)}${scope}${hasSlo ? `, and ${meets} ${slos}` : ""}`,
    aloneMeets: runs.every((run, design) => design === best || has(run, "missed")) ? slos : undefined,
  });
}

function noChoiceSentences(
  runs: readonly Result[],
  { lowest, service, overloaded }: ComparisonRecommendation,
): string[] {
  const isOpen = runs.some((run) => has(run, "undecided") && !has(run, "missed"));
  const finding =
    overloaded.length > 0 ? "qualifies" : `${isOpen ? "has been shown to meet" : "meets"} every SLO`;
  const leaders = `${namesOf(runs, lowest, "and")} ${lowest.length > 1 ? "tie for" : "has"}`;
  return [`No design ${finding}; ${leaders} the lowest downtime of ${service}.`];
}

/** Names a harm of a design that has won by its rank alone, since the ranking does not weigh that harm. */
function caveatOf(
  { runs, differences }: ComparedRuns,
  recommendation: ComparisonRecommendation,
): string | undefined {
  const names = runs.map(({ run }) => run.scenario.name);
  const tied = leadersOf(recommendation);
  const rivals = names.filter((_, design) => !tied.includes(design));
  for (const leader of chosenDesignsOf(recommendation).map((design) => names[design]))
    for (const rival of rivals) {
      if (servicesDegradedLonger(differences, leader, rival, periodOf(runs[0])).length > 0)
        return `However, ${leader} is degraded longer than ${rival}.`;
      if (servicesLosingMoreData(differences, leader, rival).length > 0)
        return `However, ${leader} loses more data than ${rival}.`;
    }
  return undefined;
}
