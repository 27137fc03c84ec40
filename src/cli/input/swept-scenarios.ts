/** Reads the scenarios for `quorate sweep`: one from each file, or several variants of a single file. */
import { BASELINE_VARIANT_NAME } from "../../analysis/sweep/scenarios.ts";
import { UsageError } from "../../usage-error.ts";
import { type CompiledInputScenario, checkUniqueScenarioNames, readScenarios } from "./scenarios.ts";

/**
 * Reads the scenarios of a sweep. `variants` holds each value of `--variant`. Throws a UsageError if a file
 * cannot be read.
 */
export async function readSweptScenarios(
  files: readonly string[],
  variants: readonly string[],
  overrides: Readonly<Record<string, unknown>>,
): Promise<CompiledInputScenario[]> {
  const baselines = await readScenarios(files, overrides, { variant: undefined });
  checkUniqueScenarioNames(baselines);
  const known = baselines[0].variants;
  const names = variants.flatMap((text) => (known.includes(text) ? text : text.split(",")));
  if (names.length === 0) return baselines;
  if (names.length > 1 && files.length > 1)
    throw new UsageError(
      "several variants can be swept only in a single file; name one variant, or make its changes with --set",
    );
  const read: CompiledInputScenario[] = [];
  for (const [i, file] of files.entries())
    for (const variant of names) {
      const { model, variants: own } = baselines[i];
      const isBaseline = !own.includes(variant) && [BASELINE_VARIANT_NAME, model.name].includes(variant);
      // With several files, all scenarios use the same variant, so the variant's name would not tell them
      // apart. Each therefore keeps the scenario name from its file.
      const name = files.length > 1 ? model.name : variant;
      const changes = files.length * names.length > 1 ? { ...overrides, name } : overrides;
      read.push(...(await readScenarios([file], changes, { variant: isBaseline ? undefined : variant })));
    }
  return read;
}
