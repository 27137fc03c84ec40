import { expect, test } from "vitest";
import { recommendationOfStoredSweep } from "../../../../src/report/read/older-sweep.ts";
import { decisionSentences } from "../../../../src/report/views/study/decision.ts";

test.each([
  [120, "Build 0 or 1, which tie for the lowest downtime."],
  [190, "Build 0 or 1, which are equivalent: they tie for the lowest downtime."],
])(
  "the tie of a sweep of engine %i is equivalent only if its other figures were compared",
  (engine, text) => {
    const recommendation = { cases: [{ designs: [0, 1], best: 0, tied: [1], undecided: [] }] };
    const [decision] = recommendationOfStoredSweep({ engine, recommendation }, []).cases;
    const words = { nameOf: (designs) => designs.join(" or "), meritOf: () => "the lowest downtime" };
    expect(decisionSentences(decision, words)[0]).toBe(text);
  },
);
