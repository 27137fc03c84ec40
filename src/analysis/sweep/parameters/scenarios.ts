/** The scenarios of a sweep. If there are several, the choice among them is the sweep's first parameter. */

import type { Model } from "../../../model/model.ts";
import type { ResolvedScenario } from "../../../scenario/index.ts";
import { variantFolderName } from "../../../storage/folder/variant-folder.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import { expectedOneOfText } from "../../../text/nearest.ts";
import { UsageError } from "../../../usage-error.ts";
import { periodMismatchOf } from "../../study/periods.ts";
import type { DesignValues } from "../designs/design.ts";
import type { ParameterValue, SweepParameter } from "./parameter.ts";

/** A file or variant from which a sweep derives designs. */
export interface SweptScenario {
  readonly resolved: ResolvedScenario;
  /** The original file name, if the scenario was read from the copy in a results folder. */
  readonly file?: string;
}

/**
 * The name of the sweep parameter that chooses the scenario, and of its table column. No scenario key has
 * this name.
 */
export const SCENARIO_PARAMETER_NAME = "scenario";

/** The name under which `--variant` selects the scenario without any variant. */
export const BASELINE_VARIANT_NAME = "baseline";

/** Returns the parameter that chooses a scenario by its name. It sets no path. */
export function scenarioParameter(
  names: readonly string[],
): SweepParameter & { values: readonly ParameterValue[] } {
  return {
    name: SCENARIO_PARAMETER_NAME,
    paths: [],
    values: names.map((name) => ({ text: name, raw: [name] })),
  };
}

/** Returns whether a sweep parameter selects the scenario instead of setting a key in it. */
export function isScenarioParameter({ paths }: Pick<SweepParameter, "paths">): boolean {
  return paths.length === 0;
}

/** Returns the index in `names` of the scenario from which a design derives. */
export function scenarioIndexOf(names: readonly string[], [first]: DesignValues): number {
  return names.length === 1 || first === undefined ? 0 : names.indexOf(first.text);
}

/**
 * Moves the scenario `reference` to the front, because differences are measured from the first. Throws a
 * UsageError unless it is one of several.
 */
export function withReferenceFirst(
  scenarios: readonly SweptScenario[],
  reference: string | undefined,
): readonly SweptScenario[] {
  if (reference === undefined) return scenarios;
  if (scenarios.length === 1)
    throw new UsageError(
      "--reference requires several scenarios; list them as files, or as in --variant baseline,larger",
    );
  const first = scenarios.find(({ resolved }) => resolved.name === reference);
  if (first === undefined)
    throw new UsageError(
      `the reference ${JSON.stringify(reference)} is not in the sweep; ${expectedOneOfText(scenarios.map(({ resolved }) => resolved.name))}`,
    );
  return [first, ...scenarios.filter((other) => other !== first)];
}

/**
 * Throws a UsageError unless the scenarios can be compared in one table. They need distinct names and the
 * same horizon and warm-up, and either all or none of them must have only scripted faults.
 */
export function checkScenariosComparable(models: readonly Model[]): void {
  const mismatch = periodMismatchOf(models);
  if (mismatch !== undefined) throw new UsageError(mismatch);
  const [first] = models;
  for (const [i, model] of models.entries()) {
    const twin = models
      .slice(0, i)
      .find(({ name }) => variantFolderName(name) === variantFolderName(model.name));
    if (twin !== undefined)
      throw new UsageError(
        `the scenarios ${JSON.stringify(twin.name)} and ${JSON.stringify(model.name)} cannot be told apart by name; list each once, or rename one of them`,
      );
    if (model.horizon !== first.horizon)
      throw new UsageError(
        `${first.name} has a horizon of ${formatPeriodLength(first.horizon)}, but ${model.name} has one of ${formatPeriodLength(model.horizon)}; give them the same horizon, for example with --horizon`,
      );
    if (model.warmUp !== first.warmUp)
      throw new UsageError(
        `${first.name} and ${model.name} have different warm-up periods; give them the same warmUp`,
      );
  }
}
