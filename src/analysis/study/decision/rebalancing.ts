/** The third step of a decision: chooses among designs that differ only in rebalancing. */
import { groupByKey } from "../../../text/format/grouped.ts";
import { designVerdictOf, type RankedDesign } from "./design.ts";
import {
  DesignComparer,
  type DesignFigure,
  downtimeFigureOf,
  type Evidence,
  figureOf,
  isDowntime,
  MOVES,
} from "./evidence.ts";
import type { RankingRule } from "./ranking.ts";

/** The side effects that harm a workload, in the order in which they rule out settings. */
const HARMS = ["chance_of_data_loss", "degraded_per_year", "unmet_cpu_share"];

export interface Adequacy {
  /** The settings that serve the workload about as well as the best one. */
  readonly adequate: readonly RankedDesign[];
  /** The settings that look worse, but have too few replications to be ruled out. */
  readonly doubtful: readonly RankedDesign[];
}

/** Returns each group of designs that differ in rebalancing, and in nothing else. */
export function rebalancingGroupsOf(
  designs: readonly RankedDesign[],
  { siteOf }: Evidence,
): RankedDesign[][] {
  const differ = (some: readonly RankedDesign[]): boolean =>
    some.some(({ rebalancing }) => rebalancing !== some[0].rebalancing);
  if (siteOf === undefined || !differ(designs)) return [];
  return groupByKey(designs, ({ number }) => siteOf(number))
    .map(([, same]) => same)
    .filter(differ);
}

export function adequacyOf(group: readonly RankedDesign[], rule: RankingRule, evidence: Evidence): Adequacy {
  const ofHarms = new DesignComparer(evidence, group);
  const ofDowntime = new DesignComparer(evidence, group, rule.services);
  const keys = [...new Set(group.flatMap(({ figures }) => [...(figures?.keys() ?? [])]))];
  const harms: DesignFigure[] = [
    ...Array.from({ length: rule.services }, (_, service) => downtimeFigureOf(group[0], service)),
    ...HARMS.flatMap((harm) => keys.map(figureOf).filter(({ metric }) => metric === harm)),
  ];
  const isAnyMet = group.some((design) => designVerdictOf(design) === "met");
  let left = group.filter((design) => !isAnyMet || designVerdictOf(design) !== "missed");
  const doubtful = new Set(left.filter((design) => isAnyMet && designVerdictOf(design) === "undecided"));
  for (const harm of harms) {
    const comparer = isDowntime(harm) ? ofDowntime : ofHarms;
    const best = comparer.lowestOf(left, harm);
    const worst = Math.max(...group.map((design) => comparer.amountOf(design, harm)));
    const worse = left.filter((design) => comparer.looksWorse(design, best, harm, worst));
    // Downtimes tie unless they differ significantly.
    if (!isDowntime(harm)) for (const design of worse) doubtful.add(design);
    left = left.filter((design) => !(worse.includes(design) && comparer.isHigher(design, best, harm)));
  }
  const proven = left.filter((design) => !doubtful.has(design));
  return {
    adequate: proven.length > 0 ? proven : left,
    doubtful: left.filter((design) => doubtful.has(design)),
  };
}

/** Returns the design with the fewest moves, and those that do not have significantly more. */
export function gentlestOf(designs: readonly RankedDesign[], evidence: Evidence): RankedDesign[] {
  const comparer = new DesignComparer(evidence, designs);
  const gentlest = designs.reduce((a, b) => (comparer.movesOf(b) < comparer.movesOf(a) ? b : a));
  const movesMore = (design: RankedDesign): boolean =>
    comparer.movesOf(design) > comparer.movesOf(gentlest) &&
    MOVES.some(
      (moves) => comparer.isHigher(design, gentlest, moves) || comparer.looksWorse(design, gentlest, moves),
    );
  return designs.filter((design) => !movesMore(design));
}
