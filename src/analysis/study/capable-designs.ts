/** Keeps a study from recommending a design that cannot carry its load. */
import { forEachDesign } from "../../runner/evaluation/evaluation.ts";
import type { DesignOverload } from "../../warnings/overload/overload.ts";

interface CapacityCheck<Answer> {
  /** Decides among the designs that are not `overloaded`. */
  readonly decide: (overloaded: ReadonlySet<number>) => Answer;
  readonly leadersOf: (answer: Answer) => readonly number[];
  readonly overloadOf: (design: number) => Promise<DesignOverload | undefined>;
  readonly workers: number;
}

/** Decides again and again, until all leaders can carry their load. Adds the others to `overloaded`. */
export async function decideAmongCapable<Answer>(
  { decide, leadersOf, overloadOf, workers }: CapacityCheck<Answer>,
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
