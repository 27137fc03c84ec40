/** Decides among the simulated designs of a sweep, with paired tests for ties. */

import { type TradeOff, tradeOffOf } from "../../study/decision/decide.ts";
import { TOTAL_COST } from "../../study/decision/evidence.ts";
import { rankedDesignsOf } from "../../study/studied-design.ts";
import { evidenceOf, type StudyResult } from "../../study/study-result.ts";
import type { ValidatedSweep } from "../outcome.ts";
import type { SimulatedDesign } from "../simulation/design-accumulator.ts";
import {
  isReferenceDesign,
  listsEveryDesign,
  type RankingInput,
  type RecommendedCase,
  recommendDesigns,
  ruleOf,
  type SweepRecommendation,
} from "./recommendation.ts";

export class SweepRanker {
  readonly #input: Omit<RankingInput, "overloaded">;

  constructor(sweep: ValidatedSweep, result: StudyResult<SimulatedDesign>, confidence: number) {
    const {
      designs: simulated,
      study: { services },
    } = result;
    const evidence = evidenceOf(result, confidence);
    const designs = rankedDesignsOf(simulated)
      .filter(({ number }) => simulated[number].replications > 0)
      .map((design) => ({ ...design, values: simulated[design.number].values.map((value) => value?.text) }));
    const { parameters, design, reference } = sweep;
    this.#input = { parameters, kind: design.method.kind, services, designs, reference, evidence };
  }

  recommend(overloaded: ReadonlySet<number>): SweepRecommendation {
    const recommendation = recommendDesigns({ ...this.#input, overloaded });
    const cases = recommendation.cases.map((each) => this.#withReference(each, recommendation));
    return { ...recommendation, cases };
  }

  tradeOffsOf({ cases }: SweepRecommendation): TradeOff[] {
    const { designs, evidence, kind } = this.#input;
    if (!listsEveryDesign(kind)) return [];
    const rule = ruleOf(this.#input);
    const byNumber = new Map(designs.map((design) => [design.number, design]));
    return cases.flatMap((each) => {
      const own = each.designs
        .flatMap((number) => byNumber.get(number) ?? [])
        .filter((design) => !isReferenceDesign(design, this.#input));
      return tradeOffOf(own, each, rule, evidence) ?? [];
    });
  }

  /** The best design was picked from the sample, so its interval must hold for all of its rivals together. */
  #withReference(
    own: RecommendedCase,
    { reference, criterion, service }: SweepRecommendation,
  ): RecommendedCase {
    const { designs, evidence } = this.#input;
    if (reference === undefined || own.best === null) return own;
    const settingsOf = (values: readonly unknown[] = []): string => JSON.stringify(values.slice(1));
    const settings = settingsOf(designs.find(({ number }) => number === own.best)?.values);
    const from = designs.find(({ values }) => values[0] === reference && settingsOf(values) === settings);
    const figure =
      criterion === "total_cost" ? TOTAL_COST : ({ metric: "downtime_per_year", subject: service } as const);
    const difference = from && evidence.differenceOf(from.number, own.best, figure, own.designs.length - 1);
    // Without any outage in the sample, the difference has no bounds.
    if (difference === undefined || !Number.isFinite(difference.upper - difference.lower)) return own;
    const { estimate, lower, upper } = difference;
    return { ...own, from_reference: { estimate, lower, upper } };
  }
}
