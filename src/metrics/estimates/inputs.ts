/** The values of inputs that are not known, world by world: rows of inputs.arrow. */
import type { Model } from "../../model/model.ts";
import { levelsOfInput } from "../../model/unknowns.ts";
import { readScenario } from "../../scenario/load/load.ts";
import { pathText } from "../../scenario/paths.ts";
import type { RowOf } from "../../tables/table.ts";
import type { INPUTS } from "../../tables/tables.ts";

/** None where all is known. */
export function inputRows({ name: variant, unknowns }: Model, seed: string): RowOf<typeof INPUTS>[] {
  if (unknowns === undefined) return [];
  return readScenario(unknowns.written).ranges.flatMap(({ input, path, unit, at }) =>
    Array.from(levelsOfInput(seed, input), (level, world) => ({
      variant,
      world,
      input: pathText(path),
      value: at(level),
      unit: unit.trim(),
    })),
  );
}
