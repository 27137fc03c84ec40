/** Derives what the sweeps of earlier releases did not store. */

import { chosenDesignsOf } from "../../analysis/study/decision/decide.ts";
import type { Evidence } from "../../analysis/study/decision/evidence.ts";
import {
  recommendDesigns,
  type SweepRecommendation,
} from "../../analysis/sweep/conclusions/recommendation.ts";
import type { SweptDesign } from "../../analysis/sweep/conclusions/swept-design.ts";
import { modelOfStoredDesign } from "../../analysis/sweep/designs/stored-design.ts";
import type { SweepManifest } from "../../analysis/sweep/output/manifest.ts";
import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { StoredRequest } from "../../runner/checkpoints/request.ts";

export function isStoredDrill(folder: string, request: StoredRequest | undefined): boolean {
  const model =
    request && modelOfStoredDesign(folder, request, { scenario: request.scenarios[0].name, changes: {} });
  return model !== undefined && isScriptOnly(model);
}

/** Ranks designs without their replications. They tie if the sweep says so, or if their intervals overlap. */
function recommendationFromIntervals(
  run: SweepManifest,
  designs: readonly SweptDesign[],
): SweepRecommendation | undefined {
  if (run.selection !== undefined || designs.length === 0) return undefined;
  const differenceOf: Evidence["differenceOf"] = (earlier, later, { metric, subject }) => {
    const stored = run.ties?.find(({ service }) => service === subject)?.designs;
    if (metric !== "downtime_per_year" || stored?.[0] !== earlier) return undefined;
    const verdict = stored.includes(later) ? "undecided" : "worse";
    return { estimate: Number.NaN, lower: Number.NaN, upper: Number.NaN, verdict };
  };
  return recommendDesigns({
    parameters: run.parameters,
    kind: run.design.kind,
    services: run.services,
    designs,
    overloaded: new Set(run.overloaded?.map(({ point }) => point)),
    evidence: { differenceOf },
  });
}

/** The first engine whose sweeps break their ties. */
const DECIDING_ENGINE = 197;
/** The engine of 0.11.0, whose sweeps were the first to compare the other figures of tied designs. */
const TRADING_ENGINE = 190;

/**
 * Returns the stored or derived recommendation. Before 0.12.0, only `trade_offs` said what its ties trade.
 */
export function recommendationOfStoredSweep(
  run: SweepManifest,
  designs: readonly SweptDesign[],
): SweepRecommendation | undefined {
  const { recommendation = recommendationFromIntervals(run, designs), trade_offs = [], engine = 0 } = run;
  if (recommendation === undefined || engine >= DECIDING_ENGINE) return recommendation;
  const cases = recommendation.cases.map((each) => {
    const chosen = chosenDesignsOf(each);
    const trade = (trade_offs.find(({ designs }) => designs.includes(chosen[0]))?.figures ?? [])
      .map((figure) => ({ ...figure, lowest: figure.lowest.filter((design) => chosen.includes(design)) }))
      .filter(({ lowest }) => lowest.length > 0 && lowest.length < chosen.length);
    if (trade.length > 0) return { ...each, trade };
    return engine < TRADING_ENGINE && chosen.length > 1 ? { ...each, is_unchecked: true as const } : each;
  });
  return { ...recommendation, cases };
}
