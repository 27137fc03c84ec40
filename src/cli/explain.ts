/** `quorate explain`: prints every value of a scenario, including defaults, and where it comes from. */
import type { Command } from "commander";
import { jsonText } from "../report/json/text.ts";
import { terminalAppearanceOf } from "../report/terminal/appearance.ts";
import {
  createScenarioOverrideOption,
  parseSetOverrides,
  refuseMultiValueSettings,
  warnOfMisspelledSettings,
} from "./options/scenario.ts";
import { VARIANT_OPTION } from "./options/variant.ts";

interface ExplainArguments {
  readonly variant?: string;
  readonly set?: readonly string[];
  readonly json?: boolean;
}

export function register(program: Command): void {
  program
    .command("explain")
    .description("print every value of a scenario, including defaults, with its origin and source")
    .argument("<file>", "scenario file")
    .option(...VARIANT_OPTION)
    .addOption(createScenarioOverrideOption())
    .option("--json", "print JSON")
    .addHelpText("after", HELP)
    .action(explain);
}

const HELP = `
Each value has one of these origins:
  set by you        the scenario file specifies it
  field data        it comes from a data set that the scenario names
  platform default  it comes from the cluster's platform
  default           it is the default of the key or product option
  assumption        it is an estimate without a verified source

A scenario, a variant or --set can set each path, unless it is marked as fixed.
In the JSON, such a value has "fixed", and "setWith" if another key sets it.`;

async function explain(file: string, { json = false, variant, set }: ExplainArguments): Promise<void> {
  const { compile, resolveNames, ScenarioError } = await import("../scenario/index.ts");
  const { readScenarioText } = await import("../scenario/input-files.ts");
  const { parseVariant } = await import("../scenario/load/single-variant.ts");
  const { explainView } = await import("../report/views/explain.ts");
  const { renderBlocksForTerminal } = await import("../report/document/terminal.ts");
  const resolved = await parseSetOverrides({ set })
    .then((settings) => parseVariant(readScenarioText(file), file, variant, settings))
    .catch(async (error: unknown) => {
      if (error instanceof ScenarioError) await refuseMultiValueSettings(set, error.problems);
      throw error;
    });
  await warnOfMisspelledSettings(resolved);
  // Resolving the names also compiles the scenario, so compiler errors are reported too.
  const names = resolveNames(resolved);
  const { name } = resolved;
  const { isEngineParameterPath, valuesWithUnsettableFlags } = await import(
    "../scenario/load/fixed-values.ts"
  );
  const rows = valuesWithUnsettableFlags(resolved).map((row) => {
    const standsFor = names.get(row.path);
    if (standsFor === undefined || standsFor === row.value) return row;
    if (!isEngineParameterPath(row.path)) return { ...row, standsFor };
    return {
      ...row,
      value: standsFor,
      source: `the most that this site allows; the default is ${row.value}`,
    };
  });
  const values = resolved.copies?.collapsedRows(rows, resolved.overridable.written) ?? rows;
  const { diagnosticsField } = await import("../warnings/warning.ts");
  const { caveatLines } = await import("../report/views/caveats.ts");
  const document = await import("../report/document/document.ts");
  const { importGapsSection } = await import("../report/views/import-gaps.ts");
  const { caveatsAndGaps } = await import("../warnings/caveats.ts");
  const caveats = caveatsAndGaps(resolved, compile(resolved));
  process.stdout.write(
    json
      ? jsonText({
          version: 1,
          file,
          name,
          ...(set && { changes: resolved.overrides }),
          values,
          ...diagnosticsField(caveats),
        })
      : renderBlocksForTerminal(
          [explainView(values), document.text(...caveatLines(caveats)), importGapsSection(caveats)],
          terminalAppearanceOf(process.stdout),
        ),
  );
}
