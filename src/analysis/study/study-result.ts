/** The result of a study, from which its decision is made. */

import type { Model } from "../../model/model.ts";
import { forEachDesign } from "../../runner/evaluation/evaluation.ts";
import type { DesignOverload } from "../../warnings/overload/overload.ts";
import type { Evidence } from "./decision/evidence.ts";
import { siteOf } from "./design-summary.ts";
import type { StudiedDesign } from "./studied-design.ts";
import { pairedDifferencesOf } from "./studied-design.ts";
import type { StudyDesigns } from "./study-designs.ts";

export interface StudyResult<Design extends StudiedDesign = StudiedDesign> {
  readonly study: StudyDesigns;
  /** The designs, in the order of their numbers. */
  readonly designs: readonly Design[];
  readonly modelOf: (design: number) => Model;
  /** Checks whether a design can carry its load after the failures that it must survive. */
  readonly overloadOf: (design: number) => Promise<DesignOverload | undefined>;
}

/** Returns the paired differences between the designs, and what else their decision needs. */
export function evidenceOf({ study, designs, modelOf }: StudyResult, confidence: number): Evidence {
  const sites = new Map<number, string>();
  return {
    differenceOf: pairedDifferencesOf(designs, confidence),
    siteOf: (design) => sites.getOrInsertComputed(design, () => siteOf(modelOf(design))),
    period: study.period,
  };
}

interface Decider<Answer> {
  /** Decides among the designs that are not `overloaded`. */
  readonly decide: (overloaded: ReadonlySet<number>) => Answer;
  readonly leadersOf: (answer: Answer) => readonly number[];
  readonly workers: number;
}

/** Decides again and again, until all leaders can carry their load. Adds the others to `overloaded`. */
export async function decideAmongCapable<Answer>(
  { overloadOf }: StudyResult,
  { decide, leadersOf, workers }: Decider<Answer>,
  overloaded: Map<number, DesignOverload>,
): Promise<Answer> {
  const checked = new Set(overloaded.keys());
  for (;;) {
    const answer = decide(new Set(overloaded.keys()));
    const leaders = [...new Set(leadersOf(answer)).difference(checked)];
    const found = await forEachDesign(leaders, { workers }, overloadOf);
    for (const [i, design] of leaders.entries()) {
      checked.add(design);
      if (found[i] !== undefined) overloaded.set(design, found[i]);
    }
    if (!found.some(Boolean)) return answer;
  }
}
