/** Decides which of several designs to build. Only `sweep --select` has a procedure of its own. */

import { z } from "zod";
import { groupByKey } from "../../../text/format/grouped.ts";
import { numbersOf, type RankedDesign } from "./design.ts";
import { downtimeFigureOf, type Evidence } from "./evidence.ts";
import { hasGuesses, isMissedByGuesses, mainGuessOf, withoutGuesses } from "./guesses.ts";
import { type RankingRule, rank, scoreOf, tiedForLowest } from "./ranking.ts";
import { adequacyOf, gentlestOf, rebalancingGroupsOf } from "./rebalancing.ts";
import { Respects, type TradedFigure } from "./respects.ts";
import { EQUIVALENT_SHARE, TRADED_METRICS } from "./thresholds.ts";

const DESIGNS = z.array(z.int()).readonly();

const TRADED_FIGURES: z.ZodType<readonly TradedFigure[]> = z
  .array(z.object({ metric: z.enum(TRADED_METRICS), subject: z.string(), lowest: DESIGNS }))
  .readonly();

/** The designs that tie, and the figures that tell them apart. */
export const TRADE_OFF_SCHEMA = z.object({ designs: DESIGNS, figures: TRADED_FIGURES });

/** Releases before 0.12.0 stored only the first three fields. */
export const DECISION_SCHEMA = z.object({
  /** The design to build, or null if none qualifies, or if a guess would pick it. */
  best: z.int().nullable(),
  /** The other designs to build, which are equivalent unless `trade` or `is_open` is set. */
  tied: DESIGNS,
  /** The designs that would be better, but have an undecided SLO. */
  undecided: DESIGNS,
  /** The figures that the choice between `best` and `tied` trades. */
  trade: TRADED_FIGURES.optional(),
  /** Without a `trade`, set if their estimates differ materially, so that more replications may decide. */
  is_open: z.literal(true).optional(),
  /** Set in a sweep of a release before 0.11.0, which did not compare the other figures of tied designs. */
  is_unchecked: z.literal(true).optional(),
  /** The designs that tie with these in the ranking, and lose in other respects. */
  dropped: DESIGNS.optional(),
  /**
   * Why they lose: a gentler rebalancing suffices, their tie rests on a guess, or some figures are higher.
   */
  dropped_for: z.union([z.enum(["rebalancing", "guess"]), TRADED_FIGURES]).optional(),
  /** The key of an assumed component that would pick the design, and the choice with and without it. */
  guess: z.object({ setting: z.string(), with: DESIGNS, without: DESIGNS }).optional(),
  /** The designs that miss an SLO only because of assumed components, by the key of the main one. */
  missed_by_guess: z.array(z.object({ setting: z.string(), designs: DESIGNS })).optional(),
});

export type Decision = z.infer<typeof DECISION_SCHEMA>;
export type TradeOff = z.infer<typeof TRADE_OFF_SCHEMA>;

/** `designs` leaves out those that cannot be built: a reference, and any that cannot carry their load. */
export function decide(designs: readonly RankedDesign[], rule: RankingRule, evidence: Evidence): Decision {
  const { leaders, undecided } = rank(designs, rule, evidence);
  const missed = groupByKey(designs.filter(isMissedByGuesses), (design) => mainGuessOf([design])).map(
    ([setting, same]) => ({ setting, designs: numbersOf(same) }),
  );
  const none: Decision = {
    best: null,
    tied: [],
    undecided: numbersOf(undecided),
    ...(missed.length > 0 && { missed_by_guess: missed }),
  };
  if (leaders.length === 0) return none;
  const { chosen: unbeaten, respects, isGentlest } = breakTie(leaders, rule, evidence);
  const others = designs.some(hasGuesses)
    ? chosenWithoutGuesses(designs, rule, evidence)
    : numbersOf(unbeaten);
  const chosen = unbeaten.filter(({ number }) => others.includes(number));
  if (chosen.length === 0) {
    const rivals = designs.filter((design) => unbeaten.includes(design) || others.includes(design.number));
    const setting = mainGuessOf(rivals.some(hasGuesses) ? rivals : designs);
    return { ...none, guess: { setting, with: numbersOf(unbeaten), without: others } };
  }
  const [best, ...tied] = numbersOf(chosen);
  const dropped = leaders.filter((design) => !chosen.includes(design));
  const trade = respects.tradedAmong(chosen);
  const reasonToDrop = (): Decision["dropped_for"] => {
    if (chosen.length < unbeaten.length) return "guess";
    const advantages = isGentlest ? [] : respects.advantagesOf(chosen);
    return advantages.length > 0 ? advantages : "rebalancing";
  };
  return {
    ...none,
    best,
    tied,
    ...(trade.length > 0 && { trade }),
    ...(trade.length === 0 &&
      (respects.lookUnlike(chosen) || scoresLookUnlike(chosen, rule)) && { is_open: true }),
    ...(dropped.length > 0 && { dropped: numbersOf(dropped), dropped_for: reasonToDrop() }),
  };
}

function scoresLookUnlike(designs: readonly RankedDesign[], rule: RankingRule): boolean {
  const isByTotal = rule.criterion === "total_cost";
  const scores = designs.map((design) =>
    scoreOf(design, isByTotal ? rule : { ...rule, criterion: "downtime" }),
  );
  const [least, most] = [Math.min(...scores), Math.max(...scores)];
  const negligible = isByTotal ? 0 : (designs[0].services[rule.service].negligible ?? 0);
  return most - least > Math.max(negligible, EQUIVALENT_SHARE * most);
}

interface BrokenTie {
  /** The designs that remain, in the order of their ranks. */
  readonly chosen: readonly RankedDesign[];
  readonly respects: Respects;
  /** Whether the tied designs differ only in rebalancing. */
  readonly isGentlest: boolean;
}

function breakTie(leaders: readonly RankedDesign[], rule: RankingRule, evidence: Evidence): BrokenTie {
  const respects = new Respects(leaders, rule, evidence);
  let chosen = respects.unbeaten();
  const groups = rebalancingGroupsOf(leaders, evidence);
  for (const group of groups) {
    const { adequate } = adequacyOf(group, rule, evidence);
    const left = adequate.filter((design) => chosen.includes(design));
    if (left.length === 0) continue;
    const gentlest = gentlestOf(left, evidence);
    chosen = chosen.filter((design) => gentlest.includes(design) || !group.includes(design));
  }
  const isOnCost = respects.figures.some(({ metric }) => metric === "cost");
  return { chosen, respects, isGentlest: groups[0]?.length === leaders.length && !isOnCost };
}

/** The downtime is removed from all designs at once, so that a component that they share decides nothing. */
function chosenWithoutGuesses(
  designs: readonly RankedDesign[],
  rule: RankingRule,
  evidence: Evidence,
): number[] {
  const hopeful = designs.map((design) => withoutGuesses(design, rule));
  return numbersOf(breakTie(rank(hopeful, rule, evidence).leaders, rule, evidence).chosen);
}

/** Returns the numbers of the designs that a decision leaves to build, in the user's order. */
export function chosenDesignsOf({ best, tied }: Pick<Decision, "best" | "tied">): number[] {
  return best === null ? [] : [best, ...tied].sort((a, b) => a - b);
}

/** Returns the numbers of the designs that rank first, under either reading of the guesses. */
export function leadersOf(decision: Decision): number[] {
  const { dropped = [], guess } = decision;
  return [...chosenDesignsOf(decision), ...dropped, ...(guess?.with ?? []), ...(guess?.without ?? [])];
}

/**
 * Returns what else differs between the designs that tie. Without prices, a design that misses or may miss an
 * SLO is included, since the figures can say why.
 */
export function tradeOffOf(
  designs: readonly RankedDesign[],
  decision: Decision,
  rule: RankingRule,
  evidence: Evidence,
): TradeOff | undefined {
  const punctual = designs.filter(({ isLate }) => !isLate);
  const compared = punctual.length > 0 ? punctual : designs;
  const lowest =
    rule.criterion === "downtime" && compared.length > 0
      ? tiedForLowest(compared, downtimeFigureOf(compared[0], rule.service), evidence)
      : [];
  const numbers = new Set([...numbersOf(lowest), ...chosenDesignsOf(decision), ...(decision.dropped ?? [])]);
  const tied = designs.filter(({ number }) => numbers.has(number));
  const figures = tied.length < 2 ? [] : new Respects(tied, rule, evidence).tradedAmong(tied);
  return figures.length === 0 ? undefined : { designs: numbersOf(tied), figures };
}

/** Returns whether the costs of the designs pick the one to build. */
export function restsOnCosts(
  criterion: RankingRule["criterion"],
  { dropped_for, trade = [] }: Decision,
): boolean {
  const figures = typeof dropped_for === "object" ? [...dropped_for, ...trade] : trade;
  return criterion !== "downtime" || figures.some(({ metric }) => metric === "cost");
}
