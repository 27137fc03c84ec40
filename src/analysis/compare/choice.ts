/** Decides which design of a comparison to build. */
import { z } from "zod";
import type { RunAccumulator } from "../../metrics/accumulators/run-accumulator.ts";
import { estimateCost } from "../../metrics/estimates/estimate.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import type { Model } from "../../model/model.ts";
import type { DesignOverload } from "../../warnings/overload/overload.ts";
import { overloadText } from "../../warnings/wording/overload-catalog.ts";
import { DECISION_SCHEMA, decide, leadersOf } from "../study/decision/decide.ts";
import { numbersOf, type RankedDesign } from "../study/decision/design.ts";
import { DesignComparer, downtimeFigureOf, type Evidence } from "../study/decision/evidence.ts";
import { CRITERIA, type RankingRule, rankingRuleOf, tiedForLowest } from "../study/decision/ranking.ts";
import { adequacyOf, rebalancingGroupsOf } from "../study/decision/rebalancing.ts";
import { summarizeDesign } from "../study/design-summary.ts";
import { withoutPricesOf } from "../study/differences/shared-prices.ts";
import { rankedDesignsOf, type StudiedDesign } from "../study/studied-design.ts";
import { StudyDesigns } from "../study/study-designs.ts";
import { decideAmongCapable, evidenceOf, type StudyResult } from "../study/study-result.ts";

const NAMES = z.array(z.string()).readonly();

/** The choice among designs that differ only in rebalancing. */
const REBALANCING = z.object({
  variant: z.string(),
  among: NAMES,
  /** The designs that serve the workload about as well as the best one. */
  adequate: NAMES,
  /** The designs that serve it materially and significantly worse. */
  worse: NAMES,
  /** False if a gentler setting looks inadequate, but the difference is not yet significant. */
  is_settled: z.boolean(),
});

/** The decision of a comparison. Its designs are numbered from 0. */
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

export interface ComparedDesign {
  readonly model: Model;
  readonly result: Result;
  readonly accumulator: RunAccumulator;
  readonly overloadOf: (services: readonly number[]) => Promise<DesignOverload | undefined>;
}

/** Returns undefined unless there are several designs, which all have one service in common. */
export async function recommendDesign(
  variants: readonly ComparedDesign[],
  { confidence, workers }: { readonly confidence: number; readonly workers: number },
): Promise<ComparisonRecommendation | undefined> {
  const result = studyResultOf(variants, confidence);
  const { services } = result.study;
  if (variants.length < 2 || services.length === 0) return undefined;
  const choice = new ComparisonChoice(
    rankedDesignsOf(result.designs),
    variants.map(({ model }) => model.name),
    services.length,
    evidenceOf(result, confidence),
  );
  const overloaded = new Map<number, DesignOverload>();
  const recommendation = await decideAmongCapable(
    result,
    { decide: (excluded) => choice.without(excluded), leadersOf, workers },
    overloaded,
  );
  const reasons = [...overloaded].map(([design, each]) => ({
    design,
    reason: overloadText(each.cluster, each.services, each),
  }));
  return { ...recommendation, overloaded: reasons.sort((a, b) => a.design - b.design) };
}

function studyResultOf(variants: readonly ComparedDesign[], confidence: number): StudyResult {
  const study = new StudyDesigns(variants.map(({ model }) => summarizeDesign(model)));
  const designs = variants.map(
    ({ result, accumulator }, number): StudiedDesign => ({
      ...result,
      ...study.samplesOf(number, accumulator),
      number,
      summary: study.summaries[number],
      services: study.reportedOf(number).map(({ index }) => result.services[index]),
      downtimeCost: estimateCost(withoutPricesOf(accumulator, study.unshared), confidence)
        .cost_downtime_period,
      findings: { warnings: result.run.diagnostics },
    }),
  );
  return {
    study,
    designs,
    modelOf: (design) => variants[design].model,
    overloadOf: (design) => variants[design].overloadOf(study.judgedOf(design)),
  };
}

export class ComparisonChoice {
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
