/**
 * Builds the output of `quorate sweep --json`: the fields of run.json, the conclusion, the folder, each
 * design's results and each parameter's sensitivity.
 */

import { costsDiffer, designVerdictOf, numbersOf } from "../../analysis/study/decision/design.ts";
import { rank, rankingRuleOf } from "../../analysis/study/decision/ranking.ts";
import { isReferenceDesign } from "../../analysis/sweep/conclusions/recommendation.ts";
import type { SweepReportData, SweepTableRows } from "../read/sweep.ts";
import { sweepAnswerOf } from "../views/sweep/answer.ts";
import { parameterFindingSentences } from "../views/sweep/finding.ts";
import { lateDesignsOf } from "../views/sweep/late-designs.ts";

export function sweepJson(
  data: SweepReportData,
  rows: SweepTableRows,
  folder: string,
): Record<string, unknown> {
  const { version, quorate, format, engine, command, seed, confidence, ...rest } = data.run;
  return {
    version,
    quorate,
    format,
    engine,
    command,
    seed,
    confidence,
    conclusion: sweepConclusionJson(data),
    ...rest,
    folder,
    ...rows,
  };
}

export interface SweepConclusionJson {
  /** The number of the selected or cheapest design, without the price of downtime. Null if none qualifies. */
  readonly design: number | null;
  readonly decided: boolean;
  readonly confidence: number | null;
  readonly sentences: readonly string[];
}

/**
 * Returns the conclusion of a sweep. If the sweep ran a statistical selection, `design` is the winner.
 * Otherwise `design` is the cheapest one that meets every SLO, and `confidence` is null. With neither a
 * selection nor an SLO, the function returns null.
 */
export function sweepConclusionJson(data: SweepReportData): SweepConclusionJson | null {
  const { selection } = data.run;
  if (selection === undefined && !data.designs.some(designVerdictOf)) return null;
  const { sentences } = sweepAnswerOf(data);
  return {
    design: selection === undefined ? cheapestDesignOf(data) : selection.selected,
    decided: selection?.decided ?? false,
    confidence: selection?.confidence ?? null,
    sentences: [...parameterFindingSentences(data), ...sentences],
  };
}

/**
 * Ranks the designs by their cost alone, even if downtime has a price or the sweep has conditions. The first
 * of equals wins.
 */
function cheapestDesignOf(data: SweepReportData): number | null {
  const { designs, run } = data;
  const cases = run.recommendation?.cases ?? [];
  if (!costsDiffer(designs) || cases.some(({ guess }) => guess)) return null;
  if (run.recommendation?.criterion === "cost" && cases.length === 1) return cases[0].best;
  const overloaded = new Set(run.overloaded?.map(({ point }) => point));
  const late = lateDesignsOf(data);
  const buildable = designs
    .filter((design) => !overloaded.has(design.number) && !isReferenceDesign(design, run.recommendation))
    .map((design) => ({ ...design, isLate: late.has(design.number) }));
  const rule = { ...rankingRuleOf([designs], run.services.length), criterion: "cost" } as const;
  const tie = { estimate: 0, lower: 0, upper: 0, verdict: "undecided" } as const;
  const { leaders } = rank(buildable, rule, { differenceOf: () => tie });
  return leaders.length === 0 ? null : Math.min(...numbersOf(leaders));
}
