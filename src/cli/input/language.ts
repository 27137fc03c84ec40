/** What `quorate convert` asks of the language as it is now. */
import type { Language } from "../../compat/scenario/variants.ts";
import { compile, parseScenario, ScenarioError } from "../../scenario/index.ts";
import { applyOverrides } from "../../scenario/load/overrides.ts";
import { pathText } from "../../scenario/paths.ts";
import { UsageError } from "../../usage-error.ts";

/** For scenarios as data, whose file would be `file`. `changed` throws a UsageError for what is no path. */
export function languageFor(file: string): Language {
  return {
    meaningOf: (scenario) => meaningOf(scenario, file),
    changed(scenario, changes) {
      try {
        return applyOverrides(scenario, changes);
      } catch (error) {
        throw error instanceof SyntaxError ? new UsageError(`${file}: ${error.message}`) : error;
      }
    },
    pathText,
  };
}

/** What a scenario comes to, as text: two that come to the same differ in what they say, not in what they mean. */
function meaningOf(scenario: object, file: string): string | undefined {
  try {
    return JSON.stringify(compile(parseScenario(JSON.stringify(scenario), file)), inFull);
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
