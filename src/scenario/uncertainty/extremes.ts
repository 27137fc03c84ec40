/**
 * Checks, before any simulation, that a scenario stays valid at the extreme values of its uncertain
 * parameters.
 */
import { MIN_QUANTILE_LEVEL } from "../../model/uncertainty/uncertain-parameters.ts";
import { type ResolvedScenario, readScenario } from "../load/load.ts";
import { ScenarioError } from "../load/problems.ts";
import { type QuantileChooser, valueAtQuantile } from "./ranges.ts";

const ENDS = [MIN_QUANTILE_LEVEL, 1 - MIN_QUANTILE_LEVEL];

/**
 * Checks that the scenario stays valid when its uncertain parameters take extreme values. Reads the scenario
 * several times, with each parameter at its lowest or highest sampled value, and passes each result to
 * `check`. Throws a ScenarioError for the first reading that is invalid or that `check` rejects.
 *
 * Every pair of parameters is tried in all four combinations of low and high (pairwise testing). Two readings
 * set all parameters low and all high. Then, for each bit position, one reading sets a parameter high if its
 * index has that bit set, and another does the opposite. Any two indexes differ in some bit, which gives the
 * two mixed combinations.
 */
export function checkUncertainExtremes(
  { ranges, asWritten }: ResolvedScenario,
  check: (sample: ResolvedScenario) => void,
): void {
  const inputs = [...new Set(ranges.map(({ input }) => input))];
  const bits = 32 - Math.clz32(inputs.length - 1);
  for (let bit = bits; bit >= 0; bit--) {
    for (const flipped of [0, 1]) {
      const levelOf: QuantileChooser = (input) => ENDS[((inputs.indexOf(input) >> bit) & 1) ^ flipped];
      try {
        check(readScenario(asWritten, { levelOf }));
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw error;
        const problems = error.problems.map((problem) => {
          const near = ranges.find(({ input }) => input.startsWith(problem.path));
          const end =
            near === undefined || problem.included
              ? "an uncertain parameter can be sampled outside its 90 % range"
              : `${near.text} can be sampled as ${valueAtQuantile(near, levelOf(near.input), 3)}`;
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
