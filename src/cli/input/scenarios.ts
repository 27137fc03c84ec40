/** Scenario files read for a command that runs them: the problems of all files at once, before any of them runs. */

import type { Model } from "../../model/model.ts";
import type { RunScenario } from "../../runner/scenario.ts";
import type { Resolved } from "../../scenario/index.ts";
import { fileName } from "../../storage/file-name.ts";
import { UsageError } from "../../usage-error.ts";
import { nameInRun } from "./run-copy.ts";

/** A scenario that is right. */
export interface ReadScenario {
  /** What a message calls it: its file, and the variant in it. */
  readonly label: string;
  readonly model: Model;
  readonly scenario: RunScenario;
  /** Names of the variants in its file. */
  readonly variants: readonly string[];
}

/** What of a file is read: it as written and all its variants, or it alone, or one variant of it. */
export type Choice = "all" | { readonly variant: string | undefined };

/** UsageError with the problems of all files. */
export async function readScenarios(
  files: readonly string[],
  overrides: Readonly<Record<string, unknown>>,
  choice: Choice,
): Promise<ReadScenario[]> {
  const { parseVariants, problemsText, ScenarioError } = await import("../../scenario/index.ts");
  const { scenarioText } = await import("../../scenario/readable.ts");
  const { parseVariant } = await import("../../scenario/load/one-variant.ts");
  const read: ReadScenario[] = [];
  const errors: InstanceType<typeof ScenarioError>[] = [];
  for (const file of files) {
    try {
      const text = scenarioText(file);
      const changes = { ...nameInRun(file), ...overrides };
      const all =
        choice === "all"
          ? parseVariants(text, file, changes)
          : [parseVariant(text, file, choice.variant, changes)];
      for (const resolved of all) read.push(await compiled(file, resolved));
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      errors.push(error);
    }
  }
  if (errors.length > 0) throw new UsageError(problemsText(errors.flatMap(({ problems }) => problems)));
  return read;
}

/** May throw a ScenarioError. `originalFile` is the file name under which a stored copy was first run. */
export async function compiled(
  file: string,
  resolved: Resolved,
  originalFile?: string,
): Promise<ReadScenario> {
  const { compile } = await import("../../scenario/index.ts");
  const { runScenario } = await import("../../runner/scenario.ts");
  const model = compile(resolved);
  const label = resolved.variant === undefined ? file : `${file} (${resolved.variant})`;
  const scenario = runScenario(resolved, model, originalFile);
  return { label, model, scenario, variants: resolved.variants };
}

/** Scenarios beside each other go by their names, on screen and as folders; a UsageError names two that cannot. */
export function checkNames(scenarios: readonly ReadScenario[]): void {
  for (const [i, { model, label }] of scenarios.entries()) {
    const isSame = (name: string) => fileName(name) === fileName(model.name);
    const other = scenarios.slice(0, i).find((before) => isSame(before.model.name));
    if (other === undefined) continue;
    throw new UsageError(
      other.model.name === model.name
        ? `${other.label} and ${label} are both named ${JSON.stringify(model.name)}; rename one of them`
        : `${other.label} and ${label} would both be written to the folder ${fileName(model.name)}; rename one of them`,
    );
  }
}
