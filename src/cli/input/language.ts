/** What `quorate convert` asks of the language as it is now. */
import type { Language } from "../../compat/scenario/convert.ts";
import type { Model } from "../../model/model.ts";
import { compile, ownNameOf, parseScenario, ScenarioError } from "../../scenario/index.ts";
import { textOf } from "../../scenario/load/files.ts";
import { readScenario } from "../../scenario/load/load.ts";

/** For scenarios whose file is, or would be, `file`. */
export function languageFor(file: string): Language {
  const ownName = ownNameOf(file);
  return {
    ownName,
    open(text, variant) {
      const written = { text, fileName: file, ownName, overrides: {}, files: {}, variant };
      const resolved = readScenario(written, { textOf, forConversion: true });
      const { legacy, scenario } = resolved;
      if (legacy === undefined) throw new Error(`${file} is not a version 0.1.0 scenario`);
      return { legacy, model: compile({ ...resolved, scenario: { ...scenario, only: undefined } }) };
    },
    modelOf: (scenario) => modelOf(scenario, file),
    meaningOf: (scenario) => JSON.stringify(modelOf(scenario, file), inFull),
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

/** JSON has no typed arrays, and no infinity. */
function inFull(_: string, value: unknown): unknown {
  if (ArrayBuffer.isView(value)) return Array.from(value as Uint8Array);
  return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
}
