/** The scenario as it was run, and what names it in run.json. */
import { basename } from "node:path";
import type { Model } from "../model/model.ts";
import {
  type ExplainedValue,
  type FileTexts,
  type Resolved,
  scenarioHash,
  type UnsaidRate,
  unsaidRates,
} from "../scenario/index.ts";
import type { Warning } from "../warnings/warning.ts";
import { plainWarning, warningsOn } from "../warnings/warnings.ts";

export interface RunScenario {
  readonly name: string;
  readonly title: string;
  /** The variant of the text that it is; undefined as it is written. */
  readonly variant?: string;
  /** The name of its file without folders, so that a stored run holds no path of this machine. */
  readonly file: string;
  readonly text: string;
  /** What was changed in it from outside, by path. */
  readonly changes: Readonly<Record<string, unknown>>;
  /** What it read besides itself. */
  readonly files: FileTexts;
  /** SHA-256 of text and files, hex. */
  readonly sha256: string;
  /** Every value that is in force, with its origin. */
  readonly values: readonly ExplainedValue[];
  /** The failure rates that it leaves at their defaults. */
  readonly defaultRates: readonly UnsaidRate[];
  /** The warnings about its settings. The checks run once, and only if this is called. */
  readonly warnings: () => readonly Warning[];
}

/** `model` is the compiled scenario. `file` is its original file name, if it was read from a stored copy. */
export function runScenario(
  resolved: Resolved,
  model: Model,
  file = basename(resolved.source.fileName),
): RunScenario {
  const { source, files, variant, overrides, values } = resolved;
  const { name, title } = model;
  const { text } = source;
  let warnings: readonly Warning[] | undefined;
  // It is named beside them.
  const { name: _, ...changes } = overrides;
  return {
    name,
    title,
    ...(variant !== undefined && { variant }),
    file,
    text,
    changes,
    files,
    sha256: scenarioHash(text, files),
    values,
    defaultRates: unsaidRates(resolved),
    warnings: () => (warnings ??= storedWarnings(resolved, model, file)),
  };
}

/** Locations name the scenario as `file`, and an included file as the scenario names it. */
function storedWarnings(resolved: Resolved, model: Model, file: string): Warning[] {
  const { fileName } = resolved.source;
  const folderLength = fileName.length - basename(fileName).length;
  return warningsOn(resolved, model).map((warning) =>
    plainWarning(warning, warning.included ? warning.file.slice(folderLength) : file),
  );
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
