/** Builds the rows of inputs.arrow: the value of each uncertain parameter in each parameter sample. */
import type { Model } from "../../model/model.ts";
import { quantileLevelsOf } from "../../model/uncertainty/uncertain-parameters.ts";
import { readScenario } from "../../scenario/load/load.ts";
import { formatKeyPath } from "../../scenario/paths.ts";
import type { RowOf } from "../../tables/table.ts";
import type { PARAMETER_SAMPLES_TABLE } from "../../tables/tables.ts";

/** Returns the rows of inputs.arrow, or an empty list if the model has no uncertain parameters. */
export function uncertainParameterRows(
  { name: variant, unknowns }: Model,
  seed: string,
): RowOf<typeof PARAMETER_SAMPLES_TABLE>[] {
  if (unknowns === undefined) return [];
  return readScenario(unknowns.written).ranges.flatMap(({ input, path, unit, at }) =>
    Array.from(quantileLevelsOf(seed, input), (level, sample) => ({
      variant,
      world: sample,
      input: formatKeyPath(path),
      value: at(level),
      unit: unit.trim(),
    })),
  );
}
