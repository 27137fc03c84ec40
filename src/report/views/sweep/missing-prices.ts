/** Makes the choice of a design conditional while it lacks a price that a translation has dropped. */

import { restsOnCosts } from "../../../analysis/study/decision/decide.ts";
import { designVerdictOf } from "../../../analysis/study/decision/design.ts";
import { isReferenceDesign } from "../../../analysis/sweep/conclusions/recommendation.ts";
import { isScenarioParameter } from "../../../analysis/sweep/parameters/scenarios.ts";
import { YEAR } from "../../../text/units.ts";
import type { Warning } from "../../../warnings/warning.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { isMissingPriceWarning, missingPriceSentences } from "../missing-price.ts";
import { choiceName } from "./names.ts";
import { conditionIndexes } from "./ranking.ts";

const SENTENCES_MAX = 3;

export function isRankedByCost({ run: { recommendation, selection } }: SweepReportData): boolean {
  if (recommendation === undefined) return selection?.goal === "cheapest";
  return recommendation.cases.some((each) => restsOnCosts(recommendation.criterion, each));
}

/** A tie in downtime also leaves the choice to the costs. */
export function isDecidedByCost(data: SweepReportData, leaders: number): boolean {
  return isRankedByCost(data) || leaders > 1;
}

/** A selection may skip the designs from which the settings of `design` would set it apart. */
function nameOf(data: SweepReportData, design: DesignResult): string {
  const isNamedByScenario = data.run.parameters.length === 1 && isScenarioParameter(data.run.parameters[0]);
  const isBrief = data.run.parameters.length === 1 && data.designs.length > 1;
  return isNamedByScenario || isBrief ? choiceName(data, design) : `design ${design.number}`;
}

function missingPricesOf({ run }: SweepReportData, number: number): Warning[] {
  return (run.diagnostics ?? []).filter(
    (warning) => isMissingPriceWarning(warning) && (warning.designs?.includes(number) ?? true),
  );
}

function priceOf({ run }: SweepReportData, { totalCost, cost }: DesignResult): number {
  const isByTotal = run.selection === undefined && run.recommendation?.criterion === "total_cost";
  return (isByTotal ? totalCost?.estimate : cost) ?? Infinity;
}

/** Returns the cheapest design that could replace `leader`, and is not known to lack a price. */
function rivalOf(data: SweepReportData, leader: DesignResult): { name: string; price: number } | undefined {
  const { designs, run } = data;
  const conditions = conditionIndexes(data);
  const simulated = designs
    .filter((other) => conditions.every((i) => other.values[i] === leader.values[i]))
    .filter((other) => designVerdictOf(other) !== "missed" && !isReferenceDesign(other, run.recommendation))
    .map((other) => ({ number: other.number, name: nameOf(data, other), price: priceOf(data, other) }));
  // A selection does not simulate the designs that cost more than one that qualifies.
  const skipped = (run.selection?.points ?? [])
    .filter(({ replications }) => replications === 0)
    .map(({ point, cost = Infinity }) => ({ number: point, name: `design ${point}`, price: cost }));
  return [...simulated, ...skipped]
    .filter(({ number, price }) => price < Infinity && missingPricesOf(data, number).length === 0)
    .filter(({ number }) => !run.overloaded?.some(({ point }) => point === number))
    .sort((a, b) => a.price - b.price)[0];
}

/** Returns the condition under which each of `leaders` that lacks a price is the cheapest. */
export function priceConditionsOf(data: SweepReportData, leaders: readonly DesignResult[]): string[] {
  if (!isDecidedByCost(data, leaders.length)) return [];
  const sentences = leaders.flatMap((leader) => {
    const missing = missingPricesOf(data, leader.number);
    if (missing.length === 0) return [];
    const rival = rivalOf(data, leader);
    const margin = rival && {
      rival: rival.name,
      amount: rival.price - priceOf(data, leader),
      currency: data.currency,
      period: data.run.cost?.period_s ?? YEAR,
    };
    return missingPriceSentences(nameOf(data, leader), missing, isRankedByCost(data) ? margin : undefined);
  });
  return [...new Set(sentences)].slice(0, SENTENCES_MAX);
}
