/** Recommends a design for each value of the conditions of a sweep. */

import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { type Decision, decide } from "../../study/decision/decide.ts";
import { numbersOf } from "../../study/decision/design.ts";
import type { Evidence } from "../../study/decision/evidence.ts";
import { type RankingRule, rankingRuleOf, scoreOf } from "../../study/decision/ranking.ts";
import { conditionsOf } from "../parameters/conditions.ts";
import {
  type ChoiceChange,
  choiceChangesOf,
  choiceRangesOf,
  choicesOf,
  leadTestOf,
} from "./choice-changes.ts";
import type { SweptDesign } from "./swept-design.ts";

/** The best design among those with the same value of every condition. */
export interface RecommendedCase extends Decision {
  /** The value of each condition as written. */
  readonly values: readonly (string | null)[];
  readonly designs: readonly number[];
  /** The best design minus the reference with its settings: in total cost, or else in yearly downtime. */
  readonly from_reference?: Readonly<Record<"estimate" | "lower" | "upper", number>>;
}

/** Which design of a sweep to build. */
export interface SweepRecommendation {
  readonly criterion: RankingRule["criterion"];
  /** The service with the highest cost of outages in the best designs, or else the one that ranks them. */
  readonly service: string;
  /** The names of the parameters that are conditions rather than choices. */
  readonly conditions: readonly string[];
  /** Empty for a sampled sweep, whose designs only serve to measure sensitivity. */
  readonly cases: readonly RecommendedCase[];
  readonly changes: readonly ChoiceChange[];
  /** The name of the scenario whose designs are never recommended. */
  readonly reference?: string;
}

export function isReferenceDesign(
  { values }: Pick<SweptDesign, "values">,
  { reference }: Pick<SweepRecommendation, "reference"> = {},
): boolean {
  return reference !== undefined && values[0] === reference;
}

export interface RankingInput {
  readonly parameters: readonly { readonly name: string; readonly paths: readonly string[] }[];
  readonly kind: string;
  readonly services: readonly string[];
  readonly designs: readonly SweptDesign[];
  readonly overloaded: ReadonlySet<number>;
  readonly reference?: string;
  readonly evidence: Evidence;
}

type GroupedInput = Pick<RankingInput, "parameters" | "kind" | "services" | "designs">;

/** Returns the indexes of the conditions, and the designs that share each combination of their values. */
function groupsOf({ parameters, kind, designs }: GroupedInput): {
  conditions: number[];
  groups: SweptDesign[][];
} {
  const conditions = conditionsOf(parameters, designs, kind === "table");
  const keyOf = ({ values }: SweptDesign): string => JSON.stringify(conditions.map((i) => values[i]));
  return { conditions, groups: groupByKey(designs, keyOf).map(([, same]) => same) };
}

export function ruleOf(input: GroupedInput): RankingRule {
  return rankingRuleOf(groupsOf(input).groups, input.services.length);
}

export function recommendDesigns(input: RankingInput): SweepRecommendation {
  const { parameters, kind, services, designs, overloaded, evidence } = input;
  const { conditions, groups } = groupsOf(input);
  const rule = ruleOf(input);
  const { criterion, service } = rule;
  const isComparable = listsEveryDesign(kind) || (kind === "one-at-a-time" && conditions.length === 0);
  const canBeBuilt = (design: SweptDesign): boolean =>
    !overloaded.has(design.number) && !isReferenceDesign(design, input);
  const cases = (isComparable ? groups : []).map((group) => ({
    values: conditions.map((i) => group[0].values[i] ?? null),
    designs: numbersOf(group),
    ...decide(group.filter(canBeBuilt), rule, evidence),
  }));
  const ownScoreOf = (design: SweptDesign): number => (canBeBuilt(design) ? scoreOf(design, rule) : Infinity);
  return {
    criterion,
    service: services[(criterion === "total_cost" ? costliestServiceOf(input, cases) : undefined) ?? service],
    conditions: conditions.map((i) => parameters[i].name),
    cases,
    changes: choiceChangesOf(cases, designs, conditions, parameters, ownScoreOf),
    ...(input.reference !== undefined && { reference: input.reference }),
  };
}

function costliestServiceOf(
  { designs, services }: RankingInput,
  cases: readonly RecommendedCase[],
): number | undefined {
  const numbers = new Set(cases.flatMap(({ best }) => best ?? []));
  const best = designs.filter(({ number }) => numbers.size === 0 || numbers.has(number));
  const costs = services.map((_, i) => sumBy(best, (design) => design.services[i].outageCost?.estimate ?? 0));
  return costs.some(Boolean) ? costs.indexOf(Math.max(...costs)) : undefined;
}

/**
 * Returns the design to build in each case, or null. Of tied designs, it is the one whose choice also leads
 * in the neighboring cases.
 */
export function designsToBuild(
  { cases, conditions }: SweepRecommendation,
  parameters: readonly { readonly name: string }[],
  designs: readonly Pick<SweptDesign, "number" | "values">[],
): (number | null)[] {
  const indexes = parameters.flatMap(({ name }, i) => (conditions.includes(name) ? i : []));
  const choices = choicesOf(designs, indexes);
  const ranges = choiceRangesOf(cases, 0, leadTestOf(designs, indexes));
  const leading = new Map(
    ranges.flatMap(({ cases: own, leaders }) => own.map((each) => [each, choices.get(leaders[0])] as const)),
  );
  return cases.map(
    (each) => each.tied.find((design) => choices.get(design) === leading.get(each)) ?? each.best,
  );
}

/** Returns whether the user listed the designs of a sweep of this kind, rather than having them sampled. */
export function listsEveryDesign(kind: string): boolean {
  return kind === "grid" || kind === "table";
}

/** Returns the numbers of the best and the tied designs, in the cases that offer a choice. */
export function leadingDesignsOf({ cases }: SweepRecommendation): number[] {
  return cases.flatMap(({ designs, best, tied }) =>
    best === null || designs.length < 2 ? [] : [best, ...tied],
  );
}
