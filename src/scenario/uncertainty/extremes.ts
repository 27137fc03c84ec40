/** A scenario has to be right in every world, which is told before any is played. */
import { LEVEL_LEAST } from "../../model/unknowns.ts";
import { type Resolved, readScenario } from "../load/load.ts";
import { ScenarioError } from "../load/problems.ts";
import { type LevelOf, valueIn } from "./ranges.ts";

const ENDS = [LEVEL_LEAST, 1 - LEVEL_LEAST];

/**
 * Tries the ends of the ranges, so that any two meet in all four ways: by the bits of their numbers. ScenarioError with the first that
 * cannot be read, or that `check` throws one for.
 */
export function checkExtremes({ ranges, asWritten }: Resolved, check: (world: Resolved) => void): void {
  const inputs = [...new Set(ranges.map(({ input }) => input))];
  const bits = 32 - Math.clz32(inputs.length - 1);
  for (let bit = bits; bit >= 0; bit--) {
    for (const flipped of [0, 1]) {
      const levelOf: LevelOf = (input) => ENDS[((inputs.indexOf(input) >> bit) & 1) ^ flipped];
      try {
        check(readScenario(asWritten, { levelOf }));
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw error;
        const problems = error.problems.map((problem) => {
          const near = ranges.find(({ input }) => input.startsWith(problem.path));
          const end =
            near === undefined || problem.included
              ? "an uncertain parameter can be sampled outside its 90 % range"
              : `${near.text} can be sampled as ${valueIn(near, levelOf(near.input), 3)}`;
          return {
            ...problem,
            message: `${end}, in which case ${problem.message}; narrow the range, or make the other value uncertain too`,
          };
        });
        throw new ScenarioError(problems);
      }
    }
  }
}
