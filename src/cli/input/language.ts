/** Gives `quorate convert` access to the current scenario parser and compiler. */
import type { ConversionTools } from "../../compat/scenario/convert.ts";
import type { Model } from "../../model/model.ts";
import { compile, parseScenario, ScenarioError, scenarioNameOf } from "../../scenario/index.ts";
import { readReferencedText } from "../../scenario/load/files.ts";
import { readScenario } from "../../scenario/load/load.ts";

/**
 * Returns the functions with which the converter of 0.1.0 scenarios parses and compiles scenario text. They
 * treat the text as if it were stored in `file`.
 */
export function legacyConversionToolsFor(file: string): ConversionTools {
  const ownName = scenarioNameOf(file);
  return {
    ownName,
    open(text, variant) {
      const written = { text, fileName: file, ownName, overrides: {}, files: {}, variant };
      const resolved = readScenario(written, { textOf: readReferencedText, forConversion: true });
      const { legacy, scenario } = resolved;
      if (legacy === undefined) throw new Error(`${file} is not a version 0.1.0 scenario`);
      return { legacy, model: compile({ ...resolved, scenario: { ...scenario, only: undefined } }) };
    },
    modelOf: (scenario) => modelOf(scenario, file),
    meaningOf: (scenario) => JSON.stringify(modelOf(scenario, file), losslessReplacer),
  };
}

function modelOf(scenario: object, file: string): Model | undefined {
  try {
    return compile(parseScenario(JSON.stringify(scenario), file));
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
}

/** A `JSON.stringify` replacer that preserves typed arrays and non-finite numbers, which JSON lacks. */
function losslessReplacer(_: string, value: unknown): unknown {
  if (ArrayBuffer.isView(value)) return Array.from(value as Uint8Array);
  return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
}
