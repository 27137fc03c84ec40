/** The scenario as it was run, and what names it in run.json. */
import type { Model } from "../../model/model.ts";
import { type ExplainedValue, type FileTexts, type Resolved, scenarioHash } from "../../scenario/index.ts";

export interface RunScenario {
  readonly name: string;
  readonly title: string;
  /** The variant of the text that it is; undefined as it is written. */
  readonly variant?: string;
  readonly text: string;
  /** What was changed in it from outside, by path. */
  readonly changes: Readonly<Record<string, unknown>>;
  /** What it read besides itself. */
  readonly files: FileTexts;
  /** SHA-256 of text and files, hex. */
  readonly sha256: string;
  /** Every value that is in force, with its origin. */
  readonly values: readonly ExplainedValue[];
}

/** A scenario with the model it became. */
export function runScenario(
  { source, files, variant, overrides, values }: Resolved,
  { name, title }: Model,
): RunScenario {
  const { text } = source;
  // It is named beside them.
  const { name: _, ...changes } = overrides;
  return {
    name,
    title,
    ...(variant !== undefined && { variant }),
    text,
    changes,
    files,
    sha256: scenarioHash(text, files),
    values,
  };
}

/** What of it is in run.json. */
export function scenarioOf({ name, title, variant, changes, sha256 }: RunScenario) {
  return {
    name,
    title,
    ...(variant !== undefined && { variant }),
    ...(Object.keys(changes).length > 0 && { changes: { ...changes } }),
    sha256,
  };
}
