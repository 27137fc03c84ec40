/** `quorate explain`: every value of a scenario, with where it comes from. */
import type { Command } from "commander";
import { jsonText } from "../report/json/text.ts";
import { VARIANT_OPTION } from "./options/variant.ts";

interface ExplainArguments {
  readonly variant?: string;
  readonly json?: boolean;
}

export function register(program: Command): void {
  program
    .command("explain")
    .description("print every resolved value of a scenario with its origin and source")
    .argument("<file>", "scenario file")
    .option(...VARIANT_OPTION)
    .option("--json", "print JSON")
    .action(explain);
}

async function explain(file: string, { json = false, variant }: ExplainArguments): Promise<void> {
  const { namesIn } = await import("../scenario/index.ts");
  const { scenarioText } = await import("../scenario/readable.ts");
  const { parseVariant } = await import("../scenario/load/one-variant.ts");
  const { explainReport } = await import("../report/terminal/explain.ts");
  const resolved = parseVariant(scenarioText(file), file, variant);
  // What only shows when it is put together is wrong too.
  const names = namesIn(resolved);
  const { name } = resolved;
  const values = resolved.values.map((row) => {
    const standsFor = names.get(row.path);
    return standsFor === undefined || standsFor === row.value ? row : { ...row, standsFor };
  });
  process.stdout.write(
    json
      ? jsonText({ version: 1, file, name, values })
      : explainReport(values, process.stdout.columns ?? 120),
  );
}
