/** Decides which variant of a comparison to build. */
import { z } from "zod";
import type { RunAccumulator } from "../../metrics/accumulators/run-accumulator.ts";
import { estimateCost } from "../../metrics/estimates/estimate.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import { YEAR } from "../../text/units.ts";
import type { DesignOverload } from "../../warnings/overload/overload.ts";
import { overloadText } from "../../warnings/wording/overload-catalog.ts";
import { decideAmongCapable } from "../study/capable-designs.ts";
import { DECISION_SCHEMA, decide, leadersOf } from "../study/decision/decide.ts";
import { numbersOf, type RankedDesign } from "../study/decision/design.ts";
import { DesignComparer, downtimeFigureOf, type Evidence } from "../study/decision/evidence.ts";
import { CRITERIA, type RankingRule, rankingRuleOf, tiedForLowest } from "../study/decision/ranking.ts";
import { adequacyOf, rebalancingGroupsOf } from "../study/decision/rebalancing.ts";
import {
  judgedServiceNames,
  judgedServicesOfDesign,
  reportedServiceNames,
  reportedServicesOfDesign,
  siteOf,
  summarizeDesign,
} from "../study/design-summary.ts";
import { costSamplesOf, serviceSamplesOf, sideEffectSamplesOf } from "../study/differences/design-samples.ts";
import { unsharedPricedServices, withoutPricesOf } from "../study/differences/shared-prices.ts";
import { pairedDifferencesOf, rankedDesignsOf, type StudiedDesign } from "../study/studied-design.ts";

const NAMES = z.array(z.string()).readonly();

/** The choice among variants that differ only in rebalancing. */
const REBALANCING = z.object({
  variant: z.string(),
  among: NAMES,
  /** The variants that serve the workload about as well as the best one. */
  adequate: NAMES,
  /** The variants that serve it materially and significantly worse. */
  worse: NAMES,
  /** False if a gentler setting looks inadequate, but the difference is not yet significant. */
  is_settled: z.boolean(),
});

/** The decision of a comparison. Its designs are the variants, numbered from 0. */
export const RECOMMENDATION_SCHEMA = DECISION_SCHEMA.extend({
  criterion: z.enum(CRITERIA),
  /** The service whose downtime ranks designs of equal cost. */
  service: z.string(),
  /** The designs that tie for its lowest downtime, whether or not they qualify. */
  lowest: z.array(z.int()).readonly(),
  overloaded: z.array(z.object({ design: z.int(), reason: z.string() })),
  rebalancing: z.array(REBALANCING),
});

export type ComparisonRecommendation = z.infer<typeof RECOMMENDATION_SCHEMA>;
export type RebalancingRecommendation = z.infer<typeof REBALANCING>;

export interface SimulatedVariant {
  readonly model: Model;
  readonly result: Result;
  readonly accumulator: RunAccumulator;
  readonly overloadOf: (services: readonly number[]) => Promise<DesignOverload | undefined>;
}

/** Returns undefined unless there are several variants, which all have one service in common. */
export async function recommendVariant(
  variants: readonly SimulatedVariant[],
  { confidence, workers }: { readonly confidence: number; readonly workers: number },
): Promise<ComparisonRecommendation | undefined> {
  const candidates = variants.map(({ model }) => summarizeDesign(model));
  const names = variants.length > 1 ? reportedServiceNames(candidates) : [];
  if (names.length === 0) return undefined;
  const unshared = unsharedPricedServices(candidates.map(({ services }) => services));
  const designs = variants.map(({ result, accumulator }, number): StudiedDesign => {
    const reported = reportedServicesOfDesign(candidates[number], names);
    return {
      ...result,
      number,
      candidate: candidates[number],
      services: reported.map(({ index }) => result.services[index]),
      downtimeCost: estimateCost(withoutPricesOf(accumulator, unshared), confidence).cost_downtime_period,
      findings: { warnings: result.run.diagnostics },
      samples: [
        ...serviceSamplesOf(accumulator, reported, ["downtime_per_year"]),
        ...costSamplesOf(accumulator, unshared),
      ],
      sideEffects: sideEffectSamplesOf(accumulator, reported),
    };
  });
  const sites = new Map<number, string>();
  const choice = new VariantChoice(
    rankedDesignsOf(designs),
    variants.map(({ model }) => model.name),
    names.length,
    {
      differenceOf: pairedDifferencesOf(designs, confidence),
      siteOf: (design) => sites.getOrInsertComputed(design, () => siteOf(variants[design].model)),
      period: candidates[0].isScripted ? candidates[0].observed : YEAR,
    },
  );
  const judged = judgedServiceNames(candidates);
  const overloadOf = (design: number): Promise<DesignOverload | undefined> =>
    variants[design].overloadOf(judgedServicesOfDesign(candidates[design], judged).map(({ index }) => index));
  const overloaded = new Map<number, DesignOverload>();
  const recommendation = await decideAmongCapable(
    { decide: (excluded) => choice.without(excluded), leadersOf, overloadOf, workers },
    overloaded,
  );
  const reasons = [...overloaded].map(([design, each]) => ({
    design,
    reason: overloadText(each.cluster, each.services, each),
  }));
  return { ...recommendation, overloaded: reasons.sort((a, b) => a.design - b.design) };
}

export class VariantChoice {
  readonly #designs: readonly RankedDesign[];
  readonly #names: readonly string[];
  readonly #rule: RankingRule;
  readonly #evidence: Evidence;

  /** The first `services` services of all `designs` are the same. */
  constructor(
    designs: readonly RankedDesign[],
    names: readonly string[],
    services: number,
    evidence: Evidence,
  ) {
    this.#designs = designs;
    this.#names = names;
    this.#rule = rankingRuleOf([designs], services);
    this.#evidence = evidence;
  }

  without(overloaded: ReadonlySet<number>): ComparisonRecommendation {
    const capable = this.#designs.filter(({ number }) => !overloaded.has(number));
    const downtime = downtimeFigureOf(this.#designs[0], this.#rule.service);
    return {
      criterion: this.#rule.criterion,
      service: downtime.subject,
      ...decide(capable, this.#rule, this.#evidence),
      lowest: numbersOf(tiedForLowest(this.#designs, downtime, this.#evidence)),
      overloaded: [],
      rebalancing: rebalancingGroupsOf(capable, this.#evidence).flatMap((group) => this.#among(group) ?? []),
    };
  }

  #among(group: readonly RankedDesign[]): RebalancingRecommendation | undefined {
    const { best } = decide(group, this.#rule, this.#evidence);
    if (best === null) return undefined;
    const chosen = this.#designs[best];
    const { adequate, doubtful } = adequacyOf(group, this.#rule, this.#evidence);
    const comparer = new DesignComparer(this.#evidence, group);
    const namesOf = (designs: readonly RankedDesign[]): string[] =>
      designs.map(({ number }) => this.#names[number]);
    const isAdequate = (design: RankedDesign): boolean => design === chosen || adequate.includes(design);
    return {
      variant: this.#names[best],
      among: namesOf(group),
      adequate: namesOf(group.filter(isAdequate)),
      worse: namesOf(group.filter((design) => !isAdequate(design) && !doubtful.includes(design))),
      is_settled: doubtful.every((design) => comparer.movesOf(design) > comparer.movesOf(chosen)),
    };
  }
}
