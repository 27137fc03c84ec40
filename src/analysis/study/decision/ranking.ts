/** The first step of a decision: ranks the designs that qualify, and finds those that tie with the first. */
import { costsDiffer, decidingServiceOf, designVerdictOf, type RankedDesign } from "./design.ts";
import {
  DesignComparer,
  type DesignFigure,
  downtimeFigureOf,
  type Evidence,
  TOTAL_COST,
} from "./evidence.ts";

export const CRITERIA = ["total_cost", "cost", "downtime"] as const;

/** What ranks all the designs of a study. */
export interface RankingRule {
  readonly criterion: (typeof CRITERIA)[number];
  /** The index of the service whose downtime ranks designs of equal cost. */
  readonly service: number;
  /** The number of services that all designs have. */
  readonly services: number;
  readonly hasSlo: boolean;
}

/** Returns the rule for a study that makes one choice in each of `groups`. */
export function rankingRuleOf(groups: readonly (readonly RankedDesign[])[], services: number): RankingRule {
  const designs = groups.flat();
  const hasSlo = designs.some(designVerdictOf);
  const byPrice = hasSlo && groups.some(costsDiffer) ? "cost" : "downtime";
  const criterion = designs.some(({ totalCost }) => totalCost) ? "total_cost" : byPrice;
  return { criterion, service: decidingServiceOf(designs, services), services, hasSlo };
}

/** Returns the figure of a design that the rule minimizes. */
export function scoreOf(
  design: RankedDesign,
  { criterion, service }: Pick<RankingRule, "criterion" | "service">,
): number {
  const scores = {
    total_cost: design.totalCost?.estimate,
    cost: design.cost,
    downtime: design.services[service].downtime.estimate,
  };
  return scores[criterion] ?? Infinity;
}

export interface Ranking {
  /** The first design that qualifies, and those that are not significantly worse. */
  readonly leaders: readonly RankedDesign[];
  /** The designs that would rank higher, but have an undecided SLO. */
  readonly undecided: readonly RankedDesign[];
}

export function rank(designs: readonly RankedDesign[], rule: RankingRule, evidence: Evidence): Ranking {
  const { criterion, service, hasSlo } = rule;
  const priceOf = (design: RankedDesign): number => (criterion === "downtime" ? 0 : scoreOf(design, rule));
  const downtimeOf = ({ services }: RankedDesign): number => services[service].downtime.estimate;
  const candidates = designs
    .filter((design) => priceOf(design) < Infinity)
    .sort((a, b) => priceOf(a) - priceOf(b) || downtimeOf(a) - downtimeOf(b));
  const qualifies = (design: RankedDesign): boolean => !hasSlo || designVerdictOf(design) === "met";
  // A late change does less harm than it was meant to, so such a design leads only if no other qualifies.
  const punctual = candidates.filter(({ isLate }) => !isLate);
  const ranked = punctual.some(qualifies) ? punctual : candidates;
  const qualified = ranked.filter(qualifies);
  const [best] = qualified;
  const undecided = ranked
    .slice(0, best && ranked.indexOf(best))
    .filter((design) => designVerdictOf(design) === "undecided");
  if (best === undefined) return { leaders: [], undecided };
  if (criterion === "total_cost")
    return { leaders: tiedForLowest(qualified, TOTAL_COST, evidence), undecided };
  const cheapest = qualified.filter((design) => priceOf(design) === priceOf(best));
  return { leaders: tiedForLowest(cheapest, downtimeFigureOf(best, service), evidence), undecided };
}

/** Returns the design with the lowest `figure`, and then those that are not significantly higher. */
export function tiedForLowest(
  designs: readonly RankedDesign[],
  figure: DesignFigure,
  evidence: Evidence,
): RankedDesign[] {
  const comparer = new DesignComparer(evidence, designs);
  const [lowest, ...others] = designs.toSorted(
    (a, b) => comparer.amountOf(a, figure) - comparer.amountOf(b, figure),
  );
  return [lowest, ...others.filter((design) => !comparer.isHigher(design, lowest, figure))];
}
